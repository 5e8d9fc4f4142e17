//! A quiz as one code block of Markdown. [`read`] turns it into questions, and runs their proofs. The element, the
//! Markdown plugins, `fencelab check` and the site's generator all call that.

mod beliefs;
mod draft;
pub mod limits;
mod markdown;
mod mistake;
pub mod page;
pub mod proof;
mod question;
mod quiz;
#[cfg(test)]
mod tests;

pub use beliefs::course_beliefs;
pub use mistake::{Mistake, MistakeKind};
pub use question::PlacedQuestion;
pub use quiz::{QuizBlock, read, read_for_lesson};
