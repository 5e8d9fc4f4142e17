//! What the explorer tries: who does what, in which order, without times. Programs and timelines both become this.

mod build;
mod needs;
mod of_program;
mod of_timeline;
mod retries;
mod step;
mod unanswered;

pub(super) use build::{Scenario, since_last_renewal};
pub(super) use needs::Need;
pub(super) use of_program::of_program;
pub(super) use of_timeline::of_timeline;
pub(super) use step::{Open, Step, given, travel_of};
