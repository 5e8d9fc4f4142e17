//! The text of an exercise's timeline, for readers who want to see or type it.

use super::state::{Act, Exercise};
use crate::{
    islands::quiz::{question_props::QuestionProps, words::Word},
    ui::{share, words::words},
};
use fencelab_lesson::Hint;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

/// Folded, unless the page asks for it or there's no other way to solve the exercise.
pub fn view(
    props: &QuestionProps,
    exercise: &Exercise,
    act: &Callback<Act>,
    needs_hint: bool,
) -> Html {
    let (item, name) = (props.item(), words(props.data.lang).text);
    let oninput = act.reform(|event: InputEvent| {
        Act::Type(event.target_unchecked_into::<HtmlTextAreaElement>().value())
    });
    let rows = (item.timeline.lines().count() + 2).to_string();
    html! {
        <details class="fl-typed" open={props.data.shows_text || item.controls.is_empty()}>
            <summary>{ props.say(Word::AsText) }</summary>
            <pre translate="no">{ item.timeline.trim_end() }</pre>
            if !props.data.still {
                // The page's script compares value and default value to find the reader's own text.
                <textarea aria-label={name} aria-invalid={(!exercise.parsed.is_readable()).then_some("true")} {rows}
                    wrap="off" spellcheck="false" autocapitalize="off" translate="no"
                    defaultvalue={item.timeline.clone()} value={exercise.text().to_owned()} {oninput} />
                { share::link_to(exercise.text(), words(props.data.lang).link) }
            }
            <div>{ needs_hint.then(|| hint(props)) }</div>
        </details>
    }
}

/// Where the solution differs.
fn hint(props: &QuestionProps) -> Html {
    let Hint { line, part } = props.item().hint();
    let label = if part.is_empty() { Word::HintNew } else { Word::Hint };
    let (before, after) = line.split_once(&part).unwrap_or((&line, ""));
    html! {
        <p class="fl-keep">
            { props.say(label) }{ " " }
            <code translate="no">{ before }<mark>{ &part }</mark>{ after }</code>
        </p>
    }
}
