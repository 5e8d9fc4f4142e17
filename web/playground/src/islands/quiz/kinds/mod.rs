//! The view of a question, with a module for each kind. All that it needs of its page comes from a [`Host`].

pub mod card;
mod change;
mod checking;
mod choose;
mod claim;
pub mod feedback;
mod host;
pub mod options;
mod order;
mod picture;
mod props;
mod stage;
pub mod words;

pub use checking::single_click;
pub use choose::{question_svg, untold};
pub use host::{Draft, Graded, Host, Timeline};
pub use props::{QuestionProps, QuizContext};

use crate::ui::translatable::translatable;
use card::Card;
use change::Exercise;
use checking::{AnswerState, CheckedParts};
use fencelab_lesson::question::{Answer, Kind};
use std::rc::Rc;
use yew::prelude::*;

/// A question that gives its feedback at once.
#[component]
pub fn QuestionView(props: &QuestionProps) -> Html {
    let state = checking::use_answer(props);
    let pick = checking::pick(&state);
    let to_answer = match &props.question().kind {
        Kind::Choose(_) | Kind::Claim(_) => {
            let is_disabled = props.quiz.is_still || state.is_checked;
            let parts = CheckedParts {
                input: options::view(props, &state.answer, state.is_checked, is_disabled, &pick),
                is_whole: state.answer != Answer::Nothing,
                can_skip: true,
                said: state.is_checked.then(|| feedback::reason(props, &state.answer)),
                shown: below_reason(props, &state),
            };
            checking::view(props, &state, parts)
        }
        Kind::Order(order) => {
            checking::view(props, &state, order::parts(props, order, &state, &pick))
        }
        Kind::Change(change) => html! {
            <>
                <Exercise question={props.clone()} change={Rc::new(change.clone())} />
                <div class="fl-to-next">{ checking::next_button(props, "") }</div>
            </>
        },
    };
    translatable(form(props, &state.answer, state.is_checked, to_answer))
}

fn below_reason(props: &QuestionProps, state: &AnswerState) -> Option<Html> {
    if !matches!(props.question().kind, Kind::Claim(_)) {
        return feedback::below_reason(props, state);
    }
    let card = || html! { <Card question={props.clone()} answer={state.answer.clone()} /> };
    state.is_checked.then(card)
}

/// A question's title, text and facts, above the means to answer it.
pub fn form(props: &QuestionProps, answer: &Answer, is_checked: bool, to_answer: Html) -> Html {
    let question = props.question();
    let facts = match &question.kind {
        Kind::Choose(choose) => choose::facts(props, choose, answer),
        Kind::Claim(claim) => Some(claim::view(props, claim)),
        // An exercise shows by itself what it's about.
        Kind::Change(_) | Kind::Order(_) => None,
    };
    let result = (is_checked && question.has_options()).then(|| options::result(question, answer));
    // A sandboxed frame without `allow-forms` blocks the submit event, so a button's click checks the answer.
    let onsubmit = Callback::from(|event: SubmitEvent| event.prevent_default());
    html! {
        <form class={classes!("fl-question", (!props.is_current).then_some("fl-other-question"))} {onsubmit}
            data-guessed={(is_checked && question.is_prediction()).then_some("")} data-chosen={result}
            data-item={question.id.clone()} data-kind={question.published_kind()}
            data-unscored={(!question.is_scored()).then_some("")}>
            <@{props.quiz.heading} class="fl-title">{ words::title(&props.quiz.questions, props.place, props.quiz.lang) }</@>
            <p class="fl-stem" id={props.stem_id()}>{ props.text(&question.stem) }</p>
            <div class="fl-facts">{ facts.unwrap_or_else(|| html! { <span /> }) }</div>
            { to_answer }
        </form>
    }
}
