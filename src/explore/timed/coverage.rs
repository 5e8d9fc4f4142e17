//! Finds the lines that durations make unreachable. The model lets a lease outlast any job, so it reaches them all the same.

use super::{graph::Timed, pace::Pace};
use crate::explore::{
    model::{Choice, Coverage, PropertySet, World},
    scenario::Step,
    search::{EnumSet, Member, Model, Progress, Search},
};

/// Beyond this many states, a line counts as reached if an order without timers reaches it.
const STATES_MAX: u32 = 50_000;

/// The one thing that this search looks for: timers have taken nothing away, so it can stop.
#[derive(Clone, Copy)]
struct AllCovered;

impl Member for AllCovered {
    fn all() -> impl Iterator<Item = Self> {
        [Self].into_iter()
    }

    fn index(self) -> u32 {
        0
    }
}

/// The model with its timers, and what it has exercised so far.
struct Covering<'w, 's> {
    timed: Timed<'w, 's>,
    coverage: Coverage,
}

/// Leaves in the coverage of a searched program only what orders that fit their timers exercise.
pub(crate) fn narrow_coverage(world: &mut World, progress: &mut Progress) {
    let scenario = world.rules.scenario;
    let has_competing_timers =
        scenario.steps.iter().any(Step::takes_time) || scenario.timeline.locks.len() > 1;
    if !scenario.is_program || !has_competing_timers {
        return;
    }
    // That reduction skips lines that the search without timers has reached.
    world.rules.reductions.futile_first = false;
    world.track(PropertySet::EMPTY);
    let states_max = STATES_MAX.min(world.rules.options.states_max);
    let mut model = Covering { timed: Timed::new(world, Pace::Any), coverage: Coverage::default() };
    let searched = Search { wanted: AllCovered.into(), states_max }.check(&mut model, progress);
    if searched.complete {
        world.coverage = model.coverage;
    }
    world.track(PropertySet::all());
}

impl Model for Covering<'_, '_> {
    type Action = Choice;
    type Property = AllCovered;

    fn init_state(&self) -> Vec<u32> {
        self.timed.init_state()
    }

    fn actions(&self, state: &[u32], actions: &mut Vec<Choice>) {
        self.timed.actions(state, actions);
    }

    fn next_state(&mut self, state: &mut [u32], choice: Choice) -> Option<EnumSet<AllCovered>> {
        let transition = self.timed.advance(state, choice)?;
        self.coverage.note(self.timed.world.rules.scenario, transition.made, &transition.events);
        Some(EnumSet::EMPTY)
    }

    fn is_fault(&self, choice: Choice) -> bool {
        self.timed.is_fault(choice)
    }

    fn violated_in(&self, _: &[u32], _: bool) -> EnumSet<AllCovered> {
        if self.coverage.includes(&self.timed.world.coverage) {
            AllCovered.into()
        } else {
            EnumSet::EMPTY
        }
    }

    fn bytes(&self) -> usize {
        self.timed.bytes()
    }
}
