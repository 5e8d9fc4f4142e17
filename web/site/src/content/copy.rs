//! A copy of one of this project's lessons, or of its class, for an author to adapt.

mod settings;

use crate::{
    content::{
        course,
        files::{Root, name_of},
        layout,
        layout::SELF_TEST,
        level,
        link::{self, Target},
        prose::Prose,
        toml_file,
    },
    problem::Problem,
};
use fencelab::wording::Lang;
use fencelab_lesson::{Words, bilingual, level::LevelFile};
use serde::Deserialize;
use std::{
    collections::BTreeMap,
    ops::Range,
    path::{Path, PathBuf},
};
use toml::{
    Spanned,
    de::{DeTable, DeValue},
};

/// The files of a copied lesson.
#[non_exhaustive]
pub struct LessonCopy {
    /// The lesson's folder, in the folder of lessons.
    pub id: &'static str,
    /// Its languages.
    pub langs: Vec<Lang>,
    /// Each text by its path in the folder of lessons.
    pub files: BTreeMap<PathBuf, String>,
}

/// The folder of the class, and the names by which an author can ask for it.
const CLASS: &str = "teach/class";
const CLASS_NAMES: [&str; 2] = ["teach", "class"];
/// The templates of the tests that the class hands out.
const VARIANTS: &str = "teach/variants.toml";

const LICENSE: &str = "https://creativecommons.org/licenses/by/4.0/";

#[derive(Deserialize)]
struct Titled {
    title: Words,
}

/// Copies the lesson with this name or number, for the folder of lessons `to`. It has the languages of the lessons
/// there; if there are none, `lang` or both. `teach` is the class, which comes with its tests and with the lessons
/// whose figures it shows.
///
/// # Errors
/// When there's no such lesson, or `to` can't be read.
pub fn copy_lesson(name: &str, to: &Path, lang: Option<Lang>) -> Result<LessonCopy, Problem> {
    let id = find(name)?;
    let (others, levels) = match to.is_dir().then(|| Root::new(to.to_owned())).transpose()? {
        Some(root) => (layout::folders(to, &root)?, root.list(&to.join("levels"))?),
        None => (Vec::new(), Vec::new()),
    };
    let langs = match (layout::langs(&others), lang) {
        (theirs, _) if !theirs.is_empty() => theirs,
        (_, Some(lang)) => vec![lang],
        (_, None) => Lang::ALL.to_vec(),
    };
    let mut present: Vec<String> = others.iter().map(|folder| name_of(folder)).collect();
    let mut wanted = vec![id];
    let mut files = BTreeMap::new();
    if id == CLASS {
        no_other_class(to)?;
        let needed = lessons_of_class(&langs)?.into_iter();
        wanted.extend(needed.filter(|lesson| !present.iter().any(|own| own == lesson)));
        present.push("teach".to_owned());
        let variants = Root::course().text(&Path::new("lessons").join(VARIANTS))?;
        files.insert(PathBuf::from(VARIANTS), adapted(&variants, &langs));
    }
    present.extend(wanted.iter().map(|&lesson| lesson.to_owned()));
    let destination = Destination { langs, lessons: present, levels };
    for lesson in wanted {
        copy_data(lesson, &destination.langs, &mut files)?;
        copy_prose(lesson, &destination, &mut files)?;
    }
    Ok(LessonCopy { id, langs: destination.langs, files })
}

/// What the author's folder has, once the copy is there.
struct Destination {
    langs: Vec<Lang>,
    /// The names of its lessons, and `teach` if it has a class.
    lessons: Vec<String>,
    /// The files of its own levels.
    levels: Vec<PathBuf>,
}

/// A site has one class, so a second one would hide the author's.
fn no_other_class(to: &Path) -> Result<(), Problem> {
    let teach = to.join("teach");
    if !teach.is_dir() {
        return Ok(());
    }
    let Some(class) = layout::folders(&teach, &Root::new(to.to_owned())?)?.pop() else {
        return Ok(());
    };
    let problem = Problem::new(bilingual!(
        zh: "这里已经有一节课了，请换一个文件夹",
        en: "there is a class here already; choose another folder",
    ));
    Err(problem.at(class.display()))
}

/// The lessons that the class takes figures, predictions or numbers from.
fn lessons_of_class(langs: &[Lang]) -> Result<Vec<&'static str>, Problem> {
    let mut prose = String::new();
    for lang in langs.iter().copied() {
        prose += &Root::course().text(&layout::prose(&Path::new("lessons").join(CLASS), lang))?;
    }
    let mut lessons = course::lessons();
    lessons.retain(|lesson| prose.contains(&format!(" {lesson}/")));
    Ok(lessons)
}

/// Copies a lesson's `lesson.toml`, and the files that it names.
fn copy_data(
    id: &str,
    langs: &[Lang],
    files: &mut BTreeMap<PathBuf, String>,
) -> Result<(), Problem> {
    let (text, named) = settings::copy(id)?;
    files.insert(Path::new(id).join("lesson.toml"), adapted(&text, langs));
    files.extend(named.into_iter().map(|(name, text)| (Path::new(id).join(name), text)));
    Ok(())
}

