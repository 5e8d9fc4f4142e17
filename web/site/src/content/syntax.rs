//! The syntax reference: what can stand in a timeline or a program, by topic.

use fencelab_lesson::Words;
use serde::Deserialize;

/// The contents of `syntax.toml`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct File {
    pub topics: Vec<Topic>,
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
    pub answer: String,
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
