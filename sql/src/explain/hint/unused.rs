//! Finds a query whose `if` has stayed behind in the application's code.

use super::Hint;
use crate::{
    rule::plan::{Plan, Query},
    script::{
        columns::{length_until, outside_parentheses},
        lex::{Token, find},
        locks::{is_lock_function, locks_rows, tries_named_lock},
    },
};
use std::collections::BTreeSet;

const AGGREGATES: [&str; 7] =
    ["AVG (", "BOOL_AND (", "BOOL_OR (", "COUNT (", "MAX (", "MIN (", "SUM ("];

/// `stopping_lines` have stopped a worker in some order.
pub(in crate::explain) fn unused_result(
    plan: &Plan,
    stopping_lines: &BTreeSet<u32>,
) -> Option<Hint> {
    for (place, query) in plan.queries.iter().enumerate() {
        if query.may_write || query.takes_lock || stopping_lines.contains(&query.line()) {
            continue;
        }
        let Some(select) = Select::of(query) else { continue };
        let later = &plan.rest_of_role(place)[1..];
        if select.is_used_by(later) {
            continue;
        }

        let precedes_write = later.iter().any(|query| query.may_write);
        if select.always_goes_on() || precedes_write && select.only_looks_up(plan) {
            let name = select.columns.last().filter(|last| !last.is("END")).and_then(Token::name);
            let column = name.filter(|name| name.starts_with(char::is_alphabetic));
            return Some(Hint::UnusedResult { line: query.line(), column });
        }
    }
    None
}

struct Select<'q> {
    query: &'q Query<'q>,
    columns: &'q [Token],
    /// All that follows the columns.
    clauses: &'q [Token],
}

impl<'q> Select<'q> {
    fn of(query: &'q Query) -> Option<Self> {
        let tokens = &query.statement.tokens;
        if !tokens[0].is_any(&["SELECT", "WITH"]) {
            return None;
        }
        let rest = tokens.get(length_until(tokens, &["SELECT"]) + 1..)?;
        let (columns, clauses) = rest.split_at(length_until(rest, &["FROM", "WHERE"]));
        Some(Self { query, columns, clauses })
    }

    fn is_used_by(&self, later: &[Query]) -> bool {
        let statement = self.query.statement;
        let sets_variable = statement.has("INTO")
            || self
                .columns
                .iter()
                .any(|token| token.text.starts_with('@') || token.is("set_config"));

        let mut names = self.query.used_columns.clone();
        names.extend(outside_parentheses(self.columns).iter().filter_map(Token::name));
        let mut learned = names.difference(&self.query.requested);
        sets_variable
            || learned.any(|name| later.iter().any(|query| query.statement.uses_value(name)))
    }

    /// Whether the worker goes on whatever the answer is. That's fine for a query that is sent for
    /// its effect, such as waiting for a lock.
    fn always_goes_on(&self) -> bool {
        let statement = self.query.statement;
        if self.clauses.is_empty() {
            return self.query.names("from") && !self.locks() || tries_named_lock(self.columns);
        }
        let has_aggregate = AGGREGATES.iter().any(|call| find(self.columns, call).is_some());
        let may_find_no_row =
            ["GROUP BY", "HAVING", "OVER"].iter().any(|words| statement.has(words))
                || find(self.columns, "SELECT").is_some();
        has_aggregate && !may_find_no_row || statement.allows_zero_rows && !self.locks()
    }

    /// Whether the query returns a column that the script changes, and tests no such column.
    fn only_looks_up(&self, plan: &Plan) -> bool {
        let names_changing_column = |tokens: &[Token]| {
            let mut names = tokens.iter().filter_map(Token::name);
            names.any(|name| plan.queries.iter().any(|query| query.sets(&name)))
        };
        (self.query.statement.has_star() || names_changing_column(self.columns))
            && !names_changing_column(self.clauses)
            && find(self.clauses, "SELECT").is_none()
            && !self.locks()
    }

    fn locks(&self) -> bool {
        self.query
            .code
            .iter()
            .any(|tokens| locks_rows(tokens) || tokens.iter().any(is_lock_function))
    }
}
