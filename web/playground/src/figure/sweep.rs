//! Every state that a reader can bring a figure into, for the check of lessons.

use super::{
    grip::Gesture,
    plan::{Setting, Setup},
    state::{Act, Figure},
};
use fencelab::{Run, time::Ms};
use std::rc::Rc;
use yew::Reducible;

/// Drags the handle through its whole range, in each position of the switch, until `find` finds something in a text and
/// its run. Returns that, and the text.
pub fn sweep<T>(
    text: &str,
    setup: Setup,
    find: impl Fn(&str, &Run) -> Option<T>,
) -> Option<(T, String)> {
    let start = Rc::new(Figure::new(text, Rc::new(setup)));
    let policies = start.switch.iter().flat_map(|switch| &switch.policies);
    let settings = policies.map(|policy| Setting::Checks(*policy));
    let settings = settings.chain(start.fix().map(|_| Setting::Fixed(true)));
    let switched = settings
        .filter(|setting| Some(*setting) != start.setting())
        .map(|setting| start.clone().reduce(Act::Switch(setting)));
    let mut states = std::iter::once(start.clone()).chain(switched).flat_map(|figure| {
        let values = values(&figure).into_iter();
        std::iter::once(figure.clone())
            .chain(values.map(move |it| figure.clone().reduce(Act::Grip(Gesture::Set(it)))))
    });
    states.find_map(|figure| {
        Some((find(figure.text(), &figure.picture.run)?, figure.text().to_owned()))
    })
}

/// Each value that a drag stops at, and those at which the outcome changes.
fn values(figure: &Figure) -> Vec<Ms> {
    let Some(handle) = figure.handle() else { return Vec::new() };
    let (_, most) = figure.limits(handle);
    let steps = (0..=most.0.div_ceil(figure.step())).map(|count| Ms(count * figure.step()));
    steps.chain(figure.choice.flips.iter().map(|flip| flip.value)).collect()
}
