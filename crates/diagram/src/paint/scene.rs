//! Draws the picture of a figure, a question or a level: the diagram, and perhaps a grip.

use crate::{
    controls::{
        Figure, Slider,
        steps::{self, StepNumber},
    },
    layout::{Axis, Layout},
    paint::{self, Canvas, Grip, shape::Shape, untold::without_results},
    story::{Reveal, Revealed, Story},
};
use fencelab::{sim::EventId, time::Ms, wording::Lang};

/// What to draw.
pub struct Scene<'a> {
    /// The run.
    pub story: &'a Story,
    /// The handle, and the outcomes that its track shows.
    pub slider: &'a Slider,
    /// Where things go.
    pub layout: &'a Layout,
    /// The language of the labels.
    pub lang: Lang,
    /// What a reader can drag.
    pub grip: Option<Grip<'a>>,
    /// How much of the run is told.
    pub reveal: Reveal,
    /// The answer of a store that should stand out.
    pub spotlight: Option<EventId>,
    /// The first line whose note may no longer be true.
    pub outdated_from: Option<u32>,
    /// The steps of a case, from the first on.
    pub step_numbers: &'a [StepNumber],
}

/// Draws it.
pub fn view(scene: &Scene) -> Shape {
    let Scene { story, slider, layout, lang, reveal, .. } = *scene;
    let mut canvas = Canvas::new(story, slider, layout, lang, reveal);
    canvas.spotlight = scene.spotlight;
    canvas.outdated_from = scene.outdated_from;
    canvas.step_numbers = scene.step_numbers;
    if let Some(Grip { handle, limits: (_, most), .. }) = scene.grip {
        // The last position is a part of the track, too.
        canvas.track_end = layout.end.min(handle.anchor.plus(most).plus(Ms(1)));
    }
    let grip = scene.grip.as_ref().map(|grip| grip.view(&canvas));
    paint::view(&canvas).with_all(grip)
}

/// Draws a figure as it is now, `layout` being that of its story. A static one has no grip.
pub fn of_figure(figure: &Figure, layout: &Layout, lang: Lang, is_static: bool) -> Shape {
    // The last step shows the whole run, as the answer to a guess does in the end.
    let is_at_end = steps::is_at_end(figure);
    let revealed = if is_at_end { Some(Revealed::All) } else { figure.revealed };
    let reveal = match figure.playing {
        Some(playing) if !is_at_end => Reveal::SoFar(playing.frame),
        _ => revealed.map_or(Reveal::All, Revealed::reveal),
    };

    let picture = view(&Scene {
        story: &figure.story,
        slider: &figure.slider,
        layout,
        lang,
        grip: Grip::of(figure, lang, is_static),
        reveal,
        spotlight: revealed.and_then(|revealed| revealed.spotlight(&figure.story)),
        outdated_from: figure.outdated_from(),
        step_numbers: &steps::numbers(figure),
    });
    if figure.setup.hides_outcome { without_results(picture) } else { picture }
}

/// Draws a run in which nothing can be dragged, so that its axis may skip time.
pub fn without_grip(story: &Story, reveal: Reveal, width: f64, lang: Lang) -> Shape {
    let axis = Axis::Moments(reveal.moments(&story.run));
    let layout = Layout::of_exercise(&story.parsed, &story.run, width, &axis);
    paint::view(&Canvas::new(story, &Slider::default(), &layout, lang, reveal))
}
