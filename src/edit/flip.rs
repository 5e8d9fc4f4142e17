//! Flip points: the exact values of a number at which the outcome of a run changes.

use crate::{
    Run,
    edit::drag::{Followers, Handle},
    run::without_expectations,
    time::Ms,
    timeline::grammar::{Parsed, parse_as_typed},
    verdict::Outcome,
};
use std::cell::{Cell, RefCell};

/// A value at which the outcome changes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Flip {
    /// The first value that has the new outcome.
    pub value: Ms,
    /// Its position on the time axis.
    pub at: Ms,
    /// The outcome just below it.
    pub before: Outcome,
    /// The outcome from this value on.
    pub after: Outcome,
}

/// Number of evenly spaced values to try, besides those suggested by events.
const GRID: u32 = 16;

/// Maximum number of values to try before narrowing down.
const TRIES_MAX: usize = 96;
/// Maximum total cost of these tries. Long timelines get fewer tries.
const TRIES_COST_MAX: usize = 10_000;
/// Maximum cost of the whole search. Changes not narrowed down by then aren't listed.
const COST_MAX: usize = 100_000;
/// Parsing this many bytes costs as much as one event.
const BYTES_AN_EVENT: usize = 16;

/// The flip points of one drag handle between its limits, in order.
///
/// The outcome changes where two events swap places. So the search first tries the values that put
/// the handle at an event of this run. Then it halves the gap between any two neighbours with
/// different outcomes, down to one millisecond. It misses a change that reverts between two values
/// with the same outcome: every flip point listed is exact, but the list may be incomplete.
///
/// `followers` are the lines that the handle takes along.
#[must_use]
pub fn flips(parsed: &Parsed, run: &Run, handle: &Handle, followers: &Followers) -> Vec<Flip> {
    let text = parsed.text();
    // Parsing takes longer than running.
    let retimed = RefCell::new(parsed.timeline.clone());
    let outcome = |value: Ms| {
        let timeline = &mut *retimed.borrow_mut();
        if handle.retime(timeline, value).is_some() {
            followers.retime(timeline, value);
            return without_expectations(timeline).outcome;
        }
        let edited = followers.edit(parsed, handle, value).apply(text);
        let mut reparsed = parse_as_typed(&edited).timeline;
        // A time doesn't change this list, and the caller may have emptied it.
        reparsed.no_effect.clone_from(&timeline.no_effect);
        without_expectations(&reparsed).outcome
    };
    outcome_flips(parsed, run, handle, &outcome)
}

/// The flip points of a handle, given the outcome of each value.
pub(super) fn outcome_flips(
    parsed: &Parsed,
    run: &Run,
    handle: &Handle,
    outcome: &dyn Fn(Ms) -> Outcome,
) -> Vec<Flip> {
    let cost = run.events.len() + parsed.text().len() / BYTES_AN_EVENT;
    let tries = (TRIES_COST_MAX / cost.max(1)).min(TRIES_MAX);
    let values = candidates(run, handle, tries);
    let left = Cell::new((COST_MAX / cost.max(1)).saturating_sub(values.len()));
    let tried: Vec<(Ms, Outcome)> =
        values.into_iter().map(|value| (value, outcome(value))).collect();
    let outcome = |value: Ms| {
        left.set(left.get().checked_sub(1)?);
        Some(outcome(value))
    };
    let mut found = Vec::new();
    for pair in tried.windows(2) {
        if let [low, high] = *pair {
            narrow(&outcome, low, high, &mut found);
        }
    }
    let flip =
        |(value, before, after)| Flip { value, at: handle.anchor.plus(value), before, after };
    found.into_iter().map(flip).collect()
}

fn candidates(run: &Run, handle: &Handle, tries: usize) -> Vec<Ms> {
    let (min, max) = (handle.min, handle.max);
    let grid = GRID.min(u32::try_from(tries).unwrap_or(GRID)).max(1);
    let mut values: Vec<Ms> = (0..=grid).map(|n| Ms(min.0 + (max.0 - min.0) / grid * n)).collect();
    values.extend([min, max, handle.value]);
    let mut tried = None;
    for event in &run.events {
        if values.len() >= tries {
            break;
        }
        // Events at the same time suggest the same values.
        if tried.replace(event.at) != Some(event.at) {
            let value = event.at.minus(handle.anchor);
            values.extend([value.minus(Ms(1)), value, value.plus(Ms(1))]);
        }
    }
    values.retain(|value| (min..=max).contains(value));
    values.sort_unstable();
    values.dedup();
    values
}

/// Finds the changes between two values with different outcomes by bisection, until `outcome` runs
/// out of budget.
fn narrow(
    outcome: &impl Fn(Ms) -> Option<Outcome>,
    low: (Ms, Outcome),
    high: (Ms, Outcome),
    found: &mut Vec<(Ms, Outcome, Outcome)>,
) {
    if low.1 == high.1 {
        return;
    }
    if high.0.0 - low.0.0 <= 1 {
        found.push((high.0, low.1, high.1));
        return;
    }
    let middle = Ms(low.0.0 + (high.0.0 - low.0.0) / 2);
    let Some(at_middle) = outcome(middle) else { return };
    let middle = (middle, at_middle);
    narrow(outcome, low, middle, found);
    narrow(outcome, middle, high, found);
}
