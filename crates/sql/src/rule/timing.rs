//! What an order remembers about its long pauses, on either engine.

use super::{
    action::{Action, Move},
    engine::Engine,
};
use crate::script::file::Exercise;

/// When a worker's first try was under way, counted in the long pauses before its first and its last step.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) struct Span {
    pub(crate) from: u8,
    pub(crate) to: u8,
    /// The same for its first step that has read the clock.
    pub(crate) first_reading: Option<u8>,
}

impl Span {
    /// Whether a lease that the worker had taken may have expired before its last step.
    pub(crate) fn outlasts_lease(self) -> bool {
        self.first_reading.is_some_and(|reading| reading < self.to)
    }
}

#[derive(Clone, Copy, Default)]
pub(crate) struct Timing {
    /// Before the retries.
    pub(crate) long_pauses: u8,
    /// A bit for each worker that was running at the last long pause, and hasn't acted since.
    pub(crate) paused: u8,
    /// No time has passed before the retries. A lease may still keep them out, so only `-- never`
    /// judges them.
    pub(crate) retries_at_once: bool,
}

impl Timing {
    /// Whether this worker may have read its clock before the last long pause.
    pub(crate) fn is_paused(self, worker: usize) -> bool {
        self.paused & 1 << worker != 0
    }

    /// A worker's span after one more step. `earlier` is `None` before its first one.
    pub(crate) fn span_after(
        self,
        earlier: Option<Span>,
        action: Action,
        reads_clock: bool,
    ) -> Span {
        let is_stale = matches!(action, Action::StaleStep(..));
        let reading = self.long_pauses.saturating_sub(is_stale.into());
        let first_reading =
            earlier.and_then(|span| span.first_reading).or(reads_clock.then_some(reading));
        Span {
            first_reading,
            from: earlier.map_or(reading, |span| span.from),
            to: self.long_pauses,
        }
    }

    /// A second long pause would take a worker that is still paused beyond `-- longest pause`.
    pub(crate) fn allows_long_pause(self, exercise: &Exercise, most: u8) -> bool {
        self.long_pauses < most && (exercise.longest_pause.is_none() || self.paused == 0)
    }

    /// The ways in which a worker can run again. A real one keeps trying until a lease has expired.
    pub(crate) fn retries(self, worker: usize, engine: &dyn Engine) -> Vec<Move> {
        let action = Action::RunAgain(worker);
        match engine.clock() {
            Some(clock) if !self.retries_at_once => {
                let mut moves = vec![action.after(clock.longest_pause)];
                if !engine.exercise().never.is_empty() {
                    moves.push(action.at_once());
                }
                moves
            }
            _ => vec![action.at_once()],
        }
    }

    /// `running` are the workers that have started, and not ended, before this move.
    pub(crate) fn note(
        &mut self,
        Move { wait, action }: Move,
        running: impl Iterator<Item = usize>,
    ) {
        if let Action::RunAgain(_) = action {
            self.retries_at_once |= wait.is_none();
        } else if wait.is_some() {
            self.long_pauses += 1;
            self.paused = running.map(|worker| 1 << worker).sum();
        }
        self.paused &= !(1 << action.worker());
    }
}
