//! Groups the files of a folder or a zip by student.

use super::{
    answer, platform,
    start::Start,
    student::{self, HandedIn, Student},
    upload::{Upload, stem},
    words,
};
use crate::files;
use fencelab::{say, wording::Lang};
use std::{collections::BTreeMap, path::Path};

/// So many files are enough to see whether a folder is one student's.
const SAMPLE_SIZE: usize = 20;

/// An instructor's folder with such a name is no student's, even if it has only one answer.
const BATCHES: &str = "late class section monday tuesday wednesday thursday friday saturday sunday \
    补交 迟交 班 一班 二班 三班 四班 周一 周二 周三 周四 周五 周六 周日";

/// The students, sorted by the names of their files and folders.
pub fn students(uploads: Vec<Upload>, is_zip: bool, start: Start, lang: Lang) -> Vec<HandedIn> {
    let mut entries: BTreeMap<String, Vec<Upload>> = BTreeMap::new();
    for mut upload in uploads {
        if upload.path.first().is_some_and(|name| !name.is_empty()) {
            entries.entry(upload.path.remove(0)).or_default().push(upload);
        }
    }
    let named = student::of_class(&entries.keys().map(String::as_str).collect::<Vec<_>>());
    if let ([only], Some((name, inner))) = (&named[..], entries.first_key_value())
        && is_around_class(only, name, inner, is_zip, start)
    {
        return students(entries.into_values().flatten().collect(), false, start, lang);
    }
    let mut all: Vec<HandedIn> = Vec::new();
    for ((who, inner), student) in entries.into_iter().zip(named) {
        let texts = if is_class(&who, &inner, start) {
            vec![Err(say!(lang,
                zh: "这里可能有几名学生的作业。如果是，请直接写这个文件夹或压缩包的路径；如果不是，请只留一份答案。",
                en: "This may be the work of several students. If so, grade this folder or zip by itself. \
                     If not, keep one answer."))]
        } else {
            inner.into_iter().map(|upload| upload.text).collect()
        };
        match all
            .iter_mut()
            .find(|old| student::is_same((&old.who, &old.student), (&who, &student)))
        {
            Some(old) => old.texts.extend(texts),
            None => all.push(HandedIn { who, student, texts }),
        }
    }
    all
}

/// Whether the only folder in a download is the class's, and not its only student's.
fn is_around_class(
    student: &Student,
    name: &str,
    inner: &[Upload],
    is_in_zip: bool,
    start: Start,
) -> bool {
    let others = students_in(inner);
    let has_other_id = others.iter().any(|other| !other.id.is_empty() && other.id != student.id);
    let is_unnamed = is_in_zip && student.id.is_empty() && !others.is_empty();
    !student.is_from_platform() && (is_unnamed || has_other_id || is_class(name, inner, start))
}

fn students_in(uploads: &[Upload]) -> Vec<Student> {
    let names = uploads.iter().filter_map(|upload| upload.path.first()).map(String::as_str);
    let mut names: Vec<&str> = names.filter(|name| !name.is_empty()).collect();
    names.dedup();
    student::of_class(&names)
}

/// Whether a folder or a zip with this name seems to hold a class: a platform's download, files
/// with different ids, or answers under different names.
pub fn is_class(name: &str, uploads: &[Upload], start: Start) -> bool {
    if platform::students(&[name]).iter().any(Option::is_some) {
        return false;
    }
    let mut inner = students_in(uploads);
    if inner.iter().any(Student::is_from_platform) {
        return true;
    }
    inner.truncate(SAMPLE_SIZE);
    if is_batch(name) && !inner.is_empty()
        || has_folders_with_one_file_name(uploads)
        || inner.iter().any(|one| inner.iter().any(|other| are_classmates(one, other)))
    {
        return true;
    }
    let mut answers: Vec<&Upload> = uploads.iter().filter(|upload| has_name(upload)).collect();
    answers.truncate(SAMPLE_SIZE);
    if answers.len() < 2 {
        return false;
    }
    answers.retain(|upload| upload.text.as_ref().is_ok_and(|text| answer::is_attempt(text, start)));
    answers.iter().any(|one| answers.iter().any(|other| have_other_owners(one, other)))
}

/// `late`, `Section B` or `2班`, but not `Friday Okoro`.
fn is_batch(name: &str) -> bool {
    let name = name.to_lowercase();
    let mut own = words::split(stem(&name));
    own.retain(|word| !word.is_ascii() || word.len() > 2);
    !own.is_empty() && own.iter().all(|word| BATCHES.split(' ').any(|batch| batch == *word))
}

/// `Cy/price.sql` and `Di/price.jpg` are two students', whether or not both can be read.
fn has_folders_with_one_file_name(uploads: &[Upload]) -> bool {
    let files = uploads.iter().filter_map(|upload| match &upload.path[..] {
        [folder, file] if !file.is_empty() => Some((words::personal(folder), stem(file))),
        _ => None,
    });
    let files: Vec<_> = files.filter(|(owner, _)| !owner.is_empty()).take(SAMPLE_SIZE).collect();
    files.iter().any(|(owner, name)| {
        files.iter().any(|(other, its_name)| name == its_name && !words::overlap(owner, other))
    })
}

/// A camera's numbers come with one name, and a school's have one length.
fn are_classmates(one: &Student, other: &Student) -> bool {
    one.id != other.id && one.id.len() == other.id.len() && one.name != other.name
}

fn has_name(upload: &Upload) -> bool {
    upload.path.last().is_some_and(|name| !name.is_empty())
}

fn have_other_owners(one: &Upload, other: &Upload) -> bool {
    let [one, other] = [one, other].map(|upload| upload.path.join("/"));
    let is_same_kind = files::extension(Path::new(&one)) == files::extension(Path::new(&other));
    let [one, other] = [one, other].map(|path| {
        let mut own = words::personal(stem(&path));
        // `a.tl` and `2.tl` are tries.
        own.retain(|word| word.len() > 1);
        own
    });
    is_same_kind && !one.is_empty() && !other.is_empty() && !words::overlap(&one, &other)
}
