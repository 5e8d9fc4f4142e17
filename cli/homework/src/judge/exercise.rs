//! The instructor's exercise, which hands each answer to its judge.

use super::{grade::Grade, sql::SqlAssignment};
use crate::extract::starter_code::StarterCode;
use fencelab::{program::Document, say, wording::Lang};
use fencelab_lesson::{
    judge::{self, Limit},
    question::Change,
};
use std::panic::{AssertUnwindSafe, catch_unwind};

/// What students were asked to do.
pub enum Exercise {
    /// A question of a lesson.
    Question(Box<Change<String>>),
    /// A program, a timeline or a level.
    File(Box<judge::Exercise>),
    /// An SQL script or a challenge.
    Sql(SqlAssignment),
}

impl Exercise {
    /// Whether an unchanged copy would pass.
    pub fn is_already_solved(&self, lang: Lang) -> bool {
        matches!(self.judge(self.starter().text(), lang), Grade::Pass(_))
    }

    /// The text that students start with.
    pub(crate) fn starter(&self) -> StarterCode<'_> {
        match self {
            Self::Question(item) => StarterCode::Document(&item.timeline),
            Self::File(exercise) => StarterCode::Document(exercise.start.document.parsed().text()),
            Self::Sql(assignment) => StarterCode::Sql(&assignment.text, &assignment.exercise),
        }
    }

    fn judge(&self, text: &str, lang: Lang) -> Grade {
        let whole = || self.starter().completed(text);
        match self {
            Self::Question(item) => Grade::of(&item.grade(&whole()), lang),
            Self::File(exercise) => match exercise.grade(&Document::parse(&whole())) {
                stopped @ judge::Grade::Undecided(Limit::States(_)) => {
                    let why = stopped.message(lang);
                    Grade::Stopped(
                        say!(lang, zh: "{why}可以用--states调高上限。", en: "{why} Raise it with --states."),
                    )
                }
                grade => Grade::of(&grade, lang),
            },
            Self::Sql(assignment) => assignment.grade(text, lang),
        }
    }

    /// Grades a student's code.
    pub(crate) fn grade(&self, text: &str, lang: Lang) -> Grade {
        match catch_unwind(AssertUnwindSafe(|| self.judge(text, lang))) {
            Ok(Grade::Fail(why))
                if matches!(self, Self::Sql(_)) && self.starter().is_same(text) =>
            {
                Grade::Fail(say!(lang,
                zh: "脚本和题目的一样，脚本以外的改动不算。{why}",
                en: "The script is unchanged, and changes outside it don't count. {why}"))
            }
            Ok(Grade::Fail(why)) if self.starter().is_same(text) => Grade::Fail(say!(lang,
                zh: "和题目一样，没有改动。{why}",
                en: "This is the exercise, unchanged. {why}")),
            Ok(grade) => grade,
            // A bug of ours costs neither this student's grade nor the others' rows.
            Err(_) => Grade::Stopped(say!(lang,
                zh: "Fencelab在这份作业上出了内部错误，请人工查看。",
                en: "Fencelab had an internal error on this submission. Look at it yourself.")),
        }
    }
}
