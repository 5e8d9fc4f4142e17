//! The cases of the lab's question "What happened to you?": incidents that become a program with
//! the reader's numbers.

mod v1;

use crate::{content::files::Root, problem::Problem};
use fencelab::{
    explore::{Answer, Options},
    wording::Lang,
};
use fencelab_lesson::Words;
use fencelab_playground::cases::{
    renamed,
    template::{self, Values},
};
use serde::Deserialize;
use std::{collections::BTreeMap, path::Path};

/// One incident.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Case {
    /// The id that links to it use.
    pub id: String,
    pub title: Words,
    pub note: Words,
    /// What happened, and then the attempts to fix it.
    pub designs: Vec<Design>,
    pub numbers: Vec<Number>,
    /// What the Chinese lab calls the names in its programs.
    #[serde(default)]
    zh_names: BTreeMap<String, String>,
    /// It comes from a file of version 1: its designs are timelines, and claim no answer.
    #[serde(skip)]
    pub is_timeline: bool,
}

/// One program of a case.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Design {
    /// What its button says.
    pub label: Words,
    pub note: Words,
    /// `{lease}` stands for a number, and `{lease+1s}` for one that is 1 higher.
    program: String,
    /// The same fix as an SQL script, which has to be safe under the same assumptions.
    pub sql: Option<String>,
    /// Long pauses are left out, where they would hide what the case is about.
    #[serde(default)]
    short_pauses: bool,
    /// Where one fault may happen.
    fault: Option<Fault>,
    /// The explorer's answer with the default numbers.
    pub answer: Answer,
    /// Words that its counterexample has to contain, so that it shows this incident and no other.
    pub shows: Option<String>,
    /// Numbers with which the answer is another.
    #[serde(default)]
    pub others: Vec<Other>,
}

#[derive(Clone, Copy, PartialEq, Deserialize)]
#[serde(rename_all = "lowercase")]
enum Fault {
    Clients,
    Anywhere,
}

/// A number that the reader can change.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Number {
    /// What the programs call it.
    pub name: String,
    pub label: Words,
    /// Left out for an amount.
    pub unit: Option<Unit>,
    pub default: f64,
    /// The lowest and the highest value.
    pub range: [f64; 2],
}

#[derive(Clone, Copy, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Unit {
    S,
    Items,
}

/// Some numbers, and the answer with them. The others have their defaults.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Other {
    pub numbers: Numbers,
    pub answer: Answer,
}

/// Numbers by name.
pub type Numbers = BTreeMap<String, f64>;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct File {
    cases: Vec<Case>,
}

/// The cases of these lessons, if they have any.
pub fn read(lessons: &Path, root: &Root) -> Result<Vec<Case>, Problem> {
    let path = lessons.join("lab/cases.toml");
    if !root.has(&path) {
        return Ok(Vec::new());
    }
    match root.data::<v1::File>(&path) {
        Ok(file) => Ok(file.cases.into_iter().map(Case::from).collect()),
        Err(_) => Ok(root.data::<File>(&path)?.cases),
    }
}

impl Case {
    /// A design's program with a title, which tells apart designs that have the same program.
    pub fn template(&self, design: &Design, lang: Lang) -> String {
        let [title, label] = [&self.title, &design.label].map(|words| words.in_lang(lang));
        let program = match lang {
            Lang::Zh => renamed(&design.program, &self.zh_names.clone().into_iter().collect()),
            Lang::En => design.program.clone(),
        };
        format!("# {title} · {label}\n{program}")
    }

    /// A program with these numbers, and the defaults of all others.
    pub fn text(&self, design: &Design, numbers: &Numbers) -> String {
        self.filled(&design.program, numbers)
    }

    /// A template with these numbers, and the defaults of all others.
    pub fn filled(&self, template: &str, numbers: &Numbers) -> String {
        let value = |it: &Number| (it.name.clone(), *numbers.get(&it.name).unwrap_or(&it.default));
        let numbers = self.numbers.iter().map(value).collect();
        template::filled(template, &Values { numbers, rule: None })
    }
}

impl Design {
    /// What the explorer assumes.
    pub fn options(&self) -> Options {
        Options {
            short_pauses: self.short_pauses,
            faults: self.fault.is_some().into(),
            only_clients_fail: self.fault == Some(Fault::Clients),
            ..Options::default()
        }
    }
}

impl Number {
    pub fn is_time(&self) -> bool {
        matches!(self.unit, Some(Unit::S))
    }
}
