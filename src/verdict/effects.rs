//! Verdicts on effects: was a write applied twice, a number taken below 0, or a task left half done?

use super::{Judge, Violation, writes::violation};
use crate::{
    ids::{ClientId, KeyId, RowId, StoreId, TaskId, Value},
    sim::{Change, Event, EventId, EventKind, Moment, Request},
    time::Ms,
    timeline::ast::StoreFault,
};
use litemap::LiteMap;

/// Identifies something that should happen once. Requests with the same idempotency key are the
/// same operation, and so are retries of one write. A task's part in a row is done by one holder.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Operation {
    Key(KeyId),
    Write(u32),
    Part(TaskId, RowId),
    /// A task's change to a row, by the number of the write that first tried it.
    Attempt(TaskId, RowId, u32),
}

/// A client's change to a row for a task: whether it adds, and what it adds or writes.
type Attempt = (ClientId, TaskId, StoreId, RowId, bool, Value);

fn attempt(request: &Request) -> Option<Attempt> {
    let task = request.task.filter(|_| !request.undoing && !request.copy && !request.forwarded)?;
    let (adds, value) = match (request.read, request.value) {
        (Some(read), Value::Number(result)) => {
            (true, Value::Number(result.saturating_sub(read.value.unwrap_or_default().number())))
        }
        _ => (request.adds, request.value),
    };
    Some((request.client, task, request.store, request.row, adds, value))
}

impl Operation {
    fn of(request: &Request) -> Self {
        match request.key {
            Some(key) => Self::Key(key),
            None => Self::Write(request.write),
        }
    }
}

/// The event that did an operation, the client, and how often that had crashed before: after a
/// crash, it doesn't know what it has done.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
struct Done {
    by: (ClientId, u32),
    event: EventId,
}

type Operations = LiteMap<Operation, Done>;

/// [`Property::EffectDoubled`]. A restore undoes what was done since the snapshot.
#[derive(Clone, PartialEq, Eq, Hash, Default)]
pub(super) struct Doubled {
    done: LiteMap<StoreId, Operations>,
    snapshots: LiteMap<StoreId, Operations>,
    crashes: LiteMap<ClientId, u32>,
    /// The attempts that their clients don't know to be done, each with its first write.
    unanswered: LiteMap<Attempt, u32>,
    /// For each write that repeats one of these, that first write.
    repeats: LiteMap<u32, u32>,
}

impl Doubled {
    /// Forgets what was done: nothing of it will be done again.
    pub(super) fn forget(&mut self) {
        self.done.clear();
    }

    fn first_write(&self, request: &Request) -> u32 {
        self.repeats.get(&request.write).copied().unwrap_or(request.write)
    }

    /// A change that is sent again without an answer to the last attempt is the same one, whatever its key.
    fn track_attempts(&mut self, kind: &EventKind) -> Option<()> {
        let request = kind.request()?;
        let (attempt, first) = (attempt(request)?, self.first_write(request));
        match kind {
            EventKind::WriteSent { .. } | EventKind::ReplyLost { .. } => {
                let first = *self.unanswered.entry(attempt).or_insert(first);
                if first != request.write {
                    self.repeats.insert(request.write, first);
                }
            }
            EventKind::WriteAccepted { .. } | EventKind::WriteReplayed { .. } => {
                self.unanswered.remove(&attempt);
            }
            _ => {}
        }
        Some(())
    }

    fn accepted(&mut self, event: &Event, request: &Request) -> Option<Violation> {
        let (row, first_write) = (request.row, self.first_write(request));
        let crashes = self.crashes.get(&request.client).copied().unwrap_or(0);
        let mine = Done { by: (request.client, crashes), event: event.id };
        let done = self.done.entry(request.store).or_default();
        let first = done.insert(Operation::of(request), mine);
        // Two holders that each do the same part of a task do it twice.
        let first_part = match request.task {
            Some(task) if request.undoing => {
                done.retain(|it, _| match *it {
                    Operation::Part(of, at) | Operation::Attempt(of, at, _) => {
                        (of, at) != (task, row)
                    }
                    Operation::Key(_) | Operation::Write(_) => true,
                });
                None
            }
            Some(task) => {
                let again = done.insert(Operation::Attempt(task, row, first_write), mine);
                done.insert(Operation::Part(task, row), mine)
                    .filter(|done| done.by != mine.by)
                    .or(again)
            }
            None => None,
        };
        violation(event, [first.or(first_part)?.event])
    }
}

impl Judge for Doubled {
    fn see(&mut self, _: &Moment, event: &Event) -> Option<Violation> {
        self.track_attempts(&event.kind);
        match &event.kind {
            EventKind::WriteAccepted { request } => return self.accepted(event, request),
            EventKind::Crashed { client, .. } => *self.crashes.entry(*client).or_insert(0) += 1,
            EventKind::StoreFault { store, fault: StoreFault::Snapshot } => {
                let done = self.done.get(store).cloned().unwrap_or_default();
                self.snapshots.insert(*store, done);
            }
            EventKind::StoreFault { store, fault: StoreFault::Restore { .. } } => {
                let done = self.snapshots.get(store).cloned().unwrap_or_default();
                self.done.insert(*store, done);
            }
            _ => {}
        }
        None
    }
}

