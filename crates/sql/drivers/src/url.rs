//! Reads the URLs of libpq, Prisma, SQLAlchemy, Rails, Django and JDBC, and Go's `user@tcp(host)/db`.
//! The `url` crate refuses some of them: a list of hosts, or a user without a host.

use crate::{
    Part, UrlError,
    address::{self, Address, Endpoint},
    parameter::{Meaning, Parameter},
};
use fencelab_sql::Dialect;
use percent_encoding::percent_decode_str;

const POSTGRESQL_SCHEMES: [&str; 5] = ["postgresql", "postgres", "postgis", "pgsql", "psql"];
const MYSQL_SCHEMES: [&str; 6] =
    ["mysql", "mariadb", "mysql2", "trilogy", "mysqlgis", "mysql-connector"];
const OTHER_SCHEMES: [&str; 15] = [
    "clickhouse",
    "cockroachdb",
    "file",
    "h2",
    "http",
    "https",
    "libsql",
    "mongodb",
    "mssql",
    "oracle",
    "prisma",
    "redis",
    "sqlite",
    "sqlite3",
    "sqlserver",
];

pub(crate) fn read(text: &str) -> Result<Address, UrlError> {
    if address::is_variable(text.split(':').next().unwrap_or_default()) {
        return Err(UrlError::Unexpanded(Part::Whole));
    }
    match text.split_once("://") {
        Some((scheme, rest)) if !scheme.contains(['@', '(']) => {
            read_url(&scheme.to_lowercase(), rest)
        }
        _ => read_go(text).unwrap_or_else(|| Err(scheme_error(&text.to_lowercase()))),
    }
}

/// `rest` is what follows the `://`.
fn read_url(scheme: &str, rest: &str) -> Result<Address, UrlError> {
    let dialect = dialect(scheme)?;
    let is_jdbc = scheme.starts_with("jdbc:");
    let (login, rest) = split_login(rest, is_jdbc)?;
    let rest = if dialect == Dialect::Mysql && !is_jdbc { without_fragment(rest) } else { rest };
    let (location, query) = rest.split_once('?').unwrap_or((rest, ""));
    let (hosts, database) = location.split_once('/').unwrap_or((location, ""));
    let (user, password) = login.split_once(':').unwrap_or((login, ""));
    // Only libpq reads a `+` as itself, and not as a space.
    let is_libpq = ["postgresql", "postgres"].contains(&scheme);
    let query = if is_libpq { query.replace('+', "%2B") } else { query.to_owned() };
    Ok(Address {
        endpoints: endpoints(hosts)?,
        user: Some(decoded(user)),
        password: Some(percent_decode_str(password).collect()),
        database: Some(decoded(database)),
        ..Address::new(dialect, parameters(&query))
    })
}

/// SQLAlchemy adds the driver to the scheme: `postgresql+psycopg2`.
fn dialect(scheme: &str) -> Result<Dialect, UrlError> {
    let name = scheme.strip_prefix("jdbc:").unwrap_or(scheme);
    let (name, driver) = name.split_once('+').unwrap_or((name, ""));
    let dialect = if POSTGRESQL_SCHEMES.contains(&name) {
        Dialect::Postgresql
    } else if MYSQL_SCHEMES.contains(&name) {
        Dialect::Mysql
    } else {
        return Err(scheme_error(scheme));
    };
    if driver.contains("ssl") || driver.contains("tls") {
        return Err(UrlError::Tls);
    }
    // With `+srv`, the host is a DNS record that lists the servers.
    if driver.contains("srv") {
        return Err(UrlError::Unsupported("+srv"));
    }
    Ok(dialect)
}

fn scheme_error(text: &str) -> UrlError {
    let text = text.strip_prefix("jdbc:").unwrap_or(text);
    let name = text.split([':', '+']).next().unwrap_or_default();
    let other = OTHER_SCHEMES.into_iter().find(|scheme| *scheme == name);
    other.map_or(UrlError::Scheme, UrlError::OtherDatabase)
}

