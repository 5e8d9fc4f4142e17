//! `grade`: checks students' files and links against an exercise, and prints CSV (docs/homework.md).

use crate::{
    Answer, UNMET,
    explore::{self, Assumptions},
    files,
};
use fencelab::{explore::Explorer, program::is_program, say, wording::Lang};
use fencelab_homework::{Exercise, GradeKind, Options, SqlAssignment};
use fencelab_lesson::{grader::Assignment, holds};
use fencelab_site::{LevelExercise, Problem};
use std::path::{Path, PathBuf};

/// Lower than for `explore`, since it applies to each submission.
const STATES_MAX: u32 = 100_000;

/// What to grade, and how.
#[derive(clap::Args)]
#[command(mut_arg("states", |flag| flag.help(format!("Stop after this many states, in each submission [default: {STATES_MAX}]"))))]
pub struct Arguments {
    /// A question of your lessons (my-lessons/02-timeline/ID), a level or challenge (its file, or one of our ids, such as sql-price), a program or timeline, or an SQL script
    exercise: PathBuf,
    /// The zip from your course's platform; or folders, lists, files and links
    #[arg(required = true)]
    submissions: Vec<PathBuf>,
    /// Write the CSV to this file, in an encoding that Excel recognises
    #[arg(short, long)]
    output: Option<PathBuf>,
    /// Your class list, as CSV, .xlsx or .xls. Each student in it gets exactly one row, and their latest attempt counts
    #[arg(long, value_name = "LIST")]
    roster: Option<PathBuf>,
    /// The file or the column that has each student's answer: price.sql, "*.docx" or "Response 1". May be repeated
    #[arg(long, value_name = "NAME")]
    answer: Vec<String>,
    /// Moodle's grading worksheet or Canvas' gradebook export. A copy, NAME.filled.csv, gets the points, ready to upload
    #[arg(long, value_name = "SHEET")]
    gradebook: Option<PathBuf>,
    /// The assignment's column in Canvas' gradebook export, if there are several
    #[arg(long, value_name = "TITLE", requires = "gradebook")]
    column: Option<String>,
    /// Lines of the exercise's file that begin with these words have to stay as they are. May be repeated
    #[arg(long, value_name = "WORDS")]
    keep: Vec<String>,
    #[command(flatten)]
    assumptions: Assumptions,
}

/// Grades all submissions.
pub fn all(arguments: &Arguments, lang: Lang) -> Answer {
    try_all(arguments, lang).unwrap_or_else(Answer::failure)
}

fn try_all(arguments: &Arguments, lang: Lang) -> Result<Answer, String> {
    let output = arguments.output.as_deref().filter(|path| !files::is_standard_output(path));
    if let Some(path) = output {
        fencelab_homework::check_output(path, lang)?;
    }
    let exercise =
        read_exercise(&arguments.exercise, &arguments.keep, &arguments.assumptions, lang)?;
    let options = Options {
        exercise: &arguments.exercise,
        submissions: &arguments.submissions,
        output,
        roster: arguments.roster.as_deref(),
        answer_names: &arguments.answer,
        gradebook: arguments.gradebook.as_deref(),
        gradebook_column: arguments.column.as_deref(),
    };
    let report = fencelab_homework::grade(&exercise, &options, lang)?;

    let status = status(&report.kinds);
    let summary = report.summary;
    let Some(path) = output else {
        return Ok(Answer { out: report.csv.into(), err: summary.into(), status });
    };
    let name = files::name(path);
    Ok(Answer::new(say!(lang, zh: "{name}：{summary}", en: "{name}: {summary}"), status))
}

fn status(kinds: &[GradeKind]) -> u8 {
    if kinds.contains(&GradeKind::Stopped) {
        explore::status(fencelab::explore::Answer::Stopped)
    } else if kinds.iter().all(|kind| *kind == GradeKind::Pass) {
        0
    } else {
        UNMET
    }
}

