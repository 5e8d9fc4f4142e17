//! The playhead: a slider that sets the current time, by pointer or keyboard.

use super::{
    Canvas,
    controls::{capture, is_captured, time},
};
use crate::{
    draw::{
        action::{Action, Direction},
        context::Context,
        layout::Layout,
        shape::{Heard, Shape, group, line, path, rect},
    },
    ui::words::words,
};
use fencelab::time::Ms;
use yew::prelude::*;

/// How far above the diagram's lower edge the playhead's knob begins.
const ROOM_FOR_KNOB: f64 = 24.0;

/// A slider as wide as the diagram.
pub(super) fn view(canvas: &Canvas) -> Shape {
    let Some(controls) = canvas.controls else { return group() };
    let (layout, words) = (canvas.layout, words(canvas.lang));
    let (end, stand) = (layout.end, controls.stand);
    let (at, class) = match stand {
        Some(at) => (at.min(end), "fl-playhead"),
        None => (end, "fl-playhead fl-resting"),
    };
    let (x, y) = (layout.x(at), layout.height - ROOM_FOR_KNOB);
    let moment = match stand {
        Some(at) => at.to_string(),
        None => words.at_the_end.to_owned(),
    };
    let (context, layout) = (controls.context.clone(), layout.clone());
    group()
        .word("role", "slider")
        .word("tabindex", "0")
        .word("aria-label", words.playhead)
        .number("aria-valuemin", 0)
        .number("aria-valuemax", end.0)
        .number("aria-valuenow", at.0)
        .attribute("aria-valuetext", moment)
        .class(class)
        .with(line(x, 8.0, x, y))
        .with(rect(x - 20.0, y - 8.0, 40.0, 30.0).class("fl-reach"))
        .with(path(x, y, "l7 8v10h-14v-10z"))
        .hears(move |heard| match heard {
            Heard::Down(event) => {
                capture(event);
                follow(event, &layout, &context);
            }
            Heard::Move(event) if is_captured(event) => follow(event, &layout, &context),
            Heard::Key(event) => step(event, &context),
            _ => {}
        })
}

fn follow(event: &PointerEvent, layout: &Layout, context: &Context) {
    event.prevent_default();
    // Past the end of the axis means the end.
    let at = u32::try_from(time(event, layout).max(0)).ok().map(Ms).filter(|at| *at < layout.end);
    context.tell(Action::Stand(at));
}

/// Arrow keys step from event to event.
fn step(event: &KeyboardEvent, context: &Context) {
    if event.ctrl_key() || event.meta_key() || event.alt_key() {
        return;
    }
    let action = match event.key().as_str() {
        "ArrowLeft" | "ArrowDown" | "PageDown" => Action::Step(Direction::Back),
        "ArrowRight" | "ArrowUp" | "PageUp" => Action::Step(Direction::On),
        "Home" => Action::Stand(Some(Ms::ZERO)),
        "End" | "Escape" => Action::Stand(None),
        _ => return,
    };
    event.prevent_default();
    context.tell(action);
}
