//! Finds the usual slips with a fence in an order that goes wrong.

use crate::{
    database::Table,
    example::{Cause, Event, EventKind, Example},
    plan::Plan,
    statement::Statement,
    value::{TOKEN, Value},
};

/// A usual slip that the rows point to.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Clue {
    /// The late write uses its token, but no row ever gets one.
    TokenNotStored,
    /// The rejected statement compares this column, which has a NULL.
    NullColumn(String),
}

pub(crate) fn clue(Example { cause, tables, events, .. }: &Example, plan: &Plan) -> Option<Clue> {
    let (Cause::LateWrite(_, line) | Cause::AlwaysRejected(_, line)) = cause else { return None };
    let mut statements = plan.steps.iter().flatten().map(|query| query.statement);
    let statement =
        statements.find(|statement| statement.line() == *line && compares_token(statement))?;
    if matches!(cause, Cause::LateWrite(..)) {
        return (!stores_token(events)).then_some(Clue::TokenNotStored);
    }
    let handles_null = ["NULL", "COALESCE", "IFNULL"].iter().any(|word| statement.has(word));
    let is_compared = |column: &&String| {
        statement.condition().iter().any(|token| token.name() == Some(column.to_lowercase()))
    };
    let column = tables.iter().flat_map(columns_with_null).find(is_compared)?;
    (!handles_null).then(|| Clue::NullColumn(column.clone()))
}

fn compares_token(statement: &Statement) -> bool {
    statement.condition().iter().any(|token| token.written() == format!(":{TOKEN}"))
}

fn stores_token(events: &[Event]) -> bool {
    let tokens = events.iter().filter_map(|event| match event.kind {
        EventKind::Granted { token, .. } => Some(token),
        _ => None,
    });
    let tokens: Vec<_> = tokens
        .flat_map(|token| [Value::Integer(token.into()), Value::Text(token.to_string())])
        .collect();
    let tables = events.iter().flat_map(|event| &event.tables).flatten();
    tables.flat_map(|table| &table.rows.rows).flatten().any(|cell| tokens.contains(cell))
}

fn columns_with_null(Table { rows, .. }: &Table) -> impl Iterator<Item = &String> {
    let has_null = |place: usize| rows.rows.iter().any(|row| row[place] == Value::Null);
    let columns = rows.columns.iter().enumerate();
    columns.filter(move |(place, _)| has_null(*place)).map(|(_, column)| column)
}
