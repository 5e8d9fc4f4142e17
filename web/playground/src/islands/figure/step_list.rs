//! Connects the list of a case's steps to its figure.

use crate::{
    figures::FigureProps,
    ui::{hooks::wants_less_motion, step_list::StepList},
};
use fencelab_diagram::controls::{Act, Figure, steps};
use yew::prelude::*;

/// The list has the page's steps, since a story that the reader has edited has none of its own.
pub(super) fn step_list<'a>(
    props: &'a FigureProps,
    figure: &Figure,
    act: &Callback<Act>,
) -> StepList<'a> {
    StepList {
        steps: &props.steps,
        current: steps::current(figure),
        true_count: steps::true_count(figure),
        lang: props.lang,
        is_still: props.still,
        on_show: act.reform(|place| Act::ShowStep(place, wants_less_motion())),
    }
}
