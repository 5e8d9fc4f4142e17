//! Reads a list: a form's export, or a text with a link on each line and perhaps a name in front of it.

mod columns;
mod own_cells;

use super::{
    cells::is_address,
    detector::AnswerDetector,
    file_names,
    item::Item,
    student::{IdSource, Student},
    submission::Submission,
};
use crate::read::{
    headings::{self, IDS, NAMES, OTHERS, RESPONSES, SHARED, has_any},
    link::{self, has_address},
    table::{self, Record, Table},
};
use columns::Columns;
use fencelab::{say, wording::Lang};
use fencelab_files as files;
use std::{collections::BTreeSet, path::Path};

/// One record of a list. A student may have several.
pub struct Response {
    pub submission: Submission,
    /// Names the record in the summary, without the cells that are about a classmate.
    pub place: String,
    pub identity: Identity,
    /// What releases up to 6db2e749 made of all its cells. It only serves to keep corrections.
    pub v1_identity: Identity,
}

/// Whose a record says that it is.
pub struct Identity {
    pub student: Student,
    /// The cells that say whose it is.
    pub labels: Vec<String>,
    /// The cell with the student's id. Empty if the list has none, or only counts its responses.
    pub stated_id: String,
    /// Empty if the list has no column of names.
    pub stated_name: String,
}

pub fn is_csv_or_tsv(file: &Path) -> bool {
    ["csv", "tsv"].contains(&&*files::extension(file))
}

/// Whether a file is a list, and not one student's answer.
pub fn is_list(file: &Path, text: &str) -> bool {
    let lines = text.lines().filter(|line| !line.trim().is_empty());
    let links = lines.clone().filter(|line| link::find(line).next().is_some()).count();
    // These repeat their link, or cite one.
    let is_answer = ["html", "htm", "url", "tl", "sql"].contains(&&*files::extension(file));
    // Excel's "Unicode Text" has tabs, and ends in `.txt`.
    let headings = text.lines().next().unwrap_or_default().split('\t');
    let has_header = headings.filter(|cell| cell.len() < 40 && is_heading(cell)).count() > 1;
    is_csv_or_tsv(file) || !is_answer && (has_header || links > 1 && links * 2 >= lines.count())
}

/// What each record holds, except the header, the titles above it and totals.
pub fn read(table: Table, detector: &dyn AnswerDetector, lang: Lang) -> Vec<Response> {
    let mut records = table.records;
    let mut headings = Vec::new();
    if let Some(place) = header(&records, detector) {
        headings =
            records.drain(..=place).next_back().map(|header| header.cells).unwrap_or_default();
    }
    records.retain(|record| {
        !headings::is_total(&record.cells)
            || record.cells.iter().any(|cell| detector.has_link_or_code(cell))
    });
    forget_counter(&mut headings, &records);
    let columns = Columns::new(&headings, &records, detector);
    let (whos, items): (Vec<_>, Vec<_>) =
        records.iter().map(|record| split(record, &columns, detector, lang)).unzip();

    let own_records = own_cells::only(&headings, &records);
    let mut own_whos = whos.clone();
    for ((own, record), who) in own_records.iter().zip(&records).zip(&mut own_whos) {
        if own.cells != record.cells {
            *who =
                joined(own.cells.iter().filter(|cell| !columns::looks_like_answer(cell, detector)));
        }
    }
    let todays = identities(&headings, &own_records, &own_whos);
    let v1_identities = identities(&headings, &records, &whos);

    let mut all = Vec::new();
    let rows = records.iter().zip(whos).zip(items);
    for (((record, who), items), (identity, v1_identity)) in
        rows.zip(todays.into_iter().zip(v1_identities))
    {
        let who = if who.is_empty() { line_name(record, lang) } else { who };
        let place = if identity.labels == v1_identity.labels {
            who.clone()
        } else {
            joined([line_name(record, lang)].iter().chain(&identity.labels))
        };
        let submission = Submission::new(who, identity.student.clone(), items);
        all.push(Response { submission, place, identity, v1_identity });
    }
    all
}

