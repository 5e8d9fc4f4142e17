//! Reads levels and challenges: one file each, in the folder `levels`.

use crate::{
    content::{
        challenge::{Challenge, ChallengeFile},
        files::Root,
        lesson::Lesson,
        memo::Memo,
        name::{is_name, twice},
        spot,
    },
    problem::Problem,
};
use fencelab::wording::Lang;
use fencelab_lesson::{
    Words,
    level::{Level, LevelFile, question_id},
};
use fencelab_sql::{Exercise, Settings};
use serde::{Deserialize, de::IgnoredAny};
use std::{
    path::{Path, PathBuf},
    thread,
};

/// One search can take 100 MB, so a long list of levels is read in parts.
const READ_AT_ONCE: usize = 6;

static JUDGED: Memo<Result<LevelKind, Problem>> = Memo::new();

/// What the reader does in a level. Both kinds share their addresses, their progress and their scores.
#[derive(Clone)]
pub enum LevelKind {
    /// Reviews code, breaks it, and chooses a patch.
    Review(Box<Level>),
    /// Writes the fix, in SQL.
    Challenge(Box<Challenge>),
}

/// A level, and its file.
pub struct Filed {
    pub kind: LevelKind,
    /// Its heading in the list of levels. It may be empty.
    pub chapter: Words,
    /// The topic that a wrong answer makes due for review.
    pub misconception: Option<String>,
    pub file: PathBuf,
}

impl Filed {
    pub fn id(&self) -> &str {
        match &self.kind {
            LevelKind::Review(level) => &level.id,
            LevelKind::Challenge(challenge) => &challenge.id,
        }
    }

    pub fn title(&self) -> &Words {
        match &self.kind {
            LevelKind::Review(level) => &level.title,
            LevelKind::Challenge(challenge) => &challenge.written.title,
        }
    }

    pub fn story(&self) -> &Words {
        match &self.kind {
            LevelKind::Review(level) => &level.story,
            LevelKind::Challenge(challenge) => &challenge.written.story,
        }
    }

    pub fn must(&self) -> &Words {
        match &self.kind {
            LevelKind::Review(level) => &level.must,
            LevelKind::Challenge(challenge) => &challenge.written.must,
        }
    }

    /// The ids of the question pages that link to it.
    pub fn questions(&self) -> &[String] {
        match &self.kind {
            LevelKind::Review(level) => &level.questions,
            LevelKind::Challenge(_) => &[],
        }
    }

    pub fn is_challenge(&self) -> bool {
        matches!(self.kind, LevelKind::Challenge(_))
    }

    /// What it's called among the questions of a page.
    pub fn question_id(&self) -> String {
        question_id(self.id())
    }

    /// The path of its page, below the root of a language.
    pub fn path(&self) -> String {
        format!("levels/{}/", self.id())
    }
}

/// All levels of a folder, in the order of their names. None if there's no such folder.
pub fn read_all(folder: &Path, root: &Root) -> Result<Vec<Filed>, Problem> {
    let mut files = root.list(folder)?;
    files.retain(|file| is_level_file(file));
    let mut all: Vec<Filed> = Vec::new();
    let read = files.chunks(READ_AT_ONCE).flat_map(|files| read_together(files, root));
    for filed in Problem::gather(read)? {
        if all.iter().any(|other| other.id() == filed.id()) {
            return Err(twice(&filed.file, filed.id()));
        }
        all.push(filed);
    }
    Ok(all)
}

/// Reads each level in a thread of its own. Exploring them is most of the wait before a site's first page.
fn read_together(files: &[PathBuf], root: &Root) -> Vec<Result<Filed, Problem>> {
    thread::scope(|scope| {
        let readers: Vec<_> =
            files.iter().map(|file| scope.spawn(|| read(file.clone(), root))).collect();
        readers.into_iter().map(|reader| reader.join().expect("reading does not panic")).collect()
    })
}

/// Whether this is meant as a level. Some editors add `.txt`.
#[must_use]
pub fn is_level_file(file: &Path) -> bool {
    file.to_string_lossy().to_lowercase().trim_end_matches(".txt").ends_with(".toml")
}

/// The id of the level in a file. The number is only its place in the list: links and progress have to survive a new order.
pub fn id_of(file: &Path) -> String {
    let stem = file.file_stem().unwrap_or_default().to_string_lossy();
    let stem = stem.trim_end_matches(".toml");
    stem.split_once('-').filter(|it| it.0.parse::<u32>().is_ok()).map_or(stem, |it| it.1).to_owned()
}

/// The file of a level in this project's course.
pub fn in_course(id: &str) -> Option<PathBuf> {
    let files = Root::course().list(Path::new("lessons/levels")).ok()?;
    files.into_iter().find(|file| is_level_file(file) && id_of(file) == id)
}

/// The keys that only a challenge has.
#[derive(Deserialize)]
struct ChallengeKeys {
    sql: Option<IgnoredAny>,
    fixes: Option<IgnoredAny>,
}

