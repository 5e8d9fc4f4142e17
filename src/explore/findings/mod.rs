//! What the explorer answers, and what it knows of a text before any search.

mod caveat;
mod problem;
mod report;
mod risk;
mod subject;

pub use caveat::{Bound, Caveat};
pub use problem::{Finding, Near, Problem};
pub use report::{Answer, FromRead, OpenLine, Reason, Report};
pub use risk::Risks;
pub(super) use risk::{goals_test_something, risks};
pub(super) use subject::Subject;
