//! Draws what an editor highlights: rings around events, and a line from each cause to its effect.

use crate::paint::{
    Canvas,
    marks::requests::segment,
    shape::{Shape, circle, group},
};
use fencelab::verdict::path;

/// The steps that led to the blamed events, once the reader has highlighted them.
pub fn view(canvas: &Canvas) -> Shape {
    let Some(lit) = canvas.controls.and_then(|it| it.lit) else { return group() };
    let (run, layout) = (canvas.run, canvas.layout);
    let blamed = canvas.story.blamed(Some(lit));
    let steps = path(&run.events, &blamed).into_iter().filter_map(|step| {
        let (cause, effect) = (run.event(step.cause)?, run.event(step.effect)?);
        let (x1, x2) = (layout.x(cause.at), layout.x(effect.at));
        if !layout.is_seen(x1, x2) {
            return None;
        }
        let (y1, y2) = (layout.event_y(cause), layout.event_y(effect));
        Some(group().with(segment(layout, (x1, y1), (x2, y2))))
    });
    group().class("fl-path").with_all(steps.take(layout.view.most()))
}

/// Rings around the events that the highlighted verdict blames, and around the first event that differs from the
/// pinned run.
pub fn rings<'a>(canvas: &'a Canvas) -> impl Iterator<Item = Shape> + 'a {
    let lit = canvas.controls.and_then(|controls| controls.lit);
    let blamed = if lit.is_some() { canvas.story.blamed(lit) } else { Vec::new() };
    let blamed = blamed.into_iter().map(|id| (id, "fl-ring", 14.0));
    let differs = canvas.differs.map(|id| (id, "fl-differs", 17.0));
    let rings = blamed.chain(differs).filter_map(|(id, class, radius)| {
        let event = canvas.run.event(id).filter(|event| canvas.layout.is_near(event.at))?;
        Some(circle(canvas.layout.x(event.at), canvas.layout.event_y(event), radius).class(class))
    });
    rings.take(canvas.layout.view.most())
}
