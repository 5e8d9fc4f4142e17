//! The field for the script, its keys, and the buttons and hints beside it.

use super::{Parts, state::Act, verdict::Verdict, words};
use crate::ui::{
    list::each,
    listing,
    share::{set, tell},
    spans::with_code,
};
use js_sys::Object;
use std::{cmp::Ordering, rc::Rc};
use wasm_bindgen::{JsValue, closure::Closure};
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

/// A copy of the lines lies under the field. It numbers them, and sets the field's height.
pub fn view(Parts { state, data, lang, act, field, .. }: &Parts) -> Html {
    let verdict = state.verdict.as_ref().filter(|_| !state.is_outdated);
    let remarks = verdict.into_iter().flat_map(|verdict| &verdict.remarks);
    let faulty: Vec<_> = remarks.filter_map(|remark| remark.line).collect();
    let lines = state.script.split('\n').enumerate().map(|(number, text)| {
        html! { <li class={faulty.contains(&number).then_some("fl-removed")}>{ text }</li> }
    });
    let oninput = act.reform(|event: InputEvent| {
        Act::Edit(event.target_unchecked_into::<HtmlTextAreaElement>().value())
    });
    let field = if data.still {
        html! { <span /> }
    } else {
        html! {
            <textarea ref={(*field).clone()} {oninput} aria-label={words::script_field(*lang)} rows="1" dir="ltr"
                spellcheck="false" autocapitalize="off" autocorrect="off" autocomplete="off" />
        }
    };
    // The arrow keys move within the row, so that Tab needn't pass each key.
    let keys = |texts: &[String], is_first_row: bool| {
        let keys = texts.iter().enumerate().map(|(place, text)| {
            let tabindex = if is_first_row && place == 0 { "0" } else { "-1" };
            html! { <button type="button" {tabindex} disabled={data.still}>{ text }</button> }
        });
        html! { <div>{ each(keys) }</div> }
    };
    html! {
        <div class="fl-sql-editor" translate="no">
            <div class="fl-sql-field"><ol aria-hidden={(!data.still).then_some("true")}>{ each(lines) }</ol>{ field }</div>
            <div class="fl-sql-keys" role="toolbar" aria-label={words::insert_keys(*lang)}>
                { keys(&data.challenge.names, true) }{ keys(&data.challenge.keywords, false) }
            </div>
        </div>
    }
}

/// Sets the field's text only if it differs, since that moves the caret and interrupts an input method.
pub fn fill(field: &NodeRef, script: &str) {
    if let Some(field) = field.cast::<HtmlTextAreaElement>()
        && field.value() != script
    {
        field.set_value(script);
    }
}

pub fn buttons(parts: &Parts) -> Html {
    let Parts { state, data, lang, .. } = *parts;
    let check = if state.is_checking {
        parts.button("stop", words::stop(lang), Act::Stop)
    } else {
        parts.button_with("check", words::try_every_order(lang), ask(parts))
    };
    let hint = match state.hints.cmp(&data.challenge.hints.len()) {
        Ordering::Less => words::hint(lang),
        Ordering::Equal => words::show_solution(lang),
        Ordering::Greater => words::hide_hints(lang),
    };
    html! { <>{ check }{ parts.button("hint", hint, Act::Hint) }</> }
}

/// Has the page check the script.
fn ask(Parts { state, act, root, .. }: &Parts) -> Callback<MouseEvent> {
    let script = state.script.clone();
    let act = act.clone();
    let root = (*root).clone();
    Callback::from(move |_| {
        act.emit(Act::Check);
        let act = act.clone();
        let hear = Closure::once_into_js(move |verdict: JsValue| {
            act.emit(Verdict::read(&verdict).map_or(Act::Stop, |read| Act::Hear(Rc::new(read))));
        });
        let detail = Object::new();
        set(&detail, "script", script.as_str().into());
        set(&detail, "hear", hear);
        tell(&root, "fencelab-challenge-check", &detail);
    })
}

/// From the idea to one solution.
pub fn hints(Parts { state, data, .. }: &Parts) -> Html {
    let challenge = &data.challenge;
    let hints = challenge.hints.iter().map(|hint| with_code(hint));
    let solution =
        challenge.fixes.iter().take(1).map(|fix| listing::whole(&fix.script, &data.colours));
    let shown = hints.chain(solution).take(state.hints).map(|hint| html! { <li>{ hint }</li> });
    html! { <ol class="fl-sql-hints" aria-live="polite">{ each(shown) }</ol> }
}
