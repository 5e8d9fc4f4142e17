//! Sorts the Markdown parser's events into paragraphs, lists, quotations and code, each with its line.

use super::{
    fence::{Fence, is_closed},
    text::{SpanWriter, formula_warning, without_comments},
};
use crate::{limits::DEPTH_MAX, mistake::Mistake};
use fencelab::text::LineIndex;
use fencelab_lesson::{Span, Words, bilingual};
use pulldown_cmark::{CodeBlockKind, Event, OffsetIter, Options, Parser, Tag, TagEnd};
use std::{iter::Peekable, ops::Range};

/// A part of a block.
pub struct Node {
    /// Its first line, from 1.
    pub line: usize,
    pub kind: NodeKind,
}

pub enum NodeKind {
    Heading(Vec<Span>),
    Paragraph(Vec<Span>),
    Code(Fence, String),
    Quotation {
        nodes: Vec<Node>,
        /// Whether it's indented, or follows the line above without an empty one.
        is_attached: bool,
    },
    List(Vec<Item>),
    /// The cells of each row, and the table as it was typed.
    Table(Vec<Vec<Vec<Span>>>, String),
}

/// An item of a list.
pub struct Item {
    pub line: usize,
    /// A bullet, or a number with its full stop.
    pub marker: String,
    /// Whether its box is ticked, if it has one.
    pub is_ticked: Option<bool>,
    pub nodes: Vec<Node>,
}

/// `warnings` gets what is shown otherwise than its author may expect.
pub fn parse(text: &str, warnings: &mut Vec<Mistake>) -> Result<Vec<Node>, Mistake> {
    let mut options = Options::ENABLE_TASKLISTS | Options::ENABLE_TABLES | Options::ENABLE_MATH;
    // In "$5 for `$key`", what looks like a formula would swallow the start of the code.
    let has_backtick = |event| matches!(event, Event::InlineMath(text) | Event::DisplayMath(text) if text.contains('`'));
    if Parser::new_ext(text, options).any(has_backtick) {
        options.remove(Options::ENABLE_MATH);
    }
    let parser = Parser::new_ext(text, options);
    let lines = LineIndex::new(text);
    let events = parser.into_offset_iter().peekable();
    Reader { text, lines, events, warnings, last_box: None, option_start: None }.nodes(0)
}

struct Reader<'a> {
    text: &'a str,
    lines: LineIndex,
    events: Peekable<OffsetIter<'a>>,
    warnings: &'a mut Vec<Mistake>,
    /// The box of the item that is being read.
    last_box: Option<bool>,
    /// Where the question's latest option begins.
    option_start: Option<usize>,
}

