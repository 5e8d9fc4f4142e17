//! Draws the lanes: the holder of each lock, each client's lease, pauses and jobs, and each row's values.

use super::Canvas;
use crate::{
    draw::{
        layout::{JOB, Lane, text_width},
        room::Area,
        shape::{self, Shape, group, line, rect},
    },
    ui::words::words,
};
use fencelab::{
    edit::drag::HandleKind,
    ids::{ClientId, LockId, RowId},
    sim::LeaseSpan,
    time::Ms,
    token::Token,
};

/// The gap between the strips of two lanes.
const GAP: f64 = 4.0;
/// The size of small text.
const SMALL: f64 = 12.0;

pub(crate) fn view(canvas: &Canvas, hatch: &str) -> Shape {
    let lanes = canvas.layout.lanes.iter().map(|&(lane, y)| {
        let content = match lane {
            Lane::Lock(lock) => lock_lane(canvas, lock, y),
            Lane::Client(client) => client_lane(canvas, client, y, hatch),
            Lane::Row(..) => row_lane(canvas, lane, y),
        };
        let (left, right) = (canvas.layout.x(Ms::ZERO), canvas.layout.right() - 8.0);
        group().class("fl-lane").with(line(left, y, right, y).class("fl-line")).with(content)
    });
    // What's in the lanes gets the space first.
    let lanes = group().with_all(lanes);
    group().with(strips(canvas)).with(unused_leases(canvas)).with(lanes)
}

/// A name between two lines could belong to either, so each lane shares a strip with its name.
fn strips(canvas: &Canvas) -> Shape {
    let layout = canvas.layout;
    let (x, right) = layout.trimmed(0.5, layout.right() - 0.5);
    group().with_all(layout.strips.iter().map(|strip| {
        let height = strip.end - strip.start - GAP;
        rect(x, strip.start + 0.5, right - x, height).px("rx", 4.0).class("fl-strip")
    }))
}

/// A lease's handle is where the lease would expire. If it ended earlier, an outline leads from there to the handle.
fn unused_leases(canvas: &Canvas) -> Shape {
    let layout = canvas.layout;
    let handles = canvas.picture.handles.iter().filter(|it| {
        let is_shown = match layout.is_low {
            true => canvas.choice.handle() == Some((**it).into()),
            false => canvas.controls.is_some(),
        };
        it.kind == HandleKind::LeaseEnd && is_shown
    });
    group().with_all(handles.filter_map(|handle| {
        let lease = canvas.run.leases.iter().find(|lease| {
            let spec = canvas.picture.timeline().locks.get(lease.lock.index());
            spec.is_some_and(|spec| spec.line == handle.line)
        })?;
        let (from, until) = (lease.until.max(lease.believed_until), handle.at.min(layout.end));
        let y = layout.find(Lane::Client(lease.client)).filter(|_| from < until)?;
        let place = if layout.is_low { middle(canvas, y) } else { above(canvas, y) };
        let text = words(canvas.lang).unused.to_owned();
        Some(group().with(bar(canvas, "fl-unused", from, until, place, &[text])))
    }))
}

/// The name of each lane, in its upper left corner. The first one also says when parts of the run aren't
/// drawn.
pub(super) fn names(canvas: &Canvas) -> Shape {
    let left = canvas.layout.view.left + 6.0;
    let write = |class: &'static str, text: String, x: f64, y: f64| {
        let half = text_width(&text, SMALL) / 2.0;
        canvas.room.take(Area::new(x + half, y - 4.0, half, 7.0));
        shape::text(x, y).class(class).says(text)
    };
    let lanes = canvas.layout.lanes.iter().zip(&canvas.layout.names).enumerate();
    let names = lanes.map(|(place, (&(lane, _), &y))| {
        let name = name(canvas, lane);
        let part = match canvas.drawn.is_part && place == 0 {
            true => {
                let x = left + text_width(&name, SMALL) + 10.0;
                write("fl-name fl-part", words(canvas.lang).part.to_owned(), x, y)
            }
            false => group(),
        };
        group().with(write("fl-name", name, left, y)).with(part)
    });
    group().with_all(names)
}

