//! An explicit-state model checker that knows nothing of locks. [`Model`] follows the trait of the same name in
//! [stateright](https://docs.rs/stateright), with these differences:
//!
//! - A state is a row of numbers, which an action changes in place.
//! - The model returns the set of properties that a state or an action violates, in place of a condition for each.
//! - Some actions are faults, which needn't happen.
//!
//! This module is public only for the SQL checker, and may change in any release.

mod bfs;
mod enum_set;
mod intern;
mod model;
mod visited;

pub use bfs::{Progress, Search, Searched};
pub use enum_set::{EnumSet, Member};
pub(super) use intern::{Interned, NumberMap};
pub use model::Model;
