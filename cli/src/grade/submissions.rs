//! Turns the command's arguments into one submission for each student, in a stable order.

use super::{
    answer, archive,
    code::Piece,
    folder, link, list,
    result::Grade,
    start::Start,
    student::{HandedIn, Student},
    upload::{self, Upload},
};
use crate::files;
use fencelab::{say, timeline::limits::TEXT_BYTES_MAX, wording::Lang};
use std::{
    collections::BTreeMap,
    fs::File,
    io::{self, BufReader},
    path::{Path, PathBuf},
};

/// How many files one student may hand in.
const FILES_MAX: usize = 100;

/// A list has the answers of a whole class.
const LIST_BYTES_MAX: usize = 64 << 20;

/// A student's answer.
pub struct Submission {
    pub who: String,
    pub student: Student,
    /// Their answer, or their grade if there's none.
    pub answer: Result<Piece, Grade>,
}

/// All submissions. `own` are the instructor's files, which may lie among them, and `start` is the exercise's text.
///
/// # Errors
/// For a path that isn't there, a zip that can't be read, or a class without students. That's no student's failure.
pub fn collect(
    arguments: &[PathBuf],
    own: &[&Path],
    start: Start,
    lang: Lang,
) -> Result<Vec<Submission>, String> {
    let (mut all, has_several) = (Vec::new(), arguments.len() > 1);
    for (number, path) in (1..).zip(arguments) {
        let name = path.to_string_lossy();
        let refuse = |why: String| files::about(path, &why, lang);
        if !path.exists() && (link::find(&name).next().is_some() || name.contains("://")) {
            let who = say!(lang, zh: "链接{number}", en: "link {number}");
            let texts = vec![Ok(name.into_owned())];
            add(&mut all, HandedIn { who, student: Student::default(), texts }, 0);
            continue;
        }
        if !files::is_standard_input(path) {
            path.symlink_metadata().map_err(|error| refuse(files::reason(&error, lang)))?;
        }
        let student = Student::of(&path.file_name().unwrap_or_default().to_string_lossy());
        // With `*` in a shell, each argument is a student's.
        let is_student = has_several && !student.id.is_empty();
        let one = |texts| HandedIn { who: name.to_string(), student: student.clone(), texts };
        let (class, separator) = match read(path, own, lang) {
            Content::Files(Ok(uploads)) if is_student => {
                add(&mut all, one(uploads.into_iter().map(|it| it.text).collect()), 0);
                continue;
            }
            Content::Files(Ok(uploads)) => match &uploads[..] {
                // Google Forms zips its export.
                [Upload { path: name, text: Ok(text) }]
                    if !path.is_dir() && list::is_csv_or_tsv(Path::new(&name.concat())) =>
                {
                    (list::read(text, start, lang), ": ")
                }
                _ => (students(uploads, !path.is_dir()), "/"),
            },
            Content::Files(Err(why)) if !is_student => return Err(refuse(why)),
            Content::Text(Ok(text)) if !is_student && list::is_list(path, &text) => {
                (list::read(&text, start, lang), ": ")
            }
            Content::Files(Err(why)) | Content::Text(Err(why)) => {
                add(&mut all, one(vec![Err(why)]), 0);
                continue;
            }
            Content::Text(text) => {
                add(&mut all, one(vec![text]), 0);
                continue;
            }
        };
        if class.is_empty() && !has_several {
            return Err(refuse(
                say!(lang, zh: "这里没有作业", en: "there are no submissions here"),
            ));
        }
        if class.is_empty() {
            all.push(one(Vec::new()));
        }
        // A student's own file could otherwise add rows in other students' names.
        let prefix = [name.trim_end_matches(['/', '\\']), separator].concat();
        let first = all.len();
        for mut handed_in in class {
            if has_several {
                handed_in.who.insert_str(0, &prefix);
            }
            add(&mut all, handed_in, first);
        }
    }
    Ok(all.into_iter().map(|handed_in| submission(handed_in, start, lang)).collect())
}

