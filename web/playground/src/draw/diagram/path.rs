//! Draws the path to a violation: a line from each cause to its effect.

use super::{Canvas, messages::line};
use crate::draw::shape::{Shape, group};
use fencelab::{order, verdict::path};

/// The steps that led to the blamed events, once the reader has highlighted them.
pub(super) fn view(canvas: &Canvas) -> Shape {
    let Some(lit) = canvas.controls.and_then(|it| it.lit) else { return group() };
    let (run, layout) = (canvas.run, canvas.layout);
    let blamed = canvas.picture.blamed(Some(lit));
    let steps = path(&run.events, &blamed).into_iter().filter_map(|step| {
        let (cause, effect) = (run.event(step.cause)?, run.event(step.effect)?);
        let (x1, x2) = (layout.x(cause.at), layout.x(effect.at));
        if !layout.is_seen(x1, x2) {
            return None;
        }
        let (y1, y2) = (layout.event_y(cause), layout.event_y(effect));
        let key = order::pair(step.cause.0, step.effect.0);
        Some(group().key(key).with(line(layout, [x1, y1, x2, y2])))
    });
    group().class("fl-path").with_all(steps.take(layout.view.most()))
}
