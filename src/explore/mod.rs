//! Tries every order of events of a scenario, not just one run.
//!
//! Each client's steps keep their order, and their times are ignored. Everything else is open: who
//! goes next, how long a pause lasts (so a lease can expire at any point), and when messages arrive.
//! The simulator runs each step, so its rules are the only ones. An order in which something goes wrong
//! is written as a timeline and given to the simulator, whose verdict is the one that counts.

mod arrive;
mod candidates;
mod fix;
mod found;
mod from_read;
mod intern;
mod layer;
mod memo;
mod moves;
mod near;
mod notes;
mod options;
mod outlook;
mod own;
mod policies;
mod program;
mod relax;
mod schedule;
mod search;
mod state;
mod step;
mod times;
mod unsupported;

pub use fix::{Fix, fix};
pub use from_read::from_read;
pub use options::Options;
#[doc(hidden)]
pub use own::own_order;
pub use policies::{OfPolicy, policies};
pub use unsupported::{Unsupported, What};

use crate::{
    run::run,
    store::Policy,
    timeline::{
        Parsed,
        ast::{Property, StoreSpec, Timeline},
        parse,
    },
};
use moves::{Move, Moves};
use program::Program;
use relax::relax;
use search::Search;
use state::State;
use std::ops::ControlFlow;

/// The answer to "Can it still go wrong?"
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "serde", serde(rename_all = "kebab-case"))]
pub enum Answer {
    /// Yes: there's an example.
    Broken,
    /// No, in no order, as long as the assumptions hold.
    Safe,
    /// Nothing was found before the limit was reached. This proves nothing.
    Stopped,
    /// No write was ever late, so nothing could go wrong, with or without a fence.
    NothingToBreak,
}

/// An order in which a property is violated.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Example {
    /// The property.
    pub property: Property,
    /// The order, as a timeline.
    pub text: String,
}

/// The order that works and differs least from an example.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "serde", serde(rename_all = "camelCase"))]
pub struct Near {
    /// The order, as a timeline.
    pub text: String,
    /// The step that differs, without its times.
    pub step: String,
    /// It happens earlier than in the example. Otherwise, it happens later.
    pub is_earlier: bool,
}

/// What came of exploring a scenario.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Explored {
    /// The answer.
    pub answer: Answer,
    /// Number of orders that were tried. The highest number stands for itself and all above it.
    pub orders: u64,
    /// Number of different states that occurred.
    pub states: u32,
    /// A shortest example for each property that can be violated, the worst one first.
    pub broken: Vec<Example>,
    /// Next to the first of them, an order that works.
    pub near: Option<Near>,
    /// The same for what no store can prevent.
    pub possible: Vec<Example>,
    /// Everything was tried. If not, more may go wrong than was found.
    pub complete: bool,
    /// What was assumed: what was asked for, unless the timeline itself does otherwise.
    pub options: Options,
}

/// Whether these stores should prevent this. No store knows who holds the lock, or who believes so. One that compares
/// what was read doesn't look at tokens: a late write that lost nothing is fine there, and so is a holder that has to
/// read again.
fn is_preventable(property: Property, timeline: &Timeline) -> bool {
    let compares =
        |store: &StoreSpec| matches!(store.policy.value, Policy::Version | Policy::Content);
    match property {
        Property::NonHolderWriteAccepted | Property::TwoBelieveTheyHold => false,
        Property::TokensRegressed | Property::RightfulHolderRefused => {
            !timeline.stores.iter().all(compares)
        }
        _ => true,
    }
}

/// Tries every order of a timeline without errors. `progress` is called with the number of states so
/// far, and can stop the search.
///
/// # Errors
/// The lines that the explorer can't handle.
pub fn explore(
    parsed: &Parsed,
    options: Options,
    progress: &mut dyn FnMut(u32) -> ControlFlow<()>,
) -> Result<Explored, Vec<Unsupported>> {
    let own = run(&parsed.timeline);
    let options = relax(options, &own, &parsed.timeline);
    let program = Program::new(parsed, &own, options)?;
    let (mut moves, start) = Moves::new(&program, options);
    let search = Search::new(&mut moves, start, options, progress);
    let Search { orders, states, mut ways, is_tested, mut is_cut } = search;
    ways.sort_by_key(|(property, _)| Property::ALL.iter().position(|it| it == property));
    let (mut broken, mut possible, mut near) = (Vec::new(), Vec::new(), None);
    for (property, way) in ways {
        let text = schedule::timeline(&mut moves, start, &way, options);
        let is_so = |text: &String| violated(text).any(|it| it == property);
        debug_assert!(text.as_ref().is_none_or(is_so), "{property}: {way:?} in {}", parsed.text());
        match text.filter(is_so) {
            Some(text) if is_preventable(property, &parsed.timeline) => {
                if broken.is_empty() {
                    near = works_nearby(&mut moves, start, &way, options);
                }
                broken.push(Example { property, text });
            }
            Some(text) => possible.push(Example { property, text }),
            // Without an example there's no telling.
            None => is_cut = true,
        }
    }
    // The timeline's own run is one of the orders, whatever the search has made of it.
    for property in violated(parsed.text()) {
        if broken.iter().chain(&possible).all(|it| it.property != property) {
            let is_harm = own.outcome.impact() == crate::verdict::Impact::Harm
                && is_preventable(property, &parsed.timeline);
            let list = if is_harm { &mut broken } else { &mut possible };
            list.push(Example { property, text: parsed.text().to_owned() });
        }
    }
    let answer = match () {
        () if !broken.is_empty() => Answer::Broken,
        () if is_cut => Answer::Stopped,
        () if !is_tested => Answer::NothingToBreak,
        () => Answer::Safe,
    };
    let complete = !is_cut;
    Ok(Explored { answer, orders, states, broken, near, possible, complete, options })
}

fn works_nearby(moves: &mut Moves, start: State, way: &[Move], options: Options) -> Option<Near> {
    let near::Near { way, step, is_earlier } = near::near(moves, start, way)?;
    let text = schedule::timeline(moves, start, &way, options)?;
    let step = moves.program.steps[step].text.clone();
    let is_wrong = |property| is_preventable(property, &moves.program.timeline);
    let works = !violated(&text).any(is_wrong);
    works.then_some(Near { text, step, is_earlier })
}

/// The properties that the simulator finds violated when it runs this timeline.
fn violated(text: &str) -> impl Iterator<Item = Property> {
    let verdicts = run(&parse(text).timeline).verdicts;
    verdicts.into_iter().filter(|verdict| !verdict.holds()).map(|verdict| verdict.property)
}
