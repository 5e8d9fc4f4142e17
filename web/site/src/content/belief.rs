//! The beliefs that wrong options state: `misconceptions.toml`.

use crate::{
    content::{files::Root, lesson::Lesson},
    problem::Problem,
};
use fencelab_lesson::{Words, record::pick_id};
use serde::Deserialize;
use std::path::{Path, PathBuf};

pub const FILE: &str = "misconceptions.toml";

/// A misconception.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Belief {
    pub id: String,
    /// What its questions are about, in words that blame nobody.
    pub topic: Option<Words>,
    pub belief: Words,
    /// Why it's wrong, in a sentence.
    pub answer: Option<Words>,
    /// What to do instead, in a sentence.
    pub fix: Option<Words>,
    /// Options that state it without naming it themselves, as `question/option`.
    #[serde(default)]
    pub stated_by: Vec<String>,
    /// The lesson that it counts under.
    pub lesson: String,
    /// The section that explains it, below the root of a language.
    pub explained_in: Option<String>,
    /// The figure in which it fails, as `PAGE/NAME`.
    pub figure: Option<String>,
    /// A timeline that refutes it, relative to the book's root. It's shown if there's no `figure`.
    pub timeline: Option<PathBuf>,
    /// Whether only readers who have its card still get its questions.
    #[serde(default)]
    pub retired: bool,
}

impl Belief {
    /// Where to read about it, below the root of a language.
    pub fn address(&self) -> String {
        let Some(section) = &self.explained_in else { return format!("{}/", self.lesson) };
        let (page, anchor) = section.split_at(section.find('#').unwrap_or(section.len()));
        let page = page.trim_start_matches("../").trim_matches('/');
        format!("{}/{anchor}", if page.is_empty() { &self.lesson } else { page })
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct BeliefsFile {
    misconception: Vec<Belief>,
}

/// The beliefs of these lessons. There may be none.
pub fn read(lessons: &Path, root: &Root) -> Result<Vec<Belief>, Problem> {
    let file = root.optional::<BeliefsFile>(&lessons.join(FILE))?;
    let mut beliefs = file.map_or(Vec::new(), |file| file.misconception);
    for belief in &mut beliefs {
        if let Some(name) = belief.figure.as_mut().filter(|name| !name.contains('/')) {
            *name = format!("{}/{name}", belief.lesson);
        }
    }
    Ok(beliefs)
}

/// Names each belief on the options in its `stated_by`.
pub fn label_options(beliefs: &[Belief], lessons: &mut [Lesson]) {
    for item in lessons.iter_mut().flat_map(Lesson::items_mut) {
        let id = item.id.clone();
        for choice in item.choices_mut().into_iter().filter(|choice| choice.belief.is_none()) {
            let option = pick_id(&id, &choice.id);
            let stated = beliefs.iter().find(|belief| belief.stated_by.contains(&option));
            choice.belief = stated.map(|belief| belief.id.clone());
        }
    }
}
