//! `grade`: checks students' files and links against an exercise, and prints CSV (docs/homework.md).

mod answer;
mod archive;
mod code;
mod encoding;
mod folder;
mod html;
mod link;
mod list;
mod output;
mod records;
mod sql;
mod sql_lines;
mod start;
mod student;
mod submissions;
mod table;
mod upload;

use crate::{Answer, UNMET, check, explore, files};
use fencelab::{program::Document, say, wording::Lang};
use fencelab_lesson::{
    ItemView,
    grader::{Assignment, Outcome, first_error},
    holds,
};
use fencelab_site::LevelExercise;
use sql::SqlAssignment;
use start::Start;
use std::{
    collections::BTreeMap,
    num::NonZero,
    panic::{AssertUnwindSafe, catch_unwind},
    path::{Path, PathBuf},
    sync::{
        OnceLock,
        atomic::{AtomicUsize, Ordering},
    },
    thread,
};
use submissions::Submission;
use table::Row;

/// What to grade, and how.
#[derive(clap::Args)]
// Lower than for `explore`: it applies to each submission.
#[command(mut_arg("states", |it| it.default_value("100000").help("Stop after this many states, in each submission")))]
pub struct Arguments {
    /// A question of your lessons (my-lessons/02-timeline/ID), a level or challenge, a program or timeline, or an SQL script
    exercise: PathBuf,
    /// The zip from Moodle, Canvas or Xuexitong; or folders, lists, files and links
    #[arg(required = true)]
    submissions: Vec<PathBuf>,
    /// Write the CSV to this file, in an encoding that Excel recognises
    #[arg(short, long)]
    output: Option<PathBuf>,
    /// Lines of the exercise's file that begin with these words have to stay as they are. May be repeated
    #[arg(long, value_name = "WORDS")]
    keep: Vec<String>,
    #[command(flatten)]
    assumptions: explore::Assumptions,
}

/// The result of one submission, with its reason.
#[derive(Clone)]
enum Grade {
    Pass(String),
    Fail(String),
    /// There's no answer to judge: a photo, a damaged link. Its result is `fail`, but it has no score.
    Unread(String),
    /// Nothing is known: a limit was reached, or an SQL script can't be judged.
    Stopped(String),
}

impl From<Outcome> for Grade {
    fn from(outcome: Outcome) -> Self {
        match outcome {
            Outcome::Pass(why) => Self::Pass(why),
            Outcome::Fail(why) => Self::Fail(why),
            Outcome::Stopped(why) => Self::Stopped(why),
        }
    }
}

/// What students were asked to do.
enum Exercise {
    Question(Box<ItemView>),
    File(Box<Assignment>),
    Sql(SqlAssignment),
}

impl Exercise {
    fn read(arguments: &Arguments, lang: Lang) -> Result<Self, String> {
        let Arguments { exercise: path, keep, assumptions, .. } = arguments;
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
        let exercise = match fencelab_site::exercise(path) {
            Some(item) => {
                let item = item.map_err(|problem| check::list(&[problem], lang))?;
                as_on_its_page()?;
                let item = item.in_lang(lang);
                holds(&item.timeline, &item.goal)
                    .map_err(|error| refuse(error.message.in_lang(lang).to_owned()))?;
                Self::Question(Box::new(item))
            }
            None if fencelab_site::is_level_file(path) => {
                let level = fencelab_site::level_exercise(path)
                    .map_err(|problem| check::list(&[problem], lang))?;
                as_on_its_page()?;
                match level {
                    LevelExercise::Sql(text, settings) => {
                        Self::Sql(SqlAssignment::new(text, settings, lang).map_err(refuse)?)
                    }
                    LevelExercise::Review(level, result) => {
                        let assignment = Assignment::of_level(level, result, explorer, lang);
                        Self::File(Box::new(assignment.map_err(refuse)?))
                    }
                }
            }
            None => {
                let text = files::read(path, lang)?;
                if !crate::sql::is_sql(path, &text) {
                    Self::File(Box::new(
                        Assignment::new(&text, keep, explorer, lang).map_err(refuse)?,
                    ))
                } else if keep.is_empty() {
                    let settings = assumptions.for_sql(lang).map_err(refuse)?;
                    Self::Sql(SqlAssignment::new(text, settings, lang).map_err(refuse)?)
                } else {
                    return Err(refuse(say!(lang,
                        zh: "--keep不能用于SQL脚本：建表语句、worker和结果总是用题目的",
                        en: "--keep isn't for SQL scripts: the setup, the workers and the result are always the exercise's")));
                }
            }
        };
        match exercise.judge(exercise.start().text(), lang) {
            Grade::Pass(_) => Err(refuse(say!(lang,
                zh: "题目本身已经达到目标，原样交上来也能通过：请用发给学生的那个版本",
                en: "the exercise meets its goals already, so an unchanged copy would pass: name the version that students got"))),
            Grade::Fail(_) | Grade::Unread(_) | Grade::Stopped(_) => Ok(exercise),
        }
    }

