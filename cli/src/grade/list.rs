//! Reads a list: a form's export, or a text with a link on each line and perhaps a name in front of it.

use super::{
    answer, link,
    records::{self, Record},
    start::Start,
    student::{HandedIn, Student},
};
use crate::files;
use fencelab::{say, wording::Lang};
use std::path::Path;

/// Words in the heading of a column of ids, the surest first.
const IDS: [&[&str]; 3] = [
    &["student id", "studentid", "student number", "id number", "idnumber", "user id", "学号"],
    &["id", "identifier", "工号"],
    &["username", "email", "邮箱", "账号"],
];
const NAMES: &[&str] = &["name", "surname", "who", "student", "姓名", "名字"];
const OTHERS: &[&str] = &[
    "answer",
    "code",
    "link",
    "links",
    "sql",
    "submission",
    "timestamp",
    "url",
    "答案",
    "代码",
    "链接",
    "网址",
];

pub fn is_csv_or_tsv(file: &Path) -> bool {
    ["csv", "tsv"].contains(&&*files::extension(file))
}

/// Whether a file is a list, and not one student's answer.
pub fn is_list(file: &Path, text: &str) -> bool {
    let lines = text.lines().filter(|it| !it.trim().is_empty());
    let links = lines.clone().filter(|it| link::find(it).next().is_some()).count();
    // These repeat their link, or cite one.
    let is_answer = ["html", "htm", "url", "tl", "sql"].contains(&&*files::extension(file));
    // Excel's "Unicode Text" has tabs, and ends in `.txt`.
    let headings = text.lines().next().unwrap_or_default().split('\t');
    let has_header = headings.filter(|cell| cell.len() < 40 && is_heading(cell)).count() > 1;
    is_csv_or_tsv(file) || !is_answer && (has_header || links > 1 && links * 2 >= lines.count())
}

/// What each record holds, except the header and the titles above it.
pub fn read(text: &str, start: Start, lang: Lang) -> Vec<HandedIn> {
    let mut records = records::read(text);
    let mut headings = Vec::new();
    if let Some(place) = header(&records, start) {
        headings =
            records.drain(..=place).next_back().map(|header| header.cells).unwrap_or_default();
    }
    forget_counter(&mut headings, &records);
    let handed_in = |record: &Record| {
        let (who, texts) = split(record, start, lang);
        let student = student(&headings, &record.cells).unwrap_or_else(|| Student::of(&who));
        let number = record.number;
        let who = if who.is_empty() {
            say!(lang, zh: "第{number}行", en: "line {number}")
        } else {
            who
        };
        HandedIn { who, student, texts }
    };
    records.iter().map(handed_in).collect()
}

/// The place of the header. A line without an answer may also be a title, or a student who has handed in nothing.
fn header(records: &[Record], start: Start) -> Option<usize> {
    // A form's heading is its question, which may quote the exercise.
    let is_answer = |cell: &String| {
        has_address(cell)
            || answer::pieces(cell, start).iter().any(|piece| !start.is_same(&piece.code))
    };
    let top = records.iter().take_while(|record| !record.cells.iter().any(is_answer));
    let counts = top.map(|record| record.cells.iter().filter(|cell| is_heading(cell)).count());
    let counts: Vec<usize> = counts.collect();
    let most = *counts.iter().max()?;
    let place = counts.iter().position(|count| *count == most)?;
    if most > 1 {
        return Some(place);
    }
    let has_code = records[0].cells.iter().any(|cell| holds_answer(cell, start));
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
    IDS.into_iter().chain([NAMES, OTHERS]).any(|words| has_any(cell, words))
}

/// Forgets the heading of a form's own `ID`, which only counts the responses, if each has an email address.
fn forget_counter(headings: &mut [String], records: &[Record]) {
    let counts = |place: usize| {
        (1..)
            .zip(records)
            .all(|(number, record): (u32, _)| record.cells.get(place) == Some(&number.to_string()))
    };
    let counter =
        (0..headings.len()).find(|place| has_any(&headings[*place], IDS[1]) && counts(*place));
    // An anonymous form has a column for addresses, too, and the same word in each row.
    let has_email = |record: &Record| {
        let mut columns = headings.iter().zip(&record.cells);
        columns.any(|(heading, cell)| has_any(heading, IDS[2]) && cell.contains('@'))
    };
    if let Some(place) = counter.filter(|_| records.iter().all(has_email)) {
        headings[place].clear();
    }
}

