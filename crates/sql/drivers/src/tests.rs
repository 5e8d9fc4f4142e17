//! Addresses as applications have them, and what each one comes to. Nothing connects here.

use super::*;
use ::mysql::Opts;
use postgres::config::{Host, TargetSessionAttrs};
use std::time::Duration;

fn only_port(name: &str) -> Option<String> {
    (name == "PGPORT").then(|| "6000".to_owned())
}

/// `user:password@host:port/database`
fn summary(text: &str) -> Result<String, UrlError> {
    let server = connector(text, &only_port)?;
    let address = read(text)?;
    let user = address.user.unwrap_or_default();
    let password = String::from_utf8(address.password.unwrap_or_default()).expect("it's text");
    let database = server.database().unwrap_or_default();
    Ok(format!("{user}:{password}@{}/{database}", server.address()))
}

fn postgresql_settings(text: &str, variable: Environment) -> postgresql_config::Settings {
    postgresql_config::settings(&read(text).expect(text), variable).expect(text)
}

#[test]
fn the_forms_of_applications_name_the_same_server() {
    let postgresql = [
        "postgresql://li:pw@db:7000/shop?schema=public&connection_limit=5&pgbouncer=true",
        "postgresql+psycopg2://li:pw@db:7000/shop?sslmode=allow",
        "postgresql+asyncpg://li:pw@/shop?host=db&port=7000",
        "postgres://li:pw@db:7000/shop?pool=5&encoding=unicode",
        "postgis://li:pw@db/shop?port=7000",
        "pgsql://li:pw@db:7000/shop",
        "jdbc:postgresql://db:7000/shop?user=li&password=pw&ssl=false&currentSchema=app",
        "host=db port=7000 dbname=shop user=li password=pw sslmode=disable TimeZone=Asia/Shanghai",
        "host=web host = db  port = 7000 dbname='shop' user=li password=pw",
        "\"host=db port=7000 dbname=shop user=li password='pw'\"",
        "export DATABASE_URL=\"postgres://li:pw@db:7000/shop\" # local",
        "spring.datasource.url=jdbc:postgresql://db:7000/shop?user=li&password=pw",
        "url: 'postgres://li:pw@db:7000/shop'",
    ];
    let mysql = [
        "mysql+pymysql://li:pw@db:7000/shop?charset=utf8mb4",
        "mariadb+mariadbconnector://li:pw@db:7000/shop",
        "mysql2://li:pw@db:7000/shop?pool=5&reconnect=true&compress=false",
        "trilogy://li:pw@db:7000/shop",
        "mysql://li:pw@web:1/shop?host=db&port=7000#local",
        "jdbc:mysql://db:7000/shop?user=li&password=pw&useSSL=false&allowPublicKeyRetrieval=true",
        "jdbc:mariadb://db:7000/shop?user=li&amp;password=pw",
        "li:pw@tcp(db:7000)/shop?parseTime=true&loc=Asia/Shanghai",
        "mysql://li:pw@tcp(db:7000)/shop",
    ];
    for (texts, dialect) in [(&postgresql[..], Dialect::Postgresql), (&mysql, Dialect::Mysql)] {
        for text in texts {
            assert_eq!(summary(text).as_deref(), Ok("li:pw@db:7000/shop"), "{text}");
            assert_eq!(read(text).map(|address| address.dialect), Ok(dialect), "{text}");
        }
    }
}

