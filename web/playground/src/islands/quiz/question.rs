//! One question: its text, the answer, the feedback, and the buttons to check and retry.

use super::{
    answer::{Answer, announce},
    cards,
    change::Change,
    choose, claim,
    data::QuizPurpose,
    feedback, order,
    question_props::QuestionProps,
    setting, shown,
    words::Word,
};
use crate::ui::{note::note, spans::with_code, words::words};
use fencelab_lesson::{ItemView, Kind};
use yew::prelude::*;

/// The whole question.
pub fn question(props: &QuestionProps, answer: &UseStateHandle<Answer>) -> Html {
    let item = props.item();
    let to_answer = match item.kind {
        Kind::Break | Kind::Fix | Kind::Place => html! {
            <>
                <Change ..props.clone() />
                <div class="fl-to-next">{ next_button(props, "") }</div>
            </>
        },
        _ => to_check(props, answer),
    };
    form(props, answer, to_answer)
}

/// A question's title, text and facts, above the means to answer it.
pub fn form(props: &QuestionProps, answer: &Answer, to_answer: Html) -> Html {
    let item = props.item();
    let heading = if matches!(props.data.purpose, QuizPurpose::Lesson) { "h3" } else { "h2" };
    // A sandboxed frame without `allow-forms` blocks the submit event, so a button's click checks the answer.
    let onsubmit = Callback::from(|event: SubmitEvent| event.prevent_default());
    let is_guessed = item.kind == Kind::Predict && answer.checked;
    html! {
        <form class={classes!("fl-question", (!props.is_current).then_some("fl-other-question"))} {onsubmit}
            data-guessed={is_guessed.then_some("")} data-chosen={result_of_choice(item, answer)}
            data-item={item.id.clone()} data-kind={item.kind.as_text()}>
            <@{heading} class="fl-title">{ props.title() }</@>
            <p class="fl-stem" id={props.stem_id()}>{ with_code(&item.stem) }</p>
            <div class="fl-facts">{ facts(props, answer) }</div>
            { to_answer }
        </form>
    }
}

/// For the style sheet, once a question with choices is answered.
pub fn result_of_choice(item: &ItemView, answer: &Answer) -> Option<&'static str> {
    if !answer.checked || item.choices.is_empty() {
        return None;
    }
    Some(match answer.chosen(item) {
        Some(choice) if item.is_right(choice) => "right",
        Some(_) => "wrong",
        None => "nothing",
    })
}

/// The parts of a question whose answer is checked with a button.
fn to_check(props: &QuestionProps, answer: &UseStateHandle<Answer>) -> Html {
    let set = {
        let (answer, props, fresh) = (answer.clone(), props.clone(), props.data.is_review());
        Callback::from(move |mut next: Answer| {
            if !fresh && (next.checked || answer.checked) {
                next.save(&props.data.lesson, &props.item);
            }
            answer.set(next);
        })
    };
    let check = {
        let (props, now, set) = (props.clone(), (**answer).clone(), set.clone());
        Callback::from(move |is_guess| {
            let mut answer = Answer { checked: true, is_guess, ..now.clone() };
            let is_right = answer.is_right(props.item());
            let chosen = answer.chosen(props.item());
            let option = chosen.map(|choice| choice.id.as_str());
            answer.lost = !cards::answered(&props, option, is_right, answer.is_lucky());
            set.emit(answer);
            // When the page hears of it, it's saved.
            announce(&props, is_right, is_guess, chosen);
        })
    };
    let choices = match props.item().kind {
        Kind::Order => order::view(props, answer, &set),
        _ => choose::choices(props, answer, &set),
    };
    html! {
        <>
            <div class="fl-answer-part">{ first_counts(props) }{ choices }</div>
            <div class="fl-feedback-part" role="status">{ said(props, answer) }</div>
            { note(if answer.lost { words(props.data.lang).not_saved } else { "" }) }
            <div class="fl-refutation-part">{ shown(props, answer) }</div>
            <div class="fl-buttons">{ buttons(props, answer, &set, &check) }</div>
        </>
    }
}

/// What the question is about. An exercise shows that by itself.
fn facts(props: &QuestionProps, answer: &Answer) -> Html {
    let item = props.item();
    if let Some(claim) = &item.claim {
        claim::view(claim, &props.stem_id(), props.data.lang)
    } else if item.choices.is_empty() || item.is_concept() || item.hides_picture {
        html! { <span /> }
    } else {
        setting::view(props, answer)
    }
}

/// The style sheet shows this where an instructor has chosen it.
pub fn first_counts(props: &QuestionProps) -> Html {
    if props.item().is_chosen() {
        html! { <p class="fl-first-counts">{ props.say(Word::FirstCounts) }</p> }
    } else {
        html! { <span /> }
    }
}

fn buttons(
    props: &QuestionProps,
    answer: &Answer,
    set: &Callback<Answer>,
    check: &Callback<bool>,
) -> Html {
    if answer.checked {
        let retry = single_click(set.reform(|()| Answer { is_retry: true, ..Answer::default() }));
        return html! {
            <div>
                <button type="button" name="again" onclick={retry}>{ props.say(Word::Again) }</button>
                { next_button(props, "fl-main") }
            </div>
        };
    }

    let kind = props.item().kind;
    let is_open = !answer.is_whole(props.item());
    let oncheck = check.reform(|event: MouseEvent| {
        event.prevent_default();
        false
    });
    let other = if kind == Kind::Predict {
        let onclick = set.reform(|_| Answer { checked: true, ..Answer::default() });
        html! { <button type="button" class="fl-skip" disabled={props.data.still} {onclick}>{ props.say(Word::Skip) }</button> }
    } else if is_open && kind != Kind::Order {
        let onclick = single_click(check.reform(|()| false));
        html! { <button type="button" class="fl-skip" disabled={props.data.still} {onclick}>{ props.say(Word::DontKnow) }</button> }
    } else {
        html! { <button type="button" class="fl-guess" disabled={is_open} onclick={check.reform(|_| true)}>{ props.say(Word::Guess) }</button> }
    };
    let label = if kind == Kind::Predict { Word::RunIt } else { Word::Check };
    html! {
        <>
            <button type="submit" class="fl-main" disabled={is_open} onclick={oncheck}>{ props.say(label) }</button>
            { other }
        </>
    }
}

fn next_button(props: &QuestionProps, class: &'static str) -> Option<Html> {
    let next = props.place + 1;
    let onclick = single_click(props.show.reform(move |()| next));
    let is_last = next == props.data.items.len();
    let label = if is_last { Word::SeeResult } else { Word::Next };
    (!is_last || props.data.is_review()).then(|| {
        html! { <button type="button" name="next" {class} disabled={props.data.still} {onclick}>{ props.say(label) }</button> }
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

fn said(props: &QuestionProps, answer: &Answer) -> Html {
    if !answer.checked {
        return html! { <span /> };
    }
    match props.item().kind {
        Kind::Order => order::said(props, answer),
        _ => feedback::reason(props, answer),
    }
}

fn shown(props: &QuestionProps, answer: &Answer) -> Html {
    match props.item().kind {
        // Without JavaScript, the outcome is in a collapsible section.
        Kind::Predict if props.data.still => html! {
            <details class="fl-outcome">
                <summary>{ props.say(Word::RunIt) }</summary>
                { feedback::solution(props) }
                { shown::timeline(props, &props.item().id, &props.item().timeline, None) }
            </details>
        },
        _ if !answer.checked => html! { <span /> },
        Kind::Order => order::shown(props, answer),
        _ => feedback::picture_and_link(props, answer),
    }
}
