//! Searches a world, and finds an example for each wanted property that can be violated.
//!
//! The untimed model is quick, and misses nothing. But it also has paths that no times fit, so a violation is only
//! *doubtful* until it has an example. Slower searches, which know the timers, then confirm it or rule it out.

use super::{confirm::confirmed_example, discovery::Discovery, simplest::simplest_with_schedule};
use crate::explore::{
    model::{Choice, ModelProperty, PropertySet, World},
    search::{Progress, Search, Searched},
    timed::{Pace, Timed},
};
use litemap::LiteMap;

/// How many of the untimed search's paths are tried as an example of one property.
const UNTIMED_TRIES: u32 = 12;

/// A state with timers takes about this many times as long, so the limit on states is divided by it.
const TIMED_SLOWDOWN: u32 = 10;

/// How much a timed search may do.
#[derive(Clone, Copy)]
struct Effort {
    states_max: u32,
    /// How many paths may have been tried for one property.
    tries_max: u32,
}

impl Effort {
    /// For violations that wouldn't change the answer.
    const SLIGHT: Self = Self { states_max: 300, tries_max: 24 };

    /// For violations on which the answer depends.
    fn full(world: &World) -> Self {
        Self { states_max: world.rules.options.states_max / TIMED_SLOWDOWN, tries_max: 300 }
    }

    /// For one kind of harm, which the answer lists even where it doesn't depend on it.
    fn for_harm(world: &World) -> Self {
        let full = Self::full(world);
        Self { states_max: full.states_max.min(20_000), ..full }
    }
}

/// What to find examples of.
#[derive(Clone, Copy)]
pub(crate) struct Wanted {
    pub(crate) all: PropertySet,
    /// The properties whose violation makes the answer "broken".
    pub(crate) decisive: PropertySet,
    /// The properties for which the caller has an example of its own, in case none is found.
    pub(crate) known: PropertySet,
}

impl Wanted {
    /// Only these properties, all of which are decisive.
    pub(crate) fn only(decisive: PropertySet) -> Self {
        Self { all: decisive, decisive, known: PropertySet::EMPTY }
    }
}

pub(crate) struct Found {
    /// The untimed search.
    pub(crate) searched: Searched<ModelProperty>,
    pub(crate) discoveries: Vec<Discovery>,
    /// The properties that only paths violate which no times fit. These hold.
    pub(crate) ruled_out: PropertySet,
    /// The properties that have no example, and aren't ruled out.
    pub(crate) undecided: PropertySet,
    /// The undecided properties for which a higher limit on states wouldn't help.
    pub(crate) beyond_any_limit: PropertySet,
}

impl Found {
    /// The properties that have a discovery.
    pub(crate) fn confirmed(&self) -> PropertySet {
        self.discoveries.iter().map(|discovery| discovery.property).collect()
    }
}

/// While it searches, the world may track only the properties that still lack an example. Afterwards it tracks all again.
pub(crate) fn find(world: &mut World, wanted: Wanted, progress: &mut Progress) -> Found {
    let mut examples = Examples::new(wanted.all, world);
    let untimed = Search { wanted: wanted.all, states_max: world.rules.options.states_max };
    let searched = untimed.run(world, progress, |world, violated, path| {
        examples.try_path(world, violated, path, UNTIMED_TRIES)
    });

    let doubtful = (searched.violated & wanted.all) - examples.confirmed() - wanted.known;
    if !doubtful.is_empty() && searched.complete {
        let progress = &mut |states: u32| progress(states.saturating_add(searched.states));
        examples.settle(world, doubtful, wanted, progress);
    }
    world.track(PropertySet::all());

    let undecided = doubtful - examples.confirmed() - examples.ruled_out;
    Found {
        searched,
        ruled_out: examples.ruled_out,
        undecided,
        beyond_any_limit: undecided & examples.exhausted,
        discoveries: examples.discoveries,
    }
}

/// The examples that searches have found so far.
struct Examples {
    wanted: PropertySet,
    discoveries: Vec<Discovery>,
    /// How many paths were tried for each property.
    tries: LiteMap<ModelProperty, u32>,
    /// The properties for which a timed search has come to its end.
    exhausted: PropertySet,
    /// The exhausted properties that no timed path violates.
    ruled_out: PropertySet,
}

