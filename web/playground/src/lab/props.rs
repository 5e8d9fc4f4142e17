//! Reads the props of a workbench from a plain JavaScript object.

use super::{Opened, TimelineProps};
use crate::ui::props::{self, language_tag};
use fencelab::wording::Lang;
use serde::Deserialize;
use wasm_bindgen::{JsError, JsValue};

/// What a page chooses of [`TimelineProps`].
#[derive(Deserialize)]
struct PageData {
    #[serde(deserialize_with = "language_tag")]
    lang: Lang,
    lesson: String,
    name: String,
    text: String,
    opened: Option<Opened>,
    syntax: Option<String>,
}

pub fn read(object: &JsValue) -> Result<TimelineProps, JsError> {
    let PageData { lang, lesson, name, text, opened, syntax } = props::read(object)?;
    let syntax = syntax.map(Into::into);
    Ok(TimelineProps { lang, lesson, name, text, opened, given: None, syntax, still: false })
}
