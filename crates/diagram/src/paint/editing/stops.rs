//! Draws the stops: events and drag handles that you can focus, by pointer or keyboard.

use crate::{
    layout::room::Area,
    paint::{
        Canvas, Controls, Target,
        shape::{Shape, circle, group, line, path, rect},
    },
    story::{HandleId, Lane, Stop, StopId, lane_of, lane_of_place},
    words::{colon, handle_name},
};
use fencelab::{
    edit::drag::{Handle, HandleKind},
    sim::{Event, Place},
    wording::Lang,
};

/// The maximum number of stops drawn at once; a fuller diagram is unreadable anyway.
const STOPS_MAX: usize = 400;

/// A stop and its position in the diagram.
struct Placed<'a> {
    stop: &'a Stop,
    handle: Option<&'a Handle>,
    x: f64,
    y: f64,
    /// The stop's original y. A line connects it to its final position.
    home: f64,
}

/// Handles are drawn on top, in text order. That order must not change when a handle is dragged past others:
/// moving an element in the document makes it lose pointer and focus.
pub fn view(canvas: &Canvas) -> Shape {
    let Some(controls) = canvas.controls else { return group() };
    let mut placed = placed(canvas);
    // While one handle is held, no other stop can be used. Their places stay reserved, so that no label jumps.
    if controls.held.is_some() {
        placed.retain(|placed| controls.holds(placed.stop.id));
    }
    let (mut grips, events): (Vec<_>, Vec<_>) =
        placed.into_iter().partition(|placed| placed.handle.is_some());
    grips.sort_by_key(|placed| {
        placed.handle.map_or(0, |handle| key(StopId::Handle(HandleId::of(handle))))
    });
    let one = |placed| view_one(canvas, controls, placed).target(Target::Stop(placed.stop.id));
    group()
        .with(pause_bars(canvas, controls))
        .with(group().class("fl-events").with_all(events.iter().map(one)))
        .with(group().class("fl-grips").with_all(grips.iter().map(one)))
}

/// Dragging the bar of a pause drags the start of its line. Keys reach that start by its own stop.
fn pause_bars(canvas: &Canvas, controls: &Controls) -> Shape {
    let layout = canvas.layout;
    let bars = canvas.drawn.pauses.iter().filter_map(|pause| {
        let line = canvas.story.line_of(pause.paused)?;
        let start = canvas.story.handle(HandleId { kind: HandleKind::Start, line })?;
        let (x, right) = layout.trimmed(layout.x(pause.from), layout.x(pause.until));
        Some((HandleId::of(start), x, right, layout.find(Lane::Client(pause.client))?))
    });
    let mut bars: Vec<_> = bars.collect();
    // A pause may be dragged to where it doesn't happen. Its element has the pointer, so it has to stay.
    let held = controls.held.filter(|held| held.kind == HandleKind::Start);
    let gone = held.filter(|held| bars.iter().all(|bar| bar.0 != *held));
    bars.extend(gone.map(|id| (id, 0.0, 0.0, 0.0)));
    bars.sort_by_key(|bar| bar.0.line);
    bars.dedup_by_key(|bar| bar.0.line);
    group().with_all(bars.into_iter().map(|(handle, x, right, y)| {
        let bar = rect(x, y - 12.0, right - x, 24.0).class("fl-pause-reach");
        bar.key(handle.line.into()).target(Target::PauseBar(handle))
    }))
}

/// The stops in view, plus the selected one wherever it is, so that it can be focused. Handles may touch, and
/// move aside only if one would hide another.
fn placed<'a>(canvas: &'a Canvas) -> Vec<Placed<'a>> {
    let (layout, story) = (canvas.layout, canvas.story);
    let mut all: Vec<Placed> = Vec::new();
    for stop in &story.stops {
        let is_chosen = canvas.slider.stop == Some(stop.id);
        let at = stop.at.min(layout.end);
        let is_drawn = layout.is_near(at) && layout.find(stop.lane).is_some();
        if !is_chosen && (!is_drawn || all.len() >= STOPS_MAX) {
            continue;
        }
        let handle = stop.handle.and_then(|place| story.handles.get(place));
        let x = layout.x(at);
        let event = stop.event.and_then(|id| canvas.run.event(id));
        let home = match (handle, event) {
            (Some(handle), _) => grip_y(canvas, handle, event),
            (None, Some(event)) => layout.event_y(event),
            (None, None) => layout.y(stop.lane),
        };
        let y = handle.map_or(home, |handle| free_y(canvas, &all, handle, x, home));
        all.push(Placed { stop, handle, x, y, home });
    }
    // Labels keep clear of all stops.
    for Placed { handle, x, y, .. } in &all {
        if let Some(handle) = handle {
            let (across, along) = if is_dot(handle) { (5.0, 5.0) } else { (8.0, 12.0) };
            canvas.room.take(Area::new(*x, *y, across, along));
        }
    }
    all
}

