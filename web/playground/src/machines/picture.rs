//! The picture of the story so far. A long one scrolls, and follows the taps.

use super::ShownStory;
use crate::{
    surface::{use_surface, viewport::use_view},
    ui::translatable::translatable,
};
use fencelab::{time::Ms, wording::Lang};
use fencelab_diagram::{
    controls::Slider,
    layout::{Layout, rounded},
    paint::{self, Canvas},
    story::{Frame, Lane, Reveal},
};
use web_sys::Element;
use yew::prelude::*;

/// The axis grows by this much at a time, so that most taps move nothing in the picture.
const AXIS_STEP: u32 = 10_000;
/// The room after the last step, for its words.
const AXIS_ROOM: Ms = Ms(4_000);
/// The width of a picture that hasn't been measured. It shrinks to its place.
const FIRST_WIDTH: f64 = 360.0;

/// About how high the axis and each kind of lane are.
const AXIS_HEIGHT: usize = 27;
const LOCK_HEIGHT: usize = 46;
const WORKER_HEIGHT: usize = 39;
const ROW_HEIGHT: usize = 105;

#[derive(PartialEq, Properties)]
pub(super) struct PictureProps {
    pub lang: Lang,
    pub shown: ShownStory,
}

#[component]
pub(super) fn Picture(props: &PictureProps) -> Html {
    let place = use_node_ref();
    let surface = use_surface();
    let view = use_view(&place, FIRST_WIDTH);

    let ShownStory { story, position, .. } = &props.shown;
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
    // The page's policy forbids `style` attributes, so an empty picture holds the height.
    let height = steady_height(&layout, props.shown.taps().workers().len());
    translatable(html! {
        <>
            <svg width="0" height={height.to_string()} aria-hidden="true" />
            { surface.show(html! { <div class="fl-machine-picture" ref={place} {tabindex} /> }, shape, None) }
        </>
    })
}

/// A height that no step changes, so that the buttons below the picture stay where they are. A higher picture shrinks.
fn steady_height(layout: &Layout, workers: usize) -> usize {
    let of_machines = layout.strips.iter().map(|strip| match strip.lane {
        Lane::Lock(_) => LOCK_HEIGHT,
        Lane::Row(..) => ROW_HEIGHT,
        Lane::Client(_) => 0,
    });
    of_machines.sum::<usize>()
        + workers.min(super::worker::WORKERS_MAX) * WORKER_HEIGHT
        + AXIS_HEIGHT
}
