//! Draws the playhead: a slider that sets the current time.

use crate::{
    paint::{
        Canvas, Target,
        shape::{Shape, group, line, path, rect},
    },
    words,
};

/// How far above the diagram's lower edge the playhead's knob begins.
const ROOM_FOR_KNOB: f64 = 24.0;

/// A slider as wide as the diagram.
pub fn view(canvas: &Canvas) -> Shape {
    let Some(controls) = canvas.controls else { return group() };
    let layout = canvas.layout;
    let (end, stand) = (layout.end, controls.stand);
    let (at, class) = match stand {
        Some(at) => (at.min(end), "fl-playhead"),
        None => (end, "fl-playhead fl-resting"),
    };
    let (x, y) = (layout.x(at), layout.height - ROOM_FOR_KNOB);
    let moment = match stand {
        Some(at) => at.to_string(),
        None => words::words(canvas.lang).at_the_end.to_owned(),
    };
    group()
        .word("role", "slider")
        .word("tabindex", "0")
        .word("aria-label", words::words(canvas.lang).playhead)
        .number("aria-valuemin", 0)
        .number("aria-valuemax", end.0)
        .number("aria-valuenow", at.0)
        .attribute("aria-valuetext", moment)
        .class(class)
        .with(line(x, 8.0, x, y))
        .with(rect(x - 20.0, y - 8.0, 40.0, 30.0).class("fl-reach"))
        .with(path(x, y, "l7 8v10h-14v-10z"))
        .target(Target::Playhead)
}
