//! Turns a draft into a question, and proves its key and its fix.

mod doubts;
mod prover;
mod question;

pub use prover::Prover;
pub use question::{PlacedQuestion, question};
