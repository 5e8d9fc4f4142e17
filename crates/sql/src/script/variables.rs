//! Rewrites a statement that sets variables, such as `SELECT balance INTO @bal`, into one that
//! returns them as columns.

use super::lex::{Token, after, find, own_tokens, split_at_commas};

/// The `SELECT` that returns what a statement would put into variables, and their names.
pub(crate) fn as_query(statement: &[Token]) -> Option<(Vec<Token>, Vec<String>)> {
    let (first, rest) = statement.split_first()?;
    let items_end =
        rest.iter().position(|word| word.is_any(&["INTO", "FROM"])).unwrap_or(rest.len());
    let (items, tail, names) = match find(rest, "INTO") {
        Some(into) if first.is("SELECT") => {
            let count = split_at_commas(&rest[..items_end]).count();
            let variables = rest.get(into + 1..into + 2 * count)?;
            let names = variables.iter().step_by(2).map(variable_name).collect::<Option<_>>()?;
            let tail = [&rest[items_end..into], &rest[into + 2 * count..]].concat();
            (split_at_commas(&rest[..items_end]).collect(), tail, names)
        }
        None if first.is("SET") => with_assignments(rest, "=", &[])?,
        None if first.is("SELECT") => {
            with_assignments(&rest[..items_end], ": =", &rest[items_end..])?
        }
        _ => return None,
    };
    let mut query = own_tokens("SELECT", first);
    for (place, (item, name)) in items.into_iter().zip(&names).enumerate() {
        if place > 0 {
            query.extend(own_tokens(",", first).into_iter().map(without_space));
        }
        query.extend_from_slice(item);
        if !matches!(item, [column] if column.name().as_ref() == Some(name)) {
            query.extend(own_tokens(&format!("AS {name}"), first));
        }
    }
    query.extend(tail);
    Some((query, names))
}

/// The expressions of a list, what follows it, and the variables' names.
type Items<'t> = (Vec<&'t [Token]>, Vec<Token>, Vec<String>);

/// `@a = 1, @b = 2`, with these signs for `=`.
fn with_assignments<'t>(list: &'t [Token], signs: &str, tail: &[Token]) -> Option<Items<'t>> {
    let mut items = Vec::new();
    let mut names = Vec::new();
    for assignment in split_at_commas(list) {
        let (variable, rest) = assignment.split_first()?;
        names.push(variable_name(variable).filter(|_| variable.text.starts_with('@'))?);
        items.push(after(rest, ": =").or(after(rest, signs))?);
    }
    Some((items, tail.to_vec(), names))
}

fn variable_name(variable: &Token) -> Option<String> {
    variable.text.strip_prefix('@').map(str::to_lowercase).or_else(|| variable.name())
}

fn without_space(token: Token) -> Token {
    Token { has_space_before: false, ..token }
}
