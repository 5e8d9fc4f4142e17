//! Runs a figure's code on a sample, in short steps, before the first figure is mounted.
//!
//! Chromium compiles each function at its first call, on the page's own thread. For a figure that's a thousand functions,
//! and the page wouldn't answer meanwhile.

use crate::surface::Surface;
use fencelab::{
    run::without_expectations,
    sim::simulate,
    timeline::{Parsed, parse_as_typed},
    wording::Lang,
};
use fencelab_diagram::{
    controls::Slider,
    layout::{Axis, Layout},
    paint::{Canvas, scene::without_grip},
    story::{Reveal, Story},
};
use std::{hint::black_box, rc::Rc};
use yew::html;

const SHORT: &str = "lock L lease 2s\n0s A acquire";
const SAMPLE: &str = "lock L lease 2s tokens from 1\nstore S accepts any\n0s A acquire\n1s A pause 3s\n\
    2s A write \"A\"\n3s B acquire\n3s B write \"B\"";

/// Does the step with this number, from 0 on. Returns whether there was one.
///
/// Steps keep no state: each repeats the work before it, which is quick once compiled, and goes one stage further.
#[must_use]
pub fn warm_up(step: u32) -> bool {
    let parsed = parse_as_typed(if matches!(step, 0 | 2) { SHORT } else { SAMPLE });
    match step {
        0 | 1 => discard(&parsed),
        2 | 3 => discard(&simulate(&parsed.timeline)),
        4 => discard(&without_expectations(&parsed.timeline)),
        5..=9 => draw(parsed, step),
        _ => return false,
    }
    true
}

fn draw(parsed: Parsed, step: u32) {
    let (story, lang) = (&Story::of(Rc::new(parsed)), Lang::En);
    match step {
        5 => return discard(&story.sentence(lang)),
        6 => return discard(&Slider::of(story, None)),
        _ => {}
    }
    let axis = Axis::WithTrack(story.run.end);
    let layout = &Layout::of_figure(&story.parsed, &story.run, 400.0, &axis, None);
    let drawing = || without_grip(story, Reveal::All, 400.0, lang);
    match step {
        7 => discard(&Canvas::new(story, &Slider::default(), layout, lang, Reveal::All)),
        8 => discard(&drawing()),
        _ => discard(&Surface::default().show(html! { <div /> }, drawing(), None)),
    }
}

/// Keeps the compiler from leaving out the work.
fn discard<T>(result: &T) {
    black_box(result);
}
