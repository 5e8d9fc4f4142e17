//! Lessons as data: quizzes whose answers are checked by running them, and numbers that prose takes
//! from a run.

mod case;
pub mod challenge;
mod check;
mod claim;
mod colours;
mod comment;
pub mod connections;
mod controls;
mod denied;
mod fact;
pub mod feedback;
pub mod grader;
mod hint;
pub mod interview;
pub mod level;
mod lines;
pub mod memory;
mod names;
mod phrases;
mod quiz;
mod review;
mod setting;
mod view;
mod words;

pub use case::{WrongStep, step_events};
pub use check::{Problem, ProblemCode, check};
pub use claim::{ClaimError, holds};
pub use colours::{ColouredLine, Colours};
pub use comment::comment_start;
pub use controls::{Controls, Drag, Dragged, Offer, Version, axis_end, plan};
pub use denied::denied_writes;
pub use fact::{fact, handle};
pub use grader::{Goal, Grade, Objection};
pub use hint::Hint;
pub use lines::{lines_changed, meanings};
pub use names::{has_name, rename};
pub use phrases::phrases;
pub use quiz::{
    Change, ChangeKind, Choice, ChooseKind, Claim, Item, MARKED_RIGHT, Order, Proof, Quiz, Step,
    Task,
};
pub use review::{Card, DAYS_MAX};
pub use setting::has_tokens;
pub use view::{ChoiceView, ClaimView, ItemView, Kind, QuizView, StepView};
pub use words::{Words, code_spans};
