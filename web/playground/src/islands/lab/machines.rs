//! The panel "Machines": the three machines at the playhead, whose buttons add steps to the lab's text.

use super::{LabView, action::Action};
use crate::machines::{Machines, MachinesRequest, words::words};
use yew::prelude::*;

pub(super) fn view(parts: &LabView) -> Html {
    let LabView { model, context, .. } = *parts;
    let obstacle = (!model.is_current()).then(|| AttrValue::from(words(context.lang).repair_text));
    let on_request = context.act.as_ref().map(|act| {
        act.reform(|request| match request {
            MachinesRequest::Tap(tap) => Action::Tap(tap),
            MachinesRequest::SetPolicy(store, policy) => Action::SetPolicy(store, policy),
        })
    });
    html! {
        <Machines lang={context.lang} id={context.id.clone()} shown={model.shown_story()} {obstacle}
            is_playing={model.is_playing()} {on_request} />
    }
}

/// The button that clears the steps. It stands in the lab's foot, while this panel is shown.
pub(super) fn start_over_button(parts: &LabView) -> Html {
    let model = parts.model;
    let has_steps = model.takes_statements() && !model.has_no_steps();
    parts.button(
        "start-over",
        words(parts.context.lang).start_over,
        has_steps.then_some(Action::StartOver),
    )
}
