//! Selects the parts of a run to draw: those that are in view, up to a limit that keeps drawing fast. In a question,
//! that includes events whose results are hidden.

use crate::{
    layout::Layout,
    story::{Lane, Reveal, Story, lane_of},
};
use fencelab::{
    Run,
    ids::{ClientId, Value},
    sim::{
        Change, Event, EventId, EventKind, JobSpan, LeaseSpan, MessageSpan, PauseSpan, Place, Spans,
    },
    time::Ms,
};

/// The parts of a run to draw, each kind sorted by time.
pub struct Drawn<'a> {
    pub events: Vec<&'a Event>,
    /// The events, and among them a program's requests that the run has no event for.
    pub steps: Vec<&'a Event>,
    pub leases: Vec<LeaseSpan>,
    pub pauses: Vec<&'a PauseSpan>,
    pub jobs: Vec<&'a JobSpan>,
    pub messages: Vec<&'a MessageSpan>,
    pub values: Vec<ValueSpan>,
    /// Whether something in view was left out.
    pub is_part: bool,
}

/// The value of a row from one write to the next.
pub struct ValueSpan {
    pub lane: Lane,
    pub from: Ms,
    pub until: Ms,
    pub value: Value,
    /// Nobody wrote the value that a row starts with.
    pub writer: Option<ClientId>,
    pub since: EventId,
}

impl<'a> Drawn<'a> {
    pub fn new(story: &'a Story, layout: &Layout, reveal: Reveal) -> Self {
        let run = &story.run;
        let is_seen = |from, until| layout.is_seen(layout.x(from), layout.x(until));
        let has = |lane| layout.find(lane).is_some();
        let most = layout.view.most();
        let mut is_part = layout.lacks_lanes || layout.cut.is_some();
        let events = run.events.iter().filter(|event| {
            is_seen(event.at, event.at) && reveal.shows(event.id) && has(lane_of(&event.kind))
        });
        let events = some(events, most, &mut is_part);

        let mut steps = events.clone();
        let stand_ins = story.stand_ins.iter().filter(|event| {
            let is_ahead = matches!(reveal, Reveal::SoFar(frame) if frame.now < event.at);
            is_seen(event.at, event.at) && reveal.shows(event.id) && !is_ahead
        });
        for event in stand_ins.take(most) {
            steps.insert(steps.partition_point(|step| step.at <= event.at), event);
        }

        let mut before = None;
        let leases = leases(run, reveal).into_iter().filter(|lease| {
            let is_hidden = before.replace(*lease).is_some_and(|before| lies_upon(&before, lease));
            !is_hidden && is_seen(lease.from, lease.until.max(lease.believed_until))
        });
        let pauses = run.pauses.iter().filter(|pause| reveal.shows(pause.paused));
        let pauses = pauses.filter(|pause| is_seen(pause.from, pause.until));
        let jobs = run.jobs.iter().filter(|job| reveal.tells(job.started));
        let jobs = jobs.filter(|job| is_seen(job.from, job.until));
        let messages = run.messages.iter().filter(|message| {
            let lane = Lane::Row(message.request.store, message.request.row);
            is_seen(message.from, message.until) && reveal.shows(message.sent) && has(lane)
        });
        let values = values(run, layout, reveal).into_iter();
        let values = values.filter(|value| is_seen(value.from, value.until));
        Self {
            events,
            steps,
            leases: some(leases, most, &mut is_part),
            pauses: some(pauses, most, &mut is_part),
            jobs: some(jobs, most, &mut is_part),
            messages: some(messages, most, &mut is_part),
            values: some(values, most, &mut is_part),
            is_part,
        }
    }
}

/// The leases, as far as they are told.
fn leases(run: &Run, reveal: Reveal) -> Vec<LeaseSpan> {
    if reveal == Reveal::All {
        return run.leases.clone();
    }
    let (told, untold) = reveal.split(run);
    let mut leases = Spans::of(told).leases;
    let now = match reveal {
        Reveal::SoFar(frame) => frame.now,
        _ => reveal.known_until(run),
    };
    for lease in &mut leases {
        // In a question, it's open whether it outlasts the next thing that happens to its lock.
        let next = untold.iter().find(|next| next.kind.place() == Place::Lock(lease.lock));
        if let Some(next) = next.filter(|next| reveal.is_question() && next.at < lease.until) {
            lease.until = next.at;
            lease.believed_until = lease.believed_until.min(next.at);
        }
        if now < lease.until {
            lease.believed_until = lease.believed_until.min(lease.until);
        }
    }
    leases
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

/// What is known of a row while the events are read.
struct RowSoFar {
    lane: Lane,
    /// The number of its latest write, and its value.
    shown: (u32, Option<Value>),
    /// The place of that value's span.
    latest: Option<usize>,
}

/// The values of all rows that have a lane.
fn values(run: &Run, layout: &Layout, reveal: Reveal) -> Vec<ValueSpan> {
    let lanes = layout.strips.iter().map(|strip| strip.lane);
    let mut rows: Vec<RowSoFar> = lanes
        .filter(|lane| matches!(lane, Lane::Row(..)))
        .map(|lane| RowSoFar { lane, shown: (0, None), latest: None })
        .collect();
    let mut values: Vec<ValueSpan> = Vec::new();
    for event in reveal.split(run).0 {
        for change in &event.changes {
            let Change::Row { store, row, state, .. } = *change else { continue };
            let lane = Lane::Row(store, row);
            let Some(row) = rows.iter_mut().find(|row| row.lane == lane) else { continue };
            if row.shown == (state.write, state.value) {
                continue;
            }
            row.shown = (state.write, state.value);
            if let Some(latest) = row.latest.take() {
                values[latest].until = event.at;
            }
            let Some(value) = state.value else { continue };
            let writer = match event.kind {
                // A restored value is still its writer's.
                EventKind::StoreFault { .. } => {
                    let old = values.iter().rfind(|old| old.lane == lane && old.value == value);
                    old.and_then(|old| old.writer)
                }
                _ => event.kind.client(),
            };
            row.latest = Some(values.len());
            let until = reveal.known_until(run);
            values.push(ValueSpan { lane, from: event.at, until, value, writer, since: event.id });
        }
    }
    values
}
