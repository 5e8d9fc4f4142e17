//! Takes the steps out of a timeline, so that a reader can tell another story with the same machines.

use crate::timeline::{
    grammar::{Parsed, parse_as_typed},
    words::spell_name,
};
use std::collections::BTreeSet;

/// The text without its steps and their `expect` lines. A worker that only the steps named gets a line of its own.
#[must_use]
pub fn without_steps(parsed: &Parsed) -> String {
    without_expects_and(parsed, parsed.timeline.lines.iter().map(|line| line.number))
}

/// The text without its `expect` lines.
#[must_use]
pub fn without_expects(parsed: &Parsed) -> String {
    without_expects_and(parsed, std::iter::empty())
}

fn without_expects_and(parsed: &Parsed, lines: impl Iterator<Item = u32>) -> String {
    let timeline = &parsed.timeline;
    let deleted: BTreeSet<u32> =
        lines.chain(timeline.expects.iter().map(|expect| expect.number)).collect();
    let kept = (0..=parsed.line_of(u32::MAX)).filter(|line| !deleted.contains(line));
    let kept: String = kept.map(|line| parsed.whole_line(line).of(parsed.text())).collect();

    let declared = parse_as_typed(&kept).timeline.cast.clients;
    let undeclared = timeline.cast.clients.iter().filter(|name| !declared.contains(name));
    let mut lines = vec![kept.trim_end().to_owned()];
    lines.extend(undeclared.map(|name| format!("client {}", spell_name(name))));
    lines.join("\n") + "\n"
}
