//! The selected free spot in a lane, where a statement can be added.

use super::{Canvas, Controls, controls::place};
use crate::draw::{
    action::{Action, Spot},
    context::Want,
    layout::Layout,
    shape::{Heard, Shape, circle, group, line, path},
};
use fencelab::time::Ms;
use web_sys::Element;
use yew::TargetCast;

/// Draws the selected spot.
pub(super) fn view(canvas: &Canvas) -> Shape {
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

/// A click that hits no stop selects a free spot in the lane.
pub(super) fn find(controls: &Controls, layout: &Layout) -> impl Fn(Heard) + use<> {
    let (context, layout) = (controls.context.clone(), layout.clone());
    move |heard| {
        let Heard::Click(event) = heard else { return };
        let Some(shape) = event.target_dyn_into::<Element>() else { return };
        if !matches!(shape.closest("[data-stop], .fl-pause-reach, .fl-playhead"), Ok(None)) {
            return;
        }
        let (x, y) = place(event, &layout);
        let step = i64::from(layout.round_step(4.0).max(100));
        let at = (layout.time(x.max(layout.left)).max(0) + step / 2) / step * step;
        let at = u32::try_from(at).map_or(layout.end, Ms).min(layout.end);
        if let Some(lane) = layout.lane_at(y) {
            context.want.set(Want::Menu);
            context.tell(Action::Spot(Some(Spot { lane, at })));
        }
    }
}