/// Where the columns don't say whose a record is, its `who` has to.
fn identities(headings: &[String], records: &[Record], whos: &[String]) -> Vec<Identity> {
    let id_column = id_column(headings, records);
    let is_counted = id_column.is_some_and(|column| is_counter(column, records));
    let source = if is_counted { IdSource::Counter } else { IdSource::Columns };
    let counter = id_column.filter(|column| is_counted && !has_any(&headings[*column], IDS[0]));
    let guessed = file_names::of_class(&whos.iter().map(String::as_str).collect::<Vec<_>>());

    let mut all = Vec::new();
    for ((record, who), guessed) in records.iter().zip(whos).zip(guessed) {
        let named = student(headings, id_column, &record.cells);
        let stated_name = named
            .as_ref()
            .map(|student| whole_name(headings, &record.cells, student))
            .unwrap_or_default();
        let labels = match &named {
            Some(_) => labels(headings, &record.cells, &stated_name, counter),
            None => vec![who.clone()],
        };
        let stated_id = match &named {
            Some(student) if counter.is_none() => student.id.clone(),
            _ => String::new(),
        };
        let student = named.map_or(guessed, |student| Student { source, ..student });
        all.push(Identity { student, labels, stated_id, stated_name });
    }
    all
}

fn line_name(record: &Record, lang: Lang) -> String {
    let number = record.line;
    say!(lang, zh: "第{number}行", en: "line {number}")
}

fn whole_name(headings: &[String], cells: &[String], student: &Student) -> String {
    let parts = headings.iter().zip(cells).filter(|(heading, _)| headings::is_name_part(heading));
    let parts: Vec<&str> = parts.map(|(_, cell)| cell.trim()).collect();
    // `Vorname` and `Nachname`, or `姓` and `名`.
    if student.name.is_empty() && parts.len() > 1 { parts.join(" ") } else { student.name.clone() }
}

/// The student's name, ids and addresses. A `counter` of responses is none of those.
fn labels(
    headings: &[String],
    cells: &[String],
    name: &str,
    counter: Option<usize>,
) -> Vec<String> {
    let mut labels = vec![name.to_owned()];
    for (column, (heading, cell)) in headings.iter().zip(cells).enumerate() {
        if headings::is_id(heading) && counter != Some(column) {
            labels.push(cell.trim().to_owned());
        }
    }

    // Microsoft Forms translates every heading but its own `ID`. An address needs no heading.
    let mut id_headings = headings.iter().filter(|heading| headings::is_id(heading));
    if name.is_empty() && id_headings.all(|heading| heading.eq_ignore_ascii_case("id")) {
        for (heading, cell) in headings.iter().zip(cells) {
            if is_address(cell) && !headings::is_about_others(heading) {
                labels.push(cell.trim().to_owned());
            }
        }
    }
    labels
}

/// Any `ID` but a student's could be the course's, so it has to differ in most rows.
fn id_column(headings: &[String], records: &[Record]) -> Option<usize> {
    for (rank, words) in IDS.iter().enumerate() {
        for (column, heading) in headings.iter().enumerate() {
            let cells = records.iter().filter_map(|record| record.cells.get(column));
            let is_filled = cells.clone().any(|cell| !cell.trim().is_empty());
            let differs = 2 * cells.collect::<BTreeSet<_>>().len() > records.len();
            if has_any(heading, words)
                && is_filled
                && (rank == 0 || differs && !has_any(heading, SHARED))
            {
                return Some(column);
            }
        }
    }
    None
}

/// The place of the header. A line without an answer may also be a title, or a student who has handed in nothing.
fn header(records: &[Record], detector: &dyn AnswerDetector) -> Option<usize> {
    // A form's heading is its question, which may quote the exercise.
    let is_answer = |cell: &String| has_address(cell) || detector.has_attempt(cell);
    let top = records.iter().take_while(|record| !record.cells.iter().any(is_answer));
    let counts = top.map(|record| record.cells.iter().filter(|cell| is_heading(cell)).count());
    let counts: Vec<usize> = counts.collect();
    let most = *counts.iter().max()?;
    let place = counts.iter().position(|count| *count == most)?;
    if most > 1 {
        return Some(place);
    }
    let has_code = records[0].cells.iter().any(|cell| detector.has_link_or_code(cell));
    (!has_code && (counts[0] == 1 || is_foreign_header(records))).then_some(0)
}

