//! Turns what a mouse, a finger or a key does with a grip into gestures.

use super::{
    Input, ShapeListener,
    pointer::{capture, is_captured, time},
};
use fencelab::time::Ms;
use fencelab_diagram::{
    controls::Gesture,
    layout::Layout,
    paint::{Grip, Target},
};
use std::rc::Rc;
use yew::prelude::*;

/// Listens to a grip in this layout, and ignores all other shapes.
pub fn listener(grip: &Grip, layout: &Layout, act: Callback<Gesture>) -> ShapeListener {
    let Grip { step, limits, .. } = *grip;
    let value = grip.handle.value;
    let layout = layout.clone();
    Rc::new(move |target, input| {
        if target != Target::Grip {
            return;
        }
        act.emit(match input {
            Input::Down(event) => {
                capture(event);
                Gesture::Grab(time(event, &layout))
            }
            Input::Move(event) if is_captured(event) => Gesture::Pull(time(event, &layout)),
            Input::Up | Input::Cancel | Input::Lost => Gesture::Drop,
            Input::Key(event) => {
                let Some(to) = slid(event, value, step, limits) else { return };
                event.prevent_default();
                Gesture::Set(to)
            }
            _ => return,
        });
    })
}

/// The number after a key of a slider.
fn slid(event: &KeyboardEvent, value: Ms, step: u32, (least, most): (Ms, Ms)) -> Option<Ms> {
    if event.ctrl_key() || event.meta_key() || event.alt_key() {
        return None;
    }
    let by = if event.shift_key() { 10 * step } else { step };
    Some(match event.key().as_str() {
        "ArrowLeft" | "ArrowDown" => value.minus(Ms(by)),
        "ArrowRight" | "ArrowUp" => value.plus(Ms(by)),
        "PageDown" => value.minus(Ms(10 * step)),
        "PageUp" => value.plus(Ms(10 * step)),
        "Home" => least,
        "End" => most,
        _ => return None,
    })
}
