//! Parses a TOML file, and says what's wrong with it in an author's words.

use crate::problem::Problem;
use serde::de::DeserializeOwned;
use std::path::Path;
use toml::{
    Spanned,
    de::{DeTable, DeValue},
};

/// How much of a line is shown, in characters.
const SHOWN_MAX: usize = 60;

/// The contents of a TOML file with this text.
pub fn parse<T: DeserializeOwned>(file: &Path, text: &str) -> Result<T, Problem> {
    toml::from_str(text).map_err(|error| {
        let start = error.span().map_or(0, |span| span.start);
        let number = text.get(..start).unwrap_or_default().matches('\n').count();
        let line = text.lines().nth(number).unwrap_or_default();
        let is_toml = DeTable::parse(text).is_ok();
        let (en, zh) = mistyped(line).filter(|_| !is_toml).unwrap_or_else(|| {
            // Authors don't know Rust's types.
            let why = error.message().trim_end();
            let why = why.replace("expected u32", "expected a whole number without quotes");
            let table = line.trim();
            let why = why.replace(
                "invalid type: map, expected a sequence",
                &format!("two brackets are needed here: write [{table}], not {table}"),
            );
            (why.clone(), format!("TOML有误（{why}）"))
        });
        // What's missing in the whole file isn't missing in its first line.
        let shown = if start > 0 || !is_toml { line.trim() } else { "" };
        let shown = match shown.char_indices().nth(SHOWN_MAX) {
            Some((end, _)) => format!(": {}…", &shown[..end]),
            None if shown.is_empty() => String::new(),
            None => format!(": {shown}"),
        };
        Problem::new(format!("{en}{shown}"), format!("{zh}{shown}")).at(format!(
            "{}:{}",
            file.display(),
            number + 1
        ))
    })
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
        let (before, line) = (&text[..start], text[start..].lines().next()?);
        let problem = Problem::warning(
            "between \"…\", `\\t` and the like are control characters: for a backslash, write `\\\\`",
            "在\"…\"里面，\\t等是控制字符：反斜杠要写成\\\\",
        );
        line.contains('\\')
            .then(|| problem.at(format!("{}:{}", file.display(), before.matches('\n').count() + 1)))
    };
    found.into_iter().filter_map(warning).collect()
}

/// The first sign in a line that a word processor, a Chinese keyboard or Windows has put in place of TOML's own, and what
/// to type instead.
fn mistyped(line: &str) -> Option<(String, String)> {
    let told = |en: &str, zh: &str| Some((en.to_owned(), zh.to_owned()));
    let quotes = || told("write \"…\" instead of “…”", "两头的引号要用半角的\"…\"，不能用“…”");
    let (mut quote, mut letters) = (None, line.chars());
    while let Some(letter) = letters.next() {
        match (quote, letter) {
            (Some('"'), '\\') if !letters.next().is_some_and(|it| "\"\\bfnrtuUe".contains(it)) => {
                return told(
                    "between \"…\", write `/` or `\\\\` instead of `\\`",
                    "在\"…\"里面，\\要写成/或\\\\",
                );
            }
            (Some('"'), '"') if letters.as_str().starts_with(char::is_alphanumeric) => {
                return told(
                    "a `\"` ends the text: inside it, write “…” or \\\"",
                    "文字到半角的\"就结束了：里面的引号写成“…”或\\\"",
                );
            }
            (Some(open), _) => quote = quote.filter(|_| letter != open),
            (None, '"' | '\'') => quote = Some(letter),
            (None, '#') => return None,
            (None, '“' | '”' | '‘' | '’' | '「' | '＂') => return quotes(),
            (None, _) if !letter.is_ascii() && letter.is_whitespace() => {
                return told(
                    "this line has a wide or non-breaking space outside its quotes: type a plain one",
                    "这一行的引号外面有全角空格或不换行空格：换成半角空格",
                );
            }
            (None, _) => {
                let Some(plain) = narrow(letter) else { continue };
                return told(
                    &format!("`{letter}` is a full-width character: write `{plain}`"),
                    &format!("“{letter}”是全角字符：改成半角的{plain}"),
                );
            }
        }
    }
    // `"x”`: an input method has replaced the closing quote.
    quote.filter(|_| line.contains(['”', '“', '’'])).and_then(|_| quotes())
}

fn narrow(letter: char) -> Option<char> {
    match letter {
        '！'..='～' => char::from_u32(u32::from(letter) - 0xFEE0),
        '【' => Some('['),
        '】' => Some(']'),
        '。' => Some('.'),
        '、' => Some(','),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use fencelab::wording::Lang;
    use std::collections::BTreeMap;

    #[test]
    fn a_mistake_is_shown_with_its_cause_and_its_line() {
        for (line, en, zh) in [
            ("b = “2”", "instead of “…”: b = “2”", "半角"),
            ("b = \"2”", "instead of “…”", "半角"),
            ("b = { zh = \"“甲”\", en = “a” }", "instead of “…”", "半角"),
            ("b ＝ 2", "write `=`", "全角字符"),
            ("b = { zh = \"甲，乙\"， en = \"a\" }", "write `,`", "全角字符"),
            ("【b】", "write `[`", "全角字符"),
            ("b = ２", "write `2`", "全角字符"),
            ("b =\u{3000}2", "wide or non-breaking space", "全角空格"),
            ("\u{a0}b = 2", "wide or non-breaking space", "不换行空格"),
            ("b = \"week\\late.tl\"", "write `/`", "要写成/"),
            ("b = \"Is \"A\" late?\"", "ends the text", "里面的引号"),
            ("b = \"2\"", "invalid type", "TOML有误"),
            ("b", ": b", "TOML有误"),
        ] {
            let problem =
                parse::<BTreeMap<String, u32>>(Path::new("x"), &format!("a = 1\n{line}\n"))
                    .expect_err(line);
            for (lang, told) in [(Lang::En, en), (Lang::Zh, zh)] {
                let problem = problem.in_lang(lang);
                assert!(problem.starts_with("x:2: ") && problem.contains(told), "{problem}");
            }
        }
    }
}
