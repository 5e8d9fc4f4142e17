//! What's right: the workers take turns (`serial`), and `judge` compares an order's result with
//! theirs. Both know only an `engine`.

pub(crate) mod action;
pub(crate) mod clock;
pub(crate) mod deadlines;
pub(crate) mod engine;
pub(crate) mod job_end;
pub(crate) mod judge;
pub(crate) mod lease;
pub(crate) mod limit;
pub(crate) mod plan;
mod polling;
pub(crate) mod recovery;
pub(crate) mod rows;
pub(crate) mod serial;
pub(crate) mod settings;
pub(crate) mod shortest;
pub(crate) mod takeover;
pub(crate) mod timing;
pub(crate) mod trace;
pub(crate) mod varying;
