//! Queue of pending tasks, ordered by time, then by kind, then by line of the timeline.

use super::{ask::LockRequest, request::Request, state::Missed};
use crate::{
    client::Memory,
    ids::{ClientId, LockId, RowId, StoreId},
    lease::{Denied, Grant},
    time::Ms,
};
use std::{
    cmp::Reverse,
    collections::BinaryHeap,
    hash::{Hash, Hasher},
};

/// Index into [`crate::timeline::ast::Timeline::lines`].
pub(crate) type LineIndex = usize;

/// A task that can happen next. `I` is how a recorder refers to an event ([`super::Recorder::Id`]).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[expect(
    missing_docs,
    reason = "the fields are the ids and values that the variant's sentence names"
)]
pub enum Task<I> {
    /// A lease may have expired.
    ExpireLease(LockId),
    /// A silent client may have lost its place in the queue.
    LapsePlace { client: ClientId, lock: LockId, since: Ms },
    /// The lock may be free for the next client in the queue.
    NextInLine(LockId),
    /// By the client's own clock, its lease may have expired.
    Notice(ClientId, LockId),
    /// A request reaches its store.
    Arrive { request: Request, sent: I, line: LineIndex },
    /// The store handles a request that has arrived.
    Handle { request: Request, sent: I, line: LineIndex },
    /// The store writes what it checked earlier.
    Apply { request: Request, checked: I, line: LineIndex },
    /// A paused client resumes, or a crashed one restarts.
    Resume(ClientId),
    /// A line of the timeline runs.
    Line(LineIndex),
    /// The write after a check or renewal that succeeded, with what the client had missed by then.
    GuardedWrite(LineIndex, Missed),
    /// The job of a line is done, unless its client was paused for longer by now.
    EndJob { line: LineIndex, until: Ms, paused: Ms },
    /// The client renews the lock of the job that it's doing.
    RenewForJob(LineIndex),
    /// The writes implied by `-> storage accepts` or `-> storage rejects`.
    ImpliedWrites(LineIndex),
    /// A request that was on its way reaches the lock service.
    Ask(LockRequest<I>),
    /// The lock service's answer reaches the client's machine.
    Answer { request: LockRequest<I>, answer: Result<Grant, Denied>, from: I },
    /// The client hears the lock service's answer.
    Hear { request: LockRequest<I>, answer: Result<Grant, Denied>, from: I },
    /// A client learns the state of the row after its write.
    Remember { client: ClientId, store: StoreId, row: RowId, memory: Memory },
    /// A client learns that it no longer holds the lock of this grant.
    Learn { client: ClientId, lock: LockId, grant: Option<u32>, from: I },
}

impl<I: Copy> Task<I> {
    /// The order of tasks with the same time: see [`super`].
    fn rank(self) -> u8 {
        match self {
            Self::ExpireLease(_) | Self::LapsePlace { .. } => 0,
            Self::Notice(..) => 1,
            Self::NextInLine(_) => 2,
            Self::Arrive { .. }
            | Self::Handle { .. }
            | Self::Apply { .. }
            | Self::Ask(_)
            | Self::Answer { .. } => 3,
            Self::EndJob { .. } => 4,
            Self::Resume(_) => 5,
            Self::Line(_)
            | Self::GuardedWrite(..)
            | Self::ImpliedWrites(_)
            | Self::RenewForJob(_)
            | Self::Hear { .. }
            | Self::Remember { .. }
            | Self::Learn { .. } => 6,
        }
    }

    /// The client that hears an answer, if that's what happens.
    pub(crate) fn listener(self) -> Option<ClientId> {
        match self {
            Self::Hear { request, .. } => Some(request.client),
            Self::Remember { client, .. } | Self::Learn { client, .. } => Some(client),
            _ => None,
        }
    }

    /// Among lines with the same time, the upper one runs first.
    pub(crate) fn line(self) -> LineIndex {
        match self {
            Self::Line(line)
            | Self::GuardedWrite(line, _)
            | Self::ImpliedWrites(line)
            | Self::RenewForJob(line) => line,
            Self::Arrive { line, .. }
            | Self::Handle { line, .. }
            | Self::Apply { line, .. }
            | Self::EndJob { line, .. } => line,
            Self::Ask(request) | Self::Answer { request, .. } => request.line,
            _ => 0,
        }
    }
}

