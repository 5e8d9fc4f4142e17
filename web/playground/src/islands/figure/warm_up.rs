//! Runs a figure's code on samples, in short steps, before the first figure is mounted.
//!
//! Chromium compiles each function at its first call, on the page's own thread. For a figure that's a thousand functions,
//! and the page wouldn't answer meanwhile.

use crate::{surface::Surface, ui::translatable::translatable};
use fencelab::{run::without_expectations, sim::simulate, timeline::parse_as_typed, wording::Lang};
use fencelab_diagram::{
    controls::{Figure, Slider},
    layout::{Axis, Layout},
    paint::{Canvas, scene::without_grip, shape::Shape},
    story::{Reveal, Story},
};
use std::{hint::black_box, rc::Rc};
use yew::{Renderer, prelude::*};

const SHORT: &str = "lock L lease 2s\n0s A acquire";
const SAMPLE: &str = "lock L lease 2s tokens from 1\nstore S accepts any\n0s A acquire\n1s A pause 3s\n\
    2s A write \"A\"\n3s B acquire\n3s B write \"B\"";
const WIDTH: f64 = 400.0;

/// Steps keep no state: each repeats the work that it builds on, which is quick once compiled, and adds a little.
const STEPS: [fn(); 14] = [
    || discard(&parse_as_typed(SHORT)),
    || discard(&parse_as_typed(SAMPLE)),
    || discard(&simulate(&parse_as_typed(SHORT).timeline)),
    || discard(&simulate(&parse_as_typed(SAMPLE).timeline)),
    || discard(&without_expectations(&parse_as_typed(SAMPLE).timeline)),
    || discard(&story(SAMPLE).sentence(Lang::En)),
    || discard(&Slider::of(&story(SAMPLE), None)),
    || discard(&Figure::new("", Rc::default()).task(Lang::En)),
    prepare_canvas,
    || discard(&drawing("")),
    || discard(&drawing(SHORT)),
    || discard(&drawing(SAMPLE)),
    || discard(&Surface::default().show(html! { <div /> }, drawing(SHORT), None)),
    render_component,
];

/// Does the step with this number, from 0 on. Returns whether there was one.
#[must_use]
pub fn warm_up(number: u32) -> bool {
    let Some(step) = STEPS.get(number as usize) else { return false };
    step();
    true
}

fn story(text: &str) -> Story {
    Story::with_names(text, &[])
}

fn prepare_canvas() {
    let story = story(SAMPLE);
    let axis = Axis::WithTrack(story.run.end);
    let layout = Layout::of_figure(&story.parsed, &story.run, WIDTH, &axis, None);
    discard(&Canvas::new(&story, &Slider::default(), &layout, Lang::En, Reveal::All));
}

fn drawing(text: &str) -> Shape {
    without_grip(&story(text), Reveal::All, WIDTH, Lang::En)
}

/// Runs Yew's own code, in an element that isn't on the page.
fn render_component() {
    let document = web_sys::window().and_then(|window| window.document());
    if let Some(root) = document.and_then(|document| document.create_element("div").ok()) {
        Renderer::<Sample>::with_root(root).render();
    }
}

#[component]
fn Sample() -> Html {
    translatable(
        html! { <div class="fl"><button onclick={Callback::noop()}>{ "A" }</button><p /></div> },
    )
}

/// Keeps the compiler from leaving out the work.
fn discard<T>(result: &T) {
    black_box(result);
}
