//! A self-test asks one question at a time. Feedback would teach the next answers, so it comes at the end.

mod findings;
mod state;

use super::{
    result::use_screen,
    site::{announce, quiz_context},
    words::words,
};
use crate::{
    islands::quiz::{
        data::{QuizData, QuizProps},
        kinds::{QuestionProps, QuizContext, form, options, single_click},
    },
    ui::{
        credits::CREDITS_CHANGED,
        hooks::{use_redraw_on, use_window_event},
        list::each,
        note::note,
        translatable::translatable,
        words as common_words,
    },
};
use fencelab_lesson::question::Answer;
use state::TestState;
use std::rc::Rc;
use yew::prelude::*;

#[component]
pub fn SelfTest(QuizProps { data }: &QuizProps) -> Html {
    let state = use_state_eq(|| TestState::load(data));
    let shown = state.shown();
    let quiz = use_memo(shown.question_ids.clone(), |_| {
        quiz_context(data, shown.questions(data).into_iter().cloned().collect())
    });
    let current = shown.current();
    let count = quiz.questions.len();
    let root = use_screen(current + usize::from(state.shows_first));
    let follow_other_tab = {
        let data = data.clone();
        let state = state.setter();
        Callback::from(move |event: Event| {
            if state::is_changed_by(&event, &data) {
                state.set(TestState::load(&data));
            }
        })
    };
    use_window_event("storage", follow_other_tab);
    use_redraw_on(CREDITS_CHANGED);

    let questions: Vec<_> = (0..count)
        .map(|place| QuestionProps::alone(quiz.clone(), place, place == current))
        .collect();

    let lang = data.lang;
    let is_finished = current == count;
    let is_guest = data.self_test.as_ref().is_some_and(|test| test.is_guest);
    // Both results have rows with the same keys, and an opened card belongs to only one of them.
    let result = is_finished.then(|| {
        html! { <key={usize::from(state.shows_first)}>{ findings::view(data, &questions, &state, is_guest) }</> }
    });
    let is_former = !data.unasked.is_empty() && shown.question_ids != state::ids_on_page(data);
    translatable(html! {
        <div class="fl fl-quiz fl-whole-page fl-self-test" lang={lang.as_tag()} ref={root}
            data-begun={(current > 0).then_some("")} data-former={is_former.then_some("")}>
            <progress max={count.to_string()} value={(current + 1).to_string()} hidden={is_finished} aria-hidden="true" />
            { each(questions.iter().map(|props| question(props, data, &state))) }
            <div class="fl-paper">if is_former { { paper(data) } }</div>
            <p class="fl-small-print" hidden={!is_guest}>{ words(lang).goes_to_host }</p>
            <div class="fl-quiz-result">{ result }</div>
            { note(if state.is_lost { common_words::words(lang).not_saved } else { "" }) }
            { foot(data, &state) }
        </div>
    })
}

/// Leads to another attempt, and between the current one and the first result.
fn foot(data: &Rc<QuizData>, state: &UseStateHandle<TestState>) -> Html {
    let retake = {
        let data = data.clone();
        let state = state.clone();
        Callback::from(move |()| state.set(state.restarted(&data)))
    };
    let switch = {
        let state = state.clone();
        Callback::from(move |()| {
            state.set(TestState { shows_first: !state.shows_first, ..(*state).clone() });
        })
    };

    let words = words(data.lang);
    let label = if state.shows_first { words.back_to_latest } else { words.see_first };
    let offers_retake = state.is_finished() && !state.shows_first;
    let offers_first = state.first.is_some();
    html! {
        <div class="fl-test-foot" hidden={!offers_retake && !offers_first}>
            <button type="button" name="retake" hidden={!offers_retake} onclick={single_click(retake)}>{ words.retake }</button>
            <button type="button" name="first" hidden={!offers_first} onclick={single_click(switch)}>{ label }</button>
        </div>
    }
}

/// Today's questions, for a reader whose attempt has others: the printed key is for these.
fn paper(data: &Rc<QuizData>) -> Html {
    let quiz = Rc::new(QuizContext {
        name: "paper".to_owned(),
        ..quiz_context(data, data.quiz.items.clone())
    });
    each((0..quiz.questions.len()).map(|place| {
        let props = QuestionProps::alone(quiz.clone(), place, false);
        let options = options::view(&props, &Answer::Nothing, false, false, &Callback::noop());
        form(
            &props,
            &Answer::Nothing,
            false,
            html! { <div class="fl-answer-part">{ options }</div> },
        )
    }))
}

fn question(props: &QuestionProps, data: &Rc<QuizData>, state: &UseStateHandle<TestState>) -> Html {
    let picked = if props.is_current { state.picked.clone() } else { Answer::Nothing };
    let pick = {
        let state = state.clone();
        Callback::from(move |picked| state.set(TestState { picked, ..(*state).clone() }))
    };
    let submit = {
        let place = props.place;
        let data = data.clone();
        let state = state.clone();
        Callback::from(move |answer| {
            let next = state.answered(place, answer, &data);
            if let Some(Some(graded)) = next.answers.get(place) {
                announce(&data.lesson, next.questions(&data)[place], graded);
            }
            state.set(next);
        })
    };
    let onskip = single_click(submit.reform(|()| Answer::Nothing));
    let given = picked.clone();
    let onnext = submit.reform(move |event: MouseEvent| {
        event.prevent_default();
        given.clone()
    });

    // The options are never disabled: the page's script keeps a tap from before the quiz is awake.
    let to_answer = html! {
        <>
            <div class="fl-answer-part">{ options::view(props, &picked, false, false, &pick) }</div>
            <div class="fl-test-buttons">
                <button type="submit" name="next" class="fl-main" disabled={picked == Answer::Nothing} onclick={onnext}>
                    { props.next_label() }
                </button>
                <button type="button" name="skip" disabled={data.still} onclick={onskip}>{ props.words().dont_know }</button>
            </div>
        </>
    };
    form(props, &picked, false, to_answer)
}
