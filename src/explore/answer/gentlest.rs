//! Finds the example that needs the least bad luck. A long pause breaks most designs, so an example with one says little
//! about the reader's own bug.

use super::denial::ignored_denial;
use crate::explore::{
    example::{Discovery, Wanted, find, near, simplest},
    findings::{Caveat, Near},
    model::{ModelProperty, PropertySet, Rules, World},
    scenario::Options,
    search::Progress,
    timed::Pace,
};

/// A search under gentler assumptions stops after this many states. It can add an example, but never rules one out.
const STATES_MAX: u32 = 50_000;

#[derive(Default)]
pub(super) struct Gentlest {
    pub(super) discovery: Option<Discovery>,
    /// For a timeline: an order next to that discovery that works.
    pub(super) near: Option<Near>,
    pub(super) ignored_denial: Option<Caveat>,
    /// With short pauses, every order was tried, and none violates a decisive property or gets an answer that the text
    /// leaves open.
    pub(super) holds_with_short_pauses: bool,
}

impl Gentlest {
    /// The discovery's property, or nothing.
    pub(super) fn property(&self) -> PropertySet {
        self.discovery.iter().map(|discovery| discovery.property).collect()
    }
}

/// `discoveries` are all that a search of this world has made.
pub(super) fn find_gentlest(
    world: &mut World,
    discoveries: &[Discovery],
    decisive: PropertySet,
    progress: &mut Progress,
) -> Gentlest {
    let asked = world.rules.options;

    let only_faults = Options { short_pauses: true, clocks_agree: true, ..asked };
    let no_bad_luck = Options { faults: 0, ..only_faults };
    let only_long_pauses = Options { faults: 0, ..asked };

    // If no faults or no long pauses were asked for, some of these are the same. What was asked for comes last.
    let mut stages = vec![no_bad_luck, only_faults, only_long_pauses];
    stages.retain(|options| *options != asked);
    stages.dedup();

    let mut holds_with_short_pauses = false;
    for options in stages {
        let limited = Options { states_max: options.states_max.min(STATES_MAX), ..options };
        let mut gentler = World::new(Rules { options: limited, ..world.rules });
        let wanted = Wanted { all: decisive | ModelProperty::Open, ..Wanted::only(decisive) };
        let found = find(&mut gentler, wanted, progress);
        // If clocks may differ, this stage has also ruled out their jumps, so it says nothing about pauses alone.
        if options == only_faults && asked.clocks_agree {
            holds_with_short_pauses = found.searched.complete
                && found.discoveries.is_empty()
                && found.undecided.is_empty();
        }

        // With short pauses, an example writes no pauses, so it couldn't show a long one as such.
        let slowest = if options.leases_outlast_pauses() { Pace::Brief } else { Pace::Any };
        if let Some(best) = best(&mut gentler, &found.discoveries, decisive, slowest) {
            return Gentlest { holds_with_short_pauses, ..explained(&mut gentler, best, asked) };
        }
    }

    let best = best(world, discoveries, decisive, Pace::Any);
    let gentlest = best.map(|best| explained(world, best, asked)).unwrap_or_default();
    Gentlest { holds_with_short_pauses, ..gentlest }
}

/// Of the decisive discoveries at the strictest pace, the worst one, told as simply as possible.
fn best(
    world: &mut World,
    discoveries: &[Discovery],
    decisive: PropertySet,
    slowest: Pace,
) -> Option<Discovery> {
    // This reduction puts steps that can't matter into a path. It stays off, since the world is only used for examples now.
    world.rules.reductions.futile_first = false;
    let mut worst_first: Vec<&Discovery> =
        discoveries.iter().filter(|discovery| decisive.contains(discovery.property)).collect();
    worst_first.sort_by_key(|discovery| discovery.property);

    for pace in slowest.and_stricter(world) {
        for &discovery in &worst_first {
            if let Some(simplest) = simplest(world, discovery.property, pace) {
                return Some(simplest);
            }
            if discovery.example.as_ref().is_some_and(|example| example.pace <= pace) {
                return Some(discovery.clone());
            }
        }
    }
    None
}

/// Adds what helps to understand a discovery. That takes the world in which its path was found.
fn explained(world: &mut World, discovery: Discovery, asked: Options) -> Gentlest {
    let ignored_denial = ignored_denial(world, &discovery.path);
    let is_timeline = !world.rules.scenario.is_program;
    let near = if is_timeline { near(world, &discovery, asked) } else { None };
    Gentlest { discovery: Some(discovery), near, ignored_denial, holds_with_short_pauses: false }
}
