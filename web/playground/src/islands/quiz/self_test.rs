//! A self-test asks one question at a time. Feedback would teach the next answers, so it comes at the end.

mod findings;
mod state;

use super::{
    answer::{Answer, announce},
    choose,
    data::{QuizProps, SelfTestData},
    question::{first_counts, form, single_click},
    question_props::QuestionProps,
    result::{use_screen, words::Word as ResultWord},
    words::Word,
};
use crate::ui::{
    hooks::use_window_event, list::each, note::note, translatable::translatable, words::words,
};
use state::TestState;
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct SelfTestProps {
    pub quiz: QuizProps,
    pub test: Rc<SelfTestData>,
}

#[component]
pub fn SelfTest(SelfTestProps { quiz: QuizProps { data }, test }: &SelfTestProps) -> Html {
    let state = use_state_eq(|| TestState::load(data));
    let current = state.current();
    let count = data.items.len();
    let root = use_screen(current);
    {
        let data = data.clone();
        let setter = state.setter();
        use_window_event(
            "storage",
            Callback::from(move |event: Event| {
                if state::is_changed_by(&event, &data) {
                    setter.set(TestState::load(&data));
                }
            }),
        );
    }

    let questions: Vec<_> = data
        .items
        .iter()
        .enumerate()
        .map(|(place, item)| QuestionProps {
            data: data.clone(),
            item: item.clone(),
            place,
            is_current: place == current,
            show: Callback::noop(),
        })
        .collect();
    let retake = {
        let data = data.clone();
        let setter = state.setter();
        Callback::from(move |()| setter.set(TestState::restart(&data)))
    };

    let lang = data.lang;
    let is_finished = current == count;
    translatable(html! {
        <div class="fl fl-quiz fl-whole-page fl-self-test" lang={lang.as_tag()} ref={root} data-begun={(current > 0).then_some("")}>
            <progress max={count.to_string()} value={(current + 1).to_string()} hidden={is_finished} aria-hidden="true" />
            { each(questions.iter().map(|props| question(props, test, &state))) }
            <p class="fl-small-print" hidden={!test.is_guest}>{ ResultWord::GoesToHost.in_lang(lang) }</p>
            <div class="fl-quiz-result">if is_finished { { findings::view(data, test, &questions, &state) } }</div>
            { note(if state.is_lost { words(lang).not_saved } else { "" }) }
            <div class="fl-test-foot" hidden={!is_finished}>
                <button type="button" name="retake" onclick={single_click(retake)}>{ ResultWord::Retake.in_lang(lang) }</button>
            </div>
        </div>
    })
}

fn question(
    props: &QuestionProps,
    test: &Rc<SelfTestData>,
    state: &UseStateHandle<TestState>,
) -> Html {
    let given = if props.is_current { state.picked.clone() } else { String::new() };
    let draft = Answer { given: given.clone(), ..Answer::default() };
    let pick = {
        let state = state.clone();
        Callback::from(move |answer: Answer| {
            state.set(TestState { picked: answer.given, ..(*state).clone() })
        })
    };
    let submit = {
        let props = props.clone();
        let test = test.clone();
        let state = state.clone();
        Callback::from(move |given: String| {
            let next = state.answered(props.place, given, &props.data, &test);
            let answer = &next.answers[props.place];
            announce(&props, answer.is_right(&props.item), false, answer.chosen(&props.item));
            state.set(next);
        })
    };
    let onskip = single_click(submit.reform(|()| String::new()));
    let onnext = submit.reform(move |event: MouseEvent| {
        event.prevent_default();
        given.clone()
    });

    let is_last = props.place + 1 == props.data.items.len();
    let to_answer = html! {
        <>
            <div class="fl-answer-part">{ first_counts(props) }{ choose::choices(props, &draft, &pick) }</div>
            <div class="fl-test-buttons">
                <button type="submit" name="next" class="fl-main" disabled={draft.given.is_empty()} onclick={onnext}>
                    { props.say(if is_last { Word::SeeResult } else { Word::Next }) }
                </button>
                <button type="button" name="skip" disabled={props.data.still} onclick={onskip}>{ props.say(Word::DontKnow) }</button>
            </div>
        </>
    };
    form(props, &draft, to_answer)
}
