//! Checks any text, as `fencelab check` does.

use crate::{
    explore::{Answer, Explorer, Options, Report, Slip},
    program::{Diagnostic, Document},
    run::{Run, run},
    timeline::Parsed,
    verdict::{Headline, Impact},
    wording::{Lang, report::not_proved_for},
};
use std::{error::Error, fmt, ops::ControlFlow};

/// What came of checking a text.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Check {
    /// A program passes if it's safe in every order. A timeline passes if its one run meets its expectations and goals,
    /// unless a misspelt name or a goal about the wrong row may be why.
    pub passed: bool,
    /// For a program: what came of trying every order.
    pub report: Option<Report>,
    /// The timeline's run or, for a program, the one in which its workers run one after the other.
    pub run: Run,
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

/// A slip that may be the only reason why a timeline meets its expectations and goals.
fn hiding_slip(timeline: &Parsed, run: &Run) -> Option<Slip> {
    let slip = Slip::of(timeline)?;
    let is_harmless = Headline::of(timeline, run).impact() != Impact::Harm;
    // A counterexample expects its harm, and may leave another goal's row alone.
    let shows_its_harm = !is_harmless && !run.expectations.is_empty();
    (!shows_its_harm).then_some(slip)
}

/// Why a timeline that meets its expectations and goals still doesn't pass.
#[doc(hidden)]
#[must_use]
pub fn why_unproved(timeline: &Parsed, run: &Run, lang: Lang) -> Option<String> {
    hiding_slip(timeline, run).map(|slip| not_proved_for(&slip, lang))
}

impl Explorer {
    /// As [`check`].
    ///
    /// # Errors
    /// If the text has errors.
    pub fn check(self, text: &str) -> Result<Check, Unreadable> {
        let document = Document::parse(text);
        if !document.is_readable() {
            return Err(Unreadable { errors: document.errors().cloned().collect() });
        }
        let timeline = document.timeline();
        let run = run(&timeline.timeline);
        if !document.is_program {
            let is_proved = hiding_slip(&timeline, &run).is_none();
            let passed = !run.cut && Document::passes(&timeline, &run) && is_proved;
            return Ok(Check { passed, report: None, run });
        }
        let report = self.report(&document.parsed, &mut |_| ControlFlow::Continue(()));
        let passed = report.as_ref().is_some_and(|report| report.answer == Answer::Safe);
        Ok(Check { passed, report, run })
    }
}
