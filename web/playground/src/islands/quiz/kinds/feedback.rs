//! What follows a chosen option, in a question, a prediction or the review: its belief, one picture, and one link.

use super::{
    checking::AnswerState,
    choose::QuestionPicture,
    options,
    picture::{self, Picture},
    props::{QuestionProps, QuizContext},
    words::words,
};
use crate::ui::{list::each, spans::with_code};
use fencelab_lesson::{
    question::{Answer, Choice, Kind},
    review::{BeliefView, Section},
};
use yew::prelude::*;

/// Why the answer is right or wrong. A prediction is explained only after its picture.
pub(super) fn reason(props: &QuestionProps, answer: &Answer) -> Html {
    let question = props.question();
    let is_right = question.is_solved_by(answer);
    let is_prediction = question.is_prediction();
    let content = match question.chosen(answer) {
        _ if matches!(answer, Answer::Ticked(_)) => reason_of_ticks(props, answer),
        None if is_prediction => Html::default(),
        None => solution(props),
        Some(choice) => {
            let is_on_card = matches!(question.kind, Kind::Claim(_)) && !is_right;
            html! {
                <>
                    // The option shows this mark, but only this part is read out when it changes.
                    <p class="fl-said">{ options::mark(props, choice) }</p>
                    { named_belief(props, choice) }
                    if !is_on_card { { paragraph(props, reason_of(props, choice)) } }
                    if is_right && !is_prediction { { paragraph(props, &question.explain) } }
                </>
            }
        }
    };
    let has_mark = question.is_scored();
    html! { <div class="fl-feedback" data-right={has_mark.then(|| is_right.to_string())}>{ content }</div> }
}

/// Whether all boxes are right, and the feedback on the wrong ticks or, if there are none, on the right ones.
fn reason_of_ticks(props: &QuestionProps, answer: &Answer) -> Html {
    let question = props.question();
    let is_right = question.is_solved_by(answer);
    let is_missing = question.right_choices().iter().any(|choice| !answer.picks(&choice.id));
    let mut explained = question.picked(answer);
    if question.wrong_choice(answer).is_some() {
        explained.retain(|choice| !question.is_right(choice));
    }

    let words = props.words();
    let reasons = explained.into_iter().map(|choice| {
        html! { <div>{ named_belief(props, choice) }{ paragraph(props, reason_of(props, choice)) }</div> }
    });
    html! {
        <>
            <p class="fl-mark-of-ticks">
                <strong>{ if is_right { words.right } else { words.wrong } }</strong>
                if is_missing { { " " }{ words.tick_missing } }
            </p>
            { each(reasons) }
            if is_right && !question.is_prediction() { { paragraph(props, &question.explain) } }
        </>
    }
}

fn named_belief(props: &QuestionProps, choice: &Choice<String>) -> Option<Html> {
    let BeliefView { belief, .. } = props.belief_of(choice)?;
    Some(html! {
        <p class="fl-named-belief">
            { props.words().points_to }<strong>{ with_code(&format!("“{belief}”")) }</strong>
        </p>
    })
}

/// An option's feedback, or else the answer to its belief.
fn reason_of<'a>(props: &'a QuestionProps, choice: &'a Choice<String>) -> &'a str {
    match props.belief_of(choice) {
        Some(belief) if choice.feedback.is_empty() => &belief.answer,
        _ => &choice.feedback,
    }
}

pub(super) fn below_reason(props: &QuestionProps, state: &AnswerState) -> Option<Html> {
    // Without JavaScript, the outcome of a prediction that has no score is folded away.
    if props.quiz.is_still && !props.question().is_scored() {
        return Some(html! {
            <details class="fl-outcome">
                <summary>{ props.words().run_it }</summary>
                { solution(props) }
                { picture(props, &state.answer, true) }
            </details>
        });
    }
    state.is_checked.then(|| picture_and_link(props, &state.answer, state.is_stored))
}

/// The right options.
pub(super) fn key(props: &QuestionProps) -> Option<Html> {
    let keys = props.question().right_choices();
    let start = if keys.len() > 1 { props.words().come_out } else { props.words().comes_out };
    (!keys.is_empty()).then(|| html! { <p>{ start }{ options::quoted(props, &keys) }</p> })
}

/// One explanation of an answer: why it's wrong, or else why the right one is right.
pub(super) fn explanation<'a>(props: &'a QuestionProps, answer: &Answer) -> &'a str {
    let question = props.question();
    let reason = question.wrong_choice(answer).map(|choice| reason_of(props, choice));
    reason.filter(|text| !text.is_empty()).unwrap_or(&question.explain)
}

/// The right answer, and why.
pub fn solution(props: &QuestionProps) -> Html {
    let question = props.question();
    html! {
        <div class="fl-solution">
            { key(props) }
            { paragraph(props, &question.explain) }
        </div>
    }
}

/// `is_stored` as in [`picture`].
fn picture_and_link(props: &QuestionProps, answer: &Answer, is_stored: bool) -> Html {
    let question = props.question();
    html! {
        <>
            <div class="fl-alive">{ picture(props, answer, is_stored) }</div>
            <div class="fl-after-picture">
                if question.is_prediction() {
                    <div data-right={question.is_solved_by(answer).to_string()}>{ solution(props) }</div>
                }
                { link(props, answer) }
            </div>
        </>
    }
}

pub(super) fn paragraph(props: &QuestionProps, text: &str) -> Option<Html> {
    (!text.is_empty()).then(|| html! { <p>{ props.text(text) }</p> })
}

/// That of a prediction plays on from the question's picture, unless the answer `is_stored` from an earlier visit.
fn picture(props: &QuestionProps, answer: &Answer, is_stored: bool) -> Option<Html> {
    let question = props.question();
    if let Kind::Choose(choose) = &question.kind
        && question.is_prediction()
    {
        let deciding = (!is_stored).then(|| QuestionPicture::of(choose).deciding);
        return Some(picture::timeline(props, &question.id, choose.timeline.as_ref()?, deciding));
    }
    Picture::of(props, answer)?.view(props)
}

/// Leads to the section about the answer's belief, or else about the question's topic.
pub fn link(props: &QuestionProps, answer: &Answer) -> Option<Html> {
    let question = props.question();
    let stated = question.chosen(answer).and_then(|choice| props.belief_of(choice));
    let belief = stated.or_else(|| props.quiz.host.belief(&question.misconception))?;
    read_why(&props.quiz, belief.section.as_ref()?)
}

pub fn read_why(quiz: &QuizContext, section: &Section) -> Option<Html> {
    let href = quiz.host.address(&section.address)?;
    Some(html! {
        <p class="fl-read-why">{ words(quiz.lang).read_why }<a {href}>{ with_code(&section.title) }</a></p>
    })
}