    /// The text that students start with.
    fn start(&self) -> Start<'_> {
        match self {
            Self::Question(item) => Start::Document(&item.timeline),
            Self::File(assignment) => Start::Document(assignment.text()),
            Self::Sql(assignment) => Start::Sql(&assignment.text),
        }
    }

    fn judge(&self, text: &str, lang: Lang) -> Grade {
        let if_readable = |grade: &dyn Fn(&Document) -> Outcome| {
            let document = Document::parse(text);
            first_error(&document, lang).map_or_else(|| grade(&document).into(), Grade::Fail)
        };
        match self {
            Self::Question(item) => if_readable(&|answer| item.outcome(answer, lang)),
            Self::File(assignment) => if_readable(&|answer| assignment.outcome(answer, lang)),
            Self::Sql(assignment) => assignment.grade(text, lang),
        }
    }

    fn grade(&self, text: &str, lang: Lang) -> Grade {
        match catch_unwind(AssertUnwindSafe(|| self.judge(text, lang))) {
            Ok(Grade::Fail(why)) if matches!(self, Self::Sql(_)) && self.start().is_same(text) => {
                Grade::Fail(say!(lang,
                zh: "脚本和题目的一样，脚本以外的改动不算。{why}",
                en: "The script is unchanged, and changes outside it don't count. {why}"))
            }
            Ok(Grade::Fail(why)) if self.start().is_same(text) => Grade::Fail(say!(lang,
                zh: "和题目一样，没有改动。{why}",
                en: "This is the exercise, unchanged. {why}")),
            Ok(Grade::Fail(_) | Grade::Stopped(_)) if code::is_prose(text, self.start()) => {
                Grade::Unread(say!(lang,
                    zh: "这段文字里没有找到代码或链接。",
                    en: "There's no code and no link in this text."))
            }
            Ok(grade) => grade,
            // A bug of ours costs neither this student's grade nor the others' rows.
            Err(_) => Grade::Stopped(say!(lang,
                zh: "Fencelab在这份作业上出了内部错误，请人工查看。",
                en: "Fencelab had an internal error on this submission. Look at it yourself.")),
        }
    }
}

/// Grades all submissions.
pub fn all(arguments: &Arguments, lang: Lang) -> Answer {
    try_all(arguments, lang).unwrap_or_else(Answer::failure)
}

fn try_all(arguments: &Arguments, lang: Lang) -> Result<Answer, String> {
    let output = arguments.output.as_deref().filter(|it| !files::is_standard_output(it));
    if let Some(path) = output {
        output::check(path, lang)?;
    }
    let exercise = Exercise::read(arguments, lang)?;
    let own: Vec<&Path> = [&*arguments.exercise].into_iter().chain(output).collect();
    let submissions = submissions::collect(&arguments.submissions, &own, exercise.start(), lang)?;
    let texts = submissions.iter().filter_map(|it| it.text.as_deref().ok());
    let by_text = in_parallel(texts, |text| exercise.grade(text, lang));
    let (mut grades, mut rows) = (Vec::new(), Vec::new());
    for Submission { who, student, text } in &submissions {
        let grade = text.as_deref().map_or_else(Grade::clone, |text| by_text[text].clone());
        rows.push(Row::new(who, student, &grade));
        grades.push(grade);
    }
    let (status, summary) = (status(&grades), |rows: &[Row]| output::summary(&grades, rows, lang));
    let Some(path) = output else {
        return Ok(Answer { out: table::csv(&rows), err: summary(&rows), status });
    };
    let about_old = output::save(path, &mut rows, lang)?;
    let (name, summary) = (files::name(path), summary(&rows));
    let said = say!(lang, zh: "{name}：{summary}{about_old}", en: "{name}: {summary}{about_old}");
    Ok(Answer::new(said, status))
}

fn status(grades: &[Grade]) -> u8 {
    if grades.iter().any(|grade| matches!(grade, Grade::Stopped(_))) {
        explore::status(fencelab::explore::Answer::Stopped)
    } else if grades.iter().all(|grade| matches!(grade, Grade::Pass(_))) {
        0
    } else {
        UNMET
    }
}

/// Grades each different text once, on all cores.
fn in_parallel<'t>(
    texts: impl Iterator<Item = &'t str>,
    grade: impl Fn(&str) -> Grade + Sync,
) -> BTreeMap<&'t str, Grade> {
    let slots: BTreeMap<_, _> = texts.map(|text| (text, OnceLock::new())).collect();
    let (queue, next) = (Vec::from_iter(&slots), AtomicUsize::new(0));
    thread::scope(|scope| {
        for _ in 0..thread::available_parallelism().map_or(1, NonZero::get) {
            scope.spawn(|| {
                while let Some((text, slot)) = queue.get(next.fetch_add(1, Ordering::Relaxed)) {
                    slot.get_or_init(|| grade(text));
                }
            });
        }
    });
    slots.into_iter().filter_map(|(text, slot)| Some((text, slot.into_inner()?))).collect()
}
