//! What a page tells a quiz.

use crate::ui::{onward::Onward, props::IslandProps, storage::Area};
use fencelab::wording::Lang;
use fencelab_diagram::layout::FigureAxis;
use fencelab_lesson::record::StoredAnswer;
use fencelab_lesson::{
    ItemView,
    review::TopicView,
    review::{BeliefView, FigureView, ListedTopic},
};
use serde::Deserialize;
use std::{collections::BTreeMap, rc::Rc};

/// What a quiz is for.
pub enum QuizPurpose {
    /// Each answer is stored, and gets its feedback at once.
    Lesson,
    /// The feedback comes after the last answer.
    SelfTest(Rc<SelfTestData>),
    /// The reader's cards choose the questions, which start without an answer.
    Review(Rc<ReviewData>),
}

/// What a self-test has besides its questions.
#[derive(Default, PartialEq, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct SelfTestData {
    /// The id of the self-test that the result is compared with.
    pub(super) follows: Option<String>,
    /// Where a reader goes who has nothing to read up on.
    pub(super) onward: Option<Onward>,
    /// Whether the page is in a frame or a package, so that another site gets the answers.
    pub(super) is_guest: bool,
}

/// What a review has besides its questions.
#[derive(PartialEq)]
pub struct ReviewData {
    /// All topics, by id.
    pub listed: BTreeMap<String, ListedTopic>,
    /// Whether the reader has just asked for these questions. Otherwise they're the ones that are due.
    pub is_practice: bool,
}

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
    /// What the questions are asked for.
    pub purpose: QuizPurpose,
    /// Whether exercises start with their timeline's text unfolded.
    pub shows_text: bool,
    /// Whether to render static HTML: questions and answers, without controls.
    pub still: bool,
}

impl QuizData {
    pub(super) fn is_review(&self) -> bool {
        matches!(self.purpose, QuizPurpose::Review(_))
    }

    pub(super) fn is_self_test(&self) -> bool {
        matches!(self.purpose, QuizPurpose::SelfTest(_))
    }

    /// Where a page of the site is, if that's known. `path` is below the root of a language.
    pub(super) fn address(&self, path: &str) -> Option<String> {
        Some(format!("{}{path}", self.home.as_ref()?))
    }

    /// Where a reader goes on.
    pub(super) fn first_unanswered(&self) -> usize {
        let is_open = |item: &Rc<ItemView>| {
            StoredAnswer::load(&Area::Browser, &self.lesson, &item.id).is_none()
        };
        self.items.iter().position(is_open).unwrap_or(0)
    }
}

/// The properties of a quiz.
pub type QuizProps = IslandProps<QuizData>;
