//! What has gone wrong by the end of a reader's order, as a sentence.

use super::state::{State, named};
use fencelab::{Headline, timeline::parse, verdict::Impact, wording};

pub fn missed_goal(state: &State) -> Option<String> {
    let parsed = parse(&state.timeline.as_ref()?.0);
    let run = fencelab::run(&parsed.timeline);
    let missed = run.missed_goals.iter().find(|missed| !missed.goal.always)?;
    let cast = named(state, &parsed.timeline.cast);
    Some(wording::missed_goal(&missed.goal, missed.value, &cast, state.data.lang))
}

/// Harm that the level doesn't ask for, such as a holder whose write is rejected.
pub fn other_harm(state: &State) -> Option<String> {
    let parsed = parse(&state.timeline.as_ref()?.0);
    let headline = Headline::of(&parsed, &fencelab::run(&parsed.timeline));
    let cast = named(state, &parsed.timeline.cast);
    (headline.impact() == Impact::Harm)
        .then(|| wording::headline(&headline, &cast, state.data.lang))
}
