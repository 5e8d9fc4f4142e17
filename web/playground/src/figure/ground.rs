//! The ground behind each position of the handle shows the outcome that it has there.

use super::state::Figure;
use crate::draw::{
    layout::{Layout, text_width},
    room::{Area, Room},
    shape::{Shape, group, text},
};
use fencelab::{
    order,
    time::Ms,
    verdict::Outcome,
    wording::{self, Lang},
};

/// Draws it.
pub fn view(figure: &Figure, layout: &Layout, lang: Lang) -> Shape {
    let now = figure.handle().map_or(Ms::ZERO, |handle| handle.at);
    let is_on = |(from, until, _): &(Ms, Ms, Outcome)| *from <= now && now < *until;
    let mut bands = figure.choice.bands(&figure.picture, figure.end);
    // It never changes: that's an answer, too.
    if let (Some(handle), true) = (figure.handle(), bands.is_empty() && !figure.picture.has_goals())
    {
        let from = handle.anchor.plus(handle.min);
        bands.push((from, figure.end, figure.picture.run.outcome));
    }
    // A word may be wider than its band if there's room. The current one comes first.
    order::by_key(&mut bands, |band| u64::from(!is_on(band)));
    let room = Room::default();
    group().with_all(bands.iter().map(|band| {
        let (from, until, outcome) = *band;
        let (x, right) = (layout.x(from), layout.x(until));
        let word = wording::outcome_in_short(outcome, lang);
        let half = text_width(word, 11.0) / 2.0;
        let middle = f64::midpoint(x, right).min(layout.width - half).max(half);
        let area = Area::new(middle, 0.0, half + 4.0, 6.0);
        let fits = room.blocker(&area).is_none();
        if fits {
            room.take(area);
        }
        let ground = Shape::new("rect").px("x", x).px("width", right - x).px("height", layout.axis);
        group()
            .word("data-impact", outcome.impact().as_text())
            .word("data-band", outcome.as_text())
            .class(if is_on(band) { "fl-ground fl-on" } else { "fl-ground" })
            .with(ground)
            .with(group().with(text(middle, layout.axis + 16.0).shown_if(fits).says(word)))
    }))
}
