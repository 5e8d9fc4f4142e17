//! What is stored about a reader. No other Rust spells a key or a format.
//!
//! The page's scripts read some of it, too (web/loader/page/kept.ts). Both are tested against tests/cases/stored.json.

mod answer;
mod card;
mod interview;
pub mod key;
mod level;
mod self_test;
mod stars;
#[cfg(test)]
mod tests;
mod text;

pub use answer::{StoredAnswer, earlier_beliefs, save_earlier_beliefs};
pub use card::{Ladder, StoredCard, parts_of_pick, pick_id};
pub use interview::{InterviewAnswer, InterviewStage};
pub use level::{ChallengeProgress, LevelProgress, LevelStage};
pub use self_test::{TestForm, TestResult};
pub use stars::{Move, Star, Stars};
pub use text::{KeptBoard, KeptText, SqlDraft, TabVisit, TextSource};

use std::{cell::RefCell, collections::BTreeMap};

/// Texts by their keys, such as a browser's local storage.
pub trait Store {
    /// The text under this key.
    fn load(&self, key: &str) -> Option<String>;
    /// Returns whether that worked.
    fn save(&self, key: &str, text: &str) -> bool;
    /// Returns whether the store is available.
    fn forget(&self, key: &str) -> bool;
}

/// A store that lasts as long as its owner.
pub type MapStore = RefCell<BTreeMap<String, String>>;

impl Store for MapStore {
    fn load(&self, key: &str) -> Option<String> {
        self.borrow().get(key).cloned()
    }

    fn save(&self, key: &str, text: &str) -> bool {
        self.borrow_mut().insert(key.to_owned(), text.to_owned());
        true
    }

    fn forget(&self, key: &str) -> bool {
        self.borrow_mut().remove(key);
        true
    }
}
