//! Moves the playhead, by pointer or keyboard.

use crate::{
    islands::lab::{
        action::{Action, Direction},
        context::Context,
    },
    surface::{
        Input,
        pointer::{capture, is_captured, time},
    },
};
use fencelab::time::Ms;
use fencelab_diagram::layout::Layout;
use yew::prelude::*;

pub fn on_input(input: Input, layout: &Layout, context: &Context) {
    match input {
        Input::Down(event) => {
            capture(event);
            follow(event, layout, context);
        }
        Input::Move(event) if is_captured(event) => follow(event, layout, context),
        Input::Key(event) => step(event, context),
        _ => {}
    }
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
