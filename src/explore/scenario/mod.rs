//! What the explorer tries: who does what, in which order, without times. Programs and timelines both become a
//! [`Scenario`], and [`Options`] say what may be assumed of it.

mod build;
mod fault_kind;
mod needs;
mod of_program;
mod of_timeline;
mod options;
pub(super) mod print;
mod reads;
mod relax;
mod retries;
mod scaled;
mod step;
mod unanswered;

pub(super) use build::{Scenario, since_last_renewal};
pub use fault_kind::FaultKind;
pub(super) use fault_kind::FaultKinds;
pub(super) use needs::Need;
pub(super) use of_program::of_program;
pub(super) use of_timeline::of_timeline;
pub use options::{Options, Reductions, STATES_MAX};
pub(super) use print::Printer;
pub(super) use relax::{harms_by_being_slow, relax};
pub(super) use scaled::scaled;
pub(super) use step::{Open, Step, given, travel_of};
