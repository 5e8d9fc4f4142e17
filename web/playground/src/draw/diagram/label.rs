//! Writes words where nothing else is.

use super::Canvas;
use crate::draw::{
    layout::{TEXT, text_width},
    room::Area,
    shape::{Shape, text},
};

/// Half the height of a line of words.
const HALF: f64 = 7.5;
/// The gap between words and the line that they stand beside.
const BESIDE: f64 = 6.0;

/// Writes the first of the texts that has room: above or below `x` at one of the heights, or else beside it.
pub(super) fn near(canvas: &Canvas, texts: &[String], x: f64, heights: &[f64]) -> Option<Shape> {
    before(canvas, texts, (x, f64::MAX), heights)
}

/// The same for words that leave room for others at `next`, if they can.
pub(super) fn before(
    canvas: &Canvas,
    texts: &[String],
    (x, next): (f64, f64),
    heights: &[f64],
) -> Option<Shape> {
    let layout = canvas.layout;
    let (least, most) = (layout.first_seen() + 2.0, layout.edge().min(layout.last_seen() - 2.0));
    // Words about something out of view would seem to be about something else.
    if x < least - BESIDE || x > most {
        return None;
    }
    for words in texts {
        let half = text_width(words, TEXT) / 2.0;
        if 2.0 * half > most - least {
            continue;
        }
        let leaning = ((next - x) / 2.0 - half - 2.0).min(0.0).max(-half);
        let asides = [
            leaning,
            0.0,
            half / 2.0,
            -half / 2.0,
            half + BESIDE,
            -half - BESIDE,
            -half - 3.0 * BESIDE,
        ];
        for &y in heights {
            for aside in asides {
                let area = Area::new((x + aside).min(most - half).max(least + half), y, half, HALF);
                if canvas.room.blocker(&area).is_none() {
                    canvas.room.take(Area { across: half + 2.0, ..area });
                    return Some(
                        text(area.x, y + 4.0).word("text-anchor", "middle").says(words.clone()),
                    );
                }
            }
        }
    }
    canvas.unsaid.set(canvas.unsaid.get() + u32::from(!texts.is_empty()));
    None
}

/// Writes the first of the texts that has room between two x, as far left as it can.
pub(super) fn within(
    canvas: &Canvas,
    texts: &[String],
    (from, until): (f64, f64),
    y: f64,
) -> Option<Shape> {
    let from = from.max(canvas.layout.first_seen() + BESIDE);
    texts.iter().find_map(|words| {
        let x = canvas.room.fit(from, until, y, text_width(words, TEXT))?;
        Some(text(x, y + 4.0).says(words.clone()))
    })
}