fn name(canvas: &Canvas, lane: Lane) -> String {
    let (words, cast) = (words(canvas.lang), canvas.cast);
    let gap = match canvas.lang {
        fencelab::wording::Lang::Zh => "",
        fencelab::wording::Lang::En => " ",
    };
    match lane {
        Lane::Lock(lock) => format!("{}{gap}{}", words.lock, cast.lock(lock)),
        Lane::Client(client) => format!("{}{gap}{}", words.client, cast.client(client)),
        Lane::Row(store, RowId(0)) => format!("{}{gap}{}", words.store, cast.store(store)),
        Lane::Row(store, row) => {
            let (store, row) = (cast.store(store), cast.row(row));
            format!("{}{gap}{store} · {}{gap}{row}", words.store, words.row)
        }
    }
}

/// Top and height of a bar on the line of a lane.
fn middle(canvas: &Canvas, y: f64) -> (f64, f64) {
    (y - canvas.layout.bar / 2.0, canvas.layout.bar)
}

/// Top and height of a lease's bar, above the line.
fn above(canvas: &Canvas, y: f64) -> (f64, f64) {
    (y - 12.0 - canvas.layout.bar, canvas.layout.bar)
}

/// A bar from one time to another, with the first of the texts that fits.
fn bar(
    canvas: &Canvas,
    class: &'static str,
    from: Ms,
    until: Ms,
    (top, height): (f64, f64),
    texts: &[String],
) -> Shape {
    let (x, right) = canvas.layout.trimmed(canvas.layout.x(from), canvas.layout.x(until));
    let width = (right - x).max(2.0);
    // If the bar begins left of the view, its text starts at the edge of the view.
    let least = x.max(canvas.layout.view.left) + 6.0;
    let (y, until) = (top + height / 2.0, right.min(canvas.layout.width) - 4.0);
    let text = texts
        .iter()
        .find_map(|text| Some((text, canvas.room.fit(least, until, y, text_width(text, SMALL))?)));
    group().class(class).with(rect(x, top, width, height).px("rx", 3.0)).with(written(text, y))
}

/// The text of a bar, if one fits.
fn written(text: Option<(&String, f64)>, y: f64) -> Shape {
    let (text, x) = text.map(|(text, x)| (text.clone(), x)).unwrap_or_default();
    shape::text(x, y + 4.0).shown_if(!text.is_empty()).says(text)
}

/// The actual holder of the lock, with its token.
fn lock_lane(canvas: &Canvas, lock: LockId, y: f64) -> Shape {
    let leases = canvas.drawn.leases.iter().filter(|it| it.lock == lock);
    let bar_at = middle(canvas, y);
    let bars = leases.map(|lease| {
        let client = canvas.cast.client(lease.client);
        let text = match canvas.picture.drawn_token(lease.token) {
            Some(token) => format!("{client} · {token}"),
            None => client.to_string(),
        };
        let texts = with_endless(canvas, lease, vec![text]);
        let drawn = bar(canvas, "fl-held", lease.from, lease.until, bar_at, &texts);
        group().key(lease.granted.0.into()).with(drawn)
    });
    group().with_all(bars)
}

fn client_lane(canvas: &Canvas, client: ClientId, y: f64, hatch: &str) -> Shape {
    let leases = canvas.drawn.leases.iter().filter(|it| it.client == client);
    let lease = if canvas.layout.is_low { lease_line } else { lease_bars };
    let leases = leases.map(|it| lease(canvas, it, y));
    let (top, height) = middle(canvas, y);
    let pauses = canvas.drawn.pauses.iter().filter(|it| it.client == client);
    let pauses = pauses.map(|pause| {
        let layout = canvas.layout;
        let (x, right) = layout.trimmed(layout.x(pause.from), layout.x(pause.until));
        let words = words(canvas.lang);
        let text = if pause.crashed { words.crashed } else { words.paused }.to_owned();
        let width = (right - x).max(1.0);
        let wide = text_width(&text, SMALL);
        // Centred, or else wherever there is room.
        let middle = x + (width - wide) / 2.0;
        let fit = |from: f64| canvas.room.fit(from, right - 6.0, y, wide);
        let text = fit(middle.max(x + 6.0)).or_else(|| fit(x + 6.0)).map(|x| (&text, x));
        group()
            .key(pause.paused.0.into())
            .class(if pause.crashed { "fl-pause fl-crash" } else { "fl-pause" })
            .with(rect(x, top, width, height).attribute("fill", ["url(#", hatch, ")"].concat()))
            .with(written(text, y))
    });
    // Below the line, so that a pause doesn't hide any part of the job.
    let jobs = canvas.drawn.jobs.iter().filter(|it| it.client == client).map(|job| {
        let name = job.task.map(|task| canvas.cast.task(task).to_string());
        let text = name.unwrap_or_else(|| words(canvas.lang).job.to_owned());
        let drawn = bar(canvas, "fl-job", job.from, job.until, (top + height + 1.0, JOB), &[text]);
        group().key(job.started.0.into()).with(drawn)
    });
    group()
        .with(group().class("fl-jobs").with_all(jobs))
        .with(group().class("fl-leases").with_all(leases))
        .with(group().class("fl-pauses").with_all(pauses))
}

