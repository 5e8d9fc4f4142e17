//! The numbered steps of a figure: a lesson's list, or the captions in the text.

use super::FigureContext;
use crate::ui::{
    hooks::wants_less_motion,
    step_list::{CaseStep, StepList},
};
use fencelab_diagram::controls::{Act, Setup, steps};
use std::borrow::Cow;
use yew::prelude::*;

pub(super) fn has_steps(view: &FigureContext) -> bool {
    !setup_with_steps(view).steps.is_empty()
}

/// What the step in this place says, without markup.
pub(super) fn sentence_of<'a>(view: &FigureContext<'a>, place: usize) -> &'a str {
    setup_with_steps(view).step_texts.get(place).map_or("", String::as_str)
}

/// The list of all steps.
pub(super) fn list(view: &FigureContext) -> Html {
    step_list(view, &all_steps(view)).view()
}

/// The line below the picture: the current step, or else the task.
pub(super) fn caption(view: &FigureContext, task: Html) -> Html {
    step_list(view, &all_steps(view)).caption(task)
}

/// The buttons to the previous and the next step.
pub(super) fn arrows(view: &FigureContext) -> Html {
    step_list(view, &all_steps(view)).arrows()
}

/// Captions follow the reader's edits. A lesson's steps stay the page's, and a tap on one restores the page's story.
fn setup_with_steps<'a>(view: &FigureContext<'a>) -> &'a Setup {
    if view.figure.setup.uses_captions { &view.figure.setup } else { &view.props.setup }
}

fn all_steps<'a>(view: &FigureContext<'a>) -> Cow<'a, [CaseStep]> {
    let setup = &view.figure.setup;
    if !setup.uses_captions {
        return Cow::Borrowed(&view.props.steps);
    }
    let captions = setup.steps.iter().zip(&setup.step_texts);
    captions.map(|(event, text)| CaseStep::of_caption(event.0, text)).collect()
}

fn step_list<'s>(view: &FigureContext, all: &'s [CaseStep]) -> StepList<'s> {
    let figure = view.figure;
    let is_narrated = steps::is_narrated(figure);
    StepList {
        steps: all,
        current: steps::current(figure),
        true_count: steps::true_count(figure),
        lang: view.props.lang,
        is_still: view.props.still,
        on_show: view.on(|place| Act::ShowStep(place, wants_less_motion())),
        on_rewind: is_narrated.then(|| view.on(|()| Act::Rewind)),
        on_end: (is_narrated && !steps::is_at_end(figure)).then(|| view.on(|()| Act::Stop)),
        is_over: is_narrated && figure.playing.is_none() && figure.story == figure.original,
    }
}
