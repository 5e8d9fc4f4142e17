//! The one reader of tables: rosters, lists of answers, grading sheets and our own table of grades.
//! A form's export has quoted cells with several lines, and a typed list has stray quotes.

use fencelab::{say, wording::Lang};

const DELIMITERS: [u8; 3] = *b"\t,;";

/// The limits of a roster, and of a workbook's sheets.
pub const ROWS_MAX: usize = 20_000;
pub const COLUMNS_MAX: usize = 1_000;
pub const CELLS_MAX: usize = 1_000_000;

/// No spreadsheet has more columns, so a record isn't split any further.
const SPREADSHEET_COLUMNS: usize = 16_384;

/// A line, or several if a quoted cell goes on.
#[derive(Clone)]
pub struct Record {
    /// The number of its first line, from 1.
    pub line: usize,
    /// As a spreadsheet counts them, from 1.
    pub row: usize,
    pub text: String,
    pub delimiter: u8,
    pub cells: Vec<String>,
}

impl Record {
    /// The cells with the header's delimiter. By itself, `Ruiz, Ana;31` could have either one.
    pub fn split_at(&self, delimiter: u8) -> Vec<String> {
        if delimiter == self.delimiter { self.cells.clone() } else { cells(&self.text, delimiter) }
    }
}

pub struct Table {
    /// Without the empty ones.
    pub records: Vec<Record>,
    /// The delimiters that the table may have.
    pub delimiters: Vec<u8>,
}

impl Table {
    pub fn parse(text: &str) -> Self {
        let (named, _) = without_sep_line(text);
        let records = records(text).filter(|record| filled_count(&record.cells) > 0).collect();
        Self { records, delimiters: named.map_or(DELIMITERS.to_vec(), |named| vec![named]) }
    }

    /// Stops at the first record beyond the limits.
    ///
    /// # Errors
    /// States the limits.
    pub fn parse_within_limits(text: &str, lang: Lang) -> Result<Self, String> {
        // A spreadsheet may save a million empty rows below the last student.
        let content = text.trim_end_matches([',', ';', '\t', '\n']);
        let last_line = text[content.len()..].lines().next().unwrap_or_default();
        let text = &text[..content.len() + last_line.len()];

        let mut width = 0;
        for record in records(text) {
            width = record.cells.len().max(width);
            check_range(record.row, width, lang)?;
        }
        Ok(Self::parse(text))
    }

    /// A workbook's sheet, as if it had been saved as CSV.
    pub fn of_rows(mut rows: Vec<Vec<String>>) -> Self {
        pad(&mut rows, 0);
        let mut records = Vec::new();
        for (row, cells) in (1..).zip(rows).filter(|(_, cells)| filled_count(cells) > 0) {
            let text = write([&cells], b',').trim_end_matches('\n').to_owned();
            records.push(Record { line: row, row, text, delimiter: b',', cells });
        }
        Self { records, delimiters: vec![b','] }
    }
}

fn records(text: &str) -> impl Iterator<Item = Record> {
    let (named, mut rest) = without_sep_line(text);
    let mut next_line = if named.is_some() { 2 } else { 1 };
    (1..).map_while(move |row| {
        if rest.is_empty() {
            return None;
        }
        let length = quoted_length(rest).or_else(|| rest.find(['\r', '\n']));
        let (text, after) = rest.split_at(length.unwrap_or(rest.len()));
        rest = after.strip_prefix("\r\n").or(after.get(1..)).unwrap_or_default();

        let line = next_line;
        next_line += text.matches('\n').count() + 1;
        let delimiter = named.unwrap_or_else(|| delimiter(text));
        Some(Record { line, row, text: text.to_owned(), delimiter, cells: cells(text, delimiter) })
    })
}

/// # Errors
/// States the limits, for a table that's beyond them.
pub fn check_range(rows: usize, columns: usize, lang: Lang) -> Result<(), String> {
    if rows > ROWS_MAX || columns > COLUMNS_MAX || rows * columns > CELLS_MAX {
        return Err(too_many_cells(lang));
    }
    Ok(())
}

pub fn too_many_cells(lang: Lang) -> String {
    say!(lang,
        zh: "表格太大，最多{ROWS_MAX}行、{COLUMNS_MAX}列、{CELLS_MAX}个单元格。请删掉用不到的行和列。",
        en: "The table is too large: at most {ROWS_MAX} rows, {COLUMNS_MAX} columns and {CELLS_MAX} cells. \
             Delete the rows and columns that you don't need.")
}

