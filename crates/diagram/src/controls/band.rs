//! A part of a slider's track on which the story ends the same way.

use crate::story::Story;
use fencelab::{
    Headline,
    time::Ms,
    verdict::{Impact, Outcome},
    wording::{self, Lang},
};

/// A part of a track, between two times of the axis.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Band<'a> {
    /// The first position.
    pub from: Ms,
    /// The first position of the next band.
    pub until: Ms,
    /// The outcome, which knows nothing of goals.
    pub outcome: Outcome,
    /// The headline, if the text has goals.
    pub headline: Option<&'a Headline>,
    /// Whether a client gives up, and nobody writes.
    pub is_fruitless: bool,
}

impl Band<'_> {
    /// How the story ends, as a word of [`Headline::as_text`].
    #[must_use]
    pub fn kind(&self) -> &'static str {
        self.headline.map_or(self.outcome.as_text(), Headline::as_text)
    }

    /// How that ending is coloured, as in [`Story::impact`].
    #[must_use]
    pub fn impact(&self) -> Impact {
        match self.headline.map_or(self.outcome.impact(), Headline::impact) {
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
        match self.headline {
            Some(headline) => story.sentence_of(headline, lang),
            None => wording::outcome(self.outcome, story.cast(), lang),
        }
    }
}
