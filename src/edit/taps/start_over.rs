//! Takes the steps out of a timeline, so that a reader can tell another story with the same machines.

use super::workers::declare;
use crate::timeline::{
    grammar::{Parsed, parse_as_typed},
    words::PieceKind,
};
use std::collections::BTreeSet;

/// The text without its steps and their `expect` lines. A worker that only the steps named gets a line of its own.
#[must_use]
pub fn without_steps(parsed: &Parsed) -> String {
    without_expects_and(parsed, step_lines(parsed))
}

/// The text without its steps, and without the title, the question and the comments that were about them.
#[must_use]
pub fn only_scene(parsed: &Parsed) -> String {
    let mut remarks = Vec::new();
    let mut begins_line = true;
    for piece in parsed.pieces.iter().filter(|piece| piece.kind != PieceKind::Space) {
        if begins_line && (piece.kind == PieceKind::Comment || parsed.is_about_figure(piece)) {
            remarks.push(parsed.line_of(piece.span.start));
        }
        begins_line = piece.kind == PieceKind::Newline;
    }
    without_expects_and(parsed, step_lines(parsed).chain(remarks))
}

/// The text without its `expect` lines.
#[must_use]
pub fn without_expects(parsed: &Parsed) -> String {
    without_expects_and(parsed, std::iter::empty())
}

fn step_lines(parsed: &Parsed) -> impl Iterator<Item = u32> {
    let statements = parsed.timeline.lines.iter().map(|line| line.number);
    statements.chain(parsed.figure().now.map(|now| now.line))
}

fn without_expects_and(parsed: &Parsed, lines: impl Iterator<Item = u32>) -> String {
    let timeline = &parsed.timeline;
    let expects = timeline.expects.iter().map(|expect| expect.number);
    let kept = without_lines(parsed, &lines.chain(expects).collect());

    let named = parse_as_typed(&kept).timeline.cast.clients;
    let unnamed = timeline.cast.clients.iter().filter(|name| !named.contains(name));
    let mut lines = vec![kept.trim().to_owned()];
    lines.extend(unnamed.map(|name| declare(name)));
    lines.join("\n") + "\n"
}

pub(super) fn without_lines(parsed: &Parsed, deleted: &BTreeSet<u32>) -> String {
    let kept = (0..=parsed.line_of(u32::MAX)).filter(|line| !deleted.contains(line));
    kept.map(|line| parsed.whole_line(line).of(parsed.text())).collect()
}
