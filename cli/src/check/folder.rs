//! Walks a folder, and finds the files and the folders of lessons that may be ours.

use super::{log::Log, page};
use crate::{
    files,
    message::{Message, Severity},
};
use fencelab::wording::Lang;
use fencelab_site::{is_lesson, is_meant_as_lesson};
use ignore::{DirEntry, Error, WalkBuilder};
use std::{
    fs,
    path::{Path, PathBuf},
};

/// Folders of other people's files and of copies. They're left out even where no `.gitignore` says so.
const GENERATED: [&str; 2] = ["node_modules", "target"];

/// The folders beside lessons that are checked with them.
const BESIDE_LESSONS: [&str; 7] =
    ["levels", "teach", "questions", "incidents", "systems", "field", "lab"];

/// `build` writes this file into each site. A built site is left out, because it only has copies of the lessons' files.
const IN_BUILT_SITE: &str = "fencelab-notices.txt";

/// The files with an ending of ours and the folders of lessons, sorted by path. The log gets what can't be listed.
///
/// A file that belongs to lessons is left out, since a proof may be broken on purpose. Symbolic links aren't
/// followed, so the walk can't loop or leave the folder.
pub fn candidates(folder: &Path, log: &mut Log) -> Vec<PathBuf> {
    let is_generated = |entry: &DirEntry| GENERATED.iter().any(|name| entry.file_name() == *name);
    // Only `.gitignore` counts: with one machine's own rules, a laptop and CI would check different files.
    let walk = WalkBuilder::new(folder)
        .ignore(false)
        .git_global(false)
        .git_exclude(false)
        .filter_entry(move |entry| !is_generated(entry))
        .sort_by_file_name(Ord::cmp)
        .build();

    let mut lessons = Vec::from_iter(is_named_lessons(folder).then(|| folder.to_owned()));
    let mut found = Vec::new();
    let mut settings = String::new();
    for entry in walk {
        let entry = match entry {
            Ok(entry) => entry,
            Err(error) => {
                report(&error, folder, log);
                continue;
            }
        };
        let path = entry.path();
        let Some(kind) = entry.file_type().filter(|_| entry.depth() > 0) else { continue };
        if lessons.iter().any(|lessons| is_part_of(lessons, path)) {
            if kind.is_file() && files::extension(path) == "toml" {
                // The check of the lessons reports a file that can't be read.
                settings.extend(files::read(path, log.lang).map(|read| read.text));
            }
        } else if kind.is_dir() && is_found_lessons(path) {
            lessons.push(path.to_owned());
            found.push(path.to_owned());
        } else if kind.is_file() && has_our_ending(path) {
            found.push(path.to_owned());
        }
    }

    found.retain(|path| !lessons.iter().any(|lessons| is_shared(lessons, path, &settings)));
    found.iter().map(|path| path.strip_prefix(".").unwrap_or(path).to_owned()).collect()
}

/// Whether a path is in one of these lessons, or in a folder that goes with them.
fn is_part_of(lessons: &Path, path: &Path) -> bool {
    let Some(name) = path.strip_prefix(lessons).ok().and_then(|below| below.iter().next()) else {
        return false;
    };
    is_meant_as_lesson(lessons)
        || is_lesson(&lessons.join(name))
        || BESIDE_LESSONS.iter().any(|beside| name == *beside)
        || lessons.join(name).join(IN_BUILT_SITE).is_file()
}

/// Whether the settings of lessons name a file beside them, as `/shared/late.tl` or `../shared/late.tl`.
fn is_shared(lessons: &Path, file: &Path, settings: &str) -> bool {
    let Ok(below) = file.strip_prefix(lessons) else { return false };
    let name = format!("/{}", below.display()).replace('\\', "/");
    file.is_file() && settings.contains(&name)
}

fn report(error: &Error, folder: &Path, log: &mut Log) {
    // The other errors are patterns in a `.gitignore` that can't be parsed. Git passes over those too.
    let Some(cause) = error.io_error() else { return };
    let path = if let Error::WithPath { path, .. } = error { path } else { folder };
    log.refuse(Message::new(Severity::Error, files::reason(cause, log.lang)).in_file(path));
}

fn has_our_ending(file: &Path) -> bool {
    page::is_markdown(file) || ["tl", "sql"].contains(&files::extension(file).as_str())
}

/// Whether a folder on the command line is meant as lessons. For a single lesson, their check says what to name instead.
pub fn is_named_lessons(folder: &Path) -> bool {
    is_meant_as_lesson(folder) || lessons_in(folder).next().is_some()
}

/// The same for a folder that we came across. That takes more, since a blog may have `2024-trip/en.md` too.
fn is_found_lessons(folder: &Path) -> bool {
    let has_blocks = |file: PathBuf| {
        file.is_file()
            && files::read(&file, Lang::En).is_ok_and(|read| page::has_blocks(&read.text))
    };
    lessons_in(folder).any(|lesson| {
        folder.join("levels").is_dir()
            || lesson.join("lesson.toml").is_file()
            || has_blocks(lesson.join("en.md"))
            || has_blocks(lesson.join("zh.md"))
    })
}

fn lessons_in(folder: &Path) -> impl Iterator<Item = PathBuf> {
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    let shown = entries.filter(|entry| !entry.file_name().as_encoded_bytes().starts_with(b"."));
    shown.map(|entry| entry.path()).filter(|path| path.is_dir() && is_meant_as_lesson(path))
}
