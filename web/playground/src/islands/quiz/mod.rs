//! Quizzes: you answer by choosing, changing or ordering, and a run checks the answer.

mod answer;
#[cfg_attr(not(feature = "csr"), expect(dead_code, reason = "only a browser reviews"))]
mod cards;
mod change;
mod choose;
mod claim;
mod data;
mod deciding;
mod feedback;
mod list;
mod order;
mod picture;
#[cfg(feature = "csr")]
pub mod props;
mod question;
mod question_props;
mod result;
mod review;
mod self_test;
mod setting;
mod shown;
mod words;

use crate::ui::translatable::translatable;
use list::questions;
use review::Review;
use self_test::SelfTest;
use yew::prelude::*;

pub use data::{QuizData, QuizProps, QuizPurpose, ReviewData, SelfTestData};
pub use picture::question_svg;

/// A quiz. The screen shows one question at a time, and paper all of them.
#[component]
pub fn QuizIsland(props: &QuizProps) -> Html {
    let quiz = QuizProps { data: props.data.clone() };
    translatable(match &props.data.purpose {
        QuizPurpose::Lesson => html! { <LessonQuiz ..quiz /> },
        QuizPurpose::SelfTest(test) => html! { <SelfTest {quiz} test={test.clone()} /> },
        QuizPurpose::Review(review) => html! { <Review {quiz} review={review.clone()} /> },
    })
}

#[component]
fn LessonQuiz(props: &QuizProps) -> Html {
    let data = &props.data;
    let current = use_state_eq(|| data.first_unanswered());
    let setter = current.setter();
    let show = Callback::from(move |place| setter.set(place));
    translatable(
        html! { <div class="fl fl-quiz" lang={data.lang.as_tag()}>{ questions(data, *current, &show) }</div> },
    )
}
