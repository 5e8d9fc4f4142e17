//! What an answer relies on. Each assumption is a switch: without it, a safe design may fail.

use super::{
    explored::Explored,
    words::{self, words},
};
use crate::ui::{list::each, spans::with_code};
use fencelab::{explore::FaultKind, wording::Lang};
use serde::{Deserialize, Deserializer, Serialize, de::Error};
use std::ops::Not;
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

/// Its JSON has the options of `explore` in JavaScript, without most defaults. Links have the same JSON
/// (web/loader/link/assumptions.ts).
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct Assumptions {
    /// No pause outlasts a lease.
    #[serde(skip_serializing_if = "Not::not")]
    pub short_pauses: bool,
    #[serde(skip_serializing_if = "Clone::clone")]
    clocks_agree: bool,
    #[serde(skip_serializing_if = "Clone::clone")]
    in_order: bool,
    faults: u8,
    #[serde(
        rename = "faultKinds",
        skip_serializing_if = "are_all",
        deserialize_with = "read_kinds"
    )]
    kinds: Vec<FaultKind>,
}

fn are_all(kinds: &[FaultKind]) -> bool {
    kinds == FaultKind::ALL
}

fn read_kinds<'de, D: Deserializer<'de>>(from: D) -> Result<Vec<FaultKind>, D::Error> {
    let names = Vec::<String>::deserialize(from)?;
    names.iter().map(|name| name.parse().map_err(D::Error::custom)).collect()
}

impl Default for Assumptions {
    fn default() -> Self {
        Start::default().into()
    }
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
    pub(super) fn to_explore(&self) -> Self {
        if self.kinds.is_empty() {
            return Self { faults: 0, kinds: FaultKind::ALL.to_vec(), ..self.clone() };
        }
        self.clone()
    }

    /// What limits a proof most, and the switches that are rarely moved, if they are.
    fn summary(&self, lang: Lang) -> Vec<String> {
        let faults = self.to_explore().faults;
        let mut parts =
            vec![words::pauses(self.short_pauses, lang), words::extra_faults(faults, lang)];
        if self.short_pauses && !self.clocks_agree {
            parts.push(words(lang).clocks_differ.to_owned());
        }
        if !self.in_order {
            parts.push(words(lang).out_of_order.to_owned());
        }
        parts
    }
}

/// The assumptions, and the way to change them. The explorer's host keeps them, so they outlast a closed answer.
#[derive(Clone, PartialEq)]
pub struct Assumed {
    pub now: Assumptions,
    /// What the text comes with.
    start: Start,
    change: Callback<Assumptions>,
}

impl Assumed {
    /// Takes back what the reader has switched.
    pub fn reset(&self) {
        self.change.emit(self.start.into());
    }

    /// What a link has to carry. A reader may get another `start`, so only plain defaults go without saying.
    pub fn for_link(&self) -> Option<Assumptions> {
        let is_plain = self.start == Start::default() && self.now == Assumptions::default();
        (!is_plain).then(|| self.now.clone())
    }
}

/// What a link has brought or the reader has switched stays, until the text comes with another `start`.
#[hook]
pub fn use_assumptions(start: Start, linked: Option<Assumptions>) -> Assumed {
    let redraw = use_force_update();
    let kept = use_mut_ref(|| (start, linked.unwrap_or_else(|| start.into())));
    if kept.borrow().0 != start {
        kept.replace((start, start.into()));
    }
    let now = kept.borrow().1.clone();
    let change = use_callback((), move |assumptions, ()| {
        kept.borrow_mut().1 = assumptions;
        redraw.force_update();
    });
    Assumed { now, start, change }
}

/// The assumptions as an open answer shows them.
pub struct Switches {
    now: Assumptions,
    /// Says so when the page has changed them, and not the reader.
    pub notice: String,
    change: Callback<Assumptions>,
}

#[hook]
pub fn use_switches(assumed: &Assumed, lang: Lang) -> Switches {
    let now = assumed.now.clone();
    let seen = use_mut_ref(|| (now.clone(), String::new()));
    let before = seen.borrow().0.clone();
    if before != now {
        let mut changed = now.summary(lang);
        changed.retain(|part| !before.summary(lang).contains(part));
        seen.replace((now.clone(), words::reassumed(&changed, lang)));
    }
    let notice = seen.borrow().1.clone();
    let change = assumed.change.reform(move |assumptions: Assumptions| {
        seen.replace((assumptions.clone(), String::new()));
        assumptions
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

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use serde_json::{Value, json};

    fn in_link(start: Start, now: &Assumptions) -> Value {
        json!(Assumed { now: now.clone(), start, change: Callback::noop() }.for_link())
    }

    #[test]
    fn a_link_carries_each_switch() {
        for expected in [
            json!({ "shortPauses": true, "faults": 0 }),
            json!({ "shortPauses": true, "clocksAgree": false, "faults": 0 }),
            json!({ "inOrder": false, "faults": 0 }),
            json!({ "faults": 2 }),
            json!({ "faults": 1, "faultKinds": ["reply-lost", "failover"] }),
            json!({ "faults": 1, "faultKinds": [] }),
        ] {
            let opened = serde_json::from_value(expected.clone()).expect("assumptions");
            assert_eq!(in_link(Start::default(), &opened), expected);
        }
    }

    #[test]
    fn a_link_names_the_defaults_only_if_its_text_comes_with_others() {
        let defaults = Assumptions::default();
        assert_eq!(in_link(Start::default(), &defaults), Value::Null);
        let of_case = Start { faults: 1, ..Start::default() };
        assert_eq!(in_link(of_case, &defaults), json!({ "faults": 0 }));
    }

    #[test]
    fn faults_of_no_kind_are_none() {
        let no_kinds = Assumptions { faults: 2, kinds: Vec::new(), ..Assumptions::default() };
        assert_eq!(no_kinds.to_explore(), Assumptions::default());
    }
}
