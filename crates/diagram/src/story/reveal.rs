//! How much of a run a diagram tells.

use super::story_end;
use fencelab::{
    Run,
    sim::{Event, EventId, EventKind, Place},
    time::Ms,
};

/// How much of a run is told.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Reveal {
    /// All of it.
    All,
    /// What has happened so far.
    SoFar(Frame),
    /// What happened before this event. From there on, it's only what the clients try and what breaks: no answer, no
    /// new token, no new lease. That's a question.
    Before(EventId),
}

/// A moment of playing.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Frame {
    /// How far time has gone.
    pub now: Ms,
    /// How many events have happened.
    pub told: usize,
    /// How far a request that takes no time has travelled, from 0 to 1.
    pub travelled: f64,
}

impl Reveal {
    /// The events that are told, and the others.
    #[must_use]
    pub fn split(self, run: &Run) -> (&[Event], &[Event]) {
        let count = match self {
            Self::All => run.events.len(),
            Self::SoFar(frame) => frame.told,
            Self::Before(event) => event.index(),
        };
        run.events.split_at(count.min(run.events.len()))
    }

    /// Whether it tells of this event.
    #[must_use]
    pub fn tells(self, event: EventId) -> bool {
        match self {
            Self::All => true,
            Self::SoFar(frame) => event.index() < frame.told,
            Self::Before(deciding) => event < deciding,
        }
    }

    /// Whether what begins with this event is drawn, though perhaps without its result.
    #[must_use]
    pub fn shows(self, event: EventId) -> bool {
        self.is_question() || self.tells(event)
    }

    /// Whether it leaves the results to the reader.
    #[must_use]
    pub fn is_question(self) -> bool {
        matches!(self, Self::Before(_))
    }

    /// The time up to which the state of the stores is drawn. It stays as it is until something changes it.
    #[must_use]
    pub fn known_until(self, run: &Run) -> Ms {
        match self {
            Self::All | Self::SoFar(_) => Ms::FOREVER,
            Self::Before(event) => run.event(event).map_or(Ms::FOREVER, |event| event.at),
        }
    }

    /// The times that an axis has to show, in order. They give away nothing that isn't told.
    #[must_use]
    pub fn moments(self, run: &Run) -> Vec<Ms> {
        let mut times = Vec::new();
        let story_end = story_end(run);
        let mut endings = Vec::new();
        for event in &run.events {
            match event.kind {
                EventKind::LeaseExpired { .. } if self.tells(event.id) => endings.push(event.at),
                EventKind::Restarted { .. } | EventKind::Resumed { .. }
                    if !self.is_question() && event.at > story_end => {}
                EventKind::LeaseExpired { .. }
                | EventKind::BeliefEnded { .. }
                | EventKind::PlaceLapsed { .. } => {}
                _ if self.tells(event.id) || self.is_question() && is_given(event) => {
                    times.push(event.at);
                }
                _ => {}
            }
        }
        if let Self::SoFar(frame) = self {
            times.push(frame.now);
        }
        // A lease that runs out after all else is no part of the story.
        let last = times.iter().copied().max();
        times.extend(endings.into_iter().filter(|at| Some(*at) < last));
        times.sort_unstable();
        times.dedup();
        times
    }
}

/// Whether the time of an event follows from the text alone.
fn is_given(event: &Event) -> bool {
    match event.kind.request() {
        Some(_) if matches!(event.kind, EventKind::WriteForwarded { .. }) => false,
        Some(request) => !request.forwarded || matches!(event.kind.place(), Place::Client(_)),
        None => !matches!(event.kind, EventKind::JobEnded { .. }),
    }
}
