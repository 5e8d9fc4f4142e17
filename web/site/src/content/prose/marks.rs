//! Takes out of a text what isn't Markdown: front matter, comments, formulas and `{{…}}`. The parser's events say where
//! code is, and there everything stays as typed.
//!
//! A placeholder stands for each `{{…}}`. Markdown treats it as a letter, so `**{{token seed A}}**` is bold beside
//! Chinese text too, and a `*` or `|` between the braces means nothing to it.

use super::{
    Mark, OPTIONS, Prose,
    containers::{self, Numbered},
    foreign, front_matter, slips,
};
use crate::content::{
    facts::{self, FACTS},
    hidden,
};
use fencelab::{text::LineIndex, timeline::is_newline};
use pulldown_cmark::{Event, Parser, Tag};
use std::ops::Range;

/// How many `{{…}}` a page may have. Each of them runs a timeline.
const MARKS_MAX: usize = 500;

/// The placeholder of the first mark: the start of Unicode's last private plane.
const FIRST: u32 = 0x10_0000;

/// The placeholders of formulas and other tools' templates.
const FOREIGN: Range<u32> = 0x10_1000..0x10_f000;

/// A placeholder for nothing. Markdown wants a letter on the inside of `**` if there's one on the outside, and in Chinese
/// there always is: `**注意：**不要`.
pub const LETTER: char = '\u{10fffd}';

/// A line for the Markdown parser.
pub struct Line {
    /// Its number in the file, from 1.
    pub number: usize,
    pub text: String,
    starts_in_code: bool,
}

/// The number of the mark that this character stands for.
pub fn mark_of(letter: char) -> Option<usize> {
    u32::from(letter).checked_sub(FIRST).map(|it| it as usize)
}

/// The number of the mark that this whole text stands for.
pub fn only_mark(text: &str) -> Option<usize> {
    text.trim().parse().ok().and_then(mark_of)
}

/// Replaces each placeholder by its value. One without a value is left out.
pub fn filled(text: &str, values: &[String]) -> String {
    let mut out = String::new();
    for letter in text.chars() {
        match mark_of(letter) {
            Some(mark) => out.extend(values.get(mark).map(String::as_str)),
            None => out.push(letter),
        }
    }
    out
}

/// Whether this has the placeholder of a formula or a template.
pub fn has_foreign(text: &str) -> bool {
    text.chars().any(|letter| FOREIGN.contains(&letter.into()))
}

/// Puts formulas and templates back as they were typed.
pub fn restored(text: &str, prose: &Prose) -> String {
    let mut out = String::new();
    for letter in text.chars() {
        let at = u32::from(letter).checked_sub(FOREIGN.start);
        match at.and_then(|at| prose.foreign.get(at as usize)) {
            Some(typed) => out += typed,
            None => out.push(letter),
        }
    }
    out
}

/// Returns the lines without comments, and with placeholders. Adds the marks to `prose`.
pub fn replace(text: &str, prose: &mut Prose) -> Vec<Line> {
    let text = filled(text, &[]).replace(is_newline, "\n");
    let skipped = front_matter::length(&text, prose);
    text[..skipped].clone_into(&mut prose.front_matter);
    let first = LineIndex::new(&text).line_at(skipped);
    let mut lines = Vec::new();
    let numbered: Vec<_> = (first..).zip(text[skipped..].split('\n').map(str::to_owned)).collect();
    let marked = containers::marked(&numbered, &mut prose.indented);
    for mut line in scan(&marked, prose) {
        let alone = only_mark(&line.text).and_then(|mark| prose.marks.get_mut(mark));
        let alone = alone.filter(|mark| mark.step_event().is_none());
        if let Some(mark) = alone.filter(|it| !FACTS.contains(&&*facts::split(&it.asked).0)) {
            mark.is_directive = true;
            // A paragraph of its own, whatever stands above and below it.
            let texts = ["", line.text.trim(), ""].map(str::to_owned);
            lines.extend(texts.map(|text| Line { text, ..line }));
            continue;
        }
        if !line.starts_in_code {
            line.text = with_plain_start(&line.text);
            if let Some(problem) = slips::in_line(&line.text) {
                prose.report(line.number, problem);
            }
        }
        lines.push(line);
    }
    lines
}

/// Where code is, in the order of the text.
pub struct Code(Vec<Range<usize>>);

impl Code {
    pub fn of(text: &str) -> Self {
        let events = Parser::new_ext(text, OPTIONS).into_offset_iter();
        let code = events
            .filter(|(event, _)| matches!(event, Event::Code(_) | Event::Start(Tag::CodeBlock(_))));
        Self(code.map(|(_, range)| range).collect())
    }

    pub fn contains(&self, at: usize) -> bool {
        let next = self.0.partition_point(|range| range.end <= at);
        self.0.get(next).is_some_and(|range| range.contains(&at))
    }
}

