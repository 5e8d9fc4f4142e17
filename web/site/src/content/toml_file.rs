//! Parses a TOML file, and says what's wrong with it in an author's words.

use crate::{content::toml_comments, problem::Problem};
use fencelab::text::{LineIndex, half_width};
use fencelab_lesson::{Words, bilingual};
use serde::de::DeserializeOwned;
use std::path::Path;
use toml::{
    Spanned,
    de::{DeTable, DeValue, Deserializer},
};

/// How much of a line is shown, in characters.
const SHOWN_MAX: usize = 60;

/// The contents of a TOML file with this text, without the `<!-- comments -->` in its texts.
pub fn parse<T: DeserializeOwned>(file: &Path, text: &str) -> Result<T, Problem> {
    let contents = DeTable::parse(text).and_then(|mut table| {
        toml_comments::remove(table.get_mut());
        T::deserialize(Deserializer::from(table))
    });
    contents.map_err(|error| {
        let start = error.span().map_or(0, |span| span.start);
        let number = LineIndex::new(text).line_at(start);
        let line = text.lines().nth(number - 1).unwrap_or_default();
        let is_toml = DeTable::parse(text).is_ok();
        let Words { zh, en } = mistyped(line).filter(|_| !is_toml).unwrap_or_else(|| {
            // Authors don't know Rust's types.
            let why = error.message().trim_end();
            let why = why.replace("expected u32", "expected a whole number without quotes");
            let table = line.trim();
            let why = why.replace(
                "invalid type: map, expected a sequence",
                &format!("two brackets are needed here: write [{table}], not {table}"),
            );
            bilingual!(zh: "TOML有误（{why}）", en: "{why}")
        });
        // What's missing in the whole file isn't missing in its first line.
        let shown = if start > 0 || !is_toml { line.trim() } else { "" };
        let shown = match shown.char_indices().nth(SHOWN_MAX) {
            Some((end, _)) => format!(": {}…", &shown[..end]),
            None if shown.is_empty() => String::new(),
            None => format!(": {shown}"),
        };
        let place = format!("{}:{number}", file.display());
        Problem::new(bilingual!(zh: "{zh}{shown}", en: "{en}{shown}")).at(place)
    })
}

/// All values inside a table or an array: the outer ones first, and then in the order of the text.
pub fn descendants<'a>(value: &'a DeValue<'a>) -> Vec<&'a Spanned<DeValue<'a>>> {
    let mut all = Vec::new();
    let mut level = children(value);
    while !level.is_empty() {
        level.sort_by_key(|value| value.span().start);
        all.extend(&level);
        level = level.iter().flat_map(|value| children(value.get_ref())).collect();
    }
    all
}

fn children<'a>(value: &'a DeValue<'a>) -> Vec<&'a Spanned<DeValue<'a>>> {
    match value {
        DeValue::Table(table) => table.values().collect(),
        DeValue::Array(values) => values.iter().collect(),
        _ => Vec::new(),
    }
}

/// The text without the lines of these top-level keys and their values.
pub fn without_keys(text: &str, keys: &[&str]) -> String {
    let Ok(table) = DeTable::parse(text) else { return text.to_owned() };
    let values = keys.iter().filter_map(|&key| table.get_ref().get(key));
    let index = LineIndex::new(text);
    let removed: Vec<_> = values
        .flat_map(|value| index.line_at(value.span().start)..=index.line_at(value.span().end))
        .collect();

    let lines = (1..).zip(text.split_inclusive('\n'));
    lines.filter(|(number, _)| !removed.contains(number)).map(|(_, line)| line).collect()
}

/// Warns where TOML reads a backslash and the start of a word as a control character: `"$\tau$"`, `"week\two.tl"`.
pub fn escapes(file: &Path, text: &str) -> Vec<Problem> {
    fn collect(value: &Spanned<DeValue<'_>>, found: &mut Vec<usize>) {
        match value.get_ref() {
            DeValue::Table(table) => table.values().for_each(|it| collect(it, found)),
            DeValue::Array(values) => values.iter().for_each(|it| collect(it, found)),
            DeValue::String(text) if text.contains(|it: char| it.is_control() && it != '\n') => {
                found.push(value.span().start)
            }
            _ => {}
        }
    }
    let mut found = Vec::new();
    DeTable::parse(text)
        .iter()
        .flat_map(|it| it.get_ref().values())
        .for_each(|it| collect(it, &mut found));
    let warning = |start: usize| {
        let line = text[start..].lines().next()?;
        let problem = Problem::warning(bilingual!(
            zh: "在\"…\"里面，\\t等是控制字符：反斜杠要写成\\\\",
            en: "between \"…\", `\\t` and the like are control characters: for a backslash, write `\\\\`",
        ));
        line.contains('\\').then(|| {
            problem.at(format!("{}:{}", file.display(), LineIndex::new(text).line_at(start)))
        })
    };
    found.into_iter().filter_map(warning).collect()
}

