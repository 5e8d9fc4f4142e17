//! The selected free spot in a lane, where a statement can be added.

use crate::paint::{
    Canvas,
    shape::{Shape, circle, group, line, path},
};

/// Draws the selected spot.
pub fn view(canvas: &Canvas) -> Shape {
    let (x, y, class) = match canvas.controls.and_then(|it| it.spot) {
        Some(spot) => (canvas.layout.x(spot.at), canvas.layout.y(spot.lane), "fl-spot"),
        None => (0.0, 0.0, "fl-hidden"),
    };
    group()
        .class(class)
        .with(line(x, 8.0, x, canvas.layout.axis))
        .with(circle(x, y, 9.0))
        .with(path(x, y, "m-5 0h10m-5 -5v10"))
}
