//! Reads the props of a quiz from a plain JavaScript object.

use super::{
    cards::questions,
    data::{QuizData, QuizProps, QuizPurpose, ReviewData, SelfTestData},
};
use crate::ui::props::{self, language_tag};
use fencelab::wording::Lang;
use fencelab_diagram::layout::FigureAxis;
use fencelab_lesson::{
    ItemView,
    review::TopicView,
    review::{BeliefView, FigureView, ListedTopic},
};
use serde::Deserialize;
use std::{collections::BTreeMap, rc::Rc};
use wasm_bindgen::{JsError, JsValue};

/// What a page chooses of [`QuizData`].
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct PageData {
    #[serde(deserialize_with = "language_tag")]
    lang: Lang,
    lesson: String,
    quiz: Questions,
    #[serde(default)]
    beliefs: BTreeMap<String, BeliefView>,
    #[serde(default)]
    figures: BTreeMap<String, FigureView>,
    #[serde(default)]
    topics: Vec<TopicView>,
    home: Option<String>,
    #[serde(default)]
    axis: FigureAxis,
    #[serde(default)]
    review: bool,
    #[serde(default)]
    listed: BTreeMap<String, ListedTopic>,
    self_test: Option<SelfTestData>,
    /// The number of a round of practice.
    round: Option<usize>,
    #[serde(default)]
    shows_text: bool,
}

#[derive(Deserialize)]
struct Questions {
    items: Vec<ItemView>,
}

/// A review keeps only the questions that are due, or those of a round of practice.
pub fn read(object: &JsValue) -> Result<QuizProps, JsError> {
    let PageData {
        lang,
        lesson,
        quiz,
        beliefs,
        figures,
        topics,
        home,
        axis,
        review,
        listed,
        self_test,
        round,
        shows_text,
    } = props::read(object)?;
    let items = if review { questions(&quiz.items, &topics, round) } else { quiz.items };
    let items = items.into_iter().map(Rc::new).collect();
    let purpose = match self_test {
        Some(test) => QuizPurpose::SelfTest(Rc::new(test)),
        None if review => {
            QuizPurpose::Review(Rc::new(ReviewData { listed, is_practice: round.is_some() }))
        }
        None => QuizPurpose::Lesson,
    };
    let data = QuizData {
        lang,
        lesson,
        items,
        beliefs,
        figures,
        topics,
        home,
        axis,
        purpose,
        shows_text,
        still: false,
    };
    Ok(QuizProps { data: Rc::new(data) })
}
