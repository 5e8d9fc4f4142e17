//! What a page tells the lab.

use super::{
    cases::Case,
    figure_editor::figure_story::EditedFigure,
    share::{Given, Opened},
};
use crate::{explorer::Assumptions, ui::props::language_tag};
use fencelab::wording::Lang;
use serde::{Deserialize, Serialize};
use std::rc::Rc;
use yew::prelude::*;

/// The properties of the lab.
#[derive(Clone, PartialEq, Properties, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct LabProps {
    /// The language.
    #[serde(deserialize_with = "language_tag")]
    pub lang: Lang,
    /// The id of the lesson.
    pub lesson: String,
    /// The name of the timeline within the lesson. Both are part of the storage key.
    pub name: String,
    /// The text that the page has.
    pub text: String,
    /// The content of a permalink. Such a timeline is saved in the address, and its edits also as a draft.
    #[serde(skip_serializing)]
    pub opened: Option<Opened>,
    /// The last text that the page passed in.
    #[serde(skip)]
    pub given: Option<Given>,
    /// The figure whose "Edit" has opened it. The lab then shows only what's needed to change that story.
    #[serde(skip_serializing, rename = "editing")]
    pub figure: Option<EditedFigure>,
    /// The address of the syntax reference, if the site has one.
    #[serde(skip_serializing)]
    pub syntax: Option<String>,
    /// The cases of "What happened to you?". Only the lab's own page has these, and a list of things to open.
    pub cases: Option<Rc<Vec<Case>>>,
    /// Whether "Try every order" assumes that no pause outlasts a lease, as a level's program may need.
    #[serde(default, skip_serializing)]
    pub short_pauses: bool,
    /// What the sender of a link has assumed for "Try every order".
    #[serde(skip_serializing)]
    pub assumptions: Option<Assumptions>,
    /// Whether to render static HTML, without working controls.
    #[serde(skip)]
    pub still: bool,
}

impl LabProps {
    /// The lab with this text, and nothing that a link or the page's script adds.
    #[must_use]
    pub fn new(lesson: &str, name: &str, text: &str, lang: Lang) -> Self {
        Self {
            lang,
            lesson: lesson.to_owned(),
            name: name.to_owned(),
            text: text.to_owned(),
            opened: None,
            given: None,
            figure: None,
            syntax: None,
            cases: None,
            short_pauses: false,
            assumptions: None,
            still: false,
        }
    }
}
