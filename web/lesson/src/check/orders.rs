//! Tries every order of an answer: a design that keeps something from happening does so in all of them.

use super::ProblemCode;
use crate::words::Words;
use fencelab::{
    explore::{Options, Problem, report},
    timeline::{
        ast::{FinalClaim, Property},
        parse,
    },
    wording::{self, Lang},
};
use std::ops::ControlFlow;

/// What an answer prevents according to a claim (`expect acknowledged-write-lost holds`), although it happens in another
/// order, or although not all orders could be tried.
pub fn unproved(timeline: &str, claim: &str, options: Options) -> Option<(ProblemCode, Words)> {
    let parsed = parse(&[timeline.trim_end(), "\n", claim.trim()].concat());
    let claims = parsed.timeline.expects.iter().filter_map(|it| match it.kind {
        // No store knows who holds the lock, so these claims are about one run.
        FinalClaim::Holds(Property::NonHolderWriteAccepted | Property::TwoBelieveTheyHold) => None,
        FinalClaim::Holds(property) => Some(property),
        _ => None,
    });
    let first = claims.clone().next()?;
    let report = report(&parsed, options, &mut |_| ControlFlow::Continue(()));
    let happens = |property: &Property| {
        let mut all =
            report.iter().flat_map(|it| it.broken.iter().chain(&it.harm).chain(&it.possible));
        all.any(|it| it.problem == Problem::Property(*property))
    };
    let (code, property) = match claims.clone().find(happens) {
        Some(property) => (ProblemCode::InOneOrderOnly, property),
        None if report.is_some_and(|it| it.complete) => return None,
        None => (ProblemCode::Unexplored, first),
    };
    let words = |lang| wording::property(property, lang).to_owned();
    Some((code, Words { zh: words(Lang::Zh), en: words(Lang::En) }))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_claim_about_a_watchdog_is_explored_and_one_that_is_too_large_fails() {
        let text =
            "lock L\n0s A acquire\n0s A work 20s renewing every 3s\n11s B acquire\n11s B work 5s";
        let code = |claim, states_max| {
            unproved(text, claim, Options { states_max, ..Options::default() }).map(|it| it.0)
        };
        assert_eq!(code("expect job-ran-twice holds", 1_000), Some(ProblemCode::InOneOrderOnly));
        assert_eq!(code("expect oversold holds", 1_000), None);
        assert_eq!(code("expect oversold holds", 3), Some(ProblemCode::Unexplored));
    }
}
