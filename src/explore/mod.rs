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

//!
//! # For maintainers
//!
//! Each stage uses only those above it.
//!
//! | stage | turns | into |
//! |---|---|---|
//! | `search` | any model | the paths that violate its properties |
//! | `scenario` | a program or a timeline | each client's steps, without times |
//! | `model` | a scenario | states and moves, which the simulator runs |
//! | `timed` | that model | a timed automaton, whose orders fit the lengths of leases and jobs |
//! | `findings` | | the types of an answer |
//! | `example` | a path | a timeline that the simulator has confirmed |
//! | `game` | a player's actions | a path |
//! | `answer` | a text | its [`Report`] |
//! | `remedy` | a broken text | the smallest change that is safe |

mod answer;
mod example;
mod findings;
#[doc(hidden)]
pub mod game;
mod model;
mod remedy;
mod scenario;
#[doc(hidden)]
pub mod search;
mod timed;

pub use answer::{Explorer, PolicyReport, policy_reports, report};
pub use findings::{Answer, Caveat, Finding, FromRead, Near, Problem, Reason, Report};
pub(crate) use model::PropertySet;
pub(crate) use remedy::{Measure, RemedyChange};
pub use scenario::{FaultKind, Options};

#[doc(hidden)]
pub use {
    answer::{own_order, program_of},
    findings::{Bound, OpenLine, Risks},
    remedy::Remedy,
    scenario::{Reductions, STATES_MAX},
};