/// What happened to a task's writes to one row.
#[derive(Clone, PartialEq, Eq, Hash, Default)]
struct Part {
    /// The latest write that was applied and not undone since.
    done: Option<(ClientId, (Ms, EventId))>,
    /// All writes that were applied ([`Request::write`]).
    applied: Vec<u32>,
    /// The latest write that wasn't applied, unless another one made up for it.
    missing: Option<(Ms, EventId)>,
}

impl Part {
    /// A client didn't get its write done. That matters unless another client has done this part,
    /// or it was a retry of what is done.
    fn fail(&mut self, client: ClientId, write: Option<u32>, event: (Ms, EventId)) {
        let by_another = self.done.is_some_and(|(by, _)| by != client);
        if !by_another && !write.is_some_and(|write| self.applied.contains(&write)) {
            self.missing = Some(event);
        }
    }
}

type Parts = LiteMap<(TaskId, RowId), Part>;

/// [`Property::Oversold`]: the first subtraction that takes a number below 0.
pub(super) struct Oversold;

impl Judge for Oversold {
    fn see(&mut self, _: &Moment, event: &Event) -> Option<Violation> {
        let EventKind::WriteAccepted { request } = event.kind else { return None };
        let is_below = |change: &Change| {
            let Change::Row { state, .. } = change else { return false };
            let left = state.value.unwrap_or_default().number();
            state.version > 1 && left < 0 && left.saturating_sub(request.value.number()) >= 0
        };
        let is_first = request.adds && event.changes.iter().any(is_below);
        if is_first { violation(event, []) } else { None }
    }
}

/// [`Property::PartialEffect`]. A task is whole again once the missing part is done, or the
/// finished part is undone.
#[derive(Clone, PartialEq, Eq, Hash, Default)]
pub(super) struct Partial {
    stores: LiteMap<StoreId, Parts>,
    snapshots: LiteMap<StoreId, Parts>,
}

impl Partial {
    fn part(&mut self, store: StoreId, task: TaskId, row: RowId) -> &mut Part {
        self.stores.entry(store).or_default().entry((task, row)).or_default()
    }

    fn answered(&mut self, event: &Event, request: &Request) -> Option<()> {
        let Request { client, write, store, row, undoing, .. } = *request;
        let (now, part) = ((event.at, event.id), self.part(store, request.task?, row));
        match event.kind {
            // A recorded result says that it was done, not that it still is.
            EventKind::WriteReplayed { .. } if part.done.is_some() => part.missing = None,
            EventKind::WriteAccepted { .. } if undoing => {
                let undone = part.done.take().map(|_| now);
                part.missing = undone.or(part.missing);
            }
            EventKind::WriteAccepted { .. } => {
                part.done = Some((client, now));
                part.applied.push(write);
                part.missing = None;
            }
            EventKind::WriteRejected { .. }
            | EventKind::WriteLost { .. }
            | EventKind::HeldBack { .. }
                if !undoing && !request.copy =>
            {
                part.fail(client, Some(write), now);
            }
            _ => {}
        }
        Some(())
    }

    /// The parts of a store are again as in its snapshot. What was done since is missing.
    fn restore(&mut self, store: StoreId, now: (Ms, EventId)) {
        let parts = self.snapshots.get(&store).cloned().unwrap_or_default();
        let since = self.stores.insert(store, parts).unwrap_or_default();
        for (&(task, row), part) in &since {
            let restored = self.part(store, task, row);
            if restored.done.is_none() {
                restored.missing = part.done.map(|_| now).or(part.missing);
            }
        }
    }
}

impl Judge for Partial {
    fn see(&mut self, _: &Moment, event: &Event) -> Option<Violation> {
        let now = (event.at, event.id);
        match event.kind {
            EventKind::WriteSkipped { client, store, row, task: Some(task), .. }
            | EventKind::StepLost {
                client,
                store: Some(store),
                row: Some(row),
                task: Some(task),
            } => self.part(store, task, row).fail(client, None, now),
            EventKind::StoreFault { store, fault: StoreFault::Snapshot } => {
                let parts = self.stores.get(&store).cloned().unwrap_or_default();
                self.snapshots.insert(store, parts);
            }
            EventKind::StoreFault { store, fault: StoreFault::Restore { .. } } => {
                self.restore(store, now);
            }
            _ => {
                let _ = event.kind.request().and_then(|request| self.answered(event, request));
            }
        }
        None
    }

    fn at_the_end(&mut self) -> Vec<Violation> {
        let mut halves: LiteMap<TaskId, Part> = LiteMap::new();
        for ((task, _), part) in self.stores.values().flatten() {
            let whole = halves.entry(*task).or_default();
            whole.done = whole.done.or(part.done);
            whole.missing = whole.missing.max(part.missing);
        }
        let half = |part: &Part| {
            let ((_, done), missing) = (part.done?, part.missing?);
            let (at, _) = done.max(missing);
            Some(Violation { at, events: vec![done.1, missing.1] })
        };
        let mut halves: Vec<Violation> = halves.values().filter_map(half).collect();
        halves.sort_by_key(|half| half.at);
        halves
    }
}
