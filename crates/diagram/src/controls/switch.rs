//! Chooses the store whose rule a reader can change, and the rules on its buttons.

use super::{Setup, Slider, setup::chosen};
use crate::story::{Story, is_one_run};
use fencelab::{
    ids::StoreId,
    store::Policy,
    timeline::{parse_as_typed, set_policy},
    verdict::Impact,
};
use std::rc::Rc;

/// What a store may check.
#[derive(Clone, PartialEq, Debug)]
pub struct Switch {
    /// The store.
    pub store: StoreId,
    /// The policies to choose from.
    pub policies: Vec<Policy>,
}

impl Switch {
    /// Whether it turns one check on and off.
    pub fn is_toggle(&self) -> bool {
        self.policies.len() == 2 && self.policies[0] == Policy::Any
    }
}

/// What is set with the switch.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Setting {
    /// What the store checks.
    Checks(Policy),
    /// Whether the problem is solved.
    Fixed(bool),
}

/// The buttons of a figure with this slider: those that its author names, or else those of the first store whose check
/// changes the outcome.
pub fn switch(story: &Story, slider: &Slider, setup: &Setup) -> Option<Switch> {
    if let Some(rules) = &setup.accepts {
        return named(story, setup, rules);
    }
    // A figure with a solution has its switch already, and one run of a program only plays.
    if setup.fix.is_some() || is_one_run(story.parsed.text()) {
        return None;
    }

    stores(story, setup).find_map(|(store, now)| {
        let suggested = suggested(story, slider, store, now);
        let is_named = setup.store.is_some();
        suggested.or_else(|| is_named.then(|| toggle(store, now)))
    })
}

/// The author's rules. The store's own is added if it's missing, so that a reader can go back to it.
fn named(story: &Story, setup: &Setup, rules: &[Policy]) -> Option<Switch> {
    if rules.is_empty() {
        return None;
    }
    let listed = stores(story, setup).find(|(_, now)| rules.contains(now));
    let (store, now) = listed.or_else(|| stores(story, setup).next())?;

    let mut policies = rules.to_vec();
    if listed.is_none() {
        policies.insert(usize::from(rules[0] == Policy::Any), now);
    }
    Some(Switch { store, policies })
}

/// Buttons for this store, if they change the outcome at some position of the slider.
fn suggested(story: &Story, slider: &Slider, store: StoreId, now: Policy) -> Option<Switch> {
    if now == Policy::Any {
        let has_tokens = has_tokens_to_check(story);
        if let Some(helpful) = helpful_check(story, store) {
            let mut switch = toggle(store, now);
            switch.policies.retain(|policy| *policy == now || has_tokens);
            switch.policies.push(helpful);
            return Some(switch);
        }
        if !has_tokens {
            return None;
        }
    }

    let other = with_policy(story, store, opposite(now))?;
    let other_slider = chosen(&other, slider.handle()).within(slider.limits);
    let matters = course(story, slider) != course(&other, &other_slider);
    matters.then(|| toggle(store, now))
}

/// The stores that may get the buttons, each with the rule that it has.
fn stores(story: &Story, setup: &Setup) -> impl Iterator<Item = (StoreId, Policy)> {
    let policies = story.timeline().stores.iter().map(|spec| spec.policy.value);
    (0..).map(StoreId).zip(policies).filter(|(store, now)| {
        setup.store.is_none_or(|named| named == *store)
            && set_policy(&story.parsed, *store, *now).is_some()
    })
}

/// Turns the store's own check on and off or, if it has none, that of tokens.
fn toggle(store: StoreId, now: Policy) -> Switch {
    let check = if now == Policy::Any { opposite(now) } else { now };
    Switch { store, policies: vec![Policy::Any, check] }
}

fn opposite(policy: Policy) -> Policy {
    if policy == Policy::Any { Policy::GreaterOrEqual } else { Policy::Any }
}

fn with_policy(story: &Story, store: StoreId, policy: Policy) -> Option<Story> {
    let text = set_policy(&story.parsed, store, policy)?.apply(story.parsed.text());
    Some(Story::of(Rc::new(parse_as_typed(&text))))
}

/// A check that prevents the story's harm, where comparing tokens doesn't.
fn helpful_check(story: &Story, store: StoreId) -> Option<Policy> {
    let prevents_harm = |policy: Policy| {
        let checked = with_policy(story, store, policy);
        checked.is_some_and(|checked| checked.run.outcome.impact() != Impact::Harm)
    };
    if story.run.outcome.impact() != Impact::Harm
        || has_tokens_to_check(story) && prevents_harm(Policy::GreaterOrEqual)
    {
        return None;
    }
    let has_keys = !story.cast().keys.is_empty();
    let checks = [Policy::KeyOnce, Policy::Version].into_iter();
    checks.filter(|check| has_keys || *check != Policy::KeyOnce).find(|check| prevents_harm(*check))
}

/// Without tokens, as with Redlock, a store that checks them would only reject every write.
fn has_tokens_to_check(story: &Story) -> bool {
    story.run.messages.iter().any(|message| message.request.token.is_some())
}

/// The story's outcome as written, and then those that dragging passes through.
fn course(story: &Story, slider: &Slider) -> Vec<&'static str> {
    let dragged = slider.outcomes(story).into_iter().map(|(_, kind)| kind);
    std::iter::once(story.run.outcome.as_text()).chain(dragged).collect()
}
