//! Recognizes a keyword however it was typed: `ACQUIRE`, `Acquires`, `ａｃｑｕｉｒｅ`.

use crate::text::half_width;

/// The ASCII character for one that a Chinese keyboard or a word processor types instead.
pub(super) fn to_half_width(c: char) -> char {
    match c {
        '。' => '.',
        '《' => '<',
        '》' => '>',
        '‐'..='–' | '−' => '-',
        _ => half_width(c),
    }
}

/// Characters without a width, which come along with text that is copied from a web page or a chat.
pub(crate) fn is_invisible(c: char) -> bool {
    matches!(c, '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{2060}' | '\u{feff}')
}

/// Takes the next visible character, in lowercase and half-width.
fn next_folded(rest: &mut std::str::Chars) -> Option<char> {
    rest.find(|c| !is_invisible(*c)).map(|c| to_half_width(c).to_ascii_lowercase())
}

/// The visible characters, in lowercase and half-width.
pub(crate) fn fold(text: &str) -> String {
    let mut rest = text.chars();
    let mut folded = String::with_capacity(text.len());
    while let Some(c) = next_folded(&mut rest) {
        folded.push(c);
    }
    folded
}

/// The first character, in lowercase and half-width. An empty text has a space.
pub(crate) fn first_char(text: &str) -> char {
    next_folded(&mut text.chars()).unwrap_or(' ')
}

/// Whether the word is this keyword in any case and width, with or without the `s` of a third person or a plural.
pub(crate) fn spells(word: &str, keyword: &str) -> bool {
    // Each word is compared with many keywords, and nearly all differ in their first letter.
    match (word.as_bytes(), keyword.as_bytes()) {
        ([], _) => false,
        ([one @ ..0x80, ..], [other, ..]) if one | 0x20 != other | 0x20 => false,
        _ => word == keyword || spells_loosely(word, keyword),
    }
}

fn spells_loosely(word: &str, keyword: &str) -> bool {
    let mut typed = word.chars();
    let mut wanted = keyword.chars();
    loop {
        let rest = typed.as_str();
        let missing = wanted.as_str();
        match (next_folded(&mut typed), wanted.next()) {
            (None, None) => return true,
            (one, other) if one == other => {}
            _ if missing.len() > 1 => return false,
            _ => {
                return match (&*fold(rest), missing) {
                    ("s", "") | ("", "s") | ("ies", "y") => true,
                    ("es", "") => keyword.ends_with('h'),
                    _ => false,
                };
            }
        }
    }
}

/// The keyword that the word spells.
pub(crate) fn find_keyword<'k>(word: &str, keywords: &[&'k str]) -> Option<&'k str> {
    keywords.iter().copied().find(|keyword| spells(word, keyword))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn case_width_and_a_final_s_do_not_count() {
        let same = [
            ("ACQUIRES", "acquire"),
            ("ｌｏｃｋ－ｄｅｌａｙ", "lock-delay"),
            ("pau\u{ad}se", "pause"),
            ("Retries", "retry"),
            ("crashes", "crash"),
            ("resume", "resumes"),
            ("＝", "="),
        ];
        for (word, keyword) in same {
            assert!(spells(word, keyword), "{word}");
        }

        for (word, keyword) in [("reades", "read"), ("rea", "read"), ("", "s"), ("==", "=")] {
            assert!(!spells(word, keyword), "{word}");
        }
    }
}
