//! Turns the command's arguments into one submission for each student, in a stable order.

use super::{answer, link, list, start::Start, table};
use crate::files;
use fencelab::{say, wording::Lang};
use std::{
    fs, io,
    path::{Path, PathBuf},
};

/// How many files and folders one student may hand in.
const FILES_MAX: usize = 100;

/// What one student has handed in.
pub struct Submission {
    pub who: String,
    /// Their answer, or why there's none.
    pub text: Result<String, String>,
}

/// All submissions. `own` are the instructor's files, which may lie among them, and `start` is the exercise's text.
///
/// # Errors
/// For a path that isn't there, or a class without students. That's the instructor's slip, and no student's failure.
pub fn collect(
    arguments: &[PathBuf],
    own: &[&Path],
    start: Start,
    lang: Lang,
) -> Result<Vec<Submission>, String> {
    let mut all = Vec::new();
    for (number, path) in (1..).zip(arguments) {
        let name = path.to_string_lossy();
        let one = |who: String, text: Result<String, String>| {
            let text = text
                .and_then(|it| answer::choose(answer::candidates(&it, start, lang), start, lang));
            Submission { who, text }
        };
        if !path.exists() && (link::find(&name).next().is_some() || name.contains("://")) {
            let who = say!(lang, zh: "链接{number}", en: "link {number}");
            all.push(one(who, Ok(name.into_owned())));
            continue;
        }
        if !files::is_standard_input(path)
            && let Err(error) = path.symlink_metadata()
        {
            return Err(files::about(path, &files::reason(&error, lang), lang));
        }
        let (several, separator) = match path.is_dir() {
            true => (class(path, own, start, lang), "/"),
            false => match answer::read(path, lang) {
                Ok(text) if list::is_list(path, &text) => {
                    (Ok(list::read(&text, start, lang)), ": ")
                }
                text => {
                    all.push(one(name.into_owned(), text));
                    continue;
                }
            },
        };
        match several {
            // With `*` in a shell, a student's own file could otherwise add rows in other students' names.
            Ok(several) if !several.is_empty() && arguments.len() > 1 => {
                let name = name.trim_end_matches(['/', '\\']);
                let named = |Submission { who, text }| Submission {
                    who: [name, separator, &who].concat(),
                    text,
                };
                all.extend(several.into_iter().map(named));
            }
            Ok(several) if !several.is_empty() => all.extend(several),
            // Among several arguments, it's a student's empty folder.
            other if arguments.len() > 1 => {
                all.push(one(name.into_owned(), other.map(|_| String::new())));
            }
            Ok(_) => {
                let why = say!(lang, zh: "这里没有作业", en: "there are no submissions here");
                return Err(files::about(path, &why, lang));
            }
            Err(why) => return Err(files::about(path, &why, lang)),
        }
    }
    Ok(all)
}

/// A submission for each file and each folder in this one.
fn class(
    folder: &Path,
    own: &[&Path],
    start: Start,
    lang: Lang,
) -> Result<Vec<Submission>, String> {
    let mut students = entries(folder, lang)?;
    // The shell makes the file for `> grades.csv` before this command starts.
    let output = same_file::Handle::stdout().ok();
    let is_own = |path: &Path| {
        let is_output = || output.is_some() && same_file::Handle::from_path(path).ok() == output;
        let is_grades = || files::extension(path) == "csv" && table::is_table(path);
        let is_named = || own.iter().any(|it| files::is_the_same(it, path));
        !path.is_symlink() && path.is_file() && (is_named() || is_output() || is_grades())
    };
    students.retain(|path| !is_own(path));
    let submission = |path: &PathBuf| Submission {
        who: path.file_name().unwrap_or_default().to_string_lossy().into_owned(),
        text: student(path, start, lang).and_then(|it| answer::choose(it, start, lang)),
    };
    Ok(students.iter().map(submission).collect())
}

/// All that may be an answer in a student's file or folder.
fn student(path: &Path, start: Start, lang: Lang) -> Result<Vec<Result<String, String>>, String> {
    let (mut paths, mut candidates) = (vec![path.to_owned()], Vec::new());
    let mut next = 0;
    while let Some(path) = paths.get(next).cloned() {
        next += 1;
        if paths.len() > FILES_MAX {
            return Err(say!(lang,
                zh: "这里的文件超过{FILES_MAX}个。如果这是全班的文件夹，请直接写它的路径。",
                en: "There are more than {FILES_MAX} files here. If this folder has the whole class, name it instead."));
        }
        // A symbolic link could lead to somebody else's answer, and a pipe may never end.
        match path.symlink_metadata() {
            Ok(it) if it.is_dir() => paths.extend(entries(&path, lang)?),
            Ok(it) if !it.is_file() => candidates.push(Err(say!(lang,
                zh: "这是符号链接或特殊文件，没有读取。",
                en: "This is a symbolic link or a special file, so it wasn't read."))),
            _ => match answer::read(&path, lang) {
                Ok(text) => candidates.extend(answer::candidates(&text, start, lang)),
                Err(why) => candidates.push(Err(why)),
            },
        }
    }
    Ok(candidates)
}

/// What's in a folder, sorted by name, without what operating systems and editors leave there.
fn entries(folder: &Path, lang: Lang) -> Result<Vec<PathBuf>, String> {
    const JUNK: [&str; 3] = ["__macosx", "thumbs.db", "desktop.ini"];
    let all = fs::read_dir(folder).and_then(Iterator::collect::<io::Result<Vec<_>>>);
    let mut all = all.map_err(|error| {
        let why = files::reason(&error, lang);
        say!(lang, zh: "文件夹读不了：{why}。", en: "The folder can't be read: {why}.")
    })?;
    all.retain(|entry| {
        let name = entry.file_name().to_string_lossy().to_lowercase();
        let is_backup = name.ends_with('~') || name.ends_with(".bak");
        !(is_backup || name.starts_with('.') || name.starts_with("~$") || JUNK.contains(&&*name))
    });
    all.sort_by_key(fs::DirEntry::file_name);
    Ok(all.iter().map(fs::DirEntry::path).collect())
}
