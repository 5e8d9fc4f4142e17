//! Reads the yes or no that begins each option of a claim.

use crate::markdown::{
    text::{joined, keep_between},
    typed::{half_width, is_blank},
};
use fencelab_lesson::Span;

/// Each word, and whether it agrees with the colleague.
const VERDICTS: [(&str, bool); 10] = [
    ("yes", true),
    ("no", false),
    ("true", true),
    ("false", false),
    ("对", true),
    ("不对", false),
    ("错", false),
    ("正确", true),
    ("不正确", false),
    ("错误", false),
];

/// Whether these words agree, and where their reason begins.
fn find(text: &str) -> Option<(bool, usize)> {
    VERDICTS.into_iter().find_map(|(word, agrees)| {
        let (start, rest) = text.trim_start_matches(is_blank).split_at_checked(word.len())?;
        let is_whole_word = start.eq_ignore_ascii_case(word) && begins_with_punctuation(rest);
        let reason = rest.trim_start_matches(|sign| is_separator(sign) || sign == ' ');
        // A minus before a number belongs to the reason.
        let minus = usize::from(rest[..rest.len() - reason.len()].ends_with(" -"));
        is_whole_word.then_some((agrees, text.len() - reason.len() - minus))
    })
}

fn is_separator(sign: char) -> bool {
    ".,:;!-–—…。、\u{a0}\u{3000}".contains(half_width(sign))
}

/// Neither "No one" nor "No-op" does.
fn begins_with_punctuation(rest: &str) -> bool {
    let rest = rest.trim_start_matches(is_blank);
    if let Some(after) = rest.strip_prefix('-') {
        return !after.starts_with(char::is_alphanumeric);
    }
    rest.chars().next().is_none_or(|sign| is_separator(sign) || half_width(sign) == '(')
}

pub fn begins_with_verdict(spans: &[Span]) -> bool {
    find(&joined(spans)).is_some()
}

/// Takes the verdict off the start of these words, since the view writes it. Returns whether it agrees.
pub fn take(spans: &mut Vec<Span>) -> Option<bool> {
    let text = joined(spans);
    let (agrees, mut start) = find(&text)?;
    // Code keeps its first signs, as in `--force`.
    let words_before_code = spans.iter().take_while(|span| !span.is_code);
    let first_code: usize = words_before_code.map(|span| span.text.len()).sum();
    if first_code > 0 {
        start = start.min(first_code);
    }
    keep_between(spans, start, text.len());

    if let Some(first) = spans.first_mut().filter(|span| !span.is_code) {
        capitalise(&mut first.text);
    }
    Some(agrees)
}

/// "No, it's late" is shown as "No. It's late". A name such as `lock.renew()` stays.
fn capitalise(text: &mut str) {
    let word = text.split_whitespace().next().unwrap_or_default().trim_end_matches([',', '.']);
    let is_plain_word = word.chars().all(|sign| sign.is_ascii_lowercase() || "'’-".contains(sign));
    if let Some(first) = text.get_mut(..1).filter(|_| is_plain_word) {
        first.make_ascii_uppercase();
    }
}
