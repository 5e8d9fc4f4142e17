//! Where PostgreSQL or MySQL may do something that SQLite doesn't. A script with such a statement is never called safe.

use crate::{
    database::{Access, Description, Rows},
    plan::Query,
    statement::Statement,
    value::Value,
};
use std::collections::BTreeMap;

/// Functions with which a query is about several rows at once.
const AGGREGATES: [&str; 7] = ["AVG", "COUNT", "GROUP_CONCAT", "MAX", "MIN", "SUM", "OVER"];

/// Why a script that no order breaks isn't called safe.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Doubt {
    /// From 1.
    pub line: u32,
    /// The reason.
    pub kind: DoubtKind,
}

/// What a server may do differently, or what wasn't put to the test.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum DoubtKind {
    /// A write or a `FOR UPDATE` has a subquery, a join or an aggregate, which may see older rows.
    NotAtomic,
    /// A plain `SELECT` comes after a transaction's first lock, and may see other rows than those that are locked.
    UnlockedRead,
    /// An assignment uses this column after an earlier one has set it. MySQL takes the new value.
    ReusedColumn(String),
    /// `REPLACE` deletes and inserts.
    Replace,
    /// Later statements use one of several rows that differ.
    SeveralRows,
    /// Which rows it locks depends on other workers' writes, and a server may miss those that are new.
    NewRows,
    /// A transaction begins by inserting a row, and another statement of it depends on that row's id.
    GeneratedId,
    /// No worker ever gets to the end.
    NobodySucceeds,
}

impl DoubtKind {
    /// As in JSON.
    #[must_use]
    pub fn code(&self) -> &'static str {
        match self {
            Self::NotAtomic => "not-atomic",
            Self::UnlockedRead => "unlocked-read",
            Self::ReusedColumn(_) => "reused-column",
            Self::Replace => "replace",
            Self::SeveralRows => "several-rows",
            Self::NewRows => "new-rows",
            Self::GeneratedId => "generated-id",
            Self::NobodySucceeds => "nobody-succeeds",
        }
    }
}

/// The doubt that can be seen in a write or a `FOR UPDATE` without running it.
pub(crate) fn about_lock(
    statement: &Statement,
    description: &Description,
    writes: bool,
) -> Option<DoubtKind> {
    if has_subquery(statement, description, writes)
        || !writes && (has_aggregate(statement) || has_join(statement))
    {
        return Some(DoubtKind::NotAtomic);
    }
    if statement.has("ORDER BY") && statement.has("LIMIT") {
        return Some(DoubtKind::NewRows);
    }
    if ["REPLACE INTO", "OR REPLACE", "UPDATE OR"].iter().any(|words| statement.has(words)) {
        return Some(DoubtKind::Replace);
    }
    // MySQL has no `ON CONFLICT`.
    statement.reused_column().filter(|_| !statement.has("ON CONFLICT")).map(DoubtKind::ReusedColumn)
}

/// The doubt about a step as a whole. Ids that only other new rows get are right in any order.
pub(crate) fn about_step(step: &[Query]) -> Option<Doubt> {
    let (first, later) = step.split_first()?;
    let uses_id = |query: &Query| {
        query.locks_by_condition
            && query.statement.values().any(|value| first.used_columns.contains(&value.text))
    };
    let locks_nothing = first.statement.has("INSERT") && !first.statement.has("DO UPDATE");
    (locks_nothing && later.iter().any(uses_id))
        .then(|| Doubt { line: first.statement.line(), kind: DoubtKind::GeneratedId })
}

fn has_subquery(statement: &Statement, description: &Description, writes: bool) -> bool {
    let selects = description.accesses.iter().filter(|access| **access == Access::Select).count();
    let reads = description.accesses.iter().any(|access| matches!(access, Access::Read(_)));
    // SQLite can copy or join a whole table without asking the authorizer.
    let pairs = statement.tokens.windows(2);
    let lists_of_tables =
        pairs.filter(|pair| pair[1].is("FROM") && !pair[0].is_any(&["DELETE", "DISTINCT"])).count();
    let own = usize::from(!writes);
    reads && selects > own || lists_of_tables > own
}

fn has_aggregate(statement: &Statement) -> bool {
    let is_called = |name: &&str| statement.has(&format!("{name} ("));
    AGGREGATES.iter().any(is_called)
        || statement.has("GROUP BY")
        || statement.has("SELECT DISTINCT")
}

/// The authorizer doesn't tell whether a query names one table twice.
fn has_join(statement: &Statement) -> bool {
    let tables = statement.tokens.iter().skip_while(|token| !token.is("FROM"));
    tables
        .take_while(|token| !token.is_any(&["WHERE", "ORDER", "LIMIT"]))
        .any(|token| token.is_any(&["JOIN", ","]))
}

/// Looks for the doubts that only show in a statement's rows.
#[derive(Default)]
pub(crate) struct RowWatch {
    /// How many rows a statement has locked, by its text and values.
    counts: BTreeMap<(String, Vec<Value>), u64>,
    /// The first one.
    pub(crate) doubt: Option<Doubt>,
}

impl RowWatch {
    /// Notes a run of this statement that has found or changed a row.
    pub(crate) fn note(&mut self, query: &Query, values: Vec<Value>, rows: &Rows) {
        let line = query.statement.line();
        if query.locks_by_condition && self.may_miss_rows(query, values, query.count(rows)) {
            self.doubt.get_or_insert(Doubt { line, kind: DoubtKind::NewRows });
        }
        if leaves_a_choice(query, rows) {
            self.doubt.get_or_insert(Doubt { line, kind: DoubtKind::SeveralRows });
        }
    }

    /// A statement that waits for a lock goes on with the rows that it saw before. If it was to find just one and misses
    /// that, it's rejected. If it was to find several, it may succeed with some of them.
    fn may_miss_rows(&mut self, query: &Query, values: Vec<Value>, count: u64) -> bool {
        let earlier = *self.counts.entry((query.text.clone(), values)).or_insert(count);
        earlier != count || count > 1 && query.meets_inserts
    }
}

/// Whether it's up to the server which row's values are used.
fn leaves_a_choice(query: &Query, rows: &Rows) -> bool {
    let is_open = |(column, name): (usize, &String)| {
        let differs = rows.rows.iter().any(|row| row[column] != rows.rows[0][column]);
        query.used_columns.contains(&name.to_lowercase())
            && (differs || query.statement.has("LIMIT"))
    };
    !query.statement.has("ORDER BY") && rows.columns.iter().enumerate().any(is_open)
}
