//! How far a run has got, and where a story stands when its last step is done.

use crate::{
    Run,
    sim::{Event, EventKind},
    time::Ms,
};

/// A point of a run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Position {
    /// The time.
    pub at: Ms,
    /// The number of events so far. Several may happen at the same time.
    pub seen: usize,
}

impl Position {
    /// The position after a tap that has led to this time. A worker that has just woken up hasn't looked at its clock yet.
    #[must_use]
    pub fn after_tap(run: &Run, at: Ms) -> Self {
        let seen = run.events.partition_point(|event| event.at <= at);
        let of_now = &run.events[run.events.partition_point(|event| event.at < at)..seen];
        let is_look_at_clock = |event: &&Event| match event.kind {
            EventKind::BeliefEnded { client, told: false, .. } => {
                of_now.iter().any(|earlier| earlier.kind == EventKind::Resumed { client })
            }
            _ => false,
        };
        Self { at, seen: seen - of_now.iter().rev().take_while(is_look_at_clock).count() }
    }

    /// Where a story goes on: after its last step, or at the later time until which the reader has waited.
    #[must_use]
    pub fn at_end(run: &Run, waited_until: Ms) -> Self {
        Self::after_tap(run, Self::last_step(run).max(waited_until))
    }

    /// The time after which only leases and pauses run out, and no line waits for that.
    #[must_use]
    pub fn last_step(run: &Run) -> Ms {
        let is_step = |event: &&Event| event.line.is_some() || !is_timeout(&event.kind);
        run.events.iter().rfind(is_step).map_or(Ms::ZERO, |event| event.at)
    }

    /// The events so far.
    #[must_use]
    pub fn past(self, run: &Run) -> &[Event] {
        &run.events[..self.seen.min(run.events.len())]
    }
}

fn is_timeout(kind: &EventKind) -> bool {
    use EventKind::{BeliefEnded, LeaseExpired, PlaceLapsed, Restarted, Resumed};
    matches!(
        kind,
        LeaseExpired { .. }
            | BeliefEnded { .. }
            | PlaceLapsed { .. }
            | Resumed { .. }
            | Restarted { .. }
    )
}
