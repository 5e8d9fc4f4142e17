//! The policy switch of each store.

use super::model::Model;
use crate::{
    draw::{action::Action, context::Context},
    ui::{list::each, words::store_checks},
};
use fencelab::{
    ids::StoreId,
    store::Policy,
    timeline::{
        ast::{Action as Do, Statement, StoreSpec, Timeline},
        set_policy,
    },
    wording,
};
use yew::prelude::*;

pub fn view(model: &Model, context: &Context) -> Html {
    let timeline = &model.picture.parsed.timeline;
    let stores = (0..).map(StoreId).zip(&timeline.stores);
    let switches = stores.map(|(store, spec)| switch(model, context, store, spec));
    html! { <>{ each(switches) }</> }
}

/// Whether the switch offers a policy besides the current one: only if the writes of this timeline carry what it
/// checks. Without a lock, that can only be keys and the row itself.
fn is_offered(policy: Policy, timeline: &Timeline) -> bool {
    match policy {
        Policy::Any => true,
        Policy::Greater | Policy::GreaterOrEqual | Policy::Holder => !timeline.locks.is_empty(),
        Policy::Operation => timeline.lines.iter().any(|line| match &line.statement {
            Statement::Do(_, Do::Write(write)) => write.operation.is_some(),
            _ => false,
        }),
        Policy::Keyed | Policy::KeyOnce => !timeline.cast.keys.is_empty(),
        Policy::Version | Policy::Content | Policy::Absent => timeline.locks.is_empty(),
    }
}

fn switch(model: &Model, context: &Context, store: StoreId, spec: &StoreSpec) -> Html {
    let timeline = &model.picture.parsed.timeline;
    let name = timeline.cast.store(store);
    let legend = store_checks(&name.to_string(), context.lang);
    // A store without a line of its own has no text to edit.
    let fixed = set_policy(model.picture.source(), store, Policy::Any).is_none();
    let group = format!("{}-policy-{}", context.id, store.0);
    let now = spec.policy.value;
    let offered = Policy::ALL.into_iter().filter(|it| is_offered(*it, timeline) || *it == now);
    let choices = offered.map(|policy| {
        let chosen = now == policy;
        let context_now = context.clone();
        let onchange =
            Callback::from(move |_: Event| context_now.tell(Action::SetPolicy(store, policy)));
        html! {
            <label key={policy.as_text()} class={classes!("fl-choice", chosen.then_some("fl-on"))}>
                <input type="radio" name={group.clone()} value={policy.as_text()} checked={chosen}
                    disabled={fixed || context.act.is_none() || !model.is_current()} {onchange} />
                <span>{ wording::policy(policy, context.lang) }</span>
            </label>
        }
    });
    html! {
        <fieldset key={store.0} class="fl-policy">
            <legend>{ legend }</legend>
            { each(choices) }
        </fieldset>
    }
}
