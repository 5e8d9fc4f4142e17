//! The text of an exercise's timeline, for readers who want to see or type it.

use super::state::{Act, ExerciseState};
use crate::{
    islands::quiz::kinds::props::QuestionProps,
    ui::{list::each, words::words},
};
use fencelab_lesson::question::Hint;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlTextAreaElement};
use yew::prelude::*;

/// Folded, unless the page asks for it or there's no other way to solve the exercise.
pub fn view(
    props: &QuestionProps,
    state: &ExerciseState,
    act: &Callback<Act>,
    needs_hint: bool,
    is_solved: bool,
) -> Html {
    let quiz = &props.quiz;
    let change = &state.change;
    let oninput = act.reform(|event: InputEvent| {
        Act::Type(event.target_unchecked_into::<HtmlTextAreaElement>().value())
    });
    let rows = (change.timeline.lines().count() + 2).to_string();
    html! {
        <details class="fl-typed" open={quiz.shows_text || (change.controls.is_empty() && !change.has_machines)}>
            <summary>{ props.words().as_text }</summary>
            <pre translate="no">{ change.timeline.trim_end() }</pre>
            if !quiz.is_still {
                // The page's script compares value and default value to find the reader's own text.
                <textarea aria-label={words(quiz.lang).text} aria-invalid={(!state.parsed.is_readable()).then_some("true")} {rows}
                    spellcheck="false" autocapitalize="off" translate="no"
                    defaultvalue={change.timeline.clone()} value={state.text().to_owned()} {oninput} />
                <div>{ (!is_solved && !change.has_machines).then(|| suggestions(props, state, act)).flatten() }</div>
                { quiz.host.link_button(state.text()) }
            }
            <div>{ (needs_hint && !change.has_machines).then(|| hint(props, change.hint())) }</div>
        </details>
    }
}

/// The statements and settings that fit the text, with a row for each meaning.
fn suggestions(props: &QuestionProps, state: &ExerciseState, act: &Callback<Act>) -> Option<Html> {
    let all = state.change.suggestions(&state.parsed, props.quiz.lang);
    let rows = all.chunk_by(|one, other| one.meaning == other.meaning).map(|row| {
        let buttons = row.iter().enumerate().map(|(place, suggestion)| {
            let text = suggestion.text.clone();
            let onclick = act.reform(move |event| {
                keep_focus(&event);
                Act::Type(text.clone())
            });
            html! { <button key={place} type="button" {onclick}><code translate="no">{ &suggestion.code }</code></button> }
        });
        html! { <li key={row[0].meaning}><span>{ row[0].meaning }</span>{ each(buttons) }</li> }
    });
    (!all.is_empty()).then(|| html! {
        <div class="fl-suggestions"><p>{ props.words().suggestions }</p><ul>{ each(rows) }</ul></div>
    })
}

/// A suggestion's button goes away once it's used, so a keyboard goes on in the text. A tap mustn't open a phone's keyboard.
fn keep_focus(click: &MouseEvent) {
    let text_area = || {
        let typed = click.target_unchecked_into::<Element>().closest(".fl-typed").ok()??;
        typed.query_selector("textarea").ok()?
    };
    if let Some(text_area) = text_area().filter(|_| click.detail() == 0) {
        let _ = text_area.unchecked_into::<HtmlTextAreaElement>().focus();
    }
}

/// Where the solution differs.
fn hint(props: &QuestionProps, Hint { line, part }: Hint) -> Html {
    let label = if part.is_empty() { props.words().hint_new } else { props.words().hint };
    let (before, after) = line.split_once(&part).unwrap_or((&line, ""));
    html! {
        <p class="fl-keep">
            { label }{ " " }
            <code translate="no">{ before }<mark>{ &part }</mark>{ after }</code>
        </p>
    }
}
