//! Runs a timeline against the machines. Verdicts on the run are made elsewhere.
//!
//! A [`Simulation`] is a [`State`] and the tasks that can happen next. Tasks with the same time run
//! in a fixed order, so that a run never depends on chance: leases expire, clients notice that by
//! their own clocks, messages arrive, jobs end, clients resume, and then the timeline's lines run
//! from top to bottom.

mod ask;
mod carry;
mod faults;
mod job;
mod line_runner;
mod lock;
mod moment;
mod parts;
mod pending;
mod queue;
mod read;
mod record;
mod request;
mod schedule;
mod simulation;
mod spans;
mod state;
mod step;
mod trace;
mod write;

pub use crate::compat::sim::*;
pub use ask::LockRequest;
pub(crate) use line_runner::LineRunner;
pub use moment::Moment;
pub(crate) use parts::{ClientPart, LockPart, StorePart, TaskRunner};
pub use pending::Task;
pub use record::{Cause, LineFacts, Recorder};
pub use request::Request;
pub use simulation::{EVENTS_MAX, Simulation};
pub use spans::{JobSpan, LeaseSpan, MessageSpan, PauseSpan, Spans};
pub use state::{Missed, State};
pub use trace::{Change, Event, EventId, EventKind, Place};

use crate::{store::FencedStore, time::Ms, timeline::ast::Timeline};

/// What happened in a simulation, from start to end.
pub struct Trace {
    /// All events, in order.
    pub events: Vec<Event>,
    /// What each line led to, in the order of [`Timeline::lines`].
    pub facts: Vec<LineFacts>,
    /// When each line started, in the same order. For a line that waits: when the wait ended.
    pub starts: Vec<Ms>,
    /// The run was cut short: at [`EVENTS_MAX`] events, or earlier because there was too much to
    /// do.
    pub cut: bool,
    /// The stores as they are at the end.
    pub stores: Vec<FencedStore>,
}

/// Runs a timeline from start to end.
#[must_use]
pub fn simulate(timeline: &Timeline) -> Trace {
    let mut simulation = Simulation::new(timeline, record::Log::new(timeline));
    while !simulation.is_full() && simulation.advance() {}
    let cut = simulation.is_full();
    let Simulation { state, recorder: record::Log { events, facts, .. }, .. } = simulation;
    Trace { events, facts, starts: state.schedule.starts(), cut, stores: state.stores }
}
