//! What a page tells a figure.

use crate::{
    surface::viewport::WIDTH,
    ui::{props::language_tag, step_list::CaseStep},
};
use fencelab::{edit::drag::HandleKind, ids::StoreId, sim::EventId, wording::Lang};
use fencelab_diagram::{
    controls::{Fix, Setup},
    story::HandleId,
};
use serde::{Deserialize, Serialize};
use std::{ops::Not, rc::Rc};
use yew::prelude::*;

/// The properties of a figure.
#[derive(Clone, PartialEq, Properties, Serialize, Deserialize)]
#[serde(from = "FigureJson", into = "FigureJson")]
pub struct FigureProps {
    /// The language.
    pub lang: Lang,
    /// The id of the lesson.
    pub lesson: String,
    /// The name of the timeline within the lesson.
    pub name: String,
    /// The text of the timeline.
    pub text: String,
    /// What the author chose.
    pub setup: Rc<Setup>,
    /// The sentences for the steps in `setup`.
    pub steps: Vec<CaseStep>,
    /// The width of its place, in pixels.
    pub width: f64,
    /// The text that it had when the reader left it for the lab.
    pub now: Option<String>,
    /// Whether `now` is a story that the reader has edited.
    pub is_retold: bool,
    /// If it answers a guess that was just made: the first event that the question left open.
    pub deciding: Option<EventId>,
    /// Whether to render it without controls.
    pub still: bool,
}

impl FigureProps {
    /// A figure as a reader first sees it.
    #[must_use]
    pub fn new(lesson: &str, name: &str, text: &str, setup: Setup, lang: Lang) -> Self {
        Self {
            lang,
            lesson: lesson.to_owned(),
            name: name.to_owned(),
            text: text.to_owned(),
            setup: Rc::new(setup),
            steps: Vec::new(),
            width: WIDTH,
            now: None,
            is_retold: false,
            deciding: None,
            still: false,
        }
    }

    /// What a timeline with these names has, if it illustrates an answer. Below a guess, that includes the controls of
    /// the `guess`'s own figure.
    pub(crate) fn example_setup(names: &[(String, String)], guess: Option<&Self>) -> Setup {
        let setup = guess.map(|guess| Setup::clone(&guess.setup)).unwrap_or_default();
        Setup { names: names.to_vec(), is_example: true, ..setup }
    }

    /// Makes it a case with these steps, if there are any.
    #[must_use]
    pub fn with_steps(mut self, steps: Vec<CaseStep>) -> Self {
        let setup = Rc::make_mut(&mut self.setup);
        setup.steps = steps.iter().map(|step| EventId(step.event)).collect();
        setup.step_texts = steps.iter().map(|step| step.text.clone()).collect();
        Self { steps, ..self }
    }
}

/// A figure's data, as published pages have it. The page's script adds the fields that aren't written.
#[derive(Serialize, Deserialize)]
struct FigureJson {
    #[serde(deserialize_with = "language_tag")]
    lang: Lang,
    lesson: String,
    name: String,
    text: String,
    handle: Option<(HandleKind, u32)>,
    #[serde(default)]
    fallback: bool,
    store: Option<StoreId>,
    /// Policies, as a timeline spells them.
    accepts: Option<Vec<String>>,
    #[serde(default)]
    say: String,
    #[serde(default)]
    ask: String,
    #[serde(default)]
    names: Vec<(String, String)>,
    fix: Option<FixJson>,
    #[serde(default)]
    folded: bool,
    #[serde(default)]
    sentences: Vec<(String, String)>,
    #[serde(default, skip_serializing_if = "Not::not")]
    example: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    deciding: Option<u32>,
    #[serde(skip_serializing)]
    untold: Option<bool>,
    #[serde(skip_serializing)]
    width: Option<f64>,
    #[serde(skip_serializing)]
    now: Option<String>,
    #[serde(skip_serializing)]
    retold: Option<bool>,
    #[serde(skip_serializing)]
    steps: Option<Vec<CaseStep>>,
}

#[derive(Serialize, Deserialize)]
struct FixJson {
    label: String,
    text: String,
    handle: Option<(HandleKind, u32)>,
    marked: bool,
}

impl From<FigureProps> for FigureJson {
    fn from(FigureProps { lang, lesson, name, text, setup, deciding, .. }: FigureProps) -> Self {
        let setup = Rc::unwrap_or_clone(setup);
        let as_pair = |HandleId { kind, line }| (kind, line);
        let fix = setup.fix.map(|Fix { label, text, handle, has_own_slider }| FixJson {
            label,
            text,
            handle: handle.map(as_pair),
            marked: has_own_slider,
        });
        Self {
            lang,
            lesson,
            name,
            text,
            handle: setup.handle.map(as_pair),
            fallback: setup.is_fallback,
            store: setup.store,
            accepts: setup.accepts.map(|all| all.iter().map(ToString::to_string).collect()),
            say: setup.say,
            ask: setup.ask,
            names: setup.names,
            fix,
            folded: setup.is_folded,
            sentences: setup.sentences,
            example: setup.is_example,
            deciding: deciding.map(|event| event.0),
            untold: None,
            width: None,
            now: None,
            retold: None,
            steps: None,
        }
    }
}

impl From<FigureJson> for FigureProps {
    fn from(json: FigureJson) -> Self {
        let as_id = |(kind, line)| HandleId { kind, line };
        let fix = json.fix.map(|FixJson { label, text, handle, marked }| Fix {
            label,
            text,
            handle: handle.map(as_id),
            has_own_slider: marked,
        });
        let setup = Setup {
            handle: json.handle.map(as_id),
            is_fallback: json.fallback,
            store: json.store,
            // If a policy is unknown, the figure chooses its own.
            accepts: json
                .accepts
                .and_then(|all| all.iter().map(|text| text.parse().ok()).collect()),
            say: json.say,
            ask: json.ask,
            names: json.names,
            fix,
            is_folded: json.folded,
            is_example: json.example,
            hides_outcome: json.untold.unwrap_or_default(),
            sentences: json.sentences,
            ..Setup::default()
        };
        let figure = Self {
            width: json.width.filter(|width| *width > 0.0).unwrap_or(WIDTH),
            now: json.now,
            is_retold: json.retold.unwrap_or_default(),
            deciding: json.deciding.map(EventId),
            ..Self::new(&json.lesson, &json.name, &json.text, setup, json.lang)
        };
        figure.with_steps(json.steps.unwrap_or_default())
    }
}
