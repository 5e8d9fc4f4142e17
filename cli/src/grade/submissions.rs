//! Turns the command's arguments into one submission for each student, in a stable order.

use super::{
    answer, archive, class, folder, link, list,
    piece::Piece,
    result::Grade,
    start::Start,
    student::{self, HandedIn, Student},
    upload::{self, Upload},
};
use crate::files;
use fencelab::{say, timeline::limits::TEXT_BYTES_MAX, wording::Lang};
use std::{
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
    let has_several = arguments.len() > 1;
    let names: Vec<_> = arguments
        .iter()
        .map(|path| path.file_name().unwrap_or_default().to_string_lossy())
        .collect();
    let students = student::of_class(&names.iter().map(|name| &**name).collect::<Vec<_>>());
    let mut all: Vec<HandedIn> = Vec::new();
    // The argument of each row that has one to itself, and its place in `all`.
    let mut singles: Vec<(usize, usize)> = Vec::new();
    for (place, (path, student)) in arguments.iter().zip(&students).enumerate() {
        let who = path.to_string_lossy().into_owned();
        if !path.exists() && link::has_address(&who) {
            let number = place + 1;
            let texts = vec![Ok(who)];
            let who = say!(lang, zh: "链接{number}", en: "link {number}");
            all.push(HandedIn { who, student: Student::default(), texts });
            continue;
        }
        // With `*` in a shell, each argument is a student's.
        let is_student = has_several && student.is_numbered();
        let refuse = |why: String| files::about(path, &why, lang);
        match argument(path, is_student, own, start, lang).map_err(refuse)? {
            Argument::Student(texts) => {
                let earlier = singles.iter().find(|(other, _)| {
                    let is_beside = arguments[*other].parent() == path.parent();
                    let other = (&*names[*other], &students[*other]);
                    is_student && is_beside && student::is_same((&names[place], student), other)
                });
                if let Some((_, row)) = earlier {
                    all[*row].texts.extend(texts);
                } else {
                    singles.push((place, all.len()));
                    all.push(HandedIn { who, student: student.clone(), texts });
                }
            }
            Argument::Class(class, _) if class.is_empty() => {
                if !has_several {
                    return Err(refuse(
                        say!(lang, zh: "这里没有作业", en: "there are no submissions here"),
                    ));
                }
                all.push(HandedIn { who, student: student.clone(), texts: Vec::new() });
            }
            Argument::Class(class, separator) => {
                for mut handed_in in class {
                    // A student's own file could otherwise add rows in other students' names.
                    if has_several {
                        let argument = who.trim_end_matches(['/', '\\']);
                        handed_in.who = format!("{argument}{separator}{}", handed_in.who);
                    }
                    all.push(handed_in);
                }
            }
        }
    }
    Ok(all.into_iter().map(|handed_in| submission(handed_in, start, lang)).collect())
}

/// Whose work an argument is.
enum Argument {
    Student(Vec<Result<String, String>>),
    /// With what stands between the argument and a student in `who`.
    Class(Vec<HandedIn>, &'static str),
}

/// `is_student` says that its name looks like a student's.
fn argument(
    path: &Path,
    is_student: bool,
    own: &[&Path],
    start: Start,
    lang: Lang,
) -> Result<Argument, String> {
    if !files::is_standard_input(path) {
        path.symlink_metadata().map_err(|error| files::reason(&error, lang))?;
    }
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    Ok(match read(path, own, lang) {
        Content::Files(Ok(uploads)) if is_student && !class::is_class(&name, &uploads, start) => {
            Argument::Student(uploads.into_iter().map(|upload| upload.text).collect())
        }
        Content::Files(Ok(uploads)) => match &uploads[..] {
            // Google Forms zips its export.
            [Upload { path: name, text: Ok(text) }]
                if !path.is_dir() && list::is_csv_or_tsv(Path::new(&name.concat())) =>
            {
                Argument::Class(list::read(text, start, lang), ": ")
            }
            _ => Argument::Class(class::students(uploads, !path.is_dir(), start, lang), "/"),
        },
        Content::Files(Err(why)) if !is_student => return Err(why),
        Content::Text(Ok(text))
            if list::is_csv_or_tsv(path) || !is_student && list::is_list(path, &text) =>
        {
            Argument::Class(list::read(&text, start, lang), ": ")
        }
        Content::Files(Err(why)) => Argument::Student(vec![Err(why)]),
        Content::Text(text) => Argument::Student(vec![text]),
    })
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

/// The answer in all that a student has handed in.
fn submission(handed_in: HandedIn, start: Start, lang: Lang) -> Submission {
    let HandedIn { who, student, mut texts } = handed_in;
    texts.retain(|text| text.as_deref() != Ok(""));
    if texts.len() > FILES_MAX {
        let why = say!(lang,
            zh: "这里的文件超过{FILES_MAX}个。如果这是全班的文件夹，请直接写它的路径。",
            en: "There are more than {FILES_MAX} files here. If this folder has the whole class, grade it by itself.");
        return Submission { who, student, answer: Err(Grade::Unread(why)) };
    }
    Submission { who, student, answer: answer::find(&texts, start, lang) }
}
