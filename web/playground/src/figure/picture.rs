//! Draws a figure: the outcome at each position of the handle, the lanes, and the handle.

use super::{
    play::Frame,
    state::{Act, Figure},
    words,
};
use crate::{
    diagram::{
        Canvas,
        controls::{Surface, capture, is_captured},
        lanes, marks, messages, pattern, px,
    },
    layout::{Lane, Layout, text_width},
    list::each,
    room::{Area, Room},
    words::handle_name,
};
use fencelab::{
    edit::drag::Handle,
    order,
    sim::{EventKind, Place},
    time::Ms,
    verdict::Outcome,
    wording::{self, Lang},
};
use yew::prelude::*;

/// What the picture needs besides the figure.
pub struct Scene<'a> {
    pub figure: &'a Figure,
    pub layout: &'a Layout,
    pub lang: Lang,
    /// The prefix of element ids.
    pub id: &'a str,
    pub svg: &'a NodeRef,
    /// Receives what the reader does. `None` in a static picture.
    pub act: Option<&'a Callback<Act>>,
    /// While it plays, how far it is.
    pub frame: Option<Frame>,
}

/// Draws it.
pub fn view(scene: &Scene) -> Html {
    let Scene { figure, layout, lang, id, .. } = *scene;
    let canvas = Canvas::new(&figure.picture, &figure.choice, layout, lang, id);
    let (hatch, past) = ([id, "-hatch"].concat(), [id, "-past"].concat());
    // Earlier parts get the space.
    let names = names(scene, &canvas);
    if let Some(handle) = figure.handle() {
        let (x, y) = place(layout, handle);
        canvas.room.take(Area::around(x, y, 14.0));
        canvas.room.take(Area::new(x, y - 24.0, 16.0, 7.0));
    }
    let marks = marks::view(&canvas);
    let arrows = messages::arrows(&canvas);
    let lanes = lanes::view(&canvas, &hatch);
    let tags = messages::tags(&canvas);
    let end = scene.frame.map_or(layout.width, |frame| {
        let (now, seen) =
            (layout.x(frame.now) - 9.0, frame.seen.map_or(0.0, |at| layout.x(at) + 10.0));
        now.max(seen)
    });
    let [width, height] = [layout.width, layout.height].map(px);
    html! {
        <svg ref={scene.svg.clone()} class="fl-svg" width={width.clone()} height={height.clone()}
            viewBox={format!("0 0 {width} {height}")} role="group" aria-label={crate::words::words(lang).diagram}>
            <defs>
                { pattern(&hatch) }
                <clipPath id={past.clone()}><rect y="-20" width={px(end)} height={height} /></clipPath>
            </defs>
            <g class={if scene.frame.is_some() { "fl-hidden" } else { "" }}>{ bands(scene) }</g>
            <g>{ ticks(layout) }</g>
            <g>{ names }</g>
            <g clip-path={format!("url(#{past})")}>
                <g>{ messages::asks(&canvas) }</g>
                <g>{ lanes }</g>
                <g>{ arrows }</g>
                <g class="fl-dots">{ dots(scene) }</g>
                <g>{ tags }</g>
                <g>{ marks }</g>
            </g>
            <g>{ travelling(scene, &canvas) }</g>
            <g class={if scene.frame.is_some() { "fl-hidden" } else { "" }}>{ grip(scene) }</g>
        </svg>
    }
}

