//! Draws what lasts: the holder of each lock, each client's lease, pauses, waits and jobs, and each row's values.

use super::{drawn::ValueSpan, harm, lock_delay, overlap};
use crate::{
    layout::{
        TEXT,
        room::Area,
        strips::{BAR, BELOW_LINE, JOB},
        text_width,
    },
    paint::{
        Canvas, coloured,
        labels::{attempt, label, words},
        shape::{Shape, group, line, rect},
    },
    story::{Lane, Reveal},
};
use fencelab::{
    edit::drag::HandleKind,
    program::Wait,
    sim::{Event, EventKind, JobSpan, LeaseSpan, PauseSpan, Place},
    time::Ms,
};

/// The height of a pause's bar.
const PAUSE: f64 = 22.0;
/// The height of a wait's bar, which leaves room for words below it.
const WAIT: f64 = 14.0;
/// A reader's own text spacing can make a label this many times as wide.
const WIDE_SPACING: f64 = 1.3;
/// The room between a picture and the edge of a phone's screen.
const PAGE_MARGIN: f64 = 12.0;

pub fn view(canvas: &Canvas) -> Shape {
    let drawn = &canvas.drawn;
    let lost = harm::lost_writes(canvas);
    let values = drawn.values.iter();
    let values = values.filter_map(|span| value(canvas, span, lost.contains(&span.since)));
    let below_pauses = group()
        .with(overlap::view(canvas))
        .with(group().with_all(unused_leases(canvas)))
        .with(group().with_all(drawn.leases.iter().filter_map(|span| holder(canvas, span))))
        .with(group().with_all(lock_delay::bars(canvas)))
        .with(group().with_all(drawn.jobs.iter().filter_map(|span| job(canvas, span))))
        .with(group().with_all(drawn.leases.iter().filter_map(|span| belief(canvas, span))));
    // A pause lies on top of a wait, so it takes its room first.
    let pauses = group().with_all(drawn.pauses.iter().filter_map(|span| pause(canvas, span)));
    let waits = canvas.story.waits.iter().take(canvas.layout.view.most());
    below_pauses
        .with(group().with_all(waits.filter_map(|span| wait(canvas, span))))
        .with(pauses)
        .with(group().with_all(values))
        .with(group().with_all(open_bars(canvas)))
}

/// The left and the right end of what lasts from one time to another.
pub(super) fn ends(canvas: &Canvas, from: Ms, until: Ms) -> (f64, f64) {
    let layout = canvas.layout;
    let (left, right) = layout.trimmed(layout.x(from), layout.x(until).min(layout.edge()));
    (left, right.max(left))
}

/// A bar around this y, with the first of the texts that fits.
fn bar(
    canvas: &Canvas,
    (left, right): (f64, f64),
    (y, height): (f64, f64),
    texts: &[String],
) -> [Shape; 2] {
    let text = label::within(canvas, texts, (left + 5.0, right - 3.0), y);
    [body((left, right), (y, height)), text.unwrap_or_else(group)]
}

pub(super) fn body((left, right): (f64, f64), (y, height): (f64, f64)) -> Shape {
    // Bars that follow each other stay apart.
    let width = (right - left - 1.0).max(2.0);
    rect(left, y - height / 2.0, width, height).px("rx", 5.0)
}

/// Who really holds the lock, and with which token.
fn holder(canvas: &Canvas, lease: &LeaseSpan) -> Option<Shape> {
    let y = canvas.layout.find(Lane::Lock(lease.lock))?;
    let granted = canvas.run.event(lease.granted)?.kind;
    let token = match granted {
        EventKind::ToldWrongly { .. } => return None,
        // A token that is fetched later doesn't come with the lock.
        EventKind::Granted { grant, .. } => grant.token,
        _ => lease.token,
    };
    let token = canvas.story.drawn_token(token);
    let (left, right) = ends(canvas, lease.from, lease.until);

    let mut texts = words::holder(lease, token, canvas.story.timeline(), canvas.lang);
    let to_screen_edge = canvas.layout.right() + PAGE_MARGIN - left;
    texts.retain(|text| text_width(text, TEXT) * WIDE_SPACING <= to_screen_edge);
    let shapes = bar(canvas, (left, right), (y, BAR), &texts);
    Some(coloured(canvas.cast, Some(lease.client)).class("fl-bar fl-held").with_all(shapes))
}

