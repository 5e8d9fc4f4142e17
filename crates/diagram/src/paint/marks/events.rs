//! Says what happens where it happens: a dot and a word for each step of a worker, a stroke and a word for each fault.

use super::requests::{SLANTED_MAX, segment, take_room};
use crate::{
    layout::{
        TEXT, names,
        room::{Area, Room},
        strips::{BAR, FAULT_ROW},
        text_width,
    },
    paint::{
        Canvas, coloured,
        labels::{
            attempt::{self, Attempt, Reply},
            label::{self, Label},
            pointer::Pointer,
            words,
        },
        shape::{Shape, circle, group, line},
    },
    story::{Lane, lane_of},
};
use fencelab::{
    ids::{ClientId, RowId},
    sim::{Event, EventKind, PauseSpan, Place},
    time::Ms,
};

/// How far the middle of a label is from its client's line.
pub(super) const BESIDE_LINE: f64 = 19.0;

/// The lane in which a deed is told: its worker's, unless a lock or a store does it by itself.
fn lane(event: &Event, attempt: Attempt) -> Lane {
    match event.kind.client() {
        Some(client) if !matches!(attempt, Attempt::Expiry | Attempt::Forgotten) => {
            Lane::Client(client)
        }
        _ => lane_of(&event.kind),
    }
}

/// When a slow request to the lock service was sent; for other events, their own time.
fn begins(canvas: &Canvas, event: &Event) -> Ms {
    let mut causes = event.causes.iter().filter_map(|id| canvas.run.event(*id));
    let is_its_ask = |cause: &&Event| {
        cause.line == event.line && matches!(cause.kind, EventKind::AskSent { .. })
    };
    causes.find(is_its_ask).unwrap_or(event).at
}

/// The dots and strokes.
pub fn dots(canvas: &Canvas) -> Shape {
    let slow = canvas.drawn.events.iter().filter_map(|event| slow_message(canvas, event));
    let dots = canvas.drawn.steps.iter().filter_map(|event| dot(canvas, event));
    group().with(group().with_all(slow)).with(group().with_all(dots))
}

fn dot(canvas: &Canvas, event: &Event) -> Option<Shape> {
    let (attempt, _) = attempt::of(canvas, event)?;
    let strip = canvas.layout.strip(lane(event, attempt))?;
    let x = canvas.layout.x(begins(canvas, event));
    if x > canvas.layout.edge() {
        return None;
    }
    let (shape, mark) = match (strip.lane, attempt) {
        (_, Attempt::Expiry | Attempt::Forgotten | Attempt::NoReply) => return None,
        (Lane::Client(client), _) => {
            canvas.room.take(Area::around(x, strip.y, 4.0));
            (coloured(canvas.cast, Some(client)).class("fl-dot"), circle(x, strip.y, 4.5))
        }
        (lane, _) => {
            let top = if matches!(lane, Lane::Row(..)) { strip.tank().0 } else { strip.top + 1.0 };
            let bottom = strip.y + BAR / 2.0 + 3.0;
            canvas.room.take(Area::new(
                x,
                f64::midpoint(top, bottom),
                2.0,
                (bottom - top) / 2.0 - 2.0,
            ));
            (group().class("fl-fault"), line(x, top, x, bottom))
        }
    };
    // No tooltip shows during a drag, and each would have to be rewritten at every step.
    let is_dragging = canvas.controls.is_some_and(|controls| controls.held.is_some());
    let has_title = canvas.reveal.tells(event.id) && !is_dragging;
    let title = has_title.then(|| canvas.story.event_sentence(event, canvas.lang));
    Some(shape.with_all(title.map(|title| Shape::new("title").says(title))).with(mark))
}

/// A request to the lock service or its answer, if it takes a while.
fn slow_message(canvas: &Canvas, event: &Event) -> Option<Shape> {
    let layout = canvas.layout;
    let client = event.kind.client()?;
    let at_client = layout.y(Lane::Client(client));
    let (from, to) = match event.kind {
        EventKind::AskSent { lock, arrives_at, .. } => {
            let at_lock = layout.y(Lane::Lock(lock)) + BAR / 2.0;
            ((layout.x(event.at), at_client), (layout.x(arrives_at), at_lock))
        }
        EventKind::GrantHeard { lock, .. } if canvas.reveal.tells(event.id) => {
            let mut causes = event.causes.iter().filter_map(|id| canvas.run.event(*id));
            let granted = causes.rfind(|cause| cause.kind.place() == Place::Lock(lock))?;
            let at_lock = layout.y(Lane::Lock(lock)) + BAR / 2.0;
            ((layout.x(granted.at), at_lock), (layout.x(event.at), at_client))
        }
        _ => return None,
    };
    take_room(canvas, from, to, canvas.drawn.events.len() > 4 * SLANTED_MAX);
    Some(coloured(canvas.cast, Some(client)).class("fl-ask").with(segment(layout, from, to)))
}

