//! A snapshot of all clients, locks and stores at one moment of a run.

use super::{
    state,
    trace::{Change, Event},
};
use crate::{
    client::Belief,
    ids::{ClientId, LockId, RowId, StoreId},
    lease::Grant,
    rows::Rows,
    store::Row,
    time::Ms,
    timeline::ast::Timeline,
};
use litemap::LiteMap;

/// The state of all clients, locks and stores between two events. What is missing from a map is in
/// its initial state: running, no beliefs, free, empty.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Moment {
    /// Until when the client is away, and whether it crashed.
    away: LiteMap<ClientId, (Ms, bool)>,
    beliefs: LiteMap<ClientId, LiteMap<LockId, Belief>>,
    locks: LiteMap<LockId, Grant>,
    rows: Rows<Row>,
}

impl Moment {
    /// The state after all events up to and including `until`.
    #[must_use]
    pub fn at(events: &[Event], until: Ms) -> Self {
        Self::after(events.iter().take_while(|event| event.at <= until))
    }

    /// The state after these events.
    #[must_use]
    pub fn after<'a>(events: impl IntoIterator<Item = &'a Event>) -> Self {
        let mut moment = Self::default();
        for event in events {
            moment.apply(event);
        }
        moment
    }

    /// Forgets all but the rows, and takes these grants.
    pub(crate) fn keep_rows_with(&mut self, grants: &[(LockId, Grant)]) {
        let rows = std::mem::take(&mut self.rows);
        *self = Self { locks: grants.iter().copied().collect(), rows, ..Self::default() };
    }

    /// Applies the changes of one event.
    pub fn apply(&mut self, event: &Event) {
        for change in &event.changes {
            match *change {
                Change::Pause { client, until: Some(until), crashed } => {
                    self.away.insert(client, (until, crashed));
                }
                Change::Pause { client, until: None, .. } => {
                    self.away.remove(&client);
                }
                Change::Forgot { client } => {
                    self.beliefs.remove(&client);
                }
                Change::Belief { client, lock, belief } => {
                    self.beliefs.entry(client).or_default().insert(lock, belief);
                }
                Change::Lock { lock, grant: Some(grant) } => {
                    self.locks.insert(lock, grant);
                }
                Change::Lock { lock, grant: None } => {
                    self.locks.remove(&lock);
                }
                Change::Row { store, row, state, shared } => {
                    self.rows.insert(store, row, state);
                    for other in self.rows.of_store(store).filter(|_| shared) {
                        other.watermark = state.watermark;
                    }
                }
            }
        }
    }

    /// When the client resumes, if it's paused.
    #[must_use]
    pub fn paused_until(&self, client: ClientId) -> Option<Ms> {
        self.away.get(&client).filter(|(_, crashed)| !crashed).map(|(until, _)| *until)
    }

    /// When the client restarts, if it has crashed.
    #[must_use]
    pub fn crashed_until(&self, client: ClientId) -> Option<Ms> {
        self.away.get(&client).filter(|(_, crashed)| *crashed).map(|(until, _)| *until)
    }

    /// What the client believes about the lock; `None` before its first grant.
    #[must_use]
    pub fn belief(&self, client: ClientId, lock: LockId) -> Option<Belief> {
        self.beliefs.get(&client)?.get(&lock).copied()
    }

    /// The lock's valid grant.
    #[must_use]
    pub fn grant(&self, lock: LockId) -> Option<Grant> {
        self.locks.get(&lock).copied()
    }

    /// A row of a store.
    #[must_use]
    pub fn row(&self, store: StoreId, row: RowId) -> Row {
        self.rows.get(store, row).copied().unwrap_or_default()
    }

    /// The same with the watermark that an untouched row has, too: its store's first, or the one that all rows share.
    #[must_use]
    pub fn row_with_watermark(&self, timeline: &Timeline, store: StoreId, row: RowId) -> Row {
        if let Some(touched) = self.rows.get(store, row) {
            return *touched;
        }
        let untouched = state::store(timeline, store).row(row);
        let sharer =
            self.rows().find(|(own, ..)| *own == store && timeline.shares_watermark(store));
        sharer.map_or(untouched, |(_, _, other)| Row {
            watermark: other.watermark,
            null: other.null,
            ..untouched
        })
    }

    /// All rows that were touched so far.
    pub fn rows(&self) -> impl Iterator<Item = (StoreId, RowId, Row)> + '_ {
        self.rows.iter().map(|(store, row, state)| (store, row, *state))
    }
}
