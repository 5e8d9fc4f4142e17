//! Selects the parts of a run to draw: those in view, up to a limit that keeps drawing fast.

use crate::draw::layout::{Lane, Layout, lane_of};
use fencelab::{
    Run,
    ids::Value,
    sim::{Change, Event, EventId, JobSpan, LeaseSpan, MessageSpan, PauseSpan},
    time::Ms,
    token::Token,
};

/// The parts of a run to draw, each kind sorted by time.
pub(super) struct Drawn<'a> {
    pub events: Vec<&'a Event>,
    pub leases: Vec<&'a LeaseSpan>,
    pub pauses: Vec<&'a PauseSpan>,
    pub jobs: Vec<&'a JobSpan>,
    pub messages: Vec<&'a MessageSpan>,
    pub values: Vec<ValueSpan>,
    /// Whether something in view was left out.
    pub is_part: bool,
}

/// The value of a row from one write to the next.
pub(super) struct ValueSpan {
    pub lane: Lane,
    pub from: Ms,
    pub until: Ms,
    pub value: Value,
    pub token: Option<Token>,
    pub since: EventId,
}

impl<'a> Drawn<'a> {
    pub(super) fn new(run: &'a Run, layout: &Layout) -> Self {
        let is_seen = |from, until| layout.is_seen(layout.x(from), layout.x(until));
        let has = |lane| layout.find(lane).is_some();
        let most = layout.view.most();
        let mut is_part = layout.lacks_lanes || layout.cut.is_some();
        let near = run.events.iter().filter(|it| is_seen(it.at, it.at) && has(lane_of(&it.kind)));
        let mut before = None;
        let leases = run.leases.iter().filter(|it| {
            let is_hidden = before.replace(*it).is_some_and(|before| lies_upon(before, it));
            !is_hidden && is_seen(it.from, it.until.max(it.believed_until))
        });
        let pauses = run.pauses.iter().filter(|it| is_seen(it.from, it.until));
        let jobs = run.jobs.iter().filter(|it| is_seen(it.from, it.until));
        let messages = run.messages.iter().filter(|it| {
            is_seen(it.from, it.until) && has(Lane::Row(it.request.store, it.request.row))
        });
        let values = values(run, layout).into_iter().filter(|it| is_seen(it.from, it.until));
        Self {
            events: some(near, most, &mut is_part),
            leases: some(leases, most, &mut is_part),
            pauses: some(pauses, most, &mut is_part),
            jobs: some(jobs, most, &mut is_part),
            messages: some(messages, most, &mut is_part),
            values: some(values, most, &mut is_part),
            is_part,
        }
    }
}

/// Whether two lease bars would look the same in the same place.
fn lies_upon(one: &LeaseSpan, other: &LeaseSpan) -> bool {
    let LeaseSpan { granted, released, .. } = *other;
    LeaseSpan { granted, released, ..*one } == *other
}

/// The first `most` items; sets `is_part` if there are more.
fn some<T>(mut all: impl Iterator<Item = T>, most: usize, is_part: &mut bool) -> Vec<T> {
    let some = all.by_ref().take(most).collect();
    *is_part |= all.next().is_some();
    some
}

/// The values of all rows that have a lane.
fn values(run: &Run, layout: &Layout) -> Vec<ValueSpan> {
    let rows = layout.lanes.iter().filter_map(|(lane, _)| match *lane {
        Lane::Row(store, row) => Some((store, row)),
        _ => None,
    });
    // For each row, the number of its latest write with its value, and where that is in `values`.
    let mut rows: Vec<_> = rows.map(|row| (row, (0, None), None::<usize>)).collect();
    let mut values: Vec<ValueSpan> = Vec::new();
    for event in &run.events {
        for change in &event.changes {
            let Change::Row { store, row, state, .. } = *change else { continue };
            let place = rows.binary_search_by_key(&(store, row), |(it, ..)| *it);
            let Some((_, shown, latest)) = place.ok().and_then(|place| rows.get_mut(place)) else {
                continue;
            };
            if *shown == (state.write, state.value) {
                continue;
            }
            *shown = (state.write, state.value);
            if let Some(before) = latest.take().and_then(|latest| values.get_mut(latest)) {
                before.until = event.at;
            }
            if let Some(value) = state.value {
                *latest = Some(values.len());
                let token = event.kind.request().and_then(|request| request.token);
                let (lane, from, until) = (Lane::Row(store, row), event.at, layout.end);
                values.push(ValueSpan { lane, from, until, value, token, since: event.id });
            }
        }
    }
    values
}
