//! Draws the time axis: numbers, line labels, and the times at which the outcome changes.

use super::Canvas;
use crate::draw::{
    layout::text_width,
    shape::{Shape, group, line, path, rect, text},
};
use fencelab::{time::Ms, timeline::ast::When, wording};

/// The minimum distance between two numbers, in pixels.
const SPACING: f64 = 48.0;

pub(super) fn view(canvas: &Canvas) -> Shape {
    let layout = canvas.layout;
    let ticks = layout.ticks(SPACING).into_iter().map(|tick| {
        let (x, y) = (layout.x(tick), layout.axis);
        group()
            .key(tick.0.into())
            .with(line(x, 8.0, x, y).class("fl-grid"))
            .with(text(x, y + 17.0).class("fl-tick").says(tick.to_string()))
    });
    let (left, right) = (layout.x(Ms::ZERO), layout.right() - 8.0);
    group()
        .with_all(ticks)
        .with(line(left, layout.axis, right, layout.axis).class("fl-axis"))
        .with(group().class("fl-bands-part").with_all(bands(canvas)))
        .with(group().class("fl-flips-part").with_all(flips(canvas)))
        .with(group().class("fl-snap-part").with(snap(canvas)))
}

/// The labels of lines (`t0`), each above the time at which its line begins, or slightly to the right.
pub(super) fn labels(canvas: &Canvas) -> Shape {
    let (layout, parsed) = (canvas.layout, &canvas.picture.parsed);
    let lines = parsed.timeline.lines.iter().zip(&canvas.run.starts);
    let labels = lines.filter(|(_, at)| layout.is_near(**at)).filter_map(|(line, at)| {
        let When::Next(span) = line.when else { return None };
        let label = Some(span.of(parsed.text())).filter(|label| !label.is_empty())?;
        let (wide, y) = (text_width(label, 12.0), layout.axis - 11.0);
        let from = layout.x(*at) - wide / 2.0;
        let x = canvas.room.fit(from, (from + 2.5 * wide).min(layout.width), y, wide)?;
        Some(text(x, y + 4.0).key(line.number.into()).class("fl-label").says(label.to_owned()))
    });
    group().with_all(labels.take(layout.view.most()))
}

/// Marks each value at which the outcome changes: a diamond on the axis and a thin line through the lanes.
fn flips<'a>(canvas: &'a Canvas) -> impl Iterator<Item = Shape> + 'a {
    let layout = canvas.layout;
    let in_view = |at: &Ms| *at <= layout.end && layout.is_near(*at);
    canvas.choice.flips.iter().map(|flip| flip.at).filter(in_view).map(move |at| {
        let (x, y) = (layout.x(at), layout.axis);
        group()
            .key(at.0.into())
            .number("data-flip", at.0)
            .class("fl-flip")
            .with(line(x, 8.0, x, y))
            .with(path(x, y - 5.0, "l5 5l-5 5l-5 -5z"))
    })
}

/// The outcome between two such values, in a word or two below the axis.
fn bands<'a>(canvas: &'a Canvas) -> impl Iterator<Item = Shape> + 'a {
    let (layout, lang) = (canvas.layout, canvas.lang);
    let handle = canvas.choice.handle().and_then(|id| canvas.picture.handle(id));
    let now = handle.map_or(Ms::ZERO, |handle| handle.at);
    let end = layout.end.min(canvas.choice.known);
    canvas.choice.bands(canvas.picture, end).into_iter().map(move |(from, until, outcome)| {
        let (x, right) = (layout.x(from), layout.x(until));
        let word = wording::outcome_in_short(outcome, lang);
        let fits = text_width(word, 12.0) + 6.0 <= right - x;
        group()
            .key(from.0.into())
            .word("data-band", outcome.as_text())
            .class(if from <= now && now < until { "fl-band fl-on" } else { "fl-band" })
            .with(Shape::new("title").says(canvas.picture.sentence_for(outcome, lang)))
            .with(rect(x, layout.axis + 24.0, (right - x).max(1.0), 16.0))
            .with(text(f64::midpoint(x, right), layout.axis + 36.0).shown_if(fits).says(word))
    })
}

/// A line at the time that the dragged handle has snapped to.
fn snap(canvas: &Canvas) -> Shape {
    let snapped = canvas.controls.and_then(|it| it.snapped);
    let (x, class) = match snapped {
        Some(at) => (canvas.layout.x(at), "fl-snap"),
        None => (0.0, "fl-hidden"),
    };
    line(x, 0.0, x, canvas.layout.axis).class(class)
}