/// Whether it's a fault, and so perhaps the cause of the accident.
fn is_fault(attempt: Attempt) -> bool {
    matches!(
        attempt,
        Attempt::Lock(_)
            | Attempt::Store(_)
            | Attempt::Clock(_)
            | Attempt::CutOff
            | Attempt::Forgotten
            | Attempt::Heal
            | Attempt::ReleaseOf(_)
    )
}

/// Faults get the space first, then words that have no shorter form, and last those that a bar says anyway.
fn urgency(attempt: Attempt) -> u8 {
    match attempt {
        _ if is_fault(attempt) => 0,
        Attempt::Write(_) | Attempt::ReadCache | Attempt::Read => 2,
        Attempt::Expiry => 3,
        _ => 1,
    }
}

/// The words.
pub fn words(canvas: &Canvas) -> Shape {
    // A lease that runs out after all else is no part of the story.
    let is_ending = |event: &&Event| {
        matches!(event.kind, EventKind::LeaseExpired { .. } | EventKind::BeliefEnded { .. })
    };
    let last_deed = canvas.run.events.iter().rfind(|event| !is_ending(event)).map(|event| event.at);
    let mut captions: Vec<Caption> = Vec::new();
    // The place in `captions` of each lane's latest.
    let mut latest: Vec<(Lane, usize)> = Vec::new();
    for &event in &canvas.drawn.steps {
        let Some((attempt, reply)) = attempt::of(canvas, event) else { continue };
        let lane = lane(event, attempt);
        let before = latest.iter_mut().find(|(other, _)| *other == lane).map(|(_, place)| place);
        let is_repeated = before.as_deref().is_some_and(|place| {
            let earlier = &captions[*place];
            earlier.attempt == attempt && earlier.reply == reply
        });
        // One word is enough for a row of these.
        let is_routine = is_repeated && matches!(attempt, Attempt::Renew | Attempt::Expiry);
        if let Some(place) = before.as_deref().filter(|_| is_repeated && is_denial(attempt, reply))
        {
            captions[*place].count += 1;
            captions[*place].last_at = event.at;
            continue;
        }
        let is_too_late = attempt == Attempt::Expiry && Some(event.at) >= last_deed;
        // A client that is down waits for no reply.
        let is_down = |pause: &&PauseSpan| {
            pause.crashed
                && lane == Lane::Client(pause.client)
                && (pause.from..pause.until).contains(&event.at)
        };
        let is_unheard = attempt == Attempt::NoReply && canvas.drawn.pauses.iter().any(is_down);
        // One label is enough for a value that goes to several stores at once: the arrows show where.
        let is_labelled = is_repeated
            && before.as_deref().is_some_and(|place| {
                let earlier = captions[*place].event;
                earlier.at == event.at && are_twins(earlier, event)
            });
        if is_labelled || is_routine || is_too_late || is_unheard {
            continue;
        }
        let previous = before.as_deref().map(|place| captions[*place].event.at);
        if let Some(place) = before {
            captions[*place].next = Some(event.at);
            *place = captions.len();
        } else {
            latest.push((lane, captions.len()));
        }
        captions.push(Caption {
            event,
            attempt,
            reply,
            previous,
            next: None,
            count: 1,
            last_at: event.at,
        });
    }
    let in_turn = (0..=3)
        .flat_map(|turn| captions.iter().filter(move |caption| urgency(caption.attempt) == turn));
    let pointer_room = Room::default();
    let written: Vec<Written> =
        in_turn.filter_map(|caption| write(canvas, caption, &pointer_room)).collect();
    let pointers = written.iter().filter_map(|written| clear_pointers(canvas, written));
    group()
        .with(group().with_all(pointers))
        .with_all(written.into_iter().map(|written| written.words))
}

/// A caption in its place.
struct Written {
    words: Shape,
    client: Option<ClientId>,
    pointers: Vec<Pointer>,
}

