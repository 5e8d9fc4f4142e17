//! What each line of a story waits for. That follows from the times of the run, and not from the order of the text.

use super::milestones::{Milestones, acquire, line_index};
use crate::{
    edit::drag::{Handle, HandleKind},
    time::Ms,
    timeline::ast::{Action, AskKind, ClientFault, Line, Statement, Timeline},
};

/// A client that asks this soon after a lease has ended was waiting for that, however short the lease was.
const SOON: Ms = Ms(1_000);
/// A lease expires before the lines of its moment run, but a release is one of those lines. A request stays this far
/// behind a release, so that the order of the text doesn't decide.
const AFTER_RELEASE: Ms = Ms(100);

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Dependencies {
    /// Indexed like [`Timeline::lines`].
    lines: Vec<Timing>,
    /// The indices of the lines, by time.
    order: Vec<usize>,
    /// The line whose start is the number that changes.
    edited: Option<usize>,
}

/// How the time of one line comes about. Other lines are named by their index.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
struct Timing {
    /// The old time, which a line without a cause keeps.
    start: Ms,
    cause: Option<Cause>,
    /// The client's previous step. A line never overtakes that.
    previous_step: Option<usize>,
    takeover: Option<Takeover>,
    /// For a denied try of a client that takes over later: the holder's line, and how long before the end of that
    /// lease the try has to stay.
    denied_by: Option<(usize, Ms)>,
}

/// An earlier line of the same client.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct Cause {
    line: usize,
    /// Whether the time counts from when that line is done, or from its start.
    is_done: bool,
    /// When that line started, or was done, in the old run.
    at: Ms,
}

/// A request that found the lock free after another lease.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct Takeover {
    holder: usize,
    /// How long the lock had been free when the request arrived.
    gap: Ms,
    /// How long the request travels.
    delay: Ms,
    was_released: bool,
    /// A client that came at a time of its own moves only if it would now be denied.
    has_waited: bool,
}

/// What one client has done so far.
#[derive(Clone, Default)]
struct ClientPast {
    /// Sorted by time. Some may still lie ahead.
    causes: Vec<Cause>,
    last_step: Option<usize>,
    last_grant: Option<usize>,
    denied: Vec<usize>,
}

struct OldRun<'a> {
    timeline: &'a Timeline,
    starts: &'a [Ms],
    milestones: &'a Milestones,
}

impl Dependencies {
    pub(super) fn of(
        timeline: &Timeline,
        starts: &[Ms],
        milestones: &Milestones,
        handle: &Handle,
    ) -> Self {
        let old = OldRun { timeline, starts, milestones };
        let edited = line_index(timeline, handle.line).filter(|_| handle.kind == HandleKind::Start);
        let mut order: Vec<usize> = (0..starts.len()).collect();
        order.sort_by_key(|index| starts[*index]);

        let mut lines: Vec<Timing> =
            starts.iter().map(|&start| Timing { start, ..Timing::default() }).collect();
        let mut pasts = vec![ClientPast::default(); timeline.clients.len()];
        for &index in &order {
            let line = &timeline.lines[index];
            let Some(client) = line.statement.subject().filter(|_| !line.statement.waits()) else {
                continue;
            };
            let past = &mut pasts[client.index()];

            let timing = old.timing(index, past);
            lines[index] = timing;
            if let Some(takeover) = timing.takeover {
                for tried in old.tries_during(takeover.holder, past) {
                    let lead =
                        old.free(takeover.holder).map(|free| free.minus(starts[tried]).min(SOON));
                    lines[tried].denied_by = lead.map(|lead| (takeover.holder, lead));
                }
            }

            old.remember(index, past);
            // The reader may move a step past the client's later ones on purpose.
            if old.keeps_order(index) && edited != Some(index) {
                past.last_step = Some(index);
            }
        }
        Self { lines, order, edited }
    }

    /// When each line starts, given these milestones and the handle's position.
    pub(super) fn starts(&self, milestones: &Milestones, position: Ms) -> Vec<Ms> {
        let mut starts: Vec<Ms> = self.lines.iter().map(|timing| timing.start).collect();
        for &index in &self.order {
            starts[index] = if self.edited == Some(index) {
                position
            } else {
                self.start(&self.lines[index], &starts, milestones)
            };
        }
        starts
    }

    fn start(&self, timing: &Timing, starts: &[Ms], milestones: &Milestones) -> Ms {
        let mut start = timing.start;
        if let Some(cause) = timing.cause {
            let done = milestones.0[cause.line].done.filter(|_| cause.is_done);
            start = starts[cause.line]
                .plus(done.unwrap_or_default())
                .plus(timing.start.minus(cause.at));
        }

        if let Some(takeover) = timing.takeover {
            start = self.after_lease(start, takeover, starts, milestones).unwrap_or(start);
        }
        start = self.within_lease(start, timing, starts, milestones).unwrap_or(start);
        timing.previous_step.map_or(start, |previous| start.max(starts[previous]))
    }

    /// The new time of a request that takes over a lock, if the lease before it decides that.
    fn after_lease(
        &self,
        start: Ms,
        takeover: Takeover,
        starts: &[Ms],
        milestones: &Milestones,
    ) -> Option<Ms> {
        let lease = milestones.0[takeover.holder].lease?;
        let free = starts[takeover.holder].plus(lease.free?).minus(takeover.delay);
        let is_tie = takeover.gap == Ms::ZERO && lease.is_released && !takeover.was_released;
        let gap = if is_tie { AFTER_RELEASE } else { takeover.gap };
        if takeover.has_waited {
            return Some(free.plus(gap));
        }

        let is_first_now = self.edited == Some(takeover.holder) && start < starts[takeover.holder];
        (start <= free && !is_first_now).then(|| free.plus(gap.min(SOON)))
    }

