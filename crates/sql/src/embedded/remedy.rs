//! The way out of a syntax error that comes from a server's syntax.

use crate::script::{
    lex::{Token, after, find, own_tokens},
    mistake::Remedy,
    statement::{Statement, text},
    variables::as_query,
};

/// `None` if the word at which SQLite has stopped says enough.
pub(super) fn remedy(statement: &Statement) -> Option<Remedy> {
    let tokens = &statement.written[..];
    if ["AS ( INSERT", "AS ( UPDATE", "AS ( DELETE"].iter().any(|words| statement.has(words)) {
        return Some(Remedy::SeparateWrites);
    }
    if statement.has("INTERVAL") {
        return Some(Remedy::WholeSeconds);
    }
    if let Some((query, _)) = as_query(tokens) {
        return Some(Remedy::ReturnsValues(whole(&query)));
    }
    let rewritten = with_plain_alias(tokens).or_else(|| with_where_before_conflict(tokens))?;
    Some(whole(&rewritten)).filter(|text| *text != whole(tokens)).map(Remedy::Rewritten)
}

fn whole(tokens: &[Token]) -> String {
    text(tokens, |_, _| None) + ";"
}

/// SQLite wants `AS` before an alias, and bare columns after `SET` and `RETURNING`.
fn with_plain_alias(tokens: &[Token]) -> Option<Vec<Token>> {
    let rest = after(tokens, "UPDATE").or(after(tokens, "DELETE FROM"))?;
    let (table, rest) = rest.split_first()?;
    let head_length = rest.iter().position(|word| word.is_any(&["SET", "WHERE"]))?;
    let alias = match &rest[..head_length] {
        [] => None,
        [alias] => Some(alias),
        [word, alias] if word.is("AS") => Some(alias),
        _ => return None,
    };
    let mut result = tokens[..tokens.len() - rest.len()].to_vec();
    if let Some(alias) = alias {
        result.extend(own_tokens(&format!("AS {}", alias.text), alias));
    }
    let own_name = alias.unwrap_or(table).name();
    let mut rest = &rest[head_length..];
    let mut is_returning = false;
    while let [word, later @ ..] = rest {
        is_returning |= word.is("RETURNING");
        let begins_item = result.last().is_some_and(|last| last.is_any(&["SET", ","]));
        match later {
            [dot, column, later @ ..]
                if dot.is(".")
                    && word.name() == own_name
                    && (is_returning || begins_item && after(later, "=").is_some()) =>
            {
                result.push(Token { has_space_before: word.has_space_before, ..column.clone() });
                rest = later;
            }
            _ => {
                result.push(word.clone());
                rest = later;
            }
        }
    }
    Some(result)
}

/// After a table's name, SQLite takes the `ON` of `ON CONFLICT` for that of a join.
fn with_where_before_conflict(tokens: &[Token]) -> Option<Vec<Token>> {
    let (before, conflict) = tokens.split_at(find(tokens, "ON CONFLICT")?);
    let from = before.iter().rposition(|word| word.is("FROM"))?;
    let has_where = find(&before[from..], "WHERE").is_some();
    (!has_where).then(|| [before, &own_tokens("WHERE true", &conflict[0]), conflict].concat())
}
