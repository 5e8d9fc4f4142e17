//! The three machines at one point of a run, with a box for each worker and buttons that add steps.
//!
//! The lab and `islands/machines` show [`Machines`]. Each owns its text, and changes it when a [`MachinesRequest`] comes.
//! What a tap does to a text is in `fencelab::edit::taps`.

mod ahead;
mod lock;
mod sentence;
mod store;
mod token;
mod version;
pub mod words;
mod worker;

pub use ahead::ShownStory;
pub use version::Version;

use crate::ui::{
    list::{each, part},
    translatable::translatable,
};
use fencelab::{
    edit::taps::{Tap, Taps},
    ids::{ClientId, StoreId},
    sim::{Event, EventKind, Place},
    store::Policy,
    time::Ms,
    wording::Lang,
};
use fencelab_diagram::{
    controls::Setup,
    story::{Story, lanes_of},
};
use fencelab_lesson::has_tokens;
use std::{cell::RefCell, rc::Rc};
use words::words;
use yew::prelude::*;

/// What the reader asks of the text.
#[derive(Clone, PartialEq, Debug)]
pub enum MachinesRequest {
    /// Adds a step.
    Tap(Tap),
    /// Changes what a store checks.
    SetPolicy(StoreId, Policy),
}

#[derive(Clone, PartialEq, Properties)]
pub struct MachinesProps {
    pub lang: Lang,
    /// Unique among the islands of the page.
    pub id: AttrValue,
    pub shown: ShownStory,
    /// The author's names and rules.
    #[prop_or_default]
    pub setup: Rc<Setup>,
    /// Takes the place of the sentence, and says why no button works.
    #[prop_or_default]
    pub obstacle: Option<AttrValue>,
    /// Whether the position moves by itself. That would be too much for a screen reader.
    #[prop_or_default]
    pub is_playing: bool,
    /// `None` in a static view.
    pub on_request: Option<Callback<MachinesRequest>>,
}

/// The boxes, the clock, and the sentence about the last step.
#[component]
pub fn Machines(props: &MachinesProps) -> Html {
    let on_tap = props.on_request.clone().unwrap_or_default().reform(MachinesRequest::Tap);
    let (shown, on_tap) = ahead::use_ahead(&props.shown, &props.setup, on_tap);
    let story = &*shown.story;
    let past = shown.position.past(&story.run);
    let switched_at = use_mut_ref(|| None);
    let view = MachinesContext {
        props,
        story,
        now: shown.position.at,
        taps: shown.taps(),
        on_tap,
        past,
        step: latest_step(past, shown.position.at),
        switched_at,
        has_tokens: has_tokens(story.timeline()),
    };
    let root = use_node_ref();
    token::use_travel(&root);
    let checks = store::use_checks(story.timeline());

    let (lanes, lacks_lanes) = lanes_of(story.timeline(), &story.run);
    translatable(html! {
        <div class="fl-machines" ref={root} role="group" aria-label={words(props.lang).machines}>
            <div class="fl-machine-grid">
                { sentence::view(&view) }
                { clock(&view) }
                <div class="fl-machine-locks">{ each(lock::boxes(&view, &lanes)) }</div>
                <div class="fl-machine-workers">{ each(worker::boxes(&view)) }</div>
                <div class="fl-machine-stores">{ each(store::boxes(&view, &lanes, &checks)) }</div>
            </div>
            { part(lacks_lanes, props.lang) }
        </div>
    })
}

/// What each box is drawn from.
struct MachinesContext<'a> {
    props: &'a MachinesProps,
    story: &'a Story,
    now: Ms,
    taps: Taps<'a>,
    on_tap: Callback<Tap>,
    /// The events so far.
    past: &'a [Event],
    /// What has just happened. `None` if only time has passed.
    step: Option<&'a Event>,
    /// The time at which the reader has switched a rule, until the next tap.
    switched_at: Rc<RefCell<Option<Ms>>>,
    has_tokens: bool,
}

impl MachinesContext<'_> {
    /// The value of `data-changed`, for the box that stands out.
    fn changed(&self, place: Place) -> Option<&'static str> {
        self.step.filter(|event| event.kind.place() == place).map(|_| "")
    }

    /// The name that readers see.
    fn worker_name(&self, worker: ClientId) -> String {
        let shown = self.story.cast().clients.get(worker.index());
        self.shown_name(shown.unwrap_or(&self.taps.workers()[worker.index()]))
    }

    /// What the author calls a name or a value that the text may not have yet.
    fn shown_name(&self, typed: &str) -> String {
        let mut names = self.props.setup.names.iter();
        let given = names.find(|(old, _)| old.trim_matches('"') == typed);
        fencelab::printable::visible(given.map_or(typed, |(_, given)| given))
    }

    fn on_request(&self) -> Option<&Callback<MachinesRequest>> {
        self.props.on_request.as_ref().filter(|_| self.props.obstacle.is_none())
    }

    /// A button that isn't allowed only says so. If it were disabled, it would drop the keyboard's focus.
    fn button(&self, name: &'static str, label: String, spoken: Option<String>, tap: Tap) -> Html {
        // A program decides its own steps.
        if self.story.is_of_other_text() {
            return html! { <span /> };
        }
        let is_allowed = self.on_request().is_some() && self.taps.allows(&tap);
        let switched_at = self.switched_at.clone();
        let on_tap = self.on_tap.reform(move |_| {
            switched_at.take();
            tap.clone()
        });
        let onclick = is_allowed.then_some(on_tap);
        html! {
            <button type="button" {name} aria-label={spoken} aria-disabled={onclick.is_none().then_some("true")} {onclick}>{ label }</button>
        }
    }
}

/// The last event of this moment. That a worker notices its loss counts only if it has just woken, or nothing else happens.
fn latest_step(past: &[Event], now: Ms) -> Option<&Event> {
    let of_now = past.iter().rev().take_while(|event| event.at == now);
    let mut steps = of_now.filter(|event| !matches!(event.kind, EventKind::InitialRow { .. }));
    let last = steps.clone().next();
    let cause = steps.find(|event| !matches!(event.kind, EventKind::BeliefEnded { .. }));
    cause.filter(|event| !matches!(event.kind, EventKind::Resumed { .. })).or(last)
}

fn clock(view: &MachinesContext) -> Html {
    let words = words(view.props.lang);
    let has_locks = !view.story.timeline().locks.is_empty();
    let until_expiry = has_locks
        .then(|| view.button("expire", words.until_expiry.to_owned(), None, Tap::UntilExpiry));
    html! {
        <div class="fl-machine-clock" role="group" aria-label={words.time}>
            <b>{ view.story.spell(view.now) }</b>
            { view.button("wait", words.one_second.to_owned(), None, Tap::Wait) }
            { until_expiry }
        </div>
    }
}
