//! What a page tells a quiz.

use crate::{
    figures::FigureProps,
    ui::{
        onward::Onward,
        props::{IslandProps, language_tag},
    },
};
use fencelab::wording::Lang;
use fencelab_diagram::layout::FigureAxis;
use fencelab_lesson::{
    question::{Question, Quiz, interview::Point},
    record::TestForm,
    review::{BeliefView, FigureView, ListedTopic, TopicView},
};
use serde::{Deserialize, Serialize};
use std::{collections::BTreeMap, ops::Not};

/// The content of a quiz, as published pages have it. The fields `self_test` and `review` choose its [`Mode`].
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct QuizData {
    /// The language.
    #[serde(deserialize_with = "language_tag")]
    pub lang: Lang,
    /// The id of the lesson.
    pub lesson: String,
    /// The questions, with their answers.
    pub quiz: Quiz<String>,
    /// Questions that a reader may have answered, but that aren't asked here: a self-test's former ones or, in the review,
    /// those of the self-tests.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub unasked: Vec<Question<String>>,
    /// The beliefs that the questions are about, by id.
    #[serde(default)]
    pub beliefs: BTreeMap<String, BeliefView>,
    /// The figures that follow answers, by name.
    #[serde(default)]
    pub figures: BTreeMap<String, FigureView>,
    /// The topics whose cards an answer can move.
    #[serde(default)]
    pub topics: Vec<TopicView>,
    /// For a prediction, the figure that answers it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub figure: Option<FigureProps>,
    /// The axis of that figure.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub axis: Option<FigureAxis>,
    /// Makes it a self-test.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub self_test: Option<SelfTestData>,
    /// Makes it the review.
    #[serde(default, skip_serializing_if = "Not::not")]
    pub review: bool,
    /// For the review, all topics by id.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub listed: Option<BTreeMap<String, ListedTopic>>,
    /// For the review, the points of each interview, by its lesson.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub interviews: BTreeMap<String, Vec<Point<String>>>,
    /// For the review, questions with other numbers. web/loader/course/practice.ts picks among them.
    #[serde(skip_serializing_if = "Option::is_none", skip_deserializing)]
    pub variants: Option<Vec<Question<String>>>,
    /// In the review, the number of a round of practice. Without one, it asks what is due.
    #[serde(skip_serializing)]
    pub round: Option<usize>,
    /// The address of the site's pages in this language. A package may not know it.
    #[serde(skip_serializing)]
    pub home: Option<String>,
    /// Whether exercises start with their timeline's text unfolded.
    #[serde(default, skip_serializing)]
    pub shows_text: bool,
    /// Whether to render static HTML: questions and answers, without controls.
    #[serde(skip)]
    pub still: bool,
}

/// What a self-test has besides its questions.
#[derive(Default, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct SelfTestData {
    /// Its questions, now and earlier.
    pub form: TestForm,
    /// The same for the self-test that it follows, with whose first result its own is compared.
    pub first_form: Option<TestForm>,
    /// Where a reader goes who has nothing to read up on.
    pub onward: Option<Onward>,
    /// Whether the page is in a frame or a package, so that another site gets the answers.
    #[serde(skip_serializing)]
    pub is_guest: bool,
    /// Whether the page's script has chosen the questions, for an attempt that a host scores.
    #[serde(skip_serializing)]
    pub has_attempt: bool,
}

/// What the questions are asked for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Mode {
    /// Each answer is stored, and gets its feedback at once.
    Lesson,
    /// The feedback comes after the last answer.
    SelfTest,
    /// The reader's cards choose the questions, which start without an answer.
    Review,
}

impl QuizData {
    /// A lesson's quiz, without what follows its answers.
    #[must_use]
    pub fn new(lesson: &str, quiz: Quiz<String>, lang: Lang) -> Self {
        Self {
            lang,
            lesson: lesson.to_owned(),
            quiz,
            unasked: Vec::new(),
            beliefs: BTreeMap::new(),
            figures: BTreeMap::new(),
            topics: Vec::new(),
            figure: None,
            axis: None,
            self_test: None,
            review: false,
            listed: None,
            interviews: BTreeMap::new(),
            variants: None,
            round: None,
            home: None,
            shows_text: false,
            still: false,
        }
    }

    pub(super) fn mode(&self) -> Mode {
        match self.self_test {
            Some(_) => Mode::SelfTest,
            None if self.review => Mode::Review,
            None => Mode::Lesson,
        }
    }

    /// The question with this id, whether or not it's asked.
    pub(super) fn question(&self, id: &str) -> Option<&Question<String>> {
        self.quiz.items.iter().chain(&self.unasked).find(|question| question.id == id)
    }

    /// Where a page of the site is, if that's known. `path` is below the root of a language.
    pub(super) fn address(&self, path: &str) -> Option<String> {
        Some(format!("{}{path}", self.home.as_ref()?))
    }
}

/// The properties of a quiz.
pub type QuizProps = IslandProps<QuizData>;
