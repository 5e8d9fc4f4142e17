//! What a worker's "⋯" and a tap on a box open: rarer steps, faults and settings.

use super::{MachinesContext, labels, lock, rules, store, words, worker};
use crate::ui::list::each;
use fencelab::{
    edit::{
        options::{OptionGroup, OptionKind, options},
        taps::Tap,
    },
    ids::{ClientId, LockId, StoreId},
    sim::Place,
    time::Ms,
    timeline::Edit,
    wording::{self, Lang},
};
use std::collections::BTreeSet;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, HtmlSelectElement};
use yew::prelude::*;

/// The lengths of a lease to choose from, beside the lock's own.
const LEASES: [Ms; 4] = [Ms(5_000), Ms(10_000), Ms(30_000), Ms(60_000)];

/// The button that opens the sheet of a worker or a box.
pub(super) fn opener(view: &MachinesContext, place: Place) -> Option<Html> {
    if !view.props.has_more || !view.has_buttons() {
        return None;
    }
    let spoken = words::more_of(&title(view, place), view.props.lang);
    let is_open = *view.open_sheet == Some(place);
    let open_sheet = view.open_sheet.setter();
    let onclick = view.takes_taps().then(|| Callback::from(move |_| open_sheet.set(Some(place))));
    Some(html! {
        <button type="button" name="more" aria-label={spoken} aria-haspopup="dialog" aria-expanded={is_open.to_string()}
            aria-disabled={onclick.is_none().then_some("true")} {onclick}>{ "⋯" }</button>
    })
}

/// Moves the focus into a sheet that opens, and back to its button afterward.
#[hook]
pub(super) fn use_focus(root: &NodeRef, open: Option<Place>) {
    let root = root.clone();
    use_effect_with(open, move |_| {
        let find = |selector: &str| {
            let found = root.cast::<Element>()?.query_selector(selector).ok()??;
            found.dyn_into::<HtmlElement>().ok()
        };
        let opener = find("[name=more][aria-expanded=true]");
        focus(find(".fl-machine-sheet"));
        move || focus(opener)
    });
}

fn focus(element: Option<HtmlElement>) {
    // If that fails, the focus stays where it is.
    let _ = element.map(|element| element.focus());
}

pub(super) fn view(view: &MachinesContext) -> Option<Html> {
    let place = view.open_sheet.filter(|place| view.takes_taps() && exists(view, *place))?;
    let content = match place {
        Place::Client(worker) => of_worker(view, worker),
        Place::Lock(lock) => of_lock(view, lock),
        Place::Store(store) => of_store(view, store),
    };

    let open_sheet = view.open_sheet.setter();
    let close = Callback::from(move |()| open_sheet.set(None));
    let on_escape = close.clone();
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        if event.key() == "Escape" {
            on_escape.emit(());
        }
    });
    let title = title(view, place);
    Some(html! {
        <>
            <div class="fl-machine-backdrop" onclick={close.reform(|_| ())} />
            <div class="fl-machine-sheet" role="dialog" tabindex="-1" aria-label={title.clone()} {onkeydown}>
                <p>
                    <b aria-hidden="true">{ title }</b>
                    <button type="button" name="close" aria-label={words(view.props.lang).close} onclick={close.reform(|_| ())}>{ "✕" }</button>
                </p>
                { content }
            </div>
        </>
    })
}

/// Typing or "Undo" may have taken the place away while its sheet was open.
fn exists(view: &MachinesContext, place: Place) -> bool {
    match place {
        Place::Client(worker) => worker.index() < view.taps.workers().len(),
        Place::Lock(lock) => lock.index() < view.story.timeline().locks.len(),
        Place::Store(store) => store.index() < view.story.timeline().stores.len(),
    }
}

fn title(view: &MachinesContext, place: Place) -> String {
    match place {
        Place::Client(worker) => worker::title(view, worker),
        Place::Lock(lock) => lock::title(view, lock),
        Place::Store(store) => store::title(view, store),
    }
}

