//! Finds workers that lock the same rows in opposite orders. SQLite can't deadlock, but every server can.

use super::{
    runner::{Runner, Staleness},
    text::sqlite_text,
};
use crate::{
    explain::place::Place,
    rule::{engine::Engine, limit::Halt, trace::StatementRun},
    script::{lex::Kind, value::Value},
};

#[derive(PartialEq)]
struct RowName {
    table: String,
    /// The columns of a unique key, and the row's values in them.
    key: Vec<(String, Value)>,
}

/// A row that a statement locks.
struct RowLock {
    row: RowName,
    line: u32,
}

/// A worker in the middle of a step.
#[derive(Clone, Copy)]
struct Waiter<'w> {
    worker: usize,
    held: &'w [RowLock],
    wanted: &'w RowLock,
}

impl Waiter<'_> {
    fn holds(&self, lock: &RowLock) -> bool {
        self.held.iter().any(|held| held.row == lock.row)
    }

    fn can_run_beside(&self, other: &Self) -> bool {
        self.worker != other.worker && !other.held.iter().any(|lock| self.holds(lock))
    }
}

/// Where each worker of a deadlock waits, if they all start from the setup's rows. Empty without one.
pub(super) fn crossed_locks(runner: &mut Runner) -> Result<Vec<Place>, Halt> {
    let mut steps = Vec::new();
    for worker in 0..runner.exercise.workers.len() {
        steps.extend(locks_by_step(runner, worker)?.into_iter().map(|locks| (worker, locks)));
    }
    let mut waiters = Vec::new();
    for (worker, locks) in &steps {
        for count in 1..locks.len() {
            waiters.push(Waiter { worker: *worker, held: &locks[..count], wanted: &locks[count] });
        }
    }

    let circle = waiters.iter().find_map(|first| closed_circle(&[*first], &waiters));
    let places = circle.into_iter().flatten().map(|waiter| Place {
        worker: runner.exercise.workers[waiter.worker].name.clone(),
        line: waiter.wanted.line,
    });
    Ok(places.collect())
}

/// Extends a chain in which each waits for the next, until the last waits for the first.
fn closed_circle<'w>(chain: &[Waiter<'w>], all: &[Waiter<'w>]) -> Option<Vec<Waiter<'w>>> {
    let wanted = chain.last()?.wanted;
    if chain[0].holds(wanted) {
        return Some(chain.to_vec());
    }
    let mut holders = all
        .iter()
        .filter(|next| next.holds(wanted) && chain.iter().all(|own| own.can_run_beside(next)));
    holders.find_map(|next| closed_circle(&[chain, &[*next]].concat(), all))
}

/// The rows that each step of a worker locks when it runs alone, each at its first lock.
fn locks_by_step(runner: &mut Runner, worker: usize) -> Result<Vec<Vec<RowLock>>, Halt> {
    let mut content = runner.first_content()?;
    let mut values = runner.first_values(worker, 0)?;
    let mut all = Vec::new();
    for step in runner.plan.steps_of[worker].clone() {
        let (runs, stepped) = runner.trace(step, content, values, Staleness::default())?;
        let mut locks: Vec<RowLock> = Vec::new();
        for run in &runs {
            for lock in locks_of(runner, run)? {
                if locks.iter().all(|held| held.row != lock.row) {
                    locks.push(lock);
                }
            }
        }
        all.push(locks);

        let Some(later_values) = stepped.values else { break };
        content = stepped.content;
        values = later_values;
    }
    Ok(all)
}

/// SQLite computes each key, since it may be an expression such as `LEAST(:payer, :payee)`.
fn locks_of(runner: &mut Runner, run: &StatementRun) -> Result<Vec<RowLock>, Halt> {
    let query = &runner.plan.queries[run.query];
    if !query.locks() || !query.finds_row(&run.effect.outcome) {
        return Ok(Vec::new());
    }
    let mut locks = Vec::new();
    for named in runner.watch.named_rows(run.query) {
        let mut key = Vec::new();
        for (column, span) in named.key {
            let tokens = &query.statement.tokens[span];
            let names = tokens.iter().filter(|token| token.kind == Kind::Value);
            let bound: Vec<_> =
                names.filter_map(|name| run.values.get(&name.text).cloned()).collect();
            let text = format!("SELECT {}", sqlite_text(tokens));
            let found = runner.contents.run(query, &text, run.before, &bound)?.outcome;
            let value = found.unwrap_or_default().rows.concat().pop().unwrap_or(Value::Null);
            key.push((column, value));
        }
        locks.push(RowLock { row: RowName { table: named.table, key }, line: query.line() });
    }
    Ok(locks)
}
