//! Finds the header of the class list, below any titles. It may be in any language, or missing.

use super::cells::{has_id, looks_like_username};
use crate::read::{
    headings::{self, has_any},
    table::{Record, filled_count},
};

/// The header is among the first rows, below any titles.
const TOP_ROWS: usize = 10;

/// Words in the headings of first names and of last names.
const FIRST_NAMES: &[&str] =
    &["first name", "firstname", "given name", "forename", "vorname", "prénom", "nombre", "名字"];

const LAST_NAMES: &[&str] = &[
    "last name",
    "lastname",
    "family name",
    "surname",
    "nachname",
    "nom",
    "apellido",
    "apellidos",
    "姓氏",
];

/// The same as a whole heading: `Last Access` and `姓名` are neither.
const SHORT_FIRST_NAMES: [&str; 2] = ["first", "名"];

const SHORT_LAST_NAMES: [&str; 2] = ["last", "姓"];

/// The place of the header, if there is one.
pub fn header(records: &[Record]) -> Option<usize> {
    let mut best = None;
    for (place, record) in records.iter().enumerate().take(TOP_ROWS) {
        let below = &records[place + 1..];
        let columns = 0..record.cells.len();
        let known = columns.filter(|column| is_known_heading(record, *column, records)).count();
        // A title is narrower than the header.
        let merit = (known, filled_count(&record.cells));
        let is_title =
            merit.1 == 1 && below.iter().take(TOP_ROWS).any(|row| filled_count(&row.cells) > 1);
        if known > 0 && !is_title && best.is_none_or(|(most, _)| merit > most) {
            best = Some((merit, place));
        }
    }
    best.map(|(_, place)| place).or_else(|| foreign_header(records))
}

/// A role such as `Student` is no heading, since most rows have it.
fn is_known_heading(record: &Record, column: usize, records: &[Record]) -> bool {
    let cell = &record.cells[column];
    let count = records.iter().filter(|other| other.cells.get(column) == Some(cell)).count();
    is_known(cell) && !has_id(cell) && (count == 1 || 2 * count < records.len())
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

pub fn is_name_part(heading: &str) -> bool {
    let is_last_name =
        has_any(heading, LAST_NAMES) || SHORT_LAST_NAMES.contains(&&*headings::letters(heading));
    (is_first_name(heading) || is_last_name) && !headings::is_about_others(heading)
}

pub fn is_first_name(heading: &str) -> bool {
    has_any(heading, FIRST_NAMES) || SHORT_FIRST_NAMES.contains(&&*headings::letters(heading))
}
