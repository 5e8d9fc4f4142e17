//! Finds names for `?`, `$1` and `%s`, so that a mistake can show the reader's line with them.

use super::{
    lex::{Kind, Token, find, length_of_parentheses, split_at_commas},
    mistake::{Mistake, Problem, Remedy},
    statement::text,
    variables::as_query,
};
use std::ops::RangeInclusive;

/// A longer line isn't shown.
const LINE_CHARACTERS_MAX: usize = 400;

/// Gives each mistake about a placeholder its line, with names in place of the placeholders.
pub(crate) fn suggest_names(tokens: &[Token], mistakes: &mut [Mistake]) {
    if !tokens.iter().any(is_placeholder) {
        return;
    }
    let statements = tokens.split_inclusive(|token| token.is(";"));
    let named: Vec<_> = statements.flat_map(with_names).collect();
    let queries = queries_for_variables(tokens);
    for mistake in mistakes.iter_mut().take(Mistake::MOST) {
        if let Problem::Placeholder { written, named_line } = &mut mistake.problem {
            let line = line_text(&named, mistake.line);
            let name = written.strip_prefix('@').unwrap_or_default().to_lowercase();
            if let Some(query) = queries.iter().find(|query| query.names.contains(&name)) {
                let is_own = query.lines.contains(&mistake.line);
                let remedy = if is_own {
                    Remedy::ReturnsValues(query.text.clone())
                } else {
                    Remedy::UsesReturnedValue(line.clone())
                };
                mistake.remedy = Some(Box::new(remedy));
            }
            *named_line = (line.chars().count() <= LINE_CHARACTERS_MAX).then_some(line);
        }
    }
}

/// What can take the place of a statement that sets variables.
struct QueryForVariables {
    /// Of that statement.
    lines: RangeInclusive<u32>,
    text: String,
    names: Vec<String>,
}

fn queries_for_variables(tokens: &[Token]) -> Vec<QueryForVariables> {
    let code: Vec<_> = tokens.iter().filter(|token| token.kind != Kind::Comment).cloned().collect();
    let mut all = Vec::new();
    for statement in code.split(|token| token.is(";")) {
        if let (Some((query, names)), [first, .., last]) = (as_query(statement), statement) {
            let text = text(&with_names(&query), |_, _| None) + ";";
            all.push(QueryForVariables { lines: first.line..=last.line, text, names });
        }
    }
    all
}

/// Of the invalid tokens, only a placeholder keeps its text.
fn is_placeholder(token: &Token) -> bool {
    token.kind == Kind::Invalid && !token.text.is_empty()
}

fn line_text(tokens: &[Token], line: u32) -> String {
    let mut text = String::new();
    for token in tokens.iter().filter(|token| token.line == line && token.kind != Kind::Comment) {
        if token.has_space_before && !text.is_empty() {
            text.push(' ');
        }
        text += &token.written();
    }
    text
}

fn with_names(statement: &[Token]) -> Vec<Token> {
    let mut named = statement.to_vec();
    // The placeholders so far, each with its name.
    let mut known: Vec<(&str, String)> = Vec::new();
    for (place, token) in statement.iter().enumerate().filter(|(_, token)| is_placeholder(token)) {
        let is_numbered = token.text.ends_with(|last: char| last.is_ascii_digit());
        let earlier = known.iter().find(|(written, _)| is_numbered && *written == token.text);
        let name = match earlier {
            Some((_, name)) => name.clone(),
            None => own_name(token).unwrap_or_else(|| new_name(statement, place, &known)),
        };
        known.push((&token.text, name.clone()));
        named[place] = Token { kind: Kind::Value, text: name, ..token.clone() };
    }
    named
}

/// Of `@id` or `${id}`.
fn own_name(placeholder: &Token) -> Option<String> {
    let name = placeholder.text.strip_prefix(['@', '$'])?.trim_matches(['{', '}']);
    name.starts_with(char::is_alphabetic).then(|| name.to_lowercase())
}

/// Two placeholders may stand for two values, so no name is given twice.
fn new_name(statement: &[Token], place: usize, known: &[(&str, String)]) -> String {
    let column = inserted_column(statement, place).or_else(|| compared_column(&statement[..place]));
    let name = column.unwrap_or_else(|| "value".to_owned());
    if known.iter().any(|(_, other)| *other == name) {
        return format!("{name}{}", known.len() + 1);
    }
    name
}

/// The column before `= ?` or `< ?`.
fn compared_column(before: &[Token]) -> Option<String> {
    let column = before.iter().rposition(|token| !token.is_any(&["=", "<", ">", "!"]))?;
    if column + 1 == before.len() {
        return None;
    }
    before[column].name().filter(|name| name.starts_with(char::is_alphabetic))
}

/// The column of an `INSERT` that gets the value at this place.
pub(crate) fn inserted_column(statement: &[Token], place: usize) -> Option<String> {
    let values = find(statement, "VALUES (")? + 1;
    let row_end = values + length_of_parentheses(&statement[values..]);
    if !(values..row_end).contains(&place) {
        return None;
    }
    let position = split_at_commas(&statement[values + 1..place]).count() - 1;
    let columns = statement.get(find(statement, "(")? + 1..values - 1)?;
    split_at_commas(columns).nth(position)?.first()?.name()
}
