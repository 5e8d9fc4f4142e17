//! `run`: runs a timeline.

use crate::{error::Outcome, source::readable, view::RunView};
use wasm_bindgen::prelude::*;

/// Runs a timeline to its end, or a program's workers one after the other.
///
/// Throws an `Error` with the code `"unreadable-timeline"` and the property `diagnostics` if a line
/// of the text has an error. Warnings don't stop a run. Neither do unmet expectations: they are
/// part of the result.
///
/// In a run of more than 1,000 events, `events` and `messages` are made when one of them is first read.
#[wasm_bindgen(unchecked_return_type = "Run")]
pub fn run(#[wasm_bindgen(unchecked_param_type = "string")] text: &JsValue) -> Outcome {
    run_with(text, usize::MAX)
}

/// Up to this many events are converted in a few milliseconds.
#[cfg(feature = "package")]
const SHORT_RUN_EVENTS_MAX: usize = 1_000;

/// As [`run`], but a long run's `events` and `messages` are `undefined`. Converting those takes far longer than the
/// run itself, so the package's `run` asks for them only when they're read (`library/run.ts`).
#[cfg(feature = "package")]
#[wasm_bindgen(js_name = runWithoutLongLists, skip_typescript)]
pub fn run_without_long_lists(text: &JsValue) -> Outcome {
    run_with(text, SHORT_RUN_EVENTS_MAX)
}

fn run_with(text: &JsValue, listed_events_max: usize) -> Outcome {
    let source = readable(text)?;
    let in_turn = source.in_turn();
    let timeline = in_turn.as_ref().unwrap_or(&source);
    let run = fencelab::run(&timeline.document.parsed().timeline);
    let mut view = RunView::of(&timeline.document, &run, in_turn.is_some());
    if run.events.len() <= listed_events_max {
        view.add_lists(&run);
    }
    timeline.naming().shape(&view)
}
