//! The switch for what a store checks.

use super::MachinesContext;
use crate::ui::list::each;
use fencelab::{
    edit::taps::Tap,
    ids::StoreId,
    store::Policy,
    timeline::{ast::Timeline, set_policy},
    wording,
};
use fencelab_diagram::{story::policy, words};
use std::collections::BTreeMap;
use yew::prelude::*;

/// The last check that each store has had. A reader who has switched it off can switch it on again.
#[hook]
pub(super) fn use_last_checks(timeline: &Timeline) -> BTreeMap<StoreId, Policy> {
    let checks = use_mut_ref(BTreeMap::new);
    let policies = (0..).map(StoreId).zip(timeline.stores.iter().map(|spec| spec.policy.value));
    let mut checks = checks.borrow_mut();
    checks.extend(policies.filter(|(_, policy)| *policy != Policy::Any));
    checks.clone()
}

/// The author's rules, or else no check and the one that fits the story.
fn rules(view: &MachinesContext, store: StoreId) -> Vec<Policy> {
    let setup = &view.props.setup;
    let timeline = view.story.timeline();
    if let Some(given) =
        setup.accepts.as_ref().filter(|_| setup.store.unwrap_or(StoreId(0)) == store)
    {
        return given.clone();
    }
    let has_counter = timeline.locks.iter().any(|lock| lock.nodes == 0);
    let fitting = if has_counter {
        Some(Policy::GreaterOrEqual)
    } else {
        view.taps.needs_reads().then_some(Policy::Version)
    };
    let last_check = view.last_checks.get(&store).copied();
    last_check.or(fitting).map(|check| vec![Policy::Any, check]).unwrap_or_default()
}

/// One switch for each store that has a choice. Among several, each has its store's name.
pub(super) fn switches(view: &MachinesContext) -> Html {
    let count = view.story.timeline().stores.len();
    each((0..).map(StoreId).take(count).filter_map(|store| {
        let switch = switch(view, store)?;
        let name = (count > 1).then(|| super::store::title(view, store));
        Some(html! { <div><small aria-hidden="true">{ name }</small>{ switch }</div> })
    }))
}

pub(super) fn switch(view: &MachinesContext, store: StoreId) -> Option<Html> {
    let rules = Some(rules(view, store)).filter(|rules| !rules.is_empty())?;
    let lang = view.props.lang;
    // As in a figure, a rule gets its formula only where `>` has to be told from `≥`.
    let has_both_fences =
        rules.contains(&Policy::Greater) && rules.contains(&Policy::GreaterOrEqual);
    let label = if has_both_fences { wording::policy } else { words::policy };
    let group = format!("{}-machine-{}", view.props.id, store.0);
    let choices = rules.iter().map(|&rule| {
        let switched_at = view.switched_at.clone();
        let now = view.now;
        let edit = set_policy(view.typed, store, rule).filter(|_| view.takes_taps());
        let onchange = edit.map(|edit| {
            view.on_tap.reform(move |_| {
                switched_at.replace(Some(now));
                Tap::Setting(edit.clone())
            })
        });
        html! {
            <label>
                <input type="radio" name={group.clone()} value={rule.as_text()} checked={policy(view.story.timeline(), store) == rule}
                    disabled={onchange.is_none()} {onchange} />
                <span>{ label(rule, lang) }</span>
            </label>
        }
    });
    let legend = words::checks(&view.story.cast().store(store).to_string(), lang);
    Some(
        html! { <div class="fl-machine-rules" role="radiogroup" aria-label={legend}>{ each(choices) }</div> },
    )
}
