//! Tells a program from a timeline.

use crate::timeline::{
    self,
    parts::{ACTIONS, lines, nearest},
    pieces,
};

/// Whether the text has a `worker …:` block, even a mistyped one. No timeline without errors has one.
#[must_use]
pub fn is_program(text: &str) -> bool {
    if !text.contains("orker") {
        return false;
    }
    let mut without_colon = None;
    for line in lines(&pieces(text)) {
        let mut words = line.pieces.iter().map(|piece| piece.span.of(text));
        let Some(first @ ("worker" | "workers" | "Worker" | "Workers")) = words.next() else {
            continue;
        };
        if words.clone().any(is_colon) {
            return true;
        }
        if words.next().is_some_and(|second| nearest(second, &ACTIONS).is_none()) {
            without_colon = Some(first);
        }
    }
    without_colon.is_some_and(|word| !is_a_name_in(text, word))
}

/// Whether, read as a timeline, the text has a statement about something with this name.
fn is_a_name_in(text: &str, word: &str) -> bool {
    let lines = timeline::parse(text).timeline.lines;
    lines.iter().any(|line| line.span.of(text).starts_with(word))
}

pub(super) fn is_colon(word: &str) -> bool {
    matches!(word, ":" | "：")
}
