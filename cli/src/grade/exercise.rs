//! Reads the instructor's exercise, and hands each answer to its grader.

use super::{result::Grade, sql::SqlAssignment, start::Start};
use crate::{check, explore::Assumptions, files};
use fencelab::{explore::Explorer, program::Document, say, wording::Lang};
use fencelab_lesson::{
    ItemView,
    grader::{Assignment, Outcome, first_error},
    holds,
};
use fencelab_site::{LevelExercise, Problem};
use std::{
    panic::{AssertUnwindSafe, catch_unwind},
    path::Path,
};

/// What students were asked to do.
pub enum Exercise {
    Question(Box<ItemView>),
    File(Box<Assignment>),
    Sql(SqlAssignment),
}

impl Exercise {
    /// Reads a question, a level or a file, or says why it's no exercise.
    pub fn read(
        path: &Path,
        keep: &[String],
        assumptions: &Assumptions,
        lang: Lang,
    ) -> Result<Self, String> {
        let explorer = assumptions.explorer();
        let refuse = |why: String| files::about(path, &why, lang);
        let as_on_its_page = || {
            let assumes = fencelab::explore::Options { states_max: 0, ..explorer.options() }
                != fencelab::explore::Options { states_max: 0, ..Default::default() };
            if assumes || !keep.is_empty() {
                return Err(refuse(say!(lang,
                    zh: "课程里的题按页面的规则评分，--keep和各种假设只用于.tl文件",
                    en: "a question is graded as on its page; --keep and assumptions are for .tl files")));
            }
            Ok(())
        };
        let list = |problem| check::list(&[problem], lang);
        let exercise = if let Some(level) = level_at(path) {
            let level = level.map_err(list)?;
            as_on_its_page()?;
            Self::of_level(level, explorer, lang).map_err(refuse)?
        } else if let Some(item) = fencelab_site::exercise(path) {
            let item = item.map_err(list)?.in_lang(lang);
            as_on_its_page()?;
            holds(&item.timeline, &item.goal)
                .map_err(|error| refuse(error.message.in_lang(lang).to_owned()))?;
            Self::Question(Box::new(item))
        } else {
            let text = files::read(path, lang)?;
            Self::of_file(path, text, keep, assumptions, lang).map_err(refuse)?
        };
        match exercise.judge(exercise.start().text(), lang) {
            Grade::Pass(_) => Err(refuse(say!(lang,
                zh: "题目本身已经达到目标，原样交上来也能通过：请用发给学生的那个版本",
                en: "the exercise meets its goals already, so an unchanged copy would pass: name the version that students got"))),
            Grade::Fail(_) | Grade::Unread(_) | Grade::Stopped(_) => Ok(exercise),
        }
    }

    fn of_level(level: LevelExercise, explorer: Explorer, lang: Lang) -> Result<Self, String> {
        Ok(match level {
            LevelExercise::Sql(text, exercise, settings) => {
                Self::Sql(SqlAssignment::new(text, exercise, settings, lang)?)
            }
            LevelExercise::Review(level, result) => {
                Self::File(Box::new(Assignment::of_level(level, result, explorer, lang)?))
            }
        })
    }

    fn of_file(
        path: &Path,
        text: String,
        keep: &[String],
        assumptions: &Assumptions,
        lang: Lang,
    ) -> Result<Self, String> {
        if !crate::sql::is_sql(path, &text) {
            let assignment = Assignment::new(&text, keep, assumptions.explorer(), lang)?;
            return Ok(Self::File(Box::new(assignment)));
        }
        if !keep.is_empty() {
            return Err(say!(lang,
                zh: "--keep不能用于SQL脚本：建表语句、worker和结果总是用题目的",
                en: "--keep isn't for SQL scripts: the setup, the workers and the result are always the exercise's"));
        }
        let exercise = Box::new(fencelab_sql::Exercise::read(&text));
        Ok(Self::Sql(SqlAssignment::new(text, exercise, assumptions.for_sql(lang)?, lang)?))
    }

    /// The text that students start with.
    pub fn start(&self) -> Start<'_> {
        match self {
            Self::Question(item) => Start::Document(&item.timeline),
            Self::File(assignment) => Start::Document(assignment.text()),
            Self::Sql(assignment) => Start::Sql(&assignment.text, &assignment.exercise),
        }
    }

    fn judge(&self, text: &str, lang: Lang) -> Grade {
        let if_readable = |grade: &dyn Fn(&Document) -> Outcome| {
            let document = Document::parse(&self.start().completed(text));
            first_error(&document, lang).map_or_else(|| grade(&document).into(), Grade::Fail)
        };
        match self {
            Self::Question(item) => if_readable(&|answer| item.outcome(answer, lang)),
            Self::File(assignment) => if_readable(&|answer| assignment.outcome(answer, lang)),
            Self::Sql(assignment) => assignment.grade(text, lang),
        }
    }

    /// Grades a student's code.
    pub fn grade(&self, text: &str, lang: Lang) -> Grade {
        match catch_unwind(AssertUnwindSafe(|| self.judge(text, lang))) {
            Ok(Grade::Fail(why)) if matches!(self, Self::Sql(_)) && self.start().is_same(text) => {
                Grade::Fail(say!(lang,
                zh: "脚本和题目的一样，脚本以外的改动不算。{why}",
                en: "The script is unchanged, and changes outside it don't count. {why}"))
            }
            Ok(Grade::Fail(why)) if self.start().is_same(text) => Grade::Fail(say!(lang,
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

/// The level in this file, or ours with this id. A file or a lesson of that name comes first.
fn level_at(path: &Path) -> Option<Result<LevelExercise, Problem>> {
    if fencelab_site::is_level_file(path) && !path.ends_with("lesson.toml") {
        return Some(fencelab_site::level_exercise(path));
    }
    if path.is_file() || path.join("lesson.toml").is_file() {
        return None;
    }
    fencelab_site::course_level_exercise(&path.to_string_lossy())
}
