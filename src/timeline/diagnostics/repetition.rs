//! Reports a mistake once, however often the text repeats it.

use crate::timeline::{
    grammar::{Diagnostic, Parsed, Problem, Severity},
    words::{Edit, Span, merge_edits},
};

/// Keeps the first of the errors that are the same mistake. Its fix then covers them all.
pub(super) fn merge_repetitions(all: Vec<Diagnostic>, parsed: &Parsed) -> Vec<Diagnostic> {
    let text = parsed.text();
    let mut kept: Vec<Diagnostic> = Vec::new();
    for found in all {
        let first = kept.iter_mut().find(|first| is_repetition(first, &found, parsed));
        match first {
            Some(first) => {
                let fixes: Vec<Edit> = first.fix.iter().cloned().chain(found.fix).collect();
                first.fix = merge_edits(text, &fixes).or(first.fix.take());
            }
            None => kept.push(found),
        }
    }
    kept
}

fn is_repetition(first: &Diagnostic, later: &Diagnostic, parsed: &Parsed) -> bool {
    let words = |found: &Diagnostic| found.span.of(parsed.text());
    let is_label = |found: &Diagnostic| {
        let before = Span { end: found.span.start, ..parsed.whole_line(found.line) };
        before.of(parsed.text()).trim().is_empty()
    };

    let is_number = |found: &Diagnostic| words(found).starts_with(|c: char| c.is_ascii_digit());
    let is_same = first.problem == later.problem;
    match (&first.problem, &later.problem) {
        _ if later.severity != Severity::Error || words(later).is_empty() => false,
        (Problem::NoUnit { .. }, Problem::NoUnit { .. }) if is_label(first) && is_label(later) => {
            true
        }
        (Problem::MissingEquals { .. }, _) if is_number(first) && is_number(later) => is_same,
        _ => is_same && words(first) == words(later),
    }
}