/// Sort key: time, kind, line, then first come, first served.
type Place = (Ms, u8, LineIndex, u32);

/// Tasks in the order in which they run.
#[derive(Clone, Debug)]
pub(super) struct Pending<I> {
    /// A heap of indexes into `tasks`: sorting doesn't move the tasks themselves.
    order: BinaryHeap<Reverse<(Place, u32)>>,
    tasks: Vec<Task<I>>,
    /// Free slots in `tasks`.
    free: Vec<u32>,
    pushed: u32,
}

impl<I> Default for Pending<I> {
    fn default() -> Self {
        Self { order: BinaryHeap::new(), tasks: Vec::new(), free: Vec::new(), pushed: 0 }
    }
}

impl<I: Copy> Pending<I> {
    pub(super) fn push(&mut self, at: Ms, task: Task<I>) {
        if at == Ms::FOREVER {
            return;
        }
        self.pushed += 1;
        let place = (at, task.rank(), task.line(), self.pushed);
        let slot = match self.free.pop() {
            Some(slot) => {
                self.tasks[slot as usize] = task;
                slot
            }
            None => {
                self.tasks.push(task);
                u32::try_from(self.tasks.len() - 1).unwrap_or(u32::MAX)
            }
        };
        self.order.push(Reverse((place, slot)));
    }

    pub(super) fn is_empty(&self) -> bool {
        self.order.is_empty()
    }

    /// When the next task is due.
    pub(super) fn next_time(&self) -> Option<Ms> {
        self.order.peek().map(|Reverse(((at, ..), _))| *at)
    }

    /// How many tasks were ever added.
    pub(super) fn pushed(&self) -> usize {
        self.pushed as usize
    }

    pub(super) fn pop(&mut self) -> Option<(Ms, Task<I>)> {
        let Reverse(((at, ..), slot)) = self.order.pop()?;
        self.free.push(slot);
        self.tasks.get(slot as usize).map(|task| (at, *task))
    }

    /// All pending tasks, in order.
    pub(super) fn all(&self) -> Vec<(Ms, Task<I>)> {
        let mut order: Vec<_> = self.order.iter().collect();
        order.sort_unstable_by(|one, other| other.cmp(one));
        let task = |slot: u32| self.tasks.get(slot as usize).copied();
        order.iter().filter_map(|Reverse(((at, ..), slot))| Some((*at, task(*slot)?))).collect()
    }

    /// Counts from 0 again, once no task is left.
    pub(super) fn restart_count(&mut self) {
        self.pushed = 0;
    }

    /// Removes the task at this index of [`Self::all`].
    pub(super) fn take(&mut self, place: usize) -> Option<(Ms, Task<I>)> {
        let before: Vec<_> = (0..place).filter_map(|_| self.order.pop()).collect();
        let taken = self.pop();
        self.order.extend(before);
        taken
    }
}

/// Equal if the same tasks are pending in the same order, whenever each was added.
impl<I: Copy + Eq> PartialEq for Pending<I> {
    fn eq(&self, other: &Self) -> bool {
        self.all() == other.all()
    }
}

impl<I: Copy + Eq> Eq for Pending<I> {}

impl<I: Copy + Hash> Hash for Pending<I> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.all().hash(state);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn at_one_moment_leases_and_jobs_end_before_clients_wake_and_wake_before_lines_act() {
        let mut pending: Pending<()> = Pending::default();
        let in_order = [
            Task::ExpireLease(LockId(0)),
            Task::Notice(ClientId(0), LockId(0)),
            Task::EndJob { line: 1, until: Ms(7), paused: Ms::ZERO },
            Task::Resume(ClientId(0)),
            Task::Line(1),
            Task::GuardedWrite(1, Missed::default()),
            Task::Line(2),
        ];
        for task in [6, 4, 5, 3, 2, 1, 0].map(|place: usize| in_order[place]) {
            pending.push(Ms(7), task);
        }
        pending.push(Ms(6), Task::Line(9));
        let tasks: Vec<Task<()>> =
            std::iter::from_fn(|| pending.pop()).map(|(_, task)| task).collect();
        assert_eq!(tasks[0], Task::Line(9));
        assert_eq!(tasks[1..], in_order);
    }
}
