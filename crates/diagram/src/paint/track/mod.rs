//! The track below the lanes. They show what happened; it shows what would, for each position of the handle.

pub mod grip;
mod labels;
mod name;
mod words;

use super::{
    Canvas,
    frame::lanes,
    shape::{Shape, circle, group, line, rect, text},
};
use crate::{
    controls::Band,
    layout::{Layout, TEXT, text_width},
};
use fencelab::{edit::drag::Handle, time::Ms};
use labels::{Label, Wanted};

/// How thick it is.
const THICK: f64 = 7.0;

/// How much wider than its band a word may be, if there's a shorter one.
const OVERHANG_MAX: f64 = 30.0;

/// The y of its middle.
pub fn y(layout: &Layout) -> f64 {
    layout.axis + 38.0
}

/// The handle that has a track.
fn handle<'a>(canvas: &Canvas<'a>) -> Option<&'a Handle> {
    let handle = canvas.story.handle(canvas.slider.handle()?);
    handle.filter(|_| canvas.layout.has_track)
}

/// Its name, in the column of names.
pub(super) fn name(canvas: &Canvas) -> Shape {
    group().class("fl-track-name").with_all(handle(canvas).map(|handle| {
        let lines = name::lines(handle, canvas.story.timeline(), canvas.layout.names, canvas.lang);
        lanes::lines_in_column(canvas, lines, y(canvas.layout))
    }))
}

pub(super) fn view(canvas: &Canvas) -> Shape {
    let layout = canvas.layout;
    let Some(handle) = handle(canvas) else { return group() };
    let mut bands = canvas.slider.bands(canvas.story, canvas.track_end);
    // Outcomes that differ only in their details are one band.
    bands.dedup_by(|later, earlier| {
        let is_alike = later.outcome.as_text() == earlier.outcome.as_text()
            && later.impact() == earlier.impact();
        if is_alike {
            earlier.until = later.until;
        }
        is_alike
    });
    let is_constant = bands.len() == 1
        && canvas.slider.is_marked(canvas.story)
        && !canvas.slider.changes_outcome(canvas.story);
    let wanted: Vec<Wanted> =
        bands.iter().map(|band| wanted(canvas, handle, *band, is_constant)).collect();
    let labels = labels::arrange(&wanted, layout.names..layout.edge());
    let shapes =
        bands.iter().zip(labels).map(|(band, label)| self::band(canvas, handle, *band, label));
    let first = canvas.slider.first_position(handle);
    group()
        .with(piece(layout, first, canvas.track_end).class("fl-track"))
        .with(group().with_all(shapes))
        .with(circle(layout.x(handle.at.min(layout.end)), y(layout), 6.0).class("fl-position"))
}

fn piece(layout: &Layout, from: Ms, until: Ms) -> Shape {
    let (left, right) = layout.trimmed(layout.x(from), layout.x(until));
    rect(left, y(layout) - THICK / 2.0, (right - left - 1.0).max(2.0), THICK).px("rx", THICK / 2.0)
}

fn wanted(canvas: &Canvas, handle: &Handle, band: Band, is_constant: bool) -> Wanted {
    let left = canvas.layout.x(band.from);
    let right = canvas.layout.x(band.until);
    let mut texts = words::outcome(band, canvas.lang);
    // It would seem to be about the neighbouring bands, too.
    if texts.len() > 1 && text_width(&texts[0], TEXT) > right - left + OVERHANG_MAX {
        texts.remove(0);
    }
    if is_constant {
        texts = words::constant_outcome(band, canvas.lang);
    }
    Wanted { left, right, texts, is_current: band.contains(handle.at) }
}

/// The word below a band, with a hairline to that band if the word had to move aside.
fn word(canvas: &Canvas, label: Label) -> Shape {
    let track_y = y(canvas.layout);
    let pointer = label
        .points_to
        .map(|x| line(x, track_y + THICK / 2.0, label.x, track_y + 17.0).class("fl-pointer"));
    group().with(text(label.x, track_y + 29.0).says(label.text.to_owned())).with_all(pointer)
}

fn band(canvas: &Canvas, handle: &Handle, band: Band, label: Option<Label>) -> Shape {
    let is_current = band.contains(handle.at);
    let sentence = if is_current {
        canvas.story.sentence(canvas.lang)
    } else {
        band.sentence(canvas.story, canvas.lang)
    };
    group()
        .word("data-band", band.outcome.as_text())
        .word("data-impact", band.impact().as_text())
        .class(if is_current { "fl-band fl-on" } else { "fl-band" })
        .with(Shape::new("title").says(sentence))
        .with(piece(canvas.layout, band.from, band.until))
        .with(label.map_or_else(group, |label| word(canvas, label)))
}
