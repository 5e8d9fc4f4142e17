//! Tries every order of a proof: a timeline, a program or an SQL script.

use crate::{check::report::Report, content::connections::unreadable, problem::Problem};
use fencelab::explore::Answer;
use fencelab_lesson::{Words, bilingual, question::Proof};
use fencelab_quiz::proof::{Remark, Spot, Trial};
use fencelab_sql::{Exercise, Hint, Settings, Sqlite, wording};
use std::path::Path;

/// A proof, and where to report what's wrong with it.
pub struct ProofFile<'a> {
    pub proof: &'a Proof,
    pub file: &'a Path,
    /// The place of a field of its claim or its fix.
    pub place: &'a dyn Fn(&str) -> String,
    /// For a fix that promises less than the colleague, the harm that it doesn't deny.
    pub conceded: Option<&'a str>,
}

impl ProofFile<'_> {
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
        let trial = Trial { conceded: self.conceded, ..Trial::of_file(self.proof) };
        let tried = trial.run().map_err(|remark| self.placed(remark))?;
        for remark in tried.warnings {
            report.once(self.placed(remark).warning_if(true));
        }
        Ok(tried.answer)
    }

    fn placed(&self, Remark { spot, message }: Remark) -> Problem {
        match spot {
            Spot::Line(line) => self.in_proof(line, Problem::new(message)),
            Spot::Field(field) => self.at(&field, message),
        }
    }
}
