//! Compares the state machines with a second, deliberately naive model for every short sequence of calls.
//!
//! The naive models only keep a journal of what happened, and answer each question by reading it from the start.
//! They share no code with the state machines, and are slow. The test tries every sequence of calls up to the
//! stated length, and checks the number of calls compared, so that a skipped model is noticed. Jobs aren't a machine:
//! random timelines are compared with their model.

mod ask;
mod job;
mod lock;
mod nodes;
mod renewing;
mod store;

/// Calls every sequence of `depth` elements of `alphabet`, depth first, and counts the steps. Each step
/// works on its own copy of the state.
fn exhaust<S: Clone, C: Copy>(
    state: &S,
    alphabet: &[C],
    depth: u32,
    step: &impl Fn(&mut S, C),
) -> u64 {
    let Some(rest) = depth.checked_sub(1) else { return 0 };
    let mut steps = 0;
    for call in alphabet {
        let mut next = state.clone();
        step(&mut next, *call);
        steps += 1 + exhaust(&next, alphabet, rest, step);
    }
    steps
}
