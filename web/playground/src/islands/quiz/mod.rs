//! Quizzes: you answer by choosing, changing or ordering, and a run checks the answer.
//!
//! `kinds` has the view of a question, which needs nothing of the site. `modes` asks the questions of a page, and
//! connects them to its storage and its scripts.

mod data;
mod kinds;
mod modes;

use crate::ui::translatable::translatable;
use data::{Mode, QuizProps};
use modes::{LessonQuiz, Review, SelfTest};
use yew::prelude::*;

pub use data::{QuizData, SelfTestData};
pub use kinds::{
    Draft, Graded, Host, QuestionProps, QuestionView, QuizContext, Timeline, question_svg, untold,
    words::{title, verdict, words},
};
pub use modes::{QuestionList, announce_from};

/// A quiz. The screen shows one question at a time, and paper all of them.
#[component]
pub fn QuizIsland(QuizProps { data }: &QuizProps) -> Html {
    let data = data.clone();
    translatable(match data.mode() {
        Mode::Lesson => html! { <LessonQuiz {data} /> },
        Mode::SelfTest => html! { <SelfTest {data} /> },
        Mode::Review => html! { <Review {data} /> },
    })
}