impl Reader<'_> {
    /// Reads up to the end of the open quotation or item, or of the text.
    fn nodes(&mut self, depth: usize) -> Result<Vec<Node>, Mistake> {
        let mut nodes = Vec::new();
        while let Some((event, range)) = self.events.peek().cloned() {
            let line = self.lines.line_at(range.start);
            if depth > DEPTH_MAX {
                return Err(Mistake::new(
                    line,
                    bilingual!(
                        zh: "列表和引用最多嵌套{DEPTH_MAX}层",
                        en: "lists and quotations can be at most {DEPTH_MAX} deep",
                    ),
                ));
            }
            // An item of a tight list has no paragraph around its words.
            if is_inline(&event) {
                nodes.push(Node { line, kind: NodeKind::Paragraph(self.spans()?) });
                continue;
            }

            self.events.next();
            match event {
                Event::Start(tag) => {
                    nodes.push(Node { line, kind: self.content(tag, range, depth)? })
                }
                Event::End(_) => break,
                _ => {}
            }
        }
        nodes.retain(|node| !matches!(&node.kind, NodeKind::Paragraph(spans) if spans.is_empty()));
        Ok(nodes)
    }

    /// Reads what this tag has opened, and its end.
    fn content(
        &mut self,
        tag: Tag<'_>,
        range: Range<usize>,
        depth: usize,
    ) -> Result<NodeKind, Mistake> {
        Ok(match tag {
            Tag::Heading { .. } => {
                self.option_start = None;
                NodeKind::Heading(self.spans_and_end()?)
            }
            Tag::BlockQuote(_) => NodeKind::Quotation {
                is_attached: !self.text[..range.start].ends_with("\n\n"),
                nodes: self.nodes(depth + 1)?,
            },
            Tag::List(first) => NodeKind::List(self.items(first, depth)?),
            Tag::CodeBlock(CodeBlockKind::Fenced(info)) => {
                self.check_closed(range.clone())?;
                let fence = Fence::read(&info);
                if fence.language == "math" {
                    self.warn(range.start, formula_warning());
                }
                NodeKind::Code(fence, self.raw_text(TagEnd::CodeBlock))
            }
            Tag::CodeBlock(_) => NodeKind::Code(Fence::read(""), self.raw_text(TagEnd::CodeBlock)),
            Tag::Table(_) => NodeKind::Table(self.rows()?, self.text[range].trim_end().to_owned()),
            Tag::HtmlBlock => {
                let html = self.raw_text(TagEnd::HtmlBlock);
                self.html(&html, self.lines.line_at(range.start))?
            }
            _ => NodeKind::Paragraph(self.spans_and_end()?),
        })
    }

    fn items(&mut self, first: Option<u64>, depth: usize) -> Result<Vec<Item>, Mistake> {
        let mut items = Vec::new();
        let mut number = first;
        while let Some((Event::Start(Tag::Item), range)) = self.events.next() {
            let outer_box = self.last_box.take();
            let nodes = self.nodes(depth + 1)?;
            let is_ticked = std::mem::replace(&mut self.last_box, outer_box);
            let marker = number.map_or("•".to_owned(), |number| format!("{number}."));
            items.push(Item { line: self.lines.line_at(range.start), marker, is_ticked, nodes });
            number = number.map(|number| number + 1);
        }
        Ok(items)
    }

    fn rows(&mut self) -> Result<Vec<Vec<Vec<Span>>>, Mistake> {
        let mut rows = Vec::new();
        while let Some((Event::Start(Tag::TableHead | Tag::TableRow), _)) = self.events.next() {
            let mut cells = Vec::new();
            while let Some((Event::Start(Tag::TableCell), _)) = self.events.next() {
                cells.push(self.spans_and_end()?);
            }
            rows.push(cells);
        }
        Ok(rows)
    }

    /// A line gets each warning once.
    fn warn(&mut self, offset: usize, message: Words) {
        let warning = Mistake::new(self.lines.line_at(offset), message);
        if !self.warnings.contains(&warning) {
            self.warnings.push(warning);
        }
    }

    /// Whether a text begins with LaTeX's `\(` or `\[`, which Markdown takes for an escaped bracket. Escaped square
    /// brackets are common, so those need more of LaTeX between them.
    fn begins_formula(&self, start: usize) -> bool {
        let (before, text) = self.text.split_at(start);
        let inside = |open, close| Some(text.strip_prefix(open)?.split_once(close)?.0);
        before.ends_with('\\')
            && (inside('(', "\\)").is_some()
                || inside('[', "\\]")
                    .is_some_and(|inside| inside.contains(['\\', '^', '=', '<', '>'])))
    }

    /// An unclosed listing is nearly always the end of the whole block, since both had three backticks.
    fn check_closed(&self, range: Range<usize>) -> Result<(), Mistake> {
        if is_closed(&self.text[range.clone()]) {
            return Ok(());
        }
        Err(Mistake::new(
            self.lines.line_at(range.start),
            bilingual!(
                zh: "这段代码没有结束。如果整个测验也是用三个反引号开头的，它到这段代码的末尾就结束了：请把测验的开头和结尾改成~~~",
                en: "this code never ends. If the whole quiz also begins with three backticks, it has ended with this code: begin and end the quiz with ~~~ instead",
            ),
        ))
    }

    /// HTML is shown as it was typed, apart from comments.
    fn html(&self, html: &str, line: usize) -> Result<NodeKind, Mistake> {
        let Some(shown) = without_comments(html) else {
            let message = bilingual!(zh: "这条注释没有结束：在末尾写-->", en: "this comment never ends: close it with -->");
            return Err(Mistake::new(line, message));
        };
        let text = Vec::from_iter(shown.split_whitespace()).join(" ");
        let spans = (!text.is_empty()).then(|| Span { text, ..Span::default() });
        Ok(NodeKind::Paragraph(spans.into_iter().collect()))
    }

    fn raw_text(&mut self, end: TagEnd) -> String {
        let mut raw = String::new();
        for (event, _) in self.events.by_ref() {
            match event {
                Event::Text(text) | Event::Html(text) => raw += &text,
                Event::End(tag) if tag == end => break,
                _ => {}
            }
        }
        raw
    }

    fn spans_and_end(&mut self) -> Result<Vec<Span>, Mistake> {
        let spans = self.spans();
        self.events.next();
        spans
    }

    fn spans(&mut self) -> Result<Vec<Span>, Mistake> {
        let mut writer = SpanWriter::default();
        while let Some((event, range)) = self.events.next_if(|(event, _)| is_inline(event)) {
            if matches!(event, Event::SoftBreak | Event::HardBreak) {
                self.check_next_line(range.end)?;
            }
            if matches!(event, Event::Text(_)) && self.begins_formula(range.start) {
                self.warn(range.start, formula_warning());
            }
            if let Event::TaskListMarker(is_ticked) = event {
                self.last_box = Some(is_ticked);
                self.option_start = Some(range.start);
            } else if let Some(warning) = writer.add(event) {
                self.warn(range.start, warning);
            }
        }
        Ok(writer.finish())
    }

    /// Markdown adds an unindented line to the option or the feedback right above it, where an explanation gives the answer
    /// away. A line that begins with a small letter only goes on with a sentence.
    fn check_next_line(&self, start: usize) -> Result<(), Mistake> {
        let (above, line) = self.text.split_at(start);
        let is_new_sentence = above.ends_with('\n')
            && !line.starts_with([' ', '\t', '>'])
            && !line.starts_with(char::is_lowercase);
        let is_in_option = |option: usize| !above[option..].contains("\n\n");
        if !is_new_sentence || !self.option_start.is_some_and(is_in_option) {
            return Ok(());
        }
        Err(Mistake::new(
            self.lines.line_at(start),
            bilingual!(
                zh: "Markdown会把这一行接在上面的选项后面。如果它是解释，请在它上面空一行；如果它属于那个选项，请缩进两格",
                en: "Markdown joins this line to the option above it. If it's the explanation, put an empty line above it. If it belongs to that option, indent it by two spaces",
            ),
        ))
    }
}

fn is_inline(event: &Event<'_>) -> bool {
    let is_style =
        |tag| matches!(tag, TagEnd::Emphasis | TagEnd::Strong | TagEnd::Link | TagEnd::Image);
    match event {
        Event::Start(tag) => is_style(tag.to_end()),
        Event::End(tag) => is_style(*tag),
        Event::Rule | Event::Html(_) => false,
        _ => true,
    }
}
