//! Finds a `COMMIT` that lets another worker in before the work is marked as done.

use super::{
    place::{Place, place, query},
    stale::is_same_answer,
};
use crate::{
    rule::{
        engine::Engine,
        limit::Halt,
        plan::{Query, is_same_transaction},
        trace::Executed,
    },
    script::locks::{is_lock_function, locks_rows},
};

/// A transaction that ends one write too soon.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct EarlyCommit {
    /// The first worker, and its `COMMIT`.
    pub commit: Place,
    /// Its next write, which the second worker's check should have seen.
    pub mark_line: u32,
    /// The second worker, and the write that both have made.
    pub repeat: Place,
}

/// `write` is the place of the write that has done the damage.
pub(super) fn early_commit(
    engine: &mut dyn Engine,
    all: &[Executed],
    write: usize,
) -> Result<Option<EarlyCommit>, Halt> {
    let plan = engine.plan();
    let repeat = &all[write];
    let work = query(engine, repeat);
    let earlier = &all[..write];
    let first = earlier.iter().rfind(|executed| {
        executed.worker != repeat.worker
            && executed.run.query == repeat.run.query
            && executed.is_change()
    });
    let (Some(first), Some(commit)) = (first, work.commit) else { return Ok(None) };

    let mut checks: Vec<_> =
        earlier.iter().filter(|executed| executed.worker == repeat.worker).collect();
    checks.retain(|check| is_same_transaction(query(engine, check), work));
    if !checks.iter().any(|check| locks(query(engine, check))) {
        return Ok(None);
    }

    for (mark_place, mark) in (repeat.run.query..).zip(plan.rest_of_role(repeat.run.query)) {
        let has_run = earlier
            .iter()
            .any(|executed| executed.worker == first.worker && executed.run.query == mark_place);
        let has_values =
            mark.statement.values().all(|value| first.run.values.contains_key(&value.text));
        if !mark.writes || is_same_transaction(work, mark) || has_run || !has_values {
            continue;
        }
        if changes_a_check(engine, first, mark_place, &checks)? {
            return Ok(Some(EarlyCommit {
                commit: Place { line: commit.line(), ..place(engine, first) },
                mark_line: mark.line(),
                repeat: place(engine, repeat),
            }));
        }
    }
    Ok(None)
}

fn locks(query: &Query) -> bool {
    let tokens = &query.statement.tokens;
    tokens[0].is_any(&["UPDATE", "LOCK"])
        || locks_rows(tokens)
        || tokens.iter().any(is_lock_function)
}

/// Whether one of the checks passes right after `first`, and answers otherwise once the query at `mark_place` has followed.
fn changes_a_check(
    engine: &mut dyn Engine,
    first: &Executed,
    mark_place: usize,
    checks: &[&Executed],
) -> Result<bool, Halt> {
    let unmarked = first.run.effect.content;
    let marked = engine.effect(mark_place, unmarked, &first.run.values)?.content;
    for check in checks {
        let before = engine.effect(check.run.query, unmarked, &check.run.values)?;
        let after = engine.effect(check.run.query, marked, &check.run.values)?;
        let read = query(engine, check);
        let used: Vec<_> = read.used_columns.iter().collect();
        if read.finds_row(&before.outcome) && !is_same_answer(read, &used, [&before, &after]) {
            return Ok(true);
        }
    }
    Ok(false)
}
