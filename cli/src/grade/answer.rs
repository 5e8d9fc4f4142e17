//! Takes a student's answer out of what they handed in: code or a link, among other words or in HTML.

use super::{
    code::{self, Piece},
    encoding::unix,
    html, link,
    result::Grade,
    sql_code,
    start::Start,
};
use fencelab::{say, wording::Lang};
use std::collections::BTreeSet;

/// Links and pieces of code beyond this number aren't read. A student hands in one.
const PIECES_MAX: usize = 50;

/// What a file holds: code, or the reason why it has none.
enum Candidate {
    Code(Piece),
    CodeWithErrors(Piece),
    Unreadable(String),
    Exercise(Piece),
    Prose(String),
}

impl Candidate {
    fn of(piece: Piece, start: Start) -> Self {
        if start.is_same(&piece.code) {
            Self::Exercise(piece)
        } else if start.can_read(&piece.code) {
            Self::Code(piece)
        } else {
            Self::CodeWithErrors(piece)
        }
    }

    /// Of a student's files, the lowest counts.
    fn rank(&self) -> u8 {
        match self {
            Self::Code(_) => 0,
            Self::CodeWithErrors(_) => 1,
            Self::Unreadable(_) => 2,
            Self::Exercise(_) => 3,
            Self::Prose(_) => 4,
        }
    }
}

/// The one answer in a student's texts, each of which may be a reason why a file has none. Notes, screenshots and a copy of
/// the exercise may come with it, but handing in every possible answer doesn't pass.
///
/// # Errors
/// The grade of a student who has no answer, or several.
pub fn find(texts: &[Result<String, String>], start: Start, lang: Lang) -> Result<Piece, Grade> {
    let mut all = Vec::new();
    for text in texts {
        match text {
            Ok(text) => all.extend(candidates(text, start, lang)),
            Err(why) => all.push(Candidate::Unreadable(why.clone())),
        }
    }
    let answers = all.iter().filter_map(|candidate| match candidate {
        Candidate::Code(piece) => Some(piece),
        _ => None,
    });
    let count =
        answers.clone().map(|piece| start.statements(&piece.code)).collect::<BTreeSet<_>>().len();
    if count > 1 {
        let why = say!(lang,
            zh: "这里有{count}份不同的答案。只留一份，再评一次。",
            en: "There are {count} different answers here. Keep one, and grade again.");
        let is_guess = answers.into_iter().any(|piece| piece.is_guess);
        return Err(if is_guess { Grade::Fail(why).of_guess(lang) } else { Grade::Fail(why) });
    }
    match all.into_iter().min_by_key(Candidate::rank) {
        Some(
            Candidate::Code(piece) | Candidate::CodeWithErrors(piece) | Candidate::Exercise(piece),
        ) => Ok(piece),
        Some(Candidate::Unreadable(why) | Candidate::Prose(why)) => Err(Grade::Unread(why)),
        None => Err(Grade::Unread(say!(lang, zh: "作业是空的。", en: "The submission is empty."))),
    }
}

/// The pieces of code in a text, also those with errors. None if it's all prose.
pub fn pieces(text: &str, start: Start) -> Vec<Piece> {
    match start {
        Start::Document(_) => {
            code::pieces(text, start, PIECES_MAX).into_iter().map(Piece::from).collect()
        }
        Start::Sql(_) => sql_code::pieces(text, start, PIECES_MAX),
    }
}

/// The code in a text and in its links, or why there's none.
fn candidates(text: &str, start: Start, lang: Lang) -> Vec<Candidate> {
    let is_html = html::is_html(text);
    let plain = if is_html { html::text(text) } else { text.to_owned() };
    let mut found: Vec<_> =
        pieces(&plain, start).into_iter().map(|piece| Candidate::of(piece, start)).collect();
    // No link holds SQL, and one in a text without errors is in a comment.
    let may_link =
        matches!(start, Start::Document(_)) && (found.is_empty() || !start.can_read(&plain));
    // In HTML, a link may be an attribute, or be split by tags.
    let lines = plain.lines().chain(text.lines().filter(|_| is_html));
    let links = lines.filter(|line| may_link && !is_comment(line)).flat_map(link::find);
    for (_, link) in links.take(PIECES_MAX) {
        match link {
            Ok(code) if start.statements(&code).is_empty() => {}
            Ok(code) => found.push(Candidate::of(unix(&code).into(), start)),
            Err(damage) => found.push(Candidate::Unreadable(damage.why(lang))),
        }
    }
    if !found.is_empty() || start.statements(&plain).is_empty() {
        return found;
    }
    if may_link && plain.lines().any(|line| !is_comment(line) && line.contains("://")) {
        let why = say!(lang,
            zh: "链接里没有作业的内容。学生要用页面上的“复制链接”，不能复制地址栏。",
            en: "The link doesn't contain the student's work. They need “Copy link” on the page, not the address bar.");
        return vec![Candidate::Unreadable(why)];
    }
    let why = say!(lang, zh: "这段文字里没有找到代码或链接。", en: "There's no code and no link in this text.");
    vec![Candidate::Prose(why)]
}

/// A comment may cite the exercise's own link.
fn is_comment(line: &str) -> bool {
    let line = line.trim_start();
    ["#", "＃", "//"].iter().any(|it| line.starts_with(it))
        && link::find(line).next().is_none_or(|(start, _)| start > 0)
}