/// Copies a lesson's prose, and the levels that it shows.
fn copy_prose(
    id: &str,
    to: &Destination,
    files: &mut BTreeMap<PathBuf, String>,
) -> Result<(), Problem> {
    let (course, from) = (Root::course(), Path::new("lessons").join(id));
    let Titled { title } = course.data(&from.join("lesson.toml"))?;
    for lang in to.langs.iter().copied() {
        let text = course.text(&layout::prose(&from, lang))?;
        let prose = Prose::parse(PathBuf::new(), &text, "", lang);
        for level in
            prose.shown("level").filter(|id| to.levels.iter().all(|own| level::id_of(own) != *id))
        {
            copy_level(level, &to.langs, files)?;
        }
        let text =
            without_dead_links(text, &prose, id, &to.lessons) + &credit(title.in_lang(lang), lang);
        files.insert(layout::prose(Path::new(id), lang), text);
    }
    Ok(())
}

fn find(name: &str) -> Result<&'static str, Problem> {
    let name = name_of(Path::new(name)).to_lowercase();
    if CLASS_NAMES.contains(&&*name) {
        return Ok(CLASS);
    }
    if name == SELF_TEST {
        return Ok(SELF_TEST);
    }
    let is_it = |id: &&str| {
        let (number, word) = id.split_once('-').unwrap_or_default();
        [*id, number, number.trim_start_matches('0'), word].contains(&&*name)
    };
    course::lessons().into_iter().find(is_it).ok_or_else(|| {
        let all = course::lessons().join(", ");
        Problem::new(bilingual!(
            zh: "没有“{name}”这一课，可用的是{all}，还有{SELF_TEST}（自测）和teach（一节带幻灯片的课）",
            en: "there is no lesson `{name}`; there are {all}, {SELF_TEST}, and teach for the class",
        ))
    })
}

fn copy_level(
    id: &str,
    langs: &[Lang],
    files: &mut BTreeMap<PathBuf, String>,
) -> Result<(), Problem> {
    let (course, to) = (Root::course(), Path::new("levels"));
    let Some(file) = level::in_course(id) else { return Ok(()) };
    if !level::is_challenge(&file, &course)? {
        for helper in course.data::<LevelFile>(&file)?.helpers() {
            files.insert(to.join(helper), course.text(&file.with_file_name(helper))?);
        }
    }
    let text = adapted(&course.text(&file)?, langs);
    // They name pages, chapters and misconceptions of the course.
    let ours = ["questions", "chapter", "misconception"];
    files.insert(to.join(name_of(&file)), toml_file::without_keys(&text, &ours));
    Ok(())
}

/// A TOML file with a credit in place of its first comment and, for one language, with only that.
fn adapted(text: &str, langs: &[Lang]) -> String {
    let mut text = text.to_owned();
    if let ([only], Ok(table)) = (langs, DeTable::parse(&text)) {
        let mut cuts = Vec::new();
        table.get_ref().values().for_each(|value| other_language(&text, value, *only, &mut cuts));
        cuts.sort_by_key(|cut| cut.start);
        for cut in cuts.into_iter().rev() {
            text.replace_range(cut, "");
        }
    }
    let rest: String =
        text.split_inclusive('\n').skip_while(|line| line.starts_with('#')).collect();
    format!("# Adapted from Fencelab, under CC BY 4.0: {LICENSE}\n{rest}")
}

/// Finds what to cut from a file, so that `{ zh = "…", en = "…" }`, or `code.zh` and `code.en`, become one text.
fn other_language(
    file: &str,
    value: &Spanned<DeValue<'_>>,
    lang: Lang,
    cuts: &mut Vec<Range<usize>>,
) {
    let table = match value.get_ref() {
        DeValue::Table(table) => table,
        DeValue::Array(values) => {
            return values.iter().for_each(|value| other_language(file, value, lang, cuts));
        }
        _ => return,
    };
    let Some(own) = table.get(lang.as_tag()) else {
        return table.values().for_each(|value| other_language(file, value, lang, cuts));
    };
    if file[value.span()].starts_with('{') {
        cuts.push(value.span().start..own.span().start);
        cuts.push(own.span().end..value.span().end);
        return;
    }
    for (key, text) in table {
        let Some(before_dot) = file[..key.span().start].strip_suffix('.') else { continue };
        if key.get_ref() == lang.as_tag() {
            cuts.push(before_dot.len()..key.span().end);
        } else {
            cuts.push(before_dot.rfind('\n').unwrap_or(0)..text.span().end);
        }
    }
}

/// Leaves only the text of links to pages of the course, except for these lessons.
fn without_dead_links(mut text: String, prose: &Prose, id: &str, lessons: &[String]) -> String {
    for (_, to) in prose.links().filter(|(_, to)| link::target(to) == Target::Relative) {
        let page = link::page(to, &format!("{id}/")).unwrap_or_default();
        let is_dead = course::has_page(&page) && !lessons.iter().any(|it| page == format!("{it}/"));
        let tail = format!("]({to})");
        let Some(end) = text.find(&tail).filter(|_| is_dead) else { continue };
        text.replace_range(end..end + tail.len(), "");
        if let Some(start) = text[..end].rfind('[') {
            text.remove(start);
        }
    }
    text
}

/// What the licence asks for: the source, the licence, and that it was changed.
fn credit(title: &str, lang: Lang) -> String {
    match lang {
        Lang::Zh => format!(
            "\n---\n\n本课改编自Fencelab的《{title}》，依[CC BY 4.0]({LICENSE})许可使用。\n"
        ),
        Lang::En => format!(
            "\n---\n\nAdapted from Fencelab's lesson “{title}”, under [CC BY 4.0]({LICENSE}).\n"
        ),
    }
}
