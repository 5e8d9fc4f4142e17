//! Keyboard control of the diagram: select stops, pick up a handle, move it, drop it.

use crate::islands::lab::{
    action::{Action, Limit},
    context::{Context, Want},
};
use fencelab_diagram::story::Way;
use web_sys::Element;
use yew::prelude::*;

/// How far an arrow key moves a handle, without and with Shift, in milliseconds.
const NUDGE: i64 = 100;
const NUDGE_FAR: i64 = 1_000;

/// Handles keys pressed on a stop.
pub(super) fn on_key(event: &KeyboardEvent, held: bool, context: &Context) {
    let at_stop =
        event.target_dyn_into::<Element>().is_some_and(|it| it.has_attribute("data-stop"));
    if !at_stop || event.ctrl_key() || event.meta_key() || event.alt_key() {
        return;
    }
    let (if_held, at_rest) = (while_held(event), at_rest(event));
    if if_held.is_some() || at_rest.is_some() {
        event.prevent_default();
        event.stop_propagation();
        let want = at_rest.as_ref().filter(|_| !held).map_or(Want::Stop, |(_, want)| *want);
        context.want.set(want);
        context.tell(Action::Key(if_held.map(Box::new), at_rest.map(|(it, _)| Box::new(it))));
    } else if event.key() == "?" {
        event.prevent_default();
        show_keys(context);
    }
}

fn while_held(event: &KeyboardEvent) -> Option<Action> {
    let by = if event.shift_key() { NUDGE_FAR } else { NUDGE };
    Some(match event.key().as_str() {
        "ArrowLeft" | "ArrowDown" => Action::Nudge(-by),
        "ArrowRight" | "ArrowUp" => Action::Nudge(by),
        "PageDown" => Action::Nudge(-NUDGE_FAR),
        "PageUp" => Action::Nudge(NUDGE_FAR),
        "Home" => Action::ToLimit(Limit::Least),
        "End" => Action::ToLimit(Limit::Greatest),
        "Enter" | " " => Action::Drop,
        "Escape" => Action::Cancel,
        _ => return None,
    })
}

fn at_rest(event: &KeyboardEvent) -> Option<(Action, Want)> {
    let action = match event.key().as_str() {
        "ArrowLeft" => Action::Walk(Way::Earlier),
        "ArrowRight" => Action::Walk(Way::Later),
        "ArrowUp" => Action::Walk(Way::Up),
        "ArrowDown" => Action::Walk(Way::Down),
        "Home" => Action::Walk(Way::First),
        "End" => Action::Walk(Way::Last),
        " " => Action::PickUp,
        "Delete" | "Backspace" => Action::Delete,
        "d" | "D" => Action::Duplicate,
        "Enter" => return Some((Action::Redraw, Want::Number)),
        _ => return None,
    };
    Some((action, Want::Stop))
}

/// Opens the list of keyboard shortcuts, which is elsewhere on the page, and focuses it.
fn show_keys(context: &Context) {
    context.want.set(Want::Keys);
    context.tell(Action::Redraw);
}
