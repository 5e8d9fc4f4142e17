//! The ways in which a page asks questions: a lesson's quiz, the self-test and the review.

mod list;
mod result;
mod review;
mod self_test;
mod site;
mod words;

pub use list::{LessonQuiz, QuestionList};
pub use review::Review;
pub use self_test::SelfTest;
pub use site::announce_from;
