//! The one way to open things in the lab: a list of the reader's drafts and of all examples, with a search. An address
//! such as `#start=blank` opens the same entries.

mod address;
mod draft_writer;
mod drafts;
mod list;
mod shelf;
pub mod tab_text;
mod words;

pub use draft_writer::{DraftWriter, use_draft_writer};
pub use drafts::{put_away, put_both_away, store_waiting, stored_draft};
pub use shelf::{LabPage, ShelfEntry, ShelfSection};

use crate::{editor::Editor, ui::translatable::translatable};
use fencelab::wording::Lang;
use gloo_timers::callback::Timeout;
use list::List;
use std::rc::Rc;
use words::words;
use yew::{platform::spawn_local, prelude::*};

#[derive(Clone, PartialEq, Properties)]
pub struct OpenerProps {
    pub lang: Lang,
    pub page: LabPage,
    /// The editor, if it may have a text of the reader's own, which has to become a draft before another is opened.
    pub own: Option<Editor>,
    pub on_open: Callback<ShelfEntry>,
    pub is_still: bool,
}

#[derive(Clone, PartialEq, Default)]
enum Shelf {
    /// Nobody has needed it yet.
    #[default]
    Unasked,
    Loading,
    Failed,
    Loaded(Rc<Vec<ShelfSection>>),
}

#[derive(Clone, Copy, PartialEq)]
enum Note {
    Unknown,
    PutAway,
}

#[derive(Clone, PartialEq, Default)]
struct State {
    shelf: Shelf,
    /// If the list is open: the id of the section at which it opened, or an empty text.
    list_at: Option<String>,
    /// An anchor that waits for the shelf.
    wanted: Option<String>,
    note: Option<Note>,
}

enum Act {
    OpenList,
    CloseList,
    Want(String),
    Load,
    Loaded(Shelf),
    /// Nothing is wanted any more.
    Done(Option<Note>),
    ShowSection(String),
}

impl Reducible for State {
    type Action = Act;

    fn reduce(self: Rc<Self>, act: Act) -> Rc<Self> {
        let mut state = Rc::unwrap_or_clone(self);
        let needs_shelf = matches!(act, Act::OpenList | Act::Want(_) | Act::Load);
        if needs_shelf && !matches!(state.shelf, Shelf::Loaded(_)) {
            state.shelf = Shelf::Loading;
        }
        match act {
            Act::OpenList => {
                state.list_at = Some(String::new());
                state.note = None;
            }
            Act::CloseList => state.list_at = None,
            Act::Want(anchor) => {
                state.wanted = Some(anchor);
                state.list_at = None;
            }
            Act::Load => {}
            Act::Loaded(shelf) => state.shelf = shelf,
            Act::Done(note) => {
                state.wanted = None;
                state.note = note;
            }
            Act::ShowSection(id) => {
                state.wanted = None;
                state.list_at = Some(id);
            }
        }
        Rc::new(state)
    }
}

/// The button "Open", and what it opens.
#[component]
pub fn Opener(props: &OpenerProps) -> Html {
    let OpenerProps { lang, page, .. } = *props;
    let state = use_reducer_eq(State::default);
    let dispatcher = state.dispatcher();
    let act = use_callback((), move |act, ()| dispatcher.dispatch(act));
    address::use_anchor(act.reform(|anchor: String| {
        if address::names_entry(&anchor) {
            // If this fails, a reload only opens the example again.
            let _ = address::forget();
        }
        Act::Want(anchor)
    }));
    use_shelf(page, state.shelf == Shelf::Loading, &act);
    use_wanted(props, &state, &act);
    use_passing(state.note == Some(Note::PutAway), &act);
    let list = state.list_at.clone().map(|at| {
        html! { <List {lang} {page} {at} shelf={state.shelf.clone()} act={act.clone()} /> }
    });
    translatable(html! {
        <div class="fl-opener">
            <button type="button" name="open" aria-haspopup="dialog" disabled={props.is_still}
                onclick={act.reform(|_| Act::OpenList)}>{ words(lang).open }</button>
            <div role="status">{ note(&state, &act, lang) }</div>
            <div>{ list }</div>
        </div>
    })
}

