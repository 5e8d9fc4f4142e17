//! The policy switch of each store.

use crate::{
    islands::lab::{LabView, Screen, action::Action},
    ui::list::each,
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
use fencelab_diagram::words;
use yew::prelude::*;

pub fn view(parts: &LabView) -> Html {
    let timeline = &parts.model.story.parsed.timeline;
    let stores = (0..).map(StoreId).zip(&timeline.stores);
    let switches = stores.map(|(store, spec)| switch(parts, store, spec));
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

/// The rules that a newcomer needs: none, and the one that fits the story.
fn is_usual(policy: Policy) -> bool {
    matches!(policy, Policy::Any | Policy::GreaterOrEqual | Policy::KeyOnce | Policy::Version)
}

fn switch(parts: &LabView, store: StoreId, spec: &StoreSpec) -> Html {
    let LabView { model, context, screen, .. } = *parts;
    let timeline = &model.story.parsed.timeline;
    let name = timeline.cast.store(store);
    let legend = words::checks(&name.to_string(), context.lang);
    // A store without a line of its own has no text to edit.
    let fixed = set_policy(model.story.source(), store, Policy::Any).is_none();
    let group = format!("{}-policy-{}", context.id, store.0);
    let now = spec.policy.value;
    let offered = Policy::ALL.into_iter().filter(|it| is_offered(*it, timeline) || *it == now);
    // A figure has one button for the fence, so its editor adds `≥` to `>` only once the two differ.
    let has_strict_fence = parts.props.figure.is_some()
        && !model.story.has_equal_tokens(store)
        && [Some(now), screen.left_rule].contains(&Some(Policy::Greater));
    let is_shown = |policy: &Policy| {
        let is_second_fence = has_strict_fence && *policy == Policy::GreaterOrEqual;
        screen.shows_all_rules
            || (is_usual(*policy) && !is_second_fence)
            || [Some(now), screen.left_rule].contains(&Some(*policy))
    };
    let left_rule = if is_usual(now) { screen.left_rule } else { Some(now) };
    let (shown, hidden): (Vec<Policy>, Vec<Policy>) = offered.partition(is_shown);
    let show_all = parts.on_click(Screen { shows_all_rules: true, ..**screen });
    // As in a figure, a rule gets its formula only where `>` has to be told from `≥`.
    let has_both_fences =
        shown.contains(&Policy::Greater) && shown.contains(&Policy::GreaterOrEqual);
    let label = if has_both_fences { wording::policy } else { words::policy };
    let choices = shown.into_iter().map(|policy| {
        let chosen = now == policy;
        let (context_now, screen) = (context.clone(), screen.clone());
        let onchange = Callback::from(move |_: Event| {
            screen.set(Screen { left_rule, ..*screen });
            context_now.tell(Action::SetPolicy(store, policy));
        });
        html! {
            <label key={policy.as_text()} >
                <input type="radio" name={group.clone()} value={policy.as_text()} checked={chosen}
                    disabled={fixed || context.act.is_none() || !model.is_current()} {onchange} />
                <span>{ label(policy, context.lang) }</span>
            </label>
        }
    });
    html! {
        <div key={store.0} class="fl-switch" role="radiogroup" aria-label={legend.clone()}>
            <p aria-hidden="true">{ legend }</p>
            { each(choices) }
            <button type="button" hidden={hidden.is_empty()} disabled={parts.props.still} onclick={show_all}>{ context.words().more_rules }</button>
        </div>
    }
}
