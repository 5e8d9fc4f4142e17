//! Inserts, deletes and duplicates whole lines of a timeline.

use crate::{
    Run,
    time::Ms,
    timeline::{
        ast::{Line, Span, When},
        grammar::Parsed,
        words::{Edit, PieceKind, find_keyword, is_newline},
    },
};

const SCENE_WORDS: [&str; 4] = ["lock", "store", "client", "step"];

/// Inserts a statement that starts at this time. Its line goes below all lines that have started by
/// then, and below those whose time counts from them. No other line starts earlier or later than
/// before, unless the new statement itself causes that.
#[must_use]
pub fn insert(parsed: &Parsed, run: &Run, statement: &str, at: Ms) -> Edit {
    // A line's time can't be later than this.
    let at = at.min(Ms::MAX);
    let lines = &parsed.timeline.lines;
    let begun = run.starts.iter().rposition(|start| *start <= at);
    let mut next = begun.map_or(0, |last| last + 1);
    while lines.get(next).is_some_and(|line| !matches!(line.when, When::At(_))) {
        next += 1;
    }
    let above = next.checked_sub(1).and_then(|above| lines.get(above));
    match (above, lines.first()) {
        (Some(above), _) => below(parsed, above.number, &like(parsed, above, statement, at)),
        (None, Some(first)) => before(parsed, first.number, &like(parsed, first, statement, at)),
        (None, None) => first_of_all(parsed, &labelled(&at.to_string(), 0, statement)),
    }
}

/// Deletes the statement on this line (from 0), with its expectations and comment. `None` if the
/// line has no readable statement.
#[must_use]
pub fn delete(parsed: &Parsed, line: u32) -> Option<Edit> {
    parsed.timeline.lines.iter().find(|it| it.number == line)?;
    Some(delete_line(parsed, line))
}

/// Deletes any line.
pub(super) fn delete_line(parsed: &Parsed, line: u32) -> Edit {
    let mut span = parsed.whole_line(line);
    if !ends_line(span.of(parsed.text())) {
        // For the last line, delete the line break before it instead.
        let above = Span { start: 0, end: span.start }.of(parsed.text());
        let kept = above.strip_suffix("\r\n").or(above.strip_suffix(is_newline));
        span.start = Span::new(0, kept.unwrap_or(above).len()).end;
    }
    Edit { span, text: String::new() }
}

/// Inserts a line below the last statement.
pub(super) fn below_statements(parsed: &Parsed, line: &str) -> Edit {
    match parsed.timeline.lines.last() {
        Some(last) => below(parsed, last.number, line),
        None => first_of_all(parsed, line),
    }
}

/// Inserts lines below the lock, store and client lines.
pub(super) fn below_scene(parsed: &Parsed, lines: &[String]) -> Edit {
    let lines = lines.join(line_end(parsed));
    match last_line_with(parsed, &SCENE_WORDS) {
        Some(scene) => below(parsed, scene, &lines),
        None => before(parsed, 0, &lines),
    }
}

/// Duplicates the statement on this line (from 0), to start `after` later, without its expectations
/// and comment. `None` if the line has no readable statement, or one that waits.
#[must_use]
pub fn duplicate(parsed: &Parsed, run: &Run, line: u32, after: Ms) -> Option<Edit> {
    let mut lines = parsed.timeline.lines.iter().zip(&run.starts);
    let (it, start) = lines.find(|(it, _)| it.number == line)?;
    let statement = it.span.of(parsed.text());
    (!it.statement.waits()).then(|| insert(parsed, run, statement, start.plus(after)))
}

/// A line with this statement, aligned like its neighbour.
fn like(parsed: &Parsed, neighbour: &Line, statement: &str, at: Ms) -> String {
    let start = parsed.whole_line(neighbour.number).start;
    let before = Span { start, end: neighbour.span.start }.of(parsed.text());
    let label = before.trim_start_matches([' ', '\t']);
    // If the neighbour has no time, its indentation stands in for the time column.
    let indent = if label.is_empty() { "" } else { &before[..before.len() - label.len()] };
    let column = before.chars().count() - indent.len();
    [indent, &labelled(&at.to_string(), column, statement)].concat()
}

/// Puts the statement after its time, in this column if there's room.
fn labelled(label: &str, column: usize, statement: &str) -> String {
    let gap = column.checked_sub(label.len()).filter(|gap| *gap > 0).unwrap_or(2);
    [label, &" ".repeat(gap), statement].concat()
}

/// The first statement of a text: below the lock, store and client lines, with a gap.
fn first_of_all(parsed: &Parsed, line: &str) -> Edit {
    let scene = last_line_with(parsed, &SCENE_WORDS);
    let Some(scene) = scene else {
        // The text may consist of `expect` lines only.
        let last = parsed.line_of(u32::MAX);
        return match parsed.timeline.expects.first() {
            Some(expect) => before(parsed, expect.number, line),
            None if parsed.whole_line(last).of(parsed.text()).is_empty() => {
                before(parsed, last, line)
            }
            None => below(parsed, last, line),
        };
    };
    let next = parsed.whole_line(scene + 1).of(parsed.text());
    match ends_line(next) && next.trim().is_empty() {
        true => below(parsed, scene + 1, line),
        false => below(parsed, scene, &[line_end(parsed), line].concat()),
    }
}

/// The last line that starts with one of these words.
fn last_line_with(parsed: &Parsed, words: &[&str]) -> Option<u32> {
    let mut last = None;
    let mut opens = true;
    for piece in parsed.pieces.iter().filter(|piece| piece.kind != PieceKind::Space) {
        if opens && find_keyword(piece.span.of(parsed.text()), words).is_some() {
            last = Some(parsed.line_of(piece.span.start));
        }
        opens = piece.kind == PieceKind::Newline;
    }
    last
}

fn before(parsed: &Parsed, line: u32, text: &str) -> Edit {
    let start = parsed.whole_line(line).start;
    Edit { span: Span { start, end: start }, text: [text, line_end(parsed)].concat() }
}

fn below(parsed: &Parsed, line: u32, text: &str) -> Edit {
    let whole = parsed.whole_line(line);
    if ends_line(whole.of(parsed.text())) {
        return before(parsed, line + 1, text);
    }
    let end = Span { start: whole.end, end: whole.end };
    Edit { span: end, text: [line_end(parsed), text].concat() }
}

fn ends_line(line: &str) -> bool {
    line.ends_with(is_newline)
}

/// The line break that this text uses.
fn line_end(parsed: &Parsed) -> &str {
    let first = parsed.pieces.iter().find(|piece| piece.kind == PieceKind::Newline);
    first.map_or("\n", |newline| newline.span.of(parsed.text()))
}
