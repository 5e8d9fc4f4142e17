//! A text of either kind, for callers that take both timelines and programs.

use super::{
    code::Program,
    detect::is_program,
    format::format,
    parse::{Parsed, parse},
    pitfalls,
};
use crate::timeline::{self, Diagnostic, Severity};
use std::borrow::Cow;

/// A parsed timeline or program, with or without errors.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Document {
    /// A timeline, and its diagnostics together with those about its pitfalls.
    Timeline(Box<timeline::Parsed>, Vec<Diagnostic>),
    /// A program.
    Program(Box<Parsed>),
}

impl Document {
    /// Parses a text as what it is.
    #[must_use]
    pub fn parse(text: &str) -> Self {
        if is_program(text) {
            return Self::Program(Box::new(parse(text)));
        }
        Self::of_timeline(text)
    }

    /// Parses a text as a timeline. A module that calls only this is spared the parser of programs.
    #[doc(hidden)]
    #[must_use]
    pub fn of_timeline(text: &str) -> Self {
        let parsed = timeline::parse(text);
        let mut diagnostics: Vec<_> = parsed.diagnostics.clone();
        if parsed.is_readable() {
            diagnostics.extend(pitfalls::timeline_pitfalls(&parsed));
            diagnostics.sort_by_key(|diagnostic| diagnostic.span.start);
        }
        Self::Timeline(Box::new(parsed), diagnostics)
    }

    /// The timeline, or a program's [scene](Parsed::scene). Either way, it has the whole text and its pieces.
    #[must_use]
    pub fn parsed(&self) -> &timeline::Parsed {
        match self {
            Self::Timeline(parsed, _) => parsed,
            Self::Program(parsed) => parsed.scene(),
        }
    }

    /// The program, if the text is one and has no errors.
    #[must_use]
    pub fn program(&self) -> Option<&Program> {
        match self {
            Self::Timeline(..) => None,
            Self::Program(parsed) => parsed.program(),
        }
    }

    /// Whether the text is a program, with or without errors.
    #[must_use]
    pub fn is_program(&self) -> bool {
        matches!(self, Self::Program(_))
    }

    /// All diagnostics, in text order.
    #[must_use]
    pub fn diagnostics(&self) -> &[Diagnostic] {
        match self {
            Self::Timeline(_, diagnostics) => diagnostics,
            Self::Program(parsed) => &parsed.diagnostics,
        }
    }

    /// The diagnostics that aren't warnings.
    pub fn errors(&self) -> impl Iterator<Item = &Diagnostic> {
        self.diagnostics().iter().filter(|it| it.severity == Severity::Error)
    }

    /// Whether it can be run: there are no errors.
    #[must_use]
    pub fn is_readable(&self) -> bool {
        self.errors().next().is_none()
    }

    /// Formats a text as what it is.
    #[must_use]
    pub fn format(text: &str) -> String {
        if is_program(text) { format(text) } else { timeline::format(text) }
    }

    /// What to run: the timeline itself, or the program's workers [one after the other](Program::in_turn).
    #[must_use]
    pub fn timeline(&self) -> Cow<'_, timeline::Parsed> {
        match self.program() {
            Some(program) => Cow::Owned(timeline::parse(&program.in_turn())),
            None => Cow::Borrowed(self.parsed()),
        }
    }
}