/// A thick line while a client holds the lock, and a dashed one while it only thinks so.
fn belief(canvas: &Canvas, lease: &LeaseSpan) -> Option<Shape> {
    let y = canvas.layout.find(Lane::Client(lease.client))?;
    let is_told_wrongly =
        matches!(canvas.run.event(lease.granted)?.kind, EventKind::ToldWrongly { .. });
    let lost_at = if is_told_wrongly { lease.from } else { lease.until };
    let (left, right) = ends(canvas, lease.from, lost_at.min(lease.believed_until));
    let shape =
        coloured(canvas.cast, Some(lease.client)).with(line(left, y, right, y).class("fl-valid"));
    let (left, right) = ends(canvas, lost_at, lease.believed_until);
    if right <= left {
        return Some(shape);
    }
    let is_paused = canvas.drawn.pauses.iter().any(|pause| {
        pause.client == lease.client && pause.from <= lost_at && lost_at < pause.until
    });
    let texts = if is_paused { Vec::new() } else { words::still_believes(canvas.lang) };
    // Without a store, the axis is right below the last client.
    let label_y = (y + 13.0).min(canvas.layout.axis - label::HALF);
    let label = label::within(canvas, &texts, (left + 4.0, right), label_y);
    let shape = shape.with(line(left, y, right, y).class("fl-belief"));
    Some(shape.with_all(label.map(|text| text.class("fl-word"))))
}

fn pause(canvas: &Canvas, pause: &PauseSpan) -> Option<Shape> {
    let y = canvas.layout.find(Lane::Client(pause.client))?;
    let known_until = canvas.reveal.known_until(canvas.run);
    let loses_lock = canvas.drawn.leases.iter().any(|lease| {
        let is_during = pause.from < lease.until && lease.until < pause.until.min(known_until);
        lease.client == pause.client
            && is_during
            && lease.believed_until > lease.until
            && expiry(canvas, lease).is_some()
    });
    let texts = words::pause(
        pause,
        &canvas.layout.spell(pause.until.minus(pause.from)),
        loses_lock,
        canvas.lang,
    );
    let (left, right) = ends(canvas, pause.from, pause.until);
    let shapes = bar(canvas, (left + 1.0, right), (y, PAUSE), &texts);
    let half = (right - left) / 2.0;
    canvas.room.take(Area::new(left + half, y, half, PAUSE / 2.0));
    let class = if pause.crashed { "fl-pause fl-crash" } else { "fl-pause" };
    Some(coloured(canvas.cast, Some(pause.client)).class(class).with_all(shapes))
}

/// A program's `wait`. It's left out if a reader has changed the run so that its worker acts meanwhile.
fn wait(canvas: &Canvas, wait: &Wait) -> Option<Shape> {
    let y = canvas.layout.find(Lane::Client(wait.client))?;
    let acts = canvas.drawn.events.iter().any(|event| {
        let is_request =
            matches!(event.kind, EventKind::WriteSent { .. } | EventKind::Released { .. });
        let is_during = wait.from < event.at && event.at < wait.until;
        is_request && is_during && event.kind.client() == Some(wait.client)
    });
    let until = match canvas.reveal {
        Reveal::SoFar(frame) => wait.until.min(frame.now),
        Reveal::All | Reveal::Before(_) => wait.until,
    };
    let (left, right) = ends(canvas, wait.from, until);
    if acts || right <= left {
        return None;
    }

    let texts = words::wait(&canvas.layout.spell(wait.until.minus(wait.from)), canvas.lang);
    let shapes = bar(canvas, (left, right), (y, WAIT), &texts);
    let half = (right - left) / 2.0;
    canvas.room.take(Area::new(left + half, y, half, WAIT / 2.0));
    Some(coloured(canvas.cast, Some(wait.client)).class("fl-bar fl-wait").with_all(shapes))
}

/// The event in which a lease expires. A lease can also be released or revoked, or get lost in a failover.
pub(super) fn expiry<'a>(canvas: &Canvas<'a>, lease: &LeaseSpan) -> Option<&'a Event> {
    let events = &canvas.run.events;
    let later = &events[events.partition_point(|event| event.at < lease.until)..];
    later.iter().take_while(|event| event.at == lease.until).find(|event| {
        matches!(event.kind, EventKind::LeaseExpired { client, lock, .. }
            if client == lease.client && lock == lease.lock)
    })
}

/// Below the line, so that a pause doesn't hide any part of it.
fn job(canvas: &Canvas, job: &JobSpan) -> Option<Shape> {
    let y = canvas.layout.find(Lane::Client(job.client))? + BELOW_LINE;
    let name = job.task.map(|task| canvas.cast.task(task).to_string());
    let until = job.until.min(canvas.reveal.known_until(canvas.run));
    let (left, right) = ends(canvas, job.from, until);
    let is_whole = job.finished && until == job.until;
    let length = is_whole.then(|| canvas.layout.spell(job.until.minus(job.from)));
    let has_name = name.is_some();
    let texts = words::job(name, length, canvas.cast, canvas.lang);
    let body = body((left, right), (y, JOB));
    let inside = label::within(canvas, &texts, (left + 5.0, right - 3.0), y);
    let needs_label = has_name && inside.is_none();
    let shapes = [body, inside.unwrap_or_else(group)];
    let half = (right - left) / 2.0;
    canvas.room.take(Area::new(left + half, y, half, JOB / 2.0));
    let known = coloured(canvas.cast, Some(job.client)).class("fl-bar fl-job").with_all(shapes);
    // In a question, a job that's still running mustn't seem to have ended.
    let rest = (until < job.until).then(|| {
        let shapes = bar(canvas, ends(canvas, until, Ms::FOREVER), (y, JOB), &["?".to_owned()]);
        coloured(canvas.cast, None).class("fl-unknown").with_all(shapes)
    });
    let beside =
        if needs_label { name_beside(canvas, job, &texts, (left, right), y) } else { None };
    Some(group().with(known).with_all(beside).with_all(rest))
}

