//! Without a roster: tells from the names of files and rows whose they are. The order is stable.

mod folders;

use super::{
    bundle::{self, Bundle, Scope},
    detector::AnswerDetector,
    file_names,
    item::{self, Item, Origin},
    responses::Response,
    student::{IdSource, Student},
    submission::{Submission, merge_by_key},
};
use crate::read::Download;
use fencelab::wording::Lang;
use folders::Folder;
use std::{collections::BTreeMap, path::Path};

/// What each student has handed in.
///
/// # Errors
/// For a zip that can't be read, or a class without students.
pub fn assign(
    downloads: Vec<Download>,
    detector: &dyn AnswerDetector,
    lang: Lang,
) -> Result<Vec<Submission>, String> {
    let has_several = downloads.len() > 1;
    let names: Vec<String> = downloads.iter().map(Download::name).collect();
    let students = file_names::of_class(&names.iter().map(String::as_str).collect::<Vec<_>>());

    let mut all = Vec::new();
    for ((download, name), student) in downloads.into_iter().zip(&names).zip(students) {
        let path = download.path.clone();
        let who = path.to_string_lossy().into_owned();
        let scope = Scope::new(has_several, student.is_numbered());
        let is_student = scope == Scope::Student;
        let bundle = Bundle::new(download, scope, detector, lang)?;
        match whose(bundle, name, is_student, detector, lang) {
            Whose::Link(link) => {
                all.push((
                    None,
                    Submission::new(link.place.clone(), Student::default(), vec![link]),
                ));
            }
            Whose::Student(items) => {
                let key =
                    (path.parent().map(Path::to_owned), file_names::merge_key(name, &student));
                all.push((is_student.then_some(key), Submission::new(who, student, items)));
            }
            Whose::Class(class, _) if class.is_empty() => {
                if !has_several {
                    return Err(bundle::no_submissions(&path, lang));
                }
                all.push((None, Submission::new(who, student, Vec::new())));
            }
            Whose::Class(class, separator) => {
                for mut submission in class {
                    // A student's own file could otherwise add rows in other students' names.
                    if has_several {
                        let download = who.trim_end_matches(['/', '\\']);
                        submission.who = format!("{download}{separator}{}", submission.who);
                    }
                    all.push((None, submission));
                }
            }
        }
    }
    Ok(merge_by_key(all))
}

/// Whose work a download is.
enum Whose {
    Link(Item),
    Student(Vec<Item>),
    /// With what stands between the download and a student in `who`.
    Class(Vec<Submission>, &'static str),
}

/// `is_student` says that the download's name looks like a student's.
fn whose(
    bundle: Bundle,
    name: &str,
    is_student: bool,
    detector: &dyn AnswerDetector,
    lang: Lang,
) -> Whose {
    match bundle {
        Bundle::Single(item) if matches!(item.origin, Origin::Link) => Whose::Link(item),
        Bundle::Single(item) => Whose::Student(vec![item]),
        Bundle::List(mut responses) => {
            add_v1_checksums(&mut responses);
            let rows = responses.into_iter().map(|response| response.submission);
            Whose::Class(merge_by_key(rows.map(|row| (row_key(&row.student, &row.who), row))), ": ")
        }
        Bundle::Files { uploads, is_zip } => {
            let folder = Folder { name, uploads: &uploads, depth: 0 };
            if !is_student || folder.is_download(detector) {
                return Whose::Class(folders::submissions(0, uploads, is_zip, detector, lang), "/");
            }
            Whose::Student(uploads.into_iter().map(|upload| Item::of_file(upload, false)).collect())
        }
    }
}

/// A stamp of version 1 covers the rows with the same `v1_identity`, and so does a correction beside it.
fn add_v1_checksums(responses: &mut [Response]) {
    let mut groups: BTreeMap<_, Vec<&mut Submission>> = BTreeMap::new();
    for (place, response) in responses.iter_mut().enumerate() {
        let key = row_key(&response.v1_identity.student, &response.submission.who);
        groups.entry(key.ok_or(place)).or_default().push(&mut response.submission);
    }
    for mut rows in groups.into_values() {
        let items = rows.iter().flat_map(|row| &row.items);
        let checksums = [item::checksum(items.clone()), item::checksum_with_copies(items)];
        rows[0].v1_checksums.extend(checksums);
    }
}

/// A list's rows are one student's if they have the same id and name. Namesakes are common, and so
/// is "none" or "-" in place of an id. Excel rounds long ids to `2.02601E+11`.
fn row_key(student: &Student, who: &str) -> Option<(Student, String)> {
    let is_real_id = student.id.contains(|sign| ('1'..='9').contains(&sign) || sign == '@');
    if !is_real_id || student.id.contains("E+") {
        return None;
    }
    let other_cells = if student.source == IdSource::Columns { "" } else { who };
    Some((student.clone(), other_cells.to_owned()))
}
