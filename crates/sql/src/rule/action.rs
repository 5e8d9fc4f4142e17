//! What a worker can do next, on either engine.

use std::time::Duration;

/// Workers are given by their index.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Action {
    /// It gets the lock. If another worker is still running, that one's lease has expired.
    Acquire(usize),
    Step(usize),
    /// The worker had read its clock before the last long pause, so the first so many statements
    /// of its step that use `:now` get that earlier time.
    StaleStep(usize, usize),
    /// On a server, the worker's statement takes its snapshot. The worker's next action runs the rest.
    #[cfg_attr(target_arch = "wasm32", allow(dead_code))]
    PauseInside(usize),
    /// The step has its effect, and the worker will send it again.
    LoseAnswer(usize),
    /// The step has its effect, and the worker ends without having succeeded.
    Crash(usize),
    /// When all are done, a worker that hasn't succeeded runs the whole script with a new token.
    RunAgain(usize),
}

impl Action {
    pub(crate) fn worker(self) -> usize {
        let (Self::Acquire(worker)
        | Self::Step(worker)
        | Self::StaleStep(worker, _)
        | Self::PauseInside(worker)
        | Self::LoseAnswer(worker)
        | Self::Crash(worker)
        | Self::RunAgain(worker)) = self;
        worker
    }

    pub(crate) fn is_fault(self) -> bool {
        matches!(self, Self::LoseAnswer(_) | Self::Crash(_))
    }

    pub(crate) fn at_once(self) -> Move {
        Move { wait: None, action: self }
    }

    pub(crate) fn after(self, wait: Duration) -> Move {
        Move { wait: Some(wait), action: self }
    }
}

/// An action, and the time that passes just before it. An order is a list of moves.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Move {
    /// `None` in a short pause. A long one may have been shortened to nothing.
    pub(crate) wait: Option<Duration>,
    pub(crate) action: Action,
}
