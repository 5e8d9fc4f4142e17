//! How far a run has got, and how a text says where its story stands.

use crate::{
    Run,
    edit::insert::{below_statements, delete_line},
    sim::{Event, EventKind},
    time::Ms,
    timeline::grammar::{Parsed, parse_as_typed},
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
    /// The position after all that happens at this time.
    #[must_use]
    pub fn at(run: &Run, at: Ms) -> Self {
        Self { at, seen: run.events.partition_point(|event| event.at <= at) }
    }

    /// Where a story goes on: at the time of its line `now`, unless some line starts later, or else after its last step.
    #[must_use]
    pub fn of(parsed: &Parsed, run: &Run) -> Self {
        let now = parsed.figure().now.map(|now| now.at).filter(|now| *now >= last_start(run));
        Self::at(run, now.unwrap_or_else(|| last_step(run)))
    }

    /// The events so far.
    #[must_use]
    pub fn past(self, run: &Run) -> &[Event] {
        &run.events[..self.seen.min(run.events.len())]
    }
}

/// When the text's last line starts.
pub(super) fn last_start(run: &Run) -> Ms {
    run.starts.iter().copied().max().unwrap_or_default()
}

/// The time after which only leases and pauses run out, and no line waits for that.
fn last_step(run: &Run) -> Ms {
    let is_step = |event: &&Event| event.line.is_some() || !is_timeout(&event.kind);
    let last = run.events.iter().rfind(is_step).map_or(Ms::ZERO, |event| event.at);
    // The line of a worker that stays paused has no event.
    last.max(last_start(run))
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

/// The text with a line that says what time it is, below its steps.
pub(super) fn with_now(text: &str, at: Ms) -> String {
    let mut parsed = parse_as_typed(text);
    if let Some(old) = parsed.figure().now {
        parsed = parse_as_typed(&delete_line(&parsed, old.line).apply(text));
    }
    below_statements(&parsed, &format!("now {at}")).apply(parsed.text())
}
