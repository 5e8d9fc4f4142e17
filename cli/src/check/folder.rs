//! Walks a folder, and finds the files and the folders of lessons that may be ours.

use super::{git, log::Log, page};
use crate::{
    files,
    message::{Message, Severity},
};
use fencelab::{pick, say, wording::Lang};
use fencelab_site::{is_lesson, is_meant_as_lesson};
use ignore::WalkBuilder;
use serde::Serialize;
use std::{
    collections::BTreeSet,
    fs::{self, DirEntry},
    io,
    path::{Path, PathBuf},
};

/// The folders beside lessons that are checked with them.
const BESIDE_LESSONS: [&str; 7] =
    ["levels", "teach", "questions", "incidents", "systems", "field", "lab"];

/// `build` writes this file into each site. A built site is left out, because it only has copies of the lessons' files.
const IN_BUILT_SITE: &str = "fencelab-notices.txt";

/// Why a file or a folder wasn't looked into.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Exclusion {
    Ignored,
    Hidden,
    /// The folder of npm or Cargo.
    Generated,
    BuiltSite,
    /// It's among lessons, but their check hasn't read it.
    Unused,
    /// Following it could loop, or leave the folder.
    Link,
}

impl Exclusion {
    fn spares_tracked_files(self) -> bool {
        matches!(self, Self::Ignored | Self::Hidden | Self::Generated)
    }

    pub fn label(self, lang: Lang) -> &'static str {
        match self {
            Self::Ignored => pick!(lang, zh: "被git忽略的", en: "Ignored by git"),
            Self::Hidden => pick!(lang, zh: "隐藏的", en: "Hidden"),
            Self::Generated => pick!(lang, zh: "生成的", en: "Generated"),
            Self::BuiltSite => pick!(lang, zh: "构建出的网站", en: "Built sites"),
            Self::Unused => {
                pick!(lang, zh: "在课程里，但不是正文、图或证明", en: "Among lessons, but no page, figure or proof of theirs")
            }
            Self::Link => pick!(lang, zh: "符号链接", en: "Symbolic links"),
        }
    }
}

/// What a folder has.
#[derive(Default)]
pub struct Contents {
    /// The files with an ending of ours, and the folders of lessons. A file that belongs to lessons is checked only
    /// with them, since a proof may be broken on purpose.
    pub candidates: Vec<PathBuf>,
    /// The folders, and the files with an ending of ours, that weren't looked into.
    pub left_out: Vec<(PathBuf, Exclusion)>,
}

/// Walks a folder. The log gets what can't be listed.
pub fn contents(folder: &Path, log: &mut Log) -> Contents {
    let mut walk = Walk {
        unignored: unignored(folder),
        tracked: BTreeSet::new(),
        lessons: Vec::from_iter(is_named_lessons(folder).then(|| folder.to_owned())),
        settings: String::new(),
        lesson_files: Vec::new(),
        found: Contents::default(),
        log,
    };
    walk.visit_repository(folder);

    let Walk { lessons, settings, lesson_files, mut found, .. } = walk;
    let is_in_lessons =
        |path: &Path| lessons.iter().any(|lessons| is_shared(lessons, path, &settings));
    found.candidates.retain(|path| !is_in_lessons(path));
    found.left_out.retain(|(path, _)| !is_in_lessons(path));
    found.left_out.extend(lesson_files.into_iter().map(|path| (path, Exclusion::Unused)));
    for path in found.candidates.iter_mut().chain(found.left_out.iter_mut().map(|(path, _)| path)) {
        *path = path.strip_prefix(".").unwrap_or(path).to_owned();
    }
    found
}

/// The paths below a folder that aren't hidden, generated or excluded by a `.gitignore`.
fn unignored(folder: &Path) -> BTreeSet<PathBuf> {
    // Only `.gitignore` counts: with one machine's own rules, a laptop and CI would check different files.
    let walk = WalkBuilder::new(folder)
        .ignore(false)
        .git_global(false)
        .git_exclude(false)
        .filter_entry(|entry| !is_generated(entry.path()))
        .build();
    // `Walk` reports a folder that can't be listed. Git, too, passes over a pattern that it can't parse.
    walk.flatten().map(ignore::DirEntry::into_path).collect()
}

struct Walk<'w> {
    unignored: BTreeSet<PathBuf>,
    /// The files of ours that git tracks, its submodules, and the folders above both.
    tracked: BTreeSet<PathBuf>,
    lessons: Vec<PathBuf>,
    /// The text of those lessons' TOML files.
    settings: String,
    /// Their pages, timelines, programs and scripts.
    lesson_files: Vec<PathBuf>,
    found: Contents,
    log: &'w mut Log,
}