/// The name of a job whose bar is too short for it. It follows the bar or, without room there, precedes it.
fn name_beside(
    canvas: &Canvas,
    job: &JobSpan,
    texts: &[String],
    (left, right): (f64, f64),
    y: f64,
) -> Option<Shape> {
    let jobs = canvas.drawn.jobs.iter().filter(|other| other.client == job.client);
    let later = jobs.filter(|other| other.started > job.started);
    let next = later.map(|other| canvas.layout.x(other.from)).fold(canvas.layout.edge(), f64::min);
    let text = texts.iter().find_map(|text| {
        let width = text_width(text, TEXT) + 2.0;
        let text = std::slice::from_ref(text);
        let after = (right + 4.0, next.min(right + 4.0 + width));
        let before = ((left - 4.0 - width).max(canvas.layout.names), left - 4.0);
        label::within(canvas, text, after, y).or_else(|| label::within(canvas, text, before, y))
    })?;
    Some(coloured(canvas.cast, Some(job.client)).with(text.class("fl-word")))
}

/// A value, in the colour of its writer. One that is lost is crossed out.
fn value(canvas: &Canvas, span: &ValueSpan, is_lost: bool) -> Option<Shape> {
    let y = canvas.layout.find(span.lane)?;
    let texts = words::value(&canvas.cast.value(span.value), canvas.cast);
    let mut shapes = bar(canvas, ends(canvas, span.from, span.until), (y, BAR), &texts);
    if is_lost {
        shapes = shapes.map(|shape| shape.word("text-decoration", "line-through"));
    }
    Some(coloured(canvas.cast, span.writer).class("fl-bar fl-value").with_all(shapes))
}

/// In a question, it's open what each row holds from the deciding moment on, and who holds a lock once that is asked.
fn open_bars<'c>(canvas: &'c Canvas) -> impl Iterator<Item = Shape> + 'c {
    let strips = canvas.layout.strips.iter().filter(|_| canvas.reveal.is_question());
    strips.filter_map(|strip| {
        let from = match strip.lane {
            Lane::Row(..) => canvas.reveal.known_until(canvas.run),
            Lane::Lock(lock) => {
                let mut untold = canvas.reveal.split(canvas.run).1.iter();
                let is_asked = |event: &&Event| {
                    event.kind.place() == Place::Lock(lock) && attempt::of(canvas, event).is_some()
                };
                untold.find(is_asked)?.at
            }
            Lane::Client(_) => return None,
        };
        let ends = ends(canvas, from, Ms::FOREVER);
        let shapes = bar(canvas, ends, (strip.y, PAUSE), &["?".to_owned()]);
        Some(coloured(canvas.cast, None).class("fl-unknown").with_all(shapes))
    })
}

/// A lease's handle is where the lease would expire. If it ended earlier, a dotted line leads from there to the handle.
fn unused_leases<'c>(canvas: &'c Canvas) -> impl Iterator<Item = Shape> + 'c {
    let handles = canvas.story.handles.iter().filter(|handle| {
        let is_shown =
            canvas.controls.is_some() || canvas.slider.handle() == Some((**handle).into());
        handle.kind == HandleKind::LeaseEnd && is_shown
    });
    handles.filter_map(|handle| {
        let lease = canvas.run.leases.iter().find(|lease| {
            let spec = canvas.story.timeline().locks.get(lease.lock.index());
            spec.is_some_and(|spec| spec.line == handle.line)
        })?;
        let y = canvas.layout.find(Lane::Client(lease.client))?;
        let (left, right) = ends(canvas, lease.until.max(lease.believed_until), handle.at);
        if right <= left {
            return None;
        }
        let texts = words::unused_lease(canvas.lang);
        let label = label::within(canvas, &texts, (left + 8.0, right), y + 9.5);
        let shape = coloured(canvas.cast, Some(lease.client))
            .class("fl-unused")
            .with(line(left, y, right, y));
        Some(shape.with_all(label.map(|text| text.class("fl-word"))))
    })
}
