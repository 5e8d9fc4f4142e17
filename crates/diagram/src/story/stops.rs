//! The stops of a diagram: all events and drag handles in one order, for the arrow keys.

use super::{HandleId, Lane, lane_of, lane_of_place};
use fencelab::{
    Run,
    edit::drag::{Handle, HandleKind},
    sim::EventId,
    time::Ms,
};

/// Identifies a stop.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum StopId {
    /// A drag handle, with its event.
    Handle(HandleId),
    /// An event that follows from other events.
    Event(EventId),
}

/// A position in the diagram that you can reach by keyboard.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Stop {
    /// The id.
    pub id: StopId,
    /// The time.
    pub at: Ms,
    /// The lane.
    pub lane: Lane,
    /// The event there, if any.
    pub event: Option<EventId>,
    /// The index of the handle there, if any.
    pub handle: Option<usize>,
}

/// The direction of an arrow key, Home or End.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Way {
    /// To the previous stop in time.
    Earlier,
    /// To the next stop in time.
    Later,
    /// To the nearest one in the lane above.
    Up,
    /// To the nearest one in the lane below.
    Down,
    /// To the first stop.
    First,
    /// To the last stop.
    Last,
}

/// The default selection: the stop that affects the outcome most. That is a pause, a job or a delay, or else the
/// time of the last line.
pub(crate) fn first_choice(stops: &[Stop]) -> Option<StopId> {
    let rank = |stop: &&Stop| match stop.id {
        StopId::Handle(HandleId { kind: HandleKind::PauseEnd, .. }) => 0,
        StopId::Handle(HandleId { kind: HandleKind::JobEnd, .. }) => 1,
        StopId::Handle(HandleId { kind: HandleKind::Delay, .. }) => 2,
        StopId::Handle(HandleId { kind: HandleKind::Start, line }) => {
            3 + u64::from(u32::MAX - line)
        }
        _ => u64::MAX,
    };
    stops.iter().min_by_key(rank).map(|stop| stop.id)
}

/// All stops of a run, sorted by time; simultaneous ones are in trace order.
pub(super) fn stops(run: &Run, handles: &[Handle]) -> Vec<Stop> {
    let mut moved: Vec<Option<usize>> = vec![None; run.events.len()];
    let mut all: Vec<Stop> = Vec::with_capacity(run.events.len() + handles.len());
    for (place, handle) in handles.iter().enumerate() {
        match handle.event.and_then(|event| moved.get_mut(event.index())) {
            Some(free @ None) => *free = Some(place),
            _ => all.push(at_handle(handle, place, None)),
        }
    }
    for event in &run.events {
        let moved = moved[event.id.index()].and_then(|place| Some((place, handles.get(place)?)));
        all.push(match moved {
            Some((place, handle)) => at_handle(handle, place, Some(event.id)),
            None => {
                let lane = lane_of(&event.kind);
                let (id, at) = (StopId::Event(event.id), event.at);
                Stop { id, at, lane, event: Some(event.id), handle: None }
            }
        });
    }
    all.sort_by_key(|stop| (stop.at, stop.event));
    all
}

fn at_handle(handle: &Handle, place: usize, event: Option<EventId>) -> Stop {
    let lane = lane_of_place(handle.place);
    let id = StopId::Handle(HandleId::of(handle));
    Stop { id, at: handle.at, lane, event, handle: Some(place) }
}

/// The next stop from `from` in this direction, or `from` itself at the edge. `lanes` go from top to bottom.
pub fn walk(stops: &[Stop], from: StopId, way: Way, lanes: &[Lane]) -> Option<StopId> {
    let place = stops.iter().position(|stop| stop.id == from);
    let Some(place) = place else { return stops.first().map(|stop| stop.id) };
    let to = match way {
        Way::Earlier => stops.get(place.checked_sub(1)?),
        Way::Later => stops.get(place + 1),
        Way::First => stops.first(),
        Way::Last => stops.last(),
        Way::Up | Way::Down => {
            let here = stops[place];
            let lane = lanes.iter().position(|lane| *lane == here.lane)?;
            let beyond: Vec<Lane> = match way {
                Way::Up => lanes[..lane].iter().rev().copied().collect(),
                _ => lanes[lane + 1..].to_vec(),
            };
            // Skips lanes without stops.
            beyond.into_iter().find_map(|lane| {
                let there = stops.iter().filter(|stop| stop.lane == lane);
                there.min_by_key(|stop| stop.at.0.abs_diff(here.at.0))
            })
        }
    };
    to.map(|stop| stop.id)
}
