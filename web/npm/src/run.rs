//! `run`: runs a timeline.

use crate::{error::Outcome, source::readable, view::RunView};
use wasm_bindgen::prelude::*;

/// Runs a timeline to its end, or a program's workers one after the other.
///
/// Throws an `Error` with the code `"unreadable-timeline"` and the property `diagnostics` if a line
/// of the text has an error. Warnings don't stop a run. Neither do unmet expectations: they are
/// part of the result.
#[wasm_bindgen(unchecked_return_type = "Run")]
pub fn run(#[wasm_bindgen(unchecked_param_type = "string")] text: &JsValue) -> Outcome {
    let source = readable(text)?;
    let in_turn = source.in_turn();
    let timeline = in_turn.as_ref().unwrap_or(&source);
    let run = fencelab::run(&timeline.document.parsed.timeline);
    timeline.naming().shape(&RunView::of(&timeline.document, &run, in_turn.is_some()))
}
