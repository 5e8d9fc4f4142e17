//! Draws the picture of a figure or an exercise: the lanes, on a ground, with a grip.

use super::{grip::Grip, play::Frame};
use crate::{
    diagram::{Canvas, lanes, marks, messages, pattern, px},
    layout::{Lane, Layout, text_width},
    list::each,
    picture::{Choice, HandleId, Picture, StopId},
    room::Area,
};
use fencelab::{
    ids::Cast,
    sim::{EventKind, Place},
    wording::{self, Lang},
};
use yew::prelude::*;

/// What to draw.
pub struct Scene<'a> {
    pub picture: &'a Picture,
    /// Whether its names say what they are: "the database", not "S".
    pub is_renamed: bool,
    pub layout: &'a Layout,
    pub lang: Lang,
    /// The prefix of element ids.
    pub id: &'a str,
    pub svg: &'a NodeRef,
    /// What lies behind the lanes.
    pub ground: Option<Html>,
    pub grip: Option<Grip<'a>>,
    /// While it plays, how far it is.
    pub frame: Option<Frame>,
}

/// Draws it.
pub fn view(scene: &Scene) -> Html {
    let Scene { picture, layout, lang, id, .. } = *scene;
    let stop = scene.grip.as_ref().map(|grip| StopId::Handle(HandleId::of(grip.handle)));
    let choice = Choice { stop, ..Choice::default() };
    let canvas = Canvas::new(picture, &choice, layout, lang, id);
    let (hatch, past) = ([id, "-hatch"].concat(), [id, "-past"].concat());
    // Earlier parts get the space.
    let names = names(scene, &canvas);
    let grip = scene.grip.as_ref().map(|grip| grip.view(layout, &canvas.room, scene.svg));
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
            <g class={if scene.frame.is_some() { "fl-hidden" } else { "" }}>{ scene.ground.clone() }</g>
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
            <g class={if scene.frame.is_some() { "fl-hidden" } else { "" }}>{ grip }</g>
        </svg>
    }
}

fn ticks(layout: &Layout) -> Html {
    each(layout.ticks(52.0).into_iter().map(|tick| {
        let (x, y) = (px(layout.x(tick)), px(layout.height - 12.0));
        html! { <text key={tick.0} class="fl-tick" {x} {y}>{ tick.to_string() }</text> }
    }))
}

/// The name of a lane.
pub fn name(cast: &Cast, is_renamed: bool, lane: Lane, lang: Lang) -> String {
    let own = match lane.place() {
        Place::Lock(lock) => cast.lock(lock),
        Place::Client(client) => cast.client(client),
        Place::Store(store) => cast.store(store),
    };
    let name = match is_renamed {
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
    let Scene { picture, layout, lang, .. } = *scene;
    each(layout.lanes.iter().zip(&layout.names).enumerate().map(|(key, (&(lane, _), &y))| {
        let text = name(picture.cast(), scene.is_renamed, lane, lang);
        let half = text_width(&text, 12.0) / 2.0;
        canvas.room.take(Area::new(half, y - 4.0, half, 7.0));
        html! { <text {key} class="fl-name" y={px(y)}>{ text }</text> }
    }))
}

/// A dot where a client does something.
fn dots(scene: &Scene) -> Html {
    let Scene { picture, layout, .. } = *scene;
    let run = &picture.run;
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
    let messages = scene.picture.run.messages.iter();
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
