//! A row of questions that give their feedback at once, with a bar to choose one.

use super::{
    answer::Answer, data::QuizData, question::question, question_props::QuestionProps, words,
};
use crate::ui::{list::each, translatable::translatable};
use std::rc::Rc;
use yew::prelude::*;

/// Questions that give their feedback at once, below their bar.
pub fn questions(data: &Rc<QuizData>, current: usize, show: &Callback<usize>) -> Html {
    let questions = data.items.iter().enumerate().map(|(place, item)| {
        html! {
            <Question key={place} data={data.clone()} item={item.clone()} {place}
                is_current={place == current} show={show.clone()} />
        }
    });
    html! { <>{ progress(data, current, show) }{ each(questions) }</> }
}

/// A bar with a button for each question. The page's script presses one when a link leads to its question.
fn progress(data: &QuizData, current: usize, show: &Callback<usize>) -> Html {
    let count = data.items.len();
    if count < 2 || current == count {
        return html! { <span /> };
    }
    let buttons = data.items.iter().enumerate().map(|(place, item)| {
        html! {
            <button type="button" value={item.id.clone()} disabled={data.still} onclick={show.reform(move |_| place)}
                aria-label={words::question_number(place + 1, count, data.lang)}
                aria-current={(place == current).then_some("step")} />
        }
    });
    html! { <div class="fl-progress">{ each(buttons) }</div> }
}

/// One question, with the state of its answer.
#[component]
fn Question(props: &QuestionProps) -> Html {
    let answer = use_state_eq(|| match props.data.still || props.data.is_review() {
        true => Answer::default(),
        false => Answer::load(&props.data.lesson, &props.item),
    });
    translatable(question(props, &answer))
}