fn scan(numbered: &[Numbered], prose: &mut Prose) -> Vec<Line> {
    let text = &containers::joined(numbered);
    let code = Code::of(text);
    let new = |row: usize, at: usize| {
        let indent = text[at..].len() - text[at..].trim_start_matches([' ', '\t']).len();
        Line {
            number: numbered[row].0,
            text: String::new(),
            starts_in_code: code.contains(at + indent),
        }
    };
    let (mut lines, mut line, mut row, mut at) = (Vec::new(), new(0, 0), 0, 0);
    while let Some(letter) = text[at..].chars().next() {
        let (rest, mut length) = (&text[at..], letter.len_utf8());
        let number = numbered[row].0;
        if letter == '\n' {
            lines.push(std::mem::replace(&mut line, new(row + 1, at + 1)));
        } else if code.contains(at) {
            line.text.push(letter);
            if let Some((asked, _)) = facts::first(rest) {
                slips::in_code(asked).into_iter().for_each(|it| prose.report(number, it));
            }
        } else if rest.starts_with("\\\\")
            || rest.starts_with("\\{")
            || rest.starts_with("\\}")
            || rest.starts_with("\\<")
            || rest.starts_with("\\$")
        {
            length = 2;
            line.text += &rest[..length];
        } else if let Some(inside) = hidden::start(rest) {
            let after = hidden::end(inside);
            let slip = slips::in_comment(inside, after);
            slip.into_iter().for_each(|it| prose.report(number, it));
            length = rest.len() - after.map_or(0, str::len);
        } else if let Some(after) = rest.strip_prefix("**").filter(|it| !it.starts_with('*')) {
            let is_sign = |it: char| !it.is_ascii() && !it.is_alphanumeric() && !it.is_whitespace();
            length = 2;
            line.text.extend(
                (line.text.ends_with(is_sign) && after.starts_with(char::is_alphanumeric))
                    .then_some(LETTER),
            );
            line.text += "**";
            line.text.extend(
                (text[..at].ends_with(char::is_alphanumeric) && after.starts_with(is_sign))
                    .then_some(LETTER),
            );
        } else if is_picture(rest) {
            line.text.push('!');
        } else if let Some((typed, warning)) = foreign::span(&line.text, rest) {
            length = typed;
            prose.report(number, warning);
            line.text.extend(add_foreign(&rest[..length], prose));
        } else if let Some((asked, after)) = facts::first(rest) {
            length = rest.len() - after.len();
            line.text.extend(add_mark(asked, number, prose));
        } else {
            if rest.starts_with("{{") {
                prose.report(number, slips::open_mark());
            }
            line.text.push(letter);
        }
        row += rest[..length].matches('\n').count();
        at += length;
    }
    lines.push(line);
    lines
}

/// Returns its placeholder.
fn add_mark(asked: &str, line: usize, prose: &mut Prose) -> Option<char> {
    let count = prose.marks.len();
    if count == MARKS_MAX {
        let problem = slips::too_many_marks(MARKS_MAX).at(prose.file.display());
        prose.report(line, problem);
        return None;
    }
    let asked = asked.split_whitespace().collect::<Vec<_>>().join(" ");
    prose.marks.push(Mark { asked, line, is_directive: false });
    char::from_u32(FIRST + u32::try_from(count).ok()?)
}

/// Returns its placeholder.
fn add_foreign(typed: &str, prose: &mut Prose) -> Option<char> {
    let placeholder = FOREIGN.start + u32::try_from(prose.foreign.len()).ok()?;
    prose.foreign.push(typed.to_owned());
    char::from_u32(placeholder).filter(|_| FOREIGN.contains(&placeholder))
}

/// Whether this begins as `！[…](a.png)`, with the exclamation mark of a Chinese keyboard.
fn is_picture(text: &str) -> bool {
    let link = text.strip_prefix("！[").and_then(|it| it.lines().next()?.split_once("]("));
    let file = link.and_then(|it| it.1.split_once(')')).map(|it| it.0.to_lowercase());
    file.is_some_and(|file| {
        [".png", ".jpg", ".jpeg", ".gif", ".webp", ".svg"].iter().any(|it| file.ends_with(it))
    })
}

/// Markdown knows only the plain space. Word, a Mac's option key and Chinese keyboards type others, which look the same.
fn with_plain_start(line: &str) -> String {
    if line.trim().is_empty() {
        return String::new();
    }
    let (indent, rest) = line.split_at(line.len() - line.trim_start_matches([' ', '\t']).len());
    // A Chinese list. `1、2` only names two things.
    if let Some((number, item)) = rest.split_once('、')
        && number.parse::<u8>().is_ok()
        && !item.starts_with(char::is_numeric)
    {
        return format!("{indent}{number}. {item}");
    }
    let Some((sign, after)) = rest.split_once(char::is_whitespace) else { return line.to_owned() };
    let sign = sign.replace('＃', "#").replace('＞', ">");
    let is_heading = (1..=6).contains(&sign.len()) && sign.chars().all(|it| it == '#');
    let is_number = sign.strip_suffix(['.', ')']).is_some_and(|it| it.parse::<u32>().is_ok());
    match is_heading || is_number || ["-", "*", "+", ">"].contains(&&*sign) {
        true => format!("{indent}{sign} {after}"),
        false => line.to_owned(),
    }
}
