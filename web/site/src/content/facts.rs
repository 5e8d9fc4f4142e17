//! Fills numbers from a run into a text: `{{time seed A resumes}}`.

use crate::{content::hidden, problem::Problem};
use fencelab::wording::Lang;
use fencelab_lesson::{Words, bilingual, fact};
use std::collections::BTreeMap;

/// All directives, for error messages.
pub const DIRECTIVES: &str = "timeline, predict, quiz, level, interview, sql, recipe, results, cards, start, lessons, questions, field, incidents";

pub const FACTS: [&str; 8] =
    ["time", "length", "lease", "token", "value", "watermark", "flip", "outcome"];

/// The first word of the mark with which a step of a case names its event.
pub const STEP: &str = "step";

/// How far `}}` may be from its `{{`, in characters.
const MARK_CHARS_MAX: usize = 500;

/// If a text begins with `{{…}}` on one line: what it asks for, and what follows.
pub fn first(text: &str) -> Option<(&str, &str)> {
    let inside = ["{{", "｛｛"].iter().find_map(|open| text.strip_prefix(open))?;
    let mut line = inside.char_indices().take(MARK_CHARS_MAX).take_while(|it| it.1 != '\n');
    line.find_map(|(at, _)| {
        let after = ["}}", "｝｝"].iter().find_map(|close| inside[at..].strip_prefix(close))?;
        Some((inside[..at].trim(), after))
    })
}

/// The first word in small letters, and the rest.
pub fn split(asked: &str) -> (String, &str) {
    let (name, rest) = asked.split_once(char::is_whitespace).unwrap_or((asked, ""));
    (name.to_lowercase(), rest.trim())
}

/// Replaces each `{{fact timeline …}}` in the text of a question with the result from that timeline's run. Code stays
/// as typed.
///
/// # Errors
/// Says which fact can't be filled in, and why, in both languages.
pub fn fill(
    text: &str,
    timelines: &BTreeMap<String, String>,
    lang: Lang,
) -> Result<String, Problem> {
    let (mut filled, mut rest) = (String::new(), text);
    while let Some(letter) = rest.chars().next() {
        rest = if let Some((asked, after)) = first(rest) {
            filled += &told(asked, timelines, lang)?;
            after
        } else {
            let length = hidden::code_length(rest).unwrap_or(letter.len_utf8());
            let (kept, after) = rest.split_at(length);
            filled += kept;
            after
        };
    }
    Ok(filled)
}

/// The value of one fact.
///
/// # Errors
/// As [`fill`].
pub fn told(
    asked: &str,
    timelines: &BTreeMap<String, String>,
    lang: Lang,
) -> Result<String, Problem> {
    let (what, of) = split(asked);
    if DIRECTIVES.split(", ").any(|it| it == what) {
        return Err(Problem::new(bilingual!(
            zh: "`{{{{{asked}}}}}`要单独占一行",
            en: "`{{{{{asked}}}}}` has to stand alone on its line",
        )));
    }
    if !FACTS.contains(&&*what) {
        let all = FACTS.join(", ");
        return Err(Problem::new(bilingual!(
            zh: "`{{{{{asked}}}}}`：没有这种数，可用的是{all}。要原样显示，就用反引号括起来",
            en: "`{{{{{asked}}}}}`: there is no such fact; there are {all}. To show it as typed, put it between backticks",
        )));
    }
    let (name, of) = of.split_once(char::is_whitespace).unwrap_or((of, ""));
    let timeline = timelines.get(name).ok_or_else(|| {
        Problem::new(bilingual!(
            zh: "`{{{{{asked}}}}}`：这里没有叫“{name}”的时间线",
            en: "`{{{{{asked}}}}}`: there is no timeline `{name}` here",
        ))
    })?;
    fact(timeline, &format!("{what} {of}"), lang).map_err(|Words { zh, en }| {
        Problem::new(bilingual!(zh: "`{{{{{asked}}}}}`：{zh}", en: "`{{{{{asked}}}}}`: {en}"))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn filled(text: &str) -> Result<String, Problem> {
        let seed = include_str!("../../../../tests/timelines/ok/seed.tl").to_owned();
        fill(text, &BTreeMap::from([("seed".to_owned(), seed)]), Lang::Zh)
    }

    #[test]
    fn numbers_come_from_the_run() {
        let text = "A拿到{{token seed A}}，停{{ length seed A pause }}。";
        assert_eq!(filled(text), Ok("A拿到41，停30s。".to_owned()));
        assert_eq!(filled("a {{ b"), Ok("a {{ b".to_owned()), "an opening alone is text");
        assert_eq!(filled("`{{1,2}}` ｛｛Token　seed A｝｝ `"), Ok("`{{1,2}}` 41 `".to_owned()));
    }

    #[test]
    fn what_cannot_be_filled_in_is_said() {
        for (text, why) in [
            ("{{token other A}}", "no timeline `other`"),
            ("{{token seed C}}", "there is no `C`"),
            ("{{colour seed A}}", "no such fact"),
        ] {
            let error = filled(text).expect_err(text).to_string();
            assert!(error.contains(why) && error.contains(text), "{error}");
        }
    }
}