#[test]
fn each_part_is_decoded_or_has_a_default() {
    for (text, expected) in [
        ("postgresql://localhost/postgres", ":@localhost:6000/postgres"),
        ("postgresql:///postgres", ":@localhost:6000/postgres"),
        ("postgresql://:6001", ":@localhost:6001/"),
        ("postgresql://[::1]:5433/my%20shop", ":@[::1]:5433/my shop"),
        ("postgresql://a:1,b:2/shop", ":@a:1/shop"),
        ("postgresql://%2Frun%2Fpg/shop", ":@/run/pg:6000/shop"),
        ("postgresql:///shop?host=/run/pg", ":@/run/pg:6000/shop"),
        ("postgresql+pg8000://li@db/shop?unix_sock=/run/.s.PGSQL.7", "li:@/run:7/shop"),
        ("postgresql://li:a${b}c@db?user=wu", "wu:a${b}c@db:6000/"),
        ("postgresql://db?password=a+b", ":a+b@db:6000/"),
        ("jdbc:postgresql://db/shop?user=li@eu&password=p@s+s", "li@eu:p@s s@db:6000/shop"),
        (r"hostaddr=::1 password='a \'b\\'", r":a 'b\@[::1]:6000/"),
        ("user= password=pw", ":pw@localhost:6000/"),
        ("mysql://root:p%40ss@127.0.0.1", "root:p@ss@127.0.0.1:3306/"),
        ("mariadb://[::1]:3307/shop", ":@[::1]:3307/shop"),
        ("mysql://li@localhost/shop?socket=(/run/my.sock)", "li:@/run/my.sock/shop"),
        ("mysql+pymysql://li@/shop?unix_socket=/run/my.sock", "li:@/run/my.sock/shop"),
        ("li:p@s/s%41@unix(/run/my.sock)/", "li:p@s/s%41@/run/my.sock/"),
    ] {
        assert_eq!(summary(text).as_deref(), Ok(expected), "{text}");
    }
}

#[test]
fn the_drivers_still_get_their_own_parameters() {
    let text = "postgresql://db:1/shop?options=-c%20a%3D'b'&connect_timeout=3&host=/run&pool=5\
                &targetServerType=primary";
    let config = postgresql_settings(text, &only_port).config;
    assert_eq!(config.get_options(), Some("-c a='b'"));
    assert_eq!(config.get_connect_timeout(), Some(&Duration::from_secs(3)));
    assert_eq!(config.get_target_session_attrs(), TargetSessionAttrs::ReadWrite);
    assert_eq!(config.get_hosts(), [Host::Unix("/run".into())]);
    assert_eq!(config.get_ports(), [1]);

    let address = read("mysql://db?tcp_connect_timeout_ms=70&compress=true").expect("it's fine");
    let options = Opts::from(mysql_options::options(&address, &only_port).expect("it's fine"));
    assert_eq!(options.get_tcp_connect_timeout(), Some(Duration::from_millis(70)));
    assert!(options.get_compress().is_some());
}

#[test]
fn a_variable_that_we_cannot_follow_is_refused() {
    for (name, value, expected) in [
        ("PGSERVICE", "shop", Some(UrlError::UnsupportedVariable("PGSERVICE"))),
        ("PGSERVICE", "", None),
        ("PGPORT", "54x2", Some(UrlError::VariableValue("PGPORT"))),
        ("PGHOSTADDR", "db", Some(UrlError::VariableValue("PGHOSTADDR"))),
    ] {
        let variable = |wanted: &str| (wanted == name).then(|| value.to_owned());
        assert_eq!(connector("postgresql://db", &variable).err(), expected, "{name}={value}");
        assert!(connector("mysql://db", &variable).is_ok());
    }
}

#[test]
fn pgdatabase_counts_unless_the_address_names_a_database() {
    for (text, expected) in [("host=db", "blog"), ("postgres://db/shop", "shop")] {
        let settings =
            postgresql_settings(text, &|name| (name == "PGDATABASE").then(|| "blog".to_owned()));
        assert_eq!(settings.config.get_dbname(), Some(expected));
        assert_eq!(settings.database.as_deref(), Some(expected));
    }
}

