//! Tells whether a download is one answer, a list of answers, or a set of files.

use super::{
    detector::AnswerDetector,
    item::Item,
    responses::{self, Response},
};
use crate::read::{Download, Payload, content::Content, table::Table, upload::Upload};
use fencelab::{say, wording::Lang};
use fencelab_files as files;
use std::path::Path;

pub enum Bundle {
    /// A file or a link, which is one student's.
    Single(Item),
    Files {
        uploads: Vec<Upload>,
        is_zip: bool,
    },
    List(Vec<Response>),
}

impl Bundle {
    /// `is_student` says that the download's name is a student's.
    ///
    /// # Errors
    /// For a class's download that can't be read. That's no student's failure.
    pub fn new(
        Download { path, payload }: Download,
        is_student: bool,
        detector: &dyn AnswerDetector,
        lang: Lang,
    ) -> Result<Self, String> {
        let name = path.to_string_lossy().into_owned();
        let content = match payload {
            Payload::Link { label } => return Ok(Self::Single(Item::of_link(&label, &name))),
            Payload::Folder(uploads) => return Ok(Self::Files { uploads, is_zip: false }),
            Payload::Zip(uploads) => {
                return Ok(match zipped_list(&uploads).filter(|_| !is_student) {
                    Some(text) => Self::List(responses::read(Table::parse(text), detector, lang)),
                    None => Self::Files { uploads, is_zip: true },
                });
            }
            Payload::Unopened(why) if is_student => Content::unreadable(why),
            Payload::Unopened(why) => return Err(files::about(&path, &why, lang)),
            Payload::File(content) => content,
        };

        if let Some(text) = content.as_text()
            && (responses::is_csv_or_tsv(&path) || !is_student && responses::is_list(&path, text))
        {
            return Ok(Self::List(responses::read(Table::parse(text), detector, lang)));
        }
        Ok(Self::Single(Item::of_file(Upload { path: vec![name], content }, true)))
    }
}

/// Google Forms zips its export.
fn zipped_list(uploads: &[Upload]) -> Option<&str> {
    match uploads {
        [only] if responses::is_csv_or_tsv(Path::new(only.name())) => only.content.as_text(),
        _ => None,
    }
}

pub fn no_submissions(path: &Path, lang: Lang) -> String {
    files::about(path, &say!(lang, zh: "这里没有作业", en: "there are no submissions here"), lang)
}