/// In a crowd, a label may have had to stand in a pointer's way. The label matters more, so that pointer is left out.
fn clear_pointers(canvas: &Canvas, written: &Written) -> Option<Shape> {
    let clear = written.pointers.iter().filter(|pointer| pointer.is_clear(canvas));
    let lines: Vec<Shape> = clear.map(|pointer| pointer.view()).collect();
    (!lines.is_empty()).then(|| coloured(canvas.cast, written.client).with_all(lines))
}

struct Caption<'a> {
    event: &'a Event,
    attempt: Attempt,
    reply: Reply,
    /// The time of the caption before it in its lane.
    previous: Option<Ms>,
    /// The time of the next caption in its lane.
    next: Option<Ms>,
    /// How many such steps in a row it stands for.
    count: u32,
    /// When the last of them happens.
    last_at: Ms,
}

fn is_denial(attempt: Attempt, reply: Reply) -> bool {
    attempt == Attempt::Acquire && reply == Reply::No
}

/// Whether one client sends the same value to two stores in these events.
fn are_twins(one: &Event, other: &Event) -> bool {
    let EventKind::WriteSent { request: one, .. } = one.kind else { return false };
    let EventKind::WriteSent { request: other, .. } = other.kind else { return false };
    one.client == other.client && one.value == other.value && one.store != other.store
}

/// The name of a write's store, if a write to another store would otherwise have the same label.
fn store_to_name(canvas: &Canvas, event: &Event, attempt: Attempt) -> Option<String> {
    if !matches!(attempt, Attempt::Write(_) | Attempt::Add(_)) || canvas.story.is_long() {
        return None;
    }
    let twins = || canvas.run.events.iter().filter(|other| are_twins(event, other));
    if twins().next().is_none() || twins().any(|twin| twin.at == event.at) {
        return None;
    }
    let lane = Lane::Row(event.kind.request()?.store, RowId(0));
    Some(names::name(canvas.cast, lane, canvas.lang))
}

/// The words of a caption, and pointers to them if they need any. `pointer_room` has the pointers so far.
fn write(canvas: &Canvas, caption: &Caption, pointer_room: &Room) -> Option<Written> {
    let Caption { event, attempt, reply, next, count, .. } = *caption;
    let strip = canvas.layout.strip(lane(event, attempt))?;
    let x = canvas.layout.x(begins(canvas, event));
    let mut texts = words::attempt(event, attempt, reply, canvas.story.timeline(), canvas.lang);
    if let Some(store) = store_to_name(canvas, event, attempt) {
        texts = words::with_store(&texts, &store);
    }
    if count > 1 {
        texts = texts.iter().map(|text| format!("{text} ×{count}")).collect();
    }
    if attempt == Attempt::Expiry {
        // The end of its bar says much the same, so it stands there or nowhere.
        let half = text_width(texts.first()?, TEXT) / 2.0;
        let text = label::within(
            canvas,
            &texts,
            (x - half, (x + 2.0 * half).min(canvas.layout.edge())),
            strip.bottom - 7.0,
        )?;
        let words = coloured(canvas.cast, None).with(text.class("fl-word fl-quiet"));
        return Some(Written { words, client: None, pointers: Vec::new() });
    }
    let (above, below) = (strip.y - BESIDE_LINE, strip.y + BESIDE_LINE);
    let (client, mut heights) = match strip.lane {
        Lane::Client(client) if attempt == Attempt::NoReply => (Some(client), vec![below, above]),
        Lane::Client(client) if strip.y - strip.top > 35.0 => {
            (Some(client), vec![above, above - 15.2, below])
        }
        Lane::Client(client) => (Some(client), vec![above, below, above - 15.2]),
        Lane::Lock(_) => (None, vec![strip.bottom - 7.0, strip.bottom + 8.0]),
        Lane::Row(..) => {
            (None, vec![strip.bottom - 7.0, strip.tank().0 + 10.0, strip.tank().1 - 10.0])
        }
    };
    if is_fault(attempt) && strip.fault_rows > 0 {
        let first = if client.is_some() { below } else { strip.bottom - 7.0 };
        heights.splice(1..1, (1..=strip.fault_rows).map(|row| first + f64::from(row) * FAULT_ROW));
    }
    let class = match attempt {
        _ if client.is_none() => "fl-word fl-befalls",
        _ if matches!(reply, Reply::Value(_)) => "fl-word fl-read-value",
        _ if reply == Reply::No => "fl-word fl-failed",
        _ => "fl-word",
    };
    let place = (x, next.map_or(f64::MAX, |at| canvas.layout.x(at)));
    let pointers_to = |area: &Area| pointers(canvas, caption, client, (x, strip.y), area);
    let suits = |area: &Area| {
        area.y + area.along <= canvas.layout.axis
            && pointer_room.blocker(area).is_none()
            && pointers_to(area).iter().all(|pointer| pointer.is_clear(canvas))
    };
    let shape = coloured(canvas.cast, client);
    let (shape, Label { text, area }) = if is_fault(attempt) {
        let label = label::suitable(canvas, &texts, place, &heights, &suits)
            .or_else(|| label::vital(canvas, &texts, place, &heights));
        (shape.class("fl-cause"), label?)
    } else {
        // A write's arrow says that it's a write. So its value alone, in the right place, is better than more words elsewhere.
        let whole =
            if matches!(attempt, Attempt::Write(_)) { &texts[..texts.len().min(2)] } else { &[] };
        let label = label::over(canvas, whole, place, heights[0], &suits)
            .or_else(|| label::suitable(canvas, &texts, place, &heights, &suits))
            .or_else(|| label::before(canvas, &texts, place, &heights));
        (shape, label?)
    };

    let pointers = pointers_to(&area);
    for pointer in &pointers {
        pointer.take(pointer_room);
    }
    Some(Written { words: shape.with(text.class(class)), client, pointers })
}