fn grip_y(canvas: &Canvas, handle: &Handle, event: Option<&Event>) -> f64 {
    let lane = match (handle.place, event) {
        // In the lane of the row that is written.
        (Place::Store(_), Some(event)) => lane_of(&event.kind),
        (place, _) => lane_of_place(place),
    };
    match canvas.layout.strip(lane) {
        Some(strip) if is_above(handle) && matches!(lane, Lane::Row(..)) => strip.tank().0 - 9.0,
        _ if is_above(handle) => canvas.layout.y(lane) - 21.0,
        _ => canvas.layout.y(lane),
    }
}

/// Whether the handle is above the line of its lane, so that it hides nothing on the line.
fn is_above(handle: &Handle) -> bool {
    use HandleKind::{Copy, Delay, Forward, LeaseEnd};
    matches!(handle.kind, LeaseEnd | Delay | Copy | Forward)
}

/// Whether the handle is a dot at the start of a line rather than a knob.
fn is_dot(handle: &Handle) -> bool {
    handle.kind == HandleKind::Start
}

/// The nearest y at which the handle hides no other: its own, or a few steps away.
fn free_y(canvas: &Canvas, all: &[Placed], handle: &Handle, x: f64, home: f64) -> f64 {
    const STEPS: [f64; 7] = [0.0, 1.0, 2.0, -1.0, -2.0, 3.0, -3.0];
    let reach = |handle: &Handle| if is_dot(handle) { 4.0 } else { 7.0 };
    let own = reach(handle);
    let step = match (is_dot(handle), is_above(handle)) {
        (true, _) => 11.0,
        (_, true) => -17.0,
        _ => 17.0,
    };
    let grips = || all.iter().filter_map(|it| Some((it, own + reach(it.handle?))));
    let hides =
        |y: f64| grips().any(|(it, near)| (it.x - x).abs() < near && (it.y - y).abs() < near);
    let is_free = |y: &f64| !hides(*y) && canvas.room.blocker(&Area::around(x, *y, own)).is_none();
    STEPS.into_iter().map(|n| home + n * step).find(is_free).unwrap_or(home)
}

fn view_one(canvas: &Canvas, controls: &Controls, placed: &Placed) -> Shape {
    let Placed { stop, handle, x, y, .. } = *placed;
    let id = stop.id;
    let chosen = canvas.slider.stop == Some(id);
    let held = handle.is_some() && controls.holds(id);
    let is_start = handle.is_some_and(is_dot);
    let class = [
        "fl-stop",
        if handle.is_some() { " fl-grip" } else { "" },
        if is_start { " fl-start" } else { "" },
        if chosen { " fl-chosen" } else { "" },
        if held { " fl-held-now" } else { "" },
    ];
    let half = match handle {
        Some(_) if !is_start => 22.0,
        _ => 14.0,
    };
    let drawn = group()
        .word("role", "button")
        .word("tabindex", if chosen { "0" } else { "-1" })
        .attribute("aria-label", name(canvas, stop, handle))
        .attribute("aria-describedby", controls.help_id.clone())
        .word("data-stop", "")
        .attribute("class", class.concat())
        .key(key(id))
        .with(rect(x - half, y - half, 2.0 * half, 2.0 * half).class("fl-reach"))
        .with(shape(placed));
    let Some(handle) = handle else { return drawn };
    drawn
        .whether("aria-pressed", held)
        .word("data-handle", handle.kind.as_text())
        .number("data-line", handle.line)
        .number("data-value", handle.value.0)
}

/// A dot where a line begins, a knob at the end of a duration, nothing for an event, which has a mark already.
fn shape(placed: &Placed) -> Shape {
    let Placed { handle, x, y, home, .. } = *placed;
    let Some(handle) = handle else { return group() };
    let (dot, over) = (is_dot(handle), if is_dot(handle) { 0.0 } else { 12.0 });
    group()
        .with(line(x, y.min(home) - over, x, y.max(home) + over))
        .with(circle(x, y, if dot { 5.0 } else { 8.0 }))
        .with(path(x, y, "m-3 -2l-2 2l2 2m6 -4l2 2l-2 2").shown_if(!dot))
}

fn key(id: StopId) -> u64 {
    match id {
        StopId::Handle(id) => u64::from(id.line) << 32 | id.kind as u64,
        StopId::Event(event) => event.0.into(),
    }
}

/// The accessible name: what can be moved, its value, and the event there.
fn name(canvas: &Canvas, stop: &Stop, handle: Option<&Handle>) -> String {
    let (lang, cast) = (canvas.lang, canvas.cast);
    let mut parts = Vec::new();
    if let Some(handle) = handle {
        let name = handle_name(handle.kind, handle.place, handle.line, cast, lang);
        parts.push([&name, colon(lang), &handle.value.to_string()].concat());
    }
    if let Some(event) = stop.event.and_then(|id| canvas.run.event(id)) {
        let sentence = canvas.story.event_sentence(event, lang);
        parts.push([&event.at.to_string(), colon(lang), &sentence].concat());
    } else {
        parts.push(stop.at.to_string());
    }
    parts.join(match lang {
        Lang::Zh => "。",
        Lang::En => ". ",
    })
}
