//! The diagnostic of timelines and programs: a problem, where that is, and a fix.

use super::problem::{Code, Mistake, Problem};
use crate::timeline::words::{Edit, Span, Word};

/// How severe a diagnostic is.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "serde", serde(rename_all = "kebab-case"))]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum Severity {
    /// The line can't be parsed, so the timeline isn't run.
    Error,
    /// The line is valid, but may not do what was meant.
    Warning,
}

/// A problem in the text, with its span and, if possible, a fix.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Diagnostic {
    /// What is wrong.
    #[doc(hidden)]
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
    pub(crate) fn new(problem: Problem, line: u32, span: Span) -> Self {
        Self { problem, severity: Severity::Error, span, line, fix: None }
    }

    /// An error at this word, without a fix.
    pub(crate) fn at(problem: impl Into<Problem>, word: Word) -> Self {
        Self::new(problem.into(), word.line, word.span)
    }

    /// An error whose message may quote this word.
    pub(crate) fn of_mistake(mistake: Mistake, word: Word) -> Self {
        Self::at(Problem::Mistake(mistake, word.text.into()), word)
    }

    pub(crate) fn into_warning(self) -> Self {
        Self { severity: Severity::Warning, ..self }
    }

    /// Adds a fix that replaces `span` with `text`.
    pub(crate) fn with_fix(self, span: Span, text: impl Into<String>) -> Self {
        self.with_fix_if_any(span, Some(text.into()))
    }

    /// Adds a fix, if one is known.
    pub(crate) fn with_fix_if_any(mut self, span: Span, text: Option<String>) -> Self {
        self.fix = text.map(|text| Edit { span, text });
        self
    }

    /// Adds a fix that replaces the diagnostic's own span, if it's known what was meant.
    pub(crate) fn meaning(self, meant: Option<&str>) -> Self {
        let span = self.span;
        self.with_fix_if_any(span, meant.map(str::to_owned))
    }

    /// Whether it warns that a valid text probably tells another story than its author meant. The
    /// verdict is then about that other story. An author may have meant it, too.
    #[doc(hidden)]
    #[must_use]
    pub fn is_pitfall(&self) -> bool {
        matches!(
            self.code(),
            Code::NoVersionSent
                | Code::ReadNotUsed
                | Code::FailoverLosesNothing
                | Code::RevokeFreesNothing
                | Code::DragChangesNothing
                | Code::BlindWrite
                | Code::WatchdogNeverRenews
                | Code::UnwrittenGoal
                | Code::MisspeltName
                | Code::IdleClient
                | Code::IgnoredFault
        )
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
pub(super) fn error_at(problem: impl Into<Problem>, word: Word) -> ParseError {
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
