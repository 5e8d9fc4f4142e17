//! Hooks that connect any island to its page: events, touch, reduced motion and speech.

use gloo_timers::callback::Timeout;
use wasm_bindgen::{JsCast, closure::Closure};
use web_sys::{AddEventListenerOptions, Element};
use yew::prelude::*;

/// Lets a finger on a handle drag the handle instead of scrolling the page. Browsers ignore `touch-action`
/// on SVG shapes, and a listener that may prevent scrolling has to be added by hand.
#[hook]
pub fn use_still_page(figure: &NodeRef) {
    let figure = figure.clone();
    use_effect_with((), move |()| {
        let stop = Closure::<dyn Fn(Event)>::new(|event: Event| {
            let shape = event.target_dyn_into::<Element>();
            let grip = shape.and_then(|it| {
                it.closest("[data-handle], .fl-pause-reach, .fl-playhead").ok().flatten()
            });
            if grip.is_some() {
                event.prevent_default();
            }
        });
        let options = AddEventListenerOptions::new();
        options.set_passive(false);
        let listener = stop.as_ref().unchecked_ref();
        if let Some(figure) = figure.cast::<Element>() {
            // This never fails for an element; if it did, dragging by mouse and keyboard would still work.
            let _ = figure.add_event_listener_with_callback_and_add_event_listener_options(
                "touchstart",
                listener,
                &options,
            );
        }
        // The element goes when the island unmounts, and its listener with it.
        move || drop(stop)
    });
}

/// Listens to an event of the window while the component is mounted. Only the first render's callback is used.
#[hook]
pub fn use_window_event(name: &'static str, callback: Callback<Event>) {
    use_effect_with((), move |()| {
        let listener = Closure::<dyn Fn(Event)>::new(move |event| callback.emit(event));
        let window = web_sys::window();
        if let Some(window) = &window {
            // This never fails for a window.
            let _ =
                window.add_event_listener_with_callback(name, listener.as_ref().unchecked_ref());
        }
        move || {
            if let Some(window) = window {
                let _ = window
                    .remove_event_listener_with_callback(name, listener.as_ref().unchecked_ref());
            }
        }
    });
}

/// Draws the component again whenever the window gets this event.
#[hook]
pub fn use_redraw_on(event: &'static str) {
    let redraw = use_force_update();
    use_window_event(event, Callback::from(move |_| redraw.force_update()));
}

/// Calls back once the browser has drawn its next frame.
pub fn after_paint(callback: impl FnOnce() + 'static) {
    let before_paint = Closure::once_into_js(move || Timeout::new(0, callback).forget());
    if let Some(window) = web_sys::window() {
        // This never fails for a function.
        let _ = window.request_animation_frame(before_paint.unchecked_ref());
    }
}

pub fn wants_less_motion() -> bool {
    let window = web_sys::window();
    let query = window.and_then(|it| it.match_media("(prefers-reduced-motion: reduce)").ok());
    query.flatten().is_some_and(|query| query.matches())
}

/// How long an outcome must last before a screen reader announces it, in milliseconds.
const SETTLED: u32 = 500;

/// The text to announce: a new outcome, once it has lasted for a moment.
#[hook]
pub fn use_said(outcome: &str) -> String {
    let said = use_state_eq(String::new);
    let is_first = use_mut_ref(|| true);
    {
        let setter = said.setter();
        use_effect_with(outcome.to_owned(), move |outcome| {
            let outcome = outcome.clone();
            // The first outcome isn't announced: it is read with the rest of the page.
            let is_first = is_first.replace(false);
            let timer =
                (!is_first).then(|| Timeout::new(SETTLED, move || setter.set(outcome.clone())));
            move || drop(timer)
        });
    }
    (*said).clone()
}
