//! Plays a run: time goes on until a message arrives or a client asks the lock service, and stands still while the
//! answer is read.

use fencelab::{Run, order, sim::EventKind, time::Ms};

/// How long the whole axis takes, without the stops, in milliseconds of real time.
const WHOLE: u32 = 6_000;
/// How long a message travels that takes no time, and how long its answer is shown.
const TRAVEL: u32 = 500;
const LOOK: u32 = 1_100;

/// A moment of playing.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Frame {
    /// How far time has gone.
    pub now: Ms,
    /// The last moment whose answers are seen.
    pub seen: Option<Ms>,
    /// How far the messages that arrive now have travelled, from 0 to 1, if they take no time.
    pub travelled: f64,
}

impl Frame {
    /// Whether what happens at this time is shown.
    #[must_use]
    pub fn shows(&self, at: Ms) -> bool {
        at < self.now || Some(at) <= self.seen
    }
}

/// How far a run has been played.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Playback {
    /// What's shown.
    pub frame: Frame,
    /// Whether it waits for the reader.
    pub is_paused: bool,
    /// How long it has played, in milliseconds of real time. Steps don't count.
    elapsed: u32,
}

impl Playback {
    /// Plays on for `more` milliseconds of real time. `None` is before the start, and after the end.
    pub fn play(from: Option<Self>, run: &Run, end: Ms, more: u32, steps: bool) -> Option<Self> {
        let mut elapsed = from.map_or(0, |it| it.elapsed).saturating_add(more);
        loop {
            let frame = frame(run, end, elapsed, steps)?;
            if from.and_then(|it| it.frame.seen).is_none_or(|at| frame.shows(at)) {
                return Some(Self { frame, is_paused: false, elapsed });
            }
            // Catches up with the reader's steps.
            elapsed += TRAVEL / 10;
        }
    }

    /// Waits at the next moment at which something happens.
    pub fn step(from: Option<Self>, run: &Run, end: Ms) -> Option<Self> {
        let mut times = run.events.iter().map(|event| event.at);
        let now = times.find(|at| *at < end && from.is_none_or(|it| !it.frame.shows(*at)))?;
        let frame = Frame { now, seen: Some(now), travelled: 1.0 };
        Some(Self { frame, is_paused: true, elapsed: from.map_or(0, |it| it.elapsed) })
    }

    /// Waits where it is.
    #[must_use]
    pub fn paused(self) -> Self {
        Self { is_paused: true, ..self }
    }
}

/// The frame after `elapsed` milliseconds of real time, or `None` when it's over. `steps` shows only the stops, one
/// after the other, for readers who want less motion.
#[must_use]
pub fn frame(run: &Run, end: Ms, elapsed: u32, steps: bool) -> Option<Frame> {
    let mut stops: Vec<Ms> = run.messages.iter().map(|message| message.until).collect();
    let asked = run.events.iter().filter(|it| matches!(it.kind, EventKind::Checked { .. }));
    stops.extend(asked.map(|event| event.at));
    stops.retain(|stop| *stop < end);
    order::unique(&mut stops, |stop| u64::from(stop.0));
    let (mut left, mut from, mut seen) = (elapsed, Ms::ZERO, None);
    for stop in stops {
        let travel = if steps { 0 } else { TRAVEL };
        let way = if steps { 0 } else { length(from, stop, end) };
        if left < way {
            return Some(Frame { now: between(from, stop, left, way), seen, travelled: 0.0 });
        }
        left -= way;
        if left < travel + LOOK {
            let is_there = left >= travel;
            let travelled = if is_there { 1.0 } else { f64::from(left) / f64::from(travel) };
            return Some(Frame {
                now: stop,
                seen: if is_there { Some(stop) } else { seen },
                travelled,
            });
        }
        left -= travel + LOOK;
        from = stop;
        seen = Some(stop);
    }
    let way = if steps { 0 } else { length(from, end, end) };
    (left < way).then(|| Frame { now: between(from, end, left, way), seen, travelled: 0.0 })
}

fn length(from: Ms, to: Ms, end: Ms) -> u32 {
    let length = u64::from(WHOLE) * u64::from(to.minus(from).0) / u64::from(end.0.max(1));
    u32::try_from(length).unwrap_or(WHOLE)
}

fn between(from: Ms, to: Ms, part: u32, whole: u32) -> Ms {
    let way = u64::from(to.minus(from).0) * u64::from(part) / u64::from(whole.max(1));
    from.plus(Ms(u32::try_from(way).unwrap_or(u32::MAX)))
}
