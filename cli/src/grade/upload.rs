//! A file that a student has handed in, from a folder or a zip.

use super::{
    encoding::{self, unix},
    html,
};
use crate::files;
use fencelab::{say, timeline::limits::TEXT_BYTES_MAX, wording::Lang};
use std::{
    io::{self, Read},
    path::Path,
};

/// Archives that we can't unpack.
const OTHER_ARCHIVES: [&str; 5] = ["7z", "gz", "rar", "tar", "tgz"];

/// Documents and pictures. Their size doesn't matter.
const NO_TEXTS: [&str; 21] = [
    "bmp", "doc", "docx", "gif", "heic", "jpeg", "jpg", "mov", "mp4", "odt", "pages", "pdf", "png",
    "ppt", "pptx", "rtf", "tiff", "webp", "wps", "xls", "xlsx",
];

/// The other extensions that are no part of a student's name.
const READABLE: [&str; 8] = ["htm", "html", "md", "sql", "tl", "txt", "url", "zip"];

/// A file, or an empty folder.
pub struct Upload {
    /// The folders and zips that it's in, and then its name. A folder has an empty name at the end.
    pub path: Vec<String>,
    /// Its text with `\n` at the ends of its lines, or why there's none.
    pub text: Result<String, String>,
}

impl Upload {
    /// Stands for a folder, so that a student without files still gets a row.
    pub fn folder(path: &[String]) -> Self {
        Self { path: [path, &[String::new()]].concat(), text: Ok(String::new()) }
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
    let known = [&OTHER_ARCHIVES[..], &NO_TEXTS, &READABLE].concat();
    match name.rsplit_once('.') {
        Some((rest, extension)) if known.contains(&&*extension.to_lowercase()) => stem(rest),
        _ => name,
    }
}

/// The text of the file with this name, or why it has none.
///
/// # Errors
/// The reader's.
pub fn text(name: &str, reader: impl Read, lang: Lang) -> io::Result<Result<String, String>> {
    text_up_to(TEXT_BYTES_MAX, name, reader, lang)
}

/// The same with another limit, in bytes.
///
/// # Errors
/// The reader's.
pub fn text_up_to(
    size_max: usize,
    name: &str,
    reader: impl Read,
    lang: Lang,
) -> io::Result<Result<String, String>> {
    let extension = files::extension(Path::new(name));
    if OTHER_ARCHIVES.contains(&&*extension) {
        return Ok(Err(say!(lang,
            zh: "只能读zip压缩包，.{extension}请先解压。",
            en: "Only zip archives are read. Unpack this .{extension} file first.")));
    }
    if ["xls", "xlsx"].contains(&&*extension) {
        return Ok(Err(say!(lang,
            zh: "读不了.{extension}文件。如果是名单，请另存为CSV。",
            en: "A .{extension} file can't be read. If it's a list, save it as CSV.")));
    }
    let is_no_text = NO_TEXTS.contains(&&*extension);
    let mut bytes = Vec::new();
    // Platforms export typed answers as HTML under this extension.
    if !is_no_text || extension == "doc" {
        reader.take(size_max as u64 + 1).read_to_end(&mut bytes)?;
    }
    if is_no_text && !html::is_html(&unix(&String::from_utf8_lossy(&bytes))) {
        return Ok(Err(say!(lang,
            zh: "读不了.{extension}文件，需要链接或纯文本。",
            en: "A .{extension} file can't be read. It has to be a link or plain text.")));
    }
    if bytes.len() > size_max {
        return Ok(Err(say!(lang,
            zh: "文件太长，最多{size_max}字节。",
            en: "The file is too long; at most {size_max} bytes.")));
    }
    Ok(match encoding::decode(&bytes, lang) {
        Ok(text) if text.contains('\0') => {
            Err(say!(lang, zh: "这不是文本文件。", en: "This isn't a text file."))
        }
        Ok(text) => Ok(unix(&text)),
        Err(why) => Err(unreadable_message(&why, lang)),
    })
}

pub fn io_error_message(error: &io::Error, lang: Lang) -> String {
    unreadable_message(&files::reason(error, lang), lang)
}

fn unreadable_message(why: &str, lang: Lang) -> String {
    say!(lang, zh: "文件读不了：{why}。", en: "The file can't be read: {why}.")
}

/// A symbolic link could lead to somebody else's answer, and a pipe may never end.
pub fn special_file_message(lang: Lang) -> String {
    say!(lang,
        zh: "这是符号链接或特殊文件，没有读取。",
        en: "This is a symbolic link or a special file, so it wasn't read.")
}
