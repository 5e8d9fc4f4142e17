//! Finds the `timeline` blocks in the prose, and puts a directive in the place of each one that becomes a figure.

use super::{Block, Directive, Placed, Prose, outermost, plain, quizzes::fence_of};
use fencelab_quiz::page::{BlockKind, CodeBlock};
use std::{collections::BTreeMap, mem::take};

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

    /// Replaces code blocks by `{{timeline NAME}}`. `names` has the name of each, by the line that it begins in.
    /// A block without a name is a task's solution, and is left out.
    pub fn show_as_figures(&mut self, mut names: BTreeMap<usize, Option<String>>) {
        for block in take(&mut self.blocks) {
            let Block::Markdown(events) = block else {
                self.blocks.push(block);
                continue;
            };

            let mut before = Vec::new();
            for part in outermost(&events) {
                let line = part[0].0;
                let Some(argument) = fence_of(&part[0]).and_then(|_| names.remove(&line)) else {
                    before.extend_from_slice(part);
                    continue;
                };
                let Some(argument) = argument else { continue };
                if !before.is_empty() {
                    self.blocks.push(Block::Markdown(take(&mut before)));
                }
                let name = "timeline".to_owned();
                self.blocks.push(Block::Directive(Directive {
                    name,
                    argument,
                    line,
                    steps: Vec::new(),
                }));
            }
            if !before.is_empty() {
                self.blocks.push(Block::Markdown(before));
            }
        }
    }
}
