//! What each part of a question knows about it.

use super::{
    host::Host,
    words::{Words, words},
};
use crate::ui::spans::{passages, with_code};
use fencelab::wording::Lang;
use fencelab_lesson::{
    question::{Choice, Credit, Question},
    review::BeliefView,
};
use std::rc::Rc;
use yew::prelude::*;

/// The questions of a quiz, and what they share.
pub struct QuizContext {
    /// The language.
    pub lang: Lang,
    /// Tells its elements from those of other quizzes on the page.
    pub name: String,
    /// In their order.
    pub questions: Vec<Question<String>>,
    /// The tag of a question's title.
    pub heading: &'static str,
    /// Whether exercises start with their timeline's text unfolded.
    pub shows_text: bool,
    /// Whether to render static HTML: questions and answers, without controls.
    pub is_still: bool,
    /// The page.
    pub host: Box<dyn Host>,
}

/// The properties of a question.
#[derive(Clone, Properties)]
pub struct QuestionProps {
    /// Its quiz.
    pub quiz: Rc<QuizContext>,
    /// Its place there.
    pub place: usize,
    /// Whether it's the one on the screen.
    pub is_current: bool,
    /// Goes on, if anything follows.
    pub next: Option<Callback<()>>,
    /// What it adds to the score.
    pub credit: Credit,
}

impl PartialEq for QuestionProps {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.quiz, &other.quiz)
            && self.place == other.place
            && self.is_current == other.is_current
            && self.credit == other.credit
    }
}

impl QuestionProps {
    /// The properties of a question without a "Next" button and without a note on its point.
    #[must_use]
    pub fn alone(quiz: Rc<QuizContext>, place: usize, is_current: bool) -> Self {
        Self { quiz, place, is_current, next: None, credit: Credit::Unanswered }
    }

    pub(crate) fn question(&self) -> &Question<String> {
        &self.quiz.questions[self.place]
    }

    pub(crate) fn words(&self) -> &'static Words {
        words(self.quiz.lang)
    }

    /// One of the question's texts, with its Markdown.
    pub(crate) fn text(&self, plain: &str) -> Html {
        self.question().format_of(plain).map_or_else(|| with_code(plain), passages)
    }

    /// The same between quotation marks.
    pub(crate) fn quoted(&self, plain: &str) -> Html {
        match self.question().format_of(plain) {
            Some(own) => html! { <>{ "“" }{ passages(own) }{ "”" }</> },
            None => with_code(&format!("“{plain}”")),
        }
    }

    /// The belief that an option states.
    pub(super) fn belief_of(&self, choice: &Choice<String>) -> Option<&BeliefView> {
        self.quiz.host.belief(choice.belief.as_ref()?)
    }

    /// The label of the button that goes on.
    pub(crate) fn next_label(&self) -> &'static str {
        let is_last = self.place + 1 == self.quiz.questions.len();
        if is_last { self.words().see_result } else { self.words().next }
    }

    /// The id of the element with the question's text.
    pub(super) fn stem_id(&self) -> String {
        format!("fl-{}-{}-stem", self.quiz.name, self.question().id)
    }

    /// The name of a solved question's picture. The question's own id is where an attempt keeps its answer's text.
    pub(super) fn picture_name(&self) -> String {
        format!("{}.picture", self.question().id)
    }
}
