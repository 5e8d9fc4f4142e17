//! The module of `fencelab/quiz`. The Markdown plugins use it too, to check a quiz.

#![cfg(target_arch = "wasm32")]

mod live;
mod printed;
mod reading;

use fencelab::wording::Lang;
use fencelab_playground::Island;
use reading::Reading;
use serde::Serialize;
use serde_wasm_bindgen::Serializer;
use wasm_bindgen::prelude::*;
use web_sys::Element;

/// Reads a block, and runs its proofs. `web/npm/element/quiz/reading.ts` has the type of the result.
#[wasm_bindgen]
pub fn read_quiz(text: &str, is_chinese: bool) -> Result<JsValue, JsError> {
    let lang = if is_chinese { Lang::Zh } else { Lang::En };
    Ok(Reading::of(text, lang).serialize(&Serializer::json_compatible())?)
}

/// Shows the questions of a reading in `root`.
#[wasm_bindgen]
pub fn mount_quiz(root: Element, props: &JsValue) -> Result<Island, JsError> {
    fencelab_playground::mount::<live::BlockQuiz>(root, props)
}

/// As in the element's module, since this script defines `<fencelab-timeline>` too.
#[wasm_bindgen]
pub fn mount_element(
    root: Element,
    host: &Element,
    text: String,
    now: Option<String>,
    is_chinese: bool,
    width: f64,
) -> Result<Island, JsValue> {
    fencelab_playground::mount_element(root, host, text, now, is_chinese, width)
}
