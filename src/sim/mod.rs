//! Runs a timeline against the machines. Verdicts on the run are made elsewhere.
//!
//! A [`Simulation`] is a [`State`] and the tasks that can happen next. Tasks with the same time run
//! in a fixed order, so that a run never depends on chance: leases expire, clients notice that by
//! their own clocks, messages arrive, jobs end, clients resume, and then the timeline's lines run
//! from top to bottom.

mod ask;
mod carry;
mod counters;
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

pub(crate) use line_runner::LineRunner;
pub(crate) use parts::{ClientPart, LockPart, StorePart, TaskRunner};
pub use trace::{Event, EventId};

#[doc(hidden)]
pub use {
    ask::LockRequest,
    counters::next_tokens,
    moment::Moment,
    pending::Task,
    record::{Cause, LineFacts, Recorder},
    request::Request,
    simulation::{EVENTS_MAX, Simulation},
    spans::{JobSpan, LeaseSpan, MessageSpan, PauseSpan, Spans},
    state::{Missed, State},
    trace::{Change, EventKind, Place},
};

use crate::{store::FencedStore, time::Ms, timeline::ast::Timeline};

/// What happened in a simulation, from start to end.
#[doc(hidden)]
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
#[doc(hidden)]
#[must_use]
pub fn simulate(timeline: &Timeline) -> Trace {
    let mut simulation = Simulation::new(timeline, record::Log::new(timeline));
    while !simulation.is_full() && simulation.advance() {}
    let cut = simulation.is_full();
    let Simulation { state, recorder: record::Log { events, facts, .. }, .. } = simulation;
    Trace { events, facts, starts: state.schedule.starts(), cut, stores: state.stores }
}
