//! The picture of the story so far. A long one scrolls, and follows the taps.

use super::state::State;
use crate::{
    figures::FigureProps,
    surface::{
        use_surface,
        viewport::{WIDTH, use_view},
    },
};
use fencelab::time::Ms;
use fencelab_diagram::{
    controls::Slider,
    layout::{Layout, rounded},
    paint::{self, Canvas},
    story::{Frame, Reveal},
};
use web_sys::Element;
use yew::prelude::*;

/// The axis grows by this much at a time, so that most taps move nothing in the picture.
const AXIS_STEP: u32 = 10_000;
/// The room after the last step, for its words.
const AXIS_ROOM: Ms = Ms(4_000);
/// The width of a first picture. It shrinks to its place.
const STILL_WIDTH: f64 = 360.0;

#[hook]
pub(super) fn use_picture(props: &FigureProps, state: &State) -> Html {
    let place = use_node_ref();
    let surface = use_surface();
    let view = use_view(&place, if props.still { STILL_WIDTH } else { WIDTH });

    let story = &state.story;
    let position = state.position();
    let end = Ms(position.at.plus(AXIS_ROOM).0.next_multiple_of(AXIS_STEP).max(2 * AXIS_STEP));
    let layout = Layout::of_machines(&story.parsed, &story.run, view, end);
    let left = layout.scrolls().then(|| rounded(layout.x(position.at) - view.width * 0.75));
    let scrolled = place.clone();
    use_effect_with(left, move |left| {
        if let Some((place, left)) = scrolled.cast::<Element>().zip(*left) {
            place.set_scroll_left(i32::try_from(left).unwrap_or(i32::MAX));
        }
    });

    let reveal = Reveal::SoFar(Frame { now: position.at, told: position.seen, travelled: 0.0 });
    let shape = paint::view(&Canvas::new(story, &Slider::default(), &layout, props.lang, reveal));
    // A keyboard has to be able to scroll it.
    let tabindex = layout.scrolls().then_some("0");
    surface.show(html! { <div class="fl-machine-picture" ref={place} {tabindex} /> }, shape, None)
}
