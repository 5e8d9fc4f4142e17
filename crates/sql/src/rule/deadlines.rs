//! A script may have several deadlines, such as a lease of 30 s on an offer that ends in an hour. The
//! longest pause ends both, and so hides what a pause of a minute would do. This finds each deadline,
//! by trying when a worker starts to act differently.

use super::{
    clock::Clock,
    engine::{Content, Engine, START},
    limit::Halt,
    plan::Plan,
    rows::ColumnName,
    takeover::{Takeover, find_takeover},
    varying::add_differing,
};
use crate::script::file::Lock;
use std::{collections::BTreeSet, time::Duration};

/// In seconds. Halving starts between these. With only the two ends, it would miss a behaviour that
/// comes and goes.
pub(crate) const LENGTHS: [u64; 16] =
    [2, 6, 11, 16, 31, 61, 180, 360, 660, 960, 1_860, 3_660, 25_200, 90_000, 691_200, 2_764_800];

const SECOND: Duration = Duration::from_secs(1);
const PRECISION: Duration = Duration::from_millis(1);

/// What probing has shown.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Deadlines {
    /// The lengths to try for a long pause, the shortest first. The last one is the longest pause.
    pub long_pauses: Vec<Duration>,
    /// Something expires, but nothing does within `-- longest pause`.
    pub is_cap_too_short: bool,
}

/// The deadlines of a script, and how to search with them.
#[derive(Default)]
pub(crate) struct Probe {
    pub(crate) deadlines: Deadlines,
    /// Each wait from which on some worker acts differently.
    pub(crate) expiries: BTreeSet<Duration>,
    /// One for each search. Empty if the script reads no clock.
    pub(crate) clocks: Vec<Clock>,
    /// The contents from which a worker may begin its job.
    pub(crate) starts: Vec<Content>,
    /// The one with the shortest pause.
    pub(crate) takeover: Option<Takeover>,
}

/// A worker has stopped and left this content, and `follower` comes next.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Handover {
    content: Content,
    follower: usize,
}

/// What a follower does after one wait.
struct Behaviour {
    wait: Duration,
    rejecting_line: Option<u32>,
    /// The columns that each step changes.
    changes: Vec<Vec<ColumnName>>,
    is_forbidden: bool,
}

impl Behaviour {
    fn is_like(&self, later: &Self) -> bool {
        // Within the first second, a write of the time may seem to change nothing.
        let has_same_changes = self.wait < SECOND || self.changes == later.changes;
        self.rejecting_line == later.rejecting_line
            && self.is_forbidden == later.is_forbidden
            && has_same_changes
    }
}

/// Lets each worker stop after each step, and each role follow it after pauses of many lengths.
pub(crate) fn probe(engine: &mut dyn Engine) -> Result<Probe, Halt> {
    let Some(clock) = engine.clock() else {
        return Ok(Probe { starts: vec![START], ..Probe::default() });
    };
    let mut probe = Probe::default();
    let expiries = probe.add_searches(engine, Clock { delay: Duration::ZERO, ..clock })?;
    probe.deadlines.is_cap_too_short =
        expiries.first().is_some_and(|first| *first > clock.longest_pause);

    // The lease of a job that isn't due yet shows only after a later start.
    if let Some(delay) = time_until_due(engine, &expiries)?
        && delay <= clock.longest_pause
    {
        probe.add_searches(engine, Clock { delay, ..clock })?;
    }
    probe.clocks.push(Clock { delay: Duration::ZERO, long_pause: clock.longest_pause, ..clock });

    let lengths: BTreeSet<_> = probe.clocks.iter().map(|clock| clock.long_pause).collect();
    probe.deadlines.long_pauses = lengths.into_iter().collect();
    Ok(probe)
}

impl Probe {
    /// Adds the searches that start after this clock's delay, and whose pauses are shorter than the
    /// longest. Returns a length for each deadline.
    fn add_searches(
        &mut self,
        engine: &mut dyn Engine,
        clock: Clock,
    ) -> Result<Vec<Duration>, Halt> {
        let starts = starts(engine, clock.delay)?;
        let expiries = rounded(&deadlines(engine, &starts, clock)?);
        self.takeover = find_takeover(engine, &starts, &expiries)?.or(self.takeover);
        self.starts.extend(starts);
        self.expiries.extend(&expiries);

        let mut lengths = expiries.clone();
        lengths.retain(|length| *length <= clock.longest_pause);
        // The longest pause does what the last of these does, unless the script has a further deadline
        // that only a paused worker meets, such as one that counts from its own start.
        if comparisons(engine.plan()) <= lengths.len() {
            lengths.pop_if(|last| self.takeover.is_none_or(|takeover| takeover.wait != *last));
        }
        lengths.retain(|length| *length < clock.longest_pause);
        self.clocks.extend(lengths.into_iter().map(|long_pause| Clock { long_pause, ..clock }));
        Ok(expiries)
    }
}

/// The content after this delay, and what each role without a grant makes of it. One of them may
/// enqueue the job, or insert the lock's row.
pub(super) fn starts(engine: &mut dyn Engine, delay: Duration) -> Result<Vec<Content>, Halt> {
    let plan = engine.plan();
    let first = engine.later(START, delay)?;
    let mut starts = vec![first];
    let mut workers: Vec<_> = (0..plan.steps_of.len()).collect();
    workers.dedup_by_key(|worker| &plan.steps_of[*worker]);
    workers.retain(|worker| plan.has_roles() && !plan.takes_lock(*worker));
    for worker in workers {
        let end = engine.run_turn(first, worker, 0)?.end(first);
        if !starts.contains(&end) {
            starts.push(end);
        }
    }
    Ok(starts)
}

