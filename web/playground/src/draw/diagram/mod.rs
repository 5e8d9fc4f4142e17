//! Draws a run as a space-time diagram. It computes nothing about the run itself.

mod axis;
mod captions;
pub(crate) mod controls;
mod drawn;
mod hand;
mod keys;
pub(crate) mod lanes;
mod legend;
pub(crate) mod marks;
pub(crate) mod messages;
mod path;
mod playhead;
mod spot;
mod stops;

pub use controls::Controls;
pub use legend::view as legend;

use super::{
    layout::Layout,
    picture::{Choice, Picture},
    room::Room,
    shape::{Shape, group, px},
};
use crate::ui::words::words;
use drawn::Drawn;
use fencelab::{Run, ids::Cast, sim::EventId, wording::Lang};

/// Everything needed to draw the diagram.
pub struct Canvas<'a> {
    picture: &'a Picture,
    run: &'a Run,
    cast: &'a Cast,
    /// The selected stop, with the values at which the outcome changes.
    choice: &'a Choice,
    layout: &'a Layout,
    lang: Lang,
    /// The prefix of element ids.
    id: &'a str,
    /// The first event that differs from the pinned run; it gets a ring.
    pub differs: Option<EventId>,
    /// The state of an editor. `None` in a static diagram.
    pub controls: Option<&'a Controls<'a>>,
    drawn: Drawn<'a>,
    /// Writes that were accepted but should have been rejected, in order.
    unwelcome: Vec<EventId>,
    /// The areas already in use; labels keep clear of them.
    pub room: Room,
}

impl<'a> Canvas<'a> {
    /// A static diagram. `id` must be unique on the page.
    #[must_use]
    pub fn new(
        picture: &'a Picture,
        choice: &'a Choice,
        layout: &'a Layout,
        lang: Lang,
        id: &'a str,
    ) -> Self {
        let run = &picture.run;
        let (cast, drawn, unwelcome) =
            (picture.cast(), Drawn::new(run, layout), messages::unwelcome(picture));
        let (differs, controls, room) = (None, None, Room::default());
        Self {
            picture,
            run,
            cast,
            choice,
            layout,
            lang,
            id,
            differs,
            controls,
            drawn,
            unwelcome,
            room,
        }
    }
}

/// Draws the diagram.
pub fn view(canvas: Canvas) -> Shape {
    let Canvas { picture, layout, lang, id, controls, .. } = canvas;
    let hatch = format!("{id}-hatch");
    // Earlier parts get the space: fixed shapes first, then text in bars, token tags and labels.
    let names = lanes::names(&canvas);
    let stops = stops::view(&canvas);
    let marks = marks::view(&canvas);
    let arrows = messages::arrows(&canvas);
    let lanes = lanes::view(&canvas, &hatch);
    let tags = messages::tags(&canvas);
    let labels = axis::labels(&canvas);
    let is_old = !picture.parsed.is_readable() || controls.is_some_and(|it| it.is_old);
    let stops = match controls {
        Some(controls) => stops.hears(keys::on_stops(&canvas, controls)),
        None => stops,
    };
    let svg = svg(layout.right(), layout.height, lang)
        .class(if is_old { "fl-svg fl-old" } else { "fl-svg" })
        .with(Shape::new("defs").with(pattern(&hatch)))
        .with(axis::view(&canvas).class("fl-axis-part"))
        .with(messages::asks(&canvas).class("fl-asks-part"))
        .with(lanes.class("fl-lanes-part"))
        .with(group().class("fl-path-part").with(path::view(&canvas)))
        .with(arrows.class("fl-writes-part"))
        .with(tags.class("fl-tags-part"))
        .with(names.with(labels).class("fl-names-part"))
        .with(marks.class("fl-marks-part"))
        .with(group().class("fl-spot-part").with(spot::view(&canvas)))
        .with(stops.class("fl-stops-part"))
        .with(group().class("fl-playhead-part").with(playhead::view(&canvas)));
    match controls {
        Some(controls) => svg.hears(spot::find(controls, layout)),
        None => svg,
    }
}

/// An empty drawing of this size.
pub(crate) fn svg(width: f64, height: f64, lang: Lang) -> Shape {
    Shape::new("svg")
        .px("width", width)
        .px("height", height)
        .attribute("viewBox", ["0 0 ", &px(width), " ", &px(height)].concat())
        .word("role", "group")
        .word("aria-label", words(lang).diagram)
}

/// The hatching of pauses.
pub(crate) fn pattern(id: &str) -> Shape {
    let tile = |tag, width| Shape::new(tag).px("width", width).px("height", 6.0);
    tile("pattern", 6.0)
        .attribute("id", id.to_owned())
        .word("patternUnits", "userSpaceOnUse")
        .word("patternTransform", "rotate(45)")
        .with(tile("rect", 6.0).class("fl-hatch-ground"))
        .with(tile("rect", 2.0).class("fl-hatch-line"))
}
