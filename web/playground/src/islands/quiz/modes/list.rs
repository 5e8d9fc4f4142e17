//! A row of questions that give their feedback at once, with a bar to choose one.

use super::site::quiz_context;
use crate::{
    islands::quiz::{
        data::QuizProps,
        kinds::{QuestionView, QuizContext, words},
    },
    ui::{credits::CREDITS_CHANGED, hooks::use_redraw_on, list::each, translatable::translatable},
};
use fencelab_lesson::question::Credit;
use std::rc::Rc;
use yew::prelude::*;

/// A lesson's quiz.
#[component]
pub fn LessonQuiz(QuizProps { data }: &QuizProps) -> Html {
    let quiz = use_memo((), |()| quiz_context(data, data.quiz.items.clone()));
    translatable(html! { <QuestionList {quiz} /> })
}

/// The place of the first question without an answer, or else of the first one.
fn first_open(quiz: &QuizContext) -> usize {
    let mut answers = quiz.questions.iter().map(|question| quiz.host.stored_answer(question));
    answers.position(|answer| answer.is_none()).unwrap_or(0)
}

/// The properties of a [`QuestionList`].
#[derive(Properties)]
pub struct QuestionListProps {
    /// The questions, and their page.
    pub quiz: Rc<QuizContext>,
}

impl PartialEq for QuestionListProps {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.quiz, &other.quiz)
    }
}

/// A quiz on any page, with one question on the screen at a time.
#[component]
pub fn QuestionList(QuestionListProps { quiz }: &QuestionListProps) -> Html {
    let current = use_state_eq(|| first_open(quiz));
    let setter = current.setter();
    let show = Callback::from(move |place| setter.set(place));
    let credits = use_credits(quiz);
    translatable(html! {
        <div class="fl fl-quiz" lang={quiz.lang.as_tag()}>
            { questions(quiz, &credits, *current, &show, false) }
            <p class="fl-total" role="status">{ total(quiz, &credits) }</p>
        </div>
    })
}

/// What each of the questions adds to the score, in their order.
#[hook]
pub fn use_credits(quiz: &QuizContext) -> Vec<Credit> {
    use_redraw_on(CREDITS_CHANGED);
    use_redraw_on("fencelab-answer");
    let credits = quiz.host.credits(&quiz.questions);
    let credit_of = |id| credits.get(id).copied().unwrap_or_default();
    quiz.questions.iter().map(|question| credit_of(&question.id)).collect()
}

/// Empty until the last question is answered. A single question's mark says it all.
fn total(quiz: &QuizContext, credits: &[Credit]) -> String {
    let all = quiz.questions.iter().zip(credits);
    let scored: Vec<Credit> =
        all.filter(|(question, _)| question.is_scored()).map(|(_, credit)| *credit).collect();
    if scored.len() < 2 || scored.last() == Some(&Credit::Unanswered) {
        return String::new();
    }

    let count = |wanted| scored.iter().filter(|credit| **credit == wanted).count();
    let total = words::total(count(Credit::Earned), scored.len(), quiz.lang);
    match count(Credit::Unanswered) {
        0 => total,
        open => total + &words::still_open(open, quiz.lang),
    }
}

/// The questions below their bar. If the quiz `has_result`, that's in the place after the last one.
pub fn questions(
    quiz: &Rc<QuizContext>,
    credits: &[Credit],
    current: usize,
    show: &Callback<usize>,
    has_result: bool,
) -> Html {
    let count = quiz.questions.len();
    let questions = credits.iter().enumerate().map(|(place, &credit)| {
        let next = (has_result || place + 1 < count).then(|| show.reform(move |()| place + 1));
        html! { <QuestionView key={place} quiz={quiz.clone()} {place} is_current={place == current} {next} {credit} /> }
    });
    html! { <>{ progress(quiz, credits, current, show) }{ each(questions) }</> }
}

/// A bar with a button for each question. The page's script presses one when a link leads to its question.
fn progress(
    quiz: &QuizContext,
    credits: &[Credit],
    current: usize,
    show: &Callback<usize>,
) -> Html {
    let count = quiz.questions.len();
    if count < 2 || current == count {
        return html! { <span /> };
    }
    let buttons = quiz.questions.iter().enumerate().map(|(place, question)| {
        let is_answered = credits[place] != Credit::Unanswered;
        let number = words::question_number(place + 1, count, quiz.lang);
        let label = if is_answered { words::answered(&number, quiz.lang) } else { number };
        html! {
            <button type="button" value={question.id.clone()} disabled={quiz.is_still} onclick={show.reform(move |_| place)}
                aria-label={label} aria-current={(place == current).then_some("step")}
                data-answered={is_answered.then_some("")} />
        }
    });
    html! { <div class="fl-progress">{ each(buttons) }</div> }
}