/// Adds a row, unless a student with this id has one among those from `first` on.
fn add(all: &mut Vec<HandedIn>, new: HandedIn, first: usize) {
    let has_id = !new.student.id.is_empty();
    match all[first..].iter_mut().find(|old| has_id && old.student.is(&new.student)) {
        Some(old) => old.texts.extend(new.texts),
        None => all.push(new),
    }
}

/// What an argument holds.
enum Content {
    Files(Result<Vec<Upload>, String>),
    Text(Result<String, String>),
}

fn read(path: &Path, own: &[&Path], lang: Lang) -> Content {
    let name = path.to_string_lossy();
    let unreadable = |error: io::Error| upload::io_error_message(&error, lang);
    if path.is_dir() {
        return Content::Files(folder::uploads(path, own, lang));
    }
    if upload::is_zip(&name) {
        let file = File::open(path).map_err(unreadable);
        return Content::Files(file.and_then(|file| archive::of_class(BufReader::new(file), lang)));
    }
    let size_max = if list::is_csv_or_tsv(path) { LIST_BYTES_MAX } else { TEXT_BYTES_MAX };
    let text = if files::is_standard_input(path) {
        upload::text(&name, io::stdin().lock(), lang)
    } else {
        File::open(path).and_then(|file| upload::text_up_to(size_max, &name, file, lang))
    };
    Content::Text(text.unwrap_or_else(|error| Err(unreadable(error))))
}

/// The students in a folder or a zip, sorted by the names of their files and folders.
fn students(uploads: Vec<Upload>, is_zip: bool) -> Vec<HandedIn> {
    let mut entries: BTreeMap<String, Vec<Upload>> = BTreeMap::new();
    for mut upload in uploads {
        if upload.path.first().is_some_and(|name| !name.is_empty()) {
            entries.entry(upload.path.remove(0)).or_default().push(upload);
        }
    }
    if entries.len() == 1 && entries.iter().all(|(name, inner)| has_class(name, inner, is_zip)) {
        return students(entries.into_values().flatten().collect(), false);
    }
    let mut all: Vec<HandedIn> = Vec::new();
    for (who, inner) in entries {
        let (student, texts) = (Student::of(&who), inner.into_iter().map(|it| it.text));
        match all.iter_mut().find(|old| old.student.is(&student)) {
            Some(old) => old.texts.extend(texts),
            None => all.push(HandedIn { who, student, texts: texts.collect() }),
        }
    }
    forget_shared_id(&mut all);
    all
}

/// A number in everybody's file name is a date or the class's, and nobody's id.
fn forget_shared_id(all: &mut [HandedIn]) {
    if all.len() > 1 && all.iter().all(|other| other.student.id == all[0].student.id) {
        all.iter_mut().for_each(|handed_in| handed_in.student.id.clear());
    }
}

/// Whether the only folder in a download is the class's, and not its only student's.
fn has_class(name: &str, inner: &[Upload], is_in_zip: bool) -> bool {
    let id = Student::of(name).id;
    let mut names = inner.iter().filter_map(|it| it.path.first()).filter(|name| !name.is_empty());
    let is_another_student = |name: &String| ![&*id, ""].contains(&&*Student::of(name).id);
    Student::of_moodle(name).is_none()
        && names.any(|name| is_in_zip && id.is_empty() || is_another_student(name))
}

/// The answer in all that a student has handed in.
fn submission(handed_in: HandedIn, start: Start, lang: Lang) -> Submission {
    let HandedIn { who, student, mut texts } = handed_in;
    texts.retain(|text| text.as_deref() != Ok(""));
    if texts.len() > FILES_MAX {
        let why = say!(lang,
            zh: "这里的文件超过{FILES_MAX}个。如果这是全班的文件夹，请直接写它的路径。",
            en: "There are more than {FILES_MAX} files here. If this folder has the whole class, name it instead.");
        return Submission { who, student, answer: Err(Grade::Unread(why)) };
    }
    Submission { who, student, answer: answer::find(&texts, start, lang) }
}
