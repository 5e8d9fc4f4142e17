//! Writes words where nothing else is.

use crate::{
    layout::{
        TEXT,
        room::{Area, Room},
        text_width,
    },
    paint::{
        Canvas,
        shape::{Shape, text},
    },
};

/// Half the height of a line of words.
pub const HALF: f64 = 7.5;
/// Half the height of its letters.
const LETTERS: f64 = 6.0;
/// The gap between words and the line that they stand beside.
const BESIDE: f64 = 6.0;
/// The gap between two labels in a line. With less, they read as one.
const APART: f64 = 9.0;

/// Words that are written, and where.
pub struct Label {
    pub text: Shape,
    pub area: Area,
}

/// Writes the first of the texts that has room: above or below `x` at one of the heights, or else beside it.
pub fn near(canvas: &Canvas, texts: &[String], x: f64, heights: &[f64]) -> Option<Shape> {
    before(canvas, texts, (x, f64::MAX), heights).map(|label| label.text)
}

/// The same for words that leave room for others at `next`, if they can.
pub fn before(
    canvas: &Canvas,
    texts: &[String],
    place: (f64, f64),
    heights: &[f64],
) -> Option<Label> {
    let found = first_free(canvas, &canvas.room, texts, place, heights, &|_| true);
    write_or_count(canvas, found, texts, place.0)
}

/// The same for words that the story can't do without. If no place is free, they lie across an arrow.
pub fn vital(
    canvas: &Canvas,
    texts: &[String],
    place: (f64, f64),
    heights: &[f64],
) -> Option<Label> {
    let found = first_free(canvas, &canvas.room, texts, place, heights, &|_| true)
        .or_else(|| first_free(canvas, &canvas.word_room, texts, place, heights, &|_| true));
    write_or_count(canvas, found, texts, place.0)
}

/// Like [`before`], but only in a place that `suits`. Finding none isn't counted, so that the caller can try again.
pub fn suitable(
    canvas: &Canvas,
    texts: &[String],
    place: (f64, f64),
    heights: &[f64],
    suits: &dyn Fn(&Area) -> bool,
) -> Option<Label> {
    let (words, area) = first_free(canvas, &canvas.room, texts, place, heights, suits)?;
    Some(write(canvas, words, area))
}

fn write_or_count(
    canvas: &Canvas,
    found: Option<(&str, Area)>,
    texts: &[String],
    x: f64,
) -> Option<Label> {
    let is_unsaid = found.is_none() && !texts.is_empty() && is_in_view(canvas, x);
    canvas.unsaid.set(canvas.unsaid.get() + u32::from(is_unsaid));
    found.map(|(words, area)| write(canvas, words, area))
}

/// The first of the texts that has a place in this room, and that place.
fn first_free<'t>(
    canvas: &Canvas,
    room: &Room,
    texts: &'t [String],
    (x, next): (f64, f64),
    heights: &[f64],
    suits: &dyn Fn(&Area) -> bool,
) -> Option<(&'t str, Area)> {
    // Words about something out of view would seem to be about something else.
    if !is_in_view(canvas, x) {
        return None;
    }
    let free = |wanted| free(canvas, room, wanted).filter(suits);
    for words in texts {
        let half = text_width(words, TEXT) / 2.0;
        let beside = [half + BESIDE, -half - BESIDE, -half - 3.0 * BESIDE];
        for &y in heights {
            let mut shifts = shifts_over(half, next - x).into_iter().chain(beside);
            if let Some(area) = shifts.find_map(|shift| free(Area::new(x + shift, y, half, HALF))) {
                return Some((words, area));
            }
        }
    }

    // As a last resort, the words stand to the right of a token's circle.
    texts.iter().find_map(|words| {
        let half = text_width(words, TEXT) / 2.0;
        let mut areas = heights.iter().map(|y| Area::new(x + half + 3.0 * BESIDE, *y, half, HALF));
        Some((words.as_str(), areas.find_map(free)?))
    })
}

/// Like [`suitable`], but only right over `x`, at one height, and less than half way to `next`.
pub fn over(
    canvas: &Canvas,
    texts: &[String],
    (x, next): (f64, f64),
    y: f64,
    suits: &dyn Fn(&Area) -> bool,
) -> Option<Label> {
    texts.iter().filter(|_| is_in_view(canvas, x)).find_map(|words| {
        let half = text_width(words, TEXT) / 2.0;
        let shifts = shifts_over(half, next - x).into_iter();
        let mut modest = shifts.filter(|shift| shift + half < (next - x) / 2.0);
        let area = modest.find_map(|shift| {
            free(canvas, &canvas.room, Area::new(x + shift, y, half, HALF)).filter(suits)
        })?;
        Some(write(canvas, words, area))
    })
}

/// How far words can move and still lie over their point. First, they lean away from the next point.
fn shifts_over(half: f64, to_next: f64) -> [f64; 4] {
    let leaning = ((to_next - APART) / 2.0 - half).min(0.0).max(-half);
    [leaning, 0.0, half / 2.0, -half / 2.0]
}

/// The x between which words can be seen.
fn limits(canvas: &Canvas) -> (f64, f64) {
    let layout = canvas.layout;
    (layout.first_seen() + 2.0, layout.edge().min(layout.last_seen() - 2.0))
}

fn is_in_view(canvas: &Canvas, x: f64) -> bool {
    let (least, most) = limits(canvas);
    (least - BESIDE..=most).contains(&x)
}

/// This area, or one as near to it as the edges allow, if that place is free.
fn free(canvas: &Canvas, room: &Room, wanted: Area) -> Option<Area> {
    let (least, most) = limits(canvas);
    let half = wanted.across;
    let area = Area { x: wanted.x.min(most - half).max(least + half), ..wanted };
    (2.0 * half <= most - least && room.blocker(&area).is_none()).then_some(area)
}

fn write(canvas: &Canvas, words: &str, area: Area) -> Label {
    let spaced = Area { across: area.across + APART, ..area };
    canvas.room.take(spaced);
    canvas.word_room.take(spaced);
    canvas.letter_room.take(Area { along: LETTERS, ..area });
    let text = text(area.x, area.y + 4.0).word("text-anchor", "middle").says(words.to_owned());
    Label { text, area }
}

/// Writes the first of the texts that has room between two x, as far left as it can.
pub fn within(
    canvas: &Canvas,
    texts: &[String],
    (from, until): (f64, f64),
    y: f64,
) -> Option<Shape> {
    let from = from.max(canvas.layout.first_seen() + BESIDE);
    texts.iter().find_map(|words| {
        let width = text_width(words, TEXT);
        let x = canvas.room.fit(from, until, y, width)?;
        canvas.letter_room.take(Area::new(x + width / 2.0, y, width / 2.0, LETTERS));
        Some(text(x, y + 4.0).says(words.clone()))
    })
}
