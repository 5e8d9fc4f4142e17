//! Hooks that connect the editor to its page: element size and scrolling, timers, focus, speech and storage.

use super::storage;
use crate::{
    draw::{
        action::{Action, Direction},
        context::{Context, Want},
        layout::View,
    },
    lab::{menu, model::Model},
};
use fencelab::time::Ms;
use gloo_timers::callback::{Interval, Timeout};
use std::{cell::RefCell, rc::Rc};
use wasm_bindgen::{JsCast, closure::Closure};
use web_sys::{AddEventListenerOptions, Element, HtmlElement, ResizeObserver, StorageEvent};
use yew::prelude::*;

/// The assumed width of a diagram before it is measured.
pub const WIDTH: f64 = 720.0;

/// The width and scroll position of an element in CSS pixels, kept up to date. At first, the width is `first`.
#[hook]
pub fn use_view(element: &NodeRef, first: f64) -> View {
    let view = use_state_eq(|| View::whole(first));
    {
        let (setter, element) = (view.setter(), element.clone());
        use_effect_with((), move |()| {
            let element = element.cast::<Element>();
            let watched = element.clone();
            let measure = Closure::<dyn FnMut()>::new(move || {
                if let Some(element) = &watched {
                    let width = f64::from(element.client_width());
                    let left = f64::from(element.scroll_left());
                    // An element that isn't laid out has no width.
                    if width > 0.0 {
                        show_height(element);
                        let all = element.has_attribute("data-whole");
                        setter.set(View { width, left, zoom: 1.0, all });
                    }
                }
            });
            let listener = measure.as_ref().unchecked_ref();
            let observer = ResizeObserver::new(listener).ok();
            if let (Some(observer), Some(element)) = (&observer, &element) {
                observer.observe(element);
                // This never fails for an element; if it did, a long diagram would end at its right edge.
                let _ = element.add_event_listener_with_callback("scroll", listener);
            }
            move || {
                if let Some(observer) = observer {
                    observer.disconnect();
                }
                // An export that outlasts the editor still sends this event, and a dropped closure would throw.
                if let Some(element) = element {
                    let listener = measure.as_ref().unchecked_ref();
                    let _ = element.remove_event_listener_with_callback("scroll", listener);
                }
            }
        });
    }
    *view
}

/// Tells the style sheet how high the picture is: a low one stays in view.
fn show_height(figure: &Element) {
    let height = [&figure.client_height().to_string(), "px"].concat();
    if let Ok(Some(editor)) = figure.closest(".fl") {
        // This is a valid length.
        let _ = editor.unchecked_into::<HtmlElement>().style().set_property("--height", &height);
    }
}

/// Keeps the middle of the diagram in place when its width changes.
#[hook]
pub fn use_steady_middle(figure: &NodeRef, width: f64) {
    let (figure, before) = (figure.clone(), use_mut_ref(|| width));
    use_effect_with(rounded(width), move |_| {
        let old = before.replace(width);
        if let Some(figure) = figure.cast::<Element>().filter(|_| old > 0.0) {
            let half = f64::from(figure.client_width()) / 2.0;
            let middle = (f64::from(figure.scroll_left()) + half) / old * width;
            figure.set_scroll_left(rounded(middle - half));
        }
    });
}

#[expect(clippy::cast_possible_truncation, reason = "clamped to what an i32 holds")]
fn rounded(pixels: f64) -> i32 {
    crate::draw::layout::within(pixels, 0.0, 1e9).round() as i32
}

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

/// Where the text is saved that the page replaced.
pub fn replaced_key(key: &str) -> String {
    [key, ":before"].concat()
}

/// Saves the reader's version under `key` whenever it changes, and returns whether that worked. It isn't an
/// effect: effects run after rendering, so if rendering fails, they never run.
#[hook]
pub fn use_autosave(key: Option<&str>, model: &UseReducerHandle<Model>) -> bool {
    // What was last saved, and whether that worked.
    let last = use_mut_ref(|| (None, true));
    use_other_tabs(key, model, &last);
    let mut last = last.borrow_mut();
    // A drag is saved when it ends.
    if let Some(key) = key.filter(|_| model.drag.is_none() && last.0.as_ref() != Some(&model.text))
    {
        let saved = match *model.text == *model.original {
            true => storage::forget(key),
            false => storage::save(key, &model.text),
        };
        // Without storage, undoing works until the page is closed.
        let before = replaced_key(key);
        let _ = match model.replaced.as_deref().filter(|before| **before != *model.text) {
            Some(text) => storage::save(&before, text),
            None => storage::forget(&before),
        };
        *last = (Some(model.text.clone()), saved);
    }
    last.1
}

