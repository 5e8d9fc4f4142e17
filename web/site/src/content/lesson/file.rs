//! A lesson's `lesson.toml` and `former.toml`, as they're written.

use crate::content::{
    connections::ConnectionsFile,
    figure::Figure,
    questions::{PredictFile, QuizFile},
    sql::SqlFile,
};
use fencelab_lesson::{Words, question::interview::Interview};
use serde::Deserialize;
use std::collections::BTreeMap;

/// A card with something to remember.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Card {
    pub id: String,
    pub front: Words,
    pub back: Words,
}

/// The source of a fact.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Source {
    pub url: String,
    pub name: String,
}

/// When a quiz gives its feedback, if not after each answer.
#[derive(Deserialize, PartialEq)]
#[serde(rename_all = "kebab-case")]
pub enum Feedback {
    End,
}

/// The contents of `lesson.toml`.
#[derive(Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct File {
    pub id: Option<String>,
    pub title: Option<Words>,
    pub description: Option<Words>,
    #[serde(default)]
    pub search: Words,
    #[serde(default)]
    pub minutes: u32,
    pub feedback: Option<Feedback>,
    pub follows: Option<String>,
    #[serde(default)]
    pub timelines: BTreeMap<String, String>,
    #[serde(default)]
    pub figures: BTreeMap<String, Figure>,
    /// The `names` of all its figures.
    #[serde(default)]
    pub names: BTreeMap<String, Words>,
    #[serde(default)]
    pub predict: Vec<PredictFile>,
    #[serde(default)]
    pub quiz: Vec<QuizFile>,
    #[serde(default)]
    pub former_levels: Vec<String>,
    #[serde(default)]
    pub former_stars: Vec<String>,
    #[serde(default)]
    pub former_predictions: Vec<String>,
    #[serde(default)]
    pub former_sections: Vec<String>,
    #[serde(default)]
    pub belief_figures: BTreeMap<String, String>,
    pub interview: Option<Interview<Words>>,
    #[serde(default)]
    pub cards: Vec<Card>,
    #[serde(default)]
    pub sql: Vec<SqlFile>,
    #[serde(default)]
    pub connections: BTreeMap<String, ConnectionsFile>,
    #[serde(default)]
    pub source: Vec<Source>,
}

/// The contents of `former.toml`: what a lesson no longer shows, and keeps for old links, embeds and attempts.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct FormerFile {
    former_levels: Vec<String>,
    former_stars: Vec<String>,
    former_predictions: Vec<String>,
    former_sections: Vec<String>,
    predict: Vec<PredictFile>,
    quiz: Vec<QuizFile>,
}

impl File {
    pub fn add_former(&mut self, former: FormerFile) {
        self.former_levels.extend(former.former_levels);
        self.former_stars.extend(former.former_stars);
        self.former_predictions.extend(former.former_predictions);
        self.former_sections.extend(former.former_sections);
        self.predict.extend(former.predict);
        for quiz in former.quiz {
            quiz.add_to(&mut self.quiz);
        }
    }
}
