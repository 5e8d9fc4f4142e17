//! The text area of an `editable` element, with the text's mistakes and their repairs.

use super::{FigureContext, state::Action};
use crate::ui::{list::each, spans::with_code};
use fencelab_diagram::{controls::TextMistake, words::words};
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

/// A longer text scrolls, so that the picture stays near.
const ROWS_MAX: usize = 14;

pub(super) fn view(view: &FigureContext) -> Option<Html> {
    let find_mistakes = view.props.find_mistakes.as_ref().filter(|_| view.state.is_editor_open)?;
    let text = view.state.text();
    let area = NodeRef::default();
    let mistakes = find_mistakes.emit(text.to_owned());
    let items = mistakes.into_iter().map(|mistake| mistake_item(view, mistake, &area));

    let rows = (text.lines().count() + 1).min(ROWS_MAX);
    let is_broken = view.state.broken_text.is_some();
    let oninput = view.dispatch.reform(|event: InputEvent| {
        Action::Type(event.target_unchecked_into::<HtmlTextAreaElement>().value())
    });
    Some(html! {
        <div class="fl-text-editor">
            <textarea ref={area.clone()} value={text.to_owned()} rows={rows.to_string()} {oninput}
                aria-label={words(view.props.lang).text_name} aria-invalid={is_broken.to_string()}
                wrap="off" spellcheck="false" autocapitalize="off" autocorrect="off" translate="no" />
            <div role="status">
                <p hidden={!is_broken}>{ words(view.props.lang).picture_is_old }</p>
                <ul>{ each(items) }</ul>
            </div>
        </div>
    })
}

fn mistake_item(view: &FigureContext, mistake: TextMistake, area: &NodeRef) -> Html {
    let repair = mistake.repair.map(|(label, edit)| {
        let text = view.state.text().to_owned();
        let area = area.clone();
        let onclick = view.dispatch.reform(move |_: MouseEvent| {
            // The button is about to go, and would take the focus with it.
            if let Some(area) = area.cast::<HtmlTextAreaElement>() {
                // This fails only for an element that can't have the focus.
                let _ = area.focus();
            }
            Action::Type(edit.apply(&text))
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
