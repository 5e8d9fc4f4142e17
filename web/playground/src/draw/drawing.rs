//! Draws the diagram of a timeline, without the editor around it.

use super::{
    diagram::{self, Canvas, Reveal},
    layout::{Layout, View},
    picture::{Choice, Picture},
};
use crate::ui::markup;
use fencelab::{program::Document, time::Ms, wording::Lang};
use yew::prelude::*;

/// Draws a valid timeline, `width` pixels wide. A slider shows the outcome for each value of one of its numbers.
pub fn view(text: &str, lang: Lang, width: u32, has_slider: bool) -> Html {
    let picture = &Picture::of_document(&Document::parse(text));
    let view = View { all: true, ..View::whole(f64::from(width)) };
    let choice = if has_slider {
        Choice::best(picture).or_fallback(picture, Picture::published_drawing_handle)
    } else {
        Choice::default()
    };
    let layout = match choice.handle() {
        Some(_) => Layout::new(&picture.parsed, &picture.run, view, picture.axis_end()),
        None => {
            Layout::new(&picture.parsed, &picture.run, view, still_end(picture)).without_track()
        }
    };
    let mut canvas = Canvas::new(picture, &choice, &layout, lang, Reveal::All);
    canvas.track_end = choice.limits.map_or(layout.end, |(_, last)| last.min(layout.end));
    diagram::view(&canvas).html()
}

/// The end of an axis on which nothing is dragged, with room for what the last event leaves behind.
fn still_end(picture: &Picture) -> Ms {
    match picture.story_end() {
        Ms::ZERO => picture.axis_end(),
        end => end.plus(Ms(end.0 / 4)),
    }
}

/// The diagram of a valid timeline as an `svg` element, with the classes of `web/styles/diagram.css`.
#[must_use]
pub fn svg(text: &str, lang: Lang, width: u32, has_slider: bool) -> String {
    let mut svg = String::new();
    markup::write(&mut svg, &view(text, lang, width, has_slider));
    svg
}
