//! Says at the start of a lane that its clock is wrong. No event tells of that, and it may be the accident's cause.

use super::events::BESIDE_LINE;
use crate::{
    layout::Strip,
    paint::{
        Canvas, coloured,
        labels::{label, words},
        shape::{Shape, group},
    },
    story::Lane,
};
use fencelab::time::Ms;

pub fn view(canvas: &Canvas) -> Shape {
    group().with_all(canvas.layout.strips.iter().filter_map(|strip| wrong_clock(canvas, strip)))
}

fn wrong_clock(canvas: &Canvas, strip: &Strip) -> Option<Shape> {
    let timeline = canvas.story.timeline();
    let (client, clock, heights) = match strip.lane {
        Lane::Client(client) => {
            let heights = [strip.y + BESIDE_LINE, strip.y - BESIDE_LINE];
            (Some(client), timeline.clients.get(client.index())?.clock, heights)
        }
        Lane::Lock(lock) => {
            let heights = [strip.bottom - 7.0, strip.bottom + 8.0];
            (None, timeline.locks.get(lock.index())?.clock, heights)
        }
        Lane::Row(..) => return None,
    };
    let texts = words::wrong_clock(clock, canvas.lang);
    let x = canvas.layout.x(Ms::ZERO);
    if texts.is_empty() || !canvas.layout.is_seen(x, x) {
        return None;
    }

    let label = label::vital(canvas, &texts, (x, f64::MAX), &heights)?;
    let class = if client.is_some() { "fl-word" } else { "fl-word fl-befalls" };
    Some(coloured(canvas.cast, client).class("fl-cause").with(label.text.class(class)))
}
