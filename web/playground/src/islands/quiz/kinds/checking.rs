//! An answer that is checked with a button, and can then be tried again.

use super::{host::Graded, props::QuestionProps};
use crate::ui::{credits::credit_note, note::note, words::words};
use fencelab_lesson::question::Answer;
use yew::prelude::*;

/// An answer, and how far it has come.
#[derive(Clone, PartialEq, Default)]
pub struct AnswerState {
    pub answer: Answer,
    pub is_checked: bool,
    /// Whether it's from an earlier visit.
    pub is_stored: bool,
    /// Whether the reader has seen the feedback on an earlier answer.
    is_retry: bool,
    /// Whether saving it has failed.
    is_lost: bool,
}

impl AnswerState {
    fn stored(props: &QuestionProps) -> Self {
        let Some(answer) = props.quiz.host.stored_answer(props.question()) else {
            return Self::default();
        };
        Self { answer, is_checked: true, is_stored: true, ..Self::default() }
    }
}

/// Starts with the stored answer. A question that the reader hasn't touched here takes an answer from another tab.
#[hook]
pub fn use_answer(props: &QuestionProps) -> UseStateHandle<AnswerState> {
    let state = use_state_eq(|| AnswerState::stored(props));
    let followed = state.clone();
    let props = props.clone();
    use_effect_with(props.credit, move |_| {
        if *followed == AnswerState::default() {
            followed.set(AnswerState::stored(&props));
        }
    });
    state
}

/// What a kind of question puts around the buttons.
pub struct CheckedParts {
    /// The means to answer.
    pub input: Html,
    /// Whether the answer can be checked.
    pub is_whole: bool,
    /// Whether "I don't know" is offered until then.
    pub can_skip: bool,
    /// The feedback, which is read out.
    pub said: Option<Html>,
    /// What follows that.
    pub shown: Option<Html>,
}

/// Changes an answer that isn't checked yet.
pub fn pick(state: &UseStateHandle<AnswerState>) -> Callback<Answer> {
    let state = state.clone();
    Callback::from(move |answer| state.set(AnswerState { answer, ..(*state).clone() }))
}

pub fn view(
    props: &QuestionProps,
    state: &UseStateHandle<AnswerState>,
    parts: CheckedParts,
) -> Html {
    let buttons =
        if state.is_checked { buttons_after(props, state) } else { buttons(props, state, &parts) };
    let or_empty = |part: Option<Html>| part.unwrap_or_else(|| html! { <span /> });
    let is_right = state.is_checked.then(|| props.question().is_solved_by(&state.answer));
    html! {
        <>
            <div class="fl-answer-part">{ parts.input }</div>
            <div class="fl-feedback-part" role="status">
                { credit_note(props.credit, is_right, props.quiz.lang) }
                { or_empty(parts.said) }
            </div>
            { note(if state.is_lost { words(props.quiz.lang).not_saved } else { "" }) }
            <div class="fl-refutation-part">{ or_empty(parts.shown) }</div>
            <div class="fl-buttons">{ buttons }</div>
        </>
    }
}

fn buttons(
    props: &QuestionProps,
    state: &UseStateHandle<AnswerState>,
    parts: &CheckedParts,
) -> Html {
    let words = props.words();
    let is_still = props.quiz.is_still;
    let is_prediction = props.question().is_prediction();
    let check = check(props, state);
    let oncheck = check.reform(|event: MouseEvent| {
        event.prevent_default();
        false
    });

    let other = if !props.question().is_scored() {
        html! { <button type="button" class="fl-skip" disabled={is_still} onclick={skip(props, state)}>{ words.skip }</button> }
    } else if parts.can_skip && !parts.is_whole {
        let onclick = single_click(check.reform(|()| false));
        html! { <button type="button" class="fl-skip" disabled={is_still} {onclick}>{ words.dont_know }</button> }
    } else {
        html! { <button type="button" class="fl-guess" disabled={!parts.is_whole} onclick={check.reform(|_| true)}>{ words.guess }</button> }
    };
    let label = if is_prediction { words.run_it } else { words.check };
    html! {
        <>
            <button type="submit" class="fl-main" disabled={!parts.is_whole} onclick={oncheck}>{ label }</button>
            { other }
        </>
    }
}

/// The callback takes whether the reader is guessing.
fn check(props: &QuestionProps, state: &UseStateHandle<AnswerState>) -> Callback<bool> {
    let props = props.clone();
    let state = state.clone();
    Callback::from(move |is_guess| {
        let question = props.question();
        let mut graded = Graded::new(question, state.answer.clone(), is_guess);
        graded.is_lucky |= state.is_retry;
        let is_saved = props.quiz.host.save_answer(question, &state.answer, is_guess);
        let is_reported = props.quiz.host.report(question, &graded);
        let is_lost = !is_saved || !is_reported;
        state.set(AnswerState { is_checked: true, is_lost, ..(*state).clone() });
    })
}

/// A prediction that is skipped says nothing about the reader, so it isn't reported.
fn skip(props: &QuestionProps, state: &UseStateHandle<AnswerState>) -> Callback<MouseEvent> {
    let props = props.clone();
    let state = state.setter();
    Callback::from(move |_| {
        let is_lost = !props.quiz.host.save_answer(props.question(), &Answer::Nothing, false);
        state.set(AnswerState { is_checked: true, is_lost, ..AnswerState::default() });
    })
}

/// "Try again" leaves the stored answer until the next one replaces it, so a finished lesson stays finished.
fn buttons_after(props: &QuestionProps, state: &UseStateHandle<AnswerState>) -> Html {
    let state = state.setter();
    let retry = single_click(Callback::from(move |()| {
        state.set(AnswerState { is_retry: true, ..AnswerState::default() });
    }));
    html! {
        <div>
            <button type="button" name="again" onclick={retry}>{ props.words().again }</button>
            { next_button(props, "fl-main") }
        </div>
    }
}

pub fn next_button(props: &QuestionProps, class: &'static str) -> Option<Html> {
    let onclick = single_click(props.next.clone()?);
    Some(html! {
        <button type="button" name="next" {class} disabled={props.quiz.is_still} {onclick}>{ props.next_label() }</button>
    })
}

/// For a button that may appear where another one was: ignores the second click of a double click.
pub fn single_click(action: Callback<()>) -> Callback<MouseEvent> {
    Callback::from(move |event: MouseEvent| {
        if event.detail() < 2 {
            action.emit(());
        }
    })
}
