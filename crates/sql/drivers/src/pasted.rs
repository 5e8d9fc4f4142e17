//! Finds the address in a line that was copied from `.env` or another configuration file.

use crate::UrlError;

/// `export DATABASE_URL="mysql://db"` gives `mysql://db`.
pub(crate) fn address_in(line: &str) -> Result<&str, UrlError> {
    let line = unquoted(line)?;
    let address = unquoted(assigned_value(line).unwrap_or(line))?;
    if address.is_empty() {
        return Err(UrlError::Empty);
    }
    Ok(address)
}

fn unquoted(text: &str) -> Result<&str, UrlError> {
    let text = text.trim();
    let Some(quote) = text.chars().next().filter(|first| ['"', '\''].contains(first)) else {
        return Ok(text);
    };
    let (inside, after) = text[1..].rsplit_once(quote).ok_or(UrlError::Quote)?;
    let after = after.trim_start_matches([' ', ',', ';']);
    if !after.is_empty() && !after.starts_with('#') {
        return Err(UrlError::Quote);
    }
    Ok(inside.trim())
}

/// What follows `DATABASE_URL=`, `spring.datasource.url=` or YAML's `url: `.
fn assigned_value(line: &str) -> Option<&str> {
    let line = line.strip_prefix("export ").unwrap_or(line);
    let (name, value) = line.split_once(['=', ':'])?;
    let is_assignment = line[name.len()..].starts_with('=') || value.starts_with(' ');
    let name = name.trim().to_lowercase();
    let is_one_word = !name.contains(char::is_whitespace);
    let names_address = name.split(['_', '.', '-']).any(is_word_for_address);
    (is_assignment && is_one_word && names_address).then_some(value)
}

fn is_word_for_address(word: &str) -> bool {
    ["url", "uri", "dsn", "string"].iter().any(|ending| word.ends_with(ending))
}
