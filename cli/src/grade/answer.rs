//! Takes the code out of one file or cell: it may be a link, or stand among other words or in HTML.

use super::{
    code,
    content::{self, Body},
    encoding::unix,
    headings, html,
    link::{self, LinkKind},
    piece::{Certainty, Piece},
    sql_code,
    start::Start,
    work::Work,
};
use fencelab::{say, timeline::limits::TEXT_BYTES_MAX, wording::Lang};
use std::collections::BTreeSet;

/// Links and pieces of code beyond this number aren't read. A student hands in one.
const PIECES_MAX: usize = 50;

/// What we've found in a file or a cell: code, or a sentence that says why there's none to grade.
pub enum Reading {
    Code(Piece),
    CodeWithErrors(Piece),
    /// The exercise's own code, unchanged.
    Exercise(Piece),
    /// Code of which we can't tell whether it's the answer, such as two different ones.
    Unclear(String),
    /// We can't read it, and it may well be the answer: a PDF, or a damaged link.
    Document(String),
    /// We can't read it, but it usually only comes with an answer: a screenshot, or a web address.
    Attachment(String),
    /// Prose, or nothing at all.
    NoCode(String),
}

impl Reading {
    fn of(piece: Piece, start: Start) -> Self {
        if start.is_same(&piece.code) {
            Self::Exercise(piece)
        } else if start.can_read(&piece.code) {
            Self::Code(piece)
        } else {
            Self::CodeWithErrors(piece)
        }
    }

    pub fn piece(&self) -> Option<&Piece> {
        match self {
            Self::Code(piece) | Self::CodeWithErrors(piece) | Self::Exercise(piece) => Some(piece),
            Self::Unclear(_) | Self::Document(_) | Self::Attachment(_) | Self::NoCode(_) => None,
        }
    }

    fn doubt(&mut self, certainty: Certainty) {
        if let Self::Code(piece) | Self::CodeWithErrors(piece) | Self::Exercise(piece) = self {
            piece.doubt(certainty);
        }
    }

    /// Whether it has code that isn't the exercise's own.
    pub fn is_attempt(&self) -> bool {
        matches!(self, Self::Code(_) | Self::CodeWithErrors(_) | Self::Unclear(_))
    }

    /// Whether it's all code, or a link.
    pub fn is_whole(&self) -> bool {
        self.piece().is_some_and(|piece| piece.certainty == Certainty::Whole)
    }

    /// Whether it has code that we had to cut out of other words.
    pub fn is_among_prose(&self) -> bool {
        self.piece().is_some() && !self.is_whole()
    }

    pub fn is_document(&self) -> bool {
        matches!(self, Self::Document(_))
    }

    pub fn may_be_answer(&self) -> bool {
        !matches!(self, Self::Attachment(_) | Self::NoCode(_))
    }

    /// The lowest says most about a student's answer.
    pub fn rank(&self) -> u8 {
        match self {
            Self::Code(_) | Self::Unclear(_) => 0,
            Self::CodeWithErrors(_) => 1,
            Self::Document(_) => 2,
            Self::Attachment(_) => 3,
            Self::Exercise(_) => 4,
            Self::NoCode(_) => 5,
        }
    }
}

/// Reads a file or a cell.
pub fn read(work: &Work, start: Start, lang: Lang) -> Reading {
    let text = match &work.content.body {
        Body::Text(text) => text,
        Body::Document(why) => return Reading::Document(why.clone()),
        Body::Attachment(why) => return Reading::Attachment(why.clone()),
    };
    if text.len() > TEXT_BYTES_MAX {
        return Reading::Document(content::too_long_message(TEXT_BYTES_MAX, lang));
    }
    let reading = above_key(text, start, lang)
        .unwrap_or_else(|| only_answer(readings(text, start, lang), start, lang));
    if work.content.has_pictures && !reading.is_attempt() {
        return Reading::Document(say!(lang,
            zh: "文档的文字里没有答案，里面的图片我们读不了。",
            en: "The document's text has no answer, and we can't read its pictures."));
    }
    reading
}

/// Reads what's above a line such as `正确答案：`, where a platform's export has the instructor's key.
/// A student could have written that line, too, so what fails above it gets no score. `None` if no
/// code follows such a line, or if there's neither code nor a place for the student's answer above it.
fn above_key(text: &str, start: Start, lang: Lang) -> Option<Reading> {
    let plain = if html::is_html(text) { html::text(text) } else { text.to_owned() };
    let lines: Vec<&str> = plain.lines().collect();
    let key = lines.iter().position(|line| is_key_label(line))?;
    let above = lines[..key].join("\n");
    let has_own_part =
        headings::has_any(&above, headings::RESPONSES) || !pieces(&above, start).is_empty();
    if !has_own_part || pieces(&lines[key..].join("\n"), start).is_empty() {
        return None;
    }
    let mut reading = only_answer(readings(&above, start, lang), start, lang);
    reading.doubt(Certainty::Guess);
    Some(if reading.is_attempt() {
        reading
    } else {
        let label = lines[key].split([':', '：']).next().unwrap_or_default().trim();
        Reading::Unclear(say!(lang,
            zh: "只有“{label}”后面有新的代码，它可能是你的，不是学生的。",
            en: "The only new code is below “{label}”, so it may be yours and not the student's."))
    })
}

