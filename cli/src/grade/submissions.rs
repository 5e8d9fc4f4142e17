//! Without a roster: tells from the names of files and rows whose they are. The order is stable.

use super::{
    argument::{self, Argument, Context},
    class::{self, Folder},
    list,
    student::{self, HandedIn, Student},
    work::{Origin, Work},
};
use std::path::PathBuf;

/// What each student has handed in.
///
/// # Errors
/// For a path that isn't there, a zip that can't be read, or a class without students.
pub fn collect(paths: &[PathBuf], context: Context) -> Result<Vec<HandedIn>, String> {
    let has_several = paths.len() > 1;
    let names: Vec<String> = paths.iter().map(|path| argument::name(path)).collect();
    let students = student::of_class(&names.iter().map(String::as_str).collect::<Vec<_>>());
    let mut all: Vec<HandedIn> = Vec::new();
    // The argument of each row that has one to itself, and its place in `all`.
    let mut singles: Vec<(usize, usize)> = Vec::new();
    for (place, (path, student)) in paths.iter().zip(&students).enumerate() {
        let who = path.to_string_lossy().into_owned();
        // With `*` in a shell, each argument is a student's.
        let is_student = has_several && student.is_numbered();
        let argument = argument::read(path, place + 1, is_student, context)?;
        match whose(argument, &names[place], is_student, !path.is_dir(), context) {
            Whose::Link(link) => {
                all.push(HandedIn::new(link.place.clone(), Student::default(), vec![link]));
            }
            Whose::Student(works) => {
                let earlier = singles.iter().find(|(other, _)| {
                    let is_beside = paths[*other].parent() == path.parent();
                    let other = (&*names[*other], &students[*other]);
                    is_student && is_beside && student::is_same((&names[place], student), other)
                });
                if let Some((_, row)) = earlier {
                    all[*row].works.extend(works);
                } else {
                    singles.push((place, all.len()));
                    all.push(HandedIn::new(who, student.clone(), works));
                }
            }
            Whose::Class(class, _) if class.is_empty() => {
                if !has_several {
                    return Err(argument::no_submissions(path, context.lang));
                }
                all.push(HandedIn::new(who, student.clone(), Vec::new()));
            }
            Whose::Class(class, separator) => {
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
    Ok(all)
}

/// Whose work an argument is.
enum Whose {
    Link(Work),
    Student(Vec<Work>),
    /// With what stands between the argument and a student in `who`.
    Class(Vec<HandedIn>, &'static str),
}

/// `is_student` says that the argument's name looks like a student's.
fn whose(
    argument: Argument,
    name: &str,
    is_student: bool,
    is_zip: bool,
    context: Context,
) -> Whose {
    match argument {
        Argument::Single(work) if matches!(work.origin, Origin::Link) => Whose::Link(work),
        Argument::Single(work) => Whose::Student(vec![work]),
        Argument::List(responses) => Whose::Class(list::by_student(responses), ": "),
        Argument::Files(uploads) => {
            if !is_student || (Folder { name, uploads: &uploads, depth: 0 }).is_download(context) {
                return Whose::Class(class::students(uploads, is_zip, context), "/");
            }
            Whose::Student(uploads.into_iter().map(|upload| Work::of_file(upload, false)).collect())
        }
    }
}