/// Takes over a version that another tab saved. It is already in storage.
#[hook]
fn use_other_tabs(
    key: Option<&str>,
    model: &UseReducerHandle<Model>,
    last: &Rc<RefCell<(Option<String>, bool)>>,
) {
    let (dispatcher, last, original) = (model.dispatcher(), last.clone(), model.original.clone());
    use_effect_with(key.map(str::to_owned), move |key| {
        let key = key.clone();
        let follow = Closure::<dyn Fn(StorageEvent)>::new(move |event: StorageEvent| {
            if key.is_some() && event.key() == key {
                let text = event.new_value().unwrap_or_else(|| original.to_string());
                last.replace((Some(text.clone()), true));
                dispatcher.dispatch(Action::Follow(text));
            }
        });
        let window = web_sys::window();
        if let Some(window) = &window {
            let listener = follow.as_ref().unchecked_ref();
            // This never fails for a window; if it did, the last tab to change the text would win.
            let _ = window.add_event_listener_with_callback("storage", listener);
        }
        move || {
            if let Some(window) = window {
                let listener = follow.as_ref().unchecked_ref();
                let _ = window.remove_event_listener_with_callback("storage", listener);
            }
        }
    });
}

/// The interval between playhead moves, in milliseconds of real time.
const FRAME: u32 = 33;
/// How long playing the whole timeline takes at full speed, in milliseconds of real time.
const WHOLE: u32 = 12_000;
/// How long each event is shown at full speed with reduced motion, in milliseconds.
const LOOK: u32 = 1_500;

/// Moves the playhead during playback: evenly, or from event to event if the reader prefers reduced motion.
#[hook]
pub fn use_play(model: &Model, context: &Context, speed: u32) {
    let context = context.clone();
    let end = model.axis_end().0;
    use_effect_with((model.playing, speed, end), move |&(playing, speed, end)| {
        let timer = playing.then(|| match wants_less_motion() {
            true => Interval::new(LOOK * 100 / speed.max(1), move || {
                context.tell(Action::Step(Direction::On));
            }),
            false => {
                // Fits into a u64 even for the longest timeline at the highest speed.
                let by = u64::from(end) * u64::from(FRAME) * u64::from(speed);
                let by = by / u64::from(WHOLE) / 100;
                let by = Ms(u32::try_from(by).unwrap_or(u32::MAX).max(1));
                Interval::new(FRAME, move || context.tell(Action::Tick(by)))
            }
        });
        move || drop(timer)
    });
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

/// After each render, focuses what the last action asked for.
#[hook]
pub fn use_wanted_focus(root: &NodeRef, context: &Context) {
    let (root, want) = (root.clone(), context.want.clone());
    use_effect(move || {
        let wanted = want.replace(Want::Nothing);
        let find = |selector: &str| {
            let root = root.cast::<Element>()?;
            root.query_selector(selector).ok()?
        };
        let found = match wanted {
            Want::Nothing => None,
            Want::Stop => find("[data-stop][tabindex='0']"),
            Want::Menu => {
                // Without its spot, it stays where the style sheet puts it.
                let _ = menu::place(find);
                find(".fl-menu li button")
            }
            Want::Number => find(".fl-number.fl-on input").or_else(|| find(".fl-fields input")),
            Want::Keys => {
                let tab = find("[data-tab=keys]").map(|tab| tab.unchecked_into::<HtmlElement>());
                tab.inspect(|tab| tab.click()).map(Into::into)
            }
        };
        if let Some(found) = found {
            // SVG elements can be focused like HTML elements.
            // The reader has just asked for it, so the browser may scroll to it as it does for Tab.
            let _ = found.unchecked_into::<HtmlElement>().focus();
        }
    });
}
