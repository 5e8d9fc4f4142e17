//! Reads the `` `expect …` `` that ends each option of a prediction.

use crate::markdown::text::trimmed;
use fencelab_lesson::Span;

/// Takes the expectations off the end of these words, and returns them as lines. A full stop after them stays.
pub fn take(spans: &mut Vec<Span>) -> Option<String> {
    let is_filler = |span: &Span| !span.is_code && !span.text.contains(char::is_alphanumeric);
    let ending = spans.iter().rev().take_while(|span| is_expectation(span) || is_filler(span));
    let ending_start = spans.len() - ending.count();
    let first = ending_start + spans[ending_start..].iter().position(is_expectation)?;

    let taken = spans.split_off(first);
    *spans = trimmed(std::mem::take(spans));
    if let Some(words) = spans.last_mut().filter(|span| !span.is_code)
        && let Some(signs) = taken.last().filter(|span| !span.is_code)
    {
        // The brackets of ``(`expect …`)`` go with it.
        let without_bracket = words.text.trim_end_matches(['(', '（', ' ']);
        let signs = signs.text.trim_start_matches([')', '）', ' ']);
        words.text = format!("{without_bracket}{signs}");
    }

    let lines = taken.into_iter().filter(is_expectation).map(|span| span.text);
    Some(lines.collect::<Vec<_>>().join("\n"))
}

fn is_expectation(span: &Span) -> bool {
    let mut words = span.text.split_whitespace();
    let is_keyword = words.next().is_some_and(|word| word.eq_ignore_ascii_case("expect"));
    span.is_code && is_keyword && words.next().is_some()
}
