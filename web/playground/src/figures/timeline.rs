//! What a page tells a figure.

use crate::{
    surface::viewport::WIDTH,
    ui::{props::language_tag, step_list::CaseStep},
};
use fencelab::{sim::EventId, wording::Lang};
use fencelab_diagram::controls::{Setup, TextMistake};
use serde::{Deserialize, Serialize};
use std::rc::Rc;
use yew::prelude::*;

/// The properties of a figure. The page's script adds those that aren't written.
#[derive(Clone, PartialEq, Properties, Serialize, Deserialize)]
pub struct FigureProps {
    /// The language.
    #[serde(deserialize_with = "language_tag")]
    pub lang: Lang,
    /// The id of the lesson.
    pub lesson: String,
    /// The name of the timeline within the lesson.
    pub name: String,
    /// The text of the timeline.
    pub text: String,
    /// What the author chose.
    #[serde(flatten)]
    pub setup: Rc<Setup>,
    /// The sentences for the steps in `setup`.
    #[serde(default, skip_serializing)]
    pub steps: Vec<CaseStep>,
    /// The width of its place, in pixels.
    #[serde(default, skip_serializing)]
    pub width: f64,
    /// The text that it had when the reader left it for the lab.
    #[serde(skip_serializing)]
    pub now: Option<String>,
    /// Whether `now` is a story that the reader has edited.
    #[serde(default, skip_serializing, rename = "retold")]
    pub is_retold: bool,
    /// If it answers a guess that was just made: the first event that the question left open.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub deciding: Option<EventId>,
    /// Whether to render it without controls.
    #[serde(skip)]
    pub still: bool,
    /// The step that the page's script has last asked for.
    #[serde(skip)]
    pub requested_step: Option<StepRequest>,
    /// Gives the figure a text area, whose mistakes this finds. It's passed in, so that the site's first module does
    /// without the code that explains mistakes.
    #[serde(skip)]
    pub find_mistakes: Option<Callback<String, Vec<TextMistake>>>,
}

/// A script asks a narrated figure for a step.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct StepRequest {
    /// From 1. 0 is the empty picture, and `None` the whole one.
    pub step: Option<usize>,
    /// Counts the requests, since a script may ask for the same step again after the reader has left it.
    pub serial: u32,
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
            requested_step: None,
            find_mistakes: None,
        }
    }

    /// What a timeline with these names has, if it illustrates an answer. Below a guess, that includes the controls of
    /// the `guess`'s own figure.
    pub(crate) fn example_setup(names: &[(String, String)], guess: Option<&Self>) -> Setup {
        let setup = guess.map(|guess| Setup::clone(&guess.setup)).unwrap_or_default();
        Setup { names: names.to_vec(), uses_captions: false, ..setup }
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
