//! The board: the three machines at one point of a run, its picture, and a row for each worker with buttons that add steps.
//!
//! The lab and `board/` show [`Machines`]. Each owns its text, and changes it when a tap comes. What a tap does to a
//! text is in `fencelab::edit::taps`.

mod ahead;
mod labels;
mod lock;
mod picture;
mod rules;
mod sentence;
mod sheet;
mod store;
mod token;
pub mod words;
mod worker;

pub use ahead::ShownStory;
pub use sheet::setting;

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
    timeline::Parsed,
    wording::Lang,
};
use fencelab_diagram::{
    controls::Setup,
    story::{Story, lanes_of, overwritten_write},
};
use picture::Picture;
use std::{cell::RefCell, collections::BTreeMap, rc::Rc};
use words::words;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct MachinesProps {
    pub lang: Lang,
    /// Unique among the islands of the page.
    pub id: AttrValue,
    pub shown: ShownStory,
    /// The author's names and rules.
    #[prop_or_default]
    pub setup: Rc<Setup>,
    /// A wide lab has its own picture.
    pub has_picture: bool,
    /// Whether the stores' rules are in sight. Otherwise, they're among a store's settings.
    pub has_switches: bool,
    /// Whether it offers rarer steps, faults, settings and further workers. A task needs none of those.
    pub has_more: bool,
    /// Takes the place of the sentence, and says why no button works.
    #[prop_or_default]
    pub obstacle: Option<AttrValue>,
    /// Whether the position moves by itself. That would be too much for a screen reader.
    #[prop_or_default]
    pub is_playing: bool,
    /// `None` in a static view.
    pub on_tap: Option<Callback<Tap>>,
}

/// The sentence about the last step, the boxes, the picture, the workers and the clock.
#[component]
pub fn Machines(props: &MachinesProps) -> Html {
    let on_tap = props.on_tap.clone().unwrap_or_default();
    let (shown, on_tap) = ahead::use_ahead(&props.shown, &props.setup, on_tap);
    let story = &*shown.story;
    let past = shown.position.past(&story.run);
    let switched_at = use_mut_ref(|| None);
    let open_sheet = use_state_eq(|| None);
    let last_checks = rules::use_last_checks(story.timeline());
    let view = MachinesContext {
        props,
        story,
        typed: &shown.typed,
        now: shown.position.at,
        taps: shown.taps(),
        on_tap,
        past,
        step: latest_step(story, past, shown.position.at),
        switched_at,
        open_sheet,
        last_checks,
        has_tokens: story.draws_tokens,
    };
    let root = use_node_ref();
    let worker_list = use_node_ref();
    token::use_travel(&root);
    sheet::use_focus(&root, *view.open_sheet);
    worker::use_newest_in_view(&worker_list, view.taps.workers().len());

    let (lanes, lacks_lanes) = lanes_of(story.timeline(), &story.run);
    let sheet = sheet::view(&view);
    let inert = sheet.is_some();
    // The picture follows the owner's story, so that the boxes needn't wait for it.
    let picture = props.has_picture.then(|| {
        html! { <Picture lang={props.lang} shown={props.shown.clone()} /> }
    });
    translatable(html! {
        <div class="fl-machines" ref={root} role="group" aria-label={words(props.lang).machines}>
            <div class="fl-machine-grid">
                { sentence::view(&view) }
                <div class="fl-machine-boxes">{ each(lock::boxes(&view, &lanes).chain(store::boxes(&view, &lanes))) }</div>
                <div class="fl-machine-switches">{ props.has_switches.then(|| rules::switches(&view)) }</div>
                <div class="fl-machine-room">{ picture }</div>
                <div class="fl-machine-workers" ref={worker_list} {inert}>{ each(worker::rows(&view)) }</div>
                <div class="fl-machine-clock" role="group" aria-label={words(props.lang).time} {inert}>{ clock(&view) }</div>
                <div class="fl-machine-sheet-part">{ sheet }</div>
            </div>
            { part(lacks_lanes, props.lang) }
        </div>
    })
}

/// What each part of the board is drawn from.
struct MachinesContext<'a> {
    props: &'a MachinesProps,
    story: &'a Story,
    /// The story's text, with its own names.
    typed: &'a Parsed,
    now: Ms,
    taps: Taps<'a>,
    on_tap: Callback<Tap>,
    /// The events so far.
    past: &'a [Event],
    /// What has just happened. `None` if only time has passed.
    step: Option<&'a Event>,
    /// The time at which the reader has switched a rule, until the next tap.
    switched_at: Rc<RefCell<Option<Ms>>>,
    /// The worker or the box whose further buttons are shown.
    open_sheet: UseStateHandle<Option<Place>>,
    last_checks: BTreeMap<StoreId, Policy>,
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

    /// Whether the story is the text's own. A program decides its own steps.
    fn has_buttons(&self) -> bool {
        !self.story.is_of_other_text()
    }

    fn takes_taps(&self) -> bool {
        self.has_buttons() && self.props.on_tap.is_some() && self.props.obstacle.is_none()
    }

    /// A button that isn't allowed only says so. If it were disabled, it would drop the keyboard's focus.
    fn button(&self, name: &'static str, label: String, spoken: Option<String>, tap: Tap) -> Html {
        if !self.has_buttons() {
            return html! { <span /> };
        }
        let is_allowed = self.takes_taps() && self.taps.allows(&tap);
        let switched_at = self.switched_at.clone();
        let open_sheet = self.open_sheet.setter();
        let on_tap = self.on_tap.reform(move |_| {
            switched_at.take();
            open_sheet.set(None);
            tap.clone()
        });
        let onclick = is_allowed.then_some(on_tap);
        html! {
            <button type="button" {name} aria-label={spoken} aria-disabled={onclick.is_none().then_some("true")} {onclick}>{ label }</button>
        }
    }
}

/// The write of this moment that loses another, or else the moment's last event. That a worker notices its loss counts
/// only if it has just woken, or nothing else happens.
fn latest_step<'e>(story: &Story, past: &'e [Event], now: Ms) -> Option<&'e Event> {
    let of_now = past.iter().rev().take_while(|event| event.at == now);
    let mut steps = of_now.filter(|event| !matches!(event.kind, EventKind::InitialRow { .. }));
    if let Some(harm) = steps.clone().find(|event| overwritten_write(&story.run, event).is_some()) {
        return Some(harm);
    }
    let last = steps.clone().next();
    let cause = steps.find(|event| !matches!(event.kind, EventKind::BeliefEnded { .. }));
    cause.filter(|event| !matches!(event.kind, EventKind::Resumed { .. })).or(last)
}

fn clock(view: &MachinesContext) -> Html {
    let words = words(view.props.lang);
    let has_locks = !view.story.timeline().locks.is_empty();
    let add_worker = view.props.has_more.then(|| {
        let spoken = Some(words.add_worker_spoken.to_owned());
        view.button("add-worker", words.add_worker.to_owned(), spoken, Tap::AddWorker)
    });
    let until_expiry = has_locks
        .then(|| view.button("expire", words.until_expiry.to_owned(), None, Tap::UntilExpiry));
    html! {
        <>
            <b>{ view.story.spell(view.now) }</b>
            <span>{ add_worker }</span>
            { view.button("wait", words.one_second.to_owned(), None, Tap::Wait) }
            { until_expiry }
        </>
    }
}
