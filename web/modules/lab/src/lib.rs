//! The module with everything but figures. Pages load it when somebody needs it, and so does the explorer's worker.

#![cfg(target_arch = "wasm32")]

// These two bring their exports along.
pub use fencelab_bindings::{explore, run};

use fencelab::wording::Lang;
use fencelab_diagram::svg::Theme;
use fencelab_playground::{
    ChallengeIsland, CheckSqlIsland, ConnectionsIsland, InterviewIsland, Island, MachinesIsland,
    QuizIsland, mount,
};
use wasm_bindgen::prelude::*;
use web_sys::Element;

/// See [`fencelab_playground::mount_lab`].
#[wasm_bindgen]
pub fn mount_lab(element: Element, props: &JsValue) -> Result<Island, JsError> {
    fencelab_playground::mount_lab(element, props)
}

/// See [`fencelab_playground::mount_explorer`].
#[wasm_bindgen]
pub fn mount_explorer(element: Element, props: &JsValue) -> Result<Island, JsError> {
    fencelab_playground::mount_explorer(element, props)
}

/// See [`fencelab_playground::warm_up`].
#[wasm_bindgen]
pub fn warm_up(step: u32) -> bool {
    fencelab_playground::warm_up(step)
}

/// See [`mount`].
#[wasm_bindgen]
pub fn mount_quiz(element: Element, props: &JsValue) -> Result<Island, JsError> {
    mount::<QuizIsland>(element, props)
}

/// See [`fencelab_playground::mount_level`].
#[wasm_bindgen]
pub fn mount_level(element: Element, props: &JsValue) -> Result<Island, JsError> {
    fencelab_playground::mount_level(element, props)
}

/// See [`mount`].
#[wasm_bindgen]
pub fn mount_challenge(element: Element, props: &JsValue) -> Result<Island, JsError> {
    mount::<ChallengeIsland>(element, props)
}

/// See [`mount`].
#[wasm_bindgen]
pub fn mount_check_sql(element: Element, props: &JsValue) -> Result<Island, JsError> {
    mount::<CheckSqlIsland>(element, props)
}

/// See [`mount`].
#[wasm_bindgen]
pub fn mount_connections(element: Element, props: &JsValue) -> Result<Island, JsError> {
    mount::<ConnectionsIsland>(element, props)
}

/// See [`mount`].
#[wasm_bindgen]
pub fn mount_interview(element: Element, props: &JsValue) -> Result<Island, JsError> {
    mount::<InterviewIsland>(element, props)
}

/// See [`mount`].
#[wasm_bindgen]
pub fn mount_machines(element: Element, props: &JsValue) -> Result<Island, JsError> {
    mount::<MachinesIsland>(element, props)
}

/// See [`fencelab_playground::question_svg`].
#[wasm_bindgen]
pub fn question_svg(text: &str, lang: &str) -> String {
    let lang = if lang == Lang::Zh.as_tag() { Lang::Zh } else { Lang::En };
    fencelab_playground::question_svg(text, lang)
}

/// Makes a drawing a file. It always has the light theme, whatever the reader's own, since files go into slides and on
/// paper.
#[wasm_bindgen]
pub fn stand_alone(drawing: &str, title: &str) -> Result<String, JsError> {
    Ok(fencelab_diagram::svg::stand_alone(drawing, title, Theme::Light)?)
}

/// See [`fencelab::program::is_program`].
#[wasm_bindgen]
pub fn is_program(text: &str) -> bool {
    fencelab::program::is_program(text)
}
