//! Writes grades as CSV in which no cell is a formula.

use super::Grade;
use fencelab::printable::visible;
use std::{fs::File, io::Read, path::Path};

const HEADER: [&str; 3] = ["who", "result", "why"];

/// Extensions under which no program would open a CSV file.
pub const OTHER_FORMATS: [&str; 5] = ["numbers", "ods", "pdf", "xlsm", "xlsx"];

/// The header, and a row for each submission.
pub fn csv(rows: &[(&str, Grade)]) -> String {
    let mut writer = csv::Writer::from_writer(Vec::new());
    let rows = rows.iter().map(|(who, grade)| match grade {
        Grade::Pass(why) => [*who, "pass", why],
        Grade::Fail(why) => [*who, "fail", why],
        Grade::Stopped(why) => [*who, "stopped", why],
    });
    for row in [HEADER].into_iter().chain(rows) {
        // Writing rows of one length to memory never fails.
        let _ = writer.write_record(row.map(cell));
    }
    String::from_utf8_lossy(&writer.into_inner().unwrap_or_default()).into_owned()
}

/// A text on one line, with an apostrophe wherever a spreadsheet could see the start of a formula.
fn cell(text: &str) -> String {
    const SIGNS: [char; 8] = ['=', '+', '-', '@', '＝', '＋', '－', '＠'];
    // The marks around right-to-left names would be printed as replacement characters.
    let text = text.replace(['\u{2068}', '\u{2069}'], "").replace(['\n', '\r', '\t'], " ");
    let text = visible(&text);
    // In much of Europe, Excel splits a line at semicolons, even within our quotes.
    let parts = text.trim().split(';').map(|part| {
        let start = part.trim_start_matches(|it: char| it.is_whitespace() || it == '"');
        [if start.starts_with(SIGNS) { "'" } else { "" }, part].concat()
    });
    parts.collect::<Vec<_>>().join(";")
}

/// Whether writing there destroys nothing but earlier grades.
pub fn may_replace(path: &Path) -> bool {
    !path.is_file() || path.metadata().is_ok_and(|it| it.len() == 0) || is_table(path)
}

/// Whether this command has written the file.
pub fn is_table(path: &Path) -> bool {
    let mut start = Vec::new();
    let read = File::open(path).and_then(|file| file.take(32).read_to_end(&mut start));
    let start = String::from_utf8_lossy(&start);
    read.is_ok() && start.trim_start_matches('\u{feff}').lines().next() == Some(&HEADER.join(","))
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
