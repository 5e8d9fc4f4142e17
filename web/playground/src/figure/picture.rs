//! Draws the picture of a figure or an exercise: the lanes, on a ground, with a grip.

use super::{grip::Grip, play::Frame};
use crate::draw::{
    diagram::{Canvas, lanes, marks, messages, pattern, svg},
    layout::{Lane, Layout, text_width},
    picture::{Choice, HandleId, Picture, StopId},
    room::Area,
    shape::{Shape, circle, group, line, rect, text},
};
use fencelab::{
    ids::Cast,
    sim::{EventKind, Place},
    wording::{self, Lang},
};

/// What to draw.
pub struct Scene<'a> {
    pub picture: &'a Picture,
    /// Whether its names say what they are: "the database", not "S".
    pub is_renamed: bool,
    pub layout: &'a Layout,
    pub lang: Lang,
    /// The prefix of element ids.
    pub id: &'a str,
    pub grip: Option<Grip<'a>>,
    /// While it plays, how far it is.
    pub frame: Option<Frame>,
}

/// Draws it, on a ground that lies behind the lanes.
pub fn view(scene: &Scene, ground: Shape) -> Shape {
    let Scene { picture, layout, lang, id, .. } = *scene;
    let stop = scene.grip.as_ref().map(|grip| StopId::Handle(HandleId::of(grip.handle)));
    let choice = Choice { stop, ..Choice::default() };
    let canvas = Canvas::new(picture, &choice, layout, lang, id);
    let (hatch, past) = ([id, "-hatch"].concat(), [id, "-past"].concat());
    // Earlier parts get the space.
    let names = names(scene, &canvas);
    let grip = scene.grip.as_ref().map(|grip| grip.view(layout, &canvas.room));
    let marks = marks::view(&canvas);
    let arrows = messages::arrows(&canvas);
    let lanes = lanes::view(&canvas, &hatch);
    let tags = messages::tags(&canvas);
    let end = scene.frame.map_or(layout.width, |frame| {
        let (now, seen) =
            (layout.x(frame.now) - 9.0, frame.seen.map_or(0.0, |at| layout.x(at) + 10.0));
        now.max(seen)
    });
    let so_far = Shape::new("rect").px("y", -20.0).px("width", end).px("height", layout.height);
    let run = group()
        .attribute("clip-path", ["url(#", &past, ")"].concat())
        .with(messages::asks(&canvas))
        .with(lanes)
        .with(arrows)
        .with(dots(scene).class("fl-dots"))
        .with(tags)
        .with(marks);
    let clip = Shape::new("clipPath").attribute("id", past).with(so_far);
    svg(layout.width, layout.height, lang)
        .class("fl-svg")
        .with(Shape::new("defs").with(pattern(&hatch)).with(clip))
        .with(ground.shown_if(scene.frame.is_none()))
        .with(ticks(layout))
        .with(run)
        .with(names)
        .with(travelling(scene, &canvas))
        .with(group().shown_if(scene.frame.is_none()).with_all(grip))
}

fn ticks(layout: &Layout) -> Shape {
    group().with_all(layout.ticks(52.0).into_iter().map(|tick| {
        text(layout.x(tick), layout.height - 12.0).class("fl-tick").says(tick.to_string())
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
fn names(scene: &Scene, canvas: &Canvas) -> Shape {
    let Scene { picture, layout, lang, .. } = *scene;
    group().with_all(layout.lanes.iter().zip(&layout.names).map(|(&(lane, _), &y)| {
        let text = name(picture.cast(), scene.is_renamed, lane, lang);
        let half = text_width(&text, 12.0) / 2.0;
        let x = clear_of_arrows(scene, canvas, y, 2.0 * half);
        canvas.room.take(Area::new(x + half, y - 4.0, half, 7.0));
        Shape::new("text").px("x", x).px("y", y).class("fl-name").says(text)
    }))
}

/// Where a name of this width begins: at the edge, or else after the writes that would cut through it.
fn clear_of_arrows(scene: &Scene, canvas: &Canvas, y: f64, width: f64) -> f64 {
    const EDGE: f64 = 4.0;
    const AIR: f64 = 7.0;
    let mut x = EDGE;
    for message in &scene.picture.run.messages {
        let [x1, y1, x2, y2] = messages::ends(canvas, message);
        let part = (y - y1) / (y2 - y1);
        let crossing = x1 + (x2 - x1) * part;
        if (0.0..=1.0).contains(&part) && (x - AIR..x + width + AIR).contains(&crossing) {
            x = crossing + AIR;
        }
    }
    if x + width < scene.layout.width { x } else { EDGE }
}

/// A dot where a client does something.
fn dots(scene: &Scene) -> Shape {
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
    group().with_all(
        writes.chain(asks).map(|(place, at)| circle(layout.x(at), layout.place_y(place), 3.5)),
    )
}

/// The tokens that are on their way while it plays.
fn travelling(scene: &Scene, canvas: &Canvas) -> Shape {
    let Some(Frame { now, seen, travelled }) = scene.frame else { return group() };
    let messages = scene.picture.run.messages.iter();
    let on_the_way =
        messages.filter(|it| it.from <= now && now <= it.until && seen != Some(it.until));
    group().with_all(on_the_way.map(|message| {
        let way = message.until.minus(message.from).0;
        let part = match way {
            0 => travelled,
            way => f64::from(now.minus(message.from).0) / f64::from(way),
        };
        let [x1, y1, x2, y2] = messages::ends(canvas, message);
        let (x, y) = (x1 + (x2 - x1) * part, y1 + (y2 - y1) * part);
        let token = scene.picture.drawn_token(message.request.token);
        let token = token.map(|token| token.to_string()).unwrap_or_default();
        let half = text_width(&token, 12.0) / 2.0 + 6.0;
        group()
            .class("fl-travelling")
            .with(line(x1, y1, x, y))
            .with(rect(x - half, y - 10.0, 2.0 * half, 20.0).px("rx", 10.0))
            .with(text(x, y + 4.0).says(token))
    }))
}