/// What stands before the `@`, and after it.
fn split_login(text: &str, is_jdbc: bool) -> Result<(&str, &str), UrlError> {
    let Some((login, rest)) = text.rsplit_once('@') else { return Ok(("", text)) };
    if !login.contains(['@', '/', '?', '#']) {
        return Ok((login, rest));
    }
    if is_jdbc && has_at_only_in_login_parameters(text) {
        return Ok(("", text));
    }
    // A part of such a password would be taken for the host, and be printed and looked up.
    Err(UrlError::Password)
}

/// JDBC's users write `?user=li@server&password=p@ss` without encoding it.
fn has_at_only_in_login_parameters(text: &str) -> bool {
    let Some((location, query)) = text.split_once('?') else { return false };
    !location.contains('@')
        && parameters(query).iter().all(|parameter| {
            let is_login = matches!(parameter.meaning(), Some(Meaning::User | Meaning::Password));
            is_login || !parameter.name.contains('@') && !parameter.value.contains('@')
        })
}

/// A `#` that a parameter follows stays, since that parameter may ask for TLS.
fn without_fragment(text: &str) -> &str {
    match text.split_once('#') {
        Some((before, fragment)) if !fragment.contains('=') => before,
        _ => text,
    }
}

/// `user:password@tcp(host:3306)/shop?parseTime=true`, whose password isn't encoded.
fn read_go(text: &str) -> Option<Result<Address, UrlError>> {
    let (login, rest) = text.rsplit_once('@').unwrap_or(("", text));
    let (network, rest) = rest.split_once('(')?;
    let (place, rest) = rest.split_once(")/")?;
    let endpoints = match network {
        "tcp" => endpoints(place),
        "unix" => Ok(vec![Endpoint { host: place.to_owned(), port: None }]),
        _ => return None,
    };
    let (database, query) = rest.split_once('?').unwrap_or((rest, ""));
    let (user, password) = login.split_once(':').unwrap_or((login, ""));
    Some(endpoints.map(|endpoints| Address {
        endpoints,
        user: Some(user.to_owned()),
        password: Some(password.into()),
        database: Some(decoded(database)),
        ..Address::new(Dialect::Mysql, parameters(query))
    }))
}

fn endpoints(text: &str) -> Result<Vec<Endpoint>, UrlError> {
    // Go's migration tools write `mysql://user@tcp(host:3306)/shop`.
    let inside = text.strip_prefix("tcp(").and_then(|rest| rest.strip_suffix(')'));
    let text = inside.unwrap_or(text);
    if text.is_empty() {
        return Ok(Vec::new());
    }
    text.split(',').map(endpoint).collect()
}

fn endpoint(text: &str) -> Result<Endpoint, UrlError> {
    let malformed = UrlError::Malformed(Part::Host);
    let (host, port) = match text.strip_prefix('[') {
        Some(rest) => match rest.split_once(']').ok_or(malformed)? {
            (host, "") => (host, ""),
            (host, rest) => (host, rest.strip_prefix(':').ok_or(malformed)?),
        },
        None => text.split_once(':').unwrap_or((text, "")),
    };
    // Spring's `${DB_HOST:localhost}` has a colon of its own.
    if address::is_variable(host) {
        return Err(UrlError::Unexpanded(Part::Host));
    }
    if port.contains(':') && !address::is_variable(port) {
        return Err(malformed);
    }
    Ok(Endpoint { host: decoded(host), port: address::port(port)? })
}

fn parameters(query: &str) -> Vec<Parameter> {
    // A URL from `persistence.xml` or `context.xml`.
    let query = query.replace("&amp;", "&");
    let pairs = form_urlencoded::parse(query.as_bytes());
    pairs.map(|(name, value)| Parameter::new(&name, &value)).collect()
}

fn decoded(text: &str) -> String {
    percent_decode_str(text).decode_utf8_lossy().into_owned()
}
