//! Finds what an author has to hear first: a comment that seems to be missing, or something that the
//! rule allows and the author may not want. No hint changes a verdict by itself.

mod attempts;
mod old_holder;
mod timeout;
mod unused;

pub(super) use attempts::counted_attempts;
pub(super) use unused::{UnusedResult, unused_result};

use super::{example::Example, place::Place, result_fix::ResultFix};
use crate::{
    rule::{
        deadlines::Probe, engine::Engine, judge::Judge, lease::lease_of, plan::Query,
        settings::Settings,
    },
    script::{columns::assignments, file::Lock, lex::Kind, value::TOKEN},
};
use std::ptr;

/// The first point of an answer.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Hint {
    /// No statement uses what a query returns, and the query can't stop its worker.
    UnusedResult {
        /// The query's.
        line: u32,
        /// One of its unused columns, if any has a name.
        column: Option<String>,
    },
    /// The result is wrong only in columns that seem to record attempts.
    CountedAttempts {
        /// The write that counts each attempt.
        line: u32,
        /// The counter, and then those that name the job's holder.
        columns: Vec<String>,
        /// How to leave them out.
        fix: ResultFix,
    },
    /// The lock that this line takes has no deadline, although it compares a column by size.
    NeverExpires(u32),
    /// This line seems to take a lease, and lacks `-- takes the lock`.
    UnmarkedGrant(u32),
    /// This line seems to take a lease, and the script also holds with `-- takes the lock` there.
    HoldsAsGrant(u32),
    /// With `-- no lock` and a clock, a lease that we don't recognise would go unchecked.
    AnyOrder,
    /// We've assumed a lock service, and the script uses no `:token`.
    AssumedService,
    /// The `-- ends the job` on this line doesn't count.
    IgnoredJobEnd(u32),
    /// The statement with `-- ends the job` on this line has changed no row in any order.
    JobNeverEnded(u32),
    /// A reaper without `-- ends the job` writes, and a late worker overwrites that.
    ReaperOverwritten {
        /// The reaper's write.
        reaper: Place,
        /// The late one.
        write: Place,
    },
    /// After such a reaper's write, nobody finishes this worker's job.
    JobLeftUndone {
        /// The reaper's write.
        reaper: Place,
        /// The name of the job's worker.
        worker: String,
    },
    /// A job is ended, and this write to that table stays.
    LeftBehind {
        /// The statement that ends the job.
        end: Place,
        /// By the job's worker.
        write: Place,
        /// As the database spells it.
        table: String,
    },
    /// After a takeover, the old holder's write gets the new holder rejected.
    OldHolderWins {
        /// The old holder's.
        write: Place,
        /// The new holder's.
        rejection: Place,
    },
}

impl Hint {
    /// The line that it's about, unless that's the whole script.
    #[must_use]
    pub fn line(&self) -> Option<u32> {
        match self {
            Self::AnyOrder | Self::AssumedService => None,
            Self::UnusedResult { line, .. }
            | Self::CountedAttempts { line, .. }
            | Self::NeverExpires(line)
            | Self::UnmarkedGrant(line)
            | Self::HoldsAsGrant(line)
            | Self::IgnoredJobEnd(line)
            | Self::JobNeverEnded(line) => Some(*line),
            Self::ReaperOverwritten { reaper: place, .. }
            | Self::JobLeftUndone { reaper: place, .. }
            | Self::LeftBehind { write: place, .. }
            | Self::OldHolderWins { write: place, .. } => Some(place.line),
        }
    }
}

/// `example` is the order that has gone wrong, if one has.
pub(super) fn hints(
    engine: &mut dyn Engine,
    judge: &Judge,
    probe: &Probe,
    settings: Settings,
    example: Option<&Example>,
) -> Vec<Hint> {
    let mut hints = Vec::new();
    hints.extend(ignored_job_end(engine));
    // The verdict stands, even if one of these further runs reaches a limit.
    hints.extend(timeout::hint(engine, probe, settings, example).unwrap_or_default());
    if example.is_none() && !settings.short_pauses {
        hints.extend(old_holder::hint(engine, probe).unwrap_or_default());
    }
    hints.extend(about_lock(engine, judge, example.is_some()));
    hints
}

