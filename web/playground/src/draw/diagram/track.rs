//! The track below the lanes. They show what happened; it shows what would, for each position of the handle.

use super::{Canvas, lanes, track_words};
use crate::draw::{
    layout::{Layout, TEXT, text_width},
    picture::Band,
    room::Area,
    shape::{Shape, circle, group, rect, text},
};
use fencelab::{edit::drag::Handle, time::Ms};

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
    let handle = canvas.picture.handle(canvas.choice.handle()?);
    handle.filter(|_| canvas.layout.has_track)
}

/// Its name, in the column of names.
pub(super) fn name(canvas: &Canvas) -> Shape {
    group().class("fl-track-name").with_all(handle(canvas).map(|handle| {
        let name = track_words::what_moves(handle, canvas.picture.timeline(), canvas.lang);
        lanes::in_column(canvas, &name, y(canvas.layout))
    }))
}

pub(super) fn view(canvas: &Canvas) -> Shape {
    let layout = canvas.layout;
    let Some(handle) = handle(canvas) else { return group() };
    let mut bands = canvas.choice.bands(canvas.picture, canvas.track_end);
    // Outcomes that differ only in their details are one band.
    bands.dedup_by(|later, earlier| {
        let is_alike = later.kind() == earlier.kind();
        if is_alike {
            earlier.until = later.until;
        }
        is_alike
    });
    let is_constant = canvas.choice.is_fallback && bands.len() == 1;
    // A word may be wider than its band if there's room. The current one comes first.
    let current = bands.iter().position(|band| band.contains(handle.at));
    bands.rotate_left(current.unwrap_or(0));
    let first = canvas.choice.first_position(handle);
    group()
        .with(piece(layout, first, canvas.track_end).class("fl-track"))
        .with(
            group().with_all(
                bands.into_iter().map(|band| self::band(canvas, handle, band, is_constant)),
            ),
        )
        .with(circle(layout.x(handle.at.min(layout.end)), y(layout), 6.0).class("fl-position"))
}

fn piece(layout: &Layout, from: Ms, until: Ms) -> Shape {
    let (left, right) = layout.trimmed(layout.x(from), layout.x(until));
    rect(left, y(layout) - THICK / 2.0, (right - left - 1.0).max(2.0), THICK).px("rx", THICK / 2.0)
}

/// A word below a band, if it has room.
fn label(canvas: &Canvas, word: String, (from, until): (Ms, Ms)) -> Option<Shape> {
    let layout = canvas.layout;
    let half = text_width(&word, TEXT) / 2.0;
    let (left, right) = (layout.x(from), layout.x(until));
    let (middle, below) = (f64::midpoint(left, right), y(layout) + 25.0);
    let places = [middle, left + half, right - half].map(|x| {
        let x = x.min(layout.edge() - half).max(layout.names + half);
        Area::new(x, below, half + 3.0, 6.0)
    });
    let area = places.into_iter().find(|area| canvas.room.blocker(area).is_none())?;
    canvas.room.take(area);
    Some(text(area.x, below + 4.0).says(word))
}

fn band(canvas: &Canvas, handle: &Handle, band: Band, is_constant: bool) -> Shape {
    let layout = canvas.layout;
    let Band { from, until, .. } = band;
    let mut texts = track_words::outcome(band, canvas.lang);
    // It would crowd out the words of its neighbours.
    let width = layout.x(until) - layout.x(from);
    if texts.len() > 1 && text_width(&texts[0], TEXT) > width + OVERHANG_MAX {
        texts.remove(0);
    }
    if is_constant {
        texts = track_words::constant_outcome(band, canvas.lang);
    }
    let label = texts.into_iter().find_map(|word| label(canvas, word, (from, until)));
    let is_current = band.contains(handle.at);
    let sentence = if is_current {
        canvas.picture.sentence(canvas.lang)
    } else {
        band.sentence(canvas.picture, canvas.lang)
    };
    group()
        .word("data-band", band.kind())
        .word("data-impact", band.impact().as_text())
        .class(if is_current { "fl-band fl-on" } else { "fl-band" })
        .with(Shape::new("title").says(sentence))
        .with(piece(layout, from, until))
        .with(group().with_all(label))
}
