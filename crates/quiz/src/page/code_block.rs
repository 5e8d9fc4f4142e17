//! A fenced code block, whichever parser has found it.

use super::kind::BlockKind;
use crate::markdown::{
    fence::{Fence, is_closed, split_signs},
    typed::is_blank,
};

/// A fenced code block.
pub struct CodeBlock {
    /// The line of its fence, from 1.
    pub line: usize,
    /// What follows the fence's signs.
    pub fence: Fence,
    /// What stands between the fences.
    pub text: String,
    /// Whether it has its second fence. Otherwise, it has taken in the rest of the page.
    pub is_closed: bool,
}

impl CodeBlock {
    /// Whether it's a `timeline solution`, which solves a task of the `timeline machines` block above it.
    #[must_use]
    pub fn is_solution(&self) -> bool {
        self.is_figure_with("solution")
    }

    pub(super) fn is_figure_with(&self, flag: &str) -> bool {
        self.fence.words.iter().any(|word| word.name.eq_ignore_ascii_case(flag))
            && BlockKind::of(&self.fence, &self.text) == Some(BlockKind::Figure)
    }

    /// The block that an element's text is, if it was pasted with its fences.
    #[must_use]
    pub fn pasted(source: &str, kind: BlockKind) -> Option<Self> {
        let source = source.trim_matches(is_blank);
        let (first, rest) = source.split_once('\n')?;
        let (_, info) = split_signs(first)?;
        let has_no_language = kind == BlockKind::Figure && info.trim().is_empty();
        let fence = Fence::read(if has_no_language { kind.language() } else { info });
        // A quiz may begin with a listing.
        if kind == BlockKind::Quiz && fence.language != kind.language() && !fence.misspells_quiz() {
            return None;
        }

        let is_closed = is_closed(source);
        let text = if is_closed { rest.rsplit_once('\n').unwrap_or_default().0 } else { rest };
        Some(Self { line: 0, fence, text: text.to_owned(), is_closed })
    }
}