fn ignored_job_end(engine: &dyn Engine) -> Option<Hint> {
    let exercise = engine.exercise();
    if engine.plan().queries.iter().any(|query| query.ends_job && query.may_write) {
        return None;
    }
    let marked = exercise.script.statements.iter().find(|statement| statement.ends_job);
    let line = marked.map(|statement| statement.last_line()).or(exercise.stray_job_end_line);
    line.map(Hint::IgnoredJobEnd)
}

fn about_lock(engine: &dyn Engine, judge: &Judge, is_broken: bool) -> Option<Hint> {
    let plan = engine.plan();
    match engine.exercise().lock {
        Lock::Statement => None,
        Lock::Service => unmarked_grant(engine)
            .or_else(|| (!plan.uses_value(TOKEN)).then_some(Hint::AssumedService)),
        Lock::None if is_broken || !mark_could_matter(engine, judge) => None,
        Lock::None => unmarked_grant(engine).or(engine.clock().map(|_| Hint::AnyOrder)),
    }
}

/// The mark fixes the order of the grants, which only matters between different requests. Without
/// our clock, the mark also shows that the lease never expires.
fn mark_could_matter(engine: &dyn Engine, judge: &Judge) -> bool {
    let plan = engine.plan();
    let workers = engine.exercise().workers.iter().enumerate();
    let holders = workers
        .filter(|(worker, _)| plan.steps_of[*worker].len() > 1 && !judge.only_cleans_up(*worker));
    let mut requests: Vec<_> =
        holders.map(|(worker, own)| (&plan.steps_of[worker], &own.values)).collect();
    requests.dedup();
    requests.len() > 1 || engine.clock().is_none()
}

fn unmarked_grant(engine: &dyn Engine) -> Option<Hint> {
    let first = *seeming_grants(engine).first()?;
    Some(Hint::UnmarkedGrant(engine.exercise().script.statements[first].line()))
}

/// The first statement of each role that seems to take a lease, by its place in the script.
pub(super) fn seeming_grants(engine: &dyn Engine) -> Vec<usize> {
    let statements = &engine.exercise().script.statements;
    let mut grants = Vec::new();
    let mut decided_role = None;
    for (place, query) in engine.plan().queries.iter().enumerate() {
        if decided_role == Some(query.role) {
            continue;
        }
        if query.statement.uses_value(TOKEN) {
            decided_role = Some(query.role);
        } else if let Some(lease) = lease_of(engine, place)
            && (query.reads_clock || adds_to_compared_value(query, &lease.column))
        {
            grants.extend(statements.iter().position(|own| ptr::eq(own, query.statement)));
            decided_role = Some(query.role);
        }
    }
    grants
}

/// `SET until = :time + 30 WHERE until < :time`, unlike a version or a balance.
fn adds_to_compared_value(query: &Query, column: &str) -> bool {
    let condition = query.statement.condition();
    assignments(&query.statement.tokens).iter().any(|assignment| {
        let [value, sign, ..] = assignment.expression else { return false };
        let is_compared =
            condition.iter().any(|own| own.kind == Kind::Value && own.text == value.text);
        assignment.column == column && sign.is("+") && is_compared
    })
}

fn place_of(engine: &dyn Engine, worker: usize, line: u32) -> Place {
    Place { worker: engine.exercise().workers[worker].name.clone(), line }
}

/// The writes of a worker's step. Its steps count from 0.
fn writes_of<'e>(engine: &dyn Engine<'e>, worker: usize, step: usize) -> Vec<&'e Query<'e>> {
    let plan = engine.plan();
    let queries = plan.queries_of(plan.steps_of[worker].start + step);
    queries.iter().filter(|query| query.may_write).collect()
}