fn has_any(heading: &str, words: &[&str]) -> bool {
    let spaced =
        format!(" {} ", heading.to_lowercase().replace(|sign: char| !sign.is_alphabetic(), " "));
    words.iter().any(|word| {
        spaced.contains(&if word.is_ascii() { format!(" {word} ") } else { (*word).to_owned() })
    })
}

/// Who the columns say that it is. `None` if they don't, or if the record has other columns than the header.
fn student(headings: &[String], cells: &[String]) -> Option<Student> {
    let columns = || headings.iter().zip(cells.iter().map(|cell| cell.trim()));
    let id = IDS.iter().find_map(|words| columns().find(|(heading, _)| has_any(heading, words)));
    let is_name = |heading: &str| {
        has_any(heading, NAMES) && !has_any(heading, &[&IDS.concat(), OTHERS].concat())
    };
    let names: Vec<&str> =
        columns().filter(|(heading, _)| is_name(heading)).map(|(_, cell)| cell).collect();
    let student = Student::new(id.map_or("", |(_, cell)| cell), names.join(" ").trim());
    let fits =
        cells.len() == headings.len() && !has_address(&student.name) && !has_address(&student.id);
    (fits && student != Student::default()).then_some(student)
}

fn has_address(text: &str) -> bool {
    text.contains("://") || link::find(text).next().is_some()
}

fn holds_answer(cell: &str, start: Start) -> bool {
    has_address(cell)
        || cell.trim().contains(char::is_whitespace) && !answer::pieces(cell, start).is_empty()
}

/// A record's `who`, and its texts.
fn split(record: &Record, start: Start, lang: Lang) -> (String, Vec<Result<String, String>>) {
    let line = record.text;
    let link = link::find(line).next().map(|(at, _)| at);
    let link = link.or_else(|| Some(line.find("://")? + "://".len()));
    // A typed line may have no delimiter at all between its name and its link.
    if let Some(at) = link.filter(|_| !line.contains('\n') && matches!(start, Start::Document(_))) {
        let before = before_address(&line[..at]);
        let mut who = joined(&records::cells(before, records::delimiter(before)));
        if who.is_empty() {
            who = joined(record.cells.iter().filter(|cell| !has_address(cell)));
        }
        return (who, vec![Ok(line[before.len()..].to_owned())]);
    }
    let (answers, others): (Vec<&String>, _) =
        record.cells.iter().partition(|cell| holds_answer(cell, start) || cell.contains('\n'));
    let mut texts: Vec<_> = answers.into_iter().map(|cell| Ok(cell.clone())).collect();
    if texts.is_empty() {
        texts.push(Err(say!(lang, zh: "这一行没有链接，也没有代码。", en: "There is no link and no code on this line.")));
    }
    (joined(others), texts)
}

/// What stands in front of the address that this text ends in.
fn before_address(text: &str) -> &str {
    let is_address = |it: char| it.is_ascii_graphic() && !",;\"<".contains(it);
    let scheme = ["https://", "http://", "file://"].iter().filter_map(|it| text.rfind(it)).max();
    // An address in an earlier cell is another one.
    let scheme = scheme.filter(|at| !text[*at..].contains([',', '\t', ' ']));
    &text[..scheme.unwrap_or(text.trim_end_matches(is_address).len())]
}

/// The cells that aren't empty, in one text.
fn joined<'c>(cells: impl IntoIterator<Item = &'c String>) -> String {
    let is_gap = |it: char| it.is_whitespace() || ":：，".contains(it);
    let cells = cells.into_iter().map(|cell| cell.trim_matches(is_gap));
    cells.filter(|cell| !cell.is_empty()).collect::<Vec<_>>().join(" ")
}
