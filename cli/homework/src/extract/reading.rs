//! Takes the code out of one file or cell: it may be a link, or stand among other words or in HTML.

use super::{
    feedback, program,
    prose::is_comment,
    snippet::{Certainty, Snippet},
    sql,
    starter_code::StarterCode,
};
use crate::{
    assign::item::Item,
    read::{
        content::{self, Body, Content},
        html,
        layout::{DEFAULT_TAB_TWIPS, Layout},
        link::{self, LinkKind},
    },
};
use fencelab::{say, text::with_unix_line_ends, timeline::limits::TEXT_BYTES_MAX, wording::Lang};
use std::collections::BTreeSet;

/// Links and pieces of code beyond this number aren't read. A student hands in one.
const SNIPPETS_MAX: usize = 50;

/// What we've found in a file or a cell: code, or a sentence that says why there's none to grade.
pub enum Reading {
    Code(Snippet),
    CodeWithErrors(Snippet),
    /// The exercise's own code, unchanged.
    Exercise(Snippet),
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
    fn of(snippet: Snippet, starter: StarterCode) -> Self {
        if starter.is_same(&snippet.code) {
            Self::Exercise(snippet)
        } else if starter.can_read(&snippet.code) {
            Self::Code(snippet)
        } else {
            Self::CodeWithErrors(snippet)
        }
    }

    pub fn snippet(&self) -> Option<&Snippet> {
        match self {
            Self::Code(snippet) | Self::CodeWithErrors(snippet) | Self::Exercise(snippet) => {
                Some(snippet)
            }
            Self::Unclear(_) | Self::Document(_) | Self::Attachment(_) | Self::NoCode(_) => None,
        }
    }

    fn doubt(&mut self, certainty: Certainty) {
        if let Self::Code(snippet) | Self::CodeWithErrors(snippet) | Self::Exercise(snippet) = self
        {
            snippet.doubt(certainty);
        }
    }

    /// Whether it has code that isn't the exercise's own.
    pub fn is_attempt(&self) -> bool {
        matches!(self, Self::Code(_) | Self::CodeWithErrors(_) | Self::Unclear(_))
    }

    /// Whether it's all code, or a link.
    pub fn is_whole(&self) -> bool {
        self.snippet().is_some_and(|snippet| snippet.certainty == Certainty::Whole)
    }

