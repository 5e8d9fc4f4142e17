//! Groups the files of a folder or a zip by student.

use crate::{
    assign::{
        detector::AnswerDetector,
        file_names,
        item::Item,
        platform,
        student::Student,
        submission::{Submission, merge_by_key},
    },
    read::upload::{Upload, stem},
    words,
};
use fencelab::{say, wording::Lang};
use fencelab_files as files;
use std::{collections::BTreeMap, path::Path};

/// So many files are enough to see whether a folder is one student's.
const SAMPLE_SIZE: usize = 20;

/// An instructor's folder with such a name is no student's, even if it has only one answer.
const BATCHES: &str = "late class section monday tuesday wednesday thursday friday saturday sunday \
    补交 迟交 班 一班 二班 三班 四班 周一 周二 周三 周四 周五 周六 周日";

/// The students' work, sorted by the names of their files and folders. The first `depth` folders of
/// each path are around the whole class.
pub fn submissions(
    depth: usize,
    uploads: Vec<Upload>,
    is_zip: bool,
    detector: &dyn AnswerDetector,
    lang: Lang,
) -> Vec<Submission> {
    let mut entries: BTreeMap<String, Vec<Upload>> = BTreeMap::new();
    for upload in uploads {
        if let Some(name) = upload.path.get(depth).filter(|name| !name.is_empty()) {
            entries.entry(name.clone()).or_default().push(upload);
        }
    }
    let named = file_names::of_class(&entries.keys().map(String::as_str).collect::<Vec<_>>());
    if let ([only], Some((name, uploads))) = (&named[..], entries.first_key_value())
        && is_around_class(only, &Folder { name, uploads, depth: depth + 1 }, is_zip, detector)
    {
        return submissions(
            depth + 1,
            entries.into_values().flatten().collect(),
            false,
            detector,
            lang,
        );
    }
    let mut all = Vec::new();
    for ((who, uploads), student) in entries.into_iter().zip(named) {
        let is_class = Folder { name: &who, uploads: &uploads, depth: depth + 1 }.is_class();
        let refusal = is_class.then(|| say!(lang,
            zh: "这里可能有几名学生的作业。请用--roster给出名单，或者直接写这个文件夹或压缩包的路径。",
            en: "This may be the work of several students. Name your class list with --roster, \
                 or grade this folder or zip by itself."));
        let items = uploads.into_iter().map(|upload| {
            let has_prefix = upload.path.len() == depth + 1;
            Item::of_file(upload, has_prefix)
        });
        let key = file_names::merge_key(&who, &student);
        all.push((
            Some(key),
            Submission { refusal, ..Submission::new(who, student, items.collect()) },
        ));
    }
    merge_by_key(all)
}

/// Whether the only folder in a download is the class's, and not its only student's.
fn is_around_class(
    student: &Student,
    folder: &Folder,
    is_in_zip: bool,
    detector: &dyn AnswerDetector,
) -> bool {
    if student.is_from_platform() || folder.has_named_answer(detector) {
        return false;
    }
    let others = folder.students();
    let has_other_id = others.iter().any(|other| !other.id.is_empty() && other.id != student.id);
    let is_unnamed = is_in_zip && student.id.is_empty() && !others.is_empty();
    is_unnamed || has_other_id || folder.is_download(detector)
}

/// A folder or a zip, which may be one student's or a whole class's.
pub struct Folder<'f> {
    pub name: &'f str,
    pub uploads: &'f [Upload],
    /// How many parts of each upload's path lead to it.
    pub depth: usize,
}

impl Folder<'_> {
    /// Whether a folder that has no others beside it is the whole class's. Among others, answers
    /// under different names are more likely one student's drafts.
    pub fn is_download(&self, detector: &dyn AnswerDetector) -> bool {
        let is_named_by_platform = platform::students(&[self.name])[0].is_some();
        let may_have_several = !is_named_by_platform && !self.has_named_answer(detector);
        self.is_class() || may_have_several && self.has_answers_of_several(detector)
    }

    /// Whether it seems to hold a class: a platform's download, or files with different ids.
    fn is_class(&self) -> bool {
        if platform::students(&[self.name]).iter().any(Option::is_some) {
            return false;
        }
        let mut inner = self.students();
        if inner.iter().any(Student::is_from_platform) {
            return true;
        }
        inner.truncate(SAMPLE_SIZE);
        is_batch(self.name) && !inner.is_empty()
            || self.has_folders_with_one_file_name()
            || inner.iter().any(|one| inner.iter().any(|other| are_classmates(one, other)))
    }

    fn paths(&self) -> impl Iterator<Item = &[String]> {
        self.uploads.iter().map(|upload| &upload.path[self.depth..])
    }

    fn students(&self) -> Vec<Student> {
        let names = self.paths().filter_map(<[String]>::first).map(String::as_str);
        let mut names: Vec<&str> = names.filter(|name| !name.is_empty()).collect();
        names.dedup();
        file_names::of_class(&names)
    }

    fn has_named_answer(&self, detector: &dyn AnswerDetector) -> bool {
        self.paths().any(|path| matches!(path, [file] if detector.is_answer_name(file)))
    }

    /// `Cy/price.sql` and `Di/price.jpg` are two students', whether or not both can be read.
    fn has_folders_with_one_file_name(&self) -> bool {
        let files = self.paths().filter_map(|path| match path {
            [folder, file] if !file.is_empty() => Some((words::personal(folder), stem(file))),
            _ => None,
        });
        let files: Vec<_> =
            files.filter(|(owner, _)| !owner.is_empty()).take(SAMPLE_SIZE).collect();
        files.iter().any(|(owner, name)| {
            files.iter().any(|(other, its_name)| name == its_name && !words::overlap(owner, other))
        })
    }

    /// Whether it has answers of one kind under different names, such as `ana.tl` and `bo.tl`.
    fn has_answers_of_several(&self, detector: &dyn AnswerDetector) -> bool {
        let mut answers = Vec::new();
        let files = self.uploads.iter().filter(|upload| !upload.name().is_empty());
        for upload in files.take(SAMPLE_SIZE) {
            if upload.content.as_text().is_some_and(|text| detector.has_attempt(text)) {
                answers.push(upload.path[self.depth..].join("/"));
            }
        }
        answers.iter().any(|one| answers.iter().any(|other| have_other_owners(one, other)))
    }
}

/// `late`, `Section B` or `2班`, but not `Friday Okoro`.
fn is_batch(name: &str) -> bool {
    let name = name.to_lowercase();
    let mut own = words::split(stem(&name));
    own.retain(|word| !word.is_ascii() || word.len() > 2);
    !own.is_empty() && own.iter().all(|word| BATCHES.split(' ').any(|batch| batch == *word))
}

/// A camera's numbers come with one name, and a school's have one length.
fn are_classmates(one: &Student, other: &Student) -> bool {
    one.id != other.id && one.id.len() == other.id.len() && one.name != other.name
}

fn have_other_owners(one: &str, other: &str) -> bool {
    let is_same_kind = files::extension(Path::new(one)) == files::extension(Path::new(other));
    let [one, other] = [one, other].map(|path| {
        let mut own = words::personal(stem(path));
        // `a.tl` and `2.tl` are tries.
        own.retain(|word| word.len() > 1);
        own
    });
    is_same_kind && !one.is_empty() && !other.is_empty() && !words::overlap(&one, &other)
}
