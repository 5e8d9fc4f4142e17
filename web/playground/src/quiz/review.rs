//! Spaced repetition: one card per misconception, which asks a different question each time.

use super::question::QuestionProps;
use crate::ui::cards::{self, Kept, load, now};
use fencelab_lesson::{Card, ItemView, in_turn};

/// Updates the card of the question's misconception. `option` is the id of the chosen one, if it has options.
/// Returns whether it could be saved.
pub fn answered(
    props: &QuestionProps,
    option: Option<&str>,
    is_right: bool,
    is_guess: bool,
) -> bool {
    let item = props.item();
    let is_missed = load(&item.misconception).is_some_and(|kept| !kept.is_known);
    // Only practice clears a miss: in a lesson, the explanation is right above the next question.
    if is_right && !props.data.review && is_missed {
        return true;
    }
    cards::answered(&item.misconception, &item.id, option, is_right, is_guess)
}

/// The questions that are due, in order: for each misconception, the one after the last question asked.
pub fn due(items: &[ItemView]) -> Vec<ItemView> {
    let mut beliefs: Vec<&str> = Vec::new();
    for item in items {
        if !beliefs.contains(&item.misconception.as_str()) {
            beliefs.push(&item.misconception);
        }
    }
    let kept: Vec<(&str, Kept)> =
        beliefs.into_iter().filter_map(|belief| Some((belief, load(belief)?))).collect();
    let cards: Vec<Card> = kept.iter().map(|(_, kept)| kept.card).collect();
    let turn = in_turn(&cards, now()).into_iter().filter_map(|place| kept.get(place));
    turn.filter_map(|(belief, kept)| next(items, belief, &kept.last).cloned()).collect()
}

fn next<'a>(items: &'a [ItemView], belief: &str, last: &str) -> Option<&'a ItemView> {
    let mut its = items.iter().filter(|item| item.misconception == belief);
    let first = its.clone().next();
    its.find(|item| item.id == last);
    its.next().or(first)
}
