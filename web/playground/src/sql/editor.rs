//! The field for a script.

use super::{SqlParts, check::CheckAct, highlight, replay::Replay, words};
use crate::ui::{list::each, listing};
use fencelab_lesson::Colours;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

/// A copy of the lines lies under the field. It has their colours and numbers, and sets the field's height.
pub fn view(parts: &SqlParts, id: Option<&'static str>) -> Html {
    let SqlParts { check, lang, is_still, .. } = *parts;
    let remarks = check.current_verdict().into_iter().flat_map(|verdict| &verdict.remarks);
    let faulty: Vec<_> = remarks.filter_map(|remark| remark.line).collect();
    let replay = Replay::of(check).filter(|_| !check.is_outdated);
    let lines = highlight::lines(&check.script);
    let lines = lines.iter().enumerate().map(|(number, (text, letters))| {
        let class = if faulty.contains(&number) {
            Some("fl-removed")
        } else {
            replay.is_some_and(|replay| replay.is_running(number)).then_some("fl-at")
        };
        let pieces = Colours::split(text, letters).unwrap_or_default();
        html! { <li {class}><code>{ listing::coloured(pieces) }</code></li> }
    });
    let oninput = parts.act.reform(|event: InputEvent| {
        CheckAct::Edit(event.target_unchecked_into::<HtmlTextAreaElement>().value())
    });
    let field = if is_still {
        html! { <span /> }
    } else {
        html! {
            <textarea {id} ref={parts.field.clone()} {oninput} aria-label={words::script_field(lang)} rows="1" dir="ltr"
                spellcheck="false" autocapitalize="off" autocorrect="off" autocomplete="off" />
        }
    };
    html! {
        <div class="fl-sql-field" translate="no">
            <ol aria-hidden={(!is_still).then_some("true")}>{ each(lines) }</ol>
            { field }
        </div>
    }
}

/// Sets the field's text only if it differs, since that moves the caret and interrupts an input method.
pub(super) fn fill(field: &NodeRef, script: &str) {
    if let Some(field) = field.cast::<HtmlTextAreaElement>()
        && field.value() != script
    {
        field.set_value(script);
    }
}

/// Selects a line, which counts from 0.
pub(super) fn select_line(field: &NodeRef, number: usize) {
    let Some(field) = field.cast::<HtmlTextAreaElement>() else { return };
    let script = field.value();
    let mut lengths = script.split('\n').map(utf16_length);
    let start = lengths.by_ref().take(number).map(|length| length + 1).sum();
    let end = start + lengths.next().unwrap_or(0);
    // Browsers scroll to a caret when its field gets the focus, but not to a selection. None of this fails for a text area.
    let _ = field.set_selection_range(start, start);
    let _ = field.focus();
    let _ = field.set_selection_range(start, end);
}

fn utf16_length(text: &str) -> u32 {
    u32::try_from(text.encode_utf16().count()).unwrap_or_default()
}
