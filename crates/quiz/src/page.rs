//! Finds the quizzes and timelines in a page of Markdown.

pub use crate::markdown::fence::{Fence, Word};

use crate::markdown::{fence::is_closed, typed::half_width};
use fencelab::text::{dedent, with_unix_line_ends};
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
    /// Whether it has its second fence. Otherwise, it has taken in the rest of the page.
    pub is_closed: bool,
}

impl Fence {
    /// Whether its language was probably meant to be [`QUIZ`].
    #[must_use]
    pub fn misspells_quiz(&self) -> bool {
        let is_near =
            self.language.contains("fencelab") || strsim::osa_distance(&self.language, QUIZ) <= 2;
        is_near && self.language != QUIZ
    }
}

/// The fenced code blocks of a page, in their order.
#[must_use]
pub fn code_blocks(page: &str) -> Vec<CodeBlock> {
    blocks_below(&with_unix_line_ends(page), 0, 0)
}

/// The lines that look like the start of a quiz, but begin no code block, as right below an HTML tag.
#[must_use]
pub fn stray_fences(page: &str) -> Vec<usize> {
    let blocks = code_blocks(page);
    let is_in_block = |line| {
        blocks
            .iter()
            .any(|block| (block.line..=block.line + block.text.lines().count()).contains(&line))
    };

    let mut stray = Vec::new();
    let mut is_in_comment = false;
    for (number, line) in (1..).zip(with_unix_line_ends(page).lines()) {
        let typed: String =
            line.trim_start_matches([' ', '\t', '>']).chars().map(half_width).collect();
        let is_fence = typed.starts_with("~~~") || typed.starts_with("```");
        let info = typed.trim_start_matches(['~', '`']);
        // Markdown would read the element's content as prose.
        let is_element =
            typed.starts_with("<fencelab-quiz") && typed.contains('>') && !typed.contains("text=");
        let begins_quiz = is_element || (is_fence && Fence::read(info).language == QUIZ);
        if begins_quiz && !is_in_comment && !is_in_block(number) {
            stray.push(number);
        }
        if line.contains("<!--") || line.contains("-->") {
            is_in_comment = line.rfind("<!--") > line.rfind("-->");
        }
    }
    stray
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
            CodeBlockKind::Fenced(info) => blocks.push(CodeBlock {
                line: above + 1,
                fence: Fence::read(&info),
                text: code,
                is_closed: is_closed(&text[range]),
            }),
            // MkDocs indents what is inside a callout or a tab.
            CodeBlockKind::Indented if depth < CALLOUTS_MAX => {
                blocks.extend(blocks_below(&dedent(&code), above, depth + 1));
            }
            CodeBlockKind::Indented => {}
        }
    }
    blocks
}
