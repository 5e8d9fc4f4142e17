//! Searches a scenario, and finds an example for everything that it comes across.

use super::{
    example::{Example, example},
    marks::{self, each},
    model::{Choice, World},
    pace::Pace,
    search::{Marks, Searched, search},
    timed::Timed,
};
use std::ops::ControlFlow;

/// How many orders are tried as an example of one mark: without timers, and then with them.
const TRIES: [u32; 2] = [12, 300];

/// How many states the search with timers may visit for what doesn't decide the answer.
const SPARE_STATES: u32 = 300;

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
                self.confirmed |= mark;
                self.ways.push(Way { mark, choices: way.to_vec(), example });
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
        let limits =
            if decides { (doubtful & decisive, states_max / 10) } else { (doubtful, SPARE_STATES) };
        let progress = &mut |states: u32| progress(states.saturating_add(searched.states));
        let timed =
            search(&mut Timed::new(world, Pace::Any), limits, progress, |timed, marks, way| {
                examples.try_way(
                    timed.world,
                    marks,
                    way,
                    if decides { TRIES[1] } else { 2 * TRIES[0] },
                )
            });
        ruled_out = marks::when(timed.complete, limits.0 & !timed.marks);
        tried_out = marks::when(timed.complete, limits.0);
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
