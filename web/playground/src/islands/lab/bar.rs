//! The bar on top: open, undo, share, and the main button.

use super::{LabView, action::Action, context::Want, share};
use crate::opener::{LabPage, Opener, ShelfEntry};
use yew::prelude::*;

pub(super) fn view(parts: &LabView) -> Html {
    let (model, words) = (parts.model, parts.context.words());
    html! {
        <div class="fl-lab-bar">
            <div>{ opener(parts) }</div>
            <div class="fl-history">
                { parts.button("undo", words.undo, model.can_undo().then_some(Action::Undo)) }
                { parts.button("redo", words.redo, model.can_redo().then_some(Action::Redo)) }
            </div>
            { share::menu(parts) }
        </div>
    }
}

fn opener(parts: &LabView) -> Option<Html> {
    let LabView { props, model, .. } = *parts;
    props.cases.as_ref()?;
    let has_only_numbers =
        parts.case.as_ref().is_some_and(|case| case.values.is_some() && case.renames.is_empty());
    let is_own = *model.text != *model.original && !has_only_numbers;
    let context = parts.context.clone();
    let autosave = parts.autosave.clone();
    let assumed = parts.assumed.clone();
    let on_open = Callback::from(move |entry: ShelfEntry| {
        context.tell(Action::Explore(false));
        assumed.reset();
        autosave.open(&entry.text);
        context.tell(Action::Open(entry.text));
        if entry.anchor.starts_with("case=") {
            context.tell(Action::Explore(true));
        }
    });
    let own = is_own.then(|| parts.editor.clone());
    Some(
        html! { <Opener lang={props.lang} page={LabPage::Timeline} {own} {on_open} is_still={props.still} /> },
    )
}

pub(super) fn explore_button(parts: &LabView) -> Html {
    let context = parts.context.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        context.want.set(Want::Answer);
        context.tell(Action::Explore(true));
    });
    let disabled = !parts.model.is_current() || parts.model.has_no_steps() || parts.props.still;
    html! {
        <button type="button" class="fl-lab-main fl-break" {disabled} {onclick}>{ parts.context.words().explore }</button>
    }
}
