//! Draws messages as arrows: requests up to the lock service, writes down to a store, slanted by their delay.

use super::Canvas;
use crate::draw::{
    layout::{Lane, Layout, text_width},
    picture::Picture,
    room::Area,
    shape::{self, Shape, group, px, rect, text},
};
use fencelab::{
    lease::Denied,
    order,
    sim::{Event, EventId, EventKind, MessageSpan},
    store::Reason,
    verdict::{Impact, Property},
};

/// The gap between an arrow's end and the middle of its lane.
const GAP: f64 = 9.0;

/// Requests to the lock service, drawn below the lanes that they cross.
pub(crate) fn asks(canvas: &Canvas) -> Shape {
    let asks = canvas.drawn.events.iter().filter_map(|event| ask(canvas, event));
    group().with_all(asks)
}

/// Writes, drawn above everything else, since they matter most.
pub(crate) fn arrows(canvas: &Canvas) -> Shape {
    group().with_all(canvas.drawn.messages.iter().map(|it| arrow(canvas, it)))
}

/// The token of each write, beside the tip of its arrow.
pub(crate) fn tags(canvas: &Canvas) -> Shape {
    // Without a lock, nobody misses a token.
    let has_lock = !canvas.picture.timeline().locks.is_empty();
    let tagged = canvas.drawn.messages.iter().filter(|it| has_lock || it.request.token.is_some());
    let tagged = tagged.filter(|_| canvas.picture.draws_tokens);
    group().with_all(tagged.map(|it| tag(canvas, it)))
}

/// A request to the lock service and its reply as one line; the mark at its end shows the reply. The line is slanted if
/// the request took a while, and a slow answer has a line of its own.
fn ask(canvas: &Canvas, event: &Event) -> Option<Shape> {
    let (lock, granted) = match event.kind {
        EventKind::Granted { lock, .. } | EventKind::Renewed { lock, .. } => (lock, true),
        EventKind::ToldWrongly { lock, .. } | EventKind::Queued { lock, .. } => (lock, true),
        EventKind::Minted { lock, .. } => (lock, true),
        EventKind::Released { lock, .. } | EventKind::GrantHeard { lock, .. } => (lock, true),
        EventKind::Checked { lock, holds, .. } => (lock, holds),
        // A request that didn't get through never reached the lock.
        EventKind::Denied { reason: Denied::Unreachable, .. }
        | EventKind::RenewDenied { reason: Denied::Unreachable, .. }
        | EventKind::ReleaseDenied { reason: Denied::Unreachable, .. } => return None,
        EventKind::Denied { lock, .. }
        | EventKind::MintDenied { lock, .. }
        | EventKind::RenewDenied { lock, .. }
        | EventKind::ReleaseDenied { lock, .. } => (lock, false),
        _ => return None,
    };
    let layout = canvas.layout;
    let is_answer = matches!(event.kind, EventKind::GrantHeard { .. });
    // The other end of a slow message is the event of the same line in the other lane. A job's renewals have its line,
    // too, and no event where they're sent.
    let mut causes = event.causes.iter().filter_map(|id| canvas.run.event(*id));
    let place = event.kind.place();
    let other = causes.rfind(|it| {
        let is_sent = is_answer || matches!(it.kind, EventKind::AskSent { .. });
        is_sent && it.line == event.line && it.kind.place() != place
    });
    let other = other.map_or(event.at, |it| it.at);
    let (top, bottom) = (layout.y(Lane::Lock(lock)), layout.y(Lane::Client(event.kind.client()?)));
    let (top, bottom) = (top + GAP, bottom - 3.0);
    let (y1, y2) = if is_answer { (top, bottom) } else { (bottom, top) };
    let ends = [layout.x(other), y1, layout.x(event.at), y2];
    let class = if granted { "fl-ask" } else { "fl-ask fl-no" };
    Some(line(layout, ends).key(event.id.0.into()).class(class))
}

/// The two ends of an arrow.
pub(crate) fn ends(canvas: &Canvas, message: &MessageSpan) -> [f64; 4] {
    let (layout, request) = (canvas.layout, &message.request);
    let y1 = layout.place_y(message.origin) + 3.0;
    let goal = layout.y(Lane::Row(request.store, request.row));
    // A store that forwards writes may be below the store that it forwards to.
    let y2 = if goal > y1 { goal - GAP - 3.0 } else { goal + GAP + 3.0 };
    // The arrow of a lost message ends half-way.
    let y2 = if message.answered.is_none() { f64::midpoint(y1, y2) } else { y2 };
    [layout.x(message.from), y1, layout.x(message.until), y2]
}