impl Examples {
    fn new(wanted: PropertySet, world: &mut World) -> Self {
        let examples = Self {
            wanted,
            discoveries: Vec::new(),
            tries: LiteMap::new(),
            exhausted: PropertySet::EMPTY,
            ruled_out: PropertySet::EMPTY,
        };
        examples.track_only_what_is_missing(world);
        examples
    }

    fn confirmed(&self) -> PropertySet {
        self.discoveries.iter().map(|discovery| discovery.property).collect()
    }

    /// A judge's memory is part of each state. So there are far fewer states once a property is no longer tracked.
    fn track_only_what_is_missing(&self, world: &mut World) {
        if world.rules.reductions.forget {
            world.track(self.wanted - self.confirmed());
        }
    }

    /// Tries a path as an example of each property that it violates. Returns the properties that need no further path.
    fn try_path(
        &mut self,
        world: &mut World,
        violated: PropertySet,
        path: &[Choice],
        tries_max: u32,
    ) -> PropertySet {
        let mut given_up = PropertySet::EMPTY;
        for property in violated.iter() {
            self.discoveries.extend(discover(world, property, path));

            let tries = self.tries.entry(property).or_default();
            *tries += 1;
            if *tries >= tries_max {
                given_up |= property;
            }
        }
        self.track_only_what_is_missing(world);
        self.confirmed() | given_up
    }

    /// Confirms or rules out as many doubtful properties as is worth the time.
    fn settle(
        &mut self,
        world: &mut World,
        doubtful: PropertySet,
        wanted: Wanted,
        progress: &mut Progress,
    ) {
        // If the answer still depends on some doubts, those get all the effort. Otherwise, every doubt gets a little.
        let is_broken = (self.confirmed() | wanted.known).intersects(wanted.decisive);
        let answer_depends = !is_broken && doubtful.intersects(wanted.decisive);
        let mut worth_more = doubtful & (wanted.decisive | PropertySet::harm());
        if answer_depends {
            self.search_timed(world, doubtful & wanted.decisive, Effort::full(world), progress);
            self.search_each_alone(world, worth_more - wanted.decisive, progress);
        } else {
            self.search_timed(world, doubtful, Effort::SLIGHT, progress);
            self.search_each_alone(world, worth_more, progress);
        }

        // A breadth-first search keeps one path to each state, so a path without a schedule can hide one that has one.
        worth_more -= self.confirmed() | self.ruled_out;
        for property in worth_more.iter() {
            self.discoveries.extend(simplest_with_schedule(world, property));
        }
    }

    /// Gives each of these properties that is still open a search of its own, which has fewer states because it tracks
    /// nothing else.
    fn search_each_alone(
        &mut self,
        world: &mut World,
        properties: PropertySet,
        progress: &mut Progress,
    ) {
        for property in (properties - self.confirmed() - self.exhausted).iter() {
            let mut alone = Self::new(property.into(), world);
            alone.search_timed(world, property.into(), Effort::for_harm(world), progress);
            self.discoveries.extend(alone.discoveries);
            self.exhausted |= alone.exhausted;
            self.ruled_out |= alone.ruled_out;
        }
    }

    fn search_timed(
        &mut self,
        world: &mut World,
        wanted: PropertySet,
        effort: Effort,
        progress: &mut Progress,
    ) {
        let search = Search { wanted, states_max: effort.states_max };
        let searched =
            search.run(&mut Timed::new(world, Pace::Any), progress, |timed, violated, path| {
                self.try_path(timed.world, violated, path, effort.tries_max)
            });
        if searched.complete {
            self.exhausted |= wanted;
            self.ruled_out |= wanted - searched.violated;
        }
    }
}

/// The path as a discovery of this property. `None` if the simulator doesn't confirm it.
fn discover(world: &mut World, property: ModelProperty, path: &[Choice]) -> Option<Discovery> {
    let example = if property == ModelProperty::Open {
        None
    } else {
        Some(confirmed_example(world, path, Pace::Any, |violated| violated.contains(property))?)
    };
    Some(Discovery { property, path: path.to_vec(), example })
}
