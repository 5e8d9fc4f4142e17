//! What an answer relies on. Each assumption is a switch: without it, a safe design may fail.

use super::{
    explored::Explored,
    words::{self, words},
};
use crate::ui::{list::each, spans::with_code};
use fencelab::{explore::FaultKind, wording::Lang};
use serde::{Deserialize, Serialize};
use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// The assumptions that a text comes with.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct Start {
    /// No pause outlasts a lease.
    pub short_pauses: bool,
    /// How many faults are tried besides those of the text.
    pub faults: u8,
    /// Those aren't faults of the lock service or a store.
    pub only_clients_fail: bool,
}

/// Its JSON has the options of `explore` in JavaScript.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Assumptions {
    pub short_pauses: bool,
    clocks_agree: bool,
    in_order: bool,
    faults: u8,
    #[serde(rename = "faultKinds", skip_serializing_if = "Vec::is_empty")]
    kinds: Vec<FaultKind>,
}

impl From<Start> for Assumptions {
    fn from(Start { short_pauses, faults, only_clients_fail }: Start) -> Self {
        let mut kinds = FaultKind::ALL.to_vec();
        if only_clients_fail {
            kinds.retain(|kind| ![FaultKind::Failover, FaultKind::Restart].contains(kind));
        }
        Self { short_pauses, clocks_agree: true, in_order: true, faults, kinds }
    }
}

impl Assumptions {
    /// Without any kind of fault, there are none.
    pub fn to_explore(&self) -> Self {
        let faults = if self.kinds.is_empty() { 0 } else { self.faults };
        Self { faults, ..self.clone() }
    }

    /// What limits a proof most.
    fn summary(&self, lang: Lang) -> [String; 2] {
        let faults = if self.kinds.is_empty() { 0 } else { self.faults };
        [words::pauses(self.short_pauses, lang), words::extra_faults(faults, lang)]
    }
}

/// The assumptions, and the way to change them.
pub struct Switches {
    pub now: Assumptions,
    /// Says so when the page has changed them, and not the reader.
    pub notice: String,
    change: Callback<Assumptions>,
}

/// What the reader has switched stays, until the text comes with another `start`.
#[hook]
pub fn use_assumptions(start: Start, lang: Lang) -> Switches {
    let redraw = use_force_update();
    let kept = use_mut_ref(|| (start, Assumptions::from(start), String::new()));
    let (last_start, before, _) = kept.borrow().clone();
    if start != last_start {
        let now = Assumptions::from(start);
        let mut changed = now.summary(lang).to_vec();
        changed.retain(|part| !before.summary(lang).contains(part));
        kept.replace((start, now, words::reassumed(&changed, lang)));
    }
    let (_, now, notice) = kept.borrow().clone();
    let change = Callback::from(move |assumptions| {
        kept.replace((start, assumptions, String::new()));
        redraw.force_update();
    });
    Switches { now, notice, change }
}

pub fn view(switches: &Switches, explored: Option<&Explored>, lang: Lang) -> Html {
    let now = &switches.now;
    let short_pauses = Assumptions { short_pauses: !now.short_pauses, ..now.clone() };
    let clocks_agree = Assumptions { clocks_agree: !now.clocks_agree, ..now.clone() };
    let in_order = Assumptions { in_order: !now.in_order, ..now.clone() };
    let kinds = FaultKind::ALL.into_iter().map(|kind| {
        let is_tried = now.kinds.contains(&kind);
        let mut kinds = FaultKind::ALL.to_vec();
        kinds.retain(|other| now.kinds.contains(other) != (*other == kind));
        switch(
            switches,
            &words::fault_kind(kind, lang),
            is_tried,
            Assumptions { kinds, ..now.clone() },
        )
    });
    let rules = explored.map(|explored| {
        let rules: Vec<&str> = explored.assumed.iter().map(|rule| rule.in_lang(lang)).collect();
        words::rules(&rules, explored.faults.in_lang(lang), lang)
    });
    html! {
        <details>
            <summary>{ words::assumptions(&now.summary(lang), lang) }</summary>
            <fieldset class="fl-assumptions">
                <legend>{ words(lang).assume }</legend>
                { switch(switches, &words::pauses(true, lang), now.short_pauses, short_pauses) }
                // Where pauses can be of any length, clocks make no difference.
                <span hidden={!now.short_pauses}>{ switch(switches, words(lang).clocks_agree, now.clocks_agree, clocks_agree) }</span>
                { switch(switches, words(lang).in_order, now.in_order, in_order) }
                { faults(switches, lang) }
            </fieldset>
            <fieldset class="fl-assumptions" hidden={now.faults == 0}>
                <legend>{ words(lang).kinds_of_fault }</legend>
                { each(kinds) }
            </fieldset>
            <p class="fl-assumed">{ with_code(&rules.unwrap_or_default()) }</p>
        </details>
    }
}

/// A checkbox that leads to the `other` assumptions.
fn switch(switches: &Switches, label: &str, checked: bool, other: Assumptions) -> Html {
    let onchange = switches.change.reform(move |_: Event| other.clone());
    html! { <label><input type="checkbox" {checked} {onchange} />{ label }</label> }
}

fn faults(switches: &Switches, lang: Lang) -> Html {
    let now = switches.now.clone();
    let options = (0..=2).map(|count| {
        html! { <option selected={count == now.faults}>{ words::fault_count(count, lang) }</option> }
    });
    let options = each(options);
    // A list that the reader has used ignores `selected`, so another count gets a new list.
    let key = switches.notice.clone();
    let onchange = switches.change.reform(move |event: Event| {
        let place = event.target_unchecked_into::<HtmlSelectElement>().selected_index();
        Assumptions { faults: u8::try_from(place).unwrap_or(0), ..now.clone() }
    });
    html! { <label>{ words(lang).besides }<span><select {key} {onchange}>{ options }</select></span></label> }
}
