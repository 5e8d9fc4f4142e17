//! The settings of each lock and store, except the store's policy, which has its own switch.

use crate::{
    islands::lab::{action::Action, context::Context, model::Model},
    machines::setting,
    ui::list::each,
};
use fencelab::{
    edit::options::{OptionGroup, OptionKind, options},
    sim::Place,
    wording,
};
use yew::prelude::*;

pub fn view(model: &Model, context: &Context) -> Html {
    let mut places: Vec<(Place, Vec<OptionGroup>)> = Vec::new();
    for option in options(model.story.source()) {
        if option.kind == OptionKind::Policy {
            continue;
        }
        match places.last_mut().filter(|(place, _)| *place == option.place) {
            Some((_, list)) => list.push(option),
            None => places.push((option.place, vec![option])),
        }
    }
    let on_edit =
        context.act.as_ref().filter(|_| model.is_current()).map(|act| act.reform(Action::Apply));
    let groups = places.iter().enumerate().map(|(key, (place, list))| {
        let name = wording::place(*place, model.story.cast(), context.lang);
        html! {
            <div {key} class="fl-setting-group" role="group" aria-label={name.clone()}>
                <p class="fl-title">{ name }</p>
                { each(list.iter().map(|option| setting(option, context.lang, on_edit.as_ref()))) }
            </div>
        }
    });
    html! { <div class="fl-settings">{ each(groups) }</div> }
}
