//! What an answer to a file or a level is measured against.

use super::level::LevelRules;
use fencelab::{
    explore::{Explorer, game::Stake},
    program::Document,
};

/// The instructor's text, and how answers to it are tried.
pub struct Terms {
    pub document: Document,
    pub explorer: Explorer,
    /// If it's a level's program. Then these decide, and not the explorer.
    pub level: Option<LevelRules>,
    /// The stores that hold the results of the work. Students may replace the others.
    pub stores: Vec<String>,
}

impl Terms {
    /// What a program must not break. `None` if that's any harm.
    pub fn stake(&self) -> Option<Stake> {
        match &self.level {
            Some(rules) => Stake::named(&rules.level.property),
            None => (!self.document.parsed().timeline.goals.is_empty()).then_some(Stake::Goals),
        }
    }
}