/// The ground behind each position of the handle shows the outcome that it has there.
fn bands(scene: &Scene) -> Html {
    let Scene { figure, layout, lang, .. } = *scene;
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

fn ticks(layout: &Layout) -> Html {
    each(layout.ticks(52.0).into_iter().map(|tick| {
        let (x, y) = (px(layout.x(tick)), px(layout.axis + 38.0));
        html! { <text key={tick.0} class="fl-tick" {x} {y}>{ tick.to_string() }</text> }
    }))
}

/// The name of a lane.
pub fn name(figure: &Figure, lane: Lane, lang: Lang) -> String {
    let cast = figure.picture.cast();
    let own = match lane.place() {
        Place::Lock(lock) => cast.lock(lock),
        Place::Client(client) => cast.client(client),
        Place::Store(store) => cast.store(store),
    };
    let name = match figure.is_renamed() {
        // In a sentence, it has an article.
        true => own.to_string().trim_start_matches("the ").to_owned(),
        false => wording::place(lane.place(), cast, lang),
    };
    match lane {
        Lane::Row(_, row) if row.0 > 0 => [&name, " · ", &cast.row(row).to_string()].concat(),
        _ => name,
    }
}

/// Beside the lanes, or above them where there's little room.
fn names(scene: &Scene, canvas: &Canvas) -> Html {
    let Scene { figure, layout, lang, .. } = *scene;
    each(layout.lanes.iter().zip(&layout.names).enumerate().map(|(key, (&(lane, _), &y))| {
        let text = name(figure, lane, lang);
        let half = text_width(&text, 12.0) / 2.0;
        canvas.room.take(Area::new(half, y - 4.0, half, 7.0));
        html! { <text {key} class="fl-name" y={px(y)}>{ text }</text> }
    }))
}

/// A dot where a client does something.
fn dots(scene: &Scene) -> Html {
    let Scene { figure, layout, .. } = *scene;
    let run = &figure.picture.run;
    let writes = run.messages.iter().map(|message| (message.origin, message.from));
    // The lock service does these by itself.
    let by_itself =
        |kind| matches!(kind, EventKind::LeaseExpired { .. } | EventKind::PlaceLapsed { .. });
    let asks = run
        .events
        .iter()
        .filter(|event| matches!(event.kind.place(), Place::Lock(_)) && !by_itself(event.kind));
    let asks = asks.filter_map(|event| Some((Place::Client(event.kind.client()?), event.at)));
    each(writes.chain(asks).enumerate().map(|(key, (place, at))| {
        html! { <circle {key} cx={px(layout.x(at))} cy={px(layout.place_y(place))} r="3.5" /> }
    }))
}

/// The tokens that are on their way while it plays.
fn travelling(scene: &Scene, canvas: &Canvas) -> Html {
    let Some(Frame { now, seen, travelled }) = scene.frame else { return html! { <g /> } };
    let messages = scene.figure.picture.run.messages.iter();
    let on_the_way =
        messages.filter(|it| it.from <= now && now <= it.until && seen != Some(it.until));
    each(on_the_way.enumerate().map(|(key, message)| {
        let way = message.until.minus(message.from).0;
        let part = match way {
            0 => travelled,
            way => f64::from(now.minus(message.from).0) / f64::from(way),
        };
        let [x1, y1, x2, y2] = messages::ends(canvas, message);
        let (x, y) = (x1 + (x2 - x1) * part, y1 + (y2 - y1) * part);
        let token = message.request.token.map(|token| token.to_string()).unwrap_or_default();
        let half = text_width(&token, 12.0) / 2.0 + 6.0;
        html! {
            <g {key} class="fl-travelling">
                <line x1={px(x1)} y1={px(y1)} x2={px(x)} y2={px(y)} />
                <rect x={px(x - half)} y={px(y - 10.0)} width={px(2.0 * half)} height="20" rx="10" />
                <text x={px(x)} y={px(y + 4.0)}>{ token }</text>
            </g>
        }
    }))
}

fn place(layout: &Layout, handle: &Handle) -> (f64, f64) {
    (layout.x(handle.at), layout.place_y(handle.place))
}

/// The one thing that can be dragged.
fn grip(scene: &Scene) -> Html {
    let Scene { figure, layout, lang, .. } = *scene;
    let (Some(handle), Some(act)) = (figure.handle(), scene.act) else { return html! { <g /> } };
    let (x, y) = place(layout, handle);
    let (least, most) = figure.limits(handle);
    let outcome = figure.picture.sentence(lang);
    let text = [&words::value(handle, lang), crate::words::colon(lang), &outcome].concat();
    let class = classes!(
        "fl-handle",
        figure.is_held().then_some("fl-held-now"),
        figure.is_changed().then_some("fl-used")
    );
    let end = act.reform(|_: PointerEvent| Act::Drop);
    html! {
        <g {class} role="slider" tabindex="0" data-handle={handle.kind.as_text()}
            aria-label={handle_name(handle.kind, handle.place, handle.line, figure.picture.cast(), lang)}
            aria-valuemin={least.0.to_string()} aria-valuemax={most.0.to_string()}
            aria-valuenow={handle.value.0.to_string()} aria-valuetext={text}
            onpointerdown={drag(scene, act, true)} onpointermove={drag(scene, act, false)}
            onpointerup={end.clone()} onpointercancel={end.clone()} onlostpointercapture={end}
            onkeydown={keys(figure, handle, act)}>
            <circle class="fl-pulse" cx={px(x)} cy={px(y)} r="18" />
            <circle cx={px(x)} cy={px(y)} r="12" />
            <g><text x={px(x.min(layout.width - 20.0))} y={px(y - 20.0)}>{ words::time(handle.value, lang) }</text></g>
            <path d={format!("M{} {}m-3 -5l-5 5l5 5m6 -10l5 5l-5 5", px(x), px(y))} />
            <rect class="fl-reach" x={px(x - 22.0)} y={px(y - 22.0)} width="44" height="44" />
        </g>
    }
}

fn drag(scene: &Scene, act: &Callback<Act>, down: bool) -> Callback<PointerEvent> {
    let surface = Surface { layout: scene.layout.clone(), svg: scene.svg.clone() };
    let act = act.clone();
    Callback::from(move |event: PointerEvent| {
        if down {
            capture(&event);
        } else if !is_captured(&event) {
            return;
        }
        let at = surface.time(&event);
        act.emit(if down { Act::Grab(at) } else { Act::Pull(at) });
    })
}

/// The keys of a slider.
fn keys(figure: &Figure, handle: &Handle, act: &Callback<Act>) -> Callback<KeyboardEvent> {
    let (act, value, step) = (act.clone(), handle.value, figure.step());
    let (least, most) = figure.limits(handle);
    Callback::from(move |event: KeyboardEvent| {
        if event.ctrl_key() || event.meta_key() || event.alt_key() {
            return;
        }
        let by = if event.shift_key() { 10 * step } else { step };
        let to = match event.key().as_str() {
            "ArrowLeft" | "ArrowDown" => value.minus(Ms(by)),
            "ArrowRight" | "ArrowUp" => value.plus(Ms(by)),
            "PageDown" => value.minus(Ms(10 * step)),
            "PageUp" => value.plus(Ms(10 * step)),
            "Home" => least,
            "End" => most,
            _ => return,
        };
        event.prevent_default();
        act.emit(Act::Set(to));
    })
}
