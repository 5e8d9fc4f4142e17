//! Chooses the store whose rule a reader can change, and the rules on its buttons.

use super::{Setup, Slider, setup::chosen};
use crate::story::{HandleId, Story, is_one_run};
use fencelab::{
    edit::flip::{Flip, flips},
    ids::StoreId,
    store::Policy,
    timeline::{Drag, parse_as_typed, set_policy},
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

/// The buttons of a figure with this slider.
pub fn switch(story: &Story, slider: &Slider, setup: &Setup) -> Option<Switch> {
    preferred(story, slider, setup).or_else(|| fallback(story, slider, setup))
}

/// The author's rules for a store that has one of them, or else the first check that changes an outcome.
pub fn preferred(story: &Story, slider: &Slider, setup: &Setup) -> Option<Switch> {
    if !may_suggest(story, setup) {
        return None;
    }
    if let Some(rules) = &setup.accepts {
        let (store, _) = stores(story, setup)
            .find(|(_, now)| rules.contains(now) && rules.iter().any(|rule| rule != now))?;
        return Some(Switch { store, policies: rules.clone() });
    }

    // A slider that isn't worth dragging mustn't move published buttons to another store.
    let dragged = if slider.is_fallback { &Slider::default() } else { slider };
    stores(story, setup).find_map(|(store, now)| {
        // Only an element gets another check than the tokens': a lesson's figure keeps its published buttons.
        if setup.is_standalone && now == Policy::Any {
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
        let other_dragged = chosen(&other, dragged.handle()).within(dragged.limits);
        let matters = course(story, &dragged.flips) != course(&other, &other_dragged.flips);
        matters.then(|| toggle(store, now))
    })
}

/// Buttons that may change nothing. They're shown because their author has named them, or a release has shown them.
fn fallback(story: &Story, slider: &Slider, setup: &Setup) -> Option<Switch> {
    if let Some(rules) = &setup.accepts {
        return named(story, setup, rules);
    }
    if setup.is_example || !may_suggest(story, setup) {
        return None;
    }
    if setup.store.is_some() {
        return stores(story, setup).next().map(|(store, now)| toggle(store, now));
    }
    published(story, slider, setup)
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

/// The buttons that release 64b823dc chose. `tests/compat/64b823dc/controls.json` has examples.
fn published(story: &Story, slider: &Slider, setup: &Setup) -> Option<Switch> {
    let drag = story.parsed.figure().drag;
    // That release couldn't read such a text.
    if drag == Some(Drag::Nothing) {
        return None;
    }
    let is_automatic = setup.handle.is_none() && drag.is_none();
    let handle = match slider.handle() {
        Some(_) if is_automatic && !slider.is_fallback => story.published_figure_handle(),
        same => same,
    };

    let outcomes = course_without_followers(story, handle);
    stores(story, setup).find_map(|(store, now)| {
        let other = with_policy(story, store, opposite(now))?;
        // Even without a slider, that release dragged some number under the other rule.
        let dragged = handle.filter(|id| other.handle(*id).is_some());
        let dragged = dragged.or_else(|| other.published_drawing_handle());
        (outcomes != course_without_followers(&other, dragged)).then(|| toggle(store, now))
    })
}

/// A figure with a solution has its switch already, and one run of a program only plays.
fn may_suggest(story: &Story, setup: &Setup) -> bool {
    setup.fix.is_none() && !is_one_run(story.parsed.text())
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

/// The outcomes that dragging passes through.
fn course(story: &Story, flips: &[Flip]) -> Vec<&'static str> {
    let first = flips.first().map_or(story.run.outcome, |flip| flip.before);
    let rest = flips.iter().map(|flip| flip.after);
    std::iter::once(first).chain(rest).map(|outcome| outcome.as_text()).collect()
}

/// The outcomes that dragging passes through if no other line moves along.
fn course_without_followers(story: &Story, handle: Option<HandleId>) -> Vec<&'static str> {
    match handle.and_then(|id| story.handle(id)) {
        Some(handle) if !story.is_long() && !story.has_goals() => {
            course(story, &flips(&story.parsed, &story.run, handle))
        }
        _ => course(story, &[]),
    }
}
