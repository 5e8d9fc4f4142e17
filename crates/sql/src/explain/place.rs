//! Where a statement of an order stands in the script.

use crate::rule::{engine::Engine, plan::Query, trace::Executed};

/// A worker on a line.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Place {
    /// Its name.
    pub worker: String,
    /// From 1.
    pub line: u32,
}

pub(super) fn query<'e>(engine: &dyn Engine<'e>, executed: &Executed) -> &'e Query<'e> {
    &engine.plan().queries[executed.run.query]
}

pub(super) fn place(engine: &dyn Engine, executed: &Executed) -> Place {
    let worker = engine.exercise().workers[executed.worker].name.clone();
    Place { worker, line: query(engine, executed).line() }
}
