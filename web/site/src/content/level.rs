//! Reads levels: one file each, in the folder `levels`.

use crate::{
    content::{
        files::Root,
        lesson::{Lesson, is_name, twice},
        memo::Memo,
        spot,
    },
    problem::Problem,
};
use fencelab::wording::Lang;
use fencelab_lesson::level::{Level, LevelFile};
use std::path::{Path, PathBuf};

static JUDGED: Memo<Result<Level, Problem>> = Memo::new();

/// A level, and its file.
pub struct Filed {
    pub level: Level,
    pub file: PathBuf,
}

impl Filed {
    /// The path of its page, below the root of a language.
    pub fn path(&self) -> String {
        format!("levels/{}/", self.level.id)
    }
}

/// All levels of a folder, in the order of their names. None if there's no such folder.
pub fn read_all(folder: &Path, root: &Root) -> Result<Vec<Filed>, Problem> {
    let mut files = root.list(folder)?;
    files.retain(|file| is_level_file(file));
    let mut all: Vec<Filed> = Vec::new();
    for file in files {
        let level = read(&file, root)?;
        if all.iter().any(|it| it.level.id == level.id) {
            return Err(twice(&file, &level.id));
        }
        all.push(Filed { level, file });
    }
    Ok(all)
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

pub fn read(file: &Path, root: &Root) -> Result<Level, Problem> {
    let written: LevelFile = root.data(file)?;
    let id = &id_of(file);
    is_name(file, id)?;
    let helper =
        |name: &String| Ok((name.clone(), root.text(&file.with_file_name("").join(name))?));
    let helpers = written.helpers().map(helper).collect::<Result<Vec<_>, Problem>>()?;
    let judge = || {
        let level = written.judge(id, &helpers);
        level.map_err(|it| Problem::from(it.message).at(spot::of(file, &it.path)))
    };
    let level = JUDGED.get(&(file, root.text(file)?, &helpers), judge)?;
    level.versions[1..].iter().try_for_each(|patch| is_name(file, &patch.id))?;
    Ok(level)
}

/// The levels that a lesson's prose shows.
pub fn shown_in<'l>(
    lesson: &'l Lesson,
    all: &'l [Filed],
    lang: Lang,
) -> impl Iterator<Item = &'l Filed> {
    lesson.prose(lang).shown("level").filter_map(|id| all.iter().find(|it| it.level.id == id))
}

/// The levels that only an earlier version of a lesson showed.
pub fn former_of<'l>(
    lesson: &'l Lesson,
    all: &'l [Filed],
    lang: Lang,
) -> impl Iterator<Item = &'l Filed> {
    all.iter().filter(move |Filed { level, .. }| {
        let is_shown = lesson.prose(lang).shown("level").any(|id| id == level.id);
        lesson.former_levels.contains(&level.id) && !is_shown
    })
}

/// Explores the level in a file. Returns a line about its code, and one about each patch.
///
/// # Errors
/// The first mistake in it.
pub fn check_level(file: &Path, lang: Lang) -> Result<Vec<String>, Problem> {
    let folder = file.parent().filter(|it| it != &Path::new("")).unwrap_or(Path::new("."));
    Ok(read(file, &Root::new(folder.to_owned())?)?.summaries(lang))
}
