//! The table of grades: CSV in which no cell is a formula.

use super::stamp::Stamp;
use crate::{
    assign::{item, submission::Submission},
    judge::choice::Choice,
    read::table::{self, Table},
};
use fencelab::{printable::visible, text::with_unix_line_ends};
use std::{fs, path::Path};

const HEADER: [&str; 8] = ["who", "result", "why", "id", "name", "score", "stamp", "graded"];

/// Extensions under which no program would open a CSV file.
pub const OTHER_FORMATS: [&str; 5] = ["numbers", "ods", "pdf", "xlsm", "xlsx"];

/// A student's cells, as they are in the file.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct GradeRow {
    pub who: String,
    pub result: String,
    pub why: String,
    pub id: String,
    pub name: String,
    pub score: String,
    /// A [`Stamp`]. Tables of release 64b823dc and earlier have none.
    pub stamp: String,
    /// The file or the cell that was graded.
    pub graded: String,
}

impl GradeRow {
    pub fn new(Submission { who, student, items, .. }: &Submission, choice: &Choice) -> Self {
        let kind = choice.grade.kind();
        let why = choice.grade.why();
        let stamp = Stamp { kind, checksum: item::checksum(items) }.to_string();
        let id = &student.id;
        let name = &student.name;
        Self::of([who, kind.result(), why, id, name, kind.score(), &stamp, &choice.graded])
    }

    /// The checksum in its stamp.
    pub fn checksum(&self) -> Option<u32> {
        Stamp::parse(&self.stamp).map(|stamp| stamp.checksum)
    }

    fn of(cells: [&str; HEADER.len()]) -> Self {
        let [who, result, why, id, name, score, stamp, graded] = cells.map(cell);
        Self { who, result, why, id, name, score, stamp, graded }
    }

    fn cells(&self) -> [&str; HEADER.len()] {
        let Self { who, result, why, id, name, score, stamp, graded } = self;
        [who, result, why, id, name, score, stamp, graded].map(String::as_str)
    }
}

/// The header and the rows.
pub fn csv(rows: &[GradeRow]) -> String {
    table::write([HEADER].into_iter().chain(rows.iter().map(GradeRow::cells)), b',')
}

/// A text on one line, with an apostrophe wherever a spreadsheet could see the start of a formula.
fn cell(text: &str) -> String {
    const SIGNS: [char; 8] = ['=', '+', '-', '@', '＝', '＋', '－', '＠'];
    // The marks around right-to-left names would be printed as replacement characters.
    let text = text.replace(['\u{2068}', '\u{2069}'], "").replace(['\n', '\r', '\t'], " ");
    let text = visible(&text);
    // In much of Europe, Excel splits a line at semicolons, even within our quotes.
    let parts = text.trim().split(';').map(|part| {
        let start = part.trim_start_matches(|sign: char| sign.is_whitespace() || sign == '"');
        [if start.starts_with(SIGNS) { "'" } else { "" }, part].concat()
    });
    parts.collect::<Vec<_>>().join(";")
}

/// A table that this command has written, and that a spreadsheet may have saved again.
pub struct SavedTable {
    pub rows: Vec<GradeRow>,
    /// Whether it has cells in columns that aren't ours.
    pub has_other_cells: bool,
    /// The encoding, if a spreadsheet hasn't saved it in Unicode.
    pub guess: Option<&'static str>,
}

/// `None` if the file is no table of grades.
pub fn read(path: &Path) -> Option<SavedTable> {
    let decoded = fencelab_decode::decode(&fs::read(path).ok()?);
    let guess = decoded.guess();
    let text = with_unix_line_ends(&decoded.undamaged().ok()?);
    let records = Table::parse(&text).records;
    let (header, records) = records.split_first()?;
    // Tables of release aae5069 have only three columns.
    if !header.cells.iter().take(3).eq(&HEADER[..3]) {
        return None;
    }
    let places = HEADER.map(|name| header.cells.iter().position(|heading| heading == name));
    let mut saved = SavedTable { rows: Vec::new(), has_other_cells: false, guess };
    for record in records {
        let cells = record.split_at(header.delimiter);
        let mut row = GradeRow::of(
            places.map(|place| place.and_then(|place| cells.get(place)).map_or("", String::as_str)),
        );
        if places[5].is_none() && row.result == "pass" {
            "1".clone_into(&mut row.score);
        }
        saved.rows.push(row);
        saved.has_other_cells |= (0..cells.len())
            .any(|place| !places.contains(&Some(place)) && !cells[place].is_empty());
    }
    Some(saved)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_cell_starts_a_formula() {
        for (text, safe) in [
            ("=1+1", "'=1+1"),
            (" \t\r\n+1", "'+1"),
            ("\u{3000}＠a", "'＠a"),
            ("-2", "'-2"),
            ("a;=1; \"@b", "a;'=1;' \"@b"),
            ("a\n=1", "a =1"),
            ("Li-Wei; x=1", "Li-Wei; x=1"),
        ] {
            assert_eq!(cell(text), safe);
        }
    }
}
