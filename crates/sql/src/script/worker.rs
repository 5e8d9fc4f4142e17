//! Reads a `-- worker` line.

use super::{
    comment::{NEVER, NO_LOCK, RESULT, TAKES_LOCK, near_comment},
    lex::{Dialect, Kind, Token, tokens, tokens_of_file},
    mistake::{Mistake, Problem},
    value::{Value, Values},
};

/// The first words of queries and writes.
const WORK: [&str; 8] =
    ["SELECT", "INSERT", "UPDATE", "DELETE", "REPLACE", "MERGE", "WITH", "CALL"];

/// A request.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Worker {
    /// As in the text.
    pub name: String,
    /// Its values.
    pub values: Values,
}

/// Whether SQL is meant as a script, even one with a mistake in its `-- worker` line.
///
/// A migration may have a comment such as `-- worker heartbeats, leases`. So a script also has a query or a write below
/// that comment, and either several workers or something that only scripts have, such as `:token` or `-- result`.
#[must_use]
pub fn is_script(text: &str) -> bool {
    let (tokens, _) = tokens_of_file(None, text);
    let Some(first) = tokens.iter().position(is_about_workers) else { return false };
    let below = &tokens[first..];

    let has_work = below.split(|token| token.is(";")).any(|statement| {
        let keyword = statement.iter().find(|token| token.kind != Kind::Comment);
        keyword.is_some_and(|keyword| keyword.is_any(&WORK))
    });
    let comments = || tokens.iter().filter(|token| token.kind == Kind::Comment);
    let has_special_comment = comments().any(|comment| {
        near_comment(&comment.text, &[RESULT, NEVER, NO_LOCK, TAKES_LOCK]).is_some()
    });
    let has_value = below.iter().any(|token| token.kind == Kind::Value);
    let named = comments().filter(|comment| is_about_workers(comment)).map(count_names);

    has_work && (has_special_comment || has_value || named.sum::<usize>() >= 2)
}

/// Whether a token is a comment whose first word is "worker" or "workers".
fn is_about_workers(token: &Token) -> bool {
    let mut words = token.text.split(|sign: char| !sign.is_alphanumeric() && sign != '_');
    let first = words.find(|word| !word.is_empty()).unwrap_or_default().to_lowercase();
    token.kind == Kind::Comment && ["worker", "workers"].contains(&first.as_str())
}

/// How many names a comment about workers lists, whether or not it can be read.
fn count_names(comment: &Token) -> usize {
    let names = comment.text.split([':', '：']).next().unwrap_or_default();
    names.split([',', '，', '、']).count()
}

/// The workers of `-- worker A, B: id = 7`. `None` for any other comment.
pub(crate) fn workers(
    comment: &Token,
    dialect: Option<Dialect>,
) -> Result<Option<Vec<Worker>>, Mistake> {
    let Some((keyword, rest)) = comment.text.trim().split_once(char::is_whitespace) else {
        return Ok(None);
    };
    let (names, values) = rest.split_once([':', '：']).unwrap_or((rest, ""));
    let names: Vec<_> = names.split([',', '，', '、']).map(str::trim).collect();
    let is_name = |name: &&str| {
        !name.is_empty()
            && name.chars().all(|letter| letter.is_alphanumeric() || "_-".contains(letter))
    };
    let malformed = Problem::WorkerLine.at(comment.line);
    if !keyword.eq_ignore_ascii_case("worker") {
        return Ok(None);
    }
    if !names.iter().all(is_name) {
        // Without a value, it may be a sentence about workers.
        return if rest.contains(['=', '＝']) { Err(malformed) } else { Ok(None) };
    }
    let mut all = Values::new();
    let (mut tokens, mistakes) = tokens(values, comment.line);
    if let Some(mistake) = mistakes.into_iter().next() {
        return Err(mistake);
    }
    tokens.retain(|token| token.kind != Kind::Comment);
    for assignment in
        tokens.split(|token| token.is_any(&[",", ";"])).filter(|tokens| !tokens.is_empty())
    {
        let (name, value) = assigned(assignment, dialect).ok_or_else(|| malformed.clone())?;
        if all.insert(name.clone(), value).is_some() {
            return Err(Problem::Twice(name).at(comment.line));
        }
    }
    Ok(Some(
        names
            .into_iter()
            .map(|name| Worker { name: name.to_owned(), values: all.clone() })
            .collect(),
    ))
}

/// `id = 7`
fn assigned(tokens: &[Token], dialect: Option<Dialect>) -> Option<(String, Value)> {
    let [name, equals, literal @ ..] = tokens else { return None };
    let name = if name.kind == Kind::Value { name.text.clone() } else { name.name()? };
    let value = match literal {
        _ if !equals.is("=") => return None,
        [text] if text.kind == Kind::String => Value::Text(text.text.clone()),
        [text] if text.text.starts_with('"') => Value::Text(text.text.trim_matches('"').to_owned()),
        [word] if word.is("NULL") => Value::Null,
        // PostgreSQL takes a text for a boolean, but no number.
        [word] if word.is_any(&["TRUE", "FALSE"]) && dialect == Some(Dialect::Postgresql) => {
            Value::Text(word.text.to_lowercase())
        }
        [word] if word.is_any(&["TRUE", "FALSE"]) => Value::Integer(word.is("TRUE").into()),
        [_, more @ ..] if more.iter().all(|token| !token.has_space_before) => {
            number(&literal.iter().map(|token| &*token.text).collect::<String>())?
        }
        _ => return None,
    };
    Some((name, value))
}

pub(crate) fn number(text: &str) -> Option<Value> {
    if text.contains('.') {
        return text.parse().ok().map(|number: f64| Value::Real(number.to_bits()));
    }
    text.parse().ok().map(Value::Integer)
}
