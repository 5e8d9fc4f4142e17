//! A copy of the text behind the textarea that underlines diagnostics and highlights a line.

use super::place;
use fencelab::{
    program::Document,
    timeline::{Severity, ast::Span, is_newline, with_plain_line_ends},
};
use yew::prelude::*;

/// Lines per block. Typing changes only one block, so the browser doesn't lay out all of a long text again
/// at every key.
const BLOCK: usize = 40;

pub fn view(document: &Document, lit_line: Option<u32>) -> Html {
    let text = document.parsed.text();
    let lines = line_spans(document);
    let slips = slips(document);
    let lit = lit_line.map(|line| line as usize);
    let blocks = lines.chunks(BLOCK).enumerate().map(|(place, block)| {
        let first = place * BLOCK;
        let lit = lit.and_then(|lit| block.get(lit.checked_sub(first)?));
        let is_last = first + block.len() == lines.len();
        let whole = block[0].to(block[block.len() - 1]);
        let parts = parts(text, whole, lit.copied(), is_last, &slips);
        html! { <span key={place} class="fl-block">{ for parts }</span> }
    });
    html! { <span class="fl-block">{ for blocks }</span> }
}

/// The span of each line, including its line end.
fn line_spans(document: &Document) -> Vec<Span> {
    (0..place::lines(&document.parsed)).map(|line| document.parsed.whole_line(line)).collect()
}

/// A span to underline.
#[derive(Clone, Copy, PartialEq, Debug)]
struct Slip {
    span: Span,
    severity: Severity,
}

/// The spans of all diagnostics, from left to right, without overlaps. If something is missing, the next
/// character is underlined, or the space after the line.
fn slips(document: &Document) -> Vec<Slip> {
    let mut slips: Vec<Slip> = Vec::new();
    for diagnostic in &document.diagnostics {
        let mut span = diagnostic.span;
        let rest = document.parsed.text().get(span.start as usize..).unwrap_or_default();
        let next = rest.chars().next().filter(|c| !is_newline(*c));
        if span.start == span.end {
            span.end += next.map_or(0, |c| u32::try_from(c.len_utf8()).unwrap_or(0));
        }
        if slips.last().is_none_or(|last| last.span.end <= span.start && last.span != span) {
            slips.push(Slip { span, severity: diagnostic.severity });
        }
    }
    slips
}

/// Splits a block into the text before the highlighted line, that line, and the text after it.
fn parts(text: &str, block: Span, lit: Option<Span>, is_last: bool, slips: &[Slip]) -> Vec<Html> {
    let Some(lit) = lit else { return marked(text, block, is_last, slips) };
    let before = Span { end: lit.start, ..block };
    let after = Span { start: lit.end, ..block };
    let mut parts = Vec::new();
    let mut part = |key: &'static str, class: &'static str, span: Span, ends: bool| {
        let inner = marked(text, span, ends, slips);
        parts.push(html! { <span {key} {class}>{ for inner }</span> });
    };
    if before.start < before.end {
        part("before", "fl-block", before, false);
    }
    let is_end = is_last && !lit.of(text).ends_with(is_newline);
    part("lit", "fl-block fl-lit", lit, is_end);
    if after.start < after.end || is_last && !is_end {
        part("after", "fl-block", after, is_last);
    }
    parts
}

/// A piece of text, split at the spans to underline. If it `ends` the text, its last line needs a line end,
/// or it would have no height when empty.
fn marked(text: &str, piece: Span, ends: bool, slips: &[Slip]) -> Vec<Html> {
    let is_here = |slip: &&Slip| {
        let start = slip.span.start;
        piece.start <= start && (start < piece.end || ends && start == piece.end)
    };
    let mut parts = Vec::new();
    let mut start = piece.start;
    for slip in slips.iter().filter(is_here) {
        parts.push((None, Span { start, end: slip.span.start }));
        parts.push((Some(slip.severity), slip.span));
        start = slip.span.end;
    }
    parts.push((None, Span { start, end: piece.end.max(start) }));
    let last = parts.len() - 1;
    let draw = |(key, (severity, span)): (usize, (Option<Severity>, Span))| {
        let class = severity.map(|it| match it {
            Severity::Error => "fl-slip fl-error",
            Severity::Warning => "fl-slip fl-warning",
        });
        let words = with_plain_line_ends(span.of(text));
        let end = if key == last && ends { "\n" } else { "" };
        // There's no character to underline at the end of a line, so add a space.
        let gap = if class.is_some() && words.is_empty() { "\u{a0}" } else { "" };
        html! { <span {key} {class}>{ [&*words, gap, end].concat() }</span> }
    };
    parts.into_iter().enumerate().map(draw).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn marks(text: &str) -> Vec<(&str, Severity)> {
        let slips = slips(&Document::parse(text));
        slips.iter().map(|slip| (slip.span.of(text), slip.severity)).collect()
    }

    #[test]
    fn the_marked_places_are_those_of_the_diagnostics() {
        use Severity::{Error, Warning};
        let scene = "lock L\nstore S\n";
        let table = [
            ("甲 pasue 3s", vec![("pasue", Error)]),
            ("甲 pause", vec![("", Error)]),
            ("甲 pause  # gc", vec![(" ", Error)]),
            ("3s A acquire\n2s A release\nA 😀", vec![("2s", Warning), ("😀", Error)]),
            ("A acquire\u{2028}a release", vec![("a", Warning)]),
            ("A acquire", vec![]),
        ];
        for (line, expected) in table {
            let text = format!("{scene}{line}");
            assert_eq!(marks(&text), expected, "{line}");
        }
    }

    #[test]
    fn lines_end_where_the_parser_ends_them() {
        for text in ["", "a", "a\n", "a\r\nb\rc\n\nd", "\r\n", "a\u{2028}b\x0b"] {
            let document = Document::parse(text);
            let lines = line_spans(&document);
            for (number, line) in (0..).zip(&lines) {
                assert_eq!(document.parsed.line_of(line.start), number, "{text:?}");
            }
            assert_eq!(lines.len(), place::lines(&document.parsed) as usize, "{text:?}");
        }
    }
}
