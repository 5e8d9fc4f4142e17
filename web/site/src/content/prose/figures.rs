//! Finds the `timeline` blocks in the prose, and puts a directive in the place of each one that becomes a figure.

use super::{Block, Directive, Placed, Prose, outermost, plain, quizzes::fence_of};
use fencelab_quiz::page::{BlockKind, CodeBlock};

/// A code block that was meant as a figure.
pub struct FigureSource {
    pub code: CodeBlock,
    /// Whether it's inside a list, a quotation, a callout or a footnote, where no directive can stand.
    pub is_nested: bool,
}

impl Prose {
    /// The blocks that are meant as figures, and still code.
    pub fn figure_sources(&self) -> Vec<FigureSource> {
        let mut sources = Vec::new();
        for block in &self.blocks {
            for part in outermost(block.events()) {
                for start in 0..part.len() {
                    let Some(code) = self.figure_code(&part[start..]) else { continue };
                    let is_nested = start > 0 || !matches!(block, Block::Markdown(_));
                    sources.push(FigureSource { code, is_nested });
                }
            }
        }
        sources
    }

    /// The code block that these events begin with, if it's meant as a figure.
    fn figure_code(&self, events: &[Placed]) -> Option<CodeBlock> {
        let first = events.first()?;
        let fence = fence_of(first)?;
        let text = plain(outermost(events).next()?);
        let line = first.0;
        let is_figure = BlockKind::of(&fence, &text) == Some(BlockKind::Figure);
        is_figure.then(|| CodeBlock { line, fence, text, is_closed: self.open_fence != Some(line) })
    }

    /// Replaces the code block that begins in this line by `{{timeline NAME}}`.
    pub fn show_as_figure(&mut self, line: usize, name: &str) {
        let is_its_fence = |placed: &Placed| placed.0 == line && fence_of(placed).is_some();
        for block in std::mem::take(&mut self.blocks) {
            let Some(start) = block.events().iter().position(is_its_fence) else {
                self.blocks.push(block);
                continue;
            };
            let (before, rest) = block.events().split_at(start);
            let after = &rest[outermost(rest).next().map_or(0, <[_]>::len)..];

            if !before.is_empty() {
                self.blocks.push(Block::Markdown(before.to_vec()));
            }
            self.blocks.push(Block::Directive(Directive {
                name: "timeline".to_owned(),
                argument: name.to_owned(),
                line,
                steps: Vec::new(),
            }));
            if !after.is_empty() {
                self.blocks.push(Block::Markdown(after.to_vec()));
            }
        }
    }
}
