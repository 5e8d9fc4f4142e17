//! The gutter, the textarea, and the backdrop that underlines its words.

use super::{TextField, backdrop, gutter, id, place::end_of_change};
use crate::draw::{action::Action, context::Context, picture::Picture};
use fencelab::{
    program::Document,
    timeline::{Severity, with_plain_line_ends},
};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct SheetProps {
    pub original: Rc<str>,
    pub document: Rc<Document>,
    pub picture: Rc<Picture>,
    pub lit_line: Option<u32>,
    pub field: TextField,
    pub context: Context,
}

/// The backdrop lies under the textarea and sets its size. The textarea never scrolls by itself, so both stay
/// aligned.
#[component]
pub fn Sheet(props: &SheetProps) -> Html {
    let SheetProps { original, document, picture, lit_line, field, context } = props;
    use_text(document, field);
    let is_still = context.act.is_none();
    html! {
        <div class="fl-source" translate="no" tabindex={is_still.then_some("0")}>
            { gutter::view(document, picture) }
            <div class="fl-sheet">
                <pre class={if is_still { "fl-backdrop fl-plain" } else { "fl-backdrop" }}
                    aria-hidden={(!is_still).then_some("true")}>{ backdrop::view(document, *lit_line) }</pre>
                <div class="fl-field">
                    if is_still { <span /> } else { { textarea(original, document, field, context) } }
                </div>
            </div>
        </div>
    }
}

/// Keeps the textarea in sync with the text.
#[hook]
fn use_text(document: &Rc<Document>, field: &TextField) {
    // Set the value by hand, and only if it differs: setting it moves the caret and interrupts an input method.
    // After typing, it never differs.
    let field = field.clone();
    use_effect_with(document.clone(), move |document| {
        let text = with_plain_line_ends(document.parsed.text());
        let Some(field) = field.field() else { return };
        let before = field.value();
        if before == *text {
            return;
        }
        field.set_value(&text);
        // After an undo in the textarea, the caret moves to the change. Without focus, leave the caret alone.
        if field.matches(":focus") == Ok(true) {
            let caret = end_of_change(&before, &text);
            let _ = field.set_selection_range(caret, caret);
        }
    });
}

/// The textarea's default value is the lesson's text. The page's script compares the two to find the reader's
/// own version even if everything else has failed.
fn textarea(original: &Rc<str>, document: &Document, field: &TextField, context: &Context) -> Html {
    // Text that an input method is still composing counts like any other.
    let oninput = {
        let (context, field) = (context.clone(), field.clone());
        Callback::from(move |_: InputEvent| {
            if let Some(field) = field.field() {
                context.tell(Action::Type(field.value()));
            }
            field.look();
        })
    };
    let looks = field.clone();
    let onkeyup = Callback::from(move |_: KeyboardEvent| looks.look());
    let looks = field.clone();
    let onclick = Callback::from(move |_: MouseEvent| looks.look());
    let looks = field.clone();
    let onfocus = Callback::from(move |_: FocusEvent| looks.look());
    let diagnostics = &document.diagnostics;
    let is_wrong = diagnostics.iter().any(|it| it.severity == Severity::Error);
    let described = (!diagnostics.is_empty()).then(|| id(context, "problems"));
    html! {
        <textarea class="fl-text" ref={field.field.clone()} id={id(context, "text")} rows="1" cols="1" wrap="off"
            defaultvalue={original.clone()} aria-describedby={described} aria-invalid={is_wrong.then_some("true")} spellcheck="false"
            autocapitalize="off" autocomplete="off" autocorrect="off" {oninput} {onkeyup} {onclick}
            {onfocus} />
    }
}