/// The first sign in a line that a word processor, a Chinese keyboard or Windows has put in place of TOML's own, and what
/// to type instead.
fn mistyped(line: &str) -> Option<Words> {
    let quotes = || {
        Some(bilingual!(
            zh: "两头的引号要用半角的\"…\"，不能用“…”",
            en: "write \"…\" instead of “…”",
        ))
    };
    let (mut quote, mut letters) = (None, line.chars());
    while let Some(letter) = letters.next() {
        match (quote, letter) {
            (Some('"'), '\\') if !letters.next().is_some_and(|it| "\"\\bfnrtuUe".contains(it)) => {
                return Some(bilingual!(
                    zh: "在\"…\"里面，\\要写成/或\\\\",
                    en: "between \"…\", write `/` or `\\\\` instead of `\\`",
                ));
            }
            (Some('"'), '"') if letters.as_str().starts_with(char::is_alphanumeric) => {
                return Some(bilingual!(
                    zh: "文字到半角的\"就结束了：里面的引号写成“…”或\\\"",
                    en: "a `\"` ends the text: inside it, write “…” or \\\"",
                ));
            }
            (Some(open), _) => quote = quote.filter(|_| letter != open),
            (None, '"' | '\'') => quote = Some(letter),
            (None, '#') => return None,
            (None, '“' | '”' | '‘' | '’' | '「' | '＂') => return quotes(),
            (None, _) if !letter.is_ascii() && letter.is_whitespace() => {
                return Some(bilingual!(
                    zh: "这一行的引号外面有全角空格或不换行空格：换成半角空格",
                    en: "this line has a wide or non-breaking space outside its quotes: type a plain one",
                ));
            }
            (None, _) => {
                let Some(plain) = narrow(letter) else { continue };
                return Some(bilingual!(
                    zh: "“{letter}”是全角字符：改成半角的{plain}",
                    en: "`{letter}` is a full-width character: write `{plain}`",
                ));
            }
        }
    }
    // `"x”`: an input method has replaced the closing quote.
    quote.filter(|_| line.contains(['”', '“', '’'])).and_then(|_| quotes())
}

fn narrow(letter: char) -> Option<char> {
    match letter {
        '【' => Some('['),
        '】' => Some(']'),
        '。' => Some('.'),
        '、' => Some(','),
        _ => Some(half_width(letter)).filter(|plain| *plain != letter),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use fencelab::wording::Lang;
    use std::collections::BTreeMap;

    #[test]
    fn a_mistake_is_shown_with_its_cause_and_its_line() {
        for (line, cause) in [
            ("b = “2”", bilingual!(zh: "半角", en: "instead of “…”: b = “2”")),
            ("b = \"2”", bilingual!(zh: "半角", en: "instead of “…”")),
            ("b = { zh = \"“甲”\", en = “a” }", bilingual!(zh: "半角", en: "instead of “…”")),
            ("b ＝ 2", bilingual!(zh: "全角字符", en: "write `=`")),
            ("b = { zh = \"甲，乙\"， en = \"a\" }", bilingual!(zh: "全角字符", en: "write `,`")),
            ("【b】", bilingual!(zh: "全角字符", en: "write `[`")),
            ("b = ２", bilingual!(zh: "全角字符", en: "write `2`")),
            ("b =\u{3000}2", bilingual!(zh: "全角空格", en: "wide or non-breaking space")),
            ("\u{a0}b = 2", bilingual!(zh: "不换行空格", en: "wide or non-breaking space")),
            ("b = \"week\\late.tl\"", bilingual!(zh: "要写成/", en: "write `/`")),
            ("b = \"Is \"A\" late?\"", bilingual!(zh: "里面的引号", en: "ends the text")),
            ("b = \"2\"", bilingual!(zh: "TOML有误", en: "invalid type")),
            ("b", bilingual!(zh: "TOML有误", en: ": b")),
        ] {
            let problem =
                parse::<BTreeMap<String, u32>>(Path::new("x"), &format!("a = 1\n{line}\n"))
                    .expect_err(line);
            for lang in Lang::ALL {
                let told = cause.in_lang(lang);
                let problem = problem.in_lang(lang);
                assert!(problem.starts_with("x:2: ") && problem.contains(told), "{problem}");
            }
        }
    }

    #[test]
    fn a_key_goes_with_its_whole_value_and_lines_that_look_like_it_stay() {
        let kept = "code = '''\nquestions = load()\n'''\n[python]\nquestions = 1\n";
        let text = format!("questions = [\n  'cron',\n] # ours\n{kept}");
        assert_eq!(without_keys(&text, &["questions", "chapter"]), kept);
    }
}
