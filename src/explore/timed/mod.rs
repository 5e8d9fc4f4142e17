//! The model with the lengths of leases, jobs and waits. `timers` lists what is running in a state, `transition` says
//! what a move requires of each timer, and `graph` is the timed automaton that results.

mod coverage;
mod dbm;
mod graph;
mod pace;
mod timers;
mod transition;
mod zone;

pub(super) use coverage::narrow_coverage;
pub(super) use graph::Timed;
pub(super) use pace::{Pace, is_anybody_due, is_due};
pub(super) use timers::{Delivery, RunningTimer, Timer, running_timers};
pub(super) use transition::{Rank, Transition};
