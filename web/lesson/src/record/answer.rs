//! The answer to a question: what was given, a tab, and the reader's confidence.

use super::{Store, key};

/// The confidence of a guess. Earlier releases also stored 1 and 2, for answers that were none.
const GUESS: &str = "0";

/// An answer that was checked. It has ids, so that a question can be reordered and reworded.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct StoredAnswer {
    /// The id of an option, the ids of steps with spaces between them, or a timeline. Empty for "I don't know".
    pub given: String,
    /// Whether the reader has said that it's a guess.
    pub is_guess: bool,
}

impl StoredAnswer {
    /// `None` if the question isn't answered.
    pub fn load(store: &impl Store, lesson: &str, question: &str) -> Option<Self> {
        let text = store.load(&key::answer(lesson, question))?;
        // A timeline may have tabs of its own.
        let (given, confidence) = text.rsplit_once('\t').unwrap_or((&text, ""));
        Some(Self { given: given.to_owned(), is_guess: confidence == GUESS })
    }

    /// Returns whether that worked.
    pub fn save(&self, store: &impl Store, lesson: &str, question: &str) -> bool {
        let confidence = if self.is_guess { GUESS } else { "" };
        store.save(&key::answer(lesson, question), &format!("{}\t{confidence}", self.given))
    }

    /// Makes a question unanswered.
    pub fn forget(store: &impl Store, lesson: &str, question: &str) {
        store.forget(&key::answer(lesson, question));
    }
}

/// The ids of the beliefs that the reader held before finishing this self-test.
pub fn earlier_beliefs(store: &impl Store, self_test: &str) -> Vec<String> {
    let text = store.load(&key::earlier_beliefs(self_test)).unwrap_or_default();
    text.split_terminator('\t').map(str::to_owned).collect()
}

/// Returns whether that worked.
pub fn save_earlier_beliefs(store: &impl Store, self_test: &str, beliefs: &[String]) -> bool {
    store.save(&key::earlier_beliefs(self_test), &beliefs.join("\t"))
}
