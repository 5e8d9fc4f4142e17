//! What a cell of the class list looks like: a student number, an address, a user name or a name.

use crate::{
    read::grading_sheet::participant,
    words::{digits, is_number},
};

/// Without a heading that says so, numbers with fewer digits are grades or seats, not ids.
const ID_DIGITS_MIN: usize = 5;

pub fn has_id(cell: &str) -> bool {
    looks_like_number(cell) || is_address(cell)
}

pub fn looks_like_number(cell: &str) -> bool {
    let id = plain_id(cell);
    digits(&id) >= ID_DIGITS_MIN && id.chars().all(|sign| sign.is_ascii_alphanumeric())
}

pub fn looks_like_username(cell: &str) -> bool {
    cell.starts_with(|sign: char| sign.is_ascii_lowercase())
        && cell
            .chars()
            .all(|sign| sign.is_ascii_lowercase() || sign.is_ascii_digit() || "._-".contains(sign))
}

/// Moodle's `Participant 14` in any language: it has the same word as the column's `first` cell.
pub fn is_participant(cell: &str, first: &str) -> bool {
    participant(cell).and_then(|number| cell.strip_suffix(number))
        == Some(first.trim_end_matches(char::is_numeric))
}

pub fn is_address(cell: &str) -> bool {
    cell.contains('@') && !cell.trim().contains(' ')
}

pub fn looks_like_name(cell: &str) -> bool {
    cell.split_whitespace().count() <= 4
        && cell.chars().all(|sign| sign.is_alphabetic() || " .,-'’·".contains(sign))
}

pub fn look_alike(one: &str, other: &str) -> bool {
    [looks_like_number, is_address, looks_like_name].iter().any(|test| test(one) && test(other))
}

/// Brightspace writes `#` in front of an id, and others protect its zeros as `="007"` or `'007`.
pub fn plain_id(cell: &str) -> String {
    let id = cell.trim().trim_start_matches(['#', '=', '\'']).trim_matches('"');
    unformatted_number(id).unwrap_or_else(|| id.to_owned())
}

/// The digits of `2,026,001`, `2026001.0` or `2.026001E+06`. `None` for any other cell, and if digits were lost.
pub fn unformatted_number(cell: &str) -> Option<String> {
    if let Some((mantissa, exponent)) = cell.split_once("E+") {
        let digits = mantissa.replace(['.', ','], "");
        let is_exact = is_number(&digits) && exponent.parse() == Ok(digits.len() - 1);
        return is_exact.then_some(digits);
    }

    let whole = [".0", ".00", ",0", ",00"]
        .iter()
        .find_map(|zeros| cell.strip_suffix(zeros))
        .unwrap_or(cell);
    let groups: Vec<&str> = whole.split([',', '.', ' ', '\u{a0}', '\u{202f}', '\'', '’']).collect();
    let digits = groups.concat();
    let are_thousands = groups[1..].iter().all(|group| group.len() == 3 && groups[0].len() <= 3);
    (are_thousands && is_number(&digits) && digits != cell).then_some(digits)
}

/// Excel rounds long ids to `2.02601E+11`, which many students then share. Its errors end in `!` or `?`.
pub fn is_usable_id(id: &str) -> bool {
    id.contains(char::is_alphanumeric)
        && !id.contains("E+")
        && !id.ends_with(['!', '?'])
        && !["无", "N/A"].contains(&id)
}