/// Gives all rows the width of the widest, and at least `width_min`. Returns that width.
pub fn pad(rows: &mut [Vec<String>], width_min: usize) -> usize {
    let width = rows.iter().map(Vec::len).fold(width_min, usize::max);
    for row in rows {
        row.resize(width, String::new());
    }
    width
}

pub fn filled_count(cells: &[String]) -> usize {
    cells.iter().filter(|cell| !cell.trim().is_empty()).count()
}

/// A number with a decimal point or a decimal comma.
pub fn parse_number(cell: &str) -> Option<f64> {
    cell.trim().replace(',', ".").parse().ok().filter(|number: &f64| number.is_finite())
}

/// The delimiter that Excel's `sep=;` in the first line names, and the text without that line.
fn without_sep_line(text: &str) -> (Option<u8>, &str) {
    let (first, others) = text.split_once('\n').unwrap_or((text, ""));
    let named = first.trim_start_matches('"').strip_prefix("sep=");
    match named.and_then(|rest| rest.bytes().next()) {
        Some(delimiter) => (Some(delimiter), others),
        None => (None, text),
    }
}

/// The length of the first record. `None` if one of its quotes is stray, so that it spoils no other line.
fn quoted_length(text: &str) -> Option<usize> {
    let bytes = text.as_bytes();
    let is_edge = |at: usize| {
        bytes.get(at).is_none_or(|byte| DELIMITERS.contains(byte) || b"\r\n".contains(byte))
    };
    let mut at = 0;
    let mut is_quoted = false;
    while let Some(byte) = bytes.get(at) {
        match byte {
            b'\r' | b'\n' if !is_quoted => break,
            b'"' if !is_quoted => is_quoted = at == 0 || is_edge(at - 1),
            b'"' if bytes.get(at + 1) == Some(&b'"') => at += 1,
            b'"' if is_edge(at + 1) => is_quoted = false,
            b'"' => return None,
            _ => {}
        }
        at += 1;
    }
    (!is_quoted).then_some(at)
}

/// A tab, or else the more frequent of comma and semicolon, outside of quotes.
pub fn delimiter(record: &str) -> u8 {
    let unquoted: String = record.split('"').step_by(2).collect();
    if unquoted.contains('\t') {
        b'\t'
    } else if unquoted.matches(';').count() > unquoted.matches(',').count() {
        b';'
    } else {
        b','
    }
}

/// Each record may have its own delimiter, and setting up the `csv` crate's reader for each would
/// take far longer than reading it.
pub fn cells(record: &str, delimiter: u8) -> Vec<String> {
    let delimiter = char::from(delimiter);
    let mut rest = record.trim_start_matches('\u{feff}');
    let mut cells = Vec::new();
    while cells.len() < SPREADSHEET_COLUMNS {
        let (quoted, after) = unquote(rest);
        let Some((plain, others)) = after.split_once(delimiter) else {
            cells.push(quoted + after);
            break;
        };
        cells.push(quoted + plain);
        rest = others;
    }
    cells
}

/// What's within the quotes at the start of a cell, and the text after them. `""` stands for a quote.
fn unquote(text: &str) -> (String, &str) {
    let mut parts = Vec::new();
    let mut rest = text;
    while let Some(inside) = rest.strip_prefix('"') {
        let (part, after) = inside.split_once('"').unwrap_or((inside, ""));
        parts.push(part);
        rest = after;
    }
    (parts.join("\""), rest)
}

/// CSV with these records, which all have the same number of cells.
pub fn write<Cell: AsRef<[u8]>>(
    records: impl IntoIterator<Item = impl IntoIterator<Item = Cell>>,
    delimiter: u8,
) -> String {
    let mut writer = csv::WriterBuilder::new().delimiter(delimiter).from_writer(Vec::new());
    for record in records {
        // Writing records of one length to memory never fails.
        let _ = writer.write_record(record);
    }
    String::from_utf8_lossy(&writer.into_inner().unwrap_or_default()).into_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cells_are_split_as_the_csv_crate_splits_them() {
        for number in 0..3_usize.pow(6) {
            let record: String =
                (0..6).map(|place| ['a', ',', '"'][number / 3_usize.pow(place) % 3]).collect();
            let mut reader = csv::Reader::from_reader(record.as_bytes());
            assert_eq!(reader.headers().expect("it's UTF-8"), cells(&record, b','), "{record}");
        }
    }
}
