//! A question, from its author's file to the screen. Each kind has a module, with its fields and its grading.
//!
//! `Text` is [`Words`](crate::Words) while the site is built, and a `String` in a code block and on a page.
//! A page gets these types as JSON, and `web/loader/generated.d.ts` has them for scripts.

mod change;
mod check;
mod choice;
mod choose;
mod claim;
mod credit;
mod fix;
mod goal;
pub mod interview;
mod order;
mod quiz;
mod texts;

pub use change::{
    Change, ChangeKind, Controls, Drag, Dragged, Hint, Offer, SolutionFlaw, Suggestion, Version,
    axis_end, plan,
};
pub use check::{Problem, ProblemCode, all_right, check};
pub use choice::{Choice, refers_to_others};
pub use choose::{Choose, ChooseKind, ChooseOption, Key};
pub use claim::{Claim, ClaimOption};
pub use credit::{Credit, Credits};
pub use fix::Fix;
pub use goal::Goal;
pub use order::{Order, Step};
pub use quiz::{Answer, Kind, Question, Quiz};
pub use texts::TextRole;
