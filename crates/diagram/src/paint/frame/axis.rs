//! Draws the time axis: numbers, breaks, line labels, and the times at which the outcome changes.

use crate::{
    layout::{
        TEXT,
        room::{Area, Room},
        text_width,
    },
    paint::{
        Canvas,
        shape::{Shape, group, line, path, text},
        track,
    },
    story::Reveal,
};
use fencelab::{time::Ms, timeline::ast::When};

/// The minimum distance between two round numbers, in pixels.
const SPACING: f64 = 48.0;

pub fn view(canvas: &Canvas) -> Shape {
    let layout = canvas.layout;
    group()
        .with(line(layout.left, layout.axis, layout.edge(), layout.axis).class("fl-axis"))
        .with(group().with_all(time_so_far(canvas)))
        .with(group().with_all(ticks(canvas)))
        .with(group().with_all(breaks(canvas)))
}

/// The lines that help to drag in an editor.
pub fn guides(canvas: &Canvas) -> Shape {
    if canvas.controls.is_none() {
        return group();
    }
    group()
        .with(group().class("fl-flips-part").with_all(flips(canvas)))
        .with(group().class("fl-snap-part").with(snap(canvas)))
}

/// While a run plays, the axis fills.
fn time_so_far(canvas: &Canvas) -> Option<Shape> {
    let (Reveal::SoFar(frame), layout) = (canvas.reveal, canvas.layout) else { return None };
    Some(line(layout.left, layout.axis, layout.x(frame.now), layout.axis).class("fl-so-far-line"))
}

/// An axis with a track has round numbers. Any other has those of its moments, the last ones first.
fn ticks(canvas: &Canvas) -> Vec<Shape> {
    let layout = canvas.layout;
    let times = if layout.moments.is_empty() {
        layout.ticks(SPACING)
    } else {
        layout.moments.iter().rev().map(|moment| moment.at).collect()
    };
    let room = Room::default();
    let mut ticks = Vec::new();
    for at in times {
        let (x, y) = (layout.x(at), layout.axis);
        let number = layout.spell(at);
        let area = Area::new(x, y, text_width(&number, TEXT) / 2.0 + 1.0, 1.0);
        if room.blocker(&area).is_some() {
            continue;
        }
        room.take(area);
        let top = if canvas.controls.is_some() { 4.0 } else { y };
        let tick = group().with(line(x, top, x, y + 4.0).class("fl-grid"));
        ticks.push(tick.with(text(x, y + 16.0).class("fl-tick").says(number)));
    }
    ticks
}

/// Two slashes wherever the axis skips time.
fn breaks<'c>(canvas: &'c Canvas) -> impl Iterator<Item = Shape> + 'c {
    let layout = canvas.layout;
    layout.moments.windows(2).filter(|pair| pair[1].follows_skip).map(|pair| {
        let x = layout.left + f64::midpoint(pair[0].offset, pair[1].offset);
        group()
            .class("fl-break-mark")
            .with(line(x - 2.5, layout.axis, x + 2.5, layout.axis))
            .with(path(x, layout.axis, "m-4.5 4l3 -8m3 8l3 -8"))
    })
}

/// The labels of lines (`t0`), each above the time at which its line begins, or slightly to the right.
pub fn labels(canvas: &Canvas) -> Shape {
    let (layout, parsed) = (canvas.layout, &canvas.story.parsed);
    if canvas.reveal != Reveal::All {
        return group();
    }
    let lines = parsed.timeline.lines.iter().zip(&canvas.run.starts);
    let labels = lines.filter(|(_, at)| layout.is_near(**at)).filter_map(|(line, at)| {
        let When::Next(span) = line.when else { return None };
        let label = Some(span.of(parsed.text())).filter(|label| !label.is_empty())?;
        let (wide, y) = (text_width(label, TEXT), layout.axis - 9.0);
        let from = layout.x(*at) - wide / 2.0;
        let x = canvas.room.fit(from, (from + 2.5 * wide).min(layout.width), y, wide)?;
        Some(text(x, y + 4.0).class("fl-label").says(label.to_owned()))
    });
    group().with_all(labels.take(layout.view.most()))
}

/// A mark above the track at each value at which the outcome changes.
fn flips<'a>(canvas: &'a Canvas) -> impl Iterator<Item = Shape> + 'a {
    let layout = canvas.layout;
    let in_view = |at: &Ms| *at <= layout.end && layout.is_near(*at);
    canvas.slider.flips.iter().map(|flip| flip.at).filter(in_view).map(move |at| {
        let (x, y) = (layout.x(at), track::y(layout));
        group().number("data-flip", at.0).class("fl-flip").with(path(x, y - 6.0, "l-4 -7h8z"))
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
