//! A figure's picture and words as plain data, for the Markdown plugins, which show them until the figure starts.

use super::markup;
use crate::{
    controls::{Figure, Setup},
    layout::FigureAxis,
    paint::scene,
};
use fencelab::{printable::visible, wording::Lang};
use fencelab_lesson::phrases;
use std::rc::Rc;

/// Everything that decides how high a figure is.
pub struct Poster {
    /// The heading, from the text's `title` line.
    pub title: Option<String>,
    /// The line above the outcome: what to do, and what to find out.
    pub task: String,
    /// The part of `task` that the author wrote. Ours asks the reader to drag, which needs scripts.
    pub authors_task: Option<String>,
    /// The sentence of each numbered step.
    pub captions: Vec<String>,
    /// The sentence with the outcome, in phrases. A Chinese one wraps only between them.
    pub outcome: Vec<String>,
    /// The same for each outcome that dragging passes through.
    pub other_outcomes: Vec<Vec<String>>,
    /// An `svg` element, with the classes of `crates/diagram/styles/diagram.css`.
    pub svg: String,
    /// The labels of the buttons below the picture.
    pub rules: Vec<String>,
}

impl Poster {
    /// The poster of a valid timeline, with a picture that is `width` pixels wide.
    #[must_use]
    pub fn new(text: &str, setup: Setup, lang: Lang, width: u32) -> Self {
        let figure = Figure::new(text, Rc::new(setup));
        let mut other_outcomes = Vec::new();
        for band in figure.slider.bands(&figure.story, figure.end) {
            other_outcomes.push(split(&band.sentence(&figure.story, lang)));
        }
        let (task, said) = (figure.task(lang), figure.story.parsed.figure());
        let (_, buttons) = figure.buttons(lang);
        Self {
            title: said.title.as_deref().map(visible),
            task: task.text(),
            authors_task: Some(task.authors).filter(|words| !words.is_empty()),
            captions: figure.setup.step_texts.clone(),
            outcome: split(&figure.sentence(lang)),
            other_outcomes,
            svg: svg(&figure, lang, width),
            rules: buttons.into_iter().map(|(_, label)| label).collect(),
        }
    }
}

fn split(sentence: &str) -> Vec<String> {
    phrases(sentence).iter().map(ToString::to_string).collect()
}

fn svg(figure: &Figure, lang: Lang, width: u32) -> String {
    let layout = FigureAxis::of(figure).layout(&figure.story, f64::from(width));
    markup(&scene::of_figure(figure, &layout, lang, true))
}
