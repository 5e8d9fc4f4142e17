//! Collects a program's diagnostics while it's parsed.

use crate::timeline::{Diagnostic, Severity, grammar::ParseError, limits::DIAGNOSTICS_MAX};

/// The diagnostics so far.
#[derive(Default)]
pub(super) struct Findings {
    pub(super) all: Vec<Diagnostic>,
    pub(super) errors: usize,
}

impl Findings {
    /// Keeps the first error of each line: later ones tend to follow from it.
    pub(super) fn add(&mut self, new: Diagnostic) {
        let mut alike = self.all.iter().filter(|it| it.severity == new.severity);
        if alike.clone().count() < DIAGNOSTICS_MAX && alike.all(|it| it.line != new.line) {
            self.errors += usize::from(new.severity == Severity::Error);
            self.all.push(new);
        }
    }

    /// Keeps the error of a line that couldn't be parsed.
    pub(super) fn note<T>(&mut self, result: Result<T, ParseError>) -> Option<T> {
        match result {
            Ok(parsed) => return Some(parsed),
            Err(ParseError::Diagnostic(error)) => self.add(*error),
            Err(ParseError::AlreadyReported) => {}
        }
        None
    }

    /// Whether there are too many errors to go on.
    pub(super) fn is_enough(&self) -> bool {
        self.errors >= DIAGNOSTICS_MAX
    }
}
