//! Runs the lines that a driver picks, at the times that it picks. So each line can depend on the answers so far.

use super::{
    pending::{LineIndex, Pending, Task},
    record::{Cause, LineFacts, Recorder},
    schedule::Schedule,
    simulation::Simulation,
    trace::{Change, EventKind},
};
use crate::{
    client::Client, ids::ClientId, lease::LeaseManager, time::Ms, timeline::ast::Timeline,
};
use std::mem::take;

/// A simulation in which no line starts by itself.
#[derive(Clone)]
pub(crate) struct LineRunner<'t>(Simulation<'t, LatestLine>);

impl<'t> LineRunner<'t> {
    pub(crate) fn new(timeline: &'t Timeline) -> Self {
        let mut simulation = Simulation::new(timeline, LatestLine::default());
        simulation.state.pending = Pending::default();
        simulation.state.schedule = Schedule::default();
        Self(simulation)
    }

    pub(crate) fn now(&self) -> Ms {
        self.0.state.now
    }

    pub(crate) fn leases(&self) -> &LeaseManager {
        &self.0.state.leases
    }

    pub(crate) fn client(&self, client: ClientId) -> &Client {
        &self.0.state.clients[client.index()]
    }

    /// Whether the run has reached the simulator's limits.
    pub(crate) fn is_cut_short(&self) -> bool {
        self.0.is_full()
    }

    /// Lets all happen that comes before a line at this time.
    pub(crate) fn run_until(&mut self, at: Ms) {
        while self.0.state.pending.next_time().is_some_and(|next| next <= at) && self.advance() {}
        self.0.state.now = self.now().max(at);
    }

    /// Starts a line now.
    pub(crate) fn start(&mut self, line: LineIndex) {
        self.0.recorder = LatestLine { line: Some(line), events: Vec::new() };
        self.0.perform(Task::Line(line));
    }

    /// Runs the next task. Returns false if there's none, or the run is cut short.
    pub(crate) fn advance(&mut self) -> bool {
        !self.is_cut_short() && self.0.advance()
    }

    /// What the latest line has caused since the last call.
    pub(crate) fn take_events(&mut self) -> Vec<EventKind> {
        take(&mut self.0.recorder.events)
    }
}

/// Records the events of one line.
#[derive(Clone, Default)]
struct LatestLine {
    line: Option<LineIndex>,
    events: Vec<EventKind>,
}

impl Recorder for LatestLine {
    type Id = ();

    fn record(
        &mut self,
        _: Ms,
        line: Option<LineIndex>,
        _: Option<ClientId>,
        kind: EventKind,
        _: &[Cause<()>],
        _: Vec<Change>,
    ) {
        if line == self.line {
            self.events.push(kind);
        }
    }

    fn amend(&mut self, (): (), _: Ms, _: Change) -> bool {
        true
    }

    fn facts(&mut self, _: LineIndex) -> Option<&mut LineFacts<()>> {
        None
    }
}
