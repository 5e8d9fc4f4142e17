//! Programs: what each worker does, whatever answers it gets. A timeline is one run of a program.
//!
//! ```
//! let parsed = fencelab::program::parse(
//!     "store Runs  accepts absent
//!      store Sent
//!      worker A, B:
//!        write \"monday\" to Runs
//!        if accepted: write +1 to Sent",
//! );
//! let timeline = parsed.program().unwrap().in_turn();
//! assert!(timeline.contains("A write +1") && !timeline.contains("B write +1"));
//! ```

mod block;
mod code;
mod detect;
mod document;
mod findings;
mod flow;
mod format;
mod habit;
mod in_turn;
mod outline;
mod parse;
mod paths;
mod pitfalls;
mod positions;
mod punctuation;
mod running;
pub(crate) mod stand_in;
mod statement;
mod unroll;
mod wait;

pub(crate) use code::Op;
pub use code::{Condition, Instruction, Program, Reply, Worker};
pub use detect::is_program;
pub use document::Document;
pub use format::format;
pub use parse::{Parsed, complete, parse};
pub(crate) use paths::{AfterStatement, reachable_after};
pub use pitfalls::timeline_pitfalls;
pub use positions::Position;
pub(crate) use running::{LockView, RunningWorker};
#[doc(hidden)]
pub use stand_in::StandIn;
pub use wait::Wait;
