//! What a question asks of the page around it.

use fencelab::sim::EventId;
use fencelab_diagram::{
    controls::{NOTHING, Setup},
    layout::FigureAxis,
};
use fencelab_lesson::{
    question::{Answer, Credits, Question},
    record::KeptText,
    review::BeliefView,
};
use gloo_events::EventListener;
use yew::prelude::*;

/// A timeline to show after an answer.
pub struct Timeline<'a> {
    /// Unique within the quiz.
    pub name: &'a str,
    /// Its text.
    pub text: &'a str,
    /// Names in it, and what they are called here.
    pub names: &'a [(String, String)],
    /// With an event, the figure starts as the question's picture, and goes on from there.
    pub deciding: Option<EventId>,
    /// Whether the reader has asked to edit it.
    pub opens_editor: bool,
    /// Its headline, unless that's empty.
    pub promise: &'a str,
}

impl<'a> Timeline<'a> {
    pub(super) fn new(name: &'a str, text: &'a str, names: &'a [(String, String)]) -> Self {
        Self { name, text, names, deciding: None, opens_editor: false, promise: "" }
    }

    /// A figure's setup, with this timeline's promise. That was checked only for this text, so nothing can change it.
    #[must_use]
    pub fn applied_to(&self, setup: Setup) -> Setup {
        if self.promise.is_empty() {
            return setup;
        }
        Setup {
            promise: self.promise.to_owned(),
            handle: Some(NOTHING),
            accepts: Some(Vec::new()),
            ..setup
        }
    }
}

/// An answer that counts.
#[derive(Clone, PartialEq)]
pub struct Graded {
    /// What the reader has answered.
    pub answer: Answer,
    /// Whether it's right.
    pub is_right: bool,
    /// Whether the reader has said that it's a guess.
    pub is_guess: bool,
    /// Whether being right proves nothing: it's a guess, or comes after help or feedback.
    pub is_lucky: bool,
}

impl Graded {
    /// Grades the answer of a reader who has had no help.
    pub(crate) fn new(question: &Question<String>, answer: Answer, is_guess: bool) -> Self {
        Self { is_right: question.is_solved_by(&answer), answer, is_guess, is_lucky: is_guess }
    }
}

/// The page around a question. It only has to draw timelines: by default it stores nothing, and knows no beliefs.
/// A method that stores returns `false` if that has failed.
pub trait Host {
    /// A figure of a timeline.
    fn timeline(&self, timeline: Timeline<'_>) -> Html;

    /// The axis that this figure has. A prediction's picture has the same, so that nothing moves when it plays on.
    fn axis(&self, text: &str, names: &[(String, String)]) -> FigureAxis;

    /// The figure that a question or a belief names, under a `name` that is unique within the quiz. A `promise` that
    /// isn't empty is its headline.
    fn figure(&self, _figure: &str, _name: &str, _promise: &str) -> Option<Html> {
        None
    }

    /// Whether something goes wrong in that figure. `None` if the page doesn't have it.
    fn fails(&self, _figure: &str) -> Option<bool> {
        None
    }

    /// The belief with this id.
    fn belief(&self, _id: &str) -> Option<&BeliefView> {
        None
    }

    /// The address of a page of the course, from its path below the root of a language.
    fn address(&self, _path: &str) -> Option<String> {
        None
    }

    /// A button that copies a link to this timeline.
    fn link_button(&self, _text: &str) -> Html {
        Html::default()
    }

    /// The answer from an earlier visit.
    fn stored_answer(&self, _question: &Question<String>) -> Option<Answer> {
        None
    }

    /// Keeps an answer for the next visit.
    fn save_answer(&self, _question: &Question<String>, _answer: &Answer, _is_guess: bool) -> bool {
        true
    }

    /// Hears of an answer that counts, once that is saved.
    fn report(&self, _question: &Question<String>, _graded: &Graded) -> bool {
        true
    }

    /// What these questions add to the score.
    fn credits(&self, _questions: &[Question<String>]) -> Credits {
        Credits::new()
    }

    /// Where the reader's text for an exercise is kept, if it is.
    fn draft(&self, _question: &Question<String>) -> Option<Box<dyn Draft>> {
        None
    }
}

/// The reader's text for one exercise.
pub trait Draft {
    /// What the page's scripts call it.
    fn key(&self) -> String;

    /// The text as the reader left it.
    fn load(&self) -> KeptText;

    /// Returns whether that worked. `shown` is the text on the screen, also if that's the exercise's own.
    fn save(&self, kept: &KeptText, shown: &str) -> bool;

    /// Calls back with each text that another tab saves, until the listener is dropped.
    fn follow(&self, on_text: Callback<Option<String>>) -> Option<EventListener>;
}
