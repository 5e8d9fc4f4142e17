//! Reads the files in a folder, and in its folders and zips.

use super::{
    archive::{self, Used},
    content::{self, Content},
    upload::{self, Upload},
};
use fencelab::{say, wording::Lang};
use fencelab_files as files;
use std::{
    fs::{self, File},
    io::{self, BufReader},
    path::{Path, PathBuf},
};

/// A walk through a class's folder.
struct Walk<'a> {
    is_skipped: &'a dyn Fn(&Path) -> bool,
    /// The shell makes the file for `> grades.csv` before this command starts.
    output: Option<same_file::Handle>,
    used: Used,
    uploads: Vec<Upload>,
    lang: Lang,
}

/// All files below a folder, except those to be skipped.
///
/// # Errors
/// Says that the folder can't be read, or is too large.
pub fn uploads(
    folder: &Path,
    is_skipped: &dyn Fn(&Path) -> bool,
    lang: Lang,
) -> Result<Vec<Upload>, String> {
    let output = same_file::Handle::stdout().ok();
    let mut walk = Walk { is_skipped, output, used: Used::default(), uploads: Vec::new(), lang };
    for entry in entries(folder, lang)? {
        walk.visit(&entry, &[])?;
    }
    Ok(walk.uploads)
}

impl Walk<'_> {
    fn visit(&mut self, entry: &Path, folders: &[String]) -> Result<(), String> {
        let lang = self.lang;
        let files_max = archive::CLASS.entries;
        if self.uploads.len() > files_max {
            return Err(say!(lang,
                zh: "文件夹里的文件超过{files_max}个。",
                en: "The folder has more than {files_max} files."));
        }
        let name = entry.file_name().unwrap_or_default().to_string_lossy().into_owned();
        let path = [folders, std::slice::from_ref(&name)].concat();
        let unreadable = |error| content::io_error_message(&error, lang);
        let content = match entry.symlink_metadata() {
            Ok(kind) if kind.is_dir() => match entries(entry, lang) {
                Ok(inner) => {
                    self.uploads.push(Upload::folder(&path));
                    return inner.iter().try_for_each(|entry| self.visit(entry, &path));
                }
                Err(why) => Err(why),
            },
            Ok(kind) if !kind.is_file() => Err(upload::special_file_message(lang)),
            _ if self.is_own(entry) => return Ok(()),
            _ => match File::open(entry) {
                Ok(file) if upload::is_zip(&name) => {
                    let inner =
                        archive::of_student(BufReader::new(file), &path, &mut self.used, lang)?;
                    self.uploads.extend(inner);
                    return Ok(());
                }
                Ok(file) => Content::read(&name, file, lang).map_err(unreadable),
                Err(error) => Err(unreadable(error)),
            },
        };
        self.uploads.push(Upload::new(path, content.unwrap_or_else(Content::unreadable)));
        Ok(())
    }

    fn is_own(&self, file: &Path) -> bool {
        let is_output =
            self.output.is_some() && same_file::Handle::from_path(file).ok() == self.output;
        is_output || (self.is_skipped)(file)
    }
}

/// What's in a folder, without junk.
fn entries(folder: &Path, lang: Lang) -> Result<Vec<PathBuf>, String> {
    let all = fs::read_dir(folder).and_then(Iterator::collect::<io::Result<Vec<_>>>);
    let mut all = all.map_err(|error| {
        let why = files::reason(&error, lang);
        say!(lang, zh: "文件夹读不了：{why}。", en: "The folder can't be read: {why}.")
    })?;
    all.retain(|entry| !upload::is_junk(&entry.file_name().to_string_lossy()));
    all.sort_by_key(fs::DirEntry::file_name);
    Ok(all.iter().map(fs::DirEntry::path).collect())
}
