//! What a figure does besides drawing: it runs timers, follows its page's requests, and reports to that page.

use super::{FigureContext, state::Action};
use crate::ui::{
    events::PageEvent,
    hooks::{use_window_event, wants_less_motion},
    share::use_changes,
};
use fencelab_diagram::{
    controls::{Act, steps},
    layout::rounded,
    story::Revealed,
};
use gloo_timers::callback::{Interval, Timeout};
use yew::prelude::*;

/// The time between two frames of "Play".
const FRAME_MS: u32 = 33;
/// How long the picture of a guess stays, before its answer begins.
const QUESTION_MS: u32 = 300;
/// How long each part of that answer stays.
const RESULT_MS: u32 = 1_300;

/// Moves the story on, while it plays or answers a guess.
#[hook]
pub(super) fn use_timers(view: &FigureContext<'_>) {
    let on_frame = view.on(|elapsed_ms| Act::Tick(elapsed_ms, wants_less_motion()));
    use_effect_with(view.figure.is_playing(), move |is_playing| {
        let timer = is_playing.then(|| each_frame(on_frame));
        move || drop(timer)
    });

    let on_reveal = view.on(|()| Act::Reveal);
    use_effect_with(view.figure.revealed, move |revealed| {
        let wait_ms = match revealed {
            Some(Revealed::Nothing(_)) => Some(QUESTION_MS),
            Some(Revealed::UpTo(_)) => Some(RESULT_MS),
            Some(Revealed::All) | None => None,
        };
        let timer = wait_ms.map(|wait_ms| Timeout::new(wait_ms, move || on_reveal.emit(())));
        move || drop(timer)
    });
}

/// Calls back with the milliseconds since the last frame. A slow device then leaves out frames, and takes no longer.
fn each_frame(on_frame: Callback<u32>) -> Interval {
    let mut last = js_sys::Date::now();
    Interval::new(FRAME_MS, move || {
        let now = js_sys::Date::now();
        let elapsed_ms = u32::try_from(rounded(now - last)).unwrap_or(0);
        last = now;
        on_frame.emit(elapsed_ms);
    })
}

/// Turns what the page asks of a running figure into actions.
#[hook]
pub(super) fn use_page_requests(view: &FigureContext<'_>) {
    let dispatch = view.dispatch.clone();
    use_effect_with(view.props.setup.hides_outcome, move |is_hidden| {
        dispatch.emit(Action::HideOutcome(*is_hidden));
    });

    let dispatch = view.dispatch.clone();
    use_effect_with(view.props.requested_step, move |request| {
        if let Some(request) = request {
            dispatch.emit(Action::ShowStep(request.step));
        }
    });

    use_window_event("beforeprint", view.dispatch.reform(|_| Action::Print));
    use_window_event("afterprint", view.dispatch.reform(|_| Action::Printed));
}

/// Tells the page about each change of the text, and about the step that's shown.
#[hook]
pub(super) fn use_page_reports(view: &FigureContext<'_>) {
    let figure = view.figure;
    use_changes(view.root, figure.text(), figure.story.headline.as_text(), figure.is_held());

    let root = view.root.clone();
    let setup = figure.setup.clone();
    use_effect_with((steps::shown_number(figure), setup.steps.len()), move |&(step, count)| {
        let place = step.and_then(|number| number.checked_sub(1));
        let caption = place.and_then(|place| setup.step_texts.get(place)).cloned();
        if setup.uses_captions {
            PageEvent::Step { step, count, caption }.send_from(&root);
        }
    });
}
