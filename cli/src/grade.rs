//! `grade`: checks students' files and links against an exercise, and prints CSV (docs/homework.md).

use crate::{
    Answer, UNMET,
    explore::{self, Assumptions},
    files,
};
use fencelab::{
    explore::Explorer, program::Document, say, timeline::with_plain_line_ends, verdict::Expected,
    wording::Lang,
};
use fencelab_homework::{Exercise, GradeKind, Options, SqlAssignment};
use fencelab_lesson::{
    has_line, holds,
    judge::{self, ANSWER_STATES_MAX, Reason, Start},
};
use fencelab_site::{LevelExercise, Problem};
use std::path::{Path, PathBuf};

/// What to grade, and how.
#[derive(clap::Args)]
#[command(mut_arg("states", |flag| flag.help(format!("Stop after this many states, in each submission [default: {ANSWER_STATES_MAX}]"))))]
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
        of_level(level, lang).map_err(refuse)?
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

fn of_level(level: LevelExercise, lang: Lang) -> Result<Exercise, String> {
    Ok(match level {
        LevelExercise::Sql(text, exercise, settings) => {
            Exercise::Sql(SqlAssignment::new(text, exercise, settings, lang)?)
        }
        LevelExercise::Review(level, result) => {
            let unknown = || say!(lang, zh: "这一关的property或faults不存在", en: "the level names a property or a fault that doesn't exist");
            Exercise::File(Box::new(level.exercise(result).ok_or_else(unknown)?))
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
    let limited = assumptions.or_states(ANSWER_STATES_MAX);
    if !crate::sql::is_sql(path, &text) {
        let start = start_of(&text, keep, limited.explorer(), lang)?;
        if start.is_to_break()
            && let Some(flag) = assumptions.given().next()
        {
            return Err(say!(lang,
                zh: "{flag}在这里不起作用：这道题要学生复现问题，每份答案只运行一次",
                en: "{flag} has no effect here: the exercise is to break a timeline, so each answer is run once"));
        }
        if !start.document.is_program() {
            assumptions.fit_timeline(lang)?;
        }
        return Ok(Exercise::File(Box::new(judge::Exercise::of_file(start))));
    }
    if !keep.is_empty() {
        return Err(say!(lang,
            zh: "--keep不能用于SQL脚本：建表语句、worker和结果总是用题目的",
            en: "--keep isn't for SQL scripts: the setup, the workers and the result are always the exercise's"));
    }
    let exercise = Box::new(fencelab_sql::Exercise::read(&text));
    Ok(Exercise::Sql(SqlAssignment::new(text, exercise, limited.for_sql(lang)?, lang)?))
}

/// Reads the instructor's timeline or program, or says why it's no exercise.
fn start_of(text: &str, keep: &[String], explorer: Explorer, lang: Lang) -> Result<Start, String> {
    let document = Document::parse(&with_plain_line_ends(text.trim_start_matches('\u{feff}')));
    if let Some(error) = document.errors().next() {
        return Err(Reason::Unreadable(Box::new(error.clone())).message(lang));
    }
    if let Some(words) = keep.iter().find(|words| !has_line(&Document::format(text), words)) {
        return Err(
            say!(lang, zh: "--keep：没有以“{words}”开头的行", en: "--keep: no line begins with `{words}`"),
        );
    }

    let timeline = &document.parsed().timeline;
    // Students may replace what's behind an arrow, so an unmet one would be a goal that nobody checks.
    let mut results = fencelab::run(timeline).expectations.into_iter();
    if let Some(unmet) =
        results.find(|result| !result.passed && matches!(result.expected, Expected::Claim(_)))
    {
        let line = unmet.line + 1;
        return Err(say!(lang,
            zh: "第{line}行：箭头后面的预期不算目标。改成实际发生的结果，再把目标写成expect行，例如expect A rejected",
            en: "line {line}: what's behind an arrow is no goal. Say there what happens, and write the goal as a line such as `expect A rejected`"));
    }
    if !document.is_program() && timeline.expects.is_empty() && timeline.goals.is_empty() {
        return Err(say!(lang,
            zh: "题目没有目标：加上expect、always或finally行",
            en: "the exercise has no goal: add an `expect`, `always` or `finally` line"));
    }
    Ok(Start { explorer, keep: keep.to_vec(), ..Start::new(document, false, ANSWER_STATES_MAX) })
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
