//! The module of `fencelab/quiz`. The Markdown plugins use it too, to read a page.

#![cfg(target_arch = "wasm32")]

// This script defines `<fencelab-timeline>` too.
#[path = "../../element/src/exports.rs"]
mod exports;
mod live;
mod printed;
mod reading;

use exports::{ScriptMistake, for_script};
use fencelab::wording::Lang;
use fencelab_lesson::question::Question;
use fencelab_playground::Island;
use reading::Reading;
use wasm_bindgen::prelude::*;
use web_sys::Element;

/// Reads a block, and runs its proofs. `web/npm/element/quiz/reading.ts` has the type of the result.
#[wasm_bindgen]
pub fn read_quiz(text: &str, is_chinese: bool) -> Result<JsValue, JsError> {
    let lang = if is_chinese { Lang::Zh } else { Lang::En };
    for_script(&Reading::of(text, lang))
}

/// Whether the options with these ids are the right answer to a question of a reading.
#[wasm_bindgen]
pub fn is_right_answer(question: JsValue, options: JsValue) -> Result<bool, JsError> {
    let question: Question<String> = serde_wasm_bindgen::from_value(question)?;
    let options: Vec<String> = serde_wasm_bindgen::from_value(options)?;
    Ok(question.is_solved_by(&question.answer_with(&options)))
}

/// Shows the questions of a reading in `root`.
#[wasm_bindgen]
pub fn mount_quiz(root: Element, props: &JsValue) -> Result<Island, JsError> {
    fencelab_playground::mount::<live::BlockQuiz>(root, props)
}

/// The mistakes of a page that are in none of its code blocks.
#[wasm_bindgen]
pub fn stray_fences(page: &str) -> Result<JsValue, JsError> {
    for_script(&ScriptMistake::all(fencelab_quiz::page::stray_fences(page)))
}

/// A list with the one mistake of a page that has too many blocks, or else an empty one.
#[wasm_bindgen]
pub fn too_many_blocks(page: &str) -> Result<JsValue, JsError> {
    for_script(&ScriptMistake::all(Vec::from_iter(fencelab_quiz::page::too_many_blocks(page))))
}
