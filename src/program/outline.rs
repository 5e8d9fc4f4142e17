//! Sorts a program's lines by their indentation: those of the scene, and the block below each `worker` line.

use super::{
    findings::Findings,
    statement::{STATEMENTS, of_timelines},
};
use crate::timeline::{
    grammar::{CompletionRecorder, Cursor, Diagnostic, Mistake, SymbolTable},
    is_newline,
    words::{ALLOW, GOALS, SourceLine, closest_match, find_keyword, is_invisible},
};
use std::cmp::Ordering;

/// The words that start a line outside the blocks.
pub(super) const OUTER: [&str; 7] =
    ["worker", "lock", "store", "client", GOALS[0], GOALS[1], ALLOW];

/// The blanks at the start of a line.
#[derive(Clone, Copy, PartialEq, Eq, Default)]
pub(super) struct Indent {
    tabs: usize,
    spaces: usize,
}

impl Indent {
    /// Of the first line of this text.
    pub(super) fn of(text: &str) -> Self {
        let mut indent = Self::default();
        for c in text.chars() {
            match c {
                _ if is_invisible(c) => {}
                '\t' => indent.tabs += 1,
                '\u{3000}' => indent.spaces += 2,
                _ if c.is_whitespace() && !is_newline(c) => indent.spaces += 1,
                _ => break,
            }
        }
        indent
    }
}

/// There's no order where it would depend on the width of a tab: a guess could move a line out of its `if`.
impl PartialOrd for Indent {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        let with =
            |tab| usize::cmp(&(self.tabs * tab + self.spaces), &(other.tabs * tab + other.spaces));
        Some(with(2)).filter(|order| *order == with(8))
    }
}

/// A line that has more than a comment.
#[derive(Clone, Copy)]
pub(super) struct Line<'t> {
    pub(super) cursor: Cursor<'t>,
    pub(super) indent: Indent,
}

/// A `worker` line, and the lines below it.
pub(super) struct Section<'t> {
    pub(super) head: Line<'t>,
    pub(super) body: Vec<Line<'t>>,
}

/// Returns the sections, and the lines of the scene.
pub(super) fn outline<'t>(
    text: &'t str,
    lines: &'t [SourceLine],
    completing: Option<&'t CompletionRecorder>,
    names: &mut SymbolTable,
    findings: &mut Findings,
) -> (Vec<Section<'t>>, Vec<Cursor<'t>>) {
    let mut sections: Vec<Section> = Vec::new();
    let mut scene = Vec::new();
    let mut is_open = false;
    for (number, source) in (0..).zip(lines) {
        let cursor = Cursor::new(text, source, number, completing);
        if cursor.at_end() && !cursor.is_completing() || findings.is_enough() {
            continue;
        }
        let line = Line { cursor, indent: Indent::of(&text[source.start as usize..]) };
        let first = cursor.peek_keyword(&OUTER);
        if let Some(section) = sections.last_mut().filter(|_| is_open) {
            let order = line.indent.partial_cmp(&section.head.indent);
            if order.is_none() {
                findings.add(Diagnostic::of_mistake(Mistake::MixedIndent, first));
            }
            if order.is_none_or(Ordering::is_gt) {
                names.mark_declared(first.text);
                section.body.push(line);
                continue;
            }
        }
        cursor.complete_with(&OUTER);
        let meant = closest_match(first.text, &OUTER)
            .filter(|_| find_keyword(first.text, &STATEMENTS).is_none());
        if meant != Some(first.text) {
            let mistake = of_timelines(first.text).unwrap_or(Mistake::OutsideWorker);
            findings.add(Diagnostic::of_mistake(mistake, first).meaning(meant));
        }
        match meant {
            Some("worker") => {
                sections.push(Section { head: line, body: Vec::new() });
                is_open = true;
            }
            Some(word) if word == first.text => {
                scene.push(cursor);
                is_open = false;
            }
            Some(word) => names.mark_declared(word),
            None => {}
        }
    }
    (sections, scene)
}
