//! Every state that a reader can bring a figure into, for the check of lessons.

use super::{Act, Figure, Gesture, Setting, Setup};
use crate::story::is_one_run;
use fencelab::{Run, time::Ms};
use std::rc::Rc;

/// Drags the handle through its whole range, in each position of the switch, until `find` finds something in a text and
/// its run. Returns that, and the text.
pub fn sweep<T>(
    text: &str,
    setup: Setup,
    mut find: impl FnMut(&str, &Run) -> Option<T>,
) -> Option<(T, String)> {
    let mut states = switched(text, setup).into_iter().flat_map(dragged);
    states.find_map(|figure| {
        Some((find(figure.text(), &figure.story.run)?, figure.text().to_owned()))
    })
}

/// Whether dragging changes the outcome, in some position of the switch.
#[must_use]
pub fn slider_matters(text: &str, setup: Setup) -> bool {
    switched(text, setup).into_iter().any(|figure| {
        let outcome = figure.story.run.outcome;
        dragged(figure).any(|moved| moved.story.run.outcome != outcome)
    })
}

/// Whether the author's choices alone decide what a reader can reach: they name the slider and each button, and we
/// neither shorten that slider nor add a control.
#[must_use]
pub fn has_only_named_controls(text: &str, chosen: &Setup) -> bool {
    let (Some(_), Some(rules)) = (chosen.handle, &chosen.accepts) else { return false };
    let figure = Figure::new(text, Rc::new(chosen.clone()));
    let has_shorter_track = figure.handle().is_some_and(|handle| {
        figure.story.backup_limits(handle).is_some()
            || figure.story.range_with_acquire_first(handle).is_some()
    });
    let has_plain_buttons = figure.switch.as_ref().is_none_or(|switch| {
        switch.policies == *rules && rules.len() > 1 && chosen.fix.is_none() && !is_one_run(text)
    });
    let solution_has_drag = chosen.fix.as_ref().is_some_and(|fix| fix.has_own_slider);
    has_plain_buttons && !has_shorter_track && !solution_has_drag
}

/// The figure as it starts, and in each other position of its switch.
fn switched(text: &str, setup: Setup) -> Vec<Rc<Figure>> {
    let start = Rc::new(Figure::new(text, Rc::new(setup)));
    let policies = start.switch.iter().flat_map(|switch| &switch.policies);
    let settings = policies.map(|policy| Setting::Checks(*policy));
    let settings = settings.chain(start.fix().map(|_| Setting::Fixed(true)));
    let others = settings
        .filter(|setting| Some(*setting) != start.setting())
        .map(|setting| start.clone().reduce(Act::Switch(setting)));
    std::iter::once(start.clone()).chain(others).collect()
}

/// The figure as it is, and at each position of its handle.
fn dragged(figure: Rc<Figure>) -> impl Iterator<Item = Rc<Figure>> {
    let values = values(&figure).into_iter();
    std::iter::once(figure.clone())
        .chain(values.map(move |value| figure.clone().reduce(Act::Grip(Gesture::Set(value)))))
}

/// Each value that a drag stops at, and those at which the outcome changes.
fn values(figure: &Figure) -> Vec<Ms> {
    let Some(handle) = figure.handle() else { return Vec::new() };
    let (_, most) = figure.limits(handle);
    let steps = (0..=most.0.div_ceil(figure.step())).map(|count| Ms(count * figure.step()));
    steps.chain(figure.slider.flips.iter().map(|flip| flip.value)).collect()
}
