//! The JSON of `fencelab explore --json` for an SQL script. The checker writes these types, and pages read them without
//! linking the checker.
//!
//! The order of the fields is released, so a new field goes last. Lines count from 0.

mod example;
mod report;

pub use example::{Event, Example, Request, Table};
pub use report::{
    Column, Deadlock, Diagnostic, Doubt, Limit, Point, Races, Report, Server, StopsAt, Topic,
    Unreadable,
};
