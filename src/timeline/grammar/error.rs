//! What the grammar reports about a line: its problem, where that is, and a fix for a single word.

use super::problem::{Code, Problem};
use crate::timeline::words::{Edit, Span, Word};

/// How severe a diagnostic is.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "serde", serde(rename_all = "kebab-case"))]
pub enum Severity {
    /// The line can't be parsed, so the timeline isn't run.
    Error,
    /// The line is valid, but may not do what was meant.
    Warning,
}

/// A problem in the text, with its span and, if possible, a fix.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Diagnostic {
    /// What is wrong.
    #[cfg_attr(feature = "serde", serde(flatten))]
    pub problem: Problem,
    /// How severe it is.
    pub severity: Severity,
    /// The span of the problem; empty where something is missing.
    pub span: Span,
    /// Line number, from 0.
    pub line: u32,
    /// An edit that fixes it.
    pub fix: Option<Edit>,
}

impl Diagnostic {
    /// An error without a fix.
    #[must_use]
    pub fn new(problem: Problem, line: u32, span: Span) -> Self {
        Self { problem, severity: Severity::Error, span, line, fix: None }
    }

    /// An error at this word, without a fix.
    pub(super) fn at(problem: Problem, word: Word) -> Self {
        Self::new(problem, word.line, word.span)
    }

    /// A warning without a fix.
    pub(super) fn warning(problem: Problem, line: u32, span: Span) -> Self {
        Self { severity: Severity::Warning, ..Self::new(problem, line, span) }
    }

    /// Adds a fix that replaces `span` with `text`.
    #[must_use]
    pub fn with_fix(mut self, span: Span, text: impl Into<String>) -> Self {
        self.fix = Some(Edit { span, text: text.into() });
        self
    }

    /// Adds a fix, if one is known.
    #[must_use]
    pub fn with_fix_if_any(mut self, span: Span, text: Option<String>) -> Self {
        self.fix = text.map(|text| Edit { span, text });
        self
    }

    /// The code of the problem, for display and search.
    #[must_use]
    pub fn code(&self) -> Code {
        self.problem.code()
    }
}

/// Why a line couldn't be parsed.
pub(crate) enum ParseError {
    /// For the reason in this diagnostic.
    Diagnostic(Box<Diagnostic>),
    /// For a reason that an earlier diagnostic has already reported.
    AlreadyReported,
}

impl From<Diagnostic> for ParseError {
    fn from(diagnostic: Diagnostic) -> Self {
        Self::Diagnostic(Box::new(diagnostic))
    }
}

/// The diagnostic for a problem at this word.
pub(super) fn error_at(problem: Problem, word: Word) -> ParseError {
    Diagnostic::at(problem, word).into()
}

/// Rejects a setting that is given twice, because one of the two would have no effect.
pub(super) fn set_once<T>(
    setting: &mut Option<T>,
    value: T,
    keyword: Word,
) -> Result<(), ParseError> {
    let earlier = setting.replace(value);
    if earlier.is_some() {
        return Err(given_twice(keyword));
    }
    Ok(())
}

/// Like [`set_once`], for an option without a value.
pub(super) fn set_flag_once(flag: &mut bool, keyword: Word) -> Result<(), ParseError> {
    if *flag {
        return Err(given_twice(keyword));
    }
    *flag = true;
    Ok(())
}

fn given_twice(keyword: Word) -> ParseError {
    error_at(Problem::GivenTwice { word: keyword.text.into() }, keyword)
}

/// Puts diagnostics in text order.
pub(crate) fn sort_diagnostics(diagnostics: &mut [Diagnostic]) {
    diagnostics.sort_by_key(|found| (found.span.start, found.span.end, found.code() as u32));
}
