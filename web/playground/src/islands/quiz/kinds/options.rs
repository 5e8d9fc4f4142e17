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
    let has_boxes = question.has_several_answers();
    let options = question.choices().into_iter().map(|choice| {
        let is_picked = answer.picks(&choice.id);
        let is_marked = is_picked && is_checked;
        let next = if has_boxes { answer.toggled(&choice.id) } else { Answer::Chosen(choice.id.clone()) };
        html! {
            <label key={choice.id.clone()} class={classes!("fl-choice", is_picked.then_some("fl-on"))}
                data-keeps-place={choice.keeps_place.then_some("")}
                data-tick={(is_marked && has_boxes).then(|| right_or_wrong(question.is_right(choice)))}>
                <input type={if has_boxes { "checkbox" } else { "radio" }} name={format!("{}-{}", props.quiz.name, question.id)}
                    value={choice.id.clone()} checked={is_picked} onchange={pick.reform(move |_| next.clone())} />
                <span class="fl-mark-of-choice">
                    if is_marked && !has_boxes { <strong>{ mark(props, choice) }</strong>{ props.words().you_said } }
                    if is_marked && has_boxes { { mark_of_tick(props, choice) } }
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
            <fieldset class="fl-choices" aria-labelledby={label} disabled={is_disabled}>
                { has_boxes.then(|| html! { <legend>{ props.words().tick_all }</legend> }) }
                { each(options) }
            </fieldset>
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

fn mark_of_tick(props: &QuestionProps, choice: &Choice<String>) -> &'static str {
    if props.question().is_right(choice) {
        props.words().rightly_ticked
    } else {
        props.words().wrongly_ticked
    }
}

/// What the style sheet calls a checked answer.
pub fn result(question: &Question<String>, answer: &Answer) -> &'static str {
    if *answer == Answer::Nothing {
        "nothing"
    } else {
        right_or_wrong(question.is_solved_by(answer))
    }
}

fn right_or_wrong(is_right: bool) -> &'static str {
    if is_right { "right" } else { "wrong" }
}

/// Options in quotation marks, one after the other.
pub fn quoted(props: &QuestionProps, choices: &[&Choice<String>]) -> Html {
    each(choices.iter().enumerate().map(|(place, choice)| {
        html! { <>{ if place == 0 { "“" } else { " “" } }{ text(props, choice) }{ "”" }</> }
    }))
}