/// At most so many deadlines can the statements check.
fn comparisons(plan: &Plan) -> usize {
    plan.queries.iter().map(|query| query.time_comparisons).sum()
}

/// If no holder has anything to do right after the setup: the first of `waits` after which one has.
fn time_until_due(engine: &mut dyn Engine, waits: &[Duration]) -> Result<Option<Duration>, Halt> {
    let mut workers: Vec<_> = (0..engine.exercise().workers.len()).collect();
    if engine.exercise().lock == Lock::Statement {
        workers.retain(|worker| engine.plan().takes_lock(*worker));
    }
    for &wait in [Duration::ZERO].iter().chain(waits) {
        for start in starts(engine, wait)? {
            for &worker in &workers {
                let run = engine.run_turn(start, worker, 0)?;
                if run.has_succeeded && run.contents.iter().any(|content| *content != start) {
                    return Ok((!wait.is_zero()).then_some(wait));
                }
            }
        }
    }
    Ok(None)
}

/// Each wait from which on some follower acts differently.
fn deadlines(
    engine: &mut dyn Engine,
    starts: &[Content],
    clock: Clock,
) -> Result<BTreeSet<Duration>, Halt> {
    let mut handovers = BTreeSet::new();
    for &start in starts {
        handovers.extend(handovers_after(engine, start)?);
    }
    let mut deadlines = BTreeSet::new();
    // A lease that expires just before an offer ends can be taken over only between the two. So a
    // second round looks at each handover just before the deadlines that the others have shown.
    for &handover in handovers.iter().chain(&handovers) {
        let mut waits = BTreeSet::from(LENGTHS.map(Duration::from_secs));
        waits.extend([SECOND, clock.longest_pause, clock.uncapped_pause]);
        waits.extend(&deadlines);
        waits
            .extend(deadlines.iter().map(|deadline: &Duration| deadline.saturating_sub(PRECISION)));

        let mut earlier = behaviour(engine, handover, Duration::ZERO)?;
        for wait in waits {
            let later = behaviour(engine, handover, wait)?;
            deadlines.extend(deadlines_between(engine, handover, &earlier, &later)?);
            earlier = later;
        }
    }
    Ok(deadlines)
}

fn deadlines_between(
    engine: &mut dyn Engine,
    handover: Handover,
    earlier: &Behaviour,
    later: &Behaviour,
) -> Result<Vec<Duration>, Halt> {
    if earlier.is_like(later) {
        return Ok(Vec::new());
    }
    let half_of_gap = later.wait.saturating_sub(earlier.wait).as_millis() / 2;
    if half_of_gap == 0 {
        return Ok(vec![later.wait]);
    }

    let wait = earlier.wait + Duration::from_millis(half_of_gap.try_into().unwrap_or_default());
    let middle = behaviour(engine, handover, wait)?;
    let mut deadlines = deadlines_between(engine, handover, earlier, &middle)?;
    deadlines.extend(deadlines_between(engine, handover, &middle, later)?);
    Ok(deadlines)
}

/// Rounds each deadline up to a whole second, unless that reaches the next deadline. On a clock that
/// counts whole seconds, an order's second pause is then as long as its first.
fn rounded(deadlines: &BTreeSet<Duration>) -> Vec<Duration> {
    let mut lengths = Vec::new();
    for &deadline in deadlines {
        let whole = Duration::from_secs_f64(deadline.as_secs_f64().ceil());
        let reaches_next = deadlines.range(deadline..=whole).count() > 1;
        lengths.push(if reaches_next { deadline } else { whole });
    }
    lengths
}

/// What each worker leaves after each step, with another worker of each role.
fn handovers_after(engine: &mut dyn Engine, start: Content) -> Result<BTreeSet<Handover>, Halt> {
    let requests = &engine.exercise().workers;
    let workers: Vec<_> = (0..requests.len()).collect();
    let steps_of = &engine.plan().steps_of;
    let roles: Vec<_> = workers.chunk_by(|one, next| steps_of[*one] == steps_of[*next]).collect();
    let mut leaders = workers.clone();
    leaders.dedup_by_key(|worker| (&steps_of[*worker], &requests[*worker].values));

    let mut handovers = BTreeSet::new();
    for leader in leaders {
        let contents = engine.run_turn(start, leader, 0)?.contents;
        for role in &roles {
            let follower = role.iter().copied().rfind(|worker| *worker != leader).unwrap_or(leader);
            handovers.insert(Handover { content: start, follower });
            handovers.extend(contents.iter().map(|&content| Handover { content, follower }));
        }
    }
    Ok(handovers)
}

fn behaviour(
    engine: &mut dyn Engine,
    handover: Handover,
    wait: Duration,
) -> Result<Behaviour, Halt> {
    let start = engine.later(handover.content, wait)?;
    let run = engine.run_turn(start, handover.follower, 1)?;
    let mut changes = Vec::new();
    let mut before = engine.tables(start);
    for &content in &run.contents {
        let after = engine.tables(content);
        let mut columns = Vec::new();
        add_differing(&mut columns, &before, &after);
        changes.push(columns);
        before = after;
    }
    Ok(Behaviour {
        wait,
        rejecting_line: run.rejecting_line,
        changes,
        is_forbidden: engine.is_forbidden(run.end(start))?,
    })
}
