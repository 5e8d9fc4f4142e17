//! `handles` and `flips`: find a timeline's drag handles and flip points.

use crate::{
    argument,
    error::{Outcome, bad_argument},
    source::{Source, readable},
    view::FlipView,
};
use fencelab::{edit::drag, edit::flip, say};
use wasm_bindgen::prelude::*;

/// The drag handles of a timeline: the numbers that a reader can drag in its picture, in the order
/// of the text. Throws the same errors as `run`.
#[wasm_bindgen(unchecked_return_type = "Handle[]")]
pub fn handles(#[wasm_bindgen(unchecked_param_type = "string")] text: &JsValue) -> Outcome {
    let source = readable(text)?;
    source.naming().shape(&all_handles(&source))
}

/// The flip points of a drag handle: the values at which the outcome changes, in order. `handle` is
/// an index into `handles(text)`. Every value is exact to the millisecond, but the list may be
/// incomplete. Throws the same errors as `run`.
#[wasm_bindgen(unchecked_return_type = "Flip[]")]
pub fn flips(
    #[wasm_bindgen(unchecked_param_type = "string")] text: &JsValue,
    #[wasm_bindgen(unchecked_param_type = "number")] handle: &JsValue,
) -> Outcome {
    let source = readable(text)?;
    let place = argument::index(handle, "handle")?;
    let handles = all_handles(&source);
    let Some(handle) = usize::try_from(place).ok().and_then(|place| handles.get(place)) else {
        let count = handles.len();
        return Err(bad_argument("handle", &|lang| {
            say!(lang,
                zh: "handle必须是handles(text)的下标，这个数组有{count}项",
                en: "handle must be a place in handles(text), which has {count}")
        }));
    };
    let timeline = &source.document.parsed().timeline;
    // `setTime` moves no other line.
    let followers = drag::Followers::default();
    let flips = flip::flips(source.document.parsed(), &fencelab::run(timeline), handle, &followers);
    let views: Vec<FlipView> =
        flips.iter().map(|flip| FlipView::of(flip, &timeline.cast)).collect();
    source.naming().shape(&views)
}

fn all_handles(source: &Source) -> Vec<drag::Handle> {
    let timeline = &source.document.parsed().timeline;
    let mut handles = drag::handles(timeline, &fencelab::run(timeline));
    // `setTime` can't change a number that isn't written yet.
    handles.retain(drag::Handle::is_written);
    handles
}
