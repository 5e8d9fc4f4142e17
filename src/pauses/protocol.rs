//! What a trial and its driver tell each other.

use super::request::{Reply, RequestId};
use crate::time::Ms;

/// What a driver learns when it passes on a request.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Ticket {
    /// The reply will come with this id.
    pub id: RequestId,
    /// The run's pause or fault hits this request, so a failure will ask where in the user's code it was sent.
    pub is_hit: bool,
}

/// What a worker has thrown.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Thrown {
    /// The error's message.
    pub message: String,
    /// The language itself has thrown it, as for a misspelt name. No rejection excuses that.
    pub is_slip: bool,
}

/// What a driver does next.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Next {
    /// Start the worker with this index.
    Start(usize),
    /// Deliver this reply.
    Reply(RequestId, Reply),
    /// Let time pass until the next timer fires, but not beyond this time.
    Wait(Ms),
    /// The run is over.
    End,
}
