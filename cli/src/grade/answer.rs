//! Takes a student's answer out of what they handed in: code or a link, among other words or in HTML.

use super::{Grade, code, encoding::unix, html, link, start::Start};
use fencelab::{say, wording::Lang};
use std::collections::BTreeSet;

/// Links beyond this number aren't unpacked. A student hands in one.
const LINKS_MAX: usize = 50;

/// All that may be an answer in a text: the text itself, or else its pieces of code and its links.
pub fn candidates(text: &str, start: Start, lang: Lang) -> Vec<Result<String, String>> {
    let is_html = html::is_html(text);
    let plain = if is_html { html::text(text) } else { text.to_owned() };
    if code::is_whole(&plain, start) {
        return vec![Ok(plain)];
    }
    let mut found: Vec<_> = code::pieces(&plain, start).into_iter().map(Ok).collect();
    // No link holds SQL.
    if matches!(start, Start::Sql(_)) {
        return if found.is_empty() { vec![Ok(plain)] } else { found };
    }
    // In HTML, a link may be an attribute, or be split by tags.
    let lines = plain.lines().chain(text.lines().filter(|_| is_html));
    let links = lines.filter(|it| !is_comment(it)).flat_map(link::find).take(LINKS_MAX);
    found.extend(links.map(|(_, it)| it.map(|text| unix(&text)).map_err(|it| it.why(lang))));
    if !found.is_empty() {
        return found;
    }
    if plain.lines().any(|it| !is_comment(it) && it.contains("://")) {
        return vec![Err(say!(lang,
            zh: "链接里没有作业的内容。学生要用页面上的“复制链接”，不能复制地址栏。",
            en: "The link doesn't contain the student's work. They need “Copy link” on the page, not the address bar."))];
    }
    vec![Ok(plain)]
}

/// A comment may cite the exercise's own link.
fn is_comment(line: &str) -> bool {
    let line = line.trim_start();
    ["#", "＃", "//"].iter().any(|it| line.starts_with(it))
        && link::find(line).next().is_none_or(|(start, _)| start > 0)
}

/// The one answer among a student's candidates. Handing in every possible answer doesn't pass.
///
/// # Errors
/// The grade of a student who has no answer, or several.
pub fn choose(
    mut candidates: Vec<Result<String, String>>,
    start: Start,
    lang: Lang,
) -> Result<String, Grade> {
    // Notes, screenshots and a copy of the exercise may come with an answer.
    let rank = |candidate: &Result<String, String>| match candidate {
        Ok(text) if start.statements(text).is_empty() => 5,
        Ok(text) if start.is_same(text) => 3,
        Ok(text) if code::is_prose(text, start) => 4,
        Ok(text) if start.can_read(text) => 0,
        Ok(_) => 1,
        Err(_) => 2,
    };
    if candidates.len() > 1 {
        candidates.sort_by_cached_key(rank);
        let answers = candidates.iter().take_while(|it| rank(it) == 0).flatten();
        let count = answers.map(|it| start.statements(it)).collect::<BTreeSet<_>>().len();
        if count > 1 {
            return Err(Grade::Fail(say!(lang,
                zh: "这里有{count}份不同的答案。只留一份，再评一次。",
                en: "There are {count} different answers here. Keep one, and grade again.")));
        }
    }
    match candidates.into_iter().next() {
        Some(Ok(text)) if !start.statements(&text).is_empty() => Ok(text),
        Some(Err(why)) => Err(Grade::Unread(why)),
        _ => Err(Grade::Unread(say!(lang, zh: "作业是空的。", en: "The submission is empty."))),
    }
}
