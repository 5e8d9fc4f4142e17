//! Connects a quiz to the reader's cards. The rules are in [`fencelab_lesson::memory`].

use super::question_props::QuestionProps;
use crate::ui::storage::memory;
use fencelab_lesson::{
    ItemView,
    review::{CheckedAnswer, TopicView},
};

/// Updates the cards after a checked answer or guess. `option` is the id of the chosen one, if there is one.
/// Returns whether they could be saved.
pub fn answered(
    props: &QuestionProps,
    option: Option<&str>,
    is_right: bool,
    is_guess: bool,
) -> bool {
    let answer = CheckedAnswer {
        item: props.item(),
        option,
        is_right,
        is_lucky: is_guess,
        is_in_review: props.data.is_review(),
    };
    memory().answered(answer, &props.data.topics)
}

/// The questions for this round of practice or, without one, those that are due.
pub fn questions(items: &[ItemView], topics: &[TopicView], round: Option<usize>) -> Vec<ItemView> {
    let chosen = match round {
        Some(round) => memory().practice(items, topics, round),
        None => memory().due(items, topics),
    };
    chosen.into_iter().cloned().collect()
}
