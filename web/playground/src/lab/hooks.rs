//! Hooks that connect the editor to its page: scrolling, storage, timers and focus.

use super::{menu, model::Model};
use crate::{
    draw::{
        action::{Action, Direction},
        context::{Context, Want},
    },
    ui::{
        hooks::wants_less_motion,
        storage::{self, replaced_key},
    },
};
use fencelab::time::Ms;
use gloo_timers::callback::Interval;
use std::{cell::RefCell, rc::Rc};
use wasm_bindgen::{JsCast, closure::Closure};
use web_sys::{Element, HtmlElement, StorageEvent};
use yew::prelude::*;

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
    pixels.clamp(0.0, 1e9).round() as i32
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
