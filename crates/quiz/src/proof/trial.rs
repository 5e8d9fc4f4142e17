//! Tries every order of a timeline or a program.

use fencelab::{
    explore::{
        self, Answer, Finding, Options, Report,
        game::{Game, Stake},
    },
    program::Document,
    timeline::{Diagnostic, Severity, ast::Property},
};
use fencelab_lesson::{Words, bilingual, holds, level, question::Proof};
use std::ops::ControlFlow;

/// What a mistake or a warning is about.
pub enum Spot {
    /// A line of the proof, from 1.
    Line(u32),
    /// A field of its claim or its fix.
    Field(String),
}

/// A mistake or a warning.
pub struct Remark {
    /// Where it is.
    pub spot: Spot,
    /// What's wrong, and what to do.
    pub message: Words,
}

impl Remark {
    fn of_field(field: &str, message: Words) -> Self {
        Self { spot: Spot::Field(field.to_owned()), message }
    }

    pub(crate) fn of_diagnostic(found: &Diagnostic) -> Self {
        let message = Words::of(|lang| format!("{}: {}", found.message(lang), found.help(lang)));
        Self { spot: Spot::Line(found.line + 1), message }
    }
}

/// A proof, and how to judge it.
pub struct Trial<'a> {
    /// It isn't SQL.
    pub proof: &'a Proof,
    /// For a fix that promises less than the colleague, the harm that it doesn't deny.
    pub conceded: Option<&'a str>,
    /// Whether any harm counts if the proof has neither goals nor a property. Otherwise, that's a mistake.
    pub counts_any_harm: bool,
    /// Each search stops after this many states.
    pub states_max: u32,
}

/// What came of a trial.
pub struct Tried {
    /// The answer about what the claim denies.
    pub answer: Answer,
    /// The proof's own warnings, and one if it may have missed its harm.
    pub warnings: Vec<Remark>,
    /// All that the explorer has found, without the proof's faults.
    pub report: Option<Report>,
    /// What the claim denies. [`Stake::Goals`] also stands for any harm.
    pub(super) stake: Stake,
    /// The proof, if it's a program.
    pub(super) game: Option<Game>,
}

impl<'a> Trial<'a> {
    /// The trial of a proof that `lesson.toml` names.
    #[must_use]
    pub fn of_file(proof: &'a Proof) -> Self {
        let states_max = Options::default().states_max;
        Self { proof, conceded: None, counts_any_harm: false, states_max }
    }

    /// # Errors
    /// The first mistake in the proof or in its terms.
    pub fn run(&self) -> Result<Tried, Remark> {
        let Proof { text, property, short_pauses, faults, .. } = self.proof;
        let document = Document::parse(text);
        if let Some(error) = document.errors().next() {
            return Err(Remark::of_diagnostic(error));
        }

        let terms = level::terms(property.as_deref(), *short_pauses, faults)
            .map_err(|mistake| Remark::of_field(&mistake.path, mistake.message))?;
        let stake = terms.stake;
        let is_about_any_harm = stake == Stake::Goals && document.parsed.timeline.goals.is_empty();
        if is_about_any_harm && !self.counts_any_harm {
            return Err(Remark::of_field(
                "proof",
                bilingual!(
                    zh: "同事说不会出什么问题？写上property，例如\"acknowledged-write-lost\"，或者在proof里写目标（always……）",
                    en: "which harm does the colleague deny? Add a `property`, such as \"acknowledged-write-lost\", or a goal in the proof (`always …`)",
                ),
            ));
        }
        let game = Game::new(text, terms);
        if game.is_none() && (stake == Stake::ForeignRelease || !faults.is_empty()) {
            return Err(Remark::of_field(
                "proof",
                bilingual!(
                    zh: "用faults或foreign-release时，proof要写成程序（worker A, B:），不能是时间线",
                    en: "with `faults` or `foreign-release`, the proof has to be a program (`worker A, B:`), and not a timeline",
                ),
            ));
        }

        let options = Options {
            short_pauses: *short_pauses,
            states_max: self.states_max,
            ..Options::default()
        };
        let report = explore::report(&document.parsed, options, &mut |_| ControlFlow::Continue(()));
        let answer = match (&game, stake) {
            (Some(game), _) if !is_about_any_harm => game.answer(self.states_max),
            (None, Stake::Property(property)) => self.answer_about(property, report.as_ref()),
            _ => report.as_ref().map_or(Answer::Stopped, |report| report.answer),
        };

        let own = document.diagnostics.iter().filter(|found| found.severity != Severity::Error);
        let mut warnings: Vec<_> = own.map(Remark::of_diagnostic).collect();
        if let Some(report) = &report {
            warnings.extend(self.doubts(report, answer));
        }
        Ok(Tried { answer, warnings, report, stake, game })
    }

    /// Why a safe answer may say less than its author means.
    fn doubts(&self, report: &Report, answer: Answer) -> Vec<Remark> {
        // The report has no faults, and those may reach more.
        let mut doubts = if self.proof.faults.is_empty() { idle_lines(report) } else { Vec::new() };

        let mut harms = report.broken.iter().map(|finding| finding.problem.as_text());
        let other_harm = harms.find(|harm| Some(*harm) != self.conceded);
        if let Some(harm) = other_harm.filter(|_| answer == Answer::Safe) {
            doubts.push(Remark::of_field("property", bilingual!(
                zh: "这个property不会被违反，可proof会出别的问题（{harm}）：要排除的是哪一个？",
                en: "this property always holds, but the proof goes wrong in another way (`{harm}`): which of them is meant to be ruled out?",
            )));
        }
        doubts
    }

    /// The answer about one property of a timeline.
    fn answer_about(&self, property: Property, report: Option<&Report>) -> Answer {
        if holds(&self.proof.text, &format!("expect {} violated", property.as_text())) == Ok(true) {
            return Answer::Broken;
        }
        let Some(report) = report else { return Answer::Stopped };
        if finding_of(property, report).is_some() {
            return Answer::Broken;
        }
        match report.answer {
            // The claim doesn't deny the harm that was found.
            Answer::Broken if report.complete => Answer::Safe,
            Answer::Broken => Answer::Stopped,
            other => other,
        }
    }
}

/// The explorer's order that violates this property.
pub(super) fn finding_of(property: Property, report: &Report) -> Option<&Finding> {
    let mut findings = report.broken.iter().chain(&report.harm).chain(&report.possible);
    findings.find(|finding| finding.problem == explore::Problem::Property(property))
}

/// A proof that never writes is safe for a trivial reason.
fn idle_lines(report: &Report) -> Vec<Remark> {
    let mut remarks = Vec::new();
    for line in &report.unreached {
        let message = bilingual!(
            zh: "没有哪种顺序执行到这一行，所以它没有得到证明",
            en: "no order reaches this line, so the proof says nothing about it",
        );
        remarks.push(Remark { spot: Spot::Line(line + 1), message });
    }
    if report.accepts_no_write {
        let message = bilingual!(
            zh: "没有任何写入被接受过，所以什么也没证明",
            en: "no write is ever accepted, so this proves nothing",
        );
        remarks.push(Remark { spot: Spot::Line(1), message });
    }
    remarks
}
