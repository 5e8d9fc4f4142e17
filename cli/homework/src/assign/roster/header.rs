//! Finds the header of the class list, below any titles. It may be in any language, or missing.

use crate::{
    assign::cells::{has_id, looks_like_username},
    read::{
        headings::{self, is_name_part},
        table::{Record, filled_count},
    },
};

/// The header is among the first rows, below any titles.
const TOP_ROWS: usize = 200;

/// Below a title of this many rows, it takes more than a word such as `student` to make a header.
const SHORT_TITLE_ROWS: usize = 10;

/// The place of the header, if there is one.
pub fn header(records: &[Record]) -> Option<usize> {
    let mut best: Option<((usize, usize), usize)> = None;
    for (place, record) in records.iter().enumerate().take(TOP_ROWS) {
        let is_far_down = place >= SHORT_TITLE_ROWS;
        if is_far_down && record.cells.iter().any(|cell| has_id(cell)) {
            // The students have begun, so a further header is only that of the next page.
            if best.is_some_and(|((known, _), _)| known > 1) {
                break;
            }
            continue;
        }
        let below = &records[place + 1..];
        let columns = 0..record.cells.len();
        let known = columns.filter(|column| is_known_heading(record, *column, records)).count();
        if is_far_down && known < 2 && !record.cells.iter().any(|cell| is_plain_heading(cell)) {
            continue;
        }
        // A title is narrower than the header.
        let merit = (known, filled_count(&record.cells));
        let is_title = merit.1 == 1
            && below.iter().take(SHORT_TITLE_ROWS).any(|row| filled_count(&row.cells) > 1);
        if known > 0 && !is_title && best.is_none_or(|(most, _)| merit > most) {
            best = Some((merit, place));
        }
    }
    best.map(|(_, place)| place).or_else(|| foreign_header(records))
}

/// A role such as `Student` is no heading, since most rows have it.
fn is_known_heading(record: &Record, column: usize, records: &[Record]) -> bool {
    let cell = &record.cells[column];
    if !is_known(cell) || has_id(cell) {
        return false;
    }
    let count = records.iter().filter(|other| other.cells.get(column) == Some(cell)).count();
    count == 1 || 2 * count < records.len()
}

/// `Student Name`, but not `Test Student`.
pub fn is_plain_heading(cell: &str) -> bool {
    let words = headings::letters(cell);
    let mut words = words.split(' ');
    words.all(|word| is_known(word) || ["address", "full", "number"].contains(&word))
}

pub fn is_known(heading: &str) -> bool {
    headings::is_id(heading) || headings::is_name(heading) || is_name_part(heading)
}

/// A row of words, right above the first row with a number, an address or a user name.
fn foreign_header(records: &[Record]) -> Option<usize> {
    let first_student = [has_id, looks_like_username].iter().find_map(|test| {
        records.iter().position(|record| {
            filled_count(&record.cells) > 1 && record.cells.iter().any(|cell| test(cell))
        })
    })?;
    let place = first_student.checked_sub(1)?;
    (records[place].cells.len() == records[first_student].cells.len()).then_some(place)
}
