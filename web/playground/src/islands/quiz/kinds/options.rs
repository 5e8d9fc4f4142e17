//! The options to choose from. Once one is checked, it says whether it's right, and the style sheet hides the others.

use super::{choose, claim, props::QuestionProps};
use crate::ui::list::each;
use fencelab_lesson::question::{Answer, Choice, Kind, Question};
use yew::prelude::*;

pub fn view(
    props: &QuestionProps,
    answer: &Answer,
    is_checked: bool,
    is_disabled: bool,
    pick: &Callback<Answer>,
) -> Html {
    let question = props.question();
    let options = question.choices().into_iter().map(|choice| {
        let own = Answer::Chosen(choice.id.clone());
        let is_picked = *answer == own;
        html! {
            <label key={choice.id.clone()} class={classes!("fl-choice", is_picked.then_some("fl-on"))}>
                <input type="radio" name={format!("{}-{}", props.quiz.name, question.id)}
                    value={choice.id.clone()} checked={is_picked} onchange={pick.reform(move |_| own.clone())} />
                <span class="fl-mark-of-choice">
                    if is_picked && is_checked { <strong>{ mark(props, choice) }</strong>{ props.words().you_said } }
                </span>
                <span class="fl-choice-text">{ text(props, choice) }</span>
                if let Kind::Choose(choose) = &question.kind { { choose::facts_of_option(choose, choice) } }
            </label>
        }
    });
    let label = match question.kind {
        Kind::Claim(_) => claim::says_id(props),
        _ => props.stem_id(),
    };
    html! {
        <>
            // The style sheet shows this where an instructor has chosen it.
            if question.has_one_try() { <p class="fl-first-counts">{ props.words().first_counts }</p> } else { <span /> }
            <fieldset class="fl-choices" aria-labelledby={label} disabled={is_disabled}>{ each(options) }</fieldset>
        </>
    }
}

/// An option's text. In a claim, its yes or no comes first.
pub fn text(props: &QuestionProps, choice: &Choice<String>) -> Html {
    match &props.question().kind {
        Kind::Claim(own) => {
            html! { <>{ claim::verdict(props, own, choice) }{ props.text(&choice.text) }</> }
        }
        _ => props.text(&choice.text),
    }
}

/// "Right" or "not quite".
pub fn mark(props: &QuestionProps, choice: &Choice<String>) -> &'static str {
    match &props.question().kind {
        _ if props.question().is_right(choice) => props.words().right,
        Kind::Claim(claim) if claim.has_right_verdict(choice) => props.words().wrong_reason,
        _ => props.words().wrong,
    }
}

/// What the style sheet calls a checked answer.
pub fn result(question: &Question<String>, answer: &Answer) -> &'static str {
    match question.chosen(answer) {
        Some(choice) if question.is_right(choice) => "right",
        Some(_) => "wrong",
        None => "nothing",
    }
}
