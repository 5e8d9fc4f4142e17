//! Connects the checker of SQL scripts to PostgreSQL, MySQL and MariaDB, through the `postgres` and
//! `mysql` crates. Only the command and the tests on servers use it.

mod cell;
mod mysql;
mod postgresql;
mod tls;

use fencelab::{say, wording::Lang};
use fencelab_sql::server::Connector;
use std::sync::Arc;

/// Why an address can't be used. It never repeats the address, which may have a password.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum UrlError {
    /// It's of no server that we know.
    Scheme,
    /// The password seems to have a sign that ends it.
    Password,
    /// The driver can't read it.
    Malformed,
    /// It asks for an encrypted connection.
    Tls,
    /// The environment variable with this name does.
    TlsVariable(&'static str),
}

impl UrlError {
    /// What is wrong, and the way out.
    #[must_use]
    pub fn message(self, lang: Lang) -> String {
        let forms = "postgresql://user@host:5432/postgres, mysql://user@host:3306";
        match self {
            Self::Scheme | Self::Malformed => say!(lang,
                zh: "这个地址读不懂。写法是：{forms}",
                en: "this address can't be read; write one like these: {forms}"),
            Self::Password => say!(lang,
                zh: "密码里有@、/、?或#，看不出它到哪里结束。把密码放进环境变量PGPASSWORD或MYSQL_PWD",
                en: "the password has an @, a /, a ? or a #, so it's unclear where it ends; put it into PGPASSWORD or MYSQL_PWD"),
            Self::Tls => say!(lang,
                zh: "这个地址要求TLS，fencelab不支持。请用本机的测试服务器",
                en: "this address asks for TLS, which fencelab doesn't speak; use a test server on your own machine"),
            Self::TlsVariable(name) => say!(lang,
                zh: "环境变量{name}要求加密连接，而fencelab不支持TLS，所以没有连接。请用本机的测试服务器，并去掉这个变量",
                en: "{name} asks for an encrypted connection, and fencelab doesn't speak TLS, so it didn't connect; use a test server on your own machine, and unset {name}"),
        }
    }
}

/// Reads an address such as `postgresql://localhost/postgres`. What it leaves out may come from
/// `variable`, which looks a name up in the environment. Nothing connects yet.
///
/// # Errors
/// If it's no address that we can use.
pub fn connector(
    url: &str,
    variable: &dyn Fn(&str) -> Option<String>,
) -> Result<Arc<dyn Connector>, UrlError> {
    let (scheme, rest) = url.trim().split_once("://").ok_or(UrlError::Scheme)?;
    // A part of such a password would be taken for the host, and be printed and looked up.
    if let Some((login, _)) = rest.rsplit_once('@')
        && login.contains(['@', '/', '?', '#'])
    {
        return Err(UrlError::Password);
    }
    if tls::is_in_url(rest) {
        return Err(UrlError::Tls);
    }
    match &*scheme.to_lowercase() {
        "postgresql" | "postgres" => Ok(Arc::new(postgresql::Server::new(rest, variable)?)),
        "mysql" | "mariadb" => Ok(Arc::new(mysql::Server::new(rest, variable)?)),
        _ => Err(UrlError::Scheme),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn address(url: &str) -> Result<String, UrlError> {
        let variable = |name: &str| (name == "PGPORT").then(|| "6000".to_owned());
        connector(url, &variable).map(|server| server.address())
    }

    #[test]
    fn an_address_has_no_login() {
        for (url, expected) in [
            ("postgresql://localhost/postgres", "localhost:6000"),
            ("postgres://li:secret@127.0.0.1:5433/shop?sslmode=disable", "127.0.0.1:5433"),
            ("postgresql:///postgres", "localhost:6000"),
            ("mysql://root:p%40ss@127.0.0.1", "127.0.0.1:3306"),
            ("mariadb://localhost:3307/shop", "localhost:3307"),
        ] {
            assert_eq!(address(url).as_deref(), Ok(expected), "{url}");
        }
    }

    #[test]
    fn an_unclear_address_is_refused() {
        for (url, expected) in [
            ("localhost:5432", UrlError::Scheme),
            ("jdbc:mysql://localhost", UrlError::Scheme),
            ("postgresql://li:p@ss@localhost", UrlError::Password),
            ("mysql://li:12/34@localhost", UrlError::Password),
            ("mysql://li:a#b@localhost", UrlError::Password),
            ("mysql://localhost:port", UrlError::Malformed),
            ("postgresql://localhost:port", UrlError::Malformed),
            ("postgresql://localhost?sslmode=require", UrlError::Tls),
            ("postgresql://localhost?sslmode=verify-full", UrlError::Tls),
            ("mysql://localhost?ssl-mode=REQUIRED", UrlError::Tls),
            ("postgresql://localhost?sslmode=%72equire", UrlError::Tls),
            ("postgresql://localhost?channel_binding=require", UrlError::Tls),
            ("postgresql://localhost?sslrootcert=ca.pem", UrlError::Tls),
            ("mysql://localhost?root_cert_path=ca.pem", UrlError::Tls),
            ("mysql://localhost?danger_accept_invalid_certs=true", UrlError::Tls),
            ("mysql://localhost?useSSL=true", UrlError::Tls),
        ] {
            assert_eq!(address(url), Err(expected), "{url}");
        }
    }

    #[test]
    fn a_variable_that_asks_for_tls_counts_unless_the_address_overrides_it() {
        for (name, value, url, is_refused) in [
            ("PGSSLMODE", "require", "postgresql://localhost", true),
            ("PGSSLMODE", "verify-full", "postgresql://localhost?connect_timeout=5", true),
            ("PGREQUIRESSL", "1", "postgresql://localhost", true),
            ("PGSSLMODE", "require", "postgresql://localhost?sslmode=disable", false),
            ("PGSSLMODE", "prefer", "postgresql://localhost", false),
            ("PGSSLMODE", "require", "mysql://localhost", false),
        ] {
            let variable = |wanted: &str| (wanted == name).then(|| value.to_owned());
            let expected = is_refused.then_some(UrlError::TlsVariable(name));
            assert_eq!(connector(url, &variable).err(), expected, "{name}={value} {url}");
        }
    }
}
