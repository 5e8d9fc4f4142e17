//! Tells whether a download is one answer, a list of answers, or a set of files.

use super::{
    detector::AnswerDetector,
    item::Item,
    responses::{self, Response},
    student::IdSource,
};
use crate::read::{
    Download, Payload,
    checksum::StampEncoding,
    content::{Body, Content},
    layout::Layout,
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
        let mut content = match payload {
            Payload::Link { label } => return Ok(Self::Single(Item::of_link(&label, &name))),
            Payload::Folder(uploads) => return Ok(Self::Files { uploads, is_zip: false }),
            Payload::Zip(mut uploads) => {
                if !is_student && let Some(list) = zipped_list(&mut uploads, detector, lang) {
                    return Ok(Self::List(list));
                }
                return Ok(Self::Files { uploads, is_zip: true });
            }
            Payload::Unopened(why) if is_student => Content::unreadable(why),
            Payload::Unopened(why) => return Err(files::about(&path, &why, lang)),
            Payload::File(content) => content,
        };

        // The name of a class's export may have a number that looks like a student's.
        if let Some(list) = workbook_list(&mut content, detector, lang)
            && (!is_student || list.iter().any(names_student))
        {
            return Ok(Self::List(list));
        }
        if let Some(text) = content.as_text()
            && (responses::is_csv_or_tsv(&path) || !is_student && responses::is_list(&path, text))
        {
            let list = read_list(Table::parse(text), content.stamp_encoding, detector, lang);
            return Ok(Self::List(list));
        }
        Ok(Self::Single(Item::of_file(Upload::new(vec![name], content), true)))
    }
}

fn read_list(
    table: Table,
    stamp_encoding: Option<StampEncoding>,
    detector: &dyn AnswerDetector,
    lang: Lang,
) -> Vec<Response> {
    let mut list = responses::read(table, detector, lang);
    let Some(encoding) = stamp_encoding else { return list };
    for item in list.iter_mut().flat_map(|response| &mut response.submission.items) {
        item.content.checksum =
            encoding.checksum_of_part(item.content.as_text().unwrap_or_default());
    }
    list
}

fn names_student(response: &Response) -> bool {
    matches!(response.submission.student.source, IdSource::Columns | IdSource::Counter)
}

/// The rows of a workbook of answers. If it can't be used, its `content` gets the reason.
fn workbook_list(
    content: &mut Content,
    detector: &dyn AnswerDetector,
    lang: Lang,
) -> Option<Vec<Response>> {
    let sheet = match answer_sheet(&content.workbook.take()?, detector, lang) {
        Ok(sheet) => sheet,
        Err(why) => {
            content.body = Body::Document(why);
            return None;
        }
    };

    let mut list = read_list(sheet.table, content.stamp_encoding, detector, lang);
    if sheet.is_html {
        for item in list.iter_mut().flat_map(|response| &mut response.submission.items) {
            item.content.layout = Layout::reflowed(item.content.as_text().unwrap_or_default());
        }
    }
    Some(list)
}

/// The place of a workbook that couldn't be used as a list, and the reason.
pub fn refused_workbook(item: &Item) -> Option<(String, String)> {
    let Body::Document(why) = &item.content.body else { return None };
    let is_workbook = workbook::EXTENSIONS.contains(&&*files::extension(Path::new(item.name())));
    // `workbook_list` takes the bytes of each workbook that it tries.
    (is_workbook && item.content.workbook.is_none()).then(|| (item.place.clone(), why.clone()))
}

/// The sheet that has links or code. A sheet that only quotes the exercise gives way to one with attempts.
fn answer_sheet(
    bytes: &[u8],
    detector: &dyn AnswerDetector,
    lang: Lang,
) -> Result<Worksheet, String> {
    let mut sheets = workbook::read(bytes, lang)?;
    sheets.retain(|sheet| has_cell(sheet, |cell| detector.has_link_or_code(cell)));
    let (with_attempts, others): (Vec<_>, Vec<_>) =
        sheets.into_iter().partition(|sheet| has_cell(sheet, |cell| detector.has_attempt(cell)));
    let candidates = if with_attempts.is_empty() { others } else { with_attempts };
    workbook::only_sheet(candidates, lang)?.ok_or_else(|| no_answers(lang))
}

fn has_cell(sheet: &Worksheet, test: impl Fn(&str) -> bool) -> bool {
    sheet.table.records.iter().flat_map(|record| &record.cells).any(|cell| test(cell))
}

fn no_answers(lang: Lang) -> String {
    say!(lang, zh: "没有隐藏的工作表里都没有链接或代码。", en: "No visible sheet has a link or code.")
}

/// Google Forms zips its export.
fn zipped_list(
    uploads: &mut [Upload],
    detector: &dyn AnswerDetector,
    lang: Lang,
) -> Option<Vec<Response>> {
    let [only] = uploads else { return None };
    if responses::is_csv_or_tsv(Path::new(only.name())) {
        let table = Table::parse(only.content.as_text()?);
        return Some(read_list(table, only.content.stamp_encoding, detector, lang));
    }
    workbook_list(&mut only.content, detector, lang)
}

pub fn no_submissions(path: &Path, lang: Lang) -> String {
    files::about(path, &say!(lang, zh: "这里没有作业", en: "there are no submissions here"), lang)
}
