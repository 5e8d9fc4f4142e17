//! Turns what an engine has found into a report: the example, its cause, the sentences and the JSON.

pub(crate) mod cause;
pub(crate) mod clue;
mod commits;
pub(crate) mod damage;
pub(crate) mod doubt;
pub(crate) mod early_commit;
pub(crate) mod example;
pub(crate) mod hint;
pub mod json;
pub(crate) mod place;
pub(crate) mod report;
pub(crate) mod result_fix;
pub(crate) mod stale;
pub(crate) mod turns;
pub mod wording;
