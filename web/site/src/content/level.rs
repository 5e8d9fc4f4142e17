//! Reads levels: one file each, in the folder `levels`.

use crate::{
    content::{
        files::{Root, unreadable},
        lesson::{Lesson, is_name, twice},
        prose::{Block, blocks},
        spot,
    },
    problem::Problem,
};
use fencelab::wording::Lang;
use fencelab_lesson::level::{Level, LevelFile};
use std::path::{Path, PathBuf};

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
    if !folder.is_dir() {
        return Ok(Vec::new());
    }
    let entries = std::fs::read_dir(folder).map_err(|error| unreadable(folder, &error))?;
    let mut files: Vec<PathBuf> = entries.flatten().map(|entry| entry.path()).collect();
    // Editors and macOS leave hidden copies.
    files.retain(|file| is_level_file(file) && !stem(file).starts_with('.'));
    files.sort_by_key(|file| {
        (stem(file).split('-').next().and_then(|it| it.parse::<u32>().ok()), file.clone())
    });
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

fn stem(file: &Path) -> String {
    let stem = file.file_stem().unwrap_or_default().to_string_lossy();
    stem.trim_end_matches(".toml").to_owned()
}

fn read(file: &Path, root: &Root) -> Result<Level, Problem> {
    let written: LevelFile = root.data(file)?;
    // The number is only its place in the list: links and progress have to survive a new order.
    let stem = stem(file);
    let id =
        stem.split_once('-').filter(|it| it.0.parse::<u32>().is_ok()).map_or(&*stem, |it| it.1);
    is_name(file, id)?;
    let helper =
        |name: &String| Ok((name.clone(), root.text(&file.with_file_name("").join(name))?));
    let helpers = written.helpers().map(helper).collect::<Result<Vec<_>, Problem>>()?;
    let level = written.judge(id, &helpers);
    let level = level.map_err(|it| Problem::from(it.message).at(spot::of(file, &it.path)))?;
    level.versions[1..].iter().try_for_each(|patch| is_name(file, &patch.id))?;
    Ok(level)
}

/// The levels that a lesson's prose shows.
pub fn shown_in<'l>(
    lesson: &Lesson,
    all: &'l [Filed],
    lang: Lang,
) -> impl Iterator<Item = &'l Filed> {
    blocks(lesson.prose(lang).1).into_iter().filter_map(|block| match block {
        Block::Directive { name, argument, .. } if name == "level" => {
            all.iter().find(|it| it.level.id == argument)
        }
        Block::Directive { .. } | Block::Prose { .. } => None,
    })
}

/// Explores the level in a file. Returns a line about its code, and one about each patch.
///
/// # Errors
/// The first mistake in it.
pub fn check_level(file: &Path, lang: Lang) -> Result<Vec<String>, Problem> {
    let folder = file.parent().filter(|it| it != &Path::new("")).unwrap_or(Path::new("."));
    Ok(read(file, &Root::new(folder.to_owned())?)?
        .versions
        .iter()
        .map(|it| it.summary(lang))
        .collect())
}
