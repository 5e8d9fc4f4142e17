//! This project's own course, as part of the program. Other authors' sites borrow from it, `fencelab new --from`
//! copies it, and `fencelab learn` serves it.

use std::path::{Component, Path, PathBuf};

/// The text files of `lessons/`, `recipes/` and `tests/timelines/`, sorted by their paths in the repository.
static FILES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/course.rs"));

/// The former and the present path of each file that has moved since a release let lessons borrow it.
const RENAMED: [(&str, &str); 3] = [
    ("tests/timelines/ok/split-brain-owner.tl", "tests/timelines/ok/split-brain-operation.tl"),
    (
        "tests/timelines/questions/18-interview.fixed.tl",
        "tests/timelines/questions/20-interview.fixed.tl",
    ),
    (
        "tests/timelines/questions/18-interview.problem.tl",
        "tests/timelines/questions/20-interview.problem.tl",
    ),
];

/// Each file's path and text.
pub fn files() -> &'static [(&'static str, &'static str)] {
    FILES
}

/// The text of a file.
pub fn text(path: &Path) -> Option<&'static str> {
    let asked = key(path)?;
    let renamed = RENAMED.iter().find(|(former, _)| *former == asked);
    let path = renamed.map_or(asked.as_str(), |(_, present)| present);
    FILES.iter().find(|(name, _)| *name == path).map(|(_, text)| *text)
}

/// The names of the files and folders in a folder.
pub fn names(folder: &Path) -> Vec<&'static str> {
    let folder = key(folder).unwrap_or_default() + "/";
    let mut names: Vec<_> = FILES
        .iter()
        .filter_map(|(path, _)| path.strip_prefix(&folder)?.split('/').next())
        .collect();
    names.dedup();
    names
}

/// The folders of its lessons, without the front page.
pub fn lessons() -> Vec<&'static str> {
    let mut all = names(Path::new("lessons"));
    all.retain(|name| name.starts_with(|it: char| it.is_ascii_digit()) && !name.starts_with("00"));
    all
}

/// The folders of the pages with this id. A question's id is its folder's name without the number.
pub fn folders_of(id: &str) -> Vec<PathBuf> {
    let folders = FILES.iter().filter_map(|(path, _)| path.strip_suffix("/lesson.toml"));
    let has_id = |folder: &&str| match folder.rsplit_once('/') {
        Some(("lessons/questions", name)) => name.split_once('-').is_some_and(|(_, own)| own == id),
        Some((_, name)) => name == id,
        None => false,
    };
    folders.filter(has_id).map(PathBuf::from).collect()
}

/// Whether this page, below the root of a language, belongs to it.
pub fn has_page(path: &str) -> bool {
    let is_in = |folder: &str, id: &str| {
        let names = names(&Path::new("lessons").join(folder));
        let mut ids = names.iter().map(|it| it.trim_end_matches(".toml"));
        ids.any(|it| it.trim_start_matches(|it: char| !it.is_alphabetic()) == id)
    };
    match path.split_terminator('/').collect::<Vec<_>>()[..] {
        ["field" | "incidents" | "questions" | "levels" | "teach"] => true,
        [lesson] => lessons().contains(&lesson),
        ["field", id] => is_in("field", id) || is_in("systems", id),
        [folder @ ("incidents" | "questions" | "levels"), id] => is_in(folder, id),
        _ => false,
    }
}

fn key(path: &Path) -> Option<String> {
    let names = path.components().map(|part| match part {
        Component::Normal(name) => name.to_str(),
        _ => None,
    });
    Some(names.collect::<Option<Vec<_>>>()?.join("/"))
}
