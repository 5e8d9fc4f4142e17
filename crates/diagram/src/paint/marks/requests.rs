//! Draws requests to stores: an arrow that carries its token to that token's height, and gets through or doesn't.

use super::water::{self, Tank};
use crate::{
    layout::{
        Layout, TEXT,
        room::Area,
        strips::{BAR, BELOW_WATER},
        text_width,
    },
    paint::{
        Canvas, coloured,
        labels::{attempt, label, words},
        shape::{self, Shape, circle, group, px, rect, text},
    },
    story::{self, Lane, Reveal, lane_of, lane_of_place},
};
use fencelab::{
    ids::ClientId,
    sim::{Event, EventKind, MessageSpan, Place},
    time::Ms,
    token::Token,
    verdict::Impact,
};

/// Half the height of a token.
const TOKEN: f64 = 11.0;
/// How far from a gateway the line of a request ends, and goes on, if it bypasses that gateway.
const DETOUR: f64 = 4.0;
/// With more requests in view, words no longer keep clear of slanted arrows: that would take long.
pub const SLANTED_MAX: usize = 40;

/// A write, a raise or a read.
pub struct Request<'a> {
    client: ClientId,
    origin: Lane,
    sent: Ms,
    lane: Lane,
    arrives: Ms,
    token: Option<Token>,
    answer: Answer<'a>,
}

#[derive(Clone, Copy)]
enum Answer<'a> {
    Given(&'a Event),
    Lost,
    /// That's for the reader to work out.
    Open,
    /// It has travelled so far, from 0 to 1.
    OnItsWay(f64),
}

/// The requests in view.
pub fn all<'a>(canvas: &Canvas<'a>) -> Vec<Request<'a>> {
    let writes = canvas.drawn.messages.iter().filter_map(|message| write(canvas, message));
    let others = canvas.drawn.events.iter().filter_map(|event| other(canvas, event));
    let mut all: Vec<Request> = writes.chain(others).collect();
    all.sort_by_key(|request| request.sent);
    all
}

fn write<'a>(canvas: &Canvas<'a>, message: &MessageSpan) -> Option<Request<'a>> {
    let MessageSpan { request, sent, from, until, .. } = *message;
    let given = message.answered.filter(|answer| canvas.reveal.tells(*answer));
    let answer = match (given, canvas.reveal) {
        (Some(answer), _) => Answer::Given(canvas.run.event(answer)?),
        // What a gateway forwards, and in which order, is a result.
        (None, Reveal::Before(_)) if request.forwarded => return None,
        _ if message.answered.is_none() => Answer::Lost,
        (None, Reveal::SoFar(frame)) if from < until => {
            Answer::OnItsWay(f64::from(frame.now.minus(from).0) / f64::from(until.minus(from).0))
        }
        (None, Reveal::SoFar(frame)) => Answer::OnItsWay(frame.travelled),
        (None, _) => Answer::Open,
    };
    let untold = canvas.reveal.split(canvas.run).1.iter();
    let may_have_new_token = untold.take_while(|event| event.id < sent).any(|event| {
        event.kind.client() == Some(request.client)
            && matches!(event.kind.place(), Place::Lock(_))
            && !matches!(event.kind, EventKind::LeaseExpired { .. })
    });
    Some(Request {
        client: request.client,
        origin: match message.origin {
            Place::Store(gateway) => Lane::Row(gateway, request.row),
            place => lane_of_place(place),
        },
        sent: from,
        lane: Lane::Row(request.store, request.row),
        arrives: until,
        token: request.token.filter(|_| !may_have_new_token),
        answer,
    })
}

/// A raise or a read, which takes no time.
fn other<'a>(canvas: &Canvas<'a>, event: &'a Event) -> Option<Request<'a>> {
    let is_told = canvas.reveal.tells(event.id);
    let lane = match event.kind {
        EventKind::Raised { .. }
        | EventKind::RaiseRejected { .. }
        | EventKind::ReadServed { cached: false, .. }
        | EventKind::ReadRejected { .. } => lane_of(&event.kind),
        // That it isn't sent is a result.
        EventKind::WriteSkipped { store, row, .. } if !is_told => {
            attempt::of(canvas, event)?;
            Lane::Row(store, row)
        }
        _ => return None,
    };
    let client = event.kind.client()?;
    let token = event.kind.token().or_else(|| token_of(canvas, client, event));
    Some(Request {
        client,
        origin: Lane::Client(client),
        sent: event.at,
        lane,
        arrives: event.at,
        token: token.filter(|_| is_told),
        answer: if is_told { Answer::Given(event) } else { Answer::Open },
    })
}

