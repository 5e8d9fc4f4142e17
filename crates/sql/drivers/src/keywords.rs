//! Reads libpq's `host=localhost port=5432 password='a b'`. The `postgres` crate can too, but it
//! refuses each keyword that it doesn't know, and hides them from our check for TLS.

use crate::{
    UrlError,
    address::{self, Address},
    parameter::Parameter,
};
use fencelab_sql::Dialect;

/// Whether the text begins with `name=`.
pub(crate) fn is_keyword_string(text: &str) -> bool {
    split_keyword(text).is_some()
}

pub(crate) fn read(text: &str) -> Result<Address, UrlError> {
    let mut parameters = Vec::new();
    let mut rest = text;
    while !rest.is_empty() {
        let (name, after_name) = split_keyword(rest).ok_or(UrlError::Keyword)?;
        let (value, after_value) = split_value(after_name)?;
        // In .NET's `Password=secret;Host=db`, the password would swallow the host.
        if !after_name.trim_start().starts_with('\'') {
            address::check_separators(&value)?;
        }
        // As in libpq, a keyword replaces an earlier one.
        parameters.retain(|earlier: &Parameter| earlier.name != name);
        parameters.push(Parameter::new(name, &value));
        rest = after_value.trim_start();
    }
    // `DB_HOST=db` alone would otherwise connect to localhost.
    if parameters.iter().all(|own| own.meaning().is_none() && own.check().is_ok()) {
        return Err(UrlError::Scheme);
    }
    Ok(Address::new(Dialect::Postgresql, parameters))
}

/// The name, and what follows its `=`.
fn split_keyword(text: &str) -> Option<(&str, &str)> {
    let (name, rest) = text.split_once('=')?;
    let name = name.trim();
    let is_name = name.chars().all(|sign| sign.is_ascii_alphanumeric() || "_-.".contains(sign));
    (is_name && !name.is_empty()).then_some((name, rest))
}

/// The value without its quotes and backslashes, and what follows it.
fn split_value(text: &str) -> Result<(String, &str), UrlError> {
    let start = text.trim_start();
    // In `user= password=secret`, libpq would take the password for the user, and print it.
    if start.len() < text.len() && is_keyword_string(start) {
        return Ok((String::new(), start));
    }
    let is_quoted = start.starts_with('\'');
    let mut signs = start.strip_prefix('\'').unwrap_or(start).chars();
    let mut value = String::new();
    while let Some(sign) = signs.next() {
        let is_end = if is_quoted { sign == '\'' } else { sign.is_whitespace() };
        if is_end {
            return Ok((value, signs.as_str()));
        }
        if sign == '\\' {
            value.extend(signs.next());
        } else {
            value.push(sign);
        }
    }
    if is_quoted { Err(UrlError::Quote) } else { Ok((value, "")) }
}
