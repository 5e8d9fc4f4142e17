//! Connects the checker of SQL scripts to PostgreSQL, MySQL and MariaDB, through the `postgres` and
//! `mysql` crates. Only the command and the tests on servers use it.

mod address;
mod cell;
mod error;
mod keywords;
mod login;
mod mysql;
mod mysql_options;
mod parameter;
mod pasted;
mod pgpass;
mod pooler;
mod postgresql;
mod postgresql_config;
#[cfg(test)]
mod tests;
mod tls;
mod url;

pub use error::{Part, UrlError};

use address::Address;
use fencelab_sql::{Dialect, server::Connector};
use std::sync::Arc;

/// Looks a name up in the environment.
type Environment<'e> = &'e dyn Fn(&str) -> Option<String>;

/// Reads an address such as `postgresql://localhost/postgres` or `host=localhost port=5432`. What it
/// leaves out may come from `variable`, which looks a name up in the environment, or from `.pgpass`.
/// Nothing connects yet.
///
/// # Errors
/// If it's no address that we can use.
pub fn connector(
    url: &str,
    variable: &dyn Fn(&str) -> Option<String>,
) -> Result<Arc<dyn Connector>, UrlError> {
    let address = read(url)?;
    match address.dialect {
        Dialect::Postgresql => Ok(Arc::new(postgresql::Server::new(&address, variable)?)),
        Dialect::Mysql => Ok(Arc::new(mysql::Server::new(&address, variable)?)),
    }
}

fn read(pasted: &str) -> Result<Address, UrlError> {
    let text = pasted::address_in(pasted)?;
    let mut address =
        if keywords::is_keyword_string(text) { keywords::read(text)? } else { url::read(text)? };
    if tls::is_asked_for(&address.parameters) {
        return Err(UrlError::Tls);
    }
    address.take_login_from_parameters();
    address.check()?;
    Ok(address)
}