#[test]
fn a_refusal_names_the_wrong_part_and_never_the_password() {
    use UrlError::*;
    for (text, expected) in [
        ("DATABASE_URL=''", Empty),
        ("localhost:5432", Scheme),
        ("DB_HOST=db", Scheme),
        ("li:secret://db", Scheme),
        ("sqlite:///shop.db", OtherDatabase("sqlite")),
        ("file:./dev.db", OtherDatabase("file")),
        ("jdbc:sqlserver://db;password=secret", OtherDatabase("sqlserver")),
        ("postgresql://li:p@secret@localhost", Password),
        ("mysql://li:12/secret@localhost", Password),
        ("mysql://li:secret#b@localhost", Password),
        ("jdbc:mysql://li:12?secret@localhost", Password),
        ("mysql://localhost:port", Malformed(Part::Port)),
        ("postgresql://li:secret/shop", Malformed(Part::Port)),
        ("host=db port=70000", Malformed(Part::Port)),
        ("postgresql://::1/shop", Malformed(Part::Host)),
        ("postgresql://[::1/shop", Malformed(Part::Host)),
        ("host=li:secret@db", Malformed(Part::Host)),
        ("dbname=postgres://li:secret@db", Malformed(Part::Database)),
        ("$DATABASE_URL", Unexpanded(Part::Whole)),
        ("url: <%= ENV['DATABASE_URL'] %>", Unexpanded(Part::Whole)),
        ("jdbc:mysql://${DB_HOST:localhost}:3306/shop", Unexpanded(Part::Host)),
        ("postgres://db:${PORT:-5432}/shop", Unexpanded(Part::Port)),
        ("postgres://${USER}:secret@db", Unexpanded(Part::User)),
        ("postgres://db/${NAME}", Unexpanded(Part::Database)),
        ("\"postgres://li:secret@db", Quote),
        ("host=db password='secret", Quote),
        ("host=db password=my secret", Keyword),
        ("Password=secret;Host=db", Separator),
        ("Host=db;Username=li;Password=secret", Separator),
        ("jdbc:postgresql://db/shop;password=secret", Separator),
        ("postgresql://db/shop?schema=public?sslmode=require", Separator),
        ("postgresql://db?connect_timeout=secret", Value("connect_timeout")),
        ("service=shop", Unsupported("service")),
        ("jdbc:mysql://db?socketFactory=a.B", Unsupported("socketFactory")),
        ("mysql+pymysql://db?read_default_file=my.cnf", Unsupported("read_default_file")),
        ("jdbc:mysql://db?sessionVariables=transaction_isolation='SERIALIZABLE'", Isolation),
        ("jdbc:mysql://a,b/shop", Hosts),
        ("host=a,b,c port=1,2", Hosts),
    ] {
        assert_eq!(summary(text), Err(expected), "{text}");
        assert!(!expected.message(fencelab::wording::Lang::En).contains("secret"));
    }
}

#[test]
fn an_address_that_asks_for_tls_is_refused() {
    for text in [
        "postgresql://localhost?sslmode=require",
        "postgresql://localhost?sslmode=verify-full",
        "postgresql://localhost?sslmode=%72equire",
        "postgresql://localhost?channel_binding=require",
        "postgresql://localhost?sslrootcert=ca.pem",
        "postgresql+asyncpg://localhost?ssl=require",
        "jdbc:postgresql://localhost/shop?ssl=true",
        "jdbc:postgresql://localhost/shop?ssl",
        "host=localhost sslmode = 'require'",
        "mysql://localhost?ssl-mode=REQUIRED",
        "mysql://localhost?root_cert_path=ca.pem",
        "mysql://localhost?pkcs12_path=li.p12",
        "mysql://localhost?danger_accept_invalid_certs=true",
        "mysql://localhost?useSSL=true",
        "mysql://localhost?sslaccept=strict",
        "mysql+ssl://localhost",
        "jdbc:mysql://localhost?a=b&amp;sslMode=REQUIRED",
        "jdbc:mariadb://localhost?serverSslCert=ca.pem",
        "li@tcp(localhost)/shop?tls=skip-verify",
    ] {
        assert_eq!(summary(text), Err(UrlError::Tls), "{text}");
    }
}

#[test]
fn a_variable_that_asks_for_tls_counts_unless_the_address_overrides_it() {
    for (name, value, url, is_refused) in [
        ("PGSSLMODE", "require", "postgresql://localhost", true),
        ("PGSSLMODE", "verify-full", "postgresql://localhost?connect_timeout=5", true),
        ("PGSSLMODE", "require", "host=localhost", true),
        ("PGREQUIRESSL", "1", "postgresql://localhost", true),
        ("PGSSLMODE", "require", "postgresql://localhost?sslmode=disable", false),
        ("PGSSLMODE", "require", "host=localhost sslmode=disable", false),
        ("PGSSLMODE", "prefer", "postgresql://localhost", false),
        ("PGSSLMODE", "require", "mysql://localhost", false),
    ] {
        let found = connector(url, &|wanted| (wanted == name).then(|| value.to_owned()));
        let expected = is_refused.then_some(UrlError::TlsVariable(name));
        assert_eq!(found.err(), expected, "{name}={value} {url}");
    }
}