impl Walk<'_> {
    /// Visits a folder that git hasn't been asked about.
    fn visit_repository(&mut self, folder: &Path) {
        let tracked = git::tracked_files(folder);
        for path in tracked.iter().flatten().filter(|path| has_our_ending(path) || path.is_dir()) {
            self.tracked.extend(path.ancestors().map(Path::to_owned));
        }

        let first = self.found.left_out.len();
        self.visit_folder(folder);
        let mut left_out = self.found.left_out[first..].iter();
        if let Err(why) = tracked
            && let Some((path, _)) = left_out.find(|(_, why)| why.spares_tracked_files())
        {
            let name = files::name(path);
            let says = say!(self.log.lang,
                zh: "git没能列出它跟踪的文件（{why}），所以不知道{name}等路径要不要检查。请让git ls-files能在这里运行，或者直接写出要检查的文件",
                en: "git can't list the files that it tracks ({why}), so it's unknown whether paths such as {name} have to be checked. Make `git ls-files` work here, or name the files to check");
            self.log.refuse(Message::new(Severity::Error, says).in_file(folder));
        }
    }

    fn visit_folder(&mut self, folder: &Path) {
        match fs::read_dir(folder).and_then(Iterator::collect::<io::Result<Vec<_>>>) {
            Ok(mut entries) => {
                entries.sort_by_key(DirEntry::file_name);
                for entry in entries.iter().filter(|entry| entry.file_name() != ".git") {
                    self.visit(&entry.path());
                }
            }
            Err(error) => {
                let why = files::reason(&error, self.log.lang);
                self.log.refuse(Message::new(Severity::Error, why).in_file(folder));
            }
        }
    }

    fn visit(&mut self, path: &Path) {
        let is_part_of_lessons = self.lessons.iter().any(|lessons| is_part_of(lessons, path));
        if is_part_of_lessons && path.is_file() {
            self.add_to_lessons(path);
        }
        let may_be_ours = path.is_dir() || (path.is_file() && has_our_ending(path));
        if !may_be_ours {
            return;
        }

        if let Some(exclusion) = self.exclusion(path) {
            // Lessons read the files that they use, whatever we leave out.
            if !is_part_of_lessons {
                self.found.left_out.push((path.to_owned(), exclusion));
            }
        } else if path.is_dir() {
            if !is_part_of_lessons && is_found_lessons(path) {
                self.lessons.push(path.to_owned());
                self.found.candidates.push(path.to_owned());
            }
            if path.join(".git").exists() {
                self.visit_repository(path);
            } else {
                self.visit_folder(path);
            }
        } else if !is_part_of_lessons {
            self.found.candidates.push(path.to_owned());
        }
    }

    fn add_to_lessons(&mut self, file: &Path) {
        if files::extension(file) == "toml" {
            // The check of the lessons reports a file that can't be read.
            self.settings.extend(files::read(file, Lang::En).map(|read| read.text + "\n"));
        } else if has_our_ending(file) {
            self.lesson_files.push(file.to_owned());
        }
    }

    fn exclusion(&self, path: &Path) -> Option<Exclusion> {
        let is_beside_lessons = self.lessons.iter().any(|lessons| path.parent() == Some(lessons));
        if path.is_symlink() {
            Some(Exclusion::Link)
        } else if is_beside_lessons && path.join(IN_BUILT_SITE).is_file() {
            Some(Exclusion::BuiltSite)
        } else if self.tracked.contains(path) || self.unignored.contains(path) {
            None
        } else if is_generated(path) {
            Some(Exclusion::Generated)
        } else if is_hidden(path) {
            Some(Exclusion::Hidden)
        } else {
            Some(Exclusion::Ignored)
        }
    }
}

/// Whether it's npm's or Cargo's folder. Any other folder called `target` may be the user's own.
fn is_generated(path: &Path) -> bool {
    let is_cargos = path.ends_with("target") && path.with_file_name("Cargo.toml").is_file();
    is_cargos || path.ends_with("node_modules")
}

fn is_hidden(path: &Path) -> bool {
    path.file_name().is_some_and(|name| name.as_encoded_bytes().starts_with(b"."))
}

/// Whether a path is in one of these lessons, or in a folder that goes with them.
fn is_part_of(lessons: &Path, path: &Path) -> bool {
    let Some(name) = path.strip_prefix(lessons).ok().and_then(|below| below.iter().next()) else {
        return false;
    };
    is_meant_as_lesson(lessons)
        || is_lesson(&lessons.join(name))
        || BESIDE_LESSONS.iter().any(|beside| name == *beside)
}

/// Whether the settings of lessons name a file beside them, as `/shared/late.tl` or `../shared/late.tl`.
fn is_shared(lessons: &Path, file: &Path, settings: &str) -> bool {
    let Ok(below) = file.strip_prefix(lessons) else { return false };
    let name = format!("/{}", below.display()).replace('\\', "/");
    file.is_file() && settings.contains(&name)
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
    let shown = entries.map(|entry| entry.path()).filter(|path| !is_hidden(path));
    shown.filter(|path| path.is_dir() && is_meant_as_lesson(path))
}
