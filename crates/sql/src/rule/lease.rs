//! Says whether a statement looks like the grant of a lease, however it spells its clock.

use super::{
    deadlines::{Probe, starts},
    engine::{Engine, START},
    limit::Halt,
    plan::{Plan, Query, is_same_transaction},
    settings::Settings,
    takeover::find_takeover,
};
use crate::script::{
    columns::{aliases, assignments, comparisons_by_size, inserted_table, required_conditions},
    lex::{Token, orderings},
};
use std::time::Duration;

/// A grant, and the column that seems to hold its deadline.
pub(crate) struct Lease {
    pub(crate) line: u32,
    pub(crate) column: String,
    /// False for a lock that only looks like a lease, and that no clock could make expire.
    pub(crate) should_expire: bool,
}

/// The lease of the query at this place: the query sets a column from a value or a function, and
/// a condition that decides on the next grant compares that column by size. `None` also if the
/// worker's writes commit together with the grant, so that no expiry could matter.
pub(crate) fn lease_of(engine: &dyn Engine, place: usize) -> Option<Lease> {
    let plan = engine.plan();
    let grant = &plan.queries[place];
    let after_role = place + plan.rest_of_role(place).len();
    let deciding = plan.queries[..=place].iter().chain(&plan.queries[after_role..]);
    let conditions: Vec<_> = deciding.flat_map(|query| &query.code).collect();

    let mut columns = varying_targets(engine, grant);
    columns.retain(|column| !comparisons(&conditions, column).is_empty());
    let deadline = columns.iter().find(|column| !only_rises(grant, column, &conditions));
    let column = deadline.or(columns.first())?.clone();

    let should_expire = deadline.is_some() && !is_held_by_flag(plan, place);
    writes_after_commit(plan, place, &column).then(|| Lease {
        line: grant.line(),
        column,
        should_expire,
    })
}

/// The conditions that compare this column by size, directly or under an alias.
fn comparisons<'t>(statements: &[&'t Vec<Token>], column: &str) -> Vec<&'t [Token]> {
    let mut names = vec![column.to_owned()];
    names.extend(statements.iter().flat_map(|tokens| aliases(tokens, column)));

    let mut all = Vec::new();
    for name in &names {
        all.extend(statements.iter().flat_map(|tokens| comparisons_by_size(tokens, name)));
    }
    all
}

/// Whether the column holds something like a day or a term, each of which is granted once.
fn only_rises(grant: &Query, column: &str, statements: &[&Vec<Token>]) -> bool {
    let comparisons = comparisons(statements, column);
    let mut all = grant.code.iter().flat_map(|tokens| assignments(tokens));
    all.any(|assignment| comparisons.iter().all(|condition| assignment.only_rises_under(condition)))
}

/// Whether the grant at this place needs a flag that it flips, and that only its holder resets.
fn is_held_by_flag(plan: &Plan, place: usize) -> bool {
    let grant = &plan.queries[place];
    let required = required_conditions(&grant.statement.tokens);
    let mut flags = assignments(&grant.statement.tokens);
    flags.retain(|flag| required.iter().any(|condition| flag.flips(condition)));

    for (other, query) in plan.queries.iter().enumerate() {
        // A holder that compares a time may be reaping the locks of others.
        let is_holders_own =
            query.role == grant.role && other > place && orderings(&query.statement.tokens) == 0;
        if other == place || is_holders_own {
            continue;
        }
        let deletes = query.names("delete");
        flags.retain(|flag| !deletes && !query.sets(&flag.column));
    }
    !flags.is_empty()
}

/// The columns that a query inserts, or sets to something other than a constant or a count.
fn varying_targets(engine: &dyn Engine, query: &Query) -> Vec<String> {
    let mut columns = Vec::new();
    for tokens in &query.code {
        if let Some(name) = inserted_table(tokens)
            && let Some(table) =
                engine.tables(START).iter().find(|table| table.name.to_lowercase() == name)
        {
            columns.extend(table.rows.columns.iter().map(|column| column.to_lowercase()));
        }
        for assignment in assignments(tokens) {
            if assignment.is_constant() || assignment.is_counter() {
                columns.retain(|column| *column != assignment.column);
            } else {
                columns.push(assignment.column);
            }
        }
    }
    columns
}

/// Whether the holder has work to do once its grant has committed. After work within the grant's
/// transaction, a write to the lease's `column` is only the release.
fn writes_after_commit(plan: &Plan, place: usize, column: &str) -> bool {
    let grant = &plan.queries[place];
    let writes = plan.rest_of_role(place)[1..].iter().filter(|query| query.may_write);
    let (within, later): (Vec<_>, Vec<_>) =
        writes.partition(|query| is_same_transaction(grant, query));
    later.iter().any(|query| within.is_empty() || !query.sets(column))
}

/// MySQL's upsert doesn't say who has won, so the mark may be on a `SELECT` that follows the write.
fn granting_write(plan: &Plan, place: usize) -> usize {
    let grant = &plan.queries[place];
    let follows_write = plan.queries[..place]
        .last()
        .is_some_and(|earlier| earlier.may_write && earlier.role == grant.role);
    let only_reads_rows = !grant.may_write && grant.statement.has("FROM");
    if follows_write && only_reads_rows { place - 1 } else { place }
}

/// The lease that no pause has let another worker take over. `None` if the answer names a limit
/// on its pauses anyway.
pub(crate) fn unexpired_lease(
    engine: &mut dyn Engine,
    probe: &Probe,
    settings: Settings,
) -> Result<Option<Lease>, Halt> {
    let exercise = engine.exercise();
    let plan = engine.plan();
    let is_limited = settings.short_pauses
        || exercise.longest_pause.is_some() && engine.clock().is_some()
        || plan.own_now_line(exercise).is_some();
    if is_limited || probe.takeover.is_some() {
        return Ok(None);
    }

    let grants = (0..plan.queries.len()).filter(|place| plan.queries[*place].takes_lock);
    let leases = grants.filter_map(|place| lease_of(engine, granting_write(plan, place)));
    let Some(lease) = leases.min_by_key(|lease| !lease.should_expire) else {
        return Ok(None);
    };
    // Without a clock, nothing has been probed. One worker's own time may still be past another's lease.
    if engine.clock().is_none() {
        let starts = starts(engine, Duration::ZERO)?;
        if find_takeover(engine, &starts, &[])?.is_some() {
            return Ok(None);
        }
    }
    Ok(Some(lease))
}