#[hook]
fn use_shelf(page: LabPage, is_loading: bool, act: &Callback<Act>) {
    let act = act.clone();
    use_effect_with(is_loading, move |is_loading| {
        if *is_loading {
            spawn_local(async move {
                let fetched = shelf::fetch(page).await;
                act.emit(Act::Loaded(
                    fetched.map_or(Shelf::Failed, |all| Shelf::Loaded(all.into())),
                ));
            });
        }
    });
}

/// Takes a note away that needs no answer.
#[hook]
fn use_passing(is_shown: bool, act: &Callback<Act>) {
    const SHOWN_MS: u32 = 5_000;
    let act = act.clone();
    use_effect_with(is_shown, move |is_shown| {
        let timer = is_shown.then(|| Timeout::new(SHOWN_MS, move || act.emit(Act::Done(None))));
        move || drop(timer)
    });
}

/// Opens what's wanted, as soon as it's found.
#[hook]
fn use_wanted(props: &OpenerProps, state: &State, act: &Callback<Act>) {
    let (props, act) = (props.clone(), act.clone());
    use_effect_with((state.wanted.clone(), state.shelf.clone()), move |(wanted, shelf)| {
        if let Some(next) = wanted.as_ref().and_then(|anchor| follow(&props, anchor, shelf)) {
            act.emit(next);
        }
    });
}

/// `None` while that takes a shelf that isn't there.
fn follow(props: &OpenerProps, anchor: &str, shelf: &Shelf) -> Option<Act> {
    let own = drafts::all(props.lang);
    let sections = if let Shelf::Loaded(sections) = shelf { &sections[..] } else { &[] };
    let mut entries = own.iter().chain(sections.iter().flat_map(|section| &section.entries));
    // Examples and edited figures are in the list as they are.
    let needs_no_draft = |text: &str| {
        entries.clone().any(|entry| entry.text == text && drafts::key_of(entry).is_none())
    };
    let current = props.own.as_ref().and_then(Editor::text);
    let work = current.filter(|text| !text.trim().is_empty() && !needs_no_draft(text));
    if let Some(entry) = entries.find(|entry| entry.page == props.page && entry.anchor == anchor) {
        let is_put_away =
            work.is_some_and(|text| text != entry.text && put_away(props.page, &text));
        props.on_open.emit(entry.clone());
        return Some(Act::Done(is_put_away.then_some(Note::PutAway)));
    }
    if !matches!(shelf, Shelf::Loaded(_)) {
        return None;
    }
    let is_section = sections.iter().any(|section| section.id == anchor);
    if is_section || [list::ID, list::OWN_ID].contains(&anchor) {
        return Some(Act::ShowSection(anchor.to_owned()));
    }
    Some(Act::Done(address::names_entry(anchor).then_some(Note::Unknown)))
}

fn note(state: &State, act: &Callback<Act>, lang: Lang) -> Option<Html> {
    let lacks_entry = state.wanted.as_deref().is_some_and(address::names_entry);
    let (said, retry) = match state.note {
        _ if lacks_entry && state.shelf == Shelf::Failed => {
            (words(lang).failed, Some(retry(act, lang)))
        }
        Some(Note::Unknown) => (words(lang).unknown, None),
        Some(Note::PutAway) => (words(lang).put_away, None),
        None => return None,
    };
    let close = html! {
        <button type="button" aria-label={words(lang).close} onclick={act.reform(|_| Act::Done(None))}>{ "✕" }</button>
    };
    Some(html! {
        <div class="fl-note fl-note-start">
            <p>{ said }</p>
            <span>{ retry }</span>
            { close }
        </div>
    })
}

fn retry(act: &Callback<Act>, lang: Lang) -> Html {
    html! { <button type="button" onclick={act.reform(|_| Act::Load)}>{ words(lang).again }</button> }
}