fn of_worker(view: &MachinesContext, worker: ClientId) -> Html {
    let steps = view.taps.rare_actions(worker).into_iter();
    let steps = steps.map(|action| worker::button(view, worker, action));
    let name = view.taps.workers()[worker.index()].clone();
    let label = words::remove(&worker::title(view, worker), view.props.lang);
    html! {
        <div class="fl-machine-steps">
            { each(steps) }
            { view.button("remove", label, None, Tap::RemoveWorker(name)) }
        </div>
    }
}

fn of_lock(view: &MachinesContext, lock: LockId) -> Html {
    let faults = view.taps.lock_faults(lock).into_iter().map(|fault| {
        let label = labels::lock_fault(fault, view.props.lang);
        view.button("fault", label.to_owned(), None, Tap::Lock(lock, fault))
    });
    html! {
        <>
            <div class="fl-machine-steps">{ each(faults) }</div>
            <div class="fl-machine-settings">{ each(lease(view, lock).into_iter().chain(settings(view, Place::Lock(lock)))) }</div>
        </>
    }
}

fn of_store(view: &MachinesContext, store: StoreId) -> Html {
    let faults = view.taps.store_faults(store).into_iter().map(|fault| {
        let label = labels::store_fault(fault, view.props.lang);
        view.button("fault", label.to_owned(), None, Tap::Store(store, fault))
    });
    let switch = if view.props.has_switches { None } else { rules::switch(view, store) };
    html! {
        <>
            <div>{ switch }</div>
            <div class="fl-machine-steps">{ each(faults) }</div>
            <div class="fl-machine-settings">{ each(settings(view, Place::Store(store))) }</div>
        </>
    }
}

fn lease(view: &MachinesContext, lock: LockId) -> Option<Html> {
    let words = words(view.props.lang);
    let own = view.story.timeline().locks[lock.index()].lease.value;
    if !view.taps.allows(&Tap::Lease(lock, own)) {
        return None;
    }
    let lengths = Vec::from_iter(BTreeSet::from_iter(LEASES.into_iter().chain([own])));
    let choices = lengths.iter().map(|&length| {
        let label = if length == Ms::FOREVER {
            words.never_expires.to_owned()
        } else {
            view.story.spell(length)
        };
        html! { <option key={length.0} selected={length == own}>{ label }</option> }
    });
    let choices = each(choices);
    let on_choice = view.on_tap.reform(move |index: usize| Tap::Lease(lock, lengths[index]));
    Some(select(words.lease, choices, Some(on_choice)))
}

/// The settings of a lock or a store, except for the store's rule, which has its switch.
fn settings(view: &MachinesContext, place: Place) -> impl Iterator<Item = Html> {
    let mut groups = options(view.typed);
    groups.retain(|group| group.place == place && group.kind != OptionKind::Policy);
    let on_edit = view.on_tap.reform(Tap::Setting);
    groups.into_iter().map(move |group| setting(&group, view.props.lang, Some(&on_edit)))
}

/// A setting as a list of its choices. Without `on_edit`, it's disabled.
pub fn setting(group: &OptionGroup, lang: Lang, on_edit: Option<&Callback<Edit>>) -> Html {
    let choices = group.choices.iter().map(|choice| {
        let id = choice.way.id();
        html! { <option key={id} value={id} selected={choice.chosen}>{ wording::way(choice.way, lang) }</option> }
    });
    let edits: Vec<Edit> = group.choices.iter().map(|choice| choice.edit.clone()).collect();
    let on_choice = on_edit.map(|on_edit| on_edit.reform(move |index: usize| edits[index].clone()));
    select(wording::option(group.kind, lang), each(choices), on_choice)
}

fn select(name: &'static str, choices: Html, on_choice: Option<Callback<usize>>) -> Html {
    let onchange = on_choice.map(|on_choice| {
        Callback::from(move |event: Event| {
            let list = event.target_unchecked_into::<HtmlSelectElement>();
            if let Ok(index) = usize::try_from(list.selected_index()) {
                on_choice.emit(index);
            }
        })
    });
    html! {
        <label key={name} class="fl-setting">
            <span>{ name }</span>
            <select disabled={onchange.is_none()} {onchange}>{ choices }</select>
        </label>
    }
}
