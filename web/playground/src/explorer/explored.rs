//! What the explorer's worker answers: the fields of `Explored` in web/npm/types/explore.d.ts that the page shows.

use fencelab::{
    explore::{Answer, Problem, Reason},
    wording::Lang,
};
use serde::Deserialize;

/// A text in both languages.
#[derive(Clone, PartialEq, Debug, Deserialize)]
pub struct Sentence {
    zh: String,
    en: String,
}

impl Sentence {
    pub fn in_lang(&self, lang: Lang) -> &str {
        match lang {
            Lang::Zh => &self.zh,
            Lang::En => &self.en,
        }
    }
}

#[derive(PartialEq, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Explored {
    pub answer: Answer,
    reason: Option<Reason>,
    pub sentence: Sentence,
    pub short_sentence: Sentence,
    pub broken: Vec<Finding>,
    pub harm: Vec<Finding>,
    pub possible: Vec<Finding>,
    pub near: Option<Change>,
    pub fix: Option<Change>,
    pub from_read: Option<Change>,
    pub program: Option<Change>,
    pub assumed: Vec<Sentence>,
    pub faults: Sentence,
    pub policies: Vec<PolicyRow>,
    /// Whether `policies` were asked for. Without a store, there are none all the same.
    #[serde(skip)]
    pub has_table: bool,
}

/// An order in which something goes wrong.
#[derive(PartialEq, Deserialize)]
pub struct Finding {
    problem: String,
    pub name: Sentence,
    pub text: String,
}

impl Finding {
    pub fn is_missed_goal(&self) -> bool {
        self.problem == "goal"
    }
}

/// Another text, and how it differs.
#[derive(Clone, PartialEq, Deserialize)]
pub struct Change {
    pub text: String,
    pub sentence: Sentence,
}

/// What can go wrong under one policy.
#[derive(PartialEq, Deserialize)]
pub struct PolicyRow {
    pub store: String,
    pub policy: String,
    pub name: Sentence,
    pub text: String,
    pub fits: bool,
    pub answer: Answer,
    pub broken: Vec<Finding>,
}

impl Explored {
    /// The order that answers the question. Where clients only wait, that's the answer.
    pub fn first_example(&self) -> Option<&Finding> {
        let waiting = match self.reason {
            Some(Reason::Deadlock) => Problem::Deadlock,
            Some(Reason::Starved) => Problem::Starved,
            _ => return self.broken.first(),
        };
        self.harm.iter().find(|finding| finding.problem == waiting.as_text())
    }

    /// How its sentence looks (web/styles/explore.css).
    pub fn look(&self) -> &'static str {
        match self.reason {
            None | Some(Reason::NoLateWrite) => self.answer.as_text(),
            Some(_) => "unproved",
        }
    }
}