/// Whether a file is meant as a challenge.
pub fn is_challenge(file: &Path, root: &Root) -> Result<bool, Problem> {
    let ChallengeKeys { sql, fixes } = root.data(file)?;
    Ok(sql.is_some() || fixes.is_some())
}

/// What both kinds of files say about their place in the site.
struct Labels {
    chapter: Words,
    misconception: Option<String>,
}

pub fn read(file: PathBuf, root: &Root) -> Result<Filed, Problem> {
    let read = if is_challenge(&file, root)? { read_challenge } else { read_review };
    let id = id_of(&file);
    is_name(&file, &id)?;
    let (Labels { chapter, misconception }, kind) = read(&id, &file, root)?;
    Ok(Filed { kind, chapter, misconception, file })
}

fn read_challenge(id: &str, file: &Path, root: &Root) -> Result<(Labels, LevelKind), Problem> {
    let written: ChallengeFile = root.data(file)?;
    let labels =
        Labels { chapter: written.chapter.clone(), misconception: written.misconception.clone() };
    let judge = || Ok(LevelKind::Challenge(Box::new(written.judge(id, file)?)));
    Ok((labels, JUDGED.get(&(file, root.text(file)?), judge)?))
}

fn read_review(id: &str, file: &Path, root: &Root) -> Result<(Labels, LevelKind), Problem> {
    let written: LevelFile = root.data(file)?;
    let labels =
        Labels { chapter: written.chapter.clone(), misconception: written.misconception.clone() };
    let helper =
        |name: &String| Ok((name.clone(), root.text(&file.with_file_name("").join(name))?));
    let helpers = written.helpers().map(helper).collect::<Result<Vec<_>, Problem>>()?;
    let judge = || {
        let level = written
            .judge(id, &helpers)
            .map_err(|mistake| Problem::from(mistake.message).at(spot::of(file, &mistake.path)))?;
        level.versions[1..].iter().try_for_each(|patch| is_name(file, &patch.id))?;
        Ok(LevelKind::Review(Box::new(level)))
    };
    Ok((labels, JUDGED.get(&(file, root.text(file)?, &helpers), judge)?))
}

/// The levels that a lesson's prose shows.
pub fn shown_in<'l>(
    lesson: &'l Lesson,
    all: &'l [Filed],
    lang: Lang,
) -> impl Iterator<Item = &'l Filed> {
    lesson.prose(lang).shown("level").filter_map(|id| all.iter().find(|filed| filed.id() == id))
}

/// The levels that only an earlier version of a lesson showed.
pub fn former_of<'l>(
    lesson: &'l Lesson,
    all: &'l [Filed],
    lang: Lang,
) -> impl Iterator<Item = &'l Filed> {
    all.iter().filter(move |filed| {
        let is_shown = lesson.prose(lang).shown("level").any(|id| id == filed.id());
        lesson.former_levels.iter().any(|id| id == filed.id()) && !is_shown
    })
}

/// Explores the level in a file. Returns a line about its code, and one about each patch or fix.
///
/// # Errors
/// Its first mistake, or each fix that isn't proved.
pub fn check_level(file: &Path, lang: Lang) -> Result<Vec<String>, Problem> {
    Ok(match read_alone(file)? {
        LevelKind::Review(level) => level.summaries(lang),
        LevelKind::Challenge(challenge) => {
            Problem::refuse(challenge.unclear_comments.clone())?;
            Problem::refuse(challenge.unproved_fixes(false))
                .map_err(|problem| problem.at(spot::of(file, "fixes")))?;
            challenge.summaries(lang)
        }
    })
}

/// What students get to repair when a level is their homework, and how it's checked.
pub enum LevelExercise {
    /// A challenge's SQL file, as text and with its further data.
    Sql(String, Box<Exercise>, Settings),
    /// A level with code to review, and its `result`.
    Review(Box<Level>, String),
}

/// The exercise in a level's file.
///
/// # Errors
/// The first mistake in it.
pub fn level_exercise(file: &Path) -> Result<LevelExercise, Problem> {
    exercise_in(file, &root_of(file)?)
}

/// The same for a level of our course. `None` if none has this id.
#[must_use]
pub fn course_level_exercise(id: &str) -> Option<Result<LevelExercise, Problem>> {
    in_course(id).map(|file| exercise_in(&file, &Root::course()))
}

fn exercise_in(file: &Path, root: &Root) -> Result<LevelExercise, Problem> {
    Ok(match read(file.to_owned(), root)?.kind {
        LevelKind::Review(level) => {
            let written: LevelFile = root.data(file)?;
            LevelExercise::Review(level, written.result)
        }
        LevelKind::Challenge(challenge) => {
            let (text, exercise, settings) = challenge.exercise();
            LevelExercise::Sql(text, Box::new(exercise), settings)
        }
    })
}

fn root_of(file: &Path) -> Result<Root, Problem> {
    let folder = file.parent().filter(|folder| folder != &Path::new("")).unwrap_or(Path::new("."));
    Root::new(folder.to_owned())
}

fn read_alone(file: &Path) -> Result<LevelKind, Problem> {
    Ok(read(file.to_owned(), &root_of(file)?)?.kind)
}
