//! Explores a text, and decides what the answer is. Every interface only shows the [`Report`](super::Report) that is
//! made here.

mod as_program;
mod caveats;
mod decide;
mod denial;
mod explorer;
mod from_read;
mod gentlest;
mod policies;
mod report;
mod untested;

pub(super) use as_program::as_program;
pub use as_program::program_of;
pub(super) use denial::unguarded_lines;
pub use explorer::Explorer;
pub use policies::{PolicyReport, policy_reports};
pub use report::{own_order, report};