/// Whether the first record is a header in another language: it has a word where each student has a number or an address.
fn is_foreign_header(records: &[Record]) -> bool {
    let [first, others @ ..] = records else { return false };
    let identifies =
        |cell: &String| cell.contains(|sign: char| sign.is_ascii_digit() || sign == '@');
    let is_column_of_ids = |place: usize| {
        others.iter().all(|record| {
            record
                .cells
                .get(place)
                .is_some_and(|cell| identifies(cell) && !cell.contains(' ') && !has_address(cell))
        })
    };
    !others.is_empty()
        && others.iter().all(|record| record.cells.len() <= first.cells.len())
        && first.cells.iter().all(|cell| !cell.is_empty())
        && (0..first.cells.len())
            .any(|place| !identifies(&first.cells[place]) && is_column_of_ids(place))
}

fn is_heading(cell: &str) -> bool {
    IDS.into_iter().chain([NAMES, RESPONSES, OTHERS]).any(|words| has_any(cell, words))
}

/// Forgets the heading of a form's own `ID`, which only counts the responses, if each has an email address.
fn forget_counter(headings: &mut [String], records: &[Record]) {
    let counter = (0..headings.len())
        .find(|column| has_any(&headings[*column], IDS[1]) && is_counter(*column, records));
    // An anonymous form has a column for addresses, too, and the same word in each row.
    let has_email = |record: &Record| {
        let mut columns = headings.iter().zip(&record.cells);
        columns.any(|(heading, cell)| has_any(heading, IDS[2]) && cell.contains('@'))
    };
    if let Some(place) = counter.filter(|_| records.iter().all(has_email)) {
        headings[place].clear();
    }
}

fn is_counter(column: usize, records: &[Record]) -> bool {
    let mut numbered = (1_usize..).zip(records);
    numbered.all(|(number, record)| record.cells.get(column) == Some(&number.to_string()))
}

/// Who the columns say that it is. `None` if they don't, or if the record has other columns than the header.
fn student(headings: &[String], id_column: Option<usize>, cells: &[String]) -> Option<Student> {
    let id = id_column.and_then(|column| cells.get(column)).map_or("", |cell| cell.trim());
    let mut names = Vec::new();
    for (heading, cell) in headings.iter().zip(cells) {
        if headings::is_name(heading) {
            names.push(cell.trim());
        }
    }
    let student = Student::new(id, names.join(" ").trim(), IdSource::Columns);
    let fits =
        cells.len() == headings.len() && !has_address(&student.name) && !has_address(&student.id);
    (fits && !(student.id.is_empty() && student.name.is_empty())).then_some(student)
}

/// A record's `who`, and its work.
fn split(
    record: &Record,
    columns: &Columns,
    detector: &dyn AnswerDetector,
    lang: Lang,
) -> (String, Vec<Item>) {
    let line = &record.text;
    let link = link::find(line).next().map(|link| link.start);
    let link = link.or_else(|| Some(line.find("://")? + "://".len()));
    // A typed line may have no delimiter at all between its name and its link.
    let is_typed = !line.contains('\n') && record.cells.iter().all(|cell| !detector.has_code(cell));
    if let Some(at) = link.filter(|_| is_typed) {
        let before = before_address(&line[..at]);
        let mut who = joined(&table::cells(before, table::delimiter(before)));
        if who.is_empty() {
            who = joined(record.cells.iter().filter(|cell| !has_address(cell)));
        }
        if !columns.fit(record) {
            return (who, vec![Item::of_link(&line_name(record, lang), &line[before.len()..])]);
        }
        return (who, columns.items(record, detector));
    }
    let others = record.cells.iter().filter(|cell| !columns::looks_like_answer(cell, detector));
    (joined(others), columns.items(record, detector))
}

/// What stands in front of the address that this text ends in.
fn before_address(text: &str) -> &str {
    let is_address = |sign: char| sign.is_ascii_graphic() && !",;\"<".contains(sign);
    let scheme =
        ["https://", "http://", "file://"].iter().filter_map(|scheme| text.rfind(scheme)).max();
    // An address in an earlier cell is another one.
    let scheme = scheme.filter(|at| !text[*at..].contains([',', '\t', ' ']));
    &text[..scheme.unwrap_or(text.trim_end_matches(is_address).len())]
}

/// The cells that aren't empty, in one text.
fn joined<'c>(cells: impl IntoIterator<Item = &'c String>) -> String {
    let is_gap = |sign: char| sign.is_whitespace() || ":：，".contains(sign);
    let cells = cells.into_iter().map(|cell| cell.trim_matches(is_gap));
    cells.filter(|cell| !cell.is_empty()).collect::<Vec<_>>().join(" ")
}
