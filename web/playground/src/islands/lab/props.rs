//! Reads the props of the lab from a plain JavaScript object.

use super::{EditedFigure, FigureState, LabProps, Opened, cases::Case};
use crate::ui::props::{self, language_tag};
use fencelab::wording::Lang;
use serde::Deserialize;
use wasm_bindgen::{JsError, JsValue};

/// What a page chooses of [`LabProps`].
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct PageData {
    #[serde(deserialize_with = "language_tag")]
    lang: Lang,
    lesson: String,
    name: String,
    text: String,
    opened: Option<Opened>,
    editing: Option<FigureState>,
    section: Option<String>,
    names: Option<Vec<(String, String)>>,
    syntax: Option<String>,
    cases: Option<Vec<Case>>,
    #[serde(default)]
    short_pauses: bool,
}

pub fn read(object: &JsValue) -> Result<LabProps, JsError> {
    let PageData {
        lang,
        lesson,
        name,
        text,
        opened,
        editing,
        section,
        names,
        syntax,
        cases,
        short_pauses,
    } = props::read(object)?;
    let (syntax, cases) = (syntax.map(Into::into), cases.map(Into::into));
    Ok(LabProps {
        lang,
        lesson,
        name,
        text,
        opened,
        given: None,
        figure: editing.map(|state| EditedFigure {
            state,
            section: section.unwrap_or_default(),
            names: names.unwrap_or_default(),
        }),
        syntax,
        cases,
        short_pauses,
        still: false,
    })
}
