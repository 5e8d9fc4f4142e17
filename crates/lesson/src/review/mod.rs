//! What follows an answer: its feedback, the reader's cards, and the questions that come back.

mod feedback;
mod ladder;
mod memory;
mod next;
mod topic;

pub use feedback::{BeliefView, FigureData, FigureView, ListedTopic, Section};
pub use ladder::DAYS_MAX;
pub use memory::{CheckedAnswer, Memory};
pub use topic::TopicView;
