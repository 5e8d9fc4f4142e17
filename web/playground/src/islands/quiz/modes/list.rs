//! A row of questions that give their feedback at once, with a bar to choose one.

use super::site::quiz_context;
use crate::{
    islands::quiz::{
        data::QuizProps,
        kinds::{QuestionView, QuizContext, words::question_number},
    },
    ui::{list::each, storage::Area, translatable::translatable},
};
use fencelab_lesson::record::StoredAnswer;
use std::rc::Rc;
use yew::prelude::*;

/// A lesson's quiz.
#[component]
pub fn LessonQuiz(QuizProps { data }: &QuizProps) -> Html {
    let quiz = use_memo((), |()| quiz_context(data, data.quiz.items.clone()));
    let is_answered = |id: &str| StoredAnswer::load(&Area::Browser, &data.lesson, id).is_some();
    let first = first_open(&quiz, is_answered);
    translatable(html! { <QuestionList {quiz} {first} /> })
}

/// The place of the first question without an answer, or else of the first one.
pub fn first_open(quiz: &QuizContext, is_answered: impl Fn(&str) -> bool) -> usize {
    quiz.questions.iter().position(|question| !is_answered(&question.id)).unwrap_or(0)
}

/// The properties of a [`QuestionList`].
#[derive(Properties)]
pub struct QuestionListProps {
    /// The questions, and their page.
    pub quiz: Rc<QuizContext>,
    /// The place of the question that it opens at.
    pub first: usize,
}

impl PartialEq for QuestionListProps {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.quiz, &other.quiz)
    }
}

/// A quiz on any page, with one question on the screen at a time.
#[component]
pub fn QuestionList(QuestionListProps { quiz, first }: &QuestionListProps) -> Html {
    let current = use_state_eq(|| *first);
    let setter = current.setter();
    let show = Callback::from(move |place| setter.set(place));
    translatable(html! {
        <div class="fl fl-quiz" lang={quiz.lang.as_tag()}>{ questions(quiz, *current, &show, false) }</div>
    })
}

/// The questions below their bar. If the quiz `has_result`, that's in the place after the last one.
pub fn questions(
    quiz: &Rc<QuizContext>,
    current: usize,
    show: &Callback<usize>,
    has_result: bool,
) -> Html {
    let count = quiz.questions.len();
    let questions = (0..count).map(|place| {
        let next = (has_result || place + 1 < count).then(|| show.reform(move |()| place + 1));
        html! { <QuestionView key={place} quiz={quiz.clone()} {place} is_current={place == current} {next} /> }
    });
    html! { <>{ progress(quiz, current, show) }{ each(questions) }</> }
}

/// A bar with a button for each question. The page's script presses one when a link leads to its question.
fn progress(quiz: &QuizContext, current: usize, show: &Callback<usize>) -> Html {
    let count = quiz.questions.len();
    if count < 2 || current == count {
        return html! { <span /> };
    }
    let buttons = quiz.questions.iter().enumerate().map(|(place, question)| {
        html! {
            <button type="button" value={question.id.clone()} disabled={quiz.is_still} onclick={show.reform(move |_| place)}
                aria-label={question_number(place + 1, count, quiz.lang)}
                aria-current={(place == current).then_some("step")} />
        }
    });
    html! { <div class="fl-progress">{ each(buttons) }</div> }
}
