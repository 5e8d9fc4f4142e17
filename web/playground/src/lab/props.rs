//! Reads the props of a workbench from a plain JavaScript object.

use super::{Opened, TimelineProps};
use crate::{
    draw::layout::{rounded, whole},
    ui::fields::{Read, field, lang, text},
};
use wasm_bindgen::JsValue;

/// `{lang, lesson, name, text, syntax?, opened?: {text, pinned?, at?}}`
pub fn read(object: &JsValue) -> Read<TimelineProps> {
    Ok(TimelineProps {
        lang: lang(object)?,
        lesson: text(object, "lesson")?,
        name: text(object, "name")?,
        text: text(object, "text")?,
        opened: opened(&field(object, "opened")?)?,
        given: None,
        syntax: text(object, "syntax").ok().map(Into::into),
        still: false,
    })
}

/// What a permalink contains; most islands have none.
fn opened(object: &JsValue) -> Read<Option<Opened>> {
    if object.is_undefined() {
        return Ok(None);
    }
    let at = field(object, "at")?.as_f64();
    Ok(Some(Opened {
        text: text(object, "text")?,
        pinned: field(object, "pinned")?.as_string(),
        at: at.map(|at| whole(rounded(at))),
    }))
}
