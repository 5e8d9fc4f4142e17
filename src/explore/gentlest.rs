//! Finds the example that needs the least bad luck. A long pause breaks most designs, so an example with one says little
//! about the reader's own bug.

use super::{
    answer::{IgnoredDenial, Near},
    denial,
    find::{Way, find},
    marks,
    model::{Rules, World},
    near::near,
    options::Options,
    pace::Pace,
    search::Marks,
    simplest::simplest,
};
use std::ops::ControlFlow;

/// A search under gentler assumptions stops after this many states. The answer doesn't depend on it.
const STATES_MAX: u32 = 50_000;

#[derive(Default)]
pub(super) struct Gentlest {
    pub(super) way: Option<Way>,
    /// For a timeline: an order next to that way that works.
    pub(super) near: Option<Near>,
    pub(super) ignored_denial: Option<IgnoredDenial>,
    /// With short pauses, every order was tried, and none has a decisive mark.
    pub(super) needs_long_pause: bool,
}

/// `ways` are all that a search of this world has found. The `decisive` marks make it broken.
pub(super) fn gentlest(
    world: &mut World,
    ways: &[Way],
    decisive: Marks,
    progress: &mut dyn FnMut(u32) -> ControlFlow<()>,
) -> Gentlest {
    let asked = world.rules.options;
    let short = Options { short_pauses: true, clocks_agree: true, ..asked };
    let mut stages = vec![Options { faults: 0, ..short }, short, Options { faults: 0, ..asked }];
    stages.retain(|options| *options != asked);
    stages.dedup();
    let mut needs_long_pause = false;
    for options in stages {
        let limited = Options { states_max: options.states_max.min(STATES_MAX), ..options };
        let mut gentler = World::new(Rules { options: limited, ..world.rules });
        let found = find(&mut gentler, (decisive | marks::OPEN, decisive, 0), progress);
        if options == short && asked.clocks_agree {
            needs_long_pause =
                found.searched.complete && found.ways.is_empty() && found.undecided == 0;
        }
        // Under these assumptions, an example wouldn't show a long pause as one.
        let slowest = if options.lasts() { Pace::Brief } else { Pace::Any };
        let best = best(&mut gentler, &found.ways, decisive, slowest, asked);
        if best.way.is_some() {
            return Gentlest { needs_long_pause, ..best };
        }
    }
    Gentlest { needs_long_pause, ..best(world, ways, decisive, Pace::Any, asked) }
}

/// Of the decisive ways at the strictest pace, the one with the worst mark, told as simply as possible.
fn best(
    world: &mut World,
    ways: &[Way],
    decisive: Marks,
    slowest: Pace,
    asked: Options,
) -> Gentlest {
    // An example is easier to follow without the steps that can't matter.
    world.rules.reductions.futile_first = false;
    let mut ways: Vec<_> = ways.iter().filter(|way| way.mark & decisive != 0).collect();
    ways.sort_by_key(|way| way.mark);
    let way = slowest.and_stricter(world).find_map(|pace| {
        ways.iter().find_map(|&way| {
            let keeps_pace = way.example.as_ref().is_some_and(|example| example.pace <= pace);
            simplest(world, way.mark, pace).or_else(|| keeps_pace.then(|| way.clone()))
        })
    });
    let ignored_denial = way.as_ref().and_then(|way| denial::ignored_in(world, &way.choices));
    let of_timeline = way.as_ref().filter(|_| !world.rules.scenario.is_program);
    let near = of_timeline.and_then(|way| near(world, way, asked));
    Gentlest { way, near, ignored_denial, needs_long_pause: false }
}
