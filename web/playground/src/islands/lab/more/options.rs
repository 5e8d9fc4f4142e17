//! The settings of each lock and store, except the store's policy, which has its own switch.

use crate::{
    islands::lab::{action::Action, context::Context, model::Model},
    ui::list::each,
};
use fencelab::{
    edit::options::{Choice, OptionGroup, OptionKind, options},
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
    let groups = places.iter().enumerate().map(|(key, (place, list))| {
        let name = wording::place(*place, model.story.cast(), context.lang);
        html! {
            <div {key} class="fl-setting-group" role="group" aria-label={name.clone()}>
                <p class="fl-title">{ name }</p>
                { each(list.iter().map(|option| field(model, context, option))) }
            </div>
        }
    });
    html! { <div class="fl-settings">{ each(groups) }</div> }
}

fn field(model: &Model, context: &Context, option: &OptionGroup) -> Html {
    let name = wording::option(option.kind, context.lang);
    let edits: Vec<_> = option.choices.iter().map(|choice| choice.edit.clone()).collect();
    let context_now = context.clone();
    let onchange = Callback::from(move |event: Event| {
        let list = event.target_dyn_into::<web_sys::HtmlSelectElement>();
        let place = list.and_then(|list| usize::try_from(list.selected_index()).ok());
        if let Some(edit) = place.and_then(|place| edits.get(place)) {
            context_now.tell(Action::Apply(edit.clone()));
        }
    });
    let item = |choice: &Choice| {
        let id = choice.way.id();
        html! { <option key={id} value={id} selected={choice.chosen}>{ wording::way(choice.way, context.lang) }</option> }
    };
    html! {
        <label key={name} class="fl-setting">
            <span>{ name }</span>
            <select disabled={!model.is_current()} {onchange}>{ each(option.choices.iter().map(item)) }</select>
        </label>
    }
}