    /// The new time of a denied try, if it would no longer fall within the lease that denied it.
    fn within_lease(
        &self,
        start: Ms,
        timing: &Timing,
        starts: &[Ms],
        milestones: &Milestones,
    ) -> Option<Ms> {
        let (holder, lead) = timing.denied_by?;
        let length = milestones.0[holder].lease?.free?;
        let waited = timing.start.minus(self.lines[holder].start);
        let last = length.minus(lead).max(Ms(length.0 / 2));
        let is_outside = start <= starts[holder] || start >= starts[holder].plus(length);
        is_outside.then(|| starts[holder].plus(waited.min(last)))
    }
}

impl OldRun<'_> {
    fn timing(&self, index: usize, past: &ClientPast) -> Timing {
        let start = self.starts[index];
        let mut cause = past.causes.iter().copied().rfind(|cause| cause.at <= start);
        let mut takeover = None;
        if acquire(&self.timeline.lines[index]).is_some() {
            cause = cause.filter(|cause| self.leads_to_request(*cause, start, past));
            takeover = self.takeover(index, cause, past);
        }
        Timing { start, cause, previous_step: past.last_step, takeover, denied_by: None }
    }

    /// Whether a request for a lock follows from the client's earlier line, or begins something new.
    fn leads_to_request(&self, cause: Cause, start: Ms, past: &ClientPast) -> bool {
        let is_after_request = acquire(&self.timeline.lines[cause.line]).is_some();
        let Some(grant) = past.last_grant else { return !is_after_request };
        let Some(free) = self.free(grant).filter(|free| *free <= start) else { return true };

        let is_released = self.milestones.0[grant].lease.is_some_and(|lease| lease.is_released);
        let has_finished = is_released && free >= cause.at;
        !is_after_request && !has_finished
    }

    fn takeover(&self, index: usize, cause: Option<Cause>, past: &ClientPast) -> Option<Takeover> {
        let (_, ask) = acquire(&self.timeline.lines[index])?;
        let holder = self.milestones.0[index].lease?.previous?;
        let lease = self.milestones.0[holder].lease?;
        let free = self.free(holder)?;
        let delay = ask.travel.delay.map_or(Ms::ZERO, |delay| delay.value);
        let arrival = self.starts[index].plus(delay);
        // A request that came earlier was queued, and needs no new time.
        if arrival < free {
            return None;
        }

        let gap = arrival.minus(free);
        let has_tried = self.tries_during(holder, past).next().is_some();
        // A scheduled job keeps its time. If its client is denied, it's skipped, so the story still makes sense.
        if gap > SOON && !has_tried && self.is_only_for_jobs(index) {
            return None;
        }

        let is_close = gap <= SOON || gap.0 < lease.free?.0 / 2;
        let was_busy = cause.is_some_and(|cause| cause.at > free);
        let has_waited = (is_close || has_tried) && !was_busy;
        Some(Takeover { holder, gap, delay, was_released: lease.is_released, has_waited })
    }

    /// Whether the client runs a job after this request, and never writes.
    fn is_only_for_jobs(&self, request: usize) -> bool {
        let lines = &self.timeline.lines;
        let client = lines[request].statement.subject();
        let mut has_job = false;
        for (line, start) in lines.iter().zip(self.starts) {
            if line.statement.subject() != client || *start < self.starts[request] {
                continue;
            }
            match line.statement {
                Statement::Do(_, Action::Write(_)) => return false,
                Statement::Do(_, Action::Work(_)) => has_job = true,
                _ => {}
            }
        }
        has_job
    }

    /// The client's requests that were denied during this line's lease.
    fn tries_during(&self, holder: usize, past: &ClientPast) -> impl Iterator<Item = usize> {
        let lock_of = |index: usize| acquire(&self.timeline.lines[index]).map(|(_, ask)| ask.lock);
        let held = self.starts[holder]..self.free(holder).unwrap_or(Ms::FOREVER);
        past.denied.iter().copied().filter(move |tried| {
            lock_of(*tried) == lock_of(holder) && held.contains(&self.starts[*tried])
        })
    }

    /// When the lock is free after this line's lease.
    fn free(&self, index: usize) -> Option<Ms> {
        Some(self.starts[index].plus(self.milestones.0[index].lease?.free?))
    }

    fn remember(&self, index: usize, past: &mut ClientPast) {
        let line = &self.timeline.lines[index];
        let start = self.starts[index];
        let own = self.milestones.0[index];
        if own.lease.is_some() {
            past.last_grant = Some(index);
            past.denied.clear();
        } else if acquire(line).is_some() {
            past.denied.push(index);
        }

        if acquire(line).is_some() || is_heal(line) {
            past.add_cause(Cause { line: index, is_done: false, at: start });
        }
        if let Some(done) = own.done {
            past.add_cause(Cause { line: index, is_done: true, at: start.plus(done) });
        }
    }

    /// Whether the client's later lines stay behind this one. Renewals, pauses and faults come at their own times.
    fn keeps_order(&self, index: usize) -> bool {
        let Statement::Do(_, action) = &self.timeline.lines[index].statement else { return false };
        match action {
            Action::Pause(_) => false,
            Action::Ask(ask) => ask.kind != AskKind::Renew,
            _ => true,
        }
    }
}

impl ClientPast {
    fn add_cause(&mut self, cause: Cause) {
        let place = self.causes.partition_point(|earlier| earlier.at <= cause.at);
        self.causes.insert(place, cause);
    }
}

fn is_heal(line: &Line) -> bool {
    matches!(line.statement, Statement::ClientFault(_, ClientFault::Heal))
}
