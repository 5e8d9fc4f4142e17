//! Decides which code blocks are ours.

use crate::markdown::fence::Fence;
use fencelab::{program::is_program, timeline::has_timeline_line};

/// The language of a quiz's block.
pub const QUIZ: &str = "fencelab-quiz";
/// The language of a figure's block.
pub const TIMELINE: &str = "timeline";

/// What a block of ours becomes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum BlockKind {
    /// A `<fencelab-quiz>`.
    Quiz,
    /// A `<fencelab-timeline>`.
    Figure,
}

impl BlockKind {
    /// What a block was meant to be, even if its language is misspelt. `None` for another tool's block.
    #[must_use]
    pub fn of(fence: &Fence, text: &str) -> Option<Self> {
        let is_like_figure =
            is_near(&fence.language, TIMELINE) || is_near(&fence.language, "fencelab-timeline");
        if is_like_figure {
            return (has_timeline_line(text) || is_program(text)).then_some(Self::Figure);
        }
        (fence.language == QUIZ || fence.misspells_quiz()).then_some(Self::Quiz)
    }

    /// The language that such a block needs.
    #[must_use]
    pub fn language(self) -> &'static str {
        match self {
            Self::Quiz => QUIZ,
            Self::Figure => TIMELINE,
        }
    }
}

impl Fence {
    /// Whether its language was probably meant to be [`QUIZ`].
    #[must_use]
    pub fn misspells_quiz(&self) -> bool {
        let language = self.language.trim_start_matches('.');
        let is_file_name = language.contains(['.', '/']);
        let has_our_name = language.replace(['-', '_'], "").contains("fencelab") && !is_file_name;
        (has_our_name || is_near(language, QUIZ)) && self.language != QUIZ
    }
}

/// Whether a word is the known one, or a slip away from it.
pub fn is_near(word: &str, known: &str) -> bool {
    strsim::osa_distance(word, known) <= (known.len() / 5).clamp(1, 2)
}
