//! Turns the cells of a list's row into work that can be graded, and finds the columns that may
//! hold the instructor's code: quizzes export the question and the answer key beside each response.

use super::{
    answer,
    content::Content,
    headings::{self, RESPONSES, has_any},
    records::Record,
    start::Start,
    work::{CellRole, Origin, Work},
};
use std::collections::BTreeSet;

pub struct Columns<'h> {
    headings: &'h [String],
    /// The columns in which all students have the same code, beside one that may be their own.
    handouts: BTreeSet<usize>,
    /// The columns that may be the students' own, if there's a handout.
    responses: BTreeSet<usize>,
}

impl<'h> Columns<'h> {
    pub fn new(headings: &'h [String], records: &[Record], start: Start) -> Self {
        let width = records.iter().map(|record| record.cells.len()).max().unwrap_or(0);
        let texts: Vec<Vec<&str>> = (0..width).map(|column| filled(records, column)).collect();
        let has_code: Vec<bool> =
            texts.iter().map(|own| own.iter().any(|text| answer::is_in(text, start))).collect();
        let is_constant: Vec<bool> = (0..width)
            .map(|column| has_code[column] && is_constant(&texts[column], records.len()))
            .collect();
        let mut columns = Self { headings, handouts: BTreeSet::new(), responses: BTreeSet::new() };
        let has_attempt: Vec<bool> = (0..width)
            .map(|column| is_constant[column] && answer::is_attempt(texts[column][0], start))
            .collect();
        for handout in (0..width).filter(|column| is_constant[*column]) {
            for other in (0..width).filter(|other| *other != handout) {
                let heading = columns.heading(other);
                let has_response_heading = has_any(heading, RESPONSES);
                // In a class of one, each column is constant. A question has no attempt in it, and
                // a key comes after the response.
                let may_be_response = if !is_constant[other] {
                    let is_blank_before = other + 1 == handout && texts[other].is_empty();
                    has_code[other] || has_response_heading || is_blank_before
                } else if has_attempt[handout] {
                    other < handout && (has_attempt[other] || has_response_heading)
                } else {
                    has_attempt[other] && !has_any(columns.heading(handout), RESPONSES)
                };
                if may_be_response && !headings::is_id(heading) && !headings::is_name(heading) {
                    columns.handouts.insert(handout);
                    columns.responses.insert(other);
                }
            }
        }
        columns
    }

    fn heading(&self, column: usize) -> &'h str {
        self.headings.get(column).map_or("", |heading| heading.trim())
    }

    /// Whether a record has one cell for each heading, so that it wasn't typed freely.
    pub fn fit(&self, record: &Record) -> bool {
        record.cells.len() == self.headings.len()
    }

    /// One for each cell of the record.
    pub fn works(&self, record: &Record, start: Start) -> Vec<Work> {
        let mut works = Vec::new();
        for (column, cell) in record.cells.iter().enumerate() {
            let role = if self.handouts.contains(&column) {
                CellRole::Handout
            } else if self.responses.contains(&column) || looks_like_answer(cell, start) {
                CellRole::Response
            } else {
                CellRole::Other
            };
            let (heading, letter) = (self.heading(column).to_owned(), letter(column));
            let place = place(&heading, &format!("{letter}{}", record.row));
            let content = Content::text(if is_blank(cell) { "" } else { cell });
            works.push(Work { place, origin: Origin::Cell { heading, letter, role }, content });
        }
        works
    }
}

pub fn looks_like_answer(cell: &str, start: Start) -> bool {
    answer::is_in(cell, start) || cell.contains('\n')
}

/// Moodle writes `-` for no response.
fn is_blank(cell: &str) -> bool {
    ["", "-"].contains(&cell.trim())
}

fn filled<'r>(records: &'r [Record], column: usize) -> Vec<&'r str> {
    let cells = records.iter().filter_map(|record| record.cells.get(column));
    cells.map(|cell| cell.trim()).filter(|cell| !is_blank(cell)).collect()
}

/// A key may be shown only to some, but one student's text in a larger class is their own.
fn is_constant(texts: &[&str], class_size: usize) -> bool {
    texts.len() >= class_size.min(2) && BTreeSet::from_iter(texts).len() == 1
}

/// `Response 1 (D2)`. A heading may be a whole question, of which the beginning is enough.
fn place(heading: &str, address: &str) -> String {
    let beginning: String = heading.lines().next().unwrap_or_default().chars().take(40).collect();
    if beginning.is_empty() { address.to_owned() } else { format!("{beginning} ({address})") }
}

/// `A` for the first column, and `AA` for the 27th.
fn letter(column: usize) -> String {
    let last = ('A'..='Z').nth(column % 26).unwrap_or_default();
    if column < 26 { last.to_string() } else { format!("{}{last}", letter(column / 26 - 1)) }
}