/// The token that a rejected raise or read has carried.
fn token_of(canvas: &Canvas, client: ClientId, event: &Event) -> Option<Token> {
    let (EventKind::RaiseRejected { lock, .. } | EventKind::ReadRejected { lock, .. }) = event.kind
    else {
        return None;
    };
    let mut leases = canvas.run.leases.iter().filter(|lease| lease.granted < event.id);
    leases.rfind(|lease| lease.client == client && lease.lock == lock)?.token
}

impl Request<'_> {
    /// The token, if the store looks at it.
    fn shown_token(&self, canvas: &Canvas) -> Option<Token> {
        let Lane::Row(store, _) = self.lane else { return None };
        let is_looked_at = story::policy(canvas.story.timeline(), store).keeps_token();
        canvas.story.drawn_token(self.token).filter(|_| is_looked_at || canvas.reveal.is_question())
    }

    /// Where it starts.
    fn start(&self, canvas: &Canvas) -> (f64, f64) {
        let y = canvas.layout.y(self.origin);
        let is_forwarded = matches!(self.origin, Lane::Row(..));
        let downward = (canvas.layout.y(self.lane) - y).signum();
        (canvas.layout.x(self.sent), if is_forwarded { y + downward * BAR / 2.0 } else { y })
    }

    /// Where the store decides on it, or as far as it gets.
    fn goal(&self, canvas: &Canvas) -> (f64, f64) {
        let x = canvas.layout.x(self.arrives);
        let tank = canvas.tanks.iter().find(|tank| tank.is_for(self.lane));
        let strip = tank.map(|tank| &tank.strip).or_else(|| canvas.layout.strip(self.lane));
        let (top, bottom) = strip.map_or((0.0, 0.0), |strip| strip.tank());
        let at_gate = (bottom - BELOW_WATER).max(top + TOKEN);
        let y = tank.zip(self.token).map_or(at_gate, |(tank, token)| Tank::y(tank, token));
        match self.answer {
            Answer::Given(_) => (x, y),
            Answer::Lost => (x, top - 2.0),
            // Its height would tell the answer.
            Answer::Open => (x, top + TOKEN),
            Answer::OnItsWay(part) => {
                let (from_x, from_y) = self.start(canvas);
                let part = part.min(1.0);
                (from_x + (x - from_x) * part, from_y + (y - from_y) * part)
            }
        }
    }

    /// The event in which the store changes the row's value for it, if that is told.
    fn applied<'e>(&self, canvas: &Canvas<'e>) -> Option<&'e Event> {
        let Answer::Given(answer) = self.answer else { return None };
        let mut later = canvas.reveal.split(canvas.run).0.get(answer.id.index()..)?.iter();
        match answer.kind {
            EventKind::WriteAccepted { .. } => later.next(),
            EventKind::WriteChecked { .. } => later.take(canvas.layout.view.most()).find(|event| {
                matches!(event.kind, EventKind::WriteAccepted { .. })
                    && event.causes.contains(&answer.id)
            }),
            _ => None,
        }
    }
}

/// The arrows, and the tokens on top of them.
pub fn arrows(canvas: &Canvas, requests: &[Request]) -> Shape {
    let tokens: Vec<Shape> = requests.iter().filter_map(|request| token(canvas, request)).collect();
    let is_crowded = requests.len() > SLANTED_MAX;
    let arrows = requests.iter().map(|request| arrow(canvas, request, is_crowded));
    group().with(group().with_all(arrows)).with(group().with_all(tokens))
}

fn arrow(canvas: &Canvas, request: &Request, is_crowded: bool) -> Shape {
    let layout = canvas.layout;
    let (start, goal) = (request.start(canvas), request.goal(canvas));
    let value_top = layout.y(request.lane) - BAR / 2.0;
    let shape = coloured(canvas.cast, Some(request.client));
    if let Answer::Given(Event { kind: EventKind::ReadServed { .. }, .. }) = request.answer {
        let (from, to) = ((goal.0, value_top), (start.0, start.1 + 4.0));
        take_room(canvas, from, to, is_crowded);
        return shape
            .class("fl-request fl-read")
            .with(segment(layout, to, from))
            .with(head(from, to));
    }
    take_room(canvas, start, goal, is_crowded);
    let shape = shape.class(class(request)).with_all(way(canvas, request, start, goal));
    let Some(applied) = request.applied(canvas) else { return shape };
    let end = (layout.x(applied.at), value_top);
    take_room(canvas, goal, end, is_crowded);
    shape.with(group().class("fl-through").with(segment(layout, goal, end)).with(head(goal, end)))
}

