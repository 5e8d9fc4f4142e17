//! Lessons as data: quizzes whose answers are checked by running them, and numbers that prose takes
//! from a run.

pub mod challenge;
mod check;
mod colours;
mod comment;
mod controls;
mod denied;
mod fact;
mod grade;
mod hint;
pub mod interview;
pub mod level;
mod lines;
mod objection;
mod phrases;
mod quiz;
mod review;
mod setting;
mod view;
mod words;

pub use check::{Problem, ProblemCode, check};
pub use colours::{ColouredLine, Colours};
pub use comment::comment_start;
pub use controls::{Controls, Drag, Dragged, Offer, Version, axis_end, plan};
pub use denied::denied_writes;
pub use fact::{fact, handle};
pub use grade::{ClaimError, Goal, Grade, holds};
pub use hint::Hint;
pub use lines::lines_changed;
pub use objection::Objection;
pub use phrases::phrases;
pub use quiz::{
    Change, ChangeKind, Choice, ChooseKind, Item, MARKED_RIGHT, Order, Quiz, Step, Task,
};
pub use review::{Card, DAYS_MAX, in_turn, review};
pub use setting::has_tokens;
pub use view::{ChoiceView, ItemView, Kind, QuizView, StepView};
pub use words::{Words, code_spans};
