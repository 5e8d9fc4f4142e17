//! Questions that ask you to put steps in order. Every order that works counts.

use super::{
    answer::Answer,
    change::{goals, stage::use_stage},
    question_props::QuestionProps,
    shown::Editable,
    words::Word,
};
use crate::ui::{list::each, spans::with_code, translatable::translatable};
use fencelab_diagram::story::Story;
use yew::prelude::*;

/// The steps as toggle buttons. Turning one on gives it the next number; turning it off renumbers those after it.
pub fn view(props: &QuestionProps, answer: &Answer, set: &Callback<Answer>) -> Html {
    let steps = &props.item().steps;
    let order = answer.order(props.item());
    let buttons = steps.iter().enumerate().map(|(place, step)| {
        let number = order.iter().position(|it| *it == place);
        let mut next = order.clone();
        match number {
            Some(number) => drop(next.remove(number)),
            None => next.push(place),
        }
        let ids: Vec<&str> = next.iter().map(|place| steps[*place].id.as_str()).collect();
        let (set, now) = (set.clone(), Answer { given: ids.join(" "), ..answer.clone() });
        let onclick = Callback::from(move |_: MouseEvent| set.emit(now.clone()));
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
    });
    html! {
        <fieldset class="fl-choices" aria-labelledby={props.stem_id()} disabled={props.data.still || answer.checked}>
            <p class="fl-keep">{ props.say(Word::PutInOrder) }</p>
            <ul class="fl-order">{ each(buttons) }</ul>
        </fieldset>
    }
}

/// Whether the order works and, if it doesn't, the author's hint.
pub fn said(props: &QuestionProps, answer: &Answer) -> Html {
    let item = props.item();
    let grade = item.grade(&item.shown_in_order(&answer.order(item)), props.data.lang);
    let right = grade.is_right();
    let hint = if right { "" } else { &item.hint };
    html! {
        <div class={classes!("fl-feedback", if right { "fl-right" } else { "fl-wrong" })} data-right={right.to_string()}>
            <p><strong>{ props.say(if right { Word::Right } else { Word::Wrong }) }</strong>{ " " }{ with_code(hint) }</p>
            { goals(&grade) }
        </div>
    }
}

/// The picture of the steps in the chosen order, and why it works.
pub fn shown(props: &QuestionProps, answer: &Answer) -> Html {
    let text = props.item().shown_in_order(&answer.order(props.item()));
    html! { <Ordered question={props.clone()} {text} /> }
}

#[derive(PartialEq, Properties)]
struct OrderedProps {
    question: QuestionProps,
    text: String,
}

#[component]
fn Ordered(OrderedProps { question, text }: &OrderedProps) -> Html {
    let story = Story::with_names(text, &question.item.names);
    let is_right = question.item.grade(text, question.data.lang).is_right();
    let stage = use_stage(question, &story, None);
    translatable(html! {
        <div class="fl-ordered" role="group" aria-label={question.say(Word::YourOrder).to_owned()}>
            { stage }
            <p class={if is_right { "fl-why" } else { "fl-hidden" }}>{ with_code(&question.item.explain) }</p>
            <Editable question={question.clone()} text={text.clone()} />
            <details class="fl-typed">
                <summary>{ question.say(Word::AsText) }</summary>
                <pre translate="no">{ text }</pre>
            </details>
        </div>
    })
}
