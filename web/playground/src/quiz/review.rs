//! Spaced repetition: one card per misconception, which asks a different question each time.

use super::question::QuestionProps;
use crate::ui::storage;
use fencelab_lesson::{Card, ItemView, Sure, in_turn, review};

/// The saved card of a misconception, with the id of its last question.
struct Kept {
    card: Card,
    last: String,
    /// Whether the reader has been right, and not by a guess, since the last wrong answer.
    is_known: bool,
}

/// The storage key of a card. The page's script reads cards, too (web/loader/kept.ts).
fn key(belief: &str) -> String {
    ["fencelab:1:card:", belief].concat()
}

fn load(belief: &str) -> Option<Kept> {
    let kept = storage::load(&key(belief))?;
    let mut parts = kept.split('\t');
    let mut number = || parts.next()?.parse::<u32>().ok();
    let (due, step, wrong) = (number()?, number()?, number()?);
    let step = u8::try_from(step).ok()?;
    let last = parts.next()?.to_owned();
    // Cards of earlier releases lack this field. Only knowing takes a card up a step.
    let is_known = step > 0 || parts.next() == Some("1");
    Some(Kept { card: Card { step, due, sure_and_wrong: wrong == 1 }, last, is_known })
}

/// Updates the card of the question's misconception. Returns whether it could be saved.
pub fn answered(props: &QuestionProps, is_right: bool, sure: Sure) -> bool {
    let item = props.item();
    let before = load(&item.misconception);
    // Only practice clears a miss: in a lesson, the explanation is right above the next question.
    if is_right && !props.data.review && before.as_ref().is_some_and(|it| !it.is_known) {
        return true;
    }
    let is_known =
        is_right && (sure != Sure::Guess || before.as_ref().is_some_and(|it| it.is_known));
    let card = review(before.map(|kept| kept.card), is_right, sure, now());
    let Card { due, step, sure_and_wrong } = card;
    let kept =
        format!("{due}\t{step}\t{}\t{}\t{}", u8::from(sure_and_wrong), item.id, u8::from(is_known));
    storage::save(&key(&item.misconception), &kept)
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

/// Minutes since 1970.
fn now() -> u32 {
    let minutes = js_sys::Date::now() / 60_000.0;
    // If the clock is set to before 1970, everything is due.
    if minutes < 0.0 {
        0
    } else {
        crate::draw::layout::rounded(minutes).try_into().unwrap_or(u32::MAX)
    }
}
