//! Draws the stops: events and drag handles that you can focus, by pointer or keyboard.

use super::{Canvas, Controls, controls::capture, px};
use crate::{
    action::{Action, Pull},
    context::Want,
    layout::Lane,
    list::each,
    picture::{HandleId, Stop, StopId},
    room::Area,
    words::{colon, handle_name},
};
use fencelab::{
    edit::drag::{Handle, HandleKind},
    order,
    sim::{Event, Place},
    wording::{self, Lang},
};
use yew::prelude::*;

/// The snapping distance of a handle, in pixels.
const REACH: f64 = 6.0;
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
pub(super) fn view(canvas: &Canvas) -> Html {
    // Static diagrams reserve the same space, so that nothing moves when the island mounts.
    let placed = placed(canvas);
    let Some(controls) = canvas.controls else { return html! { <g /> } };
    let (mut grips, events): (Vec<_>, Vec<_>) =
        placed.into_iter().partition(|placed| placed.handle.is_some());
    order::by_key(&mut grips, |placed| {
        placed.handle.map_or(0, |handle| order::pair(handle.line, handle.kind as u32))
    });
    html! {
        <>
            <g>{ pause_bars(canvas, controls) }</g>
            <g class="fl-events">{ each(events.iter().map(|placed| view_one(canvas, controls, placed))) }</g>
            <g class="fl-grips">{ each(grips.iter().map(|placed| view_one(canvas, controls, placed))) }</g>
        </>
    }
}

/// Dragging the bar of a pause drags the start of its line. Keys reach that start by its own stop.
fn pause_bars(canvas: &Canvas, controls: &Controls) -> Html {
    let layout = canvas.layout;
    let bars = canvas.drawn.pauses.iter().filter_map(|pause| {
        let line = canvas.picture.line_of(pause.paused)?;
        let start = canvas.picture.handle(HandleId { kind: HandleKind::Start, line })?;
        let (x, right) = layout.trimmed(layout.x(pause.from), layout.x(pause.until));
        Some((HandleId::of(start), x, right, layout.find(Lane::Client(pause.client))?))
    });
    let mut bars: Vec<_> = bars.collect();
    // A pause may be dragged to where it doesn't happen. Its element has the pointer, so it has to stay.
    let held = controls.held.filter(|held| held.kind == HandleKind::Start);
    let gone = held.filter(|held| bars.iter().all(|bar| bar.0 != *held));
    bars.extend(gone.map(|id| (id, 0.0, 0.0, 0.0)));
    order::unique(&mut bars, |bar| u64::from(bar.0.line));
    each(bars.into_iter().map(|(handle, x, right, y)| {
        let (id, context) = (StopId::Handle(handle), controls.context.clone());
        // Afterwards, keys such as Ctrl+Z reach the editor.
        let onpointerup = let_go(controls, id).reform(move |event| {
            context.want.set(Want::Stop);
            event
        });
        html! {
            <rect key={handle.line} class="fl-pause-reach" x={px(x)} y={px(y - 12.0)} width={px(right - x)} height="24"
                onpointerdown={grab(canvas, controls, id)} onpointermove={pull(canvas, controls, id)} {onpointerup}
                onlostpointercapture={let_go(controls, id)} onpointercancel={give_up(controls, id)} />
        }
    }))
}

/// The stops in view, plus the selected one wherever it is, so that it can be focused. Handles may touch, and
/// move aside only if one would hide another.
fn placed<'a>(canvas: &'a Canvas) -> Vec<Placed<'a>> {
    let (layout, picture) = (canvas.layout, canvas.picture);
    let mut all: Vec<Placed> = Vec::new();
    for stop in &picture.stops {
        let is_chosen = canvas.choice.stop == Some(stop.id);
        let at = stop.at.min(layout.end);
        let is_drawn = layout.is_near(at) && layout.find(stop.lane).is_some();
        if !is_chosen && (!is_drawn || all.len() >= STOPS_MAX) {
            continue;
        }
        let handle = stop.handle.and_then(|place| picture.handles.get(place));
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
            canvas.room.take(Area::around(*x, *y, if is_dot(handle) { 5.0 } else { 8.0 }));
        }
    }
    all
}

