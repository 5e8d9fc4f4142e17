//! Quizzes: you answer by choosing, changing or ordering, and a run checks the answer.

mod answer;
mod change;
mod choose;
mod claim;
mod deciding;
mod feedback;
mod order;
mod picture;
#[cfg(feature = "csr")]
pub mod props;
mod question;
#[cfg_attr(not(feature = "csr"), expect(dead_code, reason = "only a browser reviews"))]
mod review;
mod setting;
mod shown;
mod words;

use crate::{
    draw::figure_axis::FigureAxis,
    ui::{list::each, props::IslandProps, storage, translatable::translatable},
};
use fencelab::wording::Lang;
use fencelab_lesson::{
    ItemView,
    feedback::{BeliefView, FigureView},
    memory::TopicView,
};
use std::{collections::BTreeMap, rc::Rc};
use yew::prelude::*;

use answer::Answer;
pub use picture::question_svg;
use question::{QuestionProps, question};

/// The content of a quiz.
pub struct QuizData {
    /// The language.
    pub lang: Lang,
    /// The id of the lesson.
    pub lesson: String,
    /// The questions, with their answers.
    pub items: Vec<Rc<ItemView>>,
    /// The beliefs that the questions are about, by id.
    pub beliefs: BTreeMap<String, BeliefView>,
    /// The figures that follow answers, by name.
    pub figures: BTreeMap<String, FigureView>,
    /// The topics whose cards an answer can move.
    pub topics: Vec<TopicView>,
    /// The address of the site's pages in this language. A package may not know it.
    pub home: Option<String>,
    /// For a prediction: the axis of the figure that answers it.
    pub axis: FigureAxis,
    /// Whether this is a review: the questions are due and start without an answer.
    pub review: bool,
    /// Whether exercises start with their timeline's text unfolded.
    pub shows_text: bool,
    /// Whether to render static HTML: questions and answers, without controls.
    pub still: bool,
}

impl QuizData {
    /// The storage key of a question's answer.
    fn answer_key(&self, item: &ItemView) -> String {
        format!("fencelab:1:{}:quiz:{}", self.lesson, item.id)
    }

    /// Where a reader goes on.
    fn first_unanswered(&self) -> usize {
        if self.still || self.review {
            return 0;
        }
        let is_open = |item: &Rc<ItemView>| storage::load(&self.answer_key(item)).is_none();
        self.items.iter().position(is_open).unwrap_or(0)
    }
}

/// The properties of a quiz.
pub type QuizProps = IslandProps<QuizData>;

/// A quiz. The screen shows one question at a time, and paper all of them.
#[component]
pub fn QuizIsland(props: &QuizProps) -> Html {
    let data = &props.data;
    let current = use_state_eq(|| data.first_unanswered());
    let setter = current.setter();
    let show = Callback::from(move |place| setter.set(place));

    let questions = data.items.iter().enumerate().map(|(place, item)| {
        html! {
            <Question key={place} data={data.clone()} item={item.clone()} {place}
                is_current={place == *current} show={show.clone()} />
        }
    });
    translatable(html! {
        <div class="fl fl-quiz" lang={data.lang.as_tag()}>
            { progress(data, *current, &show) }
            { each(questions) }
        </div>
    })
}

/// A bar with a button for each question. The page's script presses one when a link leads to its question.
fn progress(data: &QuizData, current: usize, show: &Callback<usize>) -> Html {
    let count = data.items.len();
    if count < 2 {
        return html! { <span /> };
    }
    let buttons = data.items.iter().enumerate().map(|(place, item)| {
        html! {
            <button type="button" value={item.id.clone()} disabled={data.still} onclick={show.reform(move |_| place)}
                aria-label={words::question_number(place + 1, count, data.lang)}
                aria-current={(place == current).then_some("step")} />
        }
    });
    html! { <div class="fl-progress">{ each(buttons) }</div> }
}

/// One question, with the state of its answer.
#[component]
fn Question(props: &QuestionProps) -> Html {
    let key = props.kept_as();
    let answer = use_state_eq(|| match props.data.still || props.data.review {
        true => Answer::default(),
        false => Answer::load(&key, &props.item),
    });
    translatable(question(props, &answer))
}
