//! Records the events of a simulation. Recording never changes what happens next.

use super::{
    pending::LineIndex,
    trace::{Change, Event, EventId, EventKind},
};
use crate::{
    ids::{ClientId, LockId, RowId, StoreId, Value},
    lease::{Denied, Grant},
    rows::Rows,
    time::Ms,
    timeline::ast::{ReasonKind, Timeline},
    token::Token,
};
use litemap::LiteMap;
use std::{fmt::Debug, hash::Hash};

/// Records events. `()` records nothing, for callers that only need the final state.
pub trait Recorder {
    /// Refers to an event, for example as the cause of another.
    type Id: Copy + Eq + Hash + Debug;

    /// Records an event. `line` caused it, and client `by` did or noticed it.
    fn record(
        &mut self,
        at: Ms,
        line: Option<LineIndex>,
        by: Option<ClientId>,
        kind: EventKind,
        causes: &[Cause<Self::Id>],
        changes: Vec<Change>,
    ) -> Self::Id;

    /// Adds a change to an event that happened just now. Returns false if the event is older.
    fn amend(&mut self, event: Self::Id, now: Ms, change: Change) -> bool;

    /// What a line led to so far, for its expectations.
    fn facts(&mut self, line: LineIndex) -> Option<&mut LineFacts<Self::Id>>;
}

/// Something that had to happen before an event.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Cause<I> {
    /// This event.
    Event(I),
    /// The last event that changed the lock's holder or its lease.
    Lock(LockId),
    /// The last event that changed the row.
    Row(StoreId, RowId),
}

/// Everything that one line led to.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LineFacts<I = EventId> {
    /// When the line ran, or when the event that it waits for happened.
    pub(crate) happened: Option<(Ms, I)>,
    pub(crate) grant: Option<Grant>,
    /// How long the lease lasts, counted from the grant or renewal.
    pub(crate) lease: Option<Ms>,
    pub(crate) denied: Option<Denied>,
    pub(crate) queued: bool,
    pub(crate) skipped: bool,
    pub(crate) replayed: bool,
    pub(crate) unanswered: bool,
    /// The value that was read.
    pub(crate) read: Option<Option<Value>>,
    /// The client's token when the line ran.
    pub(crate) token: Option<Token>,
    /// The stores' replies, in order.
    pub(crate) answers: Vec<(Result<(), ReasonKind>, I)>,
}

impl<I> Default for LineFacts<I> {
    fn default() -> Self {
        Self {
            happened: None,
            grant: None,
            lease: None,
            denied: None,
            queued: false,
            skipped: false,
            replayed: false,
            unanswered: false,
            read: None,
            token: None,
            answers: Vec::new(),
        }
    }
}

impl Recorder for () {
    type Id = ();

    fn record(
        &mut self,
        _: Ms,
        _: Option<LineIndex>,
        _: Option<ClientId>,
        _: EventKind,
        _: &[Cause<()>],
        _: Vec<Change>,
    ) {
    }

    fn amend(&mut self, (): (), _: Ms, _: Change) -> bool {
        true
    }

    fn facts(&mut self, _: LineIndex) -> Option<&mut LineFacts<()>> {
        None
    }
}

/// Records every event with its causes.
pub(super) struct Log<'t> {
    timeline: &'t Timeline,
    pub(super) events: Vec<Event>,
    /// By line, in the order of [`Timeline::lines`].
    pub(super) facts: Vec<LineFacts>,
    /// The latest event of each client.
    client: LiteMap<ClientId, EventId>,
    /// The latest event that changed the lock's holder or its lease.
    lock: LiteMap<LockId, EventId>,
    /// The latest event that changed the row.
    row: Rows<EventId>,
}

impl<'t> Log<'t> {
    pub(super) fn new(timeline: &'t Timeline) -> Self {
        Self {
            timeline,
            events: Vec::new(),
            facts: vec![LineFacts::default(); timeline.lines.len()],
            client: LiteMap::new(),
            lock: LiteMap::new(),
            row: Rows::default(),
        }
    }

    fn find(&self, cause: Cause<EventId>) -> Option<EventId> {
        match cause {
            Cause::Event(id) => Some(id),
            Cause::Lock(lock) => self.lock.get(&lock).copied(),
            Cause::Row(store, row) => self.row.get(store, row).copied(),
        }
    }

    fn note(&mut self, id: EventId, change: &Change) {
        match *change {
            Change::Lock { lock, .. } => drop(self.lock.insert(lock, id)),
            Change::Row { store, row, .. } => self.row.insert(store, row, id),
            Change::Pause { .. } | Change::Forgot { .. } | Change::Belief { .. } => {}
        }
    }
}

impl Recorder for Log<'_> {
    type Id = EventId;

    fn record(
        &mut self,
        at: Ms,
        line: Option<LineIndex>,
        by: Option<ClientId>,
        kind: EventKind,
        causes: &[Cause<EventId>],
        changes: Vec<Change>,
    ) -> EventId {
        let id = EventId(u32::try_from(self.events.len()).unwrap_or(u32::MAX));
        let mut causes: Vec<EventId> =
            causes.iter().filter_map(|cause| self.find(*cause)).collect();
        // The client's previous event is a cause of this one.
        causes.extend(by.and_then(|client| self.client.insert(client, id)));
        causes.sort_unstable();
        causes.dedup();
        if let Some(facts) = line.and_then(|line| self.facts.get_mut(line)) {
            facts.happened.get_or_insert((at, id));
        }
        for change in &changes {
            self.note(id, change);
        }
        let line = line.and_then(|line| self.timeline.lines.get(line)).map(|line| line.number);
        self.events.push(Event { id, at, line, kind, causes, changes });
        id
    }

    fn amend(&mut self, event: EventId, now: Ms, change: Change) -> bool {
        let found = self.events.get_mut(event.index()).filter(|it| it.at == now);
        let is_now = found.map(|it| it.changes.push(change)).is_some();
        if is_now {
            self.note(event, &change);
        }
        is_now
    }

    fn facts(&mut self, line: LineIndex) -> Option<&mut LineFacts> {
        self.facts.get_mut(line)
    }
}
