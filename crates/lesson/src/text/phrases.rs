//! Finds where a Chinese headline may wrap. Browsers would wrap it between any two characters, also inside a word.

/// A phrase ends with one of these.
const LAST: &str = "的了，：；、？。";
/// A phrase begins with one of these, unless the one before it is short.
const FIRST: &str = "在被把却又也就都还没因让和与从给怎（";
/// The fewest characters before one of [`FIRST`]. With fewer, it may be inside a word: 存在, 还没.
const BEFORE_FIRST_MIN: usize = 3;
/// These never begin a line.
const CLOSING: &str = "，：；、？。）”";

/// Splits a text into phrases. One without Chinese stays whole.
#[must_use]
pub fn phrases(text: &str) -> Vec<&str> {
    let mut phrases = Vec::new();
    let mut start = 0;
    let mut length = 0;
    let mut before = ' ';
    for (at, letter) in text.char_indices() {
        let begins = is_among(letter, FIRST) && length >= BEFORE_FIRST_MIN;
        if (begins || is_among(before, LAST)) && !is_among(letter, CLOSING) {
            phrases.push(&text[start..at]);
            start = at;
            length = 0;
        }
        length += 1;
        before = letter;
    }
    phrases.push(&text[start..]);
    phrases
}

fn is_among(letter: char, letters: &str) -> bool {
    letters.chars().any(|other| other == letter)
}

#[cfg(test)]
mod tests {
    use super::phrases;

    #[test]
    fn a_headline_splits_between_words() {
        for expected in [
            "进程A覆盖了|进程B|在数据库中已确认的|写入。",
            "已拦下：|S拒绝了|A的|写入（令牌过时）。",
            "A的|写入丢了。",
            "A overwrote B's write.",
            "",
        ] {
            assert_eq!(phrases(&expected.replace('|', "")).join("|"), expected);
        }
    }
}
