//! `grade`: checks students' files and links against an exercise, and prints CSV (docs/homework.md).

mod answer;
mod archive;
mod class;
mod code;
mod encoding;
mod exercise;
mod folder;
mod gradebook;
mod html;
mod identity;
mod link;
mod list;
mod output;
mod piece;
mod platform;
mod prose;
mod records;
mod result;
mod roster;
mod sheet;
mod sql;
mod sql_blocks;
mod sql_code;
mod start;
mod student;
mod submissions;
mod table;
mod upload;
mod words;

use crate::{Answer, UNMET, explore, files};
use exercise::Exercise;
use fencelab::{say, wording::Lang};
use gradebook::Gradebook;
use result::Grade;
use std::{
    collections::BTreeMap,
    num::NonZero,
    path::{Path, PathBuf},
    sync::{
        OnceLock,
        atomic::{AtomicUsize, Ordering},
    },
    thread,
};
use student::Student;
use submissions::Submission;
use table::Row;

/// What to grade, and how.
#[derive(clap::Args)]
// Lower than for `explore`: it applies to each submission.
#[command(mut_arg("states", |it| it.default_value("100000").help("Stop after this many states, in each submission")))]
pub struct Arguments {
    /// A question of your lessons (my-lessons/02-timeline/ID), a level or challenge (its file, or one of our ids, such as sql-price), a program or timeline, or an SQL script
    exercise: PathBuf,
    /// The zip from Moodle, Canvas or Xuexitong; or folders, lists, files and links
    #[arg(required = true)]
    submissions: Vec<PathBuf>,
    /// Write the CSV to this file, in an encoding that Excel recognises
    #[arg(short, long)]
    output: Option<PathBuf>,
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
    assumptions: explore::Assumptions,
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
    let exercise =
        Exercise::read(&arguments.exercise, &arguments.keep, &arguments.assumptions, lang)?;
    let gradebook = arguments
        .gradebook
        .as_deref()
        .map(|path| Gradebook::read(path, arguments.column.as_deref(), lang));
    let gradebook = gradebook.transpose()?;
    let mut own: Vec<&Path> = [&*arguments.exercise].into_iter().chain(output).collect();
    own.extend(gradebook.iter().flat_map(Gradebook::files));
    let submissions = submissions::collect(&arguments.submissions, &own, exercise.start(), lang)?;
    let students: Vec<&Student> =
        submissions.iter().map(|submission| &submission.student).collect();
    if let Some(gradebook) = &gradebook {
        gradebook.check(&students, output, lang)?;
    }
    let texts = submissions.iter().filter_map(|it| Some(&*it.answer.as_ref().ok()?.code));
    let by_text = in_parallel(texts, |text| exercise.grade(text, lang));
    let (mut grades, mut rows) = (Vec::new(), Vec::new());
    for Submission { who, student, answer } in &submissions {
        let grade = match answer {
            Ok(piece) => by_text[&*piece.code].clone().with_certainty(piece.certainty, lang),
            Err(grade) => grade.clone(),
        };
        rows.push(Row::new(who, student, &grade));
        grades.push(grade);
    }
    let uncorrected = rows.clone();
    let about_old = output.map(|path| output::save(path, &mut rows, lang)).transpose()?;
    let mut summary = output::summary(&grades, &rows, lang);
    summary += &output::unclear_owners(&students, &rows, lang);
    summary += &about_old.unwrap_or_default();
    if let Some(gradebook) = gradebook {
        summary += &gradebook.fill(&students, &rows, &uncorrected, lang)?;
    }
    let Some(path) = output else {
        return Ok(Answer { out: table::csv(&rows), err: summary, status: status(&grades) });
    };
    let name = files::name(path);
    Ok(Answer::new(say!(lang, zh: "{name}：{summary}", en: "{name}: {summary}"), status(&grades)))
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
