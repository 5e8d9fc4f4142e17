//! A field that renames a client, a lock or a store throughout the text.

use super::{names::try_rename, number::select_on_focus};
use crate::{
    draw::{action::Action, context::Context},
    ui::translatable::translatable,
};
use fencelab::program::Document;
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct NameFieldProps {
    pub document: Rc<Document>,
    /// The name that the text has now.
    pub name: String,
    pub context: Context,
}

/// Renames at each key. Renaming when the field loses the focus would redraw the menu under the reader's finger, and lose
/// that tap.
#[component]
pub fn NameField(props: &NameFieldProps) -> Html {
    let words = props.context.words();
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
    let value = typed.as_ref().map_or(&props.name, |(value, _)| value).clone();
    translatable(html! {
        <>
            <label class="fl-number fl-name">
                <span>{ words.name }</span>
                <input type="text" {value} aria-invalid={is_refused.then_some("true")} translate="no" spellcheck="false"
                    autocapitalize="off" autocomplete="off" {oninput} onfocus={select_on_focus()} />
            </label>
            <p class="fl-notice" role="status">{ if is_refused { words.name_is_refused } else { "" } }</p>
        </>
    })
}
