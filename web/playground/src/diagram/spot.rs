//! The selected free spot in a lane, where a statement can be added.

use super::{Canvas, Controls, px};
use crate::{
    action::{Action, Spot},
    context::Want,
    layout::Layout,
};
use fencelab::time::Ms;
use web_sys::Element;
use yew::prelude::*;

/// Draws the selected spot.
pub(super) fn view(canvas: &Canvas) -> Html {
    let (x, y, class) = match canvas.controls.and_then(|it| it.spot) {
        Some(spot) => (canvas.layout.x(spot.at), canvas.layout.y(spot.lane), "fl-spot"),
        None => (0.0, 0.0, "fl-hidden"),
    };
    let cross = format!("M{} {}m-5 0h10m-5 -5v10", px(x), px(y));
    html! {
        <g {class}>
            <line x1={px(x)} x2={px(x)} y1="8" y2={px(canvas.layout.axis)} />
            <circle cx={px(x)} cy={px(y)} r="9" />
            <path d={cross} />
        </g>
    }
}

/// A click that hits no stop selects a free spot in the lane.
pub(super) fn find(controls: &Controls, layout: &Layout) -> Callback<MouseEvent> {
    let (context, surface) = (controls.context.clone(), controls.surface(layout));
    Callback::from(move |event: MouseEvent| {
        let Some(shape) = event.target_dyn_into::<Element>() else { return };
        if !matches!(shape.closest("[data-stop], .fl-pause-reach, .fl-playhead"), Ok(None)) {
            return;
        }
        let ((x, y), layout) = (surface.place(&event), &surface.layout);
        let step = i64::from(layout.round_step(4.0).max(100));
        let at = (layout.time(x.max(layout.left)).max(0) + step / 2) / step * step;
        let at = u32::try_from(at).map_or(layout.end, Ms).min(layout.end);
        if let Some(lane) = layout.lane_at(y) {
            context.want.set(Want::Menu);
            context.tell(Action::Spot(Some(Spot { lane, at })));
        }
    })
}
