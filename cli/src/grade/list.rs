//! Reads a list with one link on each line, and perhaps a name in front of it.

use super::{answer, link, start::Start, submissions::Submission};
use crate::files;
use fencelab::{say, wording::Lang};
use std::path::Path;

/// Whether a file is a list, and not one student's answer.
pub fn is_list(file: &Path, text: &str) -> bool {
    let lines = text.lines().filter(|it| !it.trim().is_empty());
    let links = lines.clone().filter(|it| link::find(it).next().is_some()).count();
    match &*files::extension(file) {
        "csv" | "tsv" => true,
        // These repeat their link, or cite one.
        "html" | "htm" | "url" | "tl" | "sql" => false,
        _ => links > 1 && links * 2 >= lines.count(),
    }
}

/// A submission for each line, except a header and empty lines. Each line is read alone, so that a stray quote spoils no
/// other.
pub fn read(text: &str, start: Start, lang: Lang) -> Vec<Submission> {
    let mut lines = (1..).zip(text.lines()).filter(|(_, it)| !cells(it).is_empty()).peekable();
    lines.next_if(|(_, it)| is_header(it));
    let submission = |(number, line): (u32, &str)| {
        let link = link::find(line).next().map(|(at, _)| at);
        let link = link.or_else(|| Some(line.find("://")? + "://".len()));
        let (name, text) = match link {
            Some(at) => {
                let before = before_address(&line[..at]);
                let candidates = answer::candidates(&line[before.len()..], start, lang);
                let mut name = cells(before);
                if name.is_empty() {
                    name = cells(line).into_iter().skip(1).collect();
                }
                (name.join(" "), answer::choose(candidates, start, lang))
            }
            None => (
                cells(line).join(" "),
                Err(say!(lang, zh: "这一行没有链接。", en: "There is no link on this line.")),
            ),
        };
        let unnamed = || say!(lang, zh: "第{number}行", en: "line {number}");
        Submission { who: if name.is_empty() { unnamed() } else { name }, text }
    };
    lines.map(submission).collect()
}

/// What stands in front of the address that this text ends in.
fn before_address(text: &str) -> &str {
    let is_address = |it: char| it.is_ascii_graphic() && !",;\"<".contains(it);
    let scheme = ["https://", "http://", "file://"].iter().filter_map(|it| text.rfind(it)).max();
    // An address in an earlier cell is another one.
    let scheme = scheme.filter(|at| !text[*at..].contains([',', '\t', ' ']));
    &text[..scheme.unwrap_or(text.trim_end_matches(is_address).len())]
}

/// The cells of a line that aren't empty.
fn cells(line: &str) -> Vec<String> {
    let delimiter = [b'\t', b',', b';'].into_iter().find(|it| line.as_bytes().contains(it));
    let mut reader = csv::ReaderBuilder::new()
        .has_headers(false)
        .delimiter(delimiter.unwrap_or(b','))
        .from_reader(line.as_bytes());
    let record = reader.records().flatten().next().unwrap_or_default();
    let is_gap = |it: char| it.is_whitespace() || ":：，".contains(it);
    let cells = record.iter().map(|it| it.trim_matches(is_gap).to_owned());
    cells.filter(|it| !it.is_empty()).collect()
}

/// A first line without a link may also be a student who has handed in nothing.
fn is_header(line: &str) -> bool {
    const WORDS: [&str; 9] =
        ["link", "links", "url", "name", "who", "student", "answer", "submission", "timestamp"];
    let line = line.to_lowercase();
    let has_word = line.split(|it: char| !it.is_alphabetic()).any(|it| WORDS.contains(&it));
    let has_chinese_word = ["链接", "网址", "姓名", "学号"].iter().any(|it| line.contains(it));
    (has_word || has_chinese_word) && !line.contains("://") && link::find(&line).next().is_none()
}
