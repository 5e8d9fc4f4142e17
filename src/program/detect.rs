//! Tells a program from a timeline.

use crate::timeline::{
    self,
    grammar::{ACTIONS, Cursor, is_subject},
    words::{closest_match, find_keyword, first_char, lex, source_lines, spells},
};

/// Whether the text has a `worker …:` block, even a mistyped one. No timeline without errors has one.
#[must_use]
pub fn is_program(text: &str) -> bool {
    // Most timelines have neither a colon nor `worker` or `Worker`, and needn't be split into words.
    if !text.contains("orker") && !text.contains([':', '：']) {
        return false;
    }
    let mut without_colon = None;
    let lines = source_lines(&lex(text));
    for line in &lines {
        let mut cursor = Cursor::new(text, line, 0, None);
        // In `worker: acquire`, it's a client's name.
        if !spells(cursor.peek().text, "worker")
            || is_colon(cursor.peek_second()) && is_subject(&cursor)
        {
            continue;
        }
        let first = cursor.take().text;
        if line.pieces.iter().any(|piece| is_colon(piece.span.of(text))) {
            return true;
        }
        // `Worker 1 acquire` is a timeline's line, whose name lacks its quotes.
        let is_numbered = first_char(cursor.peek().text).is_ascii_digit() && is_subject(&cursor);
        if !cursor.at_end()
            && !is_numbered
            && closest_match(cursor.peek().text, &ACTIONS).is_none()
            && find_keyword(cursor.peek().text, &ACTIONS).is_none()
        {
            without_colon = Some(first);
        }
    }
    without_colon.is_some_and(|word| !is_a_name_in(text, word))
}

/// Whether, read as a timeline, the text has a statement about something with this name.
fn is_a_name_in(text: &str, word: &str) -> bool {
    let lines = timeline::parse_as_typed(text).timeline.lines;
    lines.iter().any(|line| line.span.of(text).starts_with(word))
}

pub(super) fn is_colon(word: &str) -> bool {
    matches!(word, ":" | "：")
}