/// The line of a request. It's interrupted at a gateway that the request doesn't go through.
fn way(canvas: &Canvas, request: &Request, start: (f64, f64), goal: (f64, f64)) -> Vec<Shape> {
    let layout = canvas.layout;
    let at_height = |y: f64| (start.0 + (goal.0 - start.0) * (y - start.1) / (goal.1 - start.1), y);
    let (mut shapes, mut from) = (Vec::new(), start);
    for strip in &layout.strips {
        let Lane::Row(store, _) = strip.lane else { continue };
        let forward =
            canvas.story.timeline().stores.get(store.index()).and_then(|spec| spec.forwards);
        let is_gateway =
            forward.is_some_and(|forward| Place::Store(forward.to) == request.lane.place());
        let (top, bottom) = (strip.tank().0 - DETOUR, strip.y + BAR / 2.0 + 2.0 + DETOUR);
        if !is_gateway
            || request.origin.place() == strip.lane.place()
            || top < from.1
            || goal.1 < bottom
        {
            continue;
        }
        shapes.push(segment(layout, from, at_height(top)));
        from = at_height(bottom);
        let label =
            label::near(canvas, &words::bypass(canvas.lang), from.0, &[bottom + 6.0, top - 6.0]);
        shapes.extend(label.map(|text| text.class("fl-word")));
    }
    shapes.push(segment(layout, from, goal));
    shapes
}

fn class(request: &Request) -> &'static str {
    match request.answer {
        Answer::Given(event) => match event.kind {
            EventKind::Raised { .. } => "fl-request fl-raise",
            EventKind::WriteReplayed { .. } => "fl-request fl-replayed",
            kind if kind.rejected().is_some() => "fl-request fl-no",
            _ => "fl-request fl-yes",
        },
        Answer::Lost => "fl-request fl-lost",
        Answer::Open => "fl-request fl-open",
        Answer::OnItsWay(_) => "fl-request fl-on-its-way",
    }
}

/// The token at the end of the arrow: filled if the store takes it. Where tokens would hide each other, it's a dot.
fn token(canvas: &Canvas, request: &Request) -> Option<Shape> {
    let (x, y) = request.goal(canvas);
    let words = match (request.shown_token(canvas), request.answer) {
        (_, Answer::Lost) => return None,
        (Some(token), Answer::Open) => words::token(token, canvas.story.timeline()) + "?",
        (Some(token), _) => words::token(token, canvas.story.timeline()),
        (None, Answer::Open) => "?".to_owned(),
        (None, Answer::Given(event)) if event.kind.rejected().is_none() && !is_replay(event) => {
            return None;
        }
        (None, _) => String::new(),
    };
    let half = half_width(&words);
    let area = Area::new(x, y, half, TOKEN);
    let mut shape = coloured(canvas.cast, Some(request.client))
        .attribute("class", format!("fl-token {}", class(request)));
    if let Answer::Given(event) = request.answer {
        shape =
            shape.with(Shape::new("title").says(canvas.story.event_sentence(event, canvas.lang)));
        if canvas.spotlight == Some(event.id) {
            shape = shape.word("data-lands", "");
        }
    }
    let is_inside =
        x - half >= canvas.layout.first_seen() - 2.0 && x + half <= canvas.layout.right();
    if words.is_empty()
        || !is_inside
        || canvas.room.blocker(&Area::new(x, y, half - 3.0, 7.0)).is_some()
    {
        return Some(shape.with(circle(x, y, 5.0)));
    }
    canvas.room.take(area);
    canvas.word_room.take(area);
    let body = rect(x - half, y - TOKEN, 2.0 * half, 2.0 * TOKEN).px("rx", TOKEN);
    Some(shape.with(body).with(text(x, y + 4.0).says(words)))
}

fn is_replay(event: &Event) -> bool {
    matches!(event.kind, EventKind::WriteReplayed { .. })
}

