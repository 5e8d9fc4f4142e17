//! Draws the diagram of a timeline, without the editor around it.

use super::{
    diagram::{self, Canvas, Reveal},
    layout::{Layout, View},
    picture::Still,
};
use crate::ui::markup;
use fencelab::wording::Lang;
use yew::prelude::*;

/// Draws a valid timeline, `width` pixels wide.
pub fn view(text: &str, lang: Lang, width: u32) -> Html {
    let Still { picture, choice } = &Still::read(text);
    let view = View { all: true, ..View::whole(f64::from(width)) };
    let layout = &Layout::new(picture.timeline(), &picture.run, view, picture.axis_end());
    diagram::view(&Canvas::new(picture, choice, layout, lang, Reveal::All)).html()
}

/// The diagram of a valid timeline as an `svg` element, with the classes of `web/styles/diagram.css`.
#[must_use]
pub fn svg(text: &str, lang: Lang, width: u32) -> String {
    let mut svg = String::new();
    markup::write(&mut svg, &view(text, lang, width));
    svg
}
