//! A file that a student has handed in, from a folder or a zip.

use super::content::{Content, DOCUMENTS, OTHER_ARCHIVES, PICTURES};
use fencelab::{say, wording::Lang};
use fencelab_files as files;
use std::path::Path;

/// The extensions of files that we can read. Like the others, they're no part of a student's name.
const READABLE: [&str; 9] = ["docx", "htm", "html", "md", "sql", "tl", "txt", "url", "zip"];

/// A file, or an empty folder.
pub struct Upload {
    /// The folders and zips that it's in, and then its name. A folder has an empty name at the end.
    pub path: Vec<String>,
    pub content: Content,
    /// The encoding of a name in its path that a zip didn't have in UTF-8.
    pub name_guess: Option<&'static str>,
}

impl Upload {
    pub fn new(path: Vec<String>, content: Content) -> Self {
        Self { path, content, name_guess: None }
    }

    /// Stands for a folder, so that a student without files still gets a row.
    pub fn folder(path: &[String]) -> Self {
        Self::new([path, &[String::new()]].concat(), Content::text(""))
    }

    pub fn unreadable(path: Vec<String>, why: String) -> Self {
        Self::new(path, Content::unreadable(why))
    }

    /// Empty for a folder.
    pub fn name(&self) -> &str {
        self.path.last().map_or("", String::as_str)
    }
}

/// Whether operating systems or editors leave a file of this name behind.
pub fn is_junk(name: &str) -> bool {
    const JUNK: [&str; 3] = ["__macosx", "thumbs.db", "desktop.ini"];
    let name = name.to_lowercase();
    let is_backup = name.ends_with('~') || name.ends_with(".bak");
    is_backup || name.starts_with('.') || name.starts_with("~$") || JUNK.contains(&&*name)
}

pub fn is_zip(name: &str) -> bool {
    files::extension(Path::new(name)) == "zip"
}

/// A name without its extensions. In `john.doe`, there's none.
pub fn stem(name: &str) -> &str {
    let known = [&OTHER_ARCHIVES[..], &DOCUMENTS, &PICTURES, &READABLE].concat();
    match name.rsplit_once('.') {
        Some((rest, extension)) if known.contains(&&*extension.to_lowercase()) => stem(rest),
        _ => name,
    }
}

/// A symbolic link could lead to somebody else's answer, and a pipe may never end.
pub fn special_file_message(lang: Lang) -> String {
    say!(lang,
        zh: "这是符号链接或特殊文件，没有读取。",
        en: "This is a symbolic link or a special file, so it wasn't read.")
}