fn grip_y(canvas: &Canvas, handle: &Handle, event: Option<&Event>) -> f64 {
    let line = match (handle.place, event) {
        // In the lane of the row that is written.
        (Place::Store(_), Some(event)) => canvas.layout.event_y(event),
        (place, _) => canvas.layout.place_y(place),
    };
    if is_above(handle) { line - 21.0 } else { line }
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

fn view_one(canvas: &Canvas, controls: &Controls, placed: &Placed) -> Html {
    let Placed { stop, handle, x, y, .. } = *placed;
    let id = stop.id;
    let chosen = canvas.choice.stop == Some(id);
    let held = handle.is_some() && controls.holds(id);
    let is_start = handle.is_some_and(is_dot);
    let class = classes!(
        "fl-stop",
        handle.map(|_| "fl-grip"),
        is_start.then_some("fl-start"),
        chosen.then_some("fl-chosen"),
        held.then_some("fl-held-now"),
    );
    let half = match handle {
        Some(_) if !is_start => 22.0,
        _ => 14.0,
    };
    let context = controls.context.clone();
    let focused = Callback::from(move |_: FocusEvent| context.tell(Action::Select(id)));
    html! {
        <g key={key(id)} {class} role="button" tabindex={if chosen { "0" } else { "-1" }}
            aria-label={name(canvas, stop, handle)} aria-describedby={format!("{}-how", canvas.id)}
            aria-pressed={handle.map(|_| held.to_string())}
            data-stop="" data-handle={handle.map(|it| it.kind.as_text())}
            data-line={handle.map(|it| it.line.to_string())}
            data-value={handle.map(|it| it.value.0.to_string())}
            onpointerdown={grab(canvas, controls, id)} onpointermove={pull(canvas, controls, id)}
            onpointerup={let_go(controls, id)} onlostpointercapture={let_go(controls, id)}
            onpointercancel={give_up(controls, id)} onfocus={focused} onblur={left(controls, held)}>
            <rect class="fl-reach" x={px(x - half)} y={px(y - half)} width={px(2.0 * half)} height={px(2.0 * half)} />
            { shape(placed) }
        </g>
    }
}

/// A dot where a line begins, a knob at the end of a duration, nothing for an event, which has a mark already.
fn shape(placed: &Placed) -> Html {
    let Placed { handle, x, y, home, .. } = *placed;
    let Some(handle) = handle else { return html! { <g /> } };
    let (dot, over) = (is_dot(handle), if is_dot(handle) { 0.0 } else { 14.0 });
    html! {
        <g>
            <line x1={px(x)} x2={px(x)} y1={px(y.min(home) - over)} y2={px(y.max(home) + over)} />
            <circle cx={px(x)} cy={px(y)} r={if dot { "5" } else { "8" }} />
            <path class={if dot { "fl-hidden" } else { "" }} d={format!("M{} {}m-3 -2l-2 2l2 2m6 -4l2 2l-2 2", px(x), px(y))} />
        </g>
    }
}

fn key(id: StopId) -> String {
    match id {
        StopId::Handle(id) => [id.kind.as_text(), "-", &id.line.to_string()].concat(),
        StopId::Event(event) => event.0.to_string(),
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
        let sentence = wording::event(event, cast, lang);
        parts.push([&event.at.to_string(), colon(lang), &sentence].concat());
    } else {
        parts.push(stop.at.to_string());
    }
    parts.join(match lang.spoken() {
        Lang::Zh => "。",
        Lang::En => ". ",
    })
}

fn grab(canvas: &Canvas, controls: &Controls, id: StopId) -> Callback<PointerEvent> {
    let (context, surface) = (controls.context.clone(), controls.surface(canvas.layout));
    Callback::from(move |event: PointerEvent| {
        if event.button() != 0 {
            return;
        }
        match id {
            StopId::Handle(id) => {
                capture(&event);
                context.tell(Action::Grab(id, surface.time(&event)));
            }
            StopId::Event(_) => context.tell(Action::Select(id)),
        }
    })
}

fn pull(canvas: &Canvas, controls: &Controls, id: StopId) -> Callback<PointerEvent> {
    if controls.by_key || !controls.holds(id) {
        return Callback::noop();
    }
    let (context, surface) = (controls.context.clone(), controls.surface(canvas.layout));
    let near = canvas.layout.length(REACH);
    Callback::from(move |event: PointerEvent| {
        let reach = (!event.alt_key()).then_some(near);
        let end = surface.layout.end;
        context.tell(Action::Pull(Pull { to: surface.time(&event), end, reach }));
    })
}

fn let_go(controls: &Controls, id: StopId) -> Callback<PointerEvent> {
    end(controls, id, true)
}

/// The browser took over the pointer, to scroll or for a gesture: undo the drag.
fn give_up(controls: &Controls, id: StopId) -> Callback<PointerEvent> {
    end(controls, id, false)
}

fn end(controls: &Controls, id: StopId, keep: bool) -> Callback<PointerEvent> {
    let context = controls.context.clone();
    Callback::from(move |_| context.tell(Action::LetGo(id, keep)))
}

/// A handle moved by keyboard stays where it is when it loses focus.
fn left(controls: &Controls, held: bool) -> Callback<FocusEvent> {
    let context = controls.context.clone();
    let by_key = held && controls.by_key;
    Callback::from(move |_| {
        // During a render, the focus may be moving to the same stop.
        if by_key && context.want.get() == Want::Nothing {
            context.tell(Action::Drop);
        }
    })
}
