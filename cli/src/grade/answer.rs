//! Takes a student's answer out of what they handed in: a text, a link among other words, or HTML.

use super::{link, start::Start, text::unix};
use crate::files;
use fencelab::{say, wording::Lang};
use std::{collections::BTreeSet, path::Path};

/// Links beyond this number aren't unpacked. A student hands in one.
const LINKS_MAX: usize = 50;

/// The text of a file with `\n` at the ends of its lines, or why there's none.
pub fn read(file: &Path, lang: Lang) -> Result<String, String> {
    let extension = files::extension(file);
    let text = files::bytes(file, lang).and_then(|bytes| {
        // A link is the same in GBK and other code pages, whatever words stand around it.
        let lossy = String::from_utf8_lossy(&bytes);
        let links = || lossy.lines().filter(|it| !is_comment(it)).flat_map(link::find).count();
        files::text(file, &bytes, lang)
            .or_else(|why| if links() == 1 { Ok(lossy.to_string()) } else { Err(why) })
    });
    match (&*extension, text) {
        ("zip" | "rar" | "7z" | "gz" | "tar", _) => Err(say!(lang,
            zh: "这是压缩包，请先解压。",
            en: "This is an archive. Unpack it first.")),
        (
            "doc" | "docx" | "odt" | "rtf" | "pages" | "wps" | "pdf" | "xls" | "xlsx" | "png"
            | "jpg",
            _,
        ) => Err(say!(lang,
                zh: "读不了.{extension}文件，需要链接或纯文本。",
                en: "A .{extension} file can't be read. It has to be a link or plain text.")),
        (_, Ok(text)) if text.contains('\0') => {
            Err(say!(lang, zh: "这不是文本文件。", en: "This isn't a text file."))
        }
        (_, Ok(text)) => Ok(unix(&text)),
        (_, Err(error)) => {
            // The row names the file already.
            let name = files::about(file, "", lang);
            let why = error.strip_prefix(name.trim_end()).unwrap_or(&error).trim();
            Err(say!(lang, zh: "文件读不了：{why}。", en: "The file can't be read: {why}."))
        }
    }
}

/// All that may be an answer in a text: the text itself, or else its links.
pub fn candidates(text: &str, start: Start, lang: Lang) -> Vec<Result<String, String>> {
    let is_html = text.trim_start().starts_with('<');
    let plain = if is_html { without_tags(text) } else { text.to_owned() };
    // No link holds SQL.
    if matches!(start, Start::Sql(_)) || !start.words(&plain).is_empty() && start.can_read(&plain) {
        return vec![Ok(plain)];
    }
    // In HTML, a link may be an attribute, or be split by tags.
    let lines = plain.lines().chain(text.lines().filter(|_| is_html));
    let links = lines.filter(|it| !is_comment(it)).flat_map(link::find).take(LINKS_MAX);
    let links: Vec<_> =
        links.map(|(_, it)| it.map(|text| unix(&text)).map_err(|it| it.why(lang))).collect();
    if !links.is_empty() {
        return links;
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
pub fn choose(
    mut candidates: Vec<Result<String, String>>,
    start: Start,
    lang: Lang,
) -> Result<String, String> {
    // Notes, screenshots and a copy of the exercise may come with an answer.
    let rank = |candidate: &Result<String, String>| match candidate {
        Ok(text) if start.words(text).is_empty() => 5,
        Ok(text) if start.is_same(text) => 3,
        Ok(text) if start.can_read(text) => 0,
        Ok(text) if start.resembles(text) => 1,
        Err(_) => 2,
        Ok(_) => 4,
    };
    if candidates.len() > 1 {
        candidates.sort_by_cached_key(rank);
        let answers = candidates.iter().take_while(|it| rank(it) == 0).flatten();
        let count = answers.map(|it| start.words(it)).collect::<BTreeSet<_>>().len();
        if count > 1 {
            return Err(say!(lang,
                zh: "这里有{count}份不同的答案。只留一份，再评一次。",
                en: "There are {count} different answers here. Keep one, and grade again."));
        }
    }
    match candidates.into_iter().next() {
        Some(Ok(text)) if !start.words(&text).is_empty() => Ok(text),
        Some(Err(why)) => Err(why),
        _ => Err(say!(lang, zh: "作业是空的。", en: "The submission is empty.")),
    }
}

/// The text that an LMS shows for the HTML of its editor.
fn without_tags(html: &str) -> String {
    let mut text = String::new();
    for part in html.split('<').skip(1) {
        let is_tag = part.starts_with(|it: char| it.is_ascii_alphabetic() || "/!?".contains(it));
        let Some((tag, content)) = part.split_once('>').filter(|_| is_tag) else {
            text.extend(["<", part]);
            continue;
        };
        let name = tag.split_whitespace().next().unwrap_or_default().trim_matches('/');
        let name = name.to_ascii_lowercase();
        let is_block = ["p", "div", "li", "pre", "tr"].contains(&&*name);
        if name == "br" || is_block && !text.is_empty() && !text.ends_with('\n') {
            text.push('\n');
        }
        if tag.starts_with('/') || !["title", "style", "script"].contains(&&*name) {
            text.push_str(content);
        }
    }
    html_escape::decode_html_entities(&text).replace('\u{a0}', " ")
}
