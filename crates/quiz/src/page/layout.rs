//! Finds the code blocks of a page, and the lines that were meant to begin one.

use super::{
    code_block::CodeBlock,
    kind::{BlockKind, QUIZ},
};
use crate::{
    markdown::{
        fence::{Fence, is_closed, split_signs},
        typed::is_blank,
    },
    mistake::Mistake,
};
use fencelab::text::{LineIndex, dedent, with_unix_line_ends};
use fencelab_lesson::bilingual;
use pulldown_cmark::{CodeBlockKind, Event, Parser, Tag};

/// How deep containers are looked into.
const CONTAINERS_MAX: usize = 5;

/// How many blocks of ours a page may have. Lessons have no such limit, because a stored one has to keep building.
const BLOCKS_MAX: usize = 10_000;

/// The fenced code blocks of a page, in their order.
#[must_use]
pub fn code_blocks(page: &str) -> Vec<CodeBlock> {
    blocks_below(&with_unix_line_ends(page), 0, 0)
}

/// The one mistake of a page that has too many blocks of ours to check them. Its line is that of the first block beyond the limit.
#[must_use]
pub fn too_many_blocks(page: &str) -> Option<Mistake> {
    let blocks = code_blocks(page);
    let mut ours = blocks.iter().filter(|code| BlockKind::of(&code.fence, &code.text).is_some());
    let first_beyond = ours.nth(BLOCKS_MAX)?;
    let message = bilingual!(
        zh: "一页最多{BLOCKS_MAX}个图和测验，请把这一页拆成几页",
        en: "a page can have at most {BLOCKS_MAX} figures and quizzes, so split this one into several pages",
    );
    Some(Mistake::new(first_beyond.line, message))
}

/// `lines_above` is the number of lines that the page has above this text.
fn blocks_below(text: &str, lines_above: usize, depth: usize) -> Vec<CodeBlock> {
    let lines = LineIndex::new(text);
    let plain = without_containers(text);
    let mut blocks = Vec::new();
    let mut events = Parser::new(&plain).into_offset_iter();
    while let Some((event, range)) = events.next() {
        let Event::Start(Tag::CodeBlock(kind)) = event else { continue };
        let line = lines_above + lines.line_at(range.start);
        let mut code = String::new();
        while let Some((Event::Text(piece), place)) = events.next() {
            // The parser makes up the spaces for a part of a tab.
            code += if place.is_empty() { &piece } else { &text[place] };
        }

        let line_above = text[..range.start].trim_end().lines().next_back().unwrap_or_default();
        match kind {
            CodeBlockKind::Fenced(info) => blocks.push(CodeBlock {
                line,
                fence: Fence::read(&info),
                text: code,
                is_closed: is_closed(&text[range]),
            }),
            CodeBlockKind::Indented if is_container(line_above) && depth < CONTAINERS_MAX => {
                blocks.extend(blocks_below(&dedent(&code), line - 1, depth + 1));
            }
            CodeBlockKind::Indented => {}
        }
    }
    blocks
}

/// Whether the line is the head of a callout or a tab in MkDocs, or a component's tag in MDX. Both may indent what follows.
fn is_container(line: &str) -> bool {
    let line = line.trim_start();
    let name = line.strip_prefix("</").or(line.strip_prefix('<')).unwrap_or_default();
    matches!(name.as_bytes(), [b'A'..=b'Z', b'a'..=b'z', ..])
        || ["!!! ", "??? ", "???+ ", "=== "].iter().any(|signs| line.starts_with(signs))
}

/// The text with a rule in place of each container's line, which then hides no block below it. All offsets stay.
fn without_containers(text: &str) -> String {
    let mut plain = String::new();
    for line in text.split('\n') {
        if is_container(line) {
            let indent = line.len() - line.trim_start_matches([' ', '\t']).len();
            plain += &format!("{}{:<2$}", &line[..indent], "***", line.len() - indent);
        } else {
            plain += line;
        }
        plain.push('\n');
    }
    plain.pop();
    plain
}

/// A mistake for each line that looks like the start of a block of ours, but is none, as right below an HTML tag. Readers
/// would see that block's text, with a quiz's answers. A solution that belongs to no block is a mistake, too. The lines
/// are those of the page.
#[must_use]
pub fn stray_fences(page: &str) -> Vec<Mistake> {
    let page = with_unix_line_ends(page);
    let is_indent = |sign| is_blank(sign) || sign == '>';
    let lines: Vec<_> = page.lines().map(|line| line.trim_start_matches(is_indent)).collect();
    let mut is_code = vec![false; lines.len()];
    let blocks = code_blocks(&page);
    for block in &blocks {
        // Another tool's block that never ends may have taken in one of ours.
        let is_whole = block.is_closed || BlockKind::of(&block.fence, &block.text).is_some();
        let length = if is_whole { block.text.lines().count() + 1 } else { 1 };
        is_code.iter_mut().skip(block.line - 1).take(length).for_each(|flag| *flag = true);
    }

    let mut stray = stray_solutions(&blocks);
    let mut is_in_comment = false;
    for (index, line) in lines.iter().enumerate().filter(|(index, _)| !is_code[*index]) {
        is_in_comment |= line.starts_with("<!--");
        let is_pasted = index > 0 && lines[index - 1].starts_with("<fencelab-");
        if !is_in_comment
            && !is_pasted
            && let Some(language) = meant_language(line, &lines[index + 1..])
        {
            let message = bilingual!(
                zh: "Markdown不把这里当成代码块：请用半角的~~~{language}开头，不要缩进，在它上面空一行，并结束上一个代码块",
                en: "Markdown doesn't read this as a code block: begin it with a plain ~~~{language}, without indentation, below an empty line and after the end of any other block",
            );
            stray.push(Mistake::new(index + 1, message));
        }
        is_in_comment &= !line.contains("-->");
    }
    stray
}

/// A mistake for each `timeline solution` that follows no `timeline machines` block.
#[must_use]
pub fn stray_solutions<'a>(blocks: impl IntoIterator<Item = &'a CodeBlock>) -> Vec<Mistake> {
    let mut stray = Vec::new();
    let mut follows_machines = false;
    for code in blocks.into_iter().filter(|code| BlockKind::of(&code.fence, &code.text).is_some()) {
        if !code.is_solution() {
            follows_machines = code.is_figure_with("machines");
        } else if !follows_machines {
            let message = bilingual!(
                zh: "这段解法不属于任何任务：请把它放在`timeline machines`代码块的后面，或者放进测验的题目里",
                en: "this solution belongs to no task: put it below a `timeline machines` block, or into a quiz's question",
            );
            stray.push(Mistake::new(code.line, message));
        }
    }
    stray
}

/// The language of the block of ours that this line was meant to begin.
fn meant_language(line: &str, below: &[&str]) -> Option<&'static str> {
    // Markdown would read the element's content as prose.
    if line.starts_with("<fencelab-quiz") {
        let has_no_content = ["text=", "/>", "></"].iter().any(|piece| line.contains(piece));
        return (line.contains('>') && !has_no_content).then_some(QUIZ);
    }
    let fence = Fence::read(split_signs(line)?.1);
    let inside = below.iter().take_while(|line| split_signs(line).is_none());
    let text = Vec::from_iter(inside.copied()).join("\n");
    BlockKind::of(&fence, &text).map(BlockKind::language)
}
