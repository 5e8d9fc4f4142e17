//! What exercises show of a timeline: its goals, and a figure whose track has no outcomes, since they would give the
//! answer away.

use super::{
    host::Timeline,
    props::{QuestionProps, QuizContext},
};
use crate::{
    surface::{
        self, use_surface,
        viewport::{WIDTH, use_view},
    },
    ui::{hooks::use_still_page, list::each, translatable::translatable},
};
use fencelab::time::Ms;
use fencelab_diagram::{
    controls::{Gesture, Slider},
    layout::{Axis, Layout},
    paint::{
        Grip,
        scene::{self, Scene},
    },
    story::{HandleId, Reveal, StopId, Story},
    words::words,
};
use fencelab_lesson::question::{Goal, axis_end};
use yew::prelude::*;

/// What the run has to show, and whether it does.
pub fn goals(goals: &[Goal]) -> Html {
    let goals = goals.iter().enumerate().map(|(place, goal)| {
        let class = if goal.is_met { "fl-met" } else { "fl-unmet" };
        html! { <li key={place} {class}>{ &goal.text }</li> }
    });
    html! { <ul class="fl-goals">{ each(goals) }</ul> }
}

/// Draws the figure, as wide as its place. A slider's track reaches at least to `track_end`.
#[hook]
pub fn use_stage(
    quiz: &QuizContext,
    story: &Story,
    track_end: Ms,
    slider: Option<(Grip<'_>, Callback<Gesture>)>,
) -> Html {
    let place = use_node_ref();
    let surface = use_surface();
    let width = use_view(&place, WIDTH).width;
    use_still_page(&place);

    let (drawing, listener) = match slider {
        Some((grip, act)) => {
            let stop = Some(StopId::Handle(HandleId::of(grip.handle)));
            // Only a typed text needs a longer axis.
            let axis = Axis::WithTrack(track_end.max(axis_end(&story.run)));
            let layout = Layout::of_exercise(&story.parsed, &story.run, width, &axis);
            let listener = surface::grip::listener(&grip, &layout, act);
            let drawing = scene::view(&Scene {
                spotlight: None,
                outdated_from: None,
                step_numbers: &[],
                story,
                slider: &Slider { stop, ..Slider::default() },
                layout: &layout,
                lang: quiz.lang,
                grip: (!quiz.is_still).then_some(grip),
                reveal: Reveal::All,
            });
            (drawing, Some(listener))
        }
        None => (scene::without_grip(story, Reveal::All, width, quiz.lang), None),
    };
    html! {
        <div class={if quiz.is_still { "fl-fig fl-still" } else { "fl-fig" }}>
            { surface.show(html! { <div class="fl-figure" ref={place} /> }, drawing, listener) }
        </div>
    }
}

#[derive(PartialEq, Properties)]
pub struct EditableProps {
    pub question: QuestionProps,
    pub text: String,
}

/// "Edit", for that figure. The editor works on a copy, so no score changes.
#[component]
pub fn Editable(EditableProps { question: props, text }: &EditableProps) -> Html {
    let is_open = use_state_eq(|| false);
    let content = if *is_open {
        let name = &props.picture_name();
        let names = props.question().names();
        props
            .quiz
            .host
            .timeline(Timeline { opens_editor: true, ..Timeline::new(name, text, names) })
    } else {
        let onclick = Callback::from(move |_| is_open.set(true));
        html! { <button type="button" class="fl-edit" {onclick}>{ words(props.quiz.lang).edit }</button> }
    };
    translatable(html! { <div class="fl-editable">{ content }</div> })
}
