//! Finds a query whose `if` has stayed behind in the application's code.

use crate::{
    rule::plan::{Plan, Query, is_same_transaction},
    script::{
        columns::{assignments, length_until},
        lex::{Token, after, find, split_at_commas},
        locks::{is_lock_function, locks_rows, tries_named_lock},
    },
};
use std::collections::BTreeSet;

const AGGREGATES: [&str; 7] =
    ["AVG (", "BOOL_AND (", "BOOL_OR (", "COUNT (", "MAX (", "MIN (", "SUM ("];

/// A query whose result no statement uses, and that can't stop its worker.
pub(in crate::explain) struct UnusedResult {
    pub(in crate::explain) line: u32,
    /// One of its unused columns, if any has a name.
    pub(in crate::explain) column: Option<String>,
    /// It's a locking read, or a `SELECT *` of which another column is used. That may be all that it's for.
    pub(in crate::explain) has_other_use: bool,
}

/// The first one without another use, or else the first that has one. The lines are those that have
/// stopped a worker in some order.
pub(in crate::explain) fn unused_result(
    plan: &Plan,
    no_row_lines: &BTreeSet<u32>,
    error_lines: &BTreeSet<u32>,
) -> Option<UnusedResult> {
    let mut all = Vec::new();
    for (place, query) in plan.queries.iter().enumerate() {
        // A routine can stop its worker by raising an error.
        let has_raised = query.code.len() > 1 && error_lines.contains(&query.line());
        let has_stopped = has_raised || no_row_lines.contains(&query.line());
        if query.may_write || query.takes_lock || has_stopped {
            continue;
        }
        let Some(select) = Select::of(plan, place) else { continue };
        let used = select.used_names();

        let is_unused = used.is_empty() && select.always_goes_on() || select.only_looks_up(&used);
        if is_unused && !select.sets_variable() {
            let column = select
                .names()
                .filter(|name| !used.contains(name))
                .last()
                .or_else(|| select.changing_column_of_star());
            let has_other_use =
                select.keeps_rows_locked() || query.statement.has_star() && !used.is_empty();
            all.push(UnusedResult { line: query.line(), column, has_other_use });
        }
    }
    all.into_iter().min_by_key(|unused| unused.has_other_use)
}

struct Select<'q> {
    plan: &'q Plan<'q>,
    query: &'q Query<'q>,
    /// The queries of its role that follow it.
    later: &'q [Query<'q>],
    columns: &'q [Token],
    /// All that follows the columns.
    clauses: &'q [Token],
}

impl<'q> Select<'q> {
    fn of(plan: &'q Plan, place: usize) -> Option<Self> {
        let (query, later) = plan.rest_of_role(place).split_first()?;
        let tokens = &query.statement.tokens;
        if !tokens[0].is_any(&["SELECT", "WITH"]) {
            return None;
        }
        let rest = tokens.get(length_until(tokens, &["SELECT"]) + 1..)?;
        let (columns, clauses) = rest.split_at(length_until(rest, &["FROM", "WHERE"]));
        Some(Self { plan, query, later, columns, clauses })
    }

    fn names(&self) -> impl Iterator<Item = String> {
        split_at_commas(self.columns).filter_map(column_name)
    }

    /// The columns that a later statement gets from this query, and not from its request.
    fn used_names(&self) -> BTreeSet<String> {
        let mut names = self.query.used_columns.clone();
        names.extend(self.names());
        names.retain(|name| {
            // A later query may return the same name, and so replace this value.
            let mut later = self.later.iter();
            let next = later.find(|query| {
                query.statement.uses_value(name) || query.used_columns.contains(name)
            });
            next.is_some_and(|query| query.statement.uses_value(name))
        });
        &names - &self.query.requested
    }

    fn sets_variable(&self) -> bool {
        self.query.statement.has("INTO")
            || self
                .columns
                .iter()
                .any(|token| token.text.starts_with('@') || token.is("set_config"))
    }

    /// Whether the worker goes on whatever the answer is. That's fine for a query that is sent for
    /// its effect, such as waiting for a lock.
    fn always_goes_on(&self) -> bool {
        let statement = self.query.statement;
        if self.clauses.is_empty() {
            return self.query.names("from") && !self.is_for_its_lock()
                || tries_named_lock(self.columns);
        }
        let has_aggregate = AGGREGATES.iter().any(|call| find(self.columns, call).is_some());
        let may_find_no_row =
            ["GROUP BY", "HAVING", "OVER"].iter().any(|words| statement.has(words))
                || find(self.columns, "SELECT").is_some();
        has_aggregate && !may_find_no_row || statement.allows_zero_rows && !self.is_for_its_lock()
    }

    /// Whether the query returns data before a write, and neither tests that data nor passes it on.
    fn only_looks_up(&self, used: &BTreeSet<String>) -> bool {
        let mut changing: Vec<_> = split_at_commas(self.columns).collect();
        changing.retain(|column| self.names_changing_column(column));
        let passes_on = used.iter().any(|name| {
            self.is_changing(name)
                || changing.iter().any(|column| column_name(column).is_none_or(|own| own == *name))
        });
        let tests =
            self.names_changing_column(self.clauses) || find(self.clauses, "SELECT").is_some();
        let returns_changing = self.changing_column_of_star().is_some() || !changing.is_empty();

        (returns_changing || used.is_empty() && self.returns_untested_column())
            && self.later.iter().any(|query| query.may_write)
            && !passes_on
            && !tests
            && !self.is_for_its_lock()
    }

    /// `SELECT 1 FROM …` and `SELECT id … WHERE id = 7` only ask whether there is such a row.
    fn returns_untested_column(&self) -> bool {
        let tested: Vec<_> = self.clauses.iter().filter_map(Token::name).collect();
        let mut names =
            split_at_commas(self.columns).filter_map(|column| column_name(column.get(..1)?));
        after(self.clauses, "FROM").is_some()
            && (self.query.statement.has_star() || names.any(|name| !tested.contains(&name)))
    }

    /// For a `SELECT *`: a column of its table that a later statement sets.
    fn changing_column_of_star(&self) -> Option<String> {
        let table = after(self.clauses, "FROM")?.first()?.name()?;
        if !self.query.statement.has_star() {
            return None;
        }
        let on_table = self.later.iter().filter(|query| query.statement.names(&table));
        let first = on_table.flat_map(|query| assignments(&query.statement.tokens)).next()?;
        Some(first.column)
    }

    fn names_changing_column(&self, tokens: &[Token]) -> bool {
        tokens.iter().filter_map(Token::name).any(|name| self.is_changing(&name))
    }

    fn is_changing(&self, column: &str) -> bool {
        self.plan.queries.iter().any(|query| query.sets(column))
    }

    fn is_for_its_lock(&self) -> bool {
        self.keeps_rows_locked() || self.query.code.iter().flatten().any(is_lock_function)
    }

    /// A row's lock is only of use to later statements of its transaction.
    fn keeps_rows_locked(&self) -> bool {
        let goes_on = self.later.iter().any(|query| is_same_transaction(self.query, query));
        locks_rows(&self.query.code.concat()) && goes_on
    }
}

/// The `n` of `count(*) AS n`, or the `stock` of `item.stock`.
fn column_name(column: &[Token]) -> Option<String> {
    let last = column.last().filter(|last| !last.is_any(&["END", "NULL", "TRUE", "FALSE"]))?;
    last.name().filter(|name| !name.starts_with(|first: char| first.is_ascii_digit()))
}
