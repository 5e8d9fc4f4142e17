//! Hooks that connect the editor to its page: scrolling, timers and focus.

use super::{
    Panel, Screen,
    action::Action,
    context::{Context, Want},
    model::Model,
};
use crate::ui::hooks::wants_less_motion;
use fencelab::{
    sim::{Event, EventKind},
    time::Ms,
};
use fencelab_diagram::{layout::Layout, story::Story};
use gloo_timers::callback::Interval;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// When the diagram's width changes, its middle stays in place. But a long story that nobody has scrolled or zoomed opens
/// on its trouble.
#[hook]
pub fn use_scroll_position(figure: &NodeRef, story: &Story, layout: &Layout) {
    let figure = figure.clone();
    let width = layout.width;
    let zoom = layout.view.zoom;
    let before = use_mut_ref(|| (width, zoom));
    let trouble = time_of_trouble(story).map_or(0.0, |at| layout.x(at));
    use_effect_with(rounded(width), move |_| {
        let (old_width, old_zoom) = before.replace((width, zoom));
        let Some(figure) = figure.cast::<Element>() else { return };
        let left = f64::from(figure.scroll_left());
        let half = f64::from(figure.client_width()) / 2.0;
        if left > 0.0 || zoom.total_cmp(&old_zoom).is_ne() {
            let middle = (left + half) / old_width * width;
            figure.set_scroll_left(rounded(middle - half));
        } else if trouble > 1.5 * half && zoom <= 1.0 {
            figure.set_scroll_left(rounded(trouble - half));
        }
    });
}

/// When the last event happens that the headline blames. If that's a denial, or there's none: the first denial.
fn time_of_trouble(story: &Story) -> Option<Ms> {
    let is_denial = |event: &&Event| matches!(event.kind, EventKind::Denied { .. });
    let blamed = story.headline.events.last().and_then(|id| story.run.event(*id));
    let harm = blamed.filter(|event| !is_denial(event));
    harm.or_else(|| story.run.events.iter().find(is_denial)).map(|event| event.at)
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
            Want::Nothing | Want::Stop => *screen,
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

/// Shows the machines when the reader opens a story without steps, or a tapped one. Any other story needs the room for its picture.
#[hook]
pub(super) fn use_panel_of_opened(model: &Model, screen: &UseStateHandle<Screen>) {
    let screen = screen.clone();
    let is_for_taps = model.has_no_steps() || model.story.parsed.figure().has_now();
    use_effect_with(model.opened_count, move |count| {
        if *count > 0 && is_for_taps {
            screen.set(Screen { panel: Panel::Machines, ..*screen });
        } else if *count > 0 && screen.panel == Panel::Machines {
            screen.set(Screen { panel: Panel::Change, ..*screen });
        }
    });
}

/// Scrolls a long picture to the time that the machines show, whenever that leaves the view.
#[hook]
pub(super) fn use_follow_taps(figure: &NodeRef, machines_at: Option<Ms>, layout: &Layout) {
    let figure = figure.clone();
    let x = machines_at.map(|at| layout.x(at));
    let left = x
        .filter(|x| !(layout.first_seen()..layout.last_seen()).contains(x))
        .map(|x| x - layout.view.width / 2.0);
    use_effect_with(machines_at, move |_| {
        if let Some((figure, left)) = figure.cast::<Element>().zip(left) {
            figure.set_scroll_left(rounded(left));
        }
    });
}
