//! Searches a scenario, and finds an example for everything that it comes across.

use super::{
    example::{Example, example},
    marks::{self, each},
    model::{Choice, World},
    pace::Pace,
    search::{Marks, Searched, search},
    simplest::with_times,
    timed::Timed,
};
use std::ops::ControlFlow;

/// How many orders are tried as an example of one mark: without timers, and then with them.
const TRIES: [u32; 2] = [12, 300];

/// How many states the search with timers may visit for what doesn't decide the answer.
const SPARE_STATES: u32 = 300;

/// How many it may then visit for each kind of harm that still has no example.
const HARM_STATES: u32 = 20_000;

/// An order with a mark.
#[derive(Clone)]
pub(super) struct Way {
    pub(super) mark: Marks,
    pub(super) choices: Vec<Choice>,
    /// [`marks::OPEN`] needs none.
    pub(super) example: Option<Example>,
}

pub(super) struct Found {
    pub(super) searched: Searched,
    pub(super) ways: Vec<Way>,
    /// The marks that only occur in orders that don't fit their timers.
    pub(super) ruled_out: Marks,
    /// The marks that have no example, and aren't ruled out.
    pub(super) undecided: Marks,
    /// Those of them for which a higher limit wouldn't help.
    pub(super) unconfirmed: Marks,
}

#[derive(Default)]
struct Examples {
    ways: Vec<Way>,
    wanted: Marks,
    confirmed: Marks,
    tries: [u32; Marks::BITS as usize],
}

impl Examples {
    fn ignore_the_rest(&self, world: &mut World) {
        world.ignore(marks::when(world.rules.reductions.forget, !self.wanted | self.confirmed));
    }

    fn add(&mut self, ways: impl IntoIterator<Item = Way>) {
        for way in ways {
            self.confirmed |= way.mark;
            self.ways.push(way);
        }
    }

    /// Tries only the orders that fit their timers. `limits` are the marks to look for, and the most states.
    fn search_with_timers(
        &mut self,
        world: &mut World,
        limits: (Marks, u32),
        tries_max: u32,
        progress: &mut dyn FnMut(u32) -> ControlFlow<()>,
    ) -> Searched {
        search(&mut Timed::new(world, Pace::Any), limits, progress, |timed, marks, way| {
            self.try_way(timed.world, marks, way, tries_max)
        })
    }

    /// Returns the marks that need no more tries.
    fn try_way(
        &mut self,
        world: &mut World,
        marks: Marks,
        way: &[Choice],
        tries_max: u32,
    ) -> Marks {
        let mut given_up = 0;
        for mark in each(marks) {
            let needs_example = mark != marks::OPEN;
            let shown =
                needs_example.then(|| example(world, way, Pace::Any, |marks| marks & mark != 0));
            let example = shown.flatten();
            let tries = &mut self.tries[mark.ilog2() as usize];
            *tries += 1;
            given_up |= marks::when(*tries >= tries_max, mark);
            if example.is_some() || !needs_example {
                self.add([Way { mark, choices: way.to_vec(), example }]);
            }
        }
        self.ignore_the_rest(world);
        self.confirmed | given_up
    }
}

/// `decisive` marks make the answer "broken". For `known` marks, the caller has an example if none is found.
pub(super) fn find(
    world: &mut World,
    (wanted, decisive, known): (Marks, Marks, Marks),
    progress: &mut dyn FnMut(u32) -> ControlFlow<()>,
) -> Found {
    let mut examples = Examples { wanted, ..Examples::default() };
    examples.ignore_the_rest(world);
    let states_max = world.rules.options.states_max;
    let searched = search(world, (wanted, states_max), progress, |world, marks, way| {
        examples.try_way(world, marks, way, TRIES[0])
    });
    let (doubtful, mut ruled_out) = (searched.marks & wanted & !examples.confirmed & !known, 0);
    let mut tried_out = 0;
    if doubtful != 0 && searched.complete {
        let decides = doubtful & decisive != 0 && (examples.confirmed | known) & decisive == 0;
        // A state with timers takes much longer.
        let timed_max = states_max / 10;
        let limits =
            if decides { (doubtful & decisive, timed_max) } else { (doubtful, SPARE_STATES) };
        let tries_max = if decides { TRIES[1] } else { 2 * TRIES[0] };
        let progress = &mut |states: u32| progress(states.saturating_add(searched.states));
        let timed = examples.search_with_timers(world, limits, tries_max, progress);
        ruled_out = marks::when(timed.complete, limits.0 & !timed.marks);
        tried_out = marks::when(timed.complete, limits.0);
        // Harm is listed even where it doesn't decide, so it's worth more states than a cause.
        let listed = doubtful & (decisive | marks::HARM | marks::WAITING);
        let searched_in_full = tried_out | marks::when(decides, decisive);
        for mark in each(listed & !examples.confirmed & !searched_in_full) {
            let mut alone = Examples { wanted: mark, ..Examples::default() };
            alone.ignore_the_rest(world);
            let limits = (mark, timed_max.min(HARM_STATES));
            let timed = alone.search_with_timers(world, limits, TRIES[1], progress);
            ruled_out |= marks::when(timed.complete, mark & !timed.marks);
            tried_out |= marks::when(timed.complete, mark);
            examples.add(alone.ways);
        }
        for mark in each(listed & !examples.confirmed & !ruled_out) {
            examples.add(with_times(world, mark));
        }
    }
    world.ignore(0);
    let undecided = doubtful & !examples.confirmed & !ruled_out;
    Found {
        searched,
        ruled_out,
        undecided,
        unconfirmed: undecided & tried_out,
        ways: examples.ways,
    }
}
