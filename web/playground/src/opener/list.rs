//! The dialog with the list.

use super::{
    Act, Shelf, drafts, retry,
    shelf::{LabPage, ShelfEntry, ShelfSection, way},
    words::{self, words},
};
use crate::ui::{list::each, translatable::translatable};
use fencelab::wording::Lang;
use web_sys::{Element, HtmlDialogElement, HtmlInputElement};
use yew::prelude::*;

/// The anchor of the whole list.
pub const ID: &str = "shelf";
/// The anchor of the reader's own texts.
pub const OWN_ID: &str = "edited";

#[derive(Clone, PartialEq, Properties)]
pub struct ListProps {
    pub lang: Lang,
    pub page: LabPage,
    /// The id of the section to begin at.
    pub at: String,
    pub shelf: Shelf,
    pub act: Callback<Act>,
}

#[component]
pub fn List(props: &ListProps) -> Html {
    let lang = props.lang;
    let dialog = use_node_ref();
    use_modal(&dialog, &props.at);
    let search = use_state_eq(String::new);
    let own = use_state(|| drafts::listed(lang));
    let yours = ShelfSection {
        id: OWN_ID.to_owned(),
        title: words(lang).yours.to_owned(),
        note: String::new(),
        is_folded: false,
        entries: (*own).clone(),
    };
    let examples = if let Shelf::Loaded(sections) = &props.shelf { &sections[..] } else { &[] };
    let sections = || std::iter::once(&yours).chain(examples);
    let status = match &props.shelf {
        Shelf::Unasked | Shelf::Loading => words(lang).loading.into(),
        Shelf::Failed => html! { <>{ words(lang).failed }{ " " }{ retry(&props.act, lang) }</> },
        Shelf::Loaded(_) if search.trim().is_empty() => html! { <span /> },
        Shelf::Loaded(_) => {
            let entries = sections().flat_map(|section| &section.entries);
            words::found(entries.filter(|entry| entry.matches(&search)).count(), lang).into()
        }
    };
    let parts = ListView { props, dialog: &dialog, search: &search, own: &own };
    let setter = search.setter();
    let oninput = Callback::from(move |event: InputEvent| {
        setter.set(event.target_unchecked_into::<HtmlInputElement>().value());
    });
    let closed = dialog.clone();
    // A click on the backdrop goes to the dialog itself.
    let onclick = Callback::from(move |event: MouseEvent| {
        if event
            .target_dyn_into::<Element>()
            .is_some_and(|hit| hit.matches("dialog, [name=close], [name=close] *") == Ok(true))
        {
            close(&closed);
        }
    });
    translatable(html! {
        <dialog class="fl-shelf" ref={dialog.clone()} aria-label={words(lang).title} {onclick}
            onclose={props.act.reform(|_| Act::CloseList)}>
            <header>
                <input type="search" aria-label={words(lang).search} placeholder={words(lang).search_hint} {oninput} />
                <button type="button" name="close" aria-label={words(lang).close}>{ "✕" }</button>
            </header>
            <div>
                <div class="ways fl-scroll">{ each(sections().filter_map(|it| section_link(&parts, it))) }</div>
                <p role="status">{ status }</p>
                <div>{ each(sections().filter_map(|it| section(&parts, it))) }</div>
            </div>
        </dialog>
    })
}

struct ListView<'a> {
    props: &'a ListProps,
    dialog: &'a NodeRef,
    search: &'a str,
    own: &'a UseStateHandle<Vec<ShelfEntry>>,
}

/// Opens the dialog at a section. On a phone the search doesn't get the focus, since the keyboard would cover the list.
#[hook]
fn use_modal(dialog: &NodeRef, at: &str) {
    let dialog = dialog.clone();
    use_effect_with(at.to_owned(), move |_| {
        let Some(dialog) = dialog.cast::<HtmlDialogElement>() else { return };
        let query =
            web_sys::window().and_then(|window| window.match_media("(pointer: coarse)").ok()?);
        if let Ok(Some(button)) = dialog.query_selector("[name=close]") {
            let _ = button.toggle_attribute_with_force(
                "autofocus",
                query.is_some_and(|query| query.matches()),
            );
        }
        // It fails only for a dialog that isn't on the page.
        let _ = dialog.show_modal();
        if let (Ok(Some(list)), Ok(Some(section))) =
            (dialog.query_selector("header + div"), dialog.query_selector("[data-first]"))
        {
            list.scroll_by_with_x_and_y(
                0.0,
                section.get_bounding_client_rect().top() - list.get_bounding_client_rect().top(),
            );
        }
    });
}

/// The browser gives the focus back to the button that opened it.
fn close(dialog: &NodeRef) {
    if let Some(dialog) = dialog.cast::<HtmlDialogElement>() {
        dialog.close();
    }
}

/// Leads to a section, since the list is several screens long.
fn section_link(parts: &ListView, section: &ShelfSection) -> Option<Html> {
    section.entries.iter().find(|entry| entry.matches(parts.search))?;
    let id = section.id.clone();
    let onclick = parts.props.act.reform(move |event: MouseEvent| {
        event.prevent_default();
        Act::ShowSection(id.clone())
    });
    Some(
        html! { <a key={section.id.clone()} href={format!("#{}", section.id)} {onclick}>{ &section.title }</a> },
    )
}

fn section(parts: &ListView, section: &ShelfSection) -> Option<Html> {
    let found: Vec<_> =
        section.entries.iter().filter(|entry| entry.matches(parts.search)).collect();
    if found.is_empty() {
        return None;
    }
    let is_first = section.id == parts.props.at;
    let open = !section.is_folded || is_first || !parts.search.trim().is_empty();
    Some(html! {
        <details key={section.id.clone()} id={section.id.clone()} {open} data-first={is_first.then_some("")}>
            <summary><h2>{ &section.title }</h2></summary>
            <p>{ &section.note }</p>
            <ul>{ each(found.into_iter().map(|it| entry(parts, it))) }</ul>
        </details>
    })
}

fn entry(parts: &ListView, entry: &ShelfEntry) -> Html {
    let ListProps { page, act, .. } = parts.props;
    let href = format!("{}#{}", way(*page, entry.page), entry.anchor);
    let (act, dialog, anchor) = (act.clone(), parts.dialog.clone(), entry.anchor.clone());
    let onclick = (*page == entry.page).then_some(Callback::from(move |event: MouseEvent| {
        // With a modifier key, the browser handles the click: a new tab, a download.
        if event.ctrl_key() || event.meta_key() || event.shift_key() || event.alt_key() {
            return;
        }
        event.prevent_default();
        close(&dialog);
        act.emit(Act::Want(anchor.clone()));
    }));
    html! {
        <li key={href.clone()}>
            <a href={href.clone()} {onclick}><b>{ &entry.title }</b>{ " " }<small>{ &entry.note }</small></a>
            <span>{ delete_button(parts, entry) }</span>
        </li>
    }
}

fn delete_button(parts: &ListView, entry: &ShelfEntry) -> Option<Html> {
    let (key, lang, own) = (drafts::key_of(entry)?, parts.props.lang, parts.own.setter());
    let question = words::confirm_deletion(&entry.title, lang);
    let onclick = Callback::from(move |_: MouseEvent| {
        if web_sys::window()
            .is_some_and(|window| window.confirm_with_message(&question) == Ok(true))
        {
            drafts::delete(&key);
            own.set(drafts::listed(lang));
        }
    });
    let label = words::delete_draft(&entry.title, lang);
    Some(
        html! { <button type="button" aria-label={label} {onclick}>{ words(lang).delete }</button> },
    )
}