    /// Whether it has code that we had to cut out of other words.
    pub fn is_among_prose(&self) -> bool {
        self.snippet().is_some() && !self.is_whole()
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
pub fn read(item: &Item, starter: StarterCode, lang: Lang) -> Reading {
    let reading = of_content(&item.content, starter, lang);

    // A style often only sets code apart from prose, so its indent counts only where the code needs it.
    if let (Reading::CodeWithErrors(_), Some(styled)) = (&reading, &item.content.styled)
        && let readable @ (Reading::Code(_) | Reading::Exercise(_)) =
            of_content(styled, starter, lang)
    {
        return readable;
    }
    reading
}

fn of_content(content: &Content, starter: StarterCode, lang: Lang) -> Reading {
    let text = match &content.body {
        Body::Text(text) => text,
        Body::Document(why) => return Reading::Document(why.clone()),
        Body::Attachment(why) => return Reading::Attachment(why.clone()),
    };
    if text.len() > TEXT_BYTES_MAX {
        return Reading::Document(content::too_long_message(TEXT_BYTES_MAX, lang));
    }
    let html = html::is_html(text).then_some(text.as_str());
    let Some(page) = html.map_or(Some(Layout::default()), html::layout) else {
        return Reading::Document(say!(lang,
            zh: "HTML的标签嵌套太深，读不了。",
            en: "This HTML can't be read: its tags are nested too deeply."));
    };
    let plain = if html.is_some() { &page.text(DEFAULT_TAB_TWIPS) } else { text };
    let layout = if html.is_some() { &page } else { &content.layout };

    let mut reading = above_key(plain, starter, lang)
        .unwrap_or_else(|| only_answer(readings(plain, html, starter, lang), starter, lang));
    if let (StarterCode::Document(_), Some(snippet)) = (starter, reading.snippet())
        && program::may_be_misindented(&snippet.code, layout)
    {
        reading.doubt(Certainty::ConvertedIndent);
    }
    if content.has_pictures && !reading.is_attempt() {
        return Reading::Document(say!(lang,
            zh: "文档的文字里没有答案，里面的图片我们读不了。",
            en: "The document's text has no answer, and we can't read its pictures."));
    }
    reading
}

/// Reads what's above a line such as `正确答案：`, where a platform's export has the instructor's key or comment.
/// A student could have written that line, too, so what fails above it gets no score. `None` without such a line.
fn above_key(plain: &str, starter: StarterCode, lang: Lang) -> Option<Reading> {
    let lines: Vec<&str> = plain.lines().collect();
    let key = feedback::first_line(&lines, |text| {
        let mut uncommented = text.lines().filter(|line| !is_comment(line));
        uncommented.any(|line| link::find(line).next().is_some())
            || !snippets(text, starter).is_empty()
    })?;
    // The exercise itself may have a note from the instructor.
    if starter.text().lines().any(|line| line.trim() == lines[key].trim()) {
        return None;
    }

    let above = lines[..key].join("\n");
    let mut reading = only_answer(readings(&above, None, starter, lang), starter, lang);
    // Below a comment, the student's own code may go on.
    reading.doubt(if is_comment(lines[key]) { Certainty::Ambiguous } else { Certainty::Guess });
    Some(if reading.is_attempt() {
        reading
    } else {
        let label = feedback::label(lines[key]);
        Reading::Unclear(say!(lang,
            zh: "只有“{label}”后面有新的代码，它可能是你的，不是学生的。",
            en: "The only new code is below “{label}”, so it may be yours and not the student's."))
    })
}

/// Picks the answer among the pieces of one text. Handing in every possible answer doesn't pass.
fn only_answer(all: Vec<Reading>, starter: StarterCode, lang: Lang) -> Reading {
    let answers = all.iter().filter_map(|reading| match reading {
        Reading::Code(snippet) => Some(starter.statements(&snippet.code)),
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

/// The pieces of code in a text, also those with errors. None if it's all prose.
pub fn snippets(text: &str, starter: StarterCode) -> Vec<Snippet> {
    match starter {
        StarterCode::Document(_) => program::snippets(text, starter, SNIPPETS_MAX),
        StarterCode::Sql(_, exercise) => Vec::from_iter(sql::snippet(text, starter, exercise)),
    }
}

/// The code in a text and in its links, or why there's none. `html` is what the text was converted from.
fn readings(plain: &str, html: Option<&str>, starter: StarterCode, lang: Lang) -> Vec<Reading> {
    let mut found: Vec<_> =
        snippets(plain, starter).into_iter().map(|snippet| Reading::of(snippet, starter)).collect();
    // A link in a text without errors is in a comment.
    let may_link = found.is_empty() || !starter.can_read(plain);
    // In HTML, a link may be an attribute, or be split by tags.
    let lines = plain.lines().chain(html.unwrap_or_default().lines());
    let links = lines.filter(|line| may_link && !is_comment(line)).flat_map(link::find);
    let kind =
        if matches!(starter, StarterCode::Sql(..)) { LinkKind::Sql } else { LinkKind::Timeline };
    for link in links.take(SNIPPETS_MAX) {
        match link.text(kind) {
            Ok(code) if starter.statements(&code).is_empty() => {}
            Ok(code) => {
                found.push(Reading::of(Snippet::whole(&with_unix_line_ends(&code)), starter))
            }
            Err(damage) => found.push(Reading::Document(damage.why(lang))),
        }
    }
    doubt_choice(&mut found, starter);
    if !found.is_empty() || starter.statements(plain).is_empty() {
        return found;
    }
    if may_link && plain.lines().any(|line| !is_comment(line) && line.contains("://")) {
        return vec![Reading::Attachment(kind.missing_message(lang))];
    }
    let why = say!(lang, zh: "这段文字里没有找到代码或链接。", en: "There's no code and no link in this text.");
    vec![Reading::NoCode(why)]
}

/// If one text has different pieces, the one that counts is our choice.
fn doubt_choice(found: &mut [Reading], starter: StarterCode) {
    let snippets = found.iter().filter_map(Reading::snippet);
    let different: BTreeSet<_> =
        snippets.map(|snippet| starter.statements(&snippet.code)).collect();
    let has_copy = different.contains(&starter.statements(starter.text()));
    let certainty = match different.len() {
        0 | 1 => return,
        2 if has_copy => Certainty::Guess,
        _ => Certainty::Ambiguous,
    };
    for reading in found {
        reading.doubt(certainty);
    }
}