/// Reads a question, a level or a file, or says why it's no exercise.
fn read_exercise(
    path: &Path,
    keep: &[String],
    assumptions: &Assumptions,
    lang: Lang,
) -> Result<Exercise, String> {
    let explorer = assumptions.or_states(STATES_MAX).explorer();
    let refuse = |why: String| files::about(path, &why, lang);
    let as_on_its_page = || {
        let flag = assumptions.given().next().or((!keep.is_empty()).then_some("--keep"));
        if let Some(flag) = flag {
            return Err(refuse(say!(lang,
                zh: "课程里的题按页面的规则评分，{flag}只用于文件形式的题目（.tl或.sql）",
                en: "a question is graded as on its page, so {flag} is only for an exercise in a .tl or .sql file")));
        }
        Ok(())
    };
    let list = |problem: Problem| problem.in_lang(lang) + "\n";
    let exercise = if let Some(level) = level_at(path) {
        let level = level.map_err(list)?;
        as_on_its_page()?;
        of_level(level, explorer, lang).map_err(refuse)?
    } else if let Some(item) = fencelab_site::exercise(path) {
        let item = item.map_err(list)?.in_lang(lang);
        as_on_its_page()?;
        holds(&item.timeline, &item.goal)
            .map_err(|error| refuse(error.message.in_lang(lang).to_owned()))?;
        Exercise::Question(Box::new(item))
    } else {
        let text = crate::read_text(path, lang)?;
        of_file(path, text, keep, assumptions, lang).map_err(refuse)?
    };
    if exercise.is_already_solved(lang) {
        return Err(refuse(say!(lang,
            zh: "题目本身已经达到目标，原样交上来也能通过：请用发给学生的那个版本",
            en: "the exercise meets its goals already, so an unchanged copy would pass: name the version that students got")));
    }
    Ok(exercise)
}

fn of_level(level: LevelExercise, explorer: Explorer, lang: Lang) -> Result<Exercise, String> {
    Ok(match level {
        LevelExercise::Sql(text, exercise, settings) => {
            Exercise::Sql(SqlAssignment::new(text, exercise, settings, lang)?)
        }
        LevelExercise::Review(level, result) => {
            Exercise::File(Box::new(Assignment::of_level(level, result, explorer, lang)?))
        }
    })
}

fn of_file(
    path: &Path,
    text: String,
    keep: &[String],
    assumptions: &Assumptions,
    lang: Lang,
) -> Result<Exercise, String> {
    let limited = assumptions.or_states(STATES_MAX);
    if !crate::sql::is_sql(path, &text) {
        let assignment = Assignment::new(&text, keep, limited.explorer(), lang)?;
        if !assignment.uses_explorer()
            && let Some(flag) = assumptions.given().next()
        {
            return Err(say!(lang,
                zh: "{flag}在这里不起作用：这道题要学生复现问题，每份答案只运行一次",
                en: "{flag} has no effect here: the exercise is to break a timeline, so each answer is run once"));
        }
        if !is_program(&text) {
            assumptions.fit_timeline(lang)?;
        }
        return Ok(Exercise::File(Box::new(assignment)));
    }
    if !keep.is_empty() {
        return Err(say!(lang,
            zh: "--keep不能用于SQL脚本：建表语句、worker和结果总是用题目的",
            en: "--keep isn't for SQL scripts: the setup, the workers and the result are always the exercise's"));
    }
    let exercise = Box::new(fencelab_sql::Exercise::read(&text));
    Ok(Exercise::Sql(SqlAssignment::new(text, exercise, limited.for_sql(lang)?, lang)?))
}

/// The level in this file, or ours with this id. A file or a lesson of that name comes first.
fn level_at(path: &Path) -> Option<Result<LevelExercise, Problem>> {
    if fencelab_site::is_level_file(path) && !path.ends_with("lesson.toml") {
        return Some(fencelab_site::level_exercise(path));
    }
    if path.is_file() || fencelab_site::is_lesson(path) {
        return None;
    }
    fencelab_site::course_level_exercise(&path.to_string_lossy())
}
