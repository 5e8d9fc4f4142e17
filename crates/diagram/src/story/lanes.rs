//! The lanes of a diagram, and which lane each event belongs to.

use fencelab::{
    Run,
    ids::{ClientId, LockId, RowId, StoreId},
    sim::{EventKind, Place},
    timeline::ast::Timeline,
};

/// A lane: a horizontal band of the diagram.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Lane {
    /// A lock, with its holder.
    Lock(LockId),
    /// A client, with its lease, what it believes, and its pauses.
    Client(ClientId),
    /// A row of a store, with its value.
    Row(StoreId, RowId),
}

impl Lane {
    /// The lock, client or store of the lane.
    #[must_use]
    pub fn place(self) -> Place {
        match self {
            Self::Lock(lock) => Place::Lock(lock),
            Self::Client(client) => Place::Client(client),
            Self::Row(store, _) => Place::Store(store),
        }
    }
}

/// The maximum number of lanes for locks, for clients and for rows.
const LANES_MAX: usize = 100;

/// The lane of an event.
#[must_use]
pub fn lane_of(what: &EventKind) -> Lane {
    match what.place() {
        Place::Store(store) => Lane::Row(store, what.row().unwrap_or_default()),
        place => lane_of_place(place),
    }
}

/// The lane of a place; for a store, that of its first row.
#[must_use]
pub fn lane_of_place(place: Place) -> Lane {
    match place {
        Place::Lock(lock) => Lane::Lock(lock),
        Place::Client(client) => Lane::Client(client),
        Place::Store(store) => Lane::Row(store, RowId(0)),
    }
}

/// The lanes from top to bottom, and whether some were left out.
#[must_use]
pub fn lanes_of(timeline: &Timeline, run: &Run) -> (Vec<Lane>, bool) {
    let (locks, clients) = (timeline.locks.len(), timeline.cast.clients.len());
    let rows = row_lanes(timeline, run);
    let lacks_lanes = locks.max(clients).max(rows.len()) > LANES_MAX;
    let mut lanes: Vec<Lane> =
        (0..).map(LockId).take(locks.min(LANES_MAX)).map(Lane::Lock).collect();
    lanes.extend((0..).map(ClientId).take(clients.min(LANES_MAX)).map(Lane::Client));
    lanes.extend(rows.into_iter().take(LANES_MAX));
    (lanes, lacks_lanes)
}

/// A lane for each row that the run uses, store by store. A store with no such row gets the lane of its first row, where
/// its faults are drawn.
fn row_lanes(timeline: &Timeline, run: &Run) -> Vec<Lane> {
    let mut rows_by_store = vec![Vec::new(); timeline.stores.len()];
    for event in run.events.iter().filter(|event| event.kind.row().is_some()) {
        if let Lane::Row(store, row) = lane_of(&event.kind) {
            rows_by_store[store.index()].push(row);
        }
    }
    let mut lanes = Vec::new();
    for (store, mut rows) in (0..).map(StoreId).zip(rows_by_store) {
        if rows.is_empty() {
            rows.push(RowId(0));
        }
        rows.sort_unstable();
        rows.dedup();
        lanes.extend(rows.into_iter().map(|row| Lane::Row(store, row)));
    }
    lanes
}
