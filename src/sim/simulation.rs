//! Steps through a simulation: lists the tasks that can happen next, and runs the one that the
//! caller picks.

use super::{
    pending::{LineIndex, Task},
    record::{Cause, Recorder},
    state::State,
    trace::{Change, EventKind},
};
use crate::{
    ids::{ClientId, LockId, RowId, StoreId},
    store::Row,
    time::Ms,
    timeline::ast::Timeline,
};

/// A run stops after this many events, so that no timeline can keep a page busy for long.
pub const EVENTS_MAX: usize = 120_000;

/// It also stops after this many changes, copies and queued tasks, because one event can affect
/// hundreds of locks or rows. No timeline written by a person comes near it.
const WORK_MAX: usize = 400_000;

/// A timeline that is being simulated.
#[derive(Clone)]
pub struct Simulation<'t, R: Recorder> {
    pub(super) timeline: &'t Timeline,
    pub(super) state: State<R::Id>,
    pub(super) recorder: R,
    /// Number of events so far.
    pub(super) events: usize,
    /// Number of changes and copies so far.
    pub(super) work: usize,
    /// If a driver runs one task at a time ([`super::parts`]): the time by which clients' clocks go.
    pub(super) driver_time: Option<Ms>,
    /// The clients for which such a driver chooses when they hear an answer.
    pub(super) slow_listeners: Vec<ClientId>,
}

impl<'t, R: Recorder> Simulation<'t, R> {
    /// Starts at the beginning of the timeline.
    pub fn new(timeline: &'t Timeline, recorder: R) -> Self {
        let mut simulation = Self::from_state(timeline, State::new(timeline), recorder);
        for (store, spec) in (0..).map(StoreId).zip(&timeline.stores) {
            for &(row, value) in &spec.data {
                let state = simulation.row(store, row);
                let change = Change::Row { store, row, state, shared: false };
                simulation.record(
                    None,
                    EventKind::InitialRow { store, row, value },
                    &[],
                    vec![change],
                );
            }
        }
        simulation
    }

    /// Continues from a state of the same timeline.
    pub fn from_state(timeline: &'t Timeline, state: State<R::Id>, recorder: R) -> Self {
        Self {
            timeline,
            state,
            recorder,
            events: 0,
            work: 0,
            driver_time: None,
            slow_listeners: Vec::new(),
        }
    }

    /// The current state.
    pub fn state(&self) -> &State<R::Id> {
        &self.state
    }

    /// Every task that can happen next, with its scheduled time. By the timeline, the first one is
    /// next.
    pub fn choices(&mut self) -> Vec<(Ms, Task<R::Id>)> {
        self.give_up_waits();
        self.state.pending.all()
    }

    /// Runs one of the [`choices`](Self::choices), by index.
    pub fn choose(&mut self, place: usize) {
        if let Some(next) = self.state.pending.take(place) {
            self.perform_at(next);
        }
    }

    /// Runs the task that is next by the timeline. Returns false at the end.
    pub(super) fn advance(&mut self) -> bool {
        self.give_up_waits();
        let next = self.state.pending.pop();
        next.map(|next| self.perform_at(next)).is_some()
    }

    /// Whether the run has reached [`EVENTS_MAX`] or [`WORK_MAX`].
    pub(super) fn is_full(&self) -> bool {
        self.events >= EVENTS_MAX || self.work + self.state.pending.pushed() >= WORK_MAX
    }

    /// Gives up waits when nothing else is left to do, so that the lines below them start.
    fn give_up_waits(&mut self) {
        while self.state.pending.is_empty() {
            let State { schedule, now, .. } = &mut self.state;
            let Some(due) = schedule.give_up(self.timeline, *now) else { return };
            self.state.enqueue(due);
        }
    }

    fn perform_at(&mut self, (at, task): (Ms, Task<R::Id>)) {
        self.state.now = self.state.now.max(at);
        self.perform(task);
    }

    /// Records an event that `line` caused.
    pub(super) fn record(
        &mut self,
        line: Option<LineIndex>,
        kind: EventKind,
        causes: &[Cause<R::Id>],
        changes: Vec<Change>,
    ) -> R::Id {
        self.record_by(None, line, kind, causes, changes)
    }

    /// Records what a client did or noticed. The client's previous event is a cause of it.
    pub(super) fn record_at(
        &mut self,
        client: ClientId,
        line: Option<LineIndex>,
        kind: EventKind,
        causes: &[Cause<R::Id>],
        changes: Vec<Change>,
    ) -> R::Id {
        self.record_by(Some(client), line, kind, causes, changes)
    }

    fn record_by(
        &mut self,
        client: Option<ClientId>,
        line: Option<LineIndex>,
        kind: EventKind,
        causes: &[Cause<R::Id>],
        changes: Vec<Change>,
    ) -> R::Id {
        self.events += 1;
        self.work += changes.len();
        self.recorder.record(self.state.now, line, client, kind, causes, changes)
    }

    /// Saves the lock's state, counter included, for a replica to fail over to.
    pub(super) fn replicate(&mut self, lock: LockId) {
        let State { lock_history, leases, now, .. } = &mut self.state;
        if let Some(history) = lock_history.get_mut(&lock) {
            history.push((*now, leases.image(lock)));
        }
    }

    /// The current state of the row.
    pub(super) fn row(&self, store: StoreId, row: RowId) -> Row {
        self.state.stores.get(store.index()).map(|store| store.row(row)).unwrap_or_default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::timeline::parse;
    use std::collections::HashSet;

    const RACE: &str = "lock L\nstore S accepts any\n\
        0s A acquire\n0s A write \"a\" delay 1s\n0s B write \"b\" delay 1s\n0s C read S\n";

    #[test]
    fn the_timelines_own_order_is_to_take_the_first_choice_each_time() {
        let timeline = parse(RACE).timeline;
        let mut driven = Simulation::new(&timeline, ());
        while driven.advance() {}
        let mut chosen = Simulation::new(&timeline, ());
        while !chosen.choices().is_empty() {
            chosen.choose(0);
        }
        assert_eq!(driven.state(), chosen.state());
    }

    #[test]
    fn every_order_can_be_tried_and_meets_again_in_equal_states() {
        let timeline = parse(RACE).timeline;
        let (mut seen, mut ends, mut steps) = (HashSet::new(), HashSet::new(), 0);
        let mut open = vec![Simulation::new(&timeline, ()).state().clone()];
        while let Some(state) = open.pop() {
            let at = || Simulation::from_state(&timeline, state.clone(), ());
            let choices = at().choices().len();
            for place in 0..choices {
                let mut next = at();
                next.choose(place);
                steps += 1;
                if seen.insert(next.state().clone()) {
                    open.push(next.state().clone());
                }
            }
            if choices == 0 {
                ends.insert(at().row(StoreId(0), RowId(0)).value);
            }
        }
        assert_eq!(ends.len(), 2, "either write can be the last");
        assert!(seen.len() < steps, "{} states, {steps} steps", seen.len());
    }
}
