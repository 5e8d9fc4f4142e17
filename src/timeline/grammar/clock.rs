//! Parses a clock's offset and rate.

use super::{
    cursor::Cursor,
    error::{Diagnostic, ParseError},
    problem::Problem,
};
use crate::timeline::words::{Word, first_char, normalize_number};

/// `+5s` or `-5s`, in milliseconds.
pub(super) fn parse_clock_offset(cursor: &mut Cursor) -> Result<i32, ParseError> {
    let amount = cursor.peek_amount(true);
    cursor.complete_with(&["+5s", "-5s"]);
    let (sign, factor) = match first_char(amount.text) {
        '-' => ("-", -1),
        '+' => ("+", 1),
        _ => ("", 1),
    };
    let length = cursor.time_in(amount, sign, "clock -5s")?.value;
    // A day in milliseconds easily fits in an i32.
    Ok(i32::try_from(length.0).unwrap_or(i32::MAX) * factor)
}

/// `90%`, from 1% to 1000%.
pub(super) fn parse_clock_rate(cursor: &mut Cursor) -> Result<u32, ParseError> {
    let word = cursor.peek_amount(false);
    let plain = normalize_number(word.text);
    cursor.complete_with(&["110%"]);
    let in_range =
        |number: &str| number.parse().ok().filter(|percent| (1..=1_000).contains(percent));
    if let Some(percent) = plain.strip_suffix('%').and_then(in_range) {
        cursor.accept(Word { text: &plain, ..word });
        return Ok(percent);
    }
    let bad = Diagnostic::at(Problem::BadRate { word: word.text.into() }, word);
    let meant = in_range(&plain).map(|percent| format!("{percent}%"));
    Err(bad.with_fix_if_any(word.span, meant).into())
}
