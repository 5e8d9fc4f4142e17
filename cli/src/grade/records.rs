//! Splits a list into records, and joins them. A form's export has quoted cells with several lines, and a typed list has stray quotes.

pub const DELIMITERS: [u8; 3] = [b'\t', b',', b';'];

/// A line, or several if a quoted cell goes on.
pub struct Record<'t> {
    /// Of its first line, from 1.
    pub number: usize,
    /// As a spreadsheet counts them, from 1.
    pub row: usize,
    pub text: &'t str,
    pub delimiter: u8,
    pub cells: Vec<String>,
}

/// The records that aren't empty.
pub fn read(text: &str) -> Vec<Record<'_>> {
    let (named, mut rest) = without_sep_line(text);
    let mut number = if named.is_some() { 2 } else { 1 };
    let mut row = 1;
    let mut all = Vec::new();
    while !rest.is_empty() {
        let line = rest.find('\n').unwrap_or(rest.len());
        let text = &rest[..quoted_length(rest).unwrap_or(line)];
        let delimiter = named.unwrap_or_else(|| delimiter(text));
        let cells = cells(text, delimiter);
        if cells.iter().any(|cell| !cell.trim().is_empty()) {
            all.push(Record { number, row, text, delimiter, cells });
        }
        number += text.matches('\n').count() + 1;
        row += 1;
        rest = rest.get(text.len() + 1..).unwrap_or_default();
    }
    all
}

/// The delimiter that Excel's `sep=;` in the first line names, and the text without that line.
pub fn without_sep_line(text: &str) -> (Option<u8>, &str) {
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
    let is_edge =
        |at: usize| bytes.get(at).is_none_or(|byte| DELIMITERS.contains(byte) || *byte == b'\n');
    let (mut at, mut is_quoted) = (0, false);
    while let Some(byte) = bytes.get(at) {
        match byte {
            b'\n' if !is_quoted => break,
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
