//! Tries every order of an answer: a design that keeps something from happening does so in all of them.

use crate::timeline::lines::lines;
use fencelab::{
    explore::{Explorer, Problem, Report},
    timeline::{
        ast::{FinalClaim, Property},
        parse,
    },
};
use std::ops::ControlFlow;

/// Why a claim such as `expect acknowledged-write-lost holds` isn't known to be true in every order.
pub enum Unproved {
    /// In some order, this happens.
    Happens(Property),
    /// Not all orders were tried, so this isn't ruled out. There's no report if the search couldn't start.
    Stopped(Property, Option<Box<Report>>),
}

impl Unproved {
    /// What the claim rules out.
    pub fn property(&self) -> Property {
        let (Self::Happens(property) | Self::Stopped(property, _)) = self;
        *property
    }
}

/// Whether a goal is to make something go wrong.
pub fn asks_for_harm(claim: &FinalClaim) -> bool {
    matches!(claim, FinalClaim::Violated(_) | FinalClaim::ViolatedAt(..))
}

/// Whether one of these claims says that something can't happen: `expect … holds`.
pub fn says_holds(claims: &[FinalClaim]) -> bool {
    claims.iter().any(|claim| matches!(claim, FinalClaim::Holds(_)))
}

/// What these claims rule out in every order.
pub fn properties_to_explore(claims: &[FinalClaim]) -> impl Iterator<Item = Property> + Clone {
    claims.iter().filter_map(|claim| match claim {
        // No store knows who holds the lock, so these claims are about one run.
        FinalClaim::Holds(Property::NonHolderWriteAccepted | Property::TwoBelieveTheyHold) => None,
        FinalClaim::Holds(property) => Some(*property),
        _ => None,
    })
}

/// Checks each `expect … holds` among these claims in every order of a timeline. `None` if all are true.
pub fn unproved(timeline: &str, claims: &[FinalClaim], explorer: Explorer) -> Option<Unproved> {
    let mut properties = properties_to_explore(claims);
    let first = properties.clone().next()?;
    let parsed = parse(&without_goals(timeline));
    let Some(report) = explorer.for_exercise().report(&parsed, &mut |_| ControlFlow::Continue(()))
    else {
        return Some(Unproved::Stopped(first, None));
    };
    let happens = |property: &Property| {
        let mut found = report.broken.iter().chain(&report.harm).chain(&report.possible);
        found.any(|finding| finding.problem == Problem::Property(*property))
    };
    match properties.find(happens) {
        Some(property) => Some(Unproved::Happens(property)),
        None if report.complete => None,
        None => Some(Unproved::Stopped(first, Some(Box::new(report)))),
    }
}

/// An `always` or `finally` line that's missed in another order would end the search early, and an `allow` line
/// could hide what the exercise asks about.
fn without_goals(timeline: &str) -> String {
    let dropped = parse(timeline).timeline.goal_and_allow_lines();
    let mut text = String::new();
    for line in lines(timeline) {
        if !dropped.contains(&line.number) {
            text.extend([&line.text, "\n"]);
        }
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;
    use fencelab::explore::Options;

    #[test]
    fn a_claim_about_a_watchdog_is_explored_and_one_that_is_too_large_is_unproved() {
        let text =
            "lock L\n0s A acquire\n0s A work 20s renewing every 3s\n11s B acquire\n11s B work 5s";
        let found = |property, states_max| {
            let explorer = Explorer::new(Options { states_max, ..Options::default() });
            unproved(text, &[FinalClaim::Holds(property)], explorer)
        };
        assert!(matches!(found(Property::JobRanTwice, 1_000), Some(Unproved::Happens(_))));
        assert!(found(Property::Oversold, 1_000).is_none());
        assert!(matches!(found(Property::Oversold, 3), Some(Unproved::Stopped(..))));
    }
}
