//! An explicit-state model checker that knows nothing of locks. [`Model`] follows the trait of the same name in
//! [stateright](https://docs.rs/stateright), with two differences that save time: a state is a row of numbers that an
//! action changes in place, and an action can violate a property, too.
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
