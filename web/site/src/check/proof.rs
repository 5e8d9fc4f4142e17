//! Tries every order of a proof: a timeline, a program or an SQL script.

use crate::{check::report::Report, content::connections::unreadable, problem::Problem};
use fencelab::{
    explore::{
        self, Answer, Options,
        game::{Game, Stake},
    },
    program::Document,
    timeline::Severity,
};
use fencelab_lesson::{Words, bilingual, holds, level, question::Proof};
use fencelab_sql::{Exercise, Hint, Settings, Sqlite, wording};
use std::{ops::ControlFlow, path::Path};

/// A proof, and where to report what's wrong with it.
pub struct Trial<'a> {
    pub proof: &'a Proof,
    pub file: &'a Path,
    /// The place of a field of its claim or its fix.
    pub place: &'a dyn Fn(&str) -> String,
    /// For a fix that promises less than the colleague, the harm that it doesn't deny.
    pub conceded: Option<&'a str>,
}

impl Trial<'_> {
    /// Whether the claim is true. `report` gets the proof's own warnings, and one if it may have missed its harm.
    pub fn run(&self, report: &mut Report) -> Result<bool, Problem> {
        let answer =
            if self.proof.is_sql { self.check_sql(report)? } else { self.explore(report)? };
        let file = self.file.display();
        match answer {
            Answer::Safe => Ok(true),
            Answer::Broken => Ok(false),
            Answer::Stopped | Answer::NothingToBreak => Err(self.at(
                "proof",
                bilingual!(
                    zh: "这个proof既没找到问题，也没能证明安全：请用fencelab explore {file}查看原因",
                    en: "this proof neither finds the harm nor rules it out: `fencelab explore {file}` says why",
                ),
            )),
        }
    }

    fn at(&self, field: &str, message: Words) -> Problem {
        Problem::new(message).at((self.place)(field))
    }

    /// Lines count from 1.
    fn in_proof(&self, line: u32, problem: Problem) -> Problem {
        problem.at(format!("{}:{line}", self.file.display()))
    }

    fn check_sql(&self, report: &mut Report) -> Result<Answer, Problem> {
        if self.proof.property.is_some() {
            let message = bilingual!(
                zh: "SQL脚本以自己的结论为准：删掉property，把不该出现的数据写在-- never下面",
                en: "an SQL script's own verdict decides: take out `property`, and name the harm under `-- never`",
            );
            return Err(self.at("property", message));
        }
        let Some(mut settings) = Settings::default().with_one_fault(&self.proof.faults) else {
            let message = bilingual!(
                zh: "SQL脚本的faults只能是\"crash\"和\"reply-lost\"",
                en: "an SQL script's faults are \"crash\" and \"reply-lost\"",
            );
            return Err(self.at("faults", message));
        };
        settings.short_pauses = self.proof.short_pauses;

        let checked = Exercise::parse(&self.proof.text).and_then(|exercise| {
            fencelab_sql::check(&mut Sqlite::new()?, &exercise, None, settings)
        });
        let checked = checked.map_err(|mistake| unreadable(&mistake, self.file))?;
        // A lock service is the default, and an author who means it has nothing to change.
        for hint in checked.hints.iter().filter(|hint| **hint != Hint::AssumedService) {
            let message = Words::of(|lang| wording::hint(hint, checked.lock, lang));
            report.once(self.in_proof(hint.line().unwrap_or(1), Problem::warning(message)));
        }
        if checked.result_never_changes {
            let message = bilingual!(
                zh: "这个脚本的结果始终不变，所以什么也没证明：请让-- result查出被修改的列",
                en: "this script's result never changes, so it proves nothing: let `-- result` select the columns that are written",
            );
            report.warning((self.place)("proof"), message);
        }
        Ok(checked.answer)
    }

    fn explore(&self, report: &mut Report) -> Result<Answer, Problem> {
        let Proof { text, property, short_pauses, faults, .. } = self.proof;
        let document = Document::parse(text);
        for found in &document.diagnostics {
            let message =
                Words::of(|lang| format!("{}: {}", found.message(lang), found.help(lang)));
            let problem = self.in_proof(found.line + 1, Problem::new(message));
            if found.severity == Severity::Error {
                return Err(problem);
            }
            report.once(problem.warning_if(true));
        }

        let terms = level::terms(property.as_deref(), *short_pauses, faults)
            .map_err(|mistake| self.at(&mistake.path, mistake.message))?;
        if terms.stake == Stake::Goals && document.parsed.goals().is_empty() {
            let message = bilingual!(
                zh: "同事说不会出什么问题？写上property，例如\"acknowledged-write-lost\"，或者在proof里写目标（always……）",
                en: "which harm does the colleague deny? Add a `property`, such as \"acknowledged-write-lost\", or a goal in the proof (`always …`)",
            );
            return Err(self.at("proof", message));
        }

        let stake = terms.stake;
        let program = Game::new(text, terms);
        if program.is_none() && (stake == Stake::ForeignRelease || !faults.is_empty()) {
            let message = bilingual!(
                zh: "用faults或foreign-release时，proof要写成程序（worker A, B:），不能是时间线",
                en: "with `faults` or `foreign-release`, the proof has to be a program (`worker A, B:`), and not a timeline",
            );
            return Err(self.at("proof", message));
        }

        let options = Options { short_pauses: *short_pauses, ..Options::default() };
        let explored =
            explore::report(&document.parsed, options, &mut |_| ControlFlow::Continue(()));
        let answer = match program {
            Some(program) => program.answer(),
            None => self.answer_of_timeline(explored.as_ref(), stake),
        };
        // The faults weren't explored here, and may reach more.
        if let Some(explored) = explored.as_ref().filter(|_| faults.is_empty()) {
            self.warn_of_idle_proof(explored, report);
        }
        let findings = explored.iter().flat_map(|explored| &explored.broken);
        let mut harms = findings.map(|finding| finding.problem.as_text());
        let other_harm = harms.find(|harm| Some(*harm) != self.conceded);
        if let Some(harm) = other_harm.filter(|_| answer == Answer::Safe) {
            let message = bilingual!(
                zh: "这个property不会被违反，可proof会出别的问题（{harm}）：要排除的是哪一个？",
                en: "this property always holds, but the proof goes wrong in another way (`{harm}`): which of them is meant to be ruled out?",
            );
            report.warning((self.place)("property"), message);
        }
        Ok(answer)
    }

    /// A proof that never writes is safe for a trivial reason.
    fn warn_of_idle_proof(&self, explored: &explore::Report, report: &mut Report) {
        for line in &explored.unreached {
            let message = bilingual!(
                zh: "没有哪种顺序执行到这一行，所以它没有得到证明",
                en: "no order reaches this line, so the proof says nothing about it",
            );
            report.once(self.in_proof(line + 1, Problem::warning(message)));
        }
        if explored.accepts_no_write {
            let message = bilingual!(
                zh: "没有任何写入被接受过，所以什么也没证明",
                en: "no write is ever accepted, so this proves nothing",
            );
            report.once(self.in_proof(1, Problem::warning(message)));
        }
    }

    fn answer_of_timeline(&self, report: Option<&explore::Report>, stake: Stake) -> Answer {
        let Stake::Property(property) = stake else {
            return report.map_or(Answer::Stopped, |report| report.answer);
        };
        if holds(&self.proof.text, &format!("expect {} violated", property.as_text())) == Ok(true) {
            return Answer::Broken;
        }
        let Some(report) = report else { return Answer::Stopped };

        let mut findings = report.broken.iter().chain(&report.harm).chain(&report.possible);
        if findings.any(|finding| finding.problem == explore::Problem::Property(property)) {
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
