//! How high each lane is. That goes by the text rather than by the run, so that lanes hold still during a drag.

use super::notes::{self, NoteBox};
use crate::story::{Lane, has_uuids, policy};
use fencelab::{
    ids::StoreId,
    sim::Place,
    store::{Policy, Scope},
    timeline::ast::{Action, Ask, AskKind, ClientFault, Statement, Timeline},
};

/// The height of a lease's or a value's bar.
pub const BAR: f64 = 24.0;
/// The height of a job's bar.
pub const JOB: f64 = 17.0;
/// How far the middle of that bar is below its client's line.
pub const BELOW_LINE: f64 = 21.5;
/// The distance between two levels of water, at most.
pub const LEVEL: f64 = 30.0;
/// The room in a tank above its highest level.
pub const ABOVE_WATER: f64 = 19.0;
/// The room in a tank below its lowest level: half a token, and the store's answer.
pub const BELOW_WATER: f64 = 33.0;
/// The height of a line of words.
const WORDS: f64 = 18.0;
/// The distance between two rows with the names of faults.
pub const FAULT_ROW: f64 = 15.5;
const FAULT_ROWS_MAX: u8 = 4;
/// A timeline with more faults than this is one that scrolls.
const FAULTS_MAX: usize = 64;
/// A tank has room for this many levels. More have to move closer together.
const LEVELS_MAX: u32 = 3;

/// The band of a diagram that belongs to one lane.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Strip {
    /// The lane.
    pub lane: Lane,
    /// The y of its upper edge.
    pub top: f64,
    /// The y of its line, or of the middle of its bars.
    pub y: f64,
    /// For a row, the y of the top of its tank.
    tank_top: f64,
    /// The y of its lower edge.
    pub bottom: f64,
    /// How many further rows of words it has below that edge, for the names of its faults.
    pub fault_rows: u8,
}

impl Strip {
    /// The height of its further rows.
    #[must_use]
    pub fn fault_room(&self) -> f64 {
        f64::from(self.fault_rows) * FAULT_ROW
    }

    /// The top and the bottom of the space above a row's values, where the store decides.
    #[must_use]
    pub fn tank(&self) -> (f64, f64) {
        (self.tank_top, self.y - BAR / 2.0 - 2.0)
    }
}

/// How much room the lanes get.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Spacing {
    /// With room for an editor's handles.
    Wide,
    Usual,
    /// For a figure that wouldn't fit on a screen otherwise.
    Tight,
}

/// What needs room besides the lanes themselves.
pub(super) struct Extras<'e> {
    /// The y of the first lane, below the heading.
    pub(super) top: f64,
    pub(super) notes: &'e [NoteBox],
    /// This store gets room for water, even if it checks nothing now.
    pub(super) reserved: Option<StoreId>,
}