/// A glow behind the place where the answer in the spotlight is given.
pub fn spotlight(canvas: &Canvas, requests: &[Request]) -> Shape {
    let impact = if canvas.reveal.is_question() {
        Impact::Nothing
    } else {
        canvas.story.run.outcome.impact()
    };
    group().with_all(requests.iter().filter_map(|request| {
        let Answer::Given(event) = request.answer else { return None };
        if canvas.spotlight != Some(event.id) {
            return None;
        }
        let (x, y) = request.goal(canvas);
        // Without a check, what matters happens to the value.
        let is_checked = request.shown_token(canvas).is_some() || event.kind.rejected().is_some();
        let y = if is_checked { y } else { canvas.layout.y(request.lane) };
        Some(circle(x, y, 27.0).class("fl-spotlight").word("data-impact", impact.as_text()))
    }))
}

/// A cross where a store stops a request: at the corner of its token, or in place of a token.
fn cross(canvas: &Canvas, request: &Request) -> Option<Shape> {
    const RADIUS: f64 = 6.5;
    let Answer::Given(event) = request.answer else { return None };
    event.kind.rejected()?;
    let (mut x, mut y) = request.goal(canvas);
    if let Some(token) = request.shown_token(canvas) {
        x += half_width(&words::token(token, canvas.story.timeline()));
        y -= TOKEN - 1.0;
    }
    canvas.room.take(Area::around(x, y, RADIUS));
    let strokes = shape::path(x, y, "m-2.6 -2.6l5.2 5.2m0 -5.2l-5.2 5.2");
    Some(group().class("fl-stopped-here").with(circle(x, y, RADIUS)).with(strokes))
}

fn half_width(token: &str) -> f64 {
    (text_width(token, TEXT) / 2.0 + 3.0).max(TOKEN)
}

/// At each token that doesn't simply get through: that it doesn't, and why not.
pub fn answers(canvas: &Canvas, requests: &[Request]) -> Shape {
    let crosses = group().with_all(requests.iter().filter_map(|request| cross(canvas, request)));
    group().with(crosses).with_all(requests.iter().filter_map(|request| {
        let (x, y) = request.goal(canvas);
        let token = request.shown_token(canvas);
        let texts = match request.answer {
            Answer::Given(event) => {
                words::answer(event, token, canvas.story.timeline(), canvas.lang)
            }
            Answer::Lost => words::lost(canvas.lang),
            Answer::Open | Answer::OnItsWay(_) => return None,
        };
        let below = if matches!(request.answer, Answer::Lost) { 9.0 } else { TOKEN + 9.0 };
        let value_top = canvas.layout.y(request.lane) - BAR / 2.0;
        let mut heights = vec![y + below, y, y - below];
        heights.retain(|middle| middle + label::HALF <= value_top);
        let is_off_surface = |area: &Area| !water::is_on_surface(canvas, area);
        label::suitable(canvas, &texts, (x, f64::MAX), &heights, &is_off_surface)
            .map(|label| label.text)
            .or_else(|| label::near(canvas, &texts, x, &heights))
    }))
}

/// Keeps words away from a line.
pub fn take_room(canvas: &Canvas, (x1, y1): (f64, f64), (x2, y2): (f64, f64), is_crowded: bool) {
    if x1 == x2 {
        canvas.room.take(Area::new(x1, f64::midpoint(y1, y2), 2.0, (y2 - y1).abs() / 2.0));
    } else if !is_crowded {
        let [x1, y1, x2, y2] = canvas.layout.trimmed_line([x1, y1, x2, y2]);
        for piece in Area::along_line((x1, y1), (x2, y2)) {
            canvas.room.take(piece);
        }
    }
}

/// A line from one point to another that isn't earlier.
pub fn segment(layout: &Layout, (x1, y1): (f64, f64), (x2, y2): (f64, f64)) -> Shape {
    let [x1, y1, x2, y2] = layout.trimmed_line([x1, y1, x2, y2]);
    shape::line(x1, y1, x2, y2)
}

/// An arrowhead at the end of a line.
fn head((x1, y1): (f64, f64), (x2, y2): (f64, f64)) -> Shape {
    let length = (x2 - x1).hypot(y2 - y1).max(1.0);
    let (dx, dy) = ((x2 - x1) / length, (y2 - y1) / length);
    let (back_x, back_y) = (x2 - 8.0 * dx, y2 - 8.0 * dy);
    let corners =
        [(x2, y2), (back_x - 4.5 * dy, back_y + 4.5 * dx), (back_x + 4.5 * dy, back_y - 4.5 * dx)];
    let [tip, left, right] = corners.map(|(x, y)| format!("{} {}", px(x), px(y)));
    Shape::new("path").attribute("d", format!("M{tip}L{left}L{right}z"))
}
