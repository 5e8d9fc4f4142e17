//! Locks with leases and stores with fences, modelled for stateright. The models share no code with
//! Fencelab.
//!
//! A [`Scenario`] is a timeline with one lock and one store. A [`Program`] has conditions, goals,
//! several stores, every policy, and faults.

mod program;
mod scenario;

pub use program::{GOALS, HARMS, Program};
pub use scenario::{Check, Scenario, Step};
