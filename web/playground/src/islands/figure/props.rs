//! What a page tells a figure.

use crate::{surface::viewport::WIDTH, ui::step_list::CaseStep};
use fencelab::{sim::EventId, wording::Lang};
use fencelab_diagram::controls::Setup;
use std::rc::Rc;
use yew::prelude::*;

/// The properties of a figure.
#[derive(Clone, PartialEq, Properties)]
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
    #[prop_or_default]
    pub steps: Vec<CaseStep>,
    /// The width of its place, in pixels.
    #[prop_or(WIDTH)]
    pub width: f64,
    /// The text that it had when the reader left it for the lab.
    #[prop_or_default]
    pub now: Option<String>,
    /// Whether `now` is a story that the reader has edited.
    #[prop_or_default]
    pub is_retold: bool,
    /// If it answers a guess that was just made: the first event that the question left open.
    #[prop_or_default]
    pub deciding: Option<EventId>,
    /// Whether to render it without controls.
    #[prop_or_default]
    pub still: bool,
}
