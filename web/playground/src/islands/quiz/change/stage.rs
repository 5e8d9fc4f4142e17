//! The picture of an exercise: a figure whose track has no outcomes, since they would give the answer away.

use super::state::Exercise;
use crate::{
    islands::quiz::question_props::QuestionProps,
    surface::{
        self, use_surface,
        viewport::{WIDTH, use_view},
    },
    ui::hooks::use_still_page,
};
use fencelab::{edit::drag::HandleKind, time::Ms, wording::Lang};
use fencelab_diagram::{
    controls::{Gesture, Slider},
    layout::{Axis, Layout},
    paint::{
        Grip,
        scene::{self, Scene},
    },
    story::{HandleId, Reveal, StopId, Story},
    words::{self, colon},
};
use fencelab_lesson::axis_end;
use yew::prelude::*;

/// Draws it, as wide as its place.
#[hook]
pub fn use_stage(
    props: &QuestionProps,
    story: &Story,
    slider: Option<(Grip<'_>, Callback<Gesture>)>,
) -> Html {
    let (lang, still) = (props.data.lang, props.data.still);
    let (place, surface) = (use_node_ref(), use_surface());
    let width = use_view(&place, WIDTH).width;
    use_still_page(&place);
    // Only a typed text needs a longer axis.
    let end = props.item.controls.end.max(axis_end(&story.run));
    let (drawing, listener) = match slider {
        Some((grip, act)) => {
            let stop = Some(StopId::Handle(HandleId::of(grip.handle)));
            let layout =
                Layout::of_exercise(&story.parsed, &story.run, width, &Axis::WithTrack(end));
            let listener = surface::grip::listener(&grip, &layout, act);
            let drawing = scene::view(&Scene {
                spotlight: None,
                outdated_from: None,
                step_numbers: &[],
                story,
                slider: &Slider { stop, ..Slider::default() },
                layout: &layout,
                lang,
                grip: Some(grip).filter(|_| !still),
                reveal: Reveal::All,
            });
            (drawing, Some(listener))
        }
        None => (scene::without_grip(story, Reveal::All, width, lang), None),
    };
    html! {
        <div class={if still { "fl-fig fl-still" } else { "fl-fig" }}>
            { surface.show(html! { <div class="fl-figure" ref={place} /> }, drawing, listener) }
        </div>
    }
}

/// The number that the reader may drag now.
pub fn grip(exercise: &Exercise, lang: Lang) -> Option<Grip<'_>> {
    let ((handle, drag), story) = (exercise.handle()?, &exercise.story);
    let pause = story.handle(HandleId { kind: HandleKind::PauseEnd, line: handle.line });
    let bar = pause.filter(|_| handle.kind == HandleKind::Start).map_or(Ms::ZERO, |it| it.value);
    let value = words::value(handle, story.timeline(), lang);
    Some(Grip {
        handle,
        bar,
        limits: (drag.least(), drag.most),
        step: drag.step.0,
        spoken: [
            words::to_drag(handle, story.timeline(), lang),
            [&value, colon(lang), &story.sentence(lang)].concat(),
        ],
        is_held: exercise.grab.is_some(),
        is_used: exercise.version().is_none_or(|it| it.timeline != exercise.text()),
        is_static: false,
    })
}
