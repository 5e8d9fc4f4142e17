//! What is wrong in a program, where, and how to fix it.

use super::{habit::Habit, mistake::Mistake};
use crate::{
    lang::{Lang, say},
    timeline::{
        self, Edit, Problem, Quote, Severity,
        ast::Span,
        diagnostics::{fix_label, message_and_help},
        grammar::ParseError,
        limits::DIAGNOSTICS_MAX,
        words::Word,
    },
};

/// A problem in a program. A [timeline's diagnostic](timeline::Diagnostic) converts to it, and keeps its JSON.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[non_exhaustive]
pub struct Diagnostic {
    #[cfg_attr(feature = "serde", serde(flatten))]
    what: What,
    /// How severe it is.
    pub severity: Severity,
    /// The span of the problem; empty where something is missing.
    pub span: Span,
    /// Line number, from 0.
    pub line: u32,
    /// An edit that fixes it.
    pub fix: Option<Edit>,
    /// If set, it's told instead. The codes are a released type, so it has none of its own.
    #[cfg_attr(feature = "serde", serde(skip))]
    habit: Option<Habit>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(untagged))]
enum What {
    Shared(Problem),
    Own { code: Mistake, word: Quote },
}

#[cfg(feature = "serde")]
impl serde::Serialize for Mistake {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.code())
    }
}

impl From<timeline::Diagnostic> for Diagnostic {
    fn from(diagnostic: timeline::Diagnostic) -> Self {
        let timeline::Diagnostic { problem, severity, span, line, fix } = diagnostic;
        Self { what: What::Shared(problem), severity, span, line, fix, habit: None }
    }
}

impl Diagnostic {
    /// An error at this word.
    pub(super) fn new(code: Mistake, Word { text, span, line }: Word) -> Self {
        let what = What::Own { code, word: text.into() };
        Self { what, severity: Severity::Error, span, line, fix: None, habit: None }
    }

    /// An error that timelines have, too.
    pub(super) fn shared(problem: Problem, at: Word) -> Self {
        timeline::Diagnostic::new(problem, at.line, at.span).into()
    }

    pub(super) fn warning(code: Mistake, at: Word) -> Self {
        Self { severity: Severity::Warning, ..Self::new(code, at) }
    }

    pub(super) fn with_fix(self, span: Span, text: &str) -> Self {
        Self { fix: Some(Edit { span, text: text.to_owned() }), ..self }
    }

    /// Adds a fix that replaces the word, if it's known what was meant.
    pub(super) fn meaning(self, meant: Option<&str>) -> Self {
        Self { fix: meant.map(|text| Edit { span: self.span, text: text.to_owned() }), ..self }
    }

    /// Names the habit behind this error, if there is one. Then no fix of a single word is right.
    pub(super) fn because(self, habit: Option<Habit>) -> Self {
        Self { fix: self.fix.filter(|_| habit.is_none()), habit, ..self }
    }

    /// The code of the problem: one of [`CODES`](super::CODES), or the text of a [`timeline::Code`].
    #[must_use]
    pub fn code(&self) -> &'static str {
        match &self.what {
            What::Shared(problem) => problem.code().as_text(),
            What::Own { code, .. } => code.code(),
        }
    }

    /// Whether it warns that a valid text probably tells another story than its author meant. The
    /// verdict is then about that other story. An author may have meant it, too.
    #[must_use]
    pub fn is_pitfall(&self) -> bool {
        use Mistake::{
            BlindWrite, DragChangesNothing, FailoverLosesNothing, NoVersionSent, ReadNotUsed,
            RevokeFreesNothing, UnwrittenGoal, WatchdogNeverRenews,
        };
        matches!(
            self.what,
            What::Own {
                code: NoVersionSent
                    | ReadNotUsed
                    | FailoverLosesNothing
                    | RevokeFreesNothing
                    | DragChangesNothing
                    | BlindWrite
                    | WatchdogNeverRenews
                    | UnwrittenGoal,
                ..
            } | What::Shared(Problem::MisspeltName { .. })
        )
    }

    /// What is wrong.
    #[must_use]
    pub fn message(&self, lang: Lang) -> String {
        let [message, _] = self.told(lang);
        message
    }

    /// How to fix it.
    #[must_use]
    pub fn help(&self, lang: Lang) -> String {
        let [_, help] = self.told(lang);
        help
    }

    /// The label of the button that applies the fix.
    #[must_use]
    pub fn fix_label(&self, lang: Lang) -> Option<String> {
        let fix = self.fix.as_ref()?;
        // That fix spans from the first write to the last, which is too long to quote.
        if matches!(
            self.what,
            What::Own {
                code: Mistake::NoVersionSent | Mistake::ReadNotUsed | Mistake::BlindWrite,
                ..
            }
        ) {
            return Some(say!(lang, zh: "加上“from read”", en: "add `from read`"));
        }
        Some(fix_label(fix, lang))
    }

    fn told(&self, lang: Lang) -> [String; 2] {
        if let Some(habit) = self.habit {
            return habit.told(lang);
        }
        match &self.what {
            What::Shared(problem) => message_and_help(problem, self.severity, lang),
            What::Own { code, word } => code.told(word, lang),
        }
    }
}

/// Why a line couldn't be parsed; nothing if another line's diagnostic says so.
pub(super) struct Failure(Option<Box<Diagnostic>>);

impl From<Diagnostic> for Failure {
    fn from(diagnostic: Diagnostic) -> Self {
        Self(Some(Box::new(diagnostic)))
    }
}

impl From<ParseError> for Failure {
    fn from(unreadable: ParseError) -> Self {
        match unreadable {
            ParseError::Diagnostic(diagnostic) => Diagnostic::from(*diagnostic).into(),
            ParseError::AlreadyReported => Self(None),
        }
    }
}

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

    pub(super) fn note<T>(&mut self, result: Result<T, Failure>) -> Option<T> {
        result.map_err(|Failure(why)| why.map(|why| self.add(*why))).ok()
    }

    /// Whether there are too many errors to go on.
    pub(super) fn is_enough(&self) -> bool {
        self.errors >= DIAGNOSTICS_MAX
    }
}
