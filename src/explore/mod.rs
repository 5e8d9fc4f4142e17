//! Tries every order of a program or a timeline, not just one run.
//!
//! Each client's steps keep their order. Everything else is open: who goes next, how long a pause lasts (so a lease can
//! expire at any point), and when messages arrive. The simulator runs each step, so its rules are the only ones. An
//! order in which something goes wrong is written as a timeline, and counts only if the simulator agrees.
//!
//! ```
//! use fencelab::explore::{Answer, Options, report};
//!
//! let text = "lock L\nstore Sent\nalways Sent <= 1\nworker A, B:\n  acquire\n  write +1\n  release\n";
//! let go_on = &mut |_| std::ops::ControlFlow::Continue(());
//! let report = report(&fencelab::timeline::parse(text), Options::default(), go_on).unwrap();
//! assert_eq!(report.answer, Answer::Broken);
//! assert!(report.broken[0].text.ends_with("expect Sent = \"2\"\n"));
//! ```

mod answer;
mod as_program;
mod denial;
mod example;
mod fault_kind;
mod find;
mod from_read;
#[doc(hidden)]
pub mod game;
mod gentlest;
mod intern;
mod marks;
mod model;
mod near;
mod options;
mod pace;
mod policies;
mod print;
mod relax;
mod remedy;
mod report;
mod risk;
mod scaled;
mod scenario;
#[doc(hidden)]
pub mod search;
mod simplest;
mod subject;
mod timed;
mod timed_coverage;
mod timers;
mod transition;

pub(crate) use answer::ForeignRelease;
pub use answer::{Answer, Finding, Near, Problem, Reason, Report};
pub use fault_kind::FaultKind;
pub use options::{Explorer, Options};
pub use policies::{PolicyReport, policy_reports};
pub(crate) use remedy::{Measure, RemedyChange};
pub use report::report;

#[doc(hidden)]
pub use {
    answer::{Bound, IgnoredDenial, OpenLine},
    as_program::program_of,
    options::{Reductions, STATES_MAX},
    remedy::Remedy,
    report::own_order,
    risk::Risks,
};
