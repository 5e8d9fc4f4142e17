//! A copy of one of this project's lessons, for an author to adapt.

use crate::{
    content::{
        course,
        files::{Root, name_of},
        layout, level,
        link::{self, Target},
        prose::Prose,
    },
    problem::Problem,
};
use fencelab::wording::Lang;
use fencelab_lesson::{Words, level::LevelFile};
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
    /// The name of the lesson's folder.
    pub id: &'static str,
    /// Its languages.
    pub langs: Vec<Lang>,
    /// Each text by its path in the folder of lessons.
    pub files: BTreeMap<PathBuf, String>,
}

const LICENSE: &str = "https://creativecommons.org/licenses/by/4.0/";

#[derive(Deserialize)]
struct Titled {
    title: Words,
}

/// Copies the lesson with this name or number, for the folder of lessons `to`. It has the languages of the lessons
/// there; if there are none, `lang` or both.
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
    let (course, from) = (Root::course(), Path::new("lessons").join(id));
    let mut files = BTreeMap::new();
    for file in course.list(&from)?.iter().filter(|it| it.extension().is_some_and(|it| it == "tl"))
    {
        files.insert(Path::new(id).join(name_of(file)), course.text(file)?);
    }
    let mut data = adapted(&course.text(&from.join("lesson.toml"))?, &langs);
    // Files from elsewhere in the repository come along.
    while let Some(path) =
        data.split("= \"/").nth(1).and_then(|it| it.split('"').next()).map(str::to_owned)
    {
        let name = name_of(Path::new(&path));
        files.insert(Path::new(id).join(&name), course.text(Path::new(&path))?);
        data = data.replace(&format!("\"/{path}\""), &format!("\"{name}\""));
    }
    // Without its id, the folder can be renamed. No old link leads to a copy, so its sections can go.
    let data = data.replacen(&format!("id = \"{id}\"\n"), "", 1);
    let lines = data.split_inclusive('\n').filter(|line| !line.starts_with("former_sections"));
    files.insert(Path::new(id).join("lesson.toml"), lines.collect());
    let Titled { title } = course.data(&from.join("lesson.toml"))?;
    let present: Vec<String> = others.iter().map(|it| name_of(it)).chain([id.to_owned()]).collect();
    for lang in langs.iter().copied() {
        let text = course.text(&layout::prose(&from, lang))?;
        let prose = Prose::parse(PathBuf::new(), &text, "", lang);
        for level in
            prose.shown("level").filter(|id| levels.iter().all(|own| level::id_of(own) != *id))
        {
            copy_level(level, &langs, &mut files)?;
        }
        let text =
            without_dead_links(text, &prose, id, &present) + &credit(title.in_lang(lang), lang);
        files.insert(layout::prose(Path::new(id), lang), text);
    }
    Ok(LessonCopy { id, langs, files })
}

fn find(name: &str) -> Result<&'static str, Problem> {
    let name = name_of(Path::new(name)).to_lowercase();
    let is_it = |id: &&str| {
        let (number, word) = id.split_once('-').unwrap_or_default();
        [*id, number, number.trim_start_matches('0'), word].contains(&&*name)
    };
    course::lessons().into_iter().find(is_it).ok_or_else(|| {
        let all = course::lessons().join(", ");
        Problem::new(
            format!("there is no lesson `{name}`; there are {all}"),
            format!("没有“{name}”这一课，可用的是{all}"),
        )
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
    // They name pages and chapters of the course.
    let text = adapted(&course.text(&file)?, langs);
    let is_ours =
        |line: &str| ["questions = ", "chapter = "].iter().any(|key| line.starts_with(key));
    let lines = text.split_inclusive('\n').filter(|line| !is_ours(line));
    files.insert(to.join(name_of(&file)), lines.collect());
    Ok(())
}

/// A TOML file with a credit in place of its first comment and, for one language, with only that.
fn adapted(text: &str, langs: &[Lang]) -> String {
    let mut text = text.to_owned();
    if let ([only], Ok(table)) = (langs, DeTable::parse(&text)) {
        let mut found = Vec::new();
        table.get_ref().values().for_each(|value| texts(value, *only, &mut found));
        found.sort_by_key(|(both, _)| both.start);
        for (both, own) in found.into_iter().rev() {
            if text[both.clone()].starts_with('{') {
                let own = text[own].to_owned();
                text.replace_range(both, &own);
            }
        }
    }
    let rest: String =
        text.split_inclusive('\n').skip_while(|line| line.starts_with('#')).collect();
    format!("# Adapted from Fencelab, under CC BY 4.0: {LICENSE}\n{rest}")
}

/// Finds each `{ zh = "…", en = "…" }`, and the text in it that stays.
fn texts(value: &Spanned<DeValue<'_>>, lang: Lang, found: &mut Vec<(Range<usize>, Range<usize>)>) {
    match value.get_ref() {
        DeValue::Table(table) => match table.get(lang.as_tag()) {
            Some(own) => found.push((value.span(), own.span())),
            None => table.values().for_each(|value| texts(value, lang, found)),
        },
        DeValue::Array(values) => values.iter().for_each(|value| texts(value, lang, found)),
        _ => {}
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
