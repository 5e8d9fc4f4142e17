//! The ground behind each position of the handle shows the outcome that it has there.

use super::state::Figure;
use crate::{
    diagram::px,
    layout::{Layout, text_width},
    list::each,
    room::{Area, Room},
};
use fencelab::{
    order,
    time::Ms,
    verdict::Outcome,
    wording::{self, Lang},
};
use yew::prelude::*;

/// Draws it.
pub fn view(figure: &Figure, layout: &Layout, lang: Lang) -> Html {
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
    each(bands.iter().map(|band| {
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
        let class = classes!("fl-ground", is_on(band).then_some("fl-on"));
        html! {
            <g key={from.0} {class} data-impact={outcome.impact().as_text()} data-band={outcome.as_text()}>
                <rect x={px(x)} width={px(right - x)} height={px(layout.axis)} />
                <g><text class={if fits { "" } else { "fl-hidden" }} x={px(middle)}
                    y={px(layout.axis + 16.0)}>{ word }</text></g>
            </g>
        }
    }))
}
