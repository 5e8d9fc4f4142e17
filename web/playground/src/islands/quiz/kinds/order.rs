//! Questions that ask you to put steps in order. Every order that works counts.

use super::{
    checking::{AnswerState, CheckedParts},
    props::QuestionProps,
    stage::{Editable, goals, use_stage},
};
use crate::ui::{list::each, spans::with_code, translatable::translatable};
use fencelab::time::Ms;
use fencelab_diagram::story::Story;
use fencelab_lesson::question::{Answer, Order};
use yew::prelude::*;

pub fn parts(
    props: &QuestionProps,
    order: &Order<String>,
    state: &AnswerState,
    pick: &Callback<Answer>,
) -> CheckedParts {
    let places = match &state.answer {
        Answer::Ordered(places) => places.as_slice(),
        _ => &[],
    };
    let input = html! {
        <>
            // In place of the note on first answers, since an order is solved by trying.
            <span />
            <fieldset class="fl-choices" aria-labelledby={props.stem_id()} disabled={props.quiz.is_still || state.is_checked}>
                <p class="fl-keep">{ props.words().put_in_order }</p>
                <ul class="fl-order">{ steps(order, places, pick) }</ul>
            </fieldset>
        </>
    };
    let shown = || {
        html! {
            <Ordered question={props.clone()} text={order.shown_timeline(places)} is_right={order.is_right(places)} />
        }
    };
    CheckedParts {
        input,
        is_whole: places.len() == order.steps.len(),
        can_skip: false,
        said: state.is_checked.then(|| said(props, order, places)),
        shown: state.is_checked.then(shown),
    }
}

/// The steps as toggle buttons. Turning one on gives it the next number; turning it off renumbers those after it.
fn steps(order: &Order<String>, places: &[usize], pick: &Callback<Answer>) -> Html {
    each(order.steps.iter().enumerate().map(|(place, step)| {
        let number = places.iter().position(|chosen| *chosen == place);
        let mut toggled = places.to_vec();
        if let Some(number) = number {
            toggled.remove(number);
        } else {
            toggled.push(place);
        }
        let onclick = pick.reform(move |_| Answer::Ordered(toggled.clone()));
        let shown = number.map_or_else(|| "–".to_owned(), |number| (number + 1).to_string());
        html! {
            <li key={step.id.clone()}>
                <button type="button" class={classes!("fl-step", number.map(|_| "fl-on"))} {onclick}
                    value={step.id.clone()} aria-pressed={number.is_some().to_string()}>
                    <span class="fl-step-number">{ shown }</span>
                    <span>{ with_code(&step.text) }</span>
                </button>
            </li>
        }
    }))
}

/// Whether the order works and, if it doesn't, the author's hint.
fn said(props: &QuestionProps, order: &Order<String>, places: &[usize]) -> Html {
    let is_right = order.is_right(places);
    let class = if is_right { "fl-right" } else { "fl-wrong" };
    let mark = if is_right { props.words().right } else { props.words().wrong };
    let hint = if is_right { "" } else { &order.hint };
    html! {
        <div class={classes!("fl-feedback", class)} data-right={is_right.to_string()}>
            <p><strong>{ mark }</strong>{ " " }{ with_code(hint) }</p>
            { goals(&order.goals(places, props.quiz.lang)) }
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct OrderedProps {
    question: QuestionProps,
    text: String,
    is_right: bool,
}

/// The picture of the steps in the chosen order, and why it works.
#[component]
fn Ordered(OrderedProps { question: props, text, is_right }: &OrderedProps) -> Html {
    let story = Story::with_names(text, props.question().names());
    let stage = use_stage(&props.quiz, &story, Ms::ZERO, None);
    translatable(html! {
        <div class="fl-ordered" role="group" aria-label={props.words().your_order}>
            { stage }
            <p class={if *is_right { "fl-why" } else { "fl-hidden" }}>{ with_code(&props.question().explain) }</p>
            <Editable question={props.clone()} text={text.clone()} />
            <details class="fl-typed">
                <summary>{ props.words().as_text }</summary>
                <pre translate="no">{ text }</pre>
            </details>
        </div>
    })
}
