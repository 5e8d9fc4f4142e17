//! Turns the paths on the command line into what `check` checks.

use super::{folder, log::Log, page};
use crate::{
    files::{self, FileText},
    message::{Message, Severity},
    sql,
};
use fencelab::{program::is_program, say, timeline::limits::TEXT_BYTES_MAX};
use serde::Serialize;
use std::{
    collections::BTreeSet,
    fs::File,
    io::Read,
    path::{Path, PathBuf},
};

/// How much of an SQL file that can't be read as text is searched for a worker. A script is much shorter.
const SEARCHED_BYTES_MAX: u64 = 2 << 20;

/// How an input is checked.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Kind {
    Timeline,
    Program,
    Script,
    Page,
    Level,
    Lessons,
}

/// A file, or a folder of lessons.
pub struct Input {
    pub path: PathBuf,
    pub kind: Kind,
    /// Empty for a level and for lessons, which read their own files.
    pub text: String,
    /// The encoding of a file that isn't Unicode.
    pub guess: Option<&'static str>,
}

/// Everything to check, in the order of the paths.
#[derive(Default)]
pub struct Inputs {
    pub inputs: Vec<Input>,
    /// Whether a folder was searched that has more than lessons.
    pub has_walked: bool,
}

/// What a path in a folder turns out to be.
enum Found {
    Ours(Input),
    Unreadable(String),
    Foreign,
}

impl Inputs {
    /// The log gets each path that can't be read, and each folder that has nothing to check.
    pub fn find(paths: &[PathBuf], log: &mut Log) -> Self {
        let mut all = Self::default();
        // In `check . docs/a.md`, the folder leaves that page to the path that names it.
        let named = paths.iter().filter(|path| !path.is_dir() || folder::is_named_lessons(path));
        let mut seen = named.map(|path| identity(path)).collect();
        let mut left_out = Vec::new();

        for path in paths {
            if !path.is_dir() {
                match Input::named(path, log) {
                    Ok(input) => all.inputs.push(input),
                    Err(why) => log.refuse(Message::new(Severity::Error, why).in_file(path)),
                }
            } else {
                let contents = folder::contents(path, log);
                all.add_folder(path, contents.candidates, &mut seen, log);
                left_out.extend(contents.left_out);
            }
        }

        // In `check . dist`, one path has what the other leaves out.
        seen.extend(paths.iter().map(|path| identity(path)));
        for (path, exclusion) in left_out {
            // A link would have the identity of what it leads to.
            let place = if path.is_symlink() { path.clone() } else { identity(&path) };
            if seen.insert(place) {
                log.leave_out(&path, exclusion);
            }
        }
        all
    }

    fn add_folder(
        &mut self,
        folder: &Path,
        candidates: Vec<PathBuf>,
        seen: &mut BTreeSet<PathBuf>,
        log: &mut Log,
    ) {
        let mut has_ours = folder::is_named_lessons(folder);
        if has_ours {
            self.inputs.push(Input::without_text(folder, Kind::Lessons));
        }

        self.has_walked |= !has_ours || !candidates.is_empty();
        for path in candidates {
            let is_new = seen.insert(identity(&path));
            let found = Found::at(&path, log);
            has_ours |= !matches!(found, Found::Foreign);
            match found {
                _ if !is_new => {}
                Found::Ours(input) => self.inputs.push(input),
                Found::Unreadable(why) => {
                    log.refuse(Message::new(Severity::Error, why).in_file(&path));
                }
                Found::Foreign => log.skip(&path),
            }
        }

        // Each folder counts by itself, so that CI notices when the files have moved out of one.
        if !has_ours {
            let why = say!(log.lang,
                zh: "这里没有可检查的东西：没有.tl文件，没有带`-- worker`行的.sql文件，没有带Fencelab代码块的页面，也没有课（可以用fencelab new新建）",
                en: "nothing to check here: no .tl file, no .sql file with `-- worker` lines, no page with a block of ours, and no lesson (`fencelab new` makes one)");
            log.refuse(Message::new(Severity::Error, why).in_file(folder));
        }
    }
}

impl Input {
    /// A file that the user has named is checked, whatever is in it.
    fn named(file: &Path, log: &Log) -> Result<Self, String> {
        if fencelab_site::is_level_file(file) {
            return Ok(Self::without_text(file, Kind::Level));
        }
        Ok(Self::of_text(file, files::read(file, log.lang)?))
    }

    fn without_text(path: &Path, kind: Kind) -> Self {
        Self { path: path.to_owned(), kind, text: String::new(), guess: None }
    }

    fn of_text(file: &Path, FileText { text, guess }: FileText) -> Self {
        let kind = if page::is_page(file, &text) {
            Kind::Page
        } else if sql::is_sql(file, &text) {
            Kind::Script
        } else if is_program(&text) {
            Kind::Program
        } else {
            Kind::Timeline
        };
        Self { path: file.to_owned(), kind, text, guess }
    }
}

impl Found {
    fn at(path: &Path, log: &Log) -> Self {
        if path.is_dir() {
            return Self::Ours(Input::without_text(path, Kind::Lessons));
        }
        match files::read(path, log.lang) {
            Ok(read) if is_ours(path, &read.text) => Self::Ours(Input::of_text(path, read)),
            Ok(_) => Self::Foreign,
            Err(_) if is_surely_foreign(path) => Self::Foreign,
            Err(why) => Self::Unreadable(why),
        }
    }
}

/// A repository has migrations and Markdown that have nothing to do with us.
fn is_ours(file: &Path, text: &str) -> bool {
    if page::is_markdown(file) {
        page::has_blocks(text)
    } else if sql::is_sql(file, text) {
        fencelab_sql::is_script(text)
    } else {
        true
    }
}

/// For a file that can't be read as text. A database dump or a huge changelog must not fail the check, but a damaged
/// file of ours must.
fn is_surely_foreign(file: &Path) -> bool {
    let is_page = page::is_markdown(file);
    let limit = if is_page { u64::MAX } else { SEARCHED_BYTES_MAX };
    let mut bytes = Vec::new();
    if File::open(file).and_then(|opened| opened.take(limit).read_to_end(&mut bytes)).is_err() {
        return false;
    }
    // A page that isn't too long can't be decoded, so nobody knows what's in it.
    if is_page && bytes.len() <= TEXT_BYTES_MAX {
        return false;
    }

    // Our keywords are ASCII, so this finds them in UTF-16 and UTF-32 too.
    bytes.retain(|byte| byte.is_ascii() && *byte != 0);
    !is_ours(file, &String::from_utf8_lossy(&bytes))
}

/// What is equal for two paths to the same file.
fn identity(path: &Path) -> PathBuf {
    path.canonicalize().unwrap_or_else(|_| path.to_owned())
}
