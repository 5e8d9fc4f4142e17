//! Draws the time after an expiry in which the lock service grants the lock to nobody.

use super::bars::{body, ends, expiry};
use crate::{
    layout::strips::BAR,
    paint::{
        Canvas, coloured,
        labels::{label, words},
        shape::Shape,
    },
    story::Lane,
};
use fencelab::{
    sim::{Event, EventKind, LeaseSpan},
    time::Ms,
};

/// A bar for each lock delay, with its name and its length. A question has none, since it may ask who gets the lock.
pub fn bars<'c>(canvas: &'c Canvas) -> impl Iterator<Item = Shape> + 'c {
    let leases = canvas.run.leases.iter().filter(|_| !canvas.reveal.is_question());
    leases.filter_map(|lease| bar(canvas, lease)).take(canvas.layout.view.most())
}

fn bar(canvas: &Canvas, lease: &LeaseSpan) -> Option<Shape> {
    let layout = canvas.layout;
    let length = canvas.story.timeline().locks.get(lease.lock.index())?.lock_delay?.value;
    let whole_end = lease.until.plus(length);
    if length == Ms::ZERO || !layout.is_seen(layout.x(lease.until), layout.x(whole_end)) {
        return None;
    }

    let expiry = expiry(canvas, lease)?;
    // A lease that runs out after all else is no part of the story.
    if !canvas.reveal.tells(expiry.id) || expiry.at >= canvas.story.story_end() {
        return None;
    }

    let strip = layout.strip(Lane::Lock(lease.lock))?;
    let until = early_grant(canvas, expiry, whole_end).unwrap_or(whole_end);
    let (left, right) = ends(canvas, expiry.at, until);
    if right <= left {
        return None;
    }

    let texts = words::lock_delay(&layout.spell(length), canvas.lang);
    let inside = label::within(canvas, &texts[..1], (left + 5.0, right - 3.0), strip.y);
    let middle = f64::midpoint(left, right);
    let text = inside.or_else(|| label::near(canvas, &texts, middle, &[strip.bottom - 7.0]));
    let shape = coloured(canvas.cast, None).class("fl-lock-delay");
    Some(shape.with(body((left, right), (strip.y, BAR - 2.0))).with_all(text))
}

/// When the lock is next granted, if that's before `whole_end`. A lock service that fails may forget its delay.
fn early_grant(canvas: &Canvas, expiry: &Event, whole_end: Ms) -> Option<Ms> {
    let later = canvas.reveal.split(canvas.run).0.get(expiry.id.index()..)?;
    let grant = later.iter().take_while(|event| event.at < whole_end).find(|event| {
        matches!(event.kind, EventKind::Granted { .. }) && event.kind.place() == expiry.kind.place()
    });
    grant.map(|event| event.at)
}
