//! Tells whether a download is one answer, a list of answers, or a set of files.

use super::{
    detector::AnswerDetector,
    item::Item,
    responses::{self, Response},
};
use crate::read::{
    Download, Payload,
    content::{Body, Content},
    table::Table,
    upload::Upload,
    workbook::{self, Worksheet},
};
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

/// Whose a download seems to be, before we look into it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Scope {
    /// The only download.
    Class,
    /// One of several, with a student's name or id. With `*` in a shell, each is.
    Student,
    Unknown,
}

impl Scope {
    pub fn new(has_several: bool, names_student: bool) -> Self {
        if !has_several {
            Self::Class
        } else if names_student {
            Self::Student
        } else {
            Self::Unknown
        }
    }
}

impl Bundle {
    /// # Errors
    /// For a class's download that can't be read. That's no student's failure.
    pub fn new(
        Download { path, payload }: Download,
        scope: Scope,
        detector: &dyn AnswerDetector,
        lang: Lang,
    ) -> Result<Self, String> {
        let is_student = scope == Scope::Student;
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
            Payload::Workbook { file, .. } if is_student => file,
            Payload::Workbook { file, sheets } => match sheets
                .and_then(|sheets| answer_sheet(sheets, detector, lang))
            {
                Ok(Some(table)) => return Ok(Self::List(responses::read(table, detector, lang))),
                Ok(None) => Content { body: Body::Document(no_answers(lang)), ..file },
                Err(why) if scope == Scope::Class => return Err(files::about(&path, &why, lang)),
                Err(why) => Content { body: Body::Document(why), ..file },
            },
        };

        if let Some(text) = content.as_text()
            && (responses::is_csv_or_tsv(&path) || !is_student && responses::is_list(&path, text))
        {
            return Ok(Self::List(responses::read(Table::parse(text), detector, lang)));
        }
        Ok(Self::Single(Item::of_file(Upload { path: vec![name], content }, true)))
    }
}

/// The sheet that has links or code. A sheet that only quotes the exercise gives way to one with attempts.
fn answer_sheet(
    mut sheets: Vec<Worksheet>,
    detector: &dyn AnswerDetector,
    lang: Lang,
) -> Result<Option<Table>, String> {
    sheets.retain(|sheet| has_cell(sheet, |cell| detector.has_link_or_code(cell)));
    let (with_attempts, others): (Vec<_>, Vec<_>) =
        sheets.into_iter().partition(|sheet| has_cell(sheet, |cell| detector.has_attempt(cell)));
    workbook::only_sheet(if with_attempts.is_empty() { others } else { with_attempts }, lang)
}

fn has_cell(sheet: &Worksheet, test: impl Fn(&str) -> bool) -> bool {
    sheet.table.records.iter().flat_map(|record| &record.cells).any(|cell| test(cell))
}

fn no_answers(lang: Lang) -> String {
    say!(lang, zh: "没有隐藏的工作表里都没有链接或代码。", en: "No visible sheet has a link or code.")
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
