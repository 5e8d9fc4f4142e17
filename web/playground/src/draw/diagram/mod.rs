//! Draws a run as a space-time diagram. It computes nothing about the run itself.

mod axis;
mod bars;
pub(crate) mod controls;
mod deed;
mod drawn;
mod hand;
mod harm;
mod keys;
mod label;
mod lanes;
mod legend;
mod notes;
mod path;
mod playhead;
mod requests;
mod reveal;
mod spot;
mod stops;
#[cfg(test)]
mod tests;
pub(crate) mod track;
mod water;
pub(crate) mod words;

pub use controls::Controls;
pub use legend::view as legend;
pub use reveal::{Frame, Reveal};

use super::{
    layout::Layout,
    picture::{Choice, Picture},
    room::Room,
    shape::{Shape, group, px},
};
use drawn::Drawn;
use fencelab::{
    Run,
    ids::{Cast, ClientId},
    sim::EventId,
    time::Ms,
    wording::Lang,
};
use std::cell::Cell;
use water::Tank;

/// Everything needed to draw the diagram.
pub struct Canvas<'a> {
    picture: &'a Picture,
    run: &'a Run,
    cast: &'a Cast,
    /// The selected stop, with the values at which the outcome changes.
    choice: &'a Choice,
    layout: &'a Layout,
    lang: Lang,
    reveal: Reveal,
    /// The first event that differs from the pinned run; it gets a ring.
    pub differs: Option<EventId>,
    /// The state of an editor. `None` in a figure, and in a static diagram.
    pub controls: Option<&'a Controls<'a>>,
    /// The time up to which the handle can be dragged.
    pub track_end: Ms,
    drawn: Drawn<'a>,
    tanks: Vec<Tank>,
    /// How many words had no room.
    unsaid: Cell<u32>,
    /// The areas already in use; labels keep clear of them.
    pub room: Room,
}

impl<'a> Canvas<'a> {
    /// A diagram without controls.
    #[must_use]
    pub fn new(
        picture: &'a Picture,
        choice: &'a Choice,
        layout: &'a Layout,
        lang: Lang,
        reveal: Reveal,
    ) -> Self {
        Self {
            picture,
            run: &picture.run,
            cast: picture.cast(),
            choice,
            layout,
            lang,
            reveal,
            differs: None,
            controls: None,
            track_end: layout.end,
            drawn: Drawn::new(&picture.run, layout, reveal),
            tanks: water::tanks(picture, layout, reveal),
            unsaid: Cell::new(0),
            room: Room::default(),
        }
    }
}

/// Draws the diagram.
pub fn view(canvas: &Canvas) -> Shape {
    let Canvas { picture, layout, lang, controls, .. } = *canvas;
    // Earlier parts get the space: what has a fixed place, and then the words that matter most.
    let names = lanes::names(canvas);
    let stops = stops::view(canvas);
    let requests = requests::all(canvas);
    let arrows = requests::arrows(canvas, &requests);
    let dots = notes::dots(canvas);
    let bars = bars::view(canvas);
    let axis = axis::view(canvas);
    let answers = requests::answers(canvas, &requests);
    let harm = harm::view(canvas);
    let notes = notes::words(canvas);
    let water = water::view(canvas);
    let labels = axis::labels(canvas);
    let is_old = !picture.parsed.is_readable() || controls.is_some_and(|controls| controls.is_old);
    let svg = Shape::new("svg")
        .px("width", layout.right())
        .px("height", layout.height)
        .attribute("viewBox", format!("0 0 {} {}", px(layout.right()), px(layout.height)))
        .number("data-unsaid", canvas.unsaid.get())
        .class(if is_old { "fl-svg fl-old" } else { "fl-svg" })
        .with(lanes::grounds(canvas))
        .with(water.class("fl-water-part"))
        .with(axis.class("fl-axis-part"))
        .with(bars.class("fl-bars-part"))
        .with(group().class("fl-path-part").with(path::view(canvas)))
        .with(arrows.class("fl-requests-part"))
        .with(dots.class("fl-dots-part"))
        .with(notes.with(labels).class("fl-notes-part"))
        .with(answers.class("fl-answers-part"))
        .with(harm.class("fl-harm-part"))
        .with(group().class("fl-rings").with_all(path::rings(canvas)))
        .with(track::view(canvas).class("fl-track-part"));
    let names = names.with(track::name(canvas)).class("fl-names-part");
    let Some(controls) = controls else {
        let svg = svg.with(names);
        if canvas.reveal.is_question() {
            return svg.word("role", "img").attribute("aria-label", notes::in_words(canvas));
        }
        return svg.word("role", "group").word("aria-label", words::diagram(lang));
    };
    svg.word("role", "group")
        .word("aria-label", words::diagram(lang))
        .with(group().class("fl-spot-part").with(spot::view(canvas)))
        .with(stops.hears(keys::on_stops(canvas, controls)).class("fl-stops-part"))
        .with(names)
        .with(group().class("fl-playhead-part").with(playhead::view(canvas)))
        .hears(spot::find(controls, layout))
}

/// The number of a worker's colour, for the attribute `data-colour` (`web/styles/diagram.css`).
#[must_use]
pub fn colour(client: ClientId) -> u32 {
    const COLOURS: u32 = 6;
    client.0 % COLOURS
}

/// A group in the colour of a worker, or in grey. Where workers are letters, B has the same colour even if it comes first.
pub(crate) fn coloured(cast: &Cast, client: Option<ClientId>) -> Shape {
    let Some(mut client) = client else { return group().word("data-colour", "none") };
    let is_letter = |name: &String| matches!(name.as_bytes(), [b'A'..=b'F']);
    if cast.clients.iter().all(is_letter)
        && let Some(name) = cast.clients.get(client.index())
    {
        client = ClientId(u32::from(name.as_bytes()[0] - b'A'));
    }
    group().number("data-colour", colour(client))
}
