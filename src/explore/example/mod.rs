//! Finds the paths that violate a property, and turns them into timelines.
//!
//! A path of the model has no times: "A acquires, the lease expires, B acquires, B writes, A writes". It becomes a
//! timeline in five steps:
//!
//! 1. `Transition::all` replays it. Each transition of the `path` knows its events, and the timer that it ends.
//! 2. `schedule` asks how far apart any two transitions have to be: the expiry comes 10 s after the grant. `timer_bounds`
//!    adds what leases, jobs and waits require, and `constraints` finds the earliest times that satisfy it all.
//! 3. `pauses` explains the waiting in that schedule: A has to be paused, or it would have written before the expiry.
//! 4. `lines` writes the pauses and each transition's line, and `statements` gives each line its delays.
//! 5. `confirm` has the simulator run that text. It's an [`Example`] only if the run shows what the path does. If not,
//!    `confirm` repeats steps 2 to 4 in another way, such as with less spacing or another `timing`.
//!
//! Before an example is shown, `goals` makes the text's goals fit it.
//!
//! The model gives each step a line of its own. So in a transition's events and tasks, `line` is the index of a step.
//!
//! Three searches choose the paths. `find` takes the shortest that makes an example, `simplest` the one that is easiest
//! to follow by the measure of `cost`, and `near` one that differs from an example in one step, and works.

mod confirm;
mod constraints;
mod cost;
mod discovery;
mod find;
mod goals;
mod lines;
mod near;
mod path;
mod pauses;
mod schedule;
mod simplest;
mod statements;
mod timer_bounds;
mod timing;

pub(super) use confirm::{Example, confirmed_example};
pub(super) use discovery::Discovery;
pub(super) use find::{Found, Wanted, find};
pub(super) use goals::{with_finished_goals, with_missed_goal};
pub(super) use near::near;
pub(super) use simplest::simplest;
