//! The moments of a run that other lines may wait for: when a step is done, and when a lock is free again.

use crate::{
    edit::drag::{Handle, HandleKind},
    ids::{ClientId, LockId},
    sim::{Event, EventKind, LeaseSpan},
    time::Ms,
    timeline::ast::{Action, Ask, AskKind, ClientFault, Line, Span, Statement, Timeline},
};

/// The milestones of each line, indexed like [`Timeline::lines`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Milestones(pub Vec<LineMilestones>);

/// Times count from the start of their line, so that they move with it.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(super) struct LineMilestones {
    /// When the line's pause, crash or job is over, or its client hears of its grant.
    pub done: Option<Ms>,
    /// The lease that the line was granted.
    pub lease: Option<Lease>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Lease {
    /// When another client can have the lock. `None` if the lease never ends.
    pub free: Option<Ms>,
    pub is_released: bool,
    /// The index of the line that had the lock before.
    pub previous: Option<usize>,
}

impl Milestones {
    pub(super) fn of(
        timeline: &Timeline,
        starts: &[Ms],
        events: &[Event],
        leases: &[LeaseSpan],
    ) -> Self {
        let mut all = vec![LineMilestones::default(); timeline.lines.len()];
        let index_of = |event: &Event| line_index(timeline, event.line?);
        let mut queued: Vec<(ClientId, LockId, usize)> = Vec::new();
        let mut last_holders = vec![None; timeline.locks.len()];

        for event in events {
            match event.kind {
                EventKind::Paused { until, .. } | EventKind::Crashed { until, .. } => {
                    if let Some(index) =
                        index_of(event).filter(|index| has_length(&timeline.lines[*index]))
                    {
                        all[index].done = Some(until.minus(starts[index]));
                    }
                }
                EventKind::JobEnded { .. } => {
                    let started = event.causes.first().and_then(|cause| events.get(cause.index()));
                    if let Some(index) = started.and_then(index_of) {
                        // The lines after an abandoned job were timed for the whole job.
                        let took = event.at.minus(starts[index]);
                        all[index].done = Some(took).max(job_length(&timeline.lines[index]));
                    }
                }
                EventKind::Queued { client, lock, .. } => {
                    queued.extend(index_of(event).map(|index| (client, lock, index)));
                }
                EventKind::PlaceLapsed { client, lock } => {
                    leave_queue(&mut queued, client, lock);
                }
                EventKind::Granted { client, lock, .. } => {
                    let Some(index) =
                        leave_queue(&mut queued, client, lock).or_else(|| index_of(event))
                    else {
                        continue;
                    };
                    let Some((_, ask)) = acquire(&timeline.lines[index]) else { continue };
                    let Ok(place) = leases.binary_search_by_key(&event.id, |lease| lease.granted)
                    else {
                        continue;
                    };

                    let heard =
                        event.at.plus(ask.reply_delay.map_or(Ms::ZERO, |delay| delay.value));
                    all[index].done.get_or_insert(heard.minus(starts[index]));
                    all[index].lease.get_or_insert(Lease {
                        free: free_at(timeline, &leases[place])
                            .map(|free| free.minus(starts[index])),
                        is_released: leases[place].released,
                        previous: last_holders[lock.index()],
                    });
                    last_holders[lock.index()] = Some(index);
                }
                _ => {}
            }
        }
        Self(all)
    }

    /// What the milestones will probably be with a new value. If that's right, one simulation is enough.
    pub(super) fn expected(&self, timeline: &Timeline, handle: &Handle, value: Ms) -> Self {
        let changed = |length: Ms| Ms(length.0.saturating_add(value.0)).minus(handle.value);
        let mut expected = self.clone();
        for (line, own) in timeline.lines.iter().zip(&mut expected.0) {
            match handle.kind {
                HandleKind::PauseEnd | HandleKind::JobEnd if line.number == handle.line => {
                    own.done = own.done.map(changed);
                }
                HandleKind::LeaseEnd => {
                    let lock =
                        acquire(line).and_then(|(_, ask)| timeline.locks.get(ask.lock.index()));
                    if let Some(lease) = &mut own.lease
                        && !lease.is_released
                        && lock.is_some_and(|lock| lock.line == handle.line)
                    {
                        lease.free = lease.free.map(changed);
                    }
                }
                _ => {}
            }
        }
        expected
    }

    /// Takes the milestones of a newer run. Where that run lacks one, the lines that waited for it keep their distance.
    pub(super) fn update(&mut self, newer: &Self) {
        for (own, newer) in self.0.iter_mut().zip(&newer.0) {
            own.done = newer.done.or(own.done);
            own.lease = newer.lease.or(own.lease);
        }
    }
}

/// The client and the request of an `acquire` line.
pub(super) fn acquire(line: &Line) -> Option<(ClientId, &Ask)> {
    match &line.statement {
        Statement::Do(client, Action::Ask(ask)) if ask.kind == AskKind::Acquire => {
            Some((*client, ask))
        }
        _ => None,
    }
}

pub(super) fn line_index(timeline: &Timeline, number: u32) -> Option<usize> {
    timeline.lines.binary_search_by_key(&number, |line| line.number).ok()
}

fn job_length(line: &Line) -> Option<Ms> {
    let Statement::Do(_, Action::Work(job)) = &line.statement else { return None };
    Some(job.length.value)
}

/// A crash without a length lasts until its client's next line, so that line can't wait for it.
fn has_length(line: &Line) -> bool {
    match &line.statement {
        Statement::Do(_, Action::Pause(length))
        | Statement::ClientFault(_, ClientFault::Crash { length, .. }) => {
            length.span != Span::default()
        }
        _ => true,
    }
}

/// Returns the index of the line with which the client joined the queue.
fn leave_queue(
    queued: &mut Vec<(ClientId, LockId, usize)>,
    client: ClientId,
    lock: LockId,
) -> Option<usize> {
    let is_own = |entry: &(ClientId, LockId, usize)| entry.0 == client && entry.1 == lock;
    let (.., index) = queued.iter().copied().find(is_own)?;
    queued.retain(|entry| !is_own(entry));
    Some(index)
}

fn free_at(timeline: &Timeline, lease: &LeaseSpan) -> Option<Ms> {
    if lease.until == Ms::FOREVER {
        return None;
    }
    let lock_delay = timeline.locks[lease.lock.index()].lock_delay.filter(|_| !lease.released);
    Some(lease.until.plus(lock_delay.map_or(Ms::ZERO, |delay| delay.value)))
}
