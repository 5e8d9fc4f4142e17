//! The lab's shelf: timelines to start from, each with a title and a sentence in both languages.

use crate::{
    content::{
        comments::only_sources,
        files::{Root, name_of},
        folder::timeline,
        lesson::Lesson,
        syntax::Topic,
    },
    problem::Problem,
};
use fencelab::{say, wording::Lang};
use fencelab_lesson::{Words, bilingual};
use serde::Deserialize;
use serde_json::{Map, Value};
use std::path::Path;

/// Everything on the shelf.
pub struct Shelf {
    /// The text that the lab starts with.
    pub start: Words,
    /// Its sections.
    pub sections: Vec<Section>,
}

/// Timelines of one kind.
pub struct Section {
    pub id: String,
    pub title: Words,
    pub note: Words,
    pub items: Vec<Item>,
}

/// One timeline.
pub struct Item {
    /// The id that links to it use: `truths/01-gap.bites`.
    pub id: String,
    pub title: Words,
    pub note: Words,
    /// Other words that people search for.
    pub search: Words,
    text: String,
}

/// The contents of `shelf.toml`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct File {
    start: String,
    /// Without it, both languages start with the same text.
    start_zh: Option<String>,
    sections: Vec<SectionFile>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct SectionFile {
    id: String,
    folder: String,
    title: Words,
    note: Words,
    items: Vec<ItemFile>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ItemFile {
    file: String,
    title: Words,
    note: Words,
}

/// The shelf of these lessons, if they have one.
pub fn read(lessons: &Path, root: &Root) -> Result<Option<Shelf>, Problem> {
    let path = lessons.join("lab/shelf.toml");
    let Some(file) = root.optional::<File>(&path)? else { return Ok(None) };
    let mut sections = Vec::new();
    for section in file.sections {
        is_complete(root, &section).map_err(|why| why.at(path.display()))?;
        sections.push(self::section(root, section)?);
    }
    let en = root.text(&root.join(&file.start))?;
    let zh = root.text(&root.join(file.start_zh.as_ref().unwrap_or(&file.start)))?;
    Ok(Some(Shelf { start: Words { zh, en }, sections }))
}

/// Checks that every timeline in the folder is on the shelf. A folder that's borrowed from the course isn't checked, since
/// it grows with each release.
fn is_complete(root: &Root, section: &SectionFile) -> Result<(), Problem> {
    let folder = root.join(&section.folder);
    if !folder.is_dir() {
        return Ok(());
    }
    for name in root.list(&folder)?.iter().map(|it| name_of(it)) {
        let file = format!("{}/{name}", section.folder);
        if name.ends_with(".tl") && !section.items.iter().any(|item| item.file == file) {
            return Err(Problem::new(bilingual!(
                zh: "没有列出{file}：请加上",
                en: "{file} is not on the shelf: add it",
            )));
        }
    }
    Ok(())
}

fn section(root: &Root, section: SectionFile) -> Result<Section, Problem> {
    let SectionFile { id, title, note, items, .. } = section;
    let items: Result<Vec<Item>, Problem> = items.into_iter().map(|it| item(root, it)).collect();
    Ok(Section { id, title, note, items: items? })
}

fn item(root: &Root, item: ItemFile) -> Result<Item, Problem> {
    let text = timeline(root, &root.join(&item.file))?;
    let id = item.file.trim_start_matches("tests/timelines/").trim_end_matches(".tl").to_owned();
    Ok(Item { id, title: item.title, note: item.note, search: Words::default(), text })
}

/// The timelines of the questions that people ask.
pub fn of_questions(questions: &[Lesson]) -> Section {
    let items = questions.iter().filter_map(|question| {
        let text = question.timelines.get("problem")?.clone();
        let (title, note) = (question.title.clone(), question.description.clone());
        let id = format!("questions/{}", question.id);
        Some(Item { id, title, note, search: question.search.clone(), text })
    });
    Section {
        id: "questions".to_owned(),
        title: bilingual!(zh: "常见问题", en: "Questions people ask"),
        note: bilingual!(zh: "每条时间线演示一个问题。", en: "Each timeline shows the problem."),
        items: items.collect(),
    }
}

/// The examples of the syntax reference.
pub fn of_syntax(topics: &[Topic]) -> Section {
    let items = topics.iter().filter_map(|topic| {
        let example = topic.example.as_ref()?;
        let (title, note, text) = (topic.title.clone(), example.note.clone(), example.text.clone());
        Some(Item { id: topic.on_shelf(), title, note, search: Words::default(), text })
    });
    Section {
        id: "syntax".to_owned(),
        title: bilingual!(zh: "语法示例", en: "Syntax by example"),
        note: bilingual!(
            zh: "语法参考里的时间线和程序。",
            en: "The timelines and programs of the syntax reference.",
        ),
        items: items.collect(),
    }
}

impl Item {
    /// The text that the editor opens. A title in the reader's language replaces the file's
    /// comments, except for sources.
    pub fn opened(&self, lang: Lang) -> String {
        format!("# {}\n{}", self.title.in_lang(lang), only_sources(&self.text))
    }
}

/// The text of an empty timeline: two clients with lanes to click.
pub fn blank(lang: Lang) -> String {
    let store = say!(lang, zh: "数据库", en: "Database");
    format!(
        "lock Redis  lease 10s  tokens from 1\nstore {store}  accepts any\nclient A\nclient B\n\n"
    )
}

/// The texts by id. `lab/shelf.json` is a released address, which other programs may read.
pub fn texts(shelf: &Shelf, lang: Lang) -> Value {
    let mut all = Map::new();
    all.insert("blank".to_owned(), blank(lang).into());
    for item in shelf.sections.iter().flat_map(|section| &section.items) {
        all.insert(item.id.clone(), item.opened(lang).into());
    }
    Value::Object(all)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn shelf() -> Shelf {
        let lessons = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../lessons");
        let root = Root::new(lessons.join("..")).expect("it is there");
        read(&lessons, &root).expect("it can be read").expect("there is one")
    }

    #[test]
    fn every_text_runs_as_its_file_does_and_names_its_source() {
        let shelf = shelf();
        let mut sources = 0;
        for item in shelf.sections.iter().flat_map(|section| &section.items) {
            let before = fencelab::run(&fencelab::timeline::parse(&item.text).timeline);
            for lang in Lang::ALL {
                let text = item.opened(lang);
                let after = fencelab::run(&fencelab::timeline::parse(&text).timeline);
                assert_eq!(after.outcome, before.outcome, "{text}");
                assert_eq!(after.events.len(), before.events.len(), "{text}");
                assert!(after.all_passed(), "{text}");
                sources += text.matches("# https://").count();
            }
        }
        assert!(sources >= 20, "incidents name their sources: {sources}");
    }

    #[test]
    fn nothing_of_the_three_folders_is_missing() {
        let count: usize = shelf().sections.iter().map(|section| section.items.len()).sum();
        assert!(count >= 75, "{count}");
    }
}
