//! Draws the diagram of a timeline, without the editor around it.

use super::{Canvas, shape::Shape};
use crate::{
    controls::{Slider, pick_slider, steps, with_room_for_change},
    layout::{Layout, View},
    story::{Reveal, Story},
};
use fencelab::{program::Document, time::Ms, wording::Lang};
use fencelab_lesson::has_tokens;

/// The diagram of a valid timeline alone, `width` pixels wide. A slider shows the outcome for each value
/// of one of its numbers.
pub fn drawing(text: &str, lang: Lang, width: u32, has_slider: bool) -> Shape {
    let mut story = Story::of_document(&Document::parse(text));
    story.draws_tokens = has_tokens(story.timeline());
    let story = &story;
    let view = View { all: true, ..View::whole(f64::from(width)) };
    let slider = if has_slider { pick_slider(story) } else { Slider::default() };
    let layout = match slider.handle() {
        Some(_) => {
            let end = with_room_for_change(story, &slider, story.axis_end());
            Layout::new(&story.parsed, &story.run, view, end)
        }
        None => Layout::new(&story.parsed, &story.run, view, still_end(story)).without_track(),
    };
    let step_numbers = steps::of_captions(story, None);
    let mut canvas = Canvas::new(story, &slider, &layout, lang, Reveal::All);
    canvas.step_numbers = &step_numbers;
    canvas.track_end = slider.limits.map_or(layout.end, |(_, last)| last.min(layout.end));
    super::view(&canvas)
}

/// The end of an axis on which nothing is dragged, with room for what the last event leaves behind.
fn still_end(story: &Story) -> Ms {
    match story.story_end() {
        Ms::ZERO => story.axis_end(),
        end => end.plus(Ms(end.0 / 4)),
    }
}
