//! "What happened to you?": a case is a few programs, one for the accident and one for each fix, with the reader's
//! numbers in them. The lab recognises a case from its text.

pub mod template;
mod view;

pub use super::names::renamed;
pub(super) use view::view;

use super::{
    action::Action,
    context::Context,
    names::{self, Renames},
};
use crate::explorer::Start;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use template::Values;
use yew::prelude::*;

/// One incident, in the page's language.
#[derive(PartialEq, Serialize, Deserialize)]
pub struct Case {
    /// What happened.
    pub title: String,
    /// The accident, and then the attempts to fix it.
    pub designs: Vec<Design>,
    /// What the reader can change.
    pub numbers: Vec<CaseNumber>,
}

impl Case {
    fn defaults(&self) -> BTreeMap<String, f64> {
        self.numbers.iter().map(|number| (number.name.clone(), number.default)).collect()
    }
}

/// One program of a case.
#[derive(PartialEq, Serialize, Deserialize)]
pub struct Design {
    /// What its button says.
    pub label: String,
    /// What it does, in a sentence or two.
    pub note: String,
    /// The program, as [`template::filled`] takes it. Its first line is a comment that no other design has.
    pub template: String,
    /// What the explorer assumes.
    pub start: Start,
    /// The same fix as an SQL script, which is a template too.
    pub sql: Option<String>,
}

/// A number that the reader can change.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct CaseNumber {
    /// What the templates call it.
    pub name: String,
    /// What the reader sees.
    pub label: String,
    /// May be empty.
    pub unit: String,
    /// Its value at first.
    pub default: f64,
    /// The lowest and the highest value.
    pub range: [f64; 2],
    /// Whether it can't have a fraction.
    pub is_whole: bool,
}

/// The design that a text began as.
pub(super) struct Recognised<'a> {
    pub case: &'a Case,
    pub design: &'a Design,
    /// The reader's text, with the design's names put back.
    pub unrenamed: String,
    /// Its numbers, unless the reader has changed more than those and the names.
    pub values: Option<Values>,
    /// The reader's own names.
    pub renames: Renames,
}

pub(super) fn recognise<'a>(cases: &'a [Case], text: &str) -> Option<Recognised<'a>> {
    let first_line = text.lines().next()?;
    cases.iter().find_map(|case| {
        let design = case
            .designs
            .iter()
            .find(|design| design.template.lines().next() == Some(first_line))?;
        // This runs at each render, and finding the reader's names takes three parses.
        if let Some(values) = template::values_in(text, &design.template) {
            let (unrenamed, renames) = (text.to_owned(), Renames::new());
            return Some(Recognised { case, design, unrenamed, values: Some(values), renames });
        }
        let defaults = Values { numbers: case.defaults(), rule: None };
        let renames = names::renames(&template::filled(&design.template, &defaults), text);
        let unrenamed = renamed(text, &names::reversed(&renames));
        let values = template::values_in(&unrenamed, &design.template);
        Some(Recognised { case, design, unrenamed, values, renames })
    })
}

/// A case is a question about every order, so each of its designs gets that answer at once.
#[hook]
pub(super) fn use_answer(case: Option<&Recognised<'_>>, context: &Context) {
    let context = context.clone();
    let design = case.map(|case| case.design.template.clone());
    use_effect_with(design, move |design| {
        if design.is_some() {
            context.tell(Action::Explore(true));
        }
    });
}
