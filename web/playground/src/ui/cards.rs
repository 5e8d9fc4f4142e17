//! Stores the review cards in the browser: one for each misconception.

use super::storage;
use fencelab_lesson::memory::{CardStore, Memory};

/// The cards in local storage.
pub struct BrowserCards;

impl CardStore for BrowserCards {
    fn load(&self, topic: &str) -> Option<String> {
        storage::load(&key(topic))
    }

    fn save(&mut self, topic: &str, text: &str) -> bool {
        storage::save(&key(topic), text)
    }
}

/// The storage key of a card. The page's script reads cards, too (web/loader/page/kept.ts).
fn key(topic: &str) -> String {
    format!("fencelab:1:card:{topic}")
}

/// The reader's cards, now.
pub fn memory() -> Memory<BrowserCards> {
    Memory { store: BrowserCards, now: now() }
}

/// Minutes since 1970.
#[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "the cast saturates")]
fn now() -> u32 {
    // If the clock is set to before 1970, this is 0, and everything is due.
    (js_sys::Date::now() / 60_000.0).round() as u32
}
