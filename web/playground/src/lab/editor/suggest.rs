//! Completions at the caret, as buttons.

use super::{TextField, place::byte_after};
use crate::{
    draw::{action::Action, context::Context},
    ui::list::each,
};
use fencelab::{
    program::{self, Document},
    timeline::{self, Completion, Edit},
};
use std::rc::Rc;
use yew::prelude::*;

/// The row of completions. Its height is fixed, so that nothing below it jumps while you type.
pub fn row(
    document: &Rc<Document>,
    caret: Option<u32>,
    field: &TextField,
    context: &Context,
) -> Html {
    // Keeps the focus in the textarea, and with it the keyboard of a phone.
    let onmousedown = Callback::from(|event: MouseEvent| event.prevent_default());
    let asked = caret.map(|caret| view(document, caret, field, context));
    html! {
        <div class="fl-suggest-part" {onmousedown}>{ asked.unwrap_or_else(|| html! { <ul class="fl-suggest fl-away" /> }) }</div>
    }
}

/// The completions at the caret.
fn view(document: &Rc<Document>, caret: u32, field: &TextField, context: &Context) -> Html {
    let text = document.parsed.text();
    let complete = if document.is_program { program::complete } else { timeline::complete };
    let found = complete(text, byte_after(text, caret));
    let class = if found.is_some() { "fl-suggest" } else { "fl-suggest fl-away" };
    let mut chips = Vec::new();
    if let Some(Completion { span, words }) = found {
        for word in words {
            let edit = Edit { span, text: [&word, blank(text, span.end, &word)].concat() };
            chips.push(html! {
                <li key={word.clone()}>
                    <button type="button" onclick={write(document, edit, field, context)}>{ word }</button>
                </li>
            });
        }
    }
    html! { <ul {class} translate="no" role="list" aria-label={context.words().go_on}>{ each(chips.into_iter()) }</ul> }
}

/// Applies an edit and returns the focus to the textarea: the clicked button may be gone.
pub fn write(
    document: &Rc<Document>,
    edit: Edit,
    field: &TextField,
    context: &Context,
) -> Callback<MouseEvent> {
    let (document, field, context) = (document.clone(), field.clone(), context.clone());
    Callback::from(move |_| {
        field.write(document.parsed.text(), &edit);
        context.tell(Action::Apply(edit.clone()));
    })
}

/// At the end of a line, a completed word is followed by a space, ready for the next one.
fn blank(text: &str, end: u32, word: &str) -> &'static str {
    let rest = text.get(end as usize..).unwrap_or_default();
    if word != "=" && (rest.is_empty() || rest.starts_with(timeline::is_newline)) {
        " "
    } else {
        ""
    }
}
