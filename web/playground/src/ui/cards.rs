//! Stores the review cards: one for each misconception.

use crate::ui::storage;
use fencelab_lesson::{Card, review};

/// The saved card of a misconception, with the id of its last question.
pub struct Kept {
    pub card: Card,
    pub last: String,
    /// Whether the reader has been right, and not by a guess, since the last wrong answer.
    pub is_known: bool,
    /// The wrong option that the reader chose last, or the point that an interview answer left out.
    pub mistake: Option<String>,
}

/// The storage key of a card. The page's script reads cards, too (web/loader/page/kept.ts).
fn key(belief: &str) -> String {
    ["fencelab:1:card:", belief].concat()
}

pub fn load(belief: &str) -> Option<Kept> {
    let kept = storage::load(&key(belief))?;
    let mut parts = kept.split('\t');
    let mut number = || parts.next()?.parse::<u32>().ok();
    let (due, step, wrong) = (number()?, number()?, number()?);
    let step = u8::try_from(step).ok()?;
    let last = parts.next()?.to_owned();
    // Cards of earlier releases lack this field. Only knowing takes a card up a step.
    let is_known = parts.next() == Some("1") || step > 0;
    let mistake = parts.next().map(str::to_owned);
    Some(Kept { card: Card { step, due, sure_and_wrong: wrong == 1 }, last, is_known, mistake })
}

/// Moves a card after an answer to the question `last`. `option` is the id of the chosen one, if there was a choice,
/// or names the point that an interview answer left out. Returns whether it could be saved.
pub fn answered(
    belief: &str,
    last: &str,
    option: Option<&str>,
    is_right: bool,
    is_guess: bool,
) -> bool {
    let before = load(belief);
    let is_known = is_right && (!is_guess || before.as_ref().is_some_and(|kept| kept.is_known));
    let card = review(before.map(|kept| kept.card), is_right, is_guess, now());
    let Card { due, step, sure_and_wrong } = card;
    let mut kept =
        format!("{due}\t{step}\t{}\t{last}\t{}", u8::from(sure_and_wrong), u8::from(is_known));
    // The review page names a belief only after an option that states it.
    if let Some(option) = option.filter(|_| !is_right) {
        kept = format!("{kept}\t{option}");
    }
    storage::save(&key(belief), &kept)
}

/// Minutes since 1970.
#[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "the cast saturates")]
pub fn now() -> u32 {
    // If the clock is set to before 1970, this is 0, and everything is due.
    (js_sys::Date::now() / 60_000.0).round() as u32
}
