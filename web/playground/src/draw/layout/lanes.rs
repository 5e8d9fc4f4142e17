//! The lanes of a diagram, and which lane each event belongs to.

use fencelab::{
    Run,
    ids::{ClientId, LockId, RowId, StoreId},
    order,
    sim::{EventKind, Place},
    timeline::ast::{Action, Statement, Timeline},
};

/// The height of a job's bar.
pub const JOB: f64 = 17.0;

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
    /// The height of the lane, unless its jobs need more.
    #[must_use]
    pub fn height(self) -> f64 {
        match self {
            Self::Lock(_) => 62.0,
            Self::Client(_) => 88.0,
            Self::Row(..) => 74.0,
        }
    }

    /// The room that the lane needs below its line, where bars are this high. It goes by the text, so that lanes
    /// stay where they are when a drag makes a client skip its job.
    pub(super) fn depth(self, timeline: &Timeline, bar: f64) -> f64 {
        let has_job = timeline.lines.iter().any(|line| {
            matches!(line.statement, Statement::Do(client, Action::Work(_)) if self == Self::Client(client))
        });
        bar / 2.0 + if has_job { JOB + 8.0 } else { 0.0 }
    }

    /// The lock, client or store of the lane.
    #[must_use]
    pub fn place(self) -> Place {
        match self {
            Self::Lock(lock) => Place::Lock(lock),
            Self::Client(client) => Place::Client(client),
            Self::Row(store, _) => Place::Store(store),
        }
    }

    /// The distance from the top of the lane to its line.
    #[must_use]
    pub fn line(self) -> f64 {
        match self {
            Self::Lock(_) => 40.0,
            Self::Client(_) => 62.0,
            Self::Row(..) => 50.0,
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
    // Faults of a store are drawn in the lane of its first row.
    let of_rows = run.events.iter().filter(|event| event.kind.row().is_some());
    let mut rows: Vec<(StoreId, RowId)> = of_rows
        .filter_map(|event| match lane_of(&event.kind) {
            Lane::Row(store, row) => Some((store, row)),
            _ => None,
        })
        .collect();
    order::unique(&mut rows, |(store, row)| order::pair(store.0, row.0));
    let has_rows = |store: &StoreId| rows.binary_search_by_key(store, |(it, _)| *it).is_ok();
    let stores = (0..).map(StoreId).take(timeline.stores.len());
    let without: Vec<StoreId> = stores.filter(|store| !has_rows(store)).collect();
    rows.extend(without.into_iter().map(|store| (store, RowId(0))));
    order::by_key(&mut rows, |(store, row)| order::pair(store.0, row.0));

    let lacks_lanes = locks.max(clients).max(rows.len()) > LANES_MAX;
    let mut lanes: Vec<Lane> =
        (0..).map(LockId).take(locks.min(LANES_MAX)).map(Lane::Lock).collect();
    lanes.extend((0..).map(ClientId).take(clients.min(LANES_MAX)).map(Lane::Client));
    lanes.extend(rows.into_iter().take(LANES_MAX).map(|(store, row)| Lane::Row(store, row)));
    (lanes, lacks_lanes)
}