/// The pointers that a caption needs if its words are in this area. Its dot is at `(x, y)`.
fn pointers(
    canvas: &Canvas,
    caption: &Caption,
    client: Option<ClientId>,
    (x, y): (f64, f64),
    area: &Area,
) -> Vec<Pointer> {
    let Caption { previous, next, count, last_at, .. } = *caption;
    let mut others = [previous, next].into_iter().flatten().map(|at| canvas.layout.x(at));
    // Other words may stand between these and their dot.
    let is_in_upper_row = area.y < y - BESIDE_LINE - 1.0;
    // Words above a pause's bar would seem to name a step during that pause.
    let is_over_pause = canvas.drawn.pauses.iter().any(|pause| {
        let (left, right) = (canvas.layout.x(pause.from), canvas.layout.x(pause.until));
        Some(pause.client) == client && x <= left && left + 10.0 < area.x && area.x < right
    });
    let is_near_another = others.any(|other| seems_to_name(area, other, x));
    let is_ambiguous = is_over_pause || client.is_some() && (is_in_upper_row || is_near_another);
    let last_x = canvas.layout.x(last_at).min(canvas.layout.edge());
    let dots = [(is_ambiguous || count > 1).then_some(x), (count > 1).then_some(last_x)];
    dots.into_iter().flatten().map(|x| Pointer::new((x, y), area)).collect()
}

/// Whether words about the dot at `own` could be taken for words about the dot at `other`.
fn seems_to_name(words: &Area, other: f64, own: f64) -> bool {
    /// Dots that are closer than this look like one.
    const APART: f64 = 3.0;
    /// Words that end this close to a dot seem to stand beside it.
    const BESIDE: f64 = 15.0;
    let (to_other, to_own) = ((words.x - other).abs(), (words.x - own).abs());
    let is_between = to_own > words.across / 2.0 && to_other < words.across + BESIDE;
    (other - own).abs() >= APART && (to_other < to_own || is_between)
}

/// The story of a question, for those who don't see its picture.
pub fn in_words(canvas: &Canvas) -> String {
    let mut sentences = Vec::new();
    for &event in &canvas.drawn.steps {
        let is_pause = matches!(event.kind, EventKind::Paused { .. } | EventKind::Crashed { .. });
        let sentence = if canvas.reveal.tells(event.id) || is_pause {
            canvas.story.event_sentence(event, canvas.lang)
        } else if let Some((attempt, reply)) = attempt::of(canvas, event) {
            let who =
                names::name(canvas.cast, lane(event, attempt), canvas.lang).replace('\n', " ");
            let texts = words::attempt(event, attempt, reply, canvas.story.timeline(), canvas.lang);
            format!("{who}: {}", texts.first().map_or("", String::as_str))
        } else {
            continue;
        };
        sentences.push(format!("{} {sentence}", event.at));
    }
    if canvas.reveal.is_question() {
        sentences.push(words::results_are_open(canvas.lang));
    } else {
        sentences.push(canvas.story.sentence(canvas.lang));
    }
    sentences.join(" ")
}