fn class(canvas: &Canvas, message: &MessageSpan) -> &'static str {
    match (message.answered, message.accepted) {
        (None, _) => "fl-write fl-lost",
        (_, false) => "fl-write fl-no",
        (Some(answer), true) if canvas.is_unwelcome(answer) => "fl-write fl-late",
        (Some(_), true) => "fl-write",
    }
}

fn arrow(canvas: &Canvas, message: &MessageSpan) -> Shape {
    let [x1, y1, x2, y2] = ends(canvas, message);
    // Text in bars keeps clear of vertical arrows only; slanted ones cross too many bars.
    if x1 == x2 {
        canvas.room.take(Area::new(x1, f64::midpoint(y1, y2), 2.0, (y2 - y1).abs() / 2.0));
    }
    group()
        .class(class(canvas, message))
        .with(line(canvas.layout, [x1, y1, x2, y2]))
        .with(Shape::new("path").attribute("d", head(x1, y1, x2, y2)))
}

fn tag(canvas: &Canvas, message: &MessageSpan) -> Shape {
    let [x1, y1, x2, y2] = ends(canvas, message);
    let (token, seen) = tag_text(canvas, message);
    let half = text_width(&[&*token, &*seen].concat(), 12.0) / 2.0 + 5.0;
    // Tries positions right and left of the arrow, farther and farther from its tip.
    let places = (0..8_u8).map(|n| {
        let back = 9.0 + 20.0 * f64::from(n / 2);
        let y = if y2 > y1 { y2 - back } else { y2 + back };
        let x = x2 - (x2 - x1) * ((y2 - y) / (y2 - y1)).min(1.0);
        let aside = half + 11.0;
        Area::new(if n % 2 == 0 { x + aside } else { x - aside }, y, half, 9.0)
    });
    let is_free = |it: &Area| {
        it.x >= half && it.x + half <= canvas.layout.width && canvas.room.blocker(it).is_none()
    };
    let Some(Area { x, y, .. }) = { places }.find(is_free) else {
        return group();
    };
    canvas.room.take(Area::new(x, y, half, 9.0));
    let [token, seen] = [token, seen].map(|it| Shape::new("tspan").says(it));
    group()
        .class(class(canvas, message))
        .with(rect(x - half, y - 9.0, 2.0 * half, 18.0).px("rx", 9.0))
        .with(text(x, y + 4.0).class("fl-tag").with(token).with(seen.class("fl-seen")))
}

/// The token, and the newer one that the store rejected it for.
fn tag_text(canvas: &Canvas, message: &MessageSpan) -> (String, String) {
    let Some(token) = message.request.token else { return ("–".to_owned(), String::new()) };
    let answer = message.answered.and_then(|answer| canvas.run.event(answer));
    let seen = match answer.map(|it| it.kind) {
        Some(EventKind::WriteRejected { reason: Reason::Stale { seen }, .. }) => {
            [" < ", &*seen.to_string()].concat()
        }
        _ => String::new(),
    };
    (token.to_string(), seen)
}

/// A line from one time to a later one.
pub(super) fn line(layout: &Layout, ends: [f64; 4]) -> Shape {
    let [x1, y1, x2, y2] = layout.trimmed_line(ends);
    shape::line(x1, y1, x2, y2)
}

/// An arrowhead: a triangle at the end of the line.
fn head(x1: f64, y1: f64, x2: f64, y2: f64) -> String {
    let length = (x2 - x1).hypot(y2 - y1).max(1.0);
    let (dx, dy) = ((x2 - x1) / length, (y2 - y1) / length);
    let (back_x, back_y) = (x2 - 8.0 * dx, y2 - 8.0 * dy);
    let point = |x: f64, y: f64| [&px(x), " ", &px(y)].concat();
    let corner = |side: f64| point(back_x - side * 4.5 * dy, back_y + side * 4.5 * dx);
    ["M", &point(x2, y2), "L", &corner(1.0), "L", &corner(-1.0), "z"].concat()
}

/// Writes accepted from a client that didn't hold the lock, over the result of a newer holder, or against a goal.
pub(super) fn unwelcome(picture: &Picture) -> Vec<EventId> {
    let unwelcome = [Property::NonHolderWriteAccepted, Property::AcknowledgedWriteLost];
    let verdicts = picture.run.verdicts.iter().filter(|it| unwelcome.contains(&it.property));
    let violations = verdicts.flat_map(|verdict| &verdict.violations);
    let mut answers: Vec<EventId> = violations.filter_map(|it| it.events.last()).copied().collect();
    if picture.has_goals() && picture.headline.impact() == Impact::Harm {
        answers.extend(picture.headline.events.last());
    }
    order::unique(&mut answers, |id| u64::from(id.0));
    answers
}

impl Canvas<'_> {
    pub(super) fn is_unwelcome(&self, answer: EventId) -> bool {
        self.unwelcome.binary_search(&answer).is_ok()
    }
}