/// The lease as a line, dashed where the client still believes in it after it expired.
fn lease_line(canvas: &Canvas, lease: &LeaseSpan, y: f64) -> Shape {
    let y = y - canvas.layout.bar / 2.0 - 5.0;
    let [from, until, believed] =
        [lease.from, lease.until, lease.believed_until].map(|at| canvas.layout.x(at));
    let belief = if lease.believed_until > lease.until { "fl-believed" } else { "fl-hidden" };
    group()
        .key(lease.granted.0.into())
        .class("fl-lease-line")
        .with(line(from, y, until, y))
        .with(line(until, y, believed, y).class(belief))
}

/// The lease while it is valid, and a dashed bar if the client still believes in it after it expired.
fn lease_bars(canvas: &Canvas, lease: &LeaseSpan, y: f64) -> Shape {
    let (top, height) = above(canvas, y);
    let token = with_endless(canvas, lease, token_texts(canvas, lease.token));
    let (from, until) = (canvas.layout.x(lease.until), canvas.layout.x(lease.believed_until));
    let belief = match lease.believed_until > lease.until {
        true => bar(
            canvas,
            "fl-belief",
            lease.until,
            lease.believed_until,
            (top, height),
            &[words(canvas.lang).believes.to_owned()],
        ),
        false => group(),
    };
    let edge = if until > from { "fl-lease-end fl-unnoticed" } else { "fl-lease-end" };
    group()
        .key(lease.granted.0.into())
        .class("fl-lease")
        .with(group().with(belief))
        .with(bar(canvas, "fl-valid", lease.from, lease.until, (top, height), &token))
        .with(line(from, top - 3.0, from, top + height + 3.0).class(edge))
}

/// The texts for a lease's bar. If it never ends, those that say so come first.
fn with_endless(canvas: &Canvas, lease: &LeaseSpan, mut texts: Vec<String>) -> Vec<String> {
    if lease.until == Ms::FOREVER {
        let start = texts.first().map_or_else(String::new, |text| format!("{text} · "));
        for ending in ["∞", words(canvas.lang).never_expires] {
            texts.insert(0, format!("{start}{ending}"));
        }
    }
    texts
}

/// The token as a phrase and as a bare number.
fn token_texts(canvas: &Canvas, token: Option<Token>) -> Vec<String> {
    let Some(token) = token else { return Vec::new() };
    let words = match canvas.lang {
        fencelab::wording::Lang::Zh => format!("令牌{token}"),
        fencelab::wording::Lang::En => format!("token {token}"),
    };
    vec![words, token.to_string()]
}

/// The value of the row after each write.
fn row_lane(canvas: &Canvas, lane: Lane, y: f64) -> Shape {
    let values = canvas.drawn.values.iter().filter(|value| value.lane == lane);
    let boxes = values.map(|value| {
        let plain = format!("“{}”", canvas.cast.value(value.value));
        let texts = match canvas.picture.drawn_token(value.token) {
            Some(token) => vec![format!("{plain} · {token}"), plain],
            None => vec![plain],
        };
        let class = match canvas.is_unwelcome(value.since) {
            true => "fl-value fl-wrong",
            false => "fl-value",
        };
        let drawn = bar(canvas, class, value.from, value.until, middle(canvas, y), &texts);
        group().key(value.since.0.into()).with(drawn)
    });
    group().with_all(boxes)
}
