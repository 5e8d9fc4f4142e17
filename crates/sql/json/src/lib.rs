//! The JSON of `fencelab explore --json` for an SQL script. The checker writes these types, and pages read them without
//! linking the checker.
//!
//! Lines count from 0.

mod example;
mod report;

pub use example::{Event, Example, Request, Table};
pub use report::{
    Column, Deadlock, Diagnostic, Doubt, Limit, Point, Races, Report, Server, StopsAt, Topic,
    Unreadable,
};

/// It goes up when a field is removed, renamed or changes its meaning, but not when one is added.
pub const VERSION: u32 = 1;
