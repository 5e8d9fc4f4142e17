//! Selects a free spot in a lane, where a statement can be added.

use crate::{
    islands::lab::{
        action::Action,
        context::{Context, Want},
    },
    surface::pointer::place,
};
use fencelab::time::Ms;
use fencelab_diagram::{layout::Layout, paint::Spot};
use web_sys::Element;
use yew::prelude::*;

/// A click that hits no stop selects a free spot in the lane.
pub fn on_click(event: &MouseEvent, layout: &Layout, context: &Context) {
    let Some(shape) = event.target_dyn_into::<Element>() else { return };
    if !matches!(shape.closest("[data-stop], .fl-pause-reach, .fl-playhead"), Ok(None)) {
        return;
    }
    let (x, y) = place(event, layout);
    let step = i64::from(layout.round_step(4.0).max(100));
    let at = (layout.time(x.max(layout.left)).max(0) + step / 2) / step * step;
    let at = u32::try_from(at).map_or(layout.end, Ms).min(layout.end);
    if let Some(lane) = layout.lane_at(y) {
        context.want.set(Want::Menu);
        context.tell(Action::Spot(Some(Spot { lane, at })));
    }
}
