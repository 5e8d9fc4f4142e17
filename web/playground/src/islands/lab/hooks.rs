//! Hooks that connect the editor to its page: scrolling, timers and focus.

use super::{
    Panel, Screen,
    action::Action,
    context::{Context, Want},
    menu,
};
use crate::ui::hooks::wants_less_motion;
use gloo_timers::callback::Interval;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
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

/// The time between two frames, in milliseconds.
const FRAME: u32 = 33;

/// Goes on playing by the clock, so that a slow device leaves out frames and takes no longer. `speed` is in percent.
#[hook]
pub fn use_play(is_playing: bool, context: &Context, speed: u32) {
    let context = context.clone();
    use_effect_with((is_playing, speed), move |&(is_playing, speed)| {
        let timer = is_playing.then(|| {
            let (mut last, is_stepping) = (js_sys::Date::now(), wants_less_motion());
            Interval::new(FRAME, move || {
                let now = js_sys::Date::now();
                let elapsed = rounded((now - last) * f64::from(speed) / 100.0);
                last = now;
                context.tell(Action::Tick(elapsed.unsigned_abs(), is_stepping));
            })
        });
        move || drop(timer)
    });
}

/// After each render, focuses what the last action asked for.
#[hook]
pub(super) fn use_wanted_focus(root: &NodeRef, context: &Context, screen: &UseStateHandle<Screen>) {
    let (root, want, screen) = (root.clone(), context.want.clone(), screen.clone());
    use_effect(move || {
        let needed = match want.get() {
            Want::Number | Want::Answer => Screen { panel: Panel::Change, ..*screen },
            Want::Keys => Screen { panel: Panel::Change, is_more_open: true, ..*screen },
            Want::Nothing | Want::Stop | Want::Menu => *screen,
        };
        // It gets the focus after the next render, when it's in sight.
        if needed != *screen {
            screen.set(needed);
            return;
        }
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
            Want::Number => {
                find(".fl-number.fl-on input").or_else(|| find(".fl-chosen-part input"))
            }
            Want::Answer => find(".fl-tried"),
            Want::Keys => find(".fl-keys-title"),
        };
        if let Some(found) = found {
            // SVG elements can be focused like HTML elements.
            // The reader has just asked for it, so the browser may scroll to it as it does for Tab.
            let _ = found.unchecked_into::<HtmlElement>().focus();
        }
    });
}

/// Shows a case's buttons when the reader opens that case. On a phone, they're in the panel "Change".
#[hook]
pub(super) fn use_panel_of_case(title: Option<String>, screen: &UseStateHandle<Screen>) {
    let screen = screen.clone();
    use_effect_with(title, move |title| {
        if title.is_some() {
            screen.set(Screen { panel: Panel::Change, ..*screen });
        }
    });
}
