//! Finds the question that homework is graded against, by the path of its lesson and its id.

use crate::{
    content::{
        book::Author,
        files::{Root, unreadable},
        layout::{self, is_lesson},
        lesson_reader,
    },
    problem::Problem,
};
use fencelab_lesson::{
    bilingual,
    question::{Change, Kind},
};
use std::path::Path;

/// The `break`, `fix` or `place` question at `LESSON/ID`, or the only one of `LESSON`. `None` if the path is no such
/// thing, but may be a file.
#[must_use]
pub fn exercise(path: &Path) -> Option<Result<Change, Problem>> {
    let parent = path.parent().filter(|it| *it != Path::new("")).unwrap_or(Path::new("."));
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    match () {
        () if is_lesson(path) => Some(find(path, None)),
        () if is_lesson(parent) && name == "lesson.toml" => Some(find(parent, None)),
        () if is_lesson(parent) && !path.is_file() && !name.contains('.') => {
            Some(find(parent, Some(&name)))
        }
        () if path.is_dir() => Some(Err(Problem::new(bilingual!(
            zh: "这个文件夹不是一课：请写一道题，例如my-lessons/02-timeline/题目id，或者一个.tl文件",
            en: "this folder is no lesson: name a question, such as my-lessons/02-timeline/ID, or a .tl file",
        ))
        .at(path.display()))),
        () => None,
    }
}

fn find(folder: &Path, id: Option<&str>) -> Result<Change, Problem> {
    let real = folder.canonicalize().map_err(|error| unreadable(folder, &error))?;
    let lessons = real.parent().unwrap_or(&real);
    let root = match Author::of(lessons) {
        Author::Project => Root::new(lessons.join(".."))?,
        Author::Anybody => Root::new(lessons.to_owned())?.borrowing(),
    };
    let langs = layout::langs(std::slice::from_ref(&real));
    if langs.is_empty() {
        return Err(layout::no_prose(folder, None, &root));
    }
    let lesson = lesson_reader::read(real.clone(), &root, &langs)?;
    let mut all = Vec::new();
    for question in lesson.items() {
        if let Kind::Change(change) = &question.kind {
            all.push((question.id.as_str(), change));
        }
    }
    let mut named = all.iter().filter(|(own, _)| id.is_none_or(|id| *own == id));
    if let (Some((_, change)), None) = (named.next(), named.next()) {
        return Ok((*change).clone());
    }
    let paths = all.iter().map(|(id, _)| format!("\n  {}", folder.join(id).display()));
    let problem = match paths.collect::<String>() {
        paths if paths.is_empty() => Problem::new(bilingual!(
            zh: "这一课没有break、fix或place题，只有这三种题能评分",
            en: "this lesson has no question of kind break, fix or place, and only those can be graded",
        )),
        paths => Problem::new(bilingual!(
            zh: "请从这一课的break、fix、place题里选一道：{paths}",
            en: "name one of this lesson's break, fix and place questions:{paths}",
        )),
    };
    Err(problem.at(folder.display()))
}
