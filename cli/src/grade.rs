//! `grade`: checks students' files and links against an exercise, and prints CSV (docs/homework.md).

mod answer;
mod answer_flag;
mod archive;
mod argument;
mod blackboard;
mod candidate;
mod choice;
mod class;
mod code;
mod columns;
mod content;
mod corrections;
mod docx;
mod encoding;
mod exercise;
mod folder;
mod gradebook;
mod headings;
mod html;
mod identity;
mod left_out;
mod link;
mod list;
mod names;
mod output;
mod piece;
mod platform;
mod prose;
mod records;
mod result;
mod roster;
mod sheet;
mod sheet_rows;
mod sql;
mod sql_blocks;
mod sql_code;
mod stamp;
mod start;
mod student;
mod submissions;
mod suggestion;
mod table;
mod unstamped;
mod upload;
mod words;
mod work;

use crate::{Answer, UNMET, explore, files};
use answer_flag::AnswerFlag;
use argument::Context;
use choice::{Choice, Chooser};
use exercise::Exercise;
use fencelab::{say, wording::Lang};
use gradebook::Gradebook;
use result::{Grade, GradeKind};
use roster::Roster;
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
use student::{HandedIn, Student};
use table::Row;

/// What to grade, and how.
#[derive(clap::Args)]
// Lower than for `explore`: it applies to each submission.
#[command(mut_arg("states", |it| it.default_value("100000").help("Stop after this many states, in each submission")))]
pub struct Arguments {
    /// A question of your lessons (my-lessons/02-timeline/ID), a level or challenge (its file, or one of our ids, such as sql-price), a program or timeline, or an SQL script
    exercise: PathBuf,
    /// The zip from your course's platform; or folders, lists, files and links
    #[arg(required = true)]
    submissions: Vec<PathBuf>,
    /// Write the CSV to this file, in an encoding that Excel recognises
    #[arg(short, long)]
    output: Option<PathBuf>,
    /// Your class list, as CSV. Each student in it gets exactly one row, and their latest attempt counts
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
    let roster = arguments.roster.as_deref().map(|path| Roster::read(path, lang)).transpose()?;
    let mut own_files: Vec<&Path> = vec![&arguments.exercise];
    own_files.extend(output);
    own_files.extend(arguments.roster.as_deref());
    own_files.extend(gradebook.iter().flat_map(Gradebook::files));
    let answer = AnswerFlag::new(&arguments.answer);
    let context = Context { own_files: &own_files, start: exercise.start(), answer: &answer, lang };
    let (class, about_roster) = match &roster {
        Some(roster) => roster.collect(&arguments.submissions, context)?,
        None => (submissions::collect(&arguments.submissions, context)?, String::new()),
    };
    answer.check(&class, lang)?;
    let students: Vec<&Student> = class.iter().map(|handed_in| &handed_in.student).collect();
    let places = gradebook.as_ref().map(|own| own.places(&students, roster.as_ref(), output, lang));
    let places = places.transpose()?;
    let Graded { mut rows, kinds, advice } = grade_class(&class, &exercise, context);
    let old_table = output.map(|path| output::save(path, &mut rows, lang)).transpose()?;
    let old_table = old_table.unwrap_or_default();
    let mut summary = output::summary(&students, &kinds, &rows, lang);
    summary += &advice;
    summary += &about_roster;
    if roster.is_none() {
        summary += &output::unclear_owners(&students, &rows, lang);
    }
    summary += &old_table.said;
    if let Some((gradebook, places)) = gradebook.zip(places) {
        summary += &gradebook.fill(&places, &rows, &old_table.corrections, lang)?;
    }
    let Some(path) = output else {
        return Ok(Answer { out: table::csv(&rows), err: summary, status: status(&kinds) });
    };
    let name = files::name(path);
    Ok(Answer::new(say!(lang, zh: "{name}：{summary}", en: "{name}: {summary}"), status(&kinds)))
}

/// Our own grades for a class, before any corrections.
struct Graded {
    rows: Vec<Row>,
    kinds: Vec<GradeKind>,
    /// Which `--answer` to use, and which files to look at.
    advice: String,
}

fn grade_class(class: &[HandedIn], exercise: &Exercise, context: Context) -> Graded {
    let Context { answer, start, lang, .. } = context;
    let candidates = candidate::candidates(class, answer, start, lang);
    let pieces = candidates.iter().flatten().filter_map(|candidate| candidate.reading.piece());
    let grades = in_parallel(pieces.map(|piece| &*piece.code), |code| exercise.grade(code, lang));
    let chooser = Chooser::new(&candidates, answer, &grades, lang);
    let choices: Vec<Choice> =
        class.iter().zip(&candidates).map(|(student, own)| chooser.choose(student, own)).collect();
    Graded {
        rows: class
            .iter()
            .zip(&choices)
            .map(|(student, choice)| Row::new(student, choice))
            .collect(),
        kinds: choices.iter().map(|choice| choice.grade.kind()).collect(),
        advice: suggestion::sentences(class, &choices, answer, lang)
            + &left_out::sentence(class, &choices, context),
    }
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
