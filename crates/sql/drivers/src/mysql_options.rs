//! Turns an address into the `mysql` crate's options.

use crate::{
    Environment, UrlError,
    address::{self, Address},
    parameter::Meaning,
};
use mysql::OptsBuilder;
use std::collections::HashMap;

const DEFAULT_PORT: u16 = 3306;

/// The parameters that the driver reads by itself, without those of its pool.
const DRIVER_PARAMETERS: [&str; 11] = [
    "compress",
    "enable_cleartext_plugin",
    "max_allowed_packet",
    "secure_auth",
    "server_key_path",
    "stmt_cache_size",
    "tcp_connect_timeout_ms",
    "tcp_keepalive_probe_count",
    "tcp_keepalive_probe_interval_secs",
    "tcp_keepalive_time_ms",
    "tcp_user_timeout_ms",
];

pub(crate) fn options(address: &Address, variable: Environment) -> Result<OptsBuilder, UrlError> {
    if address.value(Meaning::HostAddress).is_some() {
        return Err(UrlError::Unsupported("hostaddr"));
    }
    let endpoint = address.endpoints.first();
    let host = address.value(Meaning::Host).or(endpoint.map(|own| own.host.as_str()));
    let host = host.filter(|host| !host.is_empty()).unwrap_or("localhost");
    if address.endpoints.len() > 1 || host.contains(',') {
        return Err(UrlError::Hosts);
    }
    let port = address::port(address.value(Meaning::Port).unwrap_or_default())?;
    let port = port.or(endpoint.and_then(|own| own.port)).unwrap_or(DEFAULT_PORT);
    let socket = address.value(Meaning::Socket).map(without_parentheses);
    let socket = socket.or(host.starts_with('/').then_some(host));
    let password = address.password.as_deref().map(String::from_utf8_lossy);
    Ok(driver_options(address)?
        .ip_or_hostname(Some(host))
        .tcp_port(port)
        .socket(socket)
        .user(Some(address.user.as_deref().unwrap_or("root")))
        .pass(password.map(String::from).or_else(|| variable("MYSQL_PWD")))
        .db_name(address.database.as_deref()))
}

fn driver_options(address: &Address) -> Result<OptsBuilder, UrlError> {
    let mut options = OptsBuilder::new();
    for parameter in &address.parameters {
        let Some(name) = DRIVER_PARAMETERS.into_iter().find(|name| *name == parameter.name) else {
            continue;
        };
        // Other clients write `compress=false`, and the driver has no word for its default.
        if name == "compress" && parameter.value.eq_ignore_ascii_case("false") {
            continue;
        }
        let pair = HashMap::from([(name.to_owned(), parameter.value.clone())]);
        options = options.from_hash_map(&pair).map_err(|_| UrlError::Value(name))?;
    }
    Ok(options)
}

/// Prisma also takes the path of a socket in parentheses.
fn without_parentheses(path: &str) -> &str {
    path.strip_prefix('(').and_then(|rest| rest.strip_suffix(')')).unwrap_or(path)
}
