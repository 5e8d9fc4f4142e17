//! The menu "Rename": a field for each worker, lock, store and value, so that a story can be put into the reader's words.

use crate::{
    islands::lab::{
        action::Action,
        change::number::select_on_focus,
        context::Context,
        names::{Name, NameKind, names_in, try_rename},
    },
    ui::{list::each, translatable::translatable},
};
use fencelab::program::Document;
use std::rc::Rc;
use web_sys::{Element, HtmlElement, HtmlInputElement};
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct RenameMenuProps {
    pub document: Rc<Document>,
    /// Whether values are listed, too. A case has fields of its own for those.
    pub shows_values: bool,
    pub context: Context,
}

/// The page closes this menu when the reader turns away (web/loader/page/header.ts).
#[component]
pub fn RenameMenu(props: &RenameMenuProps) -> Html {
    let is_open = use_state_eq(|| false);
    let setter = is_open.setter();
    let ontoggle = Callback::from(move |event: Event| {
        setter.set(event.target_unchecked_into::<Element>().has_attribute("open"));
    });
    let words = props.context.words();
    let summary = use_node_ref();
    let onkeydown = close_on_enter(summary.clone());
    translatable(html! {
        <details class="fl-rename" data-menu="" hidden={props.context.act.is_none()} {ontoggle}>
            <summary ref={summary}>{ if *is_open { words.done } else { words.rename } }</summary>
            <div {onkeydown}>{ is_open.then(|| fields(props)) }</div>
        </details>
    })
}

/// An input method's Enter only confirms a word. Safari sends that one after composing, with the key code 229.
fn close_on_enter(summary: NodeRef) -> Callback<KeyboardEvent> {
    Callback::from(move |event: KeyboardEvent| {
        let is_enter = event.key() == "Enter" && !event.is_composing() && event.key_code() != 229;
        if is_enter && let Some(summary) = summary.cast::<HtmlElement>() {
            event.prevent_default();
            summary.click();
            let _ = summary.focus();
        }
    })
}

fn fields(RenameMenuProps { document, shows_values, context }: &RenameMenuProps) -> Html {
    let words = context.words();
    if !document.is_readable() {
        return html! { <p>{ words.rename_needs_text }</p> };
    }
    let mut names = names_in(document);
    names.retain(|name| *shows_values || name.kind != NameKind::Value);
    let kinds = names.chunk_by(|one, other| one.kind == other.kind);
    let fields = kinds.flat_map(|of_kind| {
        of_kind.iter().zip(1..).map(move |(name, number)| {
            let kind = match name.kind {
                NameKind::Worker => words.worker,
                NameKind::Lock => words.lock,
                NameKind::Store => words.store,
                NameKind::Value => words.value,
                NameKind::Title => words.title,
                NameKind::Question => words.question,
                NameKind::Note => words.note,
            };
            let label = if of_kind.len() > 1 { format!("{kind} {number}") } else { kind.to_owned() };
            html! {
                <NameField key={label.clone()} label={label.clone()} name={name.clone()} document={document.clone()}
                    context={context.clone()} />
            }
        })
    });
    each(fields)
}

#[derive(PartialEq, Properties)]
struct NameFieldProps {
    label: String,
    /// The name that the text has now.
    name: Name,
    document: Rc<Document>,
    context: Context,
}

/// Renames at each key, so that the picture follows and no button has to confirm it.
#[component]
fn NameField(props: &NameFieldProps) -> Html {
    // What the field has, and whether the text could take that as a name.
    let typed = use_state_eq(|| None::<(String, bool)>);
    let oninput = {
        let (document, name) = (props.document.clone(), props.name.clone());
        let (context, typed) = (props.context.clone(), typed.setter());
        Callback::from(move |event: InputEvent| {
            let value = event.target_unchecked_into::<HtmlInputElement>().value();
            let text = try_rename(&document, &name, value.trim());
            typed.set(Some((value, text.is_some())));
            if let Some(text) = text {
                context.tell(Action::Type(text));
            }
        })
    };
    let is_refused = matches!(&*typed, Some((value, false)) if !value.trim().is_empty());
    let value = typed.as_ref().map_or(&props.name.text, |(value, _)| value).clone();
    let notice = if is_refused { props.context.words().name_is_refused } else { "" };
    translatable(html! {
        <div>
            <label class="fl-number">
                <span>{ &props.label }</span>
                <input type="text" {value} aria-invalid={is_refused.then_some("true")} translate="no" spellcheck="false"
                    autocapitalize="off" autocomplete="off" {oninput} onfocus={select_on_focus()} />
            </label>
            <p class="fl-notice" role="status">{ notice }</p>
        </div>
    })
}
