//! The names that Moodle and Canvas give to the files of a download: `Ana Ruiz_101_assignsubmission_…` and
//! `ruizana_201_9001_stock.tl`. Canvas' come from
//! [its exporter](https://github.com/instructure/canvas-lms/blob/05e9653c12ef7afc65815ca84e5da7aa2e4c3bd3/lib/content_zipper.rb) (read, not run).

use super::student::{IdSource, Student};
use crate::words::{is_date, is_impersonal, is_number};
use fencelab_files as files;
use std::{
    collections::{BTreeMap, BTreeSet},
    path::Path,
};

/// With this many different names, it's no coincidence that they look like Canvas'.
const CONVINCING_NAMES: usize = 4;

pub struct CanvasFile<'n> {
    pub student: Student,
    pub is_late: bool,
    /// A typed answer has none.
    pub file_id: Option<&'n str>,
    extension: String,
}

/// The student for each of a class's names, if a platform has made it.
pub fn students(files: &[&str]) -> Vec<Option<Student>> {
    let canvas: Vec<_> = files.iter().map(|file| of_canvas(file)).collect();
    let is_canvas = could_be_canvas(&canvas.iter().flatten().collect::<Vec<_>>());
    let all = files.iter().zip(canvas);
    all.map(|(file, canvas)| {
        of_moodle(file).or(canvas.filter(|_| is_canvas).map(|own| own.student))
    })
    .collect()
}

/// `NAME_ID_assignsubmission_…`. In a group assignment, both are the group's, and the default group has no id.
pub fn of_moodle(file: &str) -> Option<Student> {
    let (front, _) = file.split_once("_assignsubmission_")?;
    let (name, id) = front.rsplit_once('_').filter(|(_, id)| is_number(id)).unwrap_or((front, ""));
    Some(Student::new(id, name, IdSource::Moodle))
}

/// `NAME_ID_FILEID_…`, `NAME_ID_text.html` or `NAME_ID_link.html`, perhaps with `LATE` before the id.
pub fn of_canvas(file: &str) -> Option<CanvasFile<'_>> {
    let parts: Vec<&str> =
        file.split('_').filter(|part| !["LATE", "late"].contains(part)).collect();
    let is_anonymous = parts.first() == Some(&"anon");
    let place = if is_anonymous { 1 } else { 1 + parts.iter().skip(1).position(|id| is_id(id))? };
    let name = parts[..place].join("_");
    let id = *parts.get(place)?;
    let file_id = match parts[place + 1..] {
        ["text.html" | "link.html"] => None,
        [file_id, next, ..] if is_id(file_id) && !is_written_date(id, file_id, next) => {
            Some(file_id)
        }
        _ => return None,
    };
    if is_impersonal(&name) || name != name.to_lowercase() || of_moodle(file).is_some() {
        return None;
    }
    let source = if is_anonymous { IdSource::CanvasAnonymous } else { IdSource::Canvas };
    let extension = files::extension(Path::new(file));
    let is_late = file.split('_').take(place + 1).any(|part| part.eq_ignore_ascii_case("late"));
    Some(CanvasFile { student: Student::new(id, &name, source), is_late, file_id, extension })
}

fn is_id(word: &str) -> bool {
    is_number(word) && !word.starts_with('0')
}

/// `2026_12_10`
fn is_written_date(year: &str, month: &str, rest: &str) -> bool {
    let day = rest.split('.').next().unwrap_or_default();
    is_date(&format!("{year}{month:0>2}{day:0>2}"))
}

/// `cs_101_2026001_ana.tl` looks like one of Canvas' names. A class of such names doesn't.
fn could_be_canvas(all: &[&CanvasFile]) -> bool {
    let mut by_student: BTreeMap<&Student, Vec<&str>> = BTreeMap::new();
    for file in all {
        by_student.entry(&file.student).or_default().push(&file.extension);
    }
    let ids: BTreeSet<_> = by_student.keys().map(|student| &student.id).collect();
    let names: BTreeSet<_> = by_student.keys().map(|student| &student.name).collect();
    // Canvas numbers every file.
    let file_ids: Vec<&str> = all.iter().filter_map(|file| file.file_id).collect();
    if ids.len() < by_student.len() {
        return false;
    }
    let is_certain = file_ids.len() < all.len()
        || all.iter().any(|file| file.student.source == IdSource::CanvasAnonymous);
    let with_repeats = by_student.values().filter(|extensions| has_repeats(extensions)).count();
    let is_one_course = names.len() == 1 && ids.len() > 1;
    let are_few_courses = names.len() < CONVINCING_NAMES && 2 * with_repeats > by_student.len();
    is_certain || !is_one_course && !are_few_courses && !has_repeats(&file_ids)
}

fn has_repeats(words: &[&str]) -> bool {
    BTreeSet::from_iter(words).len() < words.len()
}
