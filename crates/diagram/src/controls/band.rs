//! A part of a slider's track on which the story ends the same way.

use crate::story::Story;
use fencelab::{
    time::Ms,
    verdict::{Impact, Outcome},
    wording::{self, Lang},
};

/// A part of a track, between two times of the axis.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Band {
    /// The first position.
    pub from: Ms,
    /// The first position of the next band.
    pub until: Ms,
    /// How the story ends.
    pub outcome: Outcome,
    /// Whether a client gives up, and nobody writes.
    pub is_fruitless: bool,
}

impl Band {
    /// How its outcome is coloured, as in [`Story::impact`].
    #[must_use]
    pub fn impact(&self) -> Impact {
        match self.outcome.impact() {
            Impact::Blocked if self.is_fruitless => Impact::Nothing,
            impact => impact,
        }
    }

    /// Whether the handle is on this band when it's at this time.
    #[must_use]
    pub fn contains(&self, at: Ms) -> bool {
        (self.from..self.until).contains(&at)
    }

    /// The ending as a sentence, with the story's names.
    #[must_use]
    pub fn sentence(&self, story: &Story, lang: Lang) -> String {
        story
            .sentence_about_goals(self.outcome, lang)
            .unwrap_or_else(|| wording::outcome(self.outcome, story.cast(), lang))
    }
}
