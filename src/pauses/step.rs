//! What a run records: its steps, and the trouble that it had.

use super::{
    plan::Fault,
    request::{Reply, Request, RequestId},
    schedule::Point,
};
use crate::time::Ms;

/// Something that has happened to a worker.
pub(super) struct Step {
    pub(super) at: Ms,
    pub(super) worker: usize,
    pub(super) event: StepEvent,
}

pub(super) enum StepEvent {
    Answered(Request, Reply),
    Paused,
    Woken,
    Crashed,
}

/// The pause or the fault of a run, and the request that it has hit.
pub(super) struct Trouble {
    /// `None` for the pause.
    pub(super) fault: Option<Fault>,
    pub(super) point: Point,
    pub(super) id: RequestId,
    pub(super) call: &'static str,
}
