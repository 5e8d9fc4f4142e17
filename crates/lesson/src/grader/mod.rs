//! The one grader, which the page, `fencelab grade` and the proof of a fix all use.
//!
//! An answer passes if it meets the goals and still tells its exercise's story. A lesson's question says with `keep`, its
//! controls and its solution what may change. A file or a level has none of these, so all of its work has to stay.

mod assignment;
mod fix;
pub(crate) mod lease;
mod level;
mod objection;
pub(crate) mod orders;
mod outcome;
mod program;
mod proof_steps;
pub(crate) mod step;
pub(crate) mod story;
mod takeover;
mod terms;
mod timeline;
mod trial;
mod trouble;
pub(crate) mod unlocked;

pub use assignment::Assignment;
pub use fix::FixRules;
pub use objection::Objection;
pub use outcome::{Outcome, first_error};
