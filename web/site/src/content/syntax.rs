//! The syntax reference: what can stand in a timeline or a program, by topic.

use crate::{content::files::Root, problem::Problem};
use fencelab::explore::Answer;
use fencelab_lesson::Words;
use serde::Deserialize;
use std::path::Path;

/// The contents of `syntax.toml`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct File {
    topics: Vec<Topic>,
}

/// One section of the page.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Topic {
    pub id: String,
    pub title: Words,
    pub lead: Words,
    pub example: Option<Example>,
    /// A text in which each row can stand for `{}`. Only the check reads it.
    pub within: String,
    /// Pieces of text, and what they mean.
    pub rows: Vec<(String, Words)>,
}

/// A whole timeline or program.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Example {
    pub text: String,
    pub note: Words,
    /// The explorer's answer.
    pub answer: Answer,
}

impl Topic {
    /// The id of its example on the lab's shelf.
    pub fn on_shelf(&self) -> String {
        format!("syntax/{}", self.id)
    }

    /// All that it says in each language.
    pub fn words(&self) -> impl Iterator<Item = &Words> {
        let rows = self.rows.iter().map(|(_, meaning)| meaning);
        rows.chain([&self.title, &self.lead]).chain(self.example.iter().map(|it| &it.note))
    }
}

/// The reference of these lessons. It may be empty.
pub fn read(lessons: &Path, root: &Root) -> Result<Vec<Topic>, Problem> {
    Ok(root.optional::<File>(&lessons.join("lab/syntax.toml"))?.map_or(Vec::new(), |it| it.topics))
}
