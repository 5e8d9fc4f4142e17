//! Finds the quizzes and timelines in a page of Markdown.

pub use crate::markdown::fence::Fence;

use crate::markdown::typed::{unindented, with_plain_line_ends};
use pulldown_cmark::{CodeBlockKind, Event, Parser, Tag, TagEnd};

/// The language of a quiz's block.
pub const QUIZ: &str = "fencelab-quiz";
/// The language of a figure's block.
pub const TIMELINE: &str = "timeline";

/// How deep callouts are looked into.
const CALLOUTS_MAX: usize = 5;

/// A fenced code block.
pub struct CodeBlock {
    /// The line of its fence, from 1.
    pub line: usize,
    /// What follows the fence's signs.
    pub fence: Fence,
    /// What stands between the fences.
    pub text: String,
}

impl Fence {
    /// Whether its language was probably meant to be [`QUIZ`].
    #[must_use]
    pub fn misspells_quiz(&self) -> bool {
        self.language != QUIZ && strsim::osa_distance(&self.language, QUIZ) <= 2
    }
}

/// The fenced code blocks of a page, in their order.
#[must_use]
pub fn code_blocks(page: &str) -> Vec<CodeBlock> {
    blocks_below(&with_plain_line_ends(page), 0, 0)
}

/// `lines_above` is the number of lines that the page has above this text.
fn blocks_below(text: &str, lines_above: usize, depth: usize) -> Vec<CodeBlock> {
    let line_ends: Vec<_> = text.match_indices('\n').map(|(at, _)| at).collect();
    let mut blocks = Vec::new();
    let mut events = Parser::new(text).into_offset_iter();
    while let Some((event, range)) = events.next() {
        let Event::Start(Tag::CodeBlock(kind)) = event else { continue };
        let above = lines_above + line_ends.partition_point(|end| *end < range.start);
        let inside = events
            .by_ref()
            .map(|(event, _)| event)
            .take_while(|event| *event != Event::End(TagEnd::CodeBlock));
        let mut code = String::new();
        for event in inside {
            if let Event::Text(line) = event {
                code += &line;
            }
        }

        match kind {
            CodeBlockKind::Fenced(info) => {
                blocks.push(CodeBlock { line: above + 1, fence: Fence::read(&info), text: code })
            }
            // MkDocs indents what is inside a callout or a tab.
            CodeBlockKind::Indented if depth < CALLOUTS_MAX => {
                blocks.extend(blocks_below(&unindented(&code), above, depth + 1));
            }
            CodeBlockKind::Indented => {}
        }
    }
    blocks
}
