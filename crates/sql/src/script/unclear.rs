//! Takes the near misses of our special comments out of a script, for a lesson that has to build in spite of them.

use super::{
    file::Exercise,
    lex::{Kind, spans},
    mistake::{Mistake, Problem},
};
use fencelab::text::with_unix_line_ends;

/// The text without comments such as `/* never */`, and the mistake of each. Up to 841fec2e, those were mere remarks. All
/// lines keep their numbers.
#[must_use]
pub fn without_unclear_comments(text: &str) -> (String, Vec<Mistake>) {
    let mut unclear = Exercise::read(text).mistakes;
    unclear.retain(|own| {
        matches!(
            own.problem,
            Problem::NearComment(_) | Problem::MisspeltComment(_) | Problem::UnclearNever
        )
    });
    if unclear.is_empty() {
        return (text.to_owned(), unclear);
    }

    let text = with_unix_line_ends(text);
    let code = spans(None, &text).filter(|(token, _)| token.kind != Kind::Comment);
    let code_ends: Vec<usize> = code.map(|(_, span)| span.end).collect();
    let mut rest = String::new();
    let mut start = 0;
    for (number, line) in (1..).zip(text.split('\n')) {
        let end = start + line.len();
        let last_code = code_ends.iter().rfind(|code_end| (start..=end).contains(code_end));
        let is_unclear = unclear.iter().any(|mistake| mistake.line == number);
        rest += if is_unclear { &text[start..*last_code.unwrap_or(&start)] } else { line };
        rest.push('\n');
        start = end + 1;
    }
    (rest, unclear)
}
