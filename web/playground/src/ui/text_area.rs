//! A plain text area for a timeline, with the text's mistakes and their repairs.

use super::{list::each, spans::with_code};
use fencelab::wording::Lang;
use fencelab_diagram::{controls::TextMistake, words::words};
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

/// A longer text scrolls, so that the picture stays near.
const ROWS_MAX: usize = 14;

/// `on_input` gets the whole text after each change.
pub fn text_area(
    text: &str,
    mistakes: Vec<TextMistake>,
    lang: Lang,
    on_input: &Callback<String>,
) -> Html {
    let area = NodeRef::default();
    let is_broken = mistakes.iter().any(|mistake| !mistake.is_warning);
    let items = mistakes.into_iter().map(|mistake| mistake_item(text, mistake, &area, on_input));

    let rows = (text.lines().count() + 1).min(ROWS_MAX);
    let oninput = on_input
        .reform(|event: InputEvent| event.target_unchecked_into::<HtmlTextAreaElement>().value());
    html! {
        <div class="fl-text-editor">
            <textarea ref={area.clone()} value={text.to_owned()} rows={rows.to_string()} {oninput}
                aria-label={words(lang).text_name} aria-invalid={is_broken.to_string()}
                wrap="off" spellcheck="false" autocapitalize="off" autocorrect="off" translate="no" />
            <div role="status">
                <p hidden={!is_broken}>{ words(lang).picture_is_old }</p>
                <ul>{ each(items) }</ul>
            </div>
        </div>
    }
}

fn mistake_item(
    text: &str,
    mistake: TextMistake,
    area: &NodeRef,
    on_input: &Callback<String>,
) -> Html {
    let repair = mistake.repair.map(|(label, edit)| {
        let text = text.to_owned();
        let area = area.clone();
        let onclick = on_input.reform(move |_: MouseEvent| {
            // The button is about to go, and would take the focus with it.
            if let Some(area) = area.cast::<HtmlTextAreaElement>() {
                // This fails only for an element that can't have the focus.
                let _ = area.focus();
            }
            edit.apply(&text)
        });
        html! { <button type="button" {onclick}>{ with_code(&label) }</button> }
    });
    html! {
        <li class={classes!("fl-mistake", mistake.is_warning.then_some("fl-warning"))}>
            <p><strong>{ with_code(&mistake.message) }</strong></p>
            <p>{ with_code(&mistake.help) }</p>
            { repair }
        </li>
    }
}
