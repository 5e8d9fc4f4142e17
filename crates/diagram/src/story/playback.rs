//! Plays a run as a story: time goes on to the next event that matters, and stands still while its sentence is read.

use super::{Frame, Reveal};
use fencelab::{
    Run,
    sim::{Event, EventId, EventKind},
    time::Ms,
};

/// How long all of the story's time takes, without the stops, in milliseconds of real time.
const WHOLE: u32 = 3_000;
/// How long a write travels that takes no time.
const TRAVEL: u32 = 600;
/// How long a sentence stays.
const READ: u32 = 1_700;
/// The same for a step of a case, which may have two sentences.
const READ_STEP: u32 = 3_600;

/// A run, and where playing it stops.
#[derive(Clone, Copy)]
pub struct Narration<'a> {
    /// The run.
    pub run: &'a Run,
    /// The steps of its case. Without any, it stops at each event that matters.
    pub steps: &'a [EventId],
}

impl<'a> Narration<'a> {
    fn events(self) -> Vec<&'a Event> {
        if self.steps.is_empty() {
            return stop_events(self.run).collect();
        }
        self.steps.iter().filter_map(|step| self.run.event(*step)).collect()
    }
}

/// How far a run has been played.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Playback {
    /// What's shown.
    pub frame: Frame,
    /// The last stop that was reached.
    pub about: Option<EventId>,
    /// Whether it waits for the reader.
    pub is_paused: bool,
    /// The place of the stop that it's on the way to, or at.
    stop: usize,
    /// How long ago it left the stop before, in milliseconds of real time.
    elapsed: u32,
}

/// The way to an event that matters, and the stay there.
struct Stop<'a> {
    before: Option<&'a Event>,
    event: &'a Event,
    /// How long time goes on, in milliseconds of real time.
    way: u32,
    /// How long its write then travels.
    travel: u32,
}

impl Playback {
    /// Plays on for `more` milliseconds of real time. `None` is before the start, and after the end. With `is_stepping`,
    /// nothing moves between the stops.
    pub fn play(
        from: Option<Self>,
        narration: Narration,
        more: u32,
        is_stepping: bool,
    ) -> Option<Self> {
        let stops = stops(narration, is_stepping);
        let reading = if narration.steps.is_empty() { READ } else { READ_STEP };
        let (mut place, elapsed) = from.map_or((0, 0), |from| (from.stop, from.elapsed));
        let mut elapsed = elapsed.saturating_add(more);
        loop {
            let stop = stops.get(place)?;
            let length = stop.way + stop.travel + reading;
            if elapsed < length {
                return Some(Self::at(narration.run, stop, place, elapsed));
            }
            elapsed -= length;
            place += 1;
        }
    }

    /// Plays from the first stop that isn't among this many events. `None` if there's none.
    pub fn after(seen: usize, narration: Narration) -> Option<Self> {
        let stops = stops(narration, false);
        let place = stops.iter().position(|stop| stop.event.id.index() >= seen)?;
        Some(Self::at(narration.run, &stops[place], place, 0))
    }

    /// Waits before anything has happened. The stores have their first values.
    #[must_use]
    pub fn at_start(run: &Run) -> Self {
        let is_given = |event: &&Event| matches!(event.kind, EventKind::InitialRow { .. });
        let told = run.events.iter().take_while(is_given).count();
        let frame = Frame { now: Ms::ZERO, told, travelled: 0.0 };
        Self { frame, about: None, is_paused: true, stop: 0, elapsed: 0 }
    }

    /// Waits at the next stop.
    pub fn step(from: Option<Self>, narration: Narration, is_stepping: bool) -> Option<Self> {
        let reached = from.and_then(|from| from.about);
        let place = narration.events().iter().position(|event| Some(event.id) > reached)?;
        Self::waiting_at(place, narration, is_stepping)
    }

    /// Waits at the stop in this place, counted from 0.
    pub fn waiting_at(place: usize, narration: Narration, is_stepping: bool) -> Option<Self> {
        let stops = stops(narration, is_stepping);
        let stop = stops.get(place)?;
        Some(Self::at(narration.run, stop, place, stop.way + stop.travel).paused())
    }

    /// Waits where it is.
    #[must_use]
    pub fn paused(self) -> Self {
        Self { is_paused: true, ..self }
    }

    fn at(run: &Run, stop: &Stop, place: usize, elapsed: u32) -> Self {
        let Stop { before, event, way, travel } = *stop;
        let mut frame = Frame { now: event.at, told: event.id.index(), travelled: 0.0 };
        let mut about = before.map(|before| before.id);
        if elapsed < way {
            let from = before.map_or(Ms::ZERO, |before| before.at);
            frame.now = from.plus(Ms(share(event.at.minus(from).0, elapsed, way)));
            let past = run.events.partition_point(|past| past.at < frame.now);
            frame.told = past.max(about.map_or(0, |about| about.index() + 1));
        } else if elapsed < way + travel {
            frame.travelled = f64::from(elapsed - way) / f64::from(travel);
        } else {
            frame.told += 1;
            about = Some(event.id);
        }
        Self { frame, about, is_paused: false, stop: place, elapsed }
    }
}

fn stops(narration: Narration<'_>, is_stepping: bool) -> Vec<Stop<'_>> {
    let run = narration.run;
    let end = last_moment(run);
    let mut is_instant = vec![false; run.events.len()];
    for message in run.messages.iter().filter(|message| message.from == message.until) {
        if let Some(answer) = message.answered.and_then(|id| is_instant.get_mut(id.index())) {
            *answer = true;
        }
    }
    let mut stops: Vec<Stop> = Vec::new();
    for event in narration.events() {
        let before = stops.last().map(|stop| stop.event);
        let from = before.map_or(Ms::ZERO, |before| before.at);
        let mut stop = Stop { before, event, way: 0, travel: 0 };
        if !is_stepping {
            stop.way = share(WHOLE, event.at.minus(from).0, end.0);
            if is_instant[event.id.index()] {
                stop.travel = TRAVEL;
            }
        }
        stops.push(stop);
    }
    stops
}

/// The events at which a story stops for its reader.
pub(crate) fn stop_events(run: &Run) -> impl Iterator<Item = &Event> {
    let end = last_moment(run);
    run.events.iter().filter(move |event| event.at <= end && matters(&event.kind))
}

fn last_moment(run: &Run) -> Ms {
    Reveal::All.moments(run).last().copied().unwrap_or(Ms::ZERO)
}

/// The others are only the beginning of something, or follow from what the reader has just seen.
fn matters(event: &EventKind) -> bool {
    !matches!(
        event,
        EventKind::InitialRow { .. }
            | EventKind::AskSent { .. }
            | EventKind::WriteSent { .. }
            | EventKind::WriteForwarded { .. }
            | EventKind::BeliefEnded { .. }
            | EventKind::JobEnded { .. }
    )
}

/// `amount * part / whole`
fn share(amount: u32, part: u32, whole: u32) -> u32 {
    let share = u64::from(amount) * u64::from(part) / u64::from(whole.max(1));
    u32::try_from(share).unwrap_or(u32::MAX)
}
