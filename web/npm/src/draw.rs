//! `draw`: draws a timeline as a standalone SVG picture, as `fencelab draw` does.

use crate::{
    argument::{self, Properties},
    error::{Outcome, panicked},
    source::readable,
};
use fencelab::{
    verdict::Headline,
    wording::{self, Lang},
};
use fencelab_diagram::{
    paint,
    svg::{Theme, markup, stand_alone},
};
use wasm_bindgen::prelude::*;

pub struct Options {
    pub lang: Lang,
    pub theme: Theme,
    pub width: u32,
    has_slider: bool,
}

impl Options {
    pub fn of(options: &JsValue) -> Outcome<Self> {
        let mut read = Self { lang: Lang::En, theme: Theme::Light, width: 720, has_slider: false };
        if options.is_undefined() {
            return Ok(read);
        }
        let options = Properties::only(options, "options", &["lang", "theme", "width", "slider"])?;
        let langs = [("en", Lang::En), ("zh", Lang::Zh)];
        let themes = [("light", Theme::Light), ("dark", Theme::Dark)];
        let lang = |value: &JsValue, path: &str| argument::one_of(value, path, &langs);
        let theme = |value: &JsValue, path: &str| argument::one_of(value, path, &themes);
        read.lang = options.if_there("lang", lang)?.unwrap_or(read.lang);
        read.theme = options.if_there("theme", theme)?.unwrap_or(read.theme);
        read.width = options.if_there("width", width)?.unwrap_or(read.width);
        read.has_slider =
            options.if_there("slider", argument::yes_or_no)?.unwrap_or(read.has_slider);
        Ok(read)
    }
}

fn width(value: &JsValue, argument: &str) -> Outcome<u32> {
    argument::within(value, argument, &(320..=4_000))
}

/// Draws a timeline. Its types are in `package/draw.d.ts`, because only one entry has it.
#[wasm_bindgen(skip_typescript)]
pub fn draw(text: &JsValue, options: &JsValue) -> Outcome<String> {
    let Options { lang, theme, width, has_slider } = Options::of(options)?;
    let parsed = readable(text)?.document.timeline().into_owned();
    let headline = Headline::of(&parsed, &fencelab::run(&parsed.timeline));
    let title = wording::headline(&headline, &parsed.timeline.cast, lang);
    let svg = markup(&paint::drawing(parsed.text(), lang, width, has_slider));
    stand_alone(&svg, &title, theme).map_err(|error| panicked(&error.to_string()))
}
