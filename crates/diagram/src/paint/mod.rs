//! Draws a run as a space-time diagram. It computes nothing about the run itself.

mod drawing;
mod editing;
mod frame;
mod labels;
mod marks;
pub mod scene;
pub mod shape;
mod target;
#[cfg(test)]
mod tests;
mod track;
mod untold;

pub use drawing::drawing;
pub use editing::Controls;
pub use labels::line_results::line_results;
pub use target::Target;
pub use track::grip::Grip;

use crate::{
    controls::{Slider, steps::StepNumber},
    layout::{Layout, room::Room},
    story::{Reveal, Story},
    words::words,
};
use editing::{path, playhead, stops};
use fencelab::{
    Run,
    ids::{Cast, ClientId},
    sim::EventId,
    time::Ms,
    wording::Lang,
};
use frame::{axis, lanes, notes, step_numbers};
use marks::{
    bars, clocks,
    drawn::Drawn,
    events, harm, requests,
    water::{self, Tank},
};
use shape::{Shape, group, px};
use std::cell::Cell;

/// Everything needed to draw the diagram.
pub struct Canvas<'a> {
    story: &'a Story,
    run: &'a Run,
    cast: &'a Cast,
    /// The selected stop, with the values at which the outcome changes.
    slider: &'a Slider,
    layout: &'a Layout,
    lang: Lang,
    reveal: Reveal,
    /// The first event that differs from the pinned run; it gets a ring.
    pub differs: Option<EventId>,
    /// The answer of a store that should stand out: the deciding moment after a guess.
    pub spotlight: Option<EventId>,
    /// Notes from this line on are left out: they tell of an ending that the reader has changed.
    pub outdated_from: Option<u32>,
    /// The steps of a case, from the first on.
    pub step_numbers: &'a [StepNumber],
    /// The state of an editor. `None` in a figure, and in a static diagram.
    pub controls: Option<&'a Controls>,
    /// The time up to which the handle can be dragged.
    pub track_end: Ms,
    drawn: Drawn<'a>,
    tanks: Vec<Tank>,
    /// How many words had no room.
    unsaid: Cell<u32>,
    /// The areas already in use; labels keep clear of them.
    pub room: Room,
    /// Those of words alone. A note or the name of a fault may lie across an arrow, but not across these.
    word_room: Room,
    /// The letters of labels, without the gaps around them. No pointer may pass through these.
    letter_room: Room,
}

impl<'a> Canvas<'a> {
    /// A diagram without controls.
    #[must_use]
    pub fn new(
        story: &'a Story,
        slider: &'a Slider,
        layout: &'a Layout,
        lang: Lang,
        reveal: Reveal,
    ) -> Self {
        Self {
            story,
            run: &story.run,
            cast: story.cast(),
            slider,
            layout,
            lang,
            reveal,
            differs: None,
            spotlight: None,
            outdated_from: None,
            step_numbers: &[],
            controls: None,
            track_end: layout.end,
            drawn: Drawn::new(story, layout, reveal),
            tanks: water::tanks(story, layout, reveal),
            unsaid: Cell::new(0),
            room: Room::default(),
            word_room: Room::default(),
            letter_room: Room::default(),
        }
    }
}

/// Draws the diagram of a figure or a level.
pub fn view(canvas: &Canvas) -> Shape {
    with_names(canvas).word("role", "group").word("aria-label", words(canvas.lang).diagram_name)
}

/// Draws a question's diagram, which a screen reader tells as a whole.
pub fn question(canvas: &Canvas) -> Shape {
    with_names(canvas).word("role", "img").attribute("aria-label", events::in_words(canvas))
}

fn with_names(canvas: &Canvas) -> Shape {
    let names = names(canvas);
    without_names(canvas).with(names)
}

/// Draws an editor's diagram, with its controls if it has any. Figures don't call this, so their module does without.
pub fn editor(canvas: &Canvas) -> Shape {
    let names = names(canvas);
    let stops = stops::view(canvas);
    let guides = axis::guides(canvas);
    let svg = without_names(canvas)
        .word("role", "group")
        .word("aria-label", words(canvas.lang).diagram_name)
        .px("data-height-without-track", canvas.layout.height_without_track())
        .with(guides)
        .with(group().class("fl-path-part").with(path::view(canvas)))
        .with(group().class("fl-rings").with_all(path::rings(canvas)));
    if canvas.controls.is_none() {
        return svg.with(names);
    }

    svg.with(stops.target(Target::Stops).class("fl-stops-part"))
        .with(names)
        .with(group().class("fl-playhead-part").with(playhead::view(canvas)))
}

/// They lie on top of all that scrolls.
fn names(canvas: &Canvas) -> Shape {
    lanes::names(canvas)
        .with(track::name(canvas))
        .with(notes::heading(canvas))
        .class("fl-names-part")
}

fn without_names(canvas: &Canvas) -> Shape {
    let Canvas { story, layout, controls, .. } = *canvas;
    // Earlier parts get the space: what has a fixed place, and then the words that matter most.
    let requests = requests::all(canvas);
    let arrows = requests::arrows(canvas, &requests);
    let dots = events::dots(canvas);
    let [leaders, notes] = notes::view(canvas);
    let step_numbers = step_numbers::view(canvas);
    let bars = bars::view(canvas);
    let spotlight = requests::spotlight(canvas, &requests);
    let answers = requests::answers(canvas, &requests);
    let harm = harm::view(canvas);
    let words = events::words(canvas);
    let clocks = clocks::view(canvas);
    let water = water::view(canvas);
    let labels = axis::labels(canvas);
    let is_old = !story.parsed.is_readable() || controls.is_some_and(|controls| controls.is_old);
    Shape::new("svg")
        .px("width", layout.right())
        .px("height", layout.height)
        .attribute("viewBox", format!("0 0 {} {}", px(layout.right()), px(layout.height)))
        .number("data-unsaid", canvas.unsaid.get())
        .class(if is_old { "fl-svg fl-old" } else { "fl-svg" })
        .with(lanes::grounds(canvas))
        .with(leaders)
        .with(water.class("fl-water-part"))
        .with(axis::view(canvas).class("fl-axis-part"))
        .with(spotlight.class("fl-spotlight-part"))
        .with(bars.class("fl-bars-part"))
        .with(arrows.class("fl-requests-part"))
        .with(dots.class("fl-dots-part"))
        .with(words.with(clocks).with(labels).with(notes).class("fl-notes-part"))
        .with(answers.class("fl-answers-part"))
        .with(harm.class("fl-harm-part"))
        .with(track::view(canvas).class("fl-track-part"))
        .with(step_numbers)
}

/// The number of a worker's colour, for the attribute `data-colour` (`crates/diagram/styles/diagram.css`).
#[must_use]
pub fn colour(client: ClientId) -> u32 {
    const COLOURS: u32 = 6;
    client.0 % COLOURS
}

/// The same among these names. Where workers are letters, B has the same colour even if it comes first.
#[must_use]
pub fn colour_in(cast: &Cast, client: ClientId) -> u32 {
    let is_letter = |name: &String| matches!(name.as_bytes(), [b'A'..=b'F']);
    match cast.clients.get(client.index()) {
        Some(name) if cast.clients.iter().all(is_letter) => u32::from(name.as_bytes()[0] - b'A'),
        _ => colour(client),
    }
}

/// A group in the colour of a worker, or in grey.
pub(crate) fn coloured(cast: &Cast, client: Option<ClientId>) -> Shape {
    match client {
        Some(client) => group().number("data-colour", colour_in(cast, client)),
        None => group().word("data-colour", "none"),
    }
}
