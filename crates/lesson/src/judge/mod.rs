//! The one judge: does this text meet the goals, and is it still the exercise's story?
//!
//! Exercises, tasks, levels, fixes and homework differ only in their lists of [`rules`].

mod case;
mod exercise;
mod goals;
mod grade;
mod lease;
mod results;
mod rule;
pub mod rules;
mod scene;
mod start;
mod step;
mod takeover;
mod trouble;
mod unlocked;
mod wording;
mod work;

pub use exercise::Exercise;
pub use grade::{Departure, Evidence, Grade, Limit, Reason};
pub use rule::{Rule, judge};
pub use start::{ANSWER_STATES_MAX, LevelGoal, Start};
