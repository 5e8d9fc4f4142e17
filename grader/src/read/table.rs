//! The one reader of tables: rosters, lists of answers, grading sheets and our own table of grades.
//! A form's export has quoted cells with several lines, and a typed list has stray quotes.

const DELIMITERS: [u8; 3] = [b'\t', b',', b';'];

/// A line, or several if a quoted cell goes on.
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
        let (named, mut rest) = without_sep_line(text);
        let mut line = if named.is_some() { 2 } else { 1 };
        let mut row = 1;
        let mut records = Vec::new();
        while !rest.is_empty() {
            let length = quoted_length(rest).or_else(|| rest.find(['\r', '\n']));
            let (text, after) = rest.split_at(length.unwrap_or(rest.len()));
            let delimiter = named.unwrap_or_else(|| delimiter(text));
            let cells = cells(text, delimiter);
            if filled_count(&cells) > 0 {
                records.push(Record { line, row, text: text.to_owned(), delimiter, cells });
            }

            line += text.matches('\n').count() + 1;
            row += 1;
            rest = after.strip_prefix("\r\n").or(after.get(1..)).unwrap_or_default();
        }
        Self { records, delimiters: named.map_or(DELIMITERS.to_vec(), |named| vec![named]) }
    }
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

pub fn cells(record: &str, delimiter: u8) -> Vec<String> {
    // Setting up a reader takes far longer than reading one record.
    if !record.contains(['"', '\u{feff}']) {
        return record.split(char::from(delimiter)).map(str::to_owned).collect();
    }
    let mut reader = csv::ReaderBuilder::new()
        .has_headers(false)
        .delimiter(delimiter)
        .from_reader(record.as_bytes());
    let cells = reader.records().flatten().next().unwrap_or_default();
    cells.iter().map(str::to_owned).collect()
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
