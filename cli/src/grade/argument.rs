//! Reads one of the command's submissions: a zip, a folder, a list, a file or a link.

use super::{
    answer_flag::AnswerFlag,
    archive,
    content::{self, Content},
    folder, link,
    list::{self, Response},
    start::Start,
    upload::{self, Upload},
    work::Work,
};
use crate::files;
use fencelab::{say, wording::Lang};
use std::{
    fs::File,
    io::{self, BufReader},
    path::Path,
};

/// What it takes to read submissions.
#[derive(Clone, Copy)]
pub struct Context<'c> {
    /// The instructor's files, which may lie among the submissions.
    pub own_files: &'c [&'c Path],
    pub start: Start<'c>,
    pub answer: &'c AnswerFlag,
    pub lang: Lang,
}

pub enum Argument {
    /// A file or a link, which is one student's.
    Single(Work),
    /// What's in a folder or a zip.
    Files(Vec<Upload>),
    List(Vec<Response>),
}

/// Reads the argument with this `number`, from 1. `is_student` says that its name is a student's.
///
/// # Errors
/// For a path that isn't there, or a class's zip that can't be read. That's no student's failure.
pub fn read(
    path: &Path,
    number: usize,
    is_student: bool,
    context: Context,
) -> Result<Argument, String> {
    let Context { start, lang, .. } = context;
    let name = path.to_string_lossy();
    if !path.exists() && link::has_address(&name) {
        let place = say!(lang, zh: "链接{number}", en: "link {number}");
        return Ok(Argument::Single(Work::of_link(&place, &name)));
    }
    if !files::is_standard_input(path) {
        let missing = |error| files::about(path, &files::reason(&error, lang), lang);
        path.symlink_metadata().map_err(missing)?;
    }
    let content = if path.is_dir() || upload::is_zip(&name) {
        match uploads(path, context) {
            Ok(uploads) => return Ok(of_uploads(uploads, path, is_student, context)),
            Err(why) if is_student => Content::unreadable(why),
            Err(why) => return Err(files::about(path, &why, lang)),
        }
    } else {
        file(path, lang)
            .unwrap_or_else(|error| Content::unreadable(content::io_error_message(&error, lang)))
    };
    if let Some(text) = content.as_text()
        && (list::is_csv_or_tsv(path) || !is_student && list::is_list(path, text))
    {
        return Ok(Argument::List(list::read(text, start, lang)));
    }
    Ok(Argument::Single(Work::of_file(Upload { path: vec![name.into_owned()], content }, true)))
}

/// The name of an argument, without the folders above it.
pub fn name(path: &Path) -> String {
    path.file_name().unwrap_or_default().to_string_lossy().into_owned()
}

pub fn no_submissions(path: &Path, lang: Lang) -> String {
    files::about(path, &say!(lang, zh: "这里没有作业", en: "there are no submissions here"), lang)
}

fn uploads(path: &Path, Context { own_files, lang, .. }: Context) -> Result<Vec<Upload>, String> {
    if path.is_dir() {
        return folder::uploads(path, own_files, lang);
    }
    let file = File::open(path).map_err(|error| content::io_error_message(&error, lang))?;
    archive::of_class(BufReader::new(file), lang)
}

fn of_uploads(uploads: Vec<Upload>, path: &Path, is_student: bool, context: Context) -> Argument {
    // Google Forms zips its export.
    if let [only] = &uploads[..]
        && let Some(text) = only.content.as_text()
        && list::is_csv_or_tsv(Path::new(only.name()))
        && !path.is_dir()
        && !is_student
    {
        return Argument::List(list::read(text, context.start, context.lang));
    }
    Argument::Files(uploads)
}

fn file(path: &Path, lang: Lang) -> io::Result<Content> {
    let name = path.to_string_lossy();
    if files::is_standard_input(path) {
        return Content::read(&name, io::stdin().lock(), lang);
    }
    Content::read(&name, File::open(path)?, lang)
}
