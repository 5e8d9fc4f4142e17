//! What the generator and the pages both know about a lesson: its questions and levels, how answers are graded, and
//! what is stored about a reader. Each folder may use only those that come before it in docs/ARCHITECTURE.md.

mod check;
mod controls;
pub mod grader;
mod hint;
pub mod level;
pub mod question;
mod quiz;
pub mod record;
pub mod review;
pub mod sql;
mod text;
mod timeline;
mod view;

pub use check::{Problem, ProblemCode, check};
pub use controls::{Controls, Drag, Dragged, Offer, Version, axis_end, plan};
pub use grader::{Goal, Grade, Objection};
pub use hint::Hint;
pub use quiz::{
    Change, ChangeKind, Choice, ChooseKind, Claim, Item, MARKED_RIGHT, Order, Proof, Quiz, Step,
    Task,
};
pub use text::{ColouredLine, Colours, Words, code_spans, comment_start, phrases};
pub use timeline::{
    case::{WrongStep, step_events},
    denied::denied_writes,
    expect::{ClaimError, holds},
    fact::{fact, handle},
    lines::{lines_changed, meanings},
    names::{has_name, rename},
    setting::has_tokens,
};
pub use view::{ChoiceView, ClaimView, ItemView, Kind, QuizView, StepView};
