//! Exercises: a timeline to change until it meets a goal.

mod controls;
mod exercise;
mod from_solution;
mod grade;
mod hint;
mod plan;
mod suggestions;
#[cfg(test)]
mod tests;

pub use controls::{Controls, Drag, Version, axis_end};
pub use exercise::{Change, ChangeKind};
pub use from_solution::SolutionFlaw;
pub use hint::Hint;
pub use plan::{Dragged, Offer, plan};
pub use suggestions::Suggestion;