/// Stacks the lanes.
pub(super) fn stack(
    lanes: &[Lane],
    timeline: &Timeline,
    spacing: Spacing,
    extras: &Extras,
) -> Vec<Strip> {
    let reserved = extras.reserved;
    let faults = fault_places(timeline);
    let levels = if spacing == Spacing::Tight { 2 } else { LEVELS_MAX }.min(grants(timeline));
    let level = if spacing == Spacing::Tight { 22.0 } else { LEVEL };
    let with_water = ABOVE_WATER + BELOW_WATER + level * f64::from(levels.saturating_sub(1));
    // An editor has the handles of arrivals there.
    let above_tank = if spacing == Spacing::Wide { 22.0 } else { 4.0 };
    let has_few_clients = timeline.cast.clients.len() <= 4;
    let mut strips: Vec<Strip> = Vec::new();
    for &lane in lanes {
        let above = strips.last().map(|strip| strip.lane);
        let (to_line, below) = match (lane, spacing) {
            (Lane::Lock(_), _) => (4.0 + BAR / 2.0, BAR / 2.0 + WORDS),
            (Lane::Client(_), Spacing::Wide) if has_few_clients => {
                (46.0, 14.0 + job_height(lane, timeline))
            }
            (Lane::Client(_), Spacing::Usual) if has_few_clients => {
                (40.5, 13.0 + job_height(lane, timeline))
            }
            (Lane::Client(_), Spacing::Wide | Spacing::Usual) => {
                (30.0, 16.0 + job_height(lane, timeline))
            }
            (Lane::Client(_), Spacing::Tight) => (28.0, 11.0 + job_height(lane, timeline)),
            (Lane::Row(store, _), _) => {
                let is_first_row = above.is_none_or(|above| above.place() != lane.place());
                let tank = if !is_first_row && shares_water(timeline, store) {
                    10.0
                } else if has_water(timeline, store) || reserved == Some(store) {
                    with_water
                } else if policy(timeline, store) == Policy::Any {
                    24.0
                } else {
                    ABOVE_WATER + BELOW_WATER
                };
                (above_tank + 2.0 + tank + BAR / 2.0, BAR / 2.0 + WORDS)
            }
        };
        let top = strips.last().map_or(extras.top, |strip| strip.bottom + strip.fault_room());
        let top = top + notes::height(extras.notes, lane);
        let y = top + to_line;
        let has_faults = above.is_none_or(|above| above.place() != lane.place());
        let count = faults.iter().filter(|place| has_faults && **place == lane.place()).count();
        let fault_rows = fault_rows(count, lane);
        strips.push(Strip {
            lane,
            top,
            y,
            tank_top: top + above_tank,
            bottom: y + below,
            fault_rows,
        });
    }
    strips
}

/// For each fault that a word tells: what it happens to.
fn fault_places(timeline: &Timeline) -> Vec<Place> {
    let places = timeline.lines.iter().filter_map(|line| match line.statement {
        Statement::LockFault(lock, ..) => Some(Place::Lock(lock)),
        Statement::StoreFault(store, _) => Some(Place::Store(store)),
        Statement::ClientFault(_, ClientFault::Crash { .. }) => None,
        Statement::ClientFault(client, _) => Some(Place::Client(client)),
        _ => None,
    });
    places.take(FAULTS_MAX).collect()
}

/// A fault is the cause of the accident, so its name has to find room even among this many others.
fn fault_rows(count: usize, lane: Lane) -> u8 {
    let count = u8::try_from(count).unwrap_or(u8::MAX);
    let own_rows = if matches!(lane, Lane::Lock(_)) { 1 } else { 2 };
    count.saturating_sub(own_rows).min(FAULT_ROWS_MAX)
}

/// Whether a store's watermark is one level, to which tokens can be compared.
#[must_use]
pub fn has_water(timeline: &Timeline, store: StoreId) -> bool {
    let Some(spec) = timeline.stores.get(store.index()) else { return false };
    let has_several_levels = spec.scope == Scope::Lock && timeline.locks.len() > 1;
    spec.policy.value.is_fence() && !has_uuids(timeline) && !has_several_levels
}

/// Whether all rows of a store have one watermark. Its tank is above the first row.
#[must_use]
pub fn shares_water(timeline: &Timeline, store: StoreId) -> bool {
    let spec = timeline.stores.get(store.index());
    has_water(timeline, store) && spec.is_some_and(|spec| spec.scope == Scope::Shared)
}

/// About how many different tokens there are.
fn grants(timeline: &Timeline) -> u32 {
    let asks = timeline.lines.iter().filter(|line| {
        matches!(line.statement, Statement::Do(_, Action::Ask(Ask { kind: AskKind::Acquire, .. })))
    });
    let count = asks.take(LEVELS_MAX as usize).count();
    let starts_high = timeline.stores.iter().any(|store| store.start != Default::default());
    u32::try_from(count).unwrap_or(LEVELS_MAX) + u32::from(starts_high)
}

fn job_height(lane: Lane, timeline: &Timeline) -> f64 {
    let has_job = timeline.lines.iter().any(|line| {
        matches!(line.statement, Statement::Do(client, Action::Work(_)) if lane == Lane::Client(client))
    });
    if has_job { JOB + 4.0 } else { 0.0 }
}
