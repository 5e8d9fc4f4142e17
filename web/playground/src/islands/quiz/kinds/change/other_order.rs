//! Puts the order in which a repair fails into the exercise's picture.

use super::state::ExerciseState;
use crate::islands::quiz::kinds::props::QuestionProps;
use fencelab_diagram::story::Story;
use fencelab_lesson::judge::{Grade, Reason};
use std::rc::Rc;
use yew::prelude::*;

pub struct OtherOrder {
    /// The order that fails, while the picture shows it.
    pub shown: Option<Rc<Story>>,
    /// The buttons that switch between that order and the reader's own.
    pub switch: Option<Html>,
}

#[hook]
pub fn use_other_order(props: &QuestionProps, state: &ExerciseState, grade: &Grade) -> OtherOrder {
    let order = match grade.reason() {
        Some(Reason::AnotherOrder(_, order)) => Some(order.clone()),
        _ => None,
    };
    let story = use_memo(order, |order| {
        order.as_ref().map(|text| Rc::new(Story::with_names(text, &state.change.names)))
    });
    // The reader's choice, and the text that it was made for.
    let choice = use_state_eq(|| None::<(String, bool)>);
    let chosen = choice.as_ref().filter(|(text, _)| text == state.text());
    // A slider has to stay under the reader's finger.
    let is_shown = chosen.map_or(state.handle().is_none(), |(_, is_shown)| *is_shown);

    let button = |label: &'static str, shows_other: bool| {
        let choice = choice.setter();
        let text = state.text().to_owned();
        let onclick = move |_| choice.set(Some((text.clone(), shows_other)));
        html! { <button type="button" aria-pressed={(is_shown == shows_other).to_string()} {onclick}>{ label }</button> }
    };
    let words = props.words();
    let switch = story.is_some().then(|| {
        html! { <div class="fl-orders"><span>{ words.picture_shows }</span>{ button(words.failing_order, true) }{ button(words.own_order, false) }</div> }
    });
    OtherOrder { shown: (*story).clone().filter(|_| is_shown), switch }
}
