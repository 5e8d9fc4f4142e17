//! Finds the lines that durations make unreachable. The model lets a lease outlast any job, so it reaches them all the same.

use super::{
    marks::when,
    model::{Choice, Coverage, World},
    pace::Pace,
    scenario::Step,
    search::{Marks, Model, search},
    timed::Timed,
};
use std::ops::ControlFlow;

/// Beyond this many states, a line counts as reached if an order without timers reaches it.
const STATES_MAX: u32 = 50_000;

/// Timers have taken nothing away, so the search can stop.
const ALL_COVERED: Marks = 1;

/// The model with its timers, and what it has exercised so far.
struct Covering<'w, 's> {
    timed: Timed<'w, 's>,
    coverage: Coverage,
}

/// Leaves in the coverage of a searched program only what orders that fit their timers exercise.
pub(super) fn narrow_coverage(world: &mut World, progress: &mut dyn FnMut(u32) -> ControlFlow<()>) {
    let scenario = world.rules.scenario;
    let has_competing_timers =
        scenario.steps.iter().any(Step::takes_time) || scenario.timeline.locks.len() > 1;
    if !scenario.is_program || !has_competing_timers {
        return;
    }
    // That reduction skips lines that the search without timers has reached.
    world.rules.reductions.futile_first = false;
    world.ignore(Marks::MAX);
    let limits = (ALL_COVERED, STATES_MAX.min(world.rules.options.states_max));
    let mut model = Covering { timed: Timed::new(world, Pace::Any), coverage: Coverage::default() };
    let searched = search(&mut model, limits, progress, |_, marks, _| marks);
    if searched.complete {
        world.coverage = model.coverage;
    }
    world.ignore(0);
}

impl Model for Covering<'_, '_> {
    type Action = Choice;

    fn start(&self) -> Vec<u32> {
        self.timed.start()
    }

    fn actions(&self, state: &[u32], actions: &mut Vec<Choice>) {
        self.timed.actions(state, actions);
    }

    fn next(&mut self, state: &mut [u32], choice: Choice) -> Option<Marks> {
        let transition = self.timed.advance(state, choice)?;
        self.coverage.note(self.timed.world.rules.scenario, transition.made, &transition.events);
        Some(0)
    }

    fn is_fault(&self, choice: Choice) -> bool {
        self.timed.is_fault(choice)
    }

    fn marks(&self, _: &[u32], _: bool) -> Marks {
        when(self.coverage.includes(&self.timed.world.coverage), ALL_COVERED)
    }

    fn bytes(&self) -> usize {
        self.timed.bytes()
    }
}
