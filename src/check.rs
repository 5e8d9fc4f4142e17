//! Checks any text. `fencelab check` calls this.

use crate::{
    explore::{Answer, Explorer, Options, Report},
    lang::say,
    program::Document,
    run::{Run, run},
    timeline::{Diagnostic, Parsed, Slip},
    verdict::{Headline, Impact},
    wording::{self, Lang},
};
use std::{error::Error, fmt, ops::ControlFlow};

/// What came of checking a text.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Check {
    /// A program passes if it's safe in every order. A timeline passes if its one run meets its expectations and goals,
    /// unless a misspelt name or a goal about the wrong row may be why.
    pub passed: bool,
    /// Why it passes or doesn't, in the explorer's terms. For a timeline, that is about its one run.
    #[doc(hidden)]
    pub answer: Answer,
    /// For a program: what came of trying every order.
    pub report: Option<Report>,
    /// The timeline's run or, for a program, the one in which its workers run one after the other.
    pub run: Run,
    /// The text of that run.
    timeline: Parsed,
}

impl Check {
    /// Why it passes or doesn't, on one line.
    #[must_use]
    pub fn sentence(&self, lang: Lang) -> String {
        if let Some(report) = &self.report {
            return wording::report::long_answer(report, lang);
        }
        if self.run.cut {
            return wording::cut(&self.run, lang);
        }

        let cast = &self.timeline.timeline.cast;
        let all = self.run.expectations.len();
        if let Some(first) = self.run.unmet_expectations().next() {
            let met = all - self.run.unmet_expectations().count();
            let line = first.line + 1;
            let why = wording::expectation(first, cast, lang);
            return say!(lang,
                zh: "{all}条预期，符合{met}条。第{line}行：{why}",
                en: "{met} of {all} expectations met. Line {line}: {why}");
        }
        if !self.run.all_passed() {
            return wording::headline(&Headline::of(&self.timeline, &self.run), cast, lang);
        }
        if let Some(slip) = hiding_slip(&self.timeline, &self.run) {
            return wording::not_proved_for(&slip, lang);
        }

        if all > 0 {
            say!(lang, zh: "{all}条预期全部符合", en: "all {all} expectations met")
        } else if self.timeline.timeline.goals.is_empty() {
            say!(lang, zh: "没有写预期", en: "nothing is expected")
        } else {
            say!(lang, zh: "这次运行达到了全部目标", en: "this run meets every goal")
        }
    }
}

/// The errors of a text.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Unreadable {
    /// In the order of the text. There's at least one.
    pub errors: Vec<Diagnostic>,
}

impl fmt::Display for Unreadable {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let line =
            |error: &Diagnostic| format!("line {}: {}", error.line + 1, error.message(Lang::En));
        formatter.write_str(&self.errors.iter().map(line).collect::<Vec<_>>().join("\n"))
    }
}

impl Error for Unreadable {}

/// Runs a timeline, or tries every order of a program. `options` are for programs.
///
/// ```
/// use fencelab::explore::Options;
///
/// let program = r#"
/// lock L  lease 10s
/// store Stock = "1"
/// worker A, B:
///   acquire
///   read
///   if value > 0: write -1
///   release
/// always Stock >= 0
/// "#;
/// let check = fencelab::check(program, Options::default())?;
/// assert!(!check.passed);
/// // An order in which both workers read 1, as a timeline.
/// assert!(check.report.is_some_and(|report| report.broken[0].text.contains("A pause")));
///
/// let fixed = program.replace("write -1", "write -1 min 0");
/// assert!(fencelab::check(&fixed, Options::default())?.passed);
/// assert!(fencelab::check("A aquire", Options::default()).is_err());
/// # Ok::<(), fencelab::Unreadable>(())
/// ```
///
/// # Errors
/// If the text has errors. Then nothing is run.
pub fn check(text: &str, options: Options) -> Result<Check, Unreadable> {
    Explorer::new(options).check(text)
}

impl Explorer {
    /// As [`check`].
    ///
    /// # Errors
    /// If the text has errors.
    pub fn check(self, text: &str) -> Result<Check, Unreadable> {
        self.check_document(&Document::parse(text))
    }

    /// The same for a caller that has parsed the text to show its warnings.
    #[doc(hidden)]
    pub fn check_document(self, document: &Document) -> Result<Check, Unreadable> {
        if !document.is_readable() {
            return Err(Unreadable { errors: document.errors().cloned().collect() });
        }
        let timeline = document.timeline().into_owned();
        let run = run(&timeline.timeline);
        let report = if document.is_program() {
            self.report(document.parsed(), &mut |_| ControlFlow::Continue(()))
        } else {
            None
        };

        let answer = match &report {
            Some(report) => report.answer,
            None if document.is_program() => Answer::Stopped,
            None if !run.all_passed() => Answer::Broken,
            None if hiding_slip(&timeline, &run).is_some() => Answer::NothingToBreak,
            None => Answer::Safe,
        };
        Ok(Check { passed: answer == Answer::Safe, answer, report, run, timeline })
    }
}

/// A slip that may be the only reason why a timeline meets its expectations and goals.
fn hiding_slip(timeline: &Parsed, run: &Run) -> Option<Slip> {
    // A counterexample expects its harm, and may leave another goal's row alone.
    let shows_its_harm = run.outcome.impact() == Impact::Harm && !run.expectations.is_empty();
    Slip::of(timeline).filter(|_| !shows_its_harm)
}
