//! Parses a text, and replaces its errors with better ones where it's clear what was meant.

use super::{repair::run_repairs, repetition::merge_repetitions};
use crate::timeline::grammar::{Parsed, parse_as_typed, sort_diagnostics};

/// Parses a text.
#[must_use]
pub fn parse(text: &str) -> Parsed {
    let mut parsed = parse_as_typed(text);
    if parsed.is_readable() {
        return parsed;
    }

    let mut diagnostics = run_repairs(&parsed);
    sort_diagnostics(&mut diagnostics);
    parsed.diagnostics = merge_repetitions(diagnostics, &parsed);
    parsed
}
