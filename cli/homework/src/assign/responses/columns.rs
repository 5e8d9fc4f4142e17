//! Turns the cells of a list's row into work that can be graded, and finds the columns that may
//! hold the instructor's code: quizzes export the question and the answer key beside each response.

use crate::{
    assign::{
        detector::AnswerDetector,
        item::{CellRole, Item, Origin},
    },
    read::{
        content::Content,
        headings::{self, RESPONSES, has_any},
        table::Record,
    },
};
use std::collections::BTreeSet;

pub struct Columns<'h> {
    headings: &'h [String],
    /// The columns that may have the question or the key.
    handouts: BTreeSet<usize>,
    /// The columns beside those that may be the students' own.
    responses: BTreeSet<usize>,
}

/// What the students have in one column.
struct Column<'c> {
    place: usize,
    heading: &'c str,
    is_blank: bool,
    has_code: bool,
    /// Whether it has the same code for everybody.
    is_constant: bool,
    /// The rows with code that isn't the exercise's own.
    attempts: BTreeSet<usize>,
}

impl<'c> Column<'c> {
    fn new(
        place: usize,
        heading: &'c str,
        records: &[Record],
        detector: &dyn AnswerDetector,
    ) -> Self {
        let mut texts = Vec::new();
        let mut attempts = BTreeSet::new();
        for record in records {
            let Some(cell) = record.cells.get(place).filter(|cell| !is_blank(cell)) else {
                continue;
            };
            texts.push(cell.trim());
            if detector.has_attempt(cell) {
                attempts.insert(record.row);
            }
        }
        let has_code = texts.iter().any(|text| detector.has_link_or_code(text));
        // A key may be shown only to some, but one student's text in a larger class is their own.
        let is_shared =
            texts.len() >= records.len().min(2) && BTreeSet::from_iter(&texts).len() == 1;
        Self {
            place,
            heading,
            is_blank: texts.is_empty(),
            has_code,
            is_constant: has_code && is_shared,
            attempts,
        }
    }

    /// Whether this column may be the instructor's, and the `other` one the students'.
    fn is_handout_beside(&self, other: &Self) -> bool {
        if headings::is_id(other.heading) || headings::is_name(other.heading) {
            return false;
        }
        let is_response = has_any(other.heading, RESPONSES);
        let comes_after = other.place < self.place;
        if !self.is_constant {
            // Each student's key may differ. But students who answer in one column leave the next empty.
            let in_both = self.attempts.intersection(&other.attempts).count();
            let follows_question = has_any(self.heading, RESPONSES) && !is_response;
            return comes_after
                && !follows_question
                && !other.is_constant
                && 2 * in_both > self.attempts.len();
        }
        if !other.is_constant {
            return other.has_code
                || is_response
                || other.is_blank && other.place + 1 == self.place;
        }
        // In a class of one, each column is constant. A question has no attempt in it, and a key
        // comes after the response.
        if self.attempts.is_empty() {
            return !other.attempts.is_empty() && !has_any(self.heading, RESPONSES);
        }
        comes_after && (!other.attempts.is_empty() || is_response)
    }
}

impl<'h> Columns<'h> {
    pub fn new(headings: &'h [String], records: &[Record], detector: &dyn AnswerDetector) -> Self {
        let mut columns = Self { headings, handouts: BTreeSet::new(), responses: BTreeSet::new() };
        let width = records.iter().map(|record| record.cells.len()).max().unwrap_or(0);
        let all: Vec<Column> = (0..width)
            .map(|place| Column::new(place, columns.heading(place), records, detector))
            .collect();
        for column in all.iter().filter(|column| column.is_constant || !column.attempts.is_empty())
        {
            for other in all.iter().filter(|other| other.place != column.place) {
                if column.is_handout_beside(other) {
                    columns.handouts.insert(column.place);
                    columns.responses.insert(other.place);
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
    pub fn items(&self, record: &Record, detector: &dyn AnswerDetector) -> Vec<Item> {
        let mut items = Vec::new();
        for (column, cell) in record.cells.iter().enumerate() {
            let role = if self.handouts.contains(&column) {
                CellRole::Handout
            } else if self.responses.contains(&column) || looks_like_answer(cell, detector) {
                CellRole::Response
            } else {
                CellRole::Other
            };
            let heading = self.heading(column).to_owned();
            let letter = letter(column);
            let place = place(&heading, &format!("{letter}{}", record.row));
            let content = Content::text(if is_blank(cell) { "" } else { cell });
            items.push(Item { place, origin: Origin::Cell { heading, letter, role }, content });
        }
        items
    }
}

pub fn looks_like_answer(cell: &str, detector: &dyn AnswerDetector) -> bool {
    detector.has_link_or_code(cell) || cell.contains('\n')
}

/// Moodle writes `-` for no response.
fn is_blank(cell: &str) -> bool {
    ["", "-"].contains(&cell.trim())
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
