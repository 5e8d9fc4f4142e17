//! Stage 1: folders, zips, documents and spreadsheets become texts and tables. Knows no students.

mod archive;
mod blackboard;
pub mod checksum;
pub mod content;
mod docx;
mod folder;
pub mod grading_sheet;
pub mod guesses;
pub mod headings;
pub mod html;
pub mod layout;
pub mod link;
pub mod table;
pub mod upload;
pub mod workbook;
mod zip_names;

use content::Content;
use fencelab::{say, wording::Lang};
use fencelab_files as files;
use guesses::Guesses;
use std::{
    fs::File,
    io::{self, BufReader},
    path::{Path, PathBuf},
};
use upload::Upload;

/// One of the paths or links that the instructor has named as submissions.
pub struct Download {
    pub path: PathBuf,
    pub payload: Payload,
}

pub enum Payload {
    /// The path is itself a link. `label` is what the table calls it: `link 2`.
    Link {
        label: String,
    },
    File(Content),
    Folder(Vec<Upload>),
    Zip(Vec<Upload>),
    /// Why a folder or a zip can't be opened.
    Unopened(String),
}

impl Download {
    pub fn add_guesses(&self, guesses: &mut Guesses, lang: Lang) {
        match &self.payload {
            Payload::File(content) => guesses.add_file(&self.path, content.guess()),
            Payload::Folder(uploads) | Payload::Zip(uploads) => {
                guesses.add_uploads(&self.path, uploads, lang)
            }
            Payload::Link { .. } | Payload::Unopened(_) => {}
        }
    }

    /// Whether it may name students in a guessed encoding: in a list, or in a zip's names.
    pub fn has_guessed_names(&self) -> bool {
        match &self.payload {
            Payload::File(content) => content.guess().is_some(),
            Payload::Folder(uploads) | Payload::Zip(uploads) => {
                uploads.iter().any(|upload| upload.name_guess.is_some())
            }
            Payload::Link { .. } | Payload::Unopened(_) => false,
        }
    }

    /// The name without the folders above it.
    pub fn name(&self) -> String {
        self.path.file_name().unwrap_or_default().to_string_lossy().into_owned()
    }
}

/// Reads each path. Within folders, leaves out the files for which `is_skipped` is true.
///
/// # Errors
/// For a path that isn't there.
pub fn downloads(
    paths: &[PathBuf],
    is_skipped: &dyn Fn(&Path) -> bool,
    lang: Lang,
) -> Result<Vec<Download>, String> {
    let mut all = Vec::new();
    for (number, path) in (1..).zip(paths) {
        let payload = if !path.exists() && link::has_address(&path.to_string_lossy()) {
            Payload::Link { label: say!(lang, zh: "链接{number}", en: "link {number}") }
        } else {
            open(path, is_skipped, lang)?
        };
        all.push(Download { path: path.clone(), payload });
    }
    Ok(all)
}

fn open(path: &Path, is_skipped: &dyn Fn(&Path) -> bool, lang: Lang) -> Result<Payload, String> {
    if !files::is_standard_input(path)
        && let Err(error) = path.symlink_metadata()
    {
        return Err(files::about(path, &files::reason(&error, lang), lang));
    }

    if path.is_dir() {
        return Ok(
            folder::uploads(path, is_skipped, lang).map_or_else(Payload::Unopened, Payload::Folder)
        );
    }
    if upload::is_zip(&path.to_string_lossy()) {
        return Ok(open_zip(path, lang).map_or_else(Payload::Unopened, Payload::Zip));
    }
    let content = open_file(path, lang).map_err(|error| content::io_error_message(&error, lang));
    Ok(Payload::File(content.unwrap_or_else(Content::unreadable)))
}

fn open_zip(path: &Path, lang: Lang) -> Result<Vec<Upload>, String> {
    let file = File::open(path).map_err(|error| content::io_error_message(&error, lang))?;
    archive::of_class(BufReader::new(file), lang)
}

fn open_file(path: &Path, lang: Lang) -> io::Result<Content> {
    let name = path.to_string_lossy();
    if files::is_standard_input(path) {
        return Content::read(&name, io::stdin().lock(), lang);
    }
    Content::read(&name, File::open(path)?, lang)
}
