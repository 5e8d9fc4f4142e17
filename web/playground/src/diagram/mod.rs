//! Draws a run as a space-time diagram. It computes nothing about the run itself.

mod axis;
mod captions;
pub(crate) mod controls;
mod drawn;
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

use crate::{
    layout::Layout,
    picture::{Choice, Picture},
    room::Room,
    words::words,
};
use drawn::Drawn;
use fencelab::{Run, ids::Cast, sim::EventId, wording::Lang};
use yew::prelude::*;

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
pub fn view(canvas: Canvas) -> Html {
    let Canvas { picture, layout, lang, id, controls, .. } = canvas;
    let (width, height) = (px(layout.right()), px(layout.height));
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
    html! {
        <svg ref={controls.map(|it| it.svg.clone()).unwrap_or_default()} class={classes!("fl-svg", is_old.then_some("fl-old"))}
            width={width.clone()} height={height.clone()} viewBox={format!("0 0 {width} {height}")}
            role="group" aria-label={words(lang).diagram} onclick={controls.map(|it| spot::find(it, layout))}>
            <defs>{ pattern(&hatch) }</defs>
            <g class="fl-axis-part">{ axis::view(&canvas) }</g>
            <g class="fl-asks-part">{ messages::asks(&canvas) }</g>
            <g class="fl-lanes-part">{ lanes }</g>
            <g class="fl-path-part">{ path::view(&canvas) }</g>
            <g class="fl-writes-part">{ arrows }</g>
            <g class="fl-tags-part">{ tags }</g>
            <g class="fl-names-part">{ names }{ labels }</g>
            <g class="fl-marks-part">{ marks }</g>
            <g class="fl-spot-part">{ spot::view(&canvas) }</g>
            <g class="fl-stops-part" onkeydown={controls.map(|it| keys::on_stops(&canvas, it))}>{ stops }</g>
            <g class="fl-playhead-part">{ playhead::view(&canvas) }</g>
        </svg>
    }
}

/// The hatching of pauses.
pub(crate) fn pattern(id: &str) -> Html {
    html! {
        <pattern id={id.to_owned()} width="6" height="6" patternUnits="userSpaceOnUse"
            patternTransform="rotate(45)">
            <rect class="fl-hatch-ground" width="6" height="6" />
            <rect class="fl-hatch-line" width="2" height="6" />
        </pattern>
    }
}

/// Formats a length for an attribute, to a tenth of a pixel. Whole numbers are formatted here, since the
/// general code for fractions would add a lot to the download.
pub(crate) fn px(value: f64) -> String {
    let tenths = crate::layout::rounded(value * 10.0);
    let (sign, tenths) = (if tenths < 0 { "-" } else { "" }, tenths.unsigned_abs());
    match tenths % 10 {
        0 => format!("{sign}{}", tenths / 10),
        rest => format!("{sign}{}.{rest}", tenths / 10),
    }
}

#[cfg(test)]
mod tests {
    use super::px;

    #[test]
    fn lengths_are_printed_to_a_tenth() {
        assert_eq!(
            [0.0, 12.0, 12.34, -0.06, -3.96, 719.96].map(px),
            ["0", "12", "12.3", "-0.1", "-4", "720"]
        );
    }
}
