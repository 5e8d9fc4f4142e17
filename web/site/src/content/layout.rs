//! Finds the lessons in a folder and their languages, and points out files that would be left out unnoticed.

use crate::{
    content::files::{Root, misspelled, name_of},
    problem::Problem,
};
use fencelab::wording::Lang;
use fencelab_lesson::bilingual;
use std::path::{Path, PathBuf};

/// How the folder of a self-test begins, in place of a number.
pub const SELF_TEST: &str = "self-test";

/// The file with the prose in a language.
pub fn prose(folder: &Path, lang: Lang) -> PathBuf {
    folder.join(format!("{}.md", lang.as_tag()))
}

/// Whether a folder is a lesson: it has prose or a `lesson.toml`.
#[must_use]
pub fn is_lesson(folder: &Path) -> bool {
    let has_prose = Lang::ALL.iter().any(|lang| prose(folder, *lang).is_file());
    has_prose || folder.join("lesson.toml").is_file()
}

/// Whether a folder is a lesson, and has more to show for it than an `en.md`, which any translated text may have.
#[must_use]
pub fn is_meant_as_lesson(folder: &Path) -> bool {
    let name = name_of(folder);
    let has_lesson_name =
        name.starts_with(|first: char| first.is_ascii_digit()) || name.starts_with(SELF_TEST);
    has_lesson_name && is_lesson(folder) || folder.join("lesson.toml").is_file()
}

/// The folder of every lesson below a folder, in their order. There may be none.
pub fn folders(folder: &Path, root: &Root) -> Result<Vec<PathBuf>, Problem> {
    let mut folders = root.list(folder)?;
    // Otherwise the file wouldn't be read, and nothing would say so.
    let files = folders.iter().map(|path| path.join("lesson.toml"));
    if let Some(problem) = files.filter(|file| !file.is_file()).find_map(|file| misspelled(&file)) {
        return Err(problem);
    }
    folders.retain(|path| is_lesson(path));
    Ok(folders)
}

/// Warns of each folder that has a number and Markdown, but isn't a lesson, since that file has another name.
pub fn left_out(folder: &Path, root: &Root) -> Vec<Problem> {
    let mut problems = Vec::new();
    for path in root.list(folder).unwrap_or_default() {
        if is_lesson(&path) || !name_of(&path).starts_with(|first: char| first.is_ascii_digit()) {
            continue;
        }
        let mut files = root.list(&path).unwrap_or_default().into_iter();
        if let Some(file) = files.find(|file| name_of(file).to_lowercase().contains(".md")) {
            let problem = Problem::warning(bilingual!(
                zh: "不会读取这个文件：课的正文要写在zh.md里，英文的写在en.md里",
                en: "this file isn't read: a lesson's text has to be in a file called exactly `en.md`, or `zh.md`",
            ));
            problems.push(problem.at(file.display()));
        }
    }
    problems
}

/// Why a folder has no lessons.
pub fn no_lessons(folder: &Path, root: &Root) -> Problem {
    if let Some(problem) = left_out(folder, root).into_iter().next() {
        return problem.warning_if(false);
    }
    let message = if is_lesson(folder) {
        bilingual!(
            zh: "这是一课，请写它所在的文件夹",
            en: "this is one lesson: name the folder that it is in",
        )
    } else {
        bilingual!(
            zh: "这里没有带zh.md或en.md的文件夹：用fencelab new新建一个",
            en: "no folder with an en.md or a zh.md here: `fencelab new` makes one",
        )
    };
    Problem::new(message).at(folder.display())
}

/// The languages in which these folders have prose.
pub fn langs(folders: &[PathBuf]) -> Vec<Lang> {
    let is_there = |lang: &Lang| folders.iter().any(|folder| prose(folder, *lang).is_file());
    Lang::ALL.into_iter().filter(is_there).collect()
}

/// Why a lesson's folder lacks the prose in a language, or in any.
pub fn no_prose(folder: &Path, lang: Option<Lang>, root: &Root) -> Problem {
    let stray = strays(folder, root).into_iter().next().map(|it| it.warning_if(false));
    stray.unwrap_or_else(|| match lang {
        Some(lang) => Problem::new(bilingual!(
            zh: "缺少这个文件：别的课有的语言，每一课都要有",
            en: "this file is missing: each lesson needs the languages that others have",
        ))
        .at(prose(folder, lang).display()),
        None => Problem::new(bilingual!(
            zh: "没有正文：写在zh.md里，英文的写在en.md里",
            en: "there is no prose: write it in en.md, or in zh.md",
        ))
        .at(folder.display()),
    })
}

/// Warns about each file that's named like prose, but isn't read: `EN.md`, `en.md.txt`, `zh-CN.md`, `fr.md`.
pub fn strays(folder: &Path, root: &Root) -> Vec<Problem> {
    let stray = |file: PathBuf| {
        let name = name_of(&file);
        let small = name.to_lowercase();
        let (stem, ending) = small.split_once('.')?;
        let tag = stem.split(['-', '_']).next()?;
        let is_prose = ["md", "md.txt", "md.md", "markdown"].contains(&ending);
        let is_language = tag.len() == 2
            && tag.chars().all(|it| it.is_ascii_lowercase())
            && stem.len() <= "zh-hans".len();
        let problem = match tag {
            _ if !is_prose || !is_language || ["en.md", "zh.md"].contains(&&*name) => return None,
            "en" | "zh" | "cn" => {
                let right = if tag == "en" { "en.md" } else { "zh.md" };
                Problem::warning(bilingual!(
                    zh: "正文的文件名必须正好是{right}：请改名",
                    en: "the prose has to be in a file called exactly `{right}`: rename this one",
                ))
            }
            _ => Problem::warning(bilingual!(
                zh: "不会读取这个文件：界面只有中文和英文，正文要写在zh.md或en.md里，里面用什么语言都可以",
                en: "this file isn't read: the interface is in English and Chinese, so the prose is in en.md or zh.md. \
                 You can write in any language there",
            )),
        };
        Some(problem.at(file.display()))
    };
    root.list(folder).unwrap_or_default().into_iter().filter_map(stray).collect()
}