fn is_key_label(line: &str) -> bool {
    let label = line.split_once([':', '：']).map(|(label, _)| headings::letters(label));
    !is_comment(line) && label.is_some_and(|label| headings::FEEDBACK.contains(&&*label))
}

/// Picks the answer among the pieces of one text. Handing in every possible answer doesn't pass.
fn only_answer(all: Vec<Reading>, start: Start, lang: Lang) -> Reading {
    let answers = all.iter().filter_map(|reading| match reading {
        Reading::Code(piece) => Some(start.statements(&piece.code)),
        _ => None,
    });
    let count = answers.collect::<BTreeSet<_>>().len();
    if count > 1 {
        return Reading::Unclear(say!(lang,
            zh: "这里有{count}份不同的答案。只留一份，再评一次。",
            en: "There are {count} different answers here. Keep one, and grade again."));
    }
    let has_damaged_link = all.iter().any(Reading::is_document);
    let best = all.into_iter().min_by_key(Reading::rank);
    let mut best = best.unwrap_or_else(|| Reading::NoCode(empty_message(lang)));
    if has_damaged_link {
        best.doubt(Certainty::Guess);
    }
    best
}

pub fn empty_message(lang: Lang) -> String {
    say!(lang, zh: "作业是空的。", en: "The submission is empty.")
}

/// Whether a cell of a list has a link or code.
pub fn is_in(cell: &str, start: Start) -> bool {
    link::has_address(cell)
        || cell.trim().contains(char::is_whitespace) && !pieces(cell, start).is_empty()
}

/// Whether a text has a link, or code that isn't the exercise's own.
pub fn is_attempt(text: &str, start: Start) -> bool {
    link::find(text).next().is_some()
        || pieces(text, start).iter().any(|piece| !start.is_same(&piece.code))
}

/// The pieces of code in a text, also those with errors. None if it's all prose.
pub fn pieces(text: &str, start: Start) -> Vec<Piece> {
    match start {
        Start::Document(_) => code::pieces(text, start, PIECES_MAX),
        Start::Sql(_, exercise) => Vec::from_iter(sql_code::piece(text, start, exercise)),
    }
}

/// The code in a text and in its links, or why there's none.
fn readings(text: &str, start: Start, lang: Lang) -> Vec<Reading> {
    let is_html = html::is_html(text);
    let plain = if is_html { html::text(text) } else { text.to_owned() };
    let mut found: Vec<_> =
        pieces(&plain, start).into_iter().map(|piece| Reading::of(piece, start)).collect();
    // A link in a text without errors is in a comment.
    let may_link = found.is_empty() || !start.can_read(&plain);
    // In HTML, a link may be an attribute, or be split by tags.
    let lines = plain.lines().chain(text.lines().filter(|_| is_html));
    let links = lines.filter(|line| may_link && !is_comment(line)).flat_map(link::find);
    let kind = if matches!(start, Start::Sql(..)) { LinkKind::Sql } else { LinkKind::Timeline };
    for link in links.take(PIECES_MAX) {
        match link.text(kind) {
            Ok(code) if start.statements(&code).is_empty() => {}
            Ok(code) => found.push(Reading::of(Piece::whole(&unix(&code)), start)),
            Err(damage) => found.push(Reading::Document(damage.why(lang))),
        }
    }
    doubt_choice(&mut found, start);
    if !found.is_empty() || start.statements(&plain).is_empty() {
        return found;
    }
    if may_link && plain.lines().any(|line| !is_comment(line) && line.contains("://")) {
        return vec![Reading::Attachment(kind.missing_message(lang))];
    }
    let why = say!(lang, zh: "这段文字里没有找到代码或链接。", en: "There's no code and no link in this text.");
    vec![Reading::NoCode(why)]
}

/// If one text has different pieces, the one that counts is our choice.
fn doubt_choice(found: &mut [Reading], start: Start) {
    let pieces = found.iter().filter_map(Reading::piece);
    let different: BTreeSet<_> = pieces.map(|piece| start.statements(&piece.code)).collect();
    let has_copy = different.contains(&start.statements(start.text()));
    let certainty = match different.len() {
        0 | 1 => return,
        2 if has_copy => Certainty::Guess,
        _ => Certainty::Ambiguous,
    };
    for reading in found {
        reading.doubt(certainty);
    }
}

/// A comment may cite the exercise's own link.
fn is_comment(line: &str) -> bool {
    let line = line.trim_start();
    ["#", "＃", "//", "--"].iter().any(|sign| line.starts_with(sign))
        && link::find(line).next().is_none_or(|link| link.start > 0)
}
