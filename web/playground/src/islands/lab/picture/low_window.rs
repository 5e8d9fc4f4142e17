//! Keeps the store and the axis in view in a window that is low.

use crate::islands::lab::model::Model;
use fencelab_diagram::layout::{Layout, rounded};
use web_sys::Element;
use yew::prelude::*;

/// A picture up to this wide is on a phone, with the lab's other parts above and below it.
const PHONE_WIDTH_MAX: f64 = 480.0;
/// The height that those other parts need at least (`web/styles/lab.css`).
const LAB_PARTS: f64 = 320.0;
/// The same in a figure's editor, which has no bar on top.
const FIGURE_EDITOR_PARTS: f64 = 270.0;
/// The same beside the answer about every order.
const ANSWER_PARTS: f64 = 400.0;
/// The same in any lab that shows the machines.
const MACHINES_PARTS: f64 = 430.0;

/// The height that's left for the picture. It's measured once for each width, so that a keyboard moves no lane.
#[hook]
pub fn use_picture_height(
    width: f64,
    is_figure_editor: bool,
    has_machines: bool,
    has_answer: bool,
) -> f64 {
    let window_height = use_memo(width, |_| {
        // A static page is made without a window.
        let window = cfg!(target_arch = "wasm32").then(web_sys::window)??;
        window.inner_height().ok()?.as_f64()
    });
    let other_parts = if has_machines {
        MACHINES_PARTS
    } else if width > PHONE_WIDTH_MAX {
        return f64::INFINITY;
    } else if is_figure_editor {
        FIGURE_EDITOR_PARTS
    } else if has_answer {
        ANSWER_PARTS
    } else {
        LAB_PARTS
    };
    window_height.map_or(f64::INFINITY, |height| height - other_parts)
}

/// If an answer leaves too little room for the picture, this scrolls its top away, since the harm is drawn at the bottom.
#[hook]
pub fn use_axis_in_view(figure: &NodeRef, model: &Model, layout: &Layout) {
    let figure = figure.clone();
    let has_answer = model.is_exploring && model.pinned.is_none();
    let bottom = i32::try_from(rounded(layout.height_without_track())).ok().filter(|_| has_answer);
    use_effect_with((bottom, model.example.is_some(), model.is_proved), move |_| {
        if let Some(bottom) = bottom
            && let Some(view) = figure.cast::<Element>().and_then(|figure| figure.parent_element())
        {
            view.set_scroll_top(bottom - view.client_height());
        }
    });
}
