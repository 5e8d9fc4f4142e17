//! What each part of a question knows about it.

use super::{
    data::QuizData,
    words::{Word, claim_title, question_number},
};
use fencelab_lesson::{ItemView, Kind};
use std::rc::Rc;
use yew::prelude::*;

/// The properties of a question, with its place in the quiz.
#[derive(Clone, Properties)]
pub struct QuestionProps {
    pub data: Rc<QuizData>,
    pub item: Rc<ItemView>,
    pub place: usize,
    /// Whether it's the one on the screen.
    pub is_current: bool,
    /// Puts the question in that place on the screen.
    pub show: Callback<usize>,
}

impl PartialEq for QuestionProps {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.item, &other.item) && self.is_current == other.is_current
    }
}

impl QuestionProps {
    pub fn item(&self) -> &ItemView {
        &self.item
    }

    /// An interface text.
    pub fn say(&self, word: Word) -> &'static str {
        word.in_lang(self.data.lang)
    }

    pub fn title(&self) -> String {
        let number = self.place + 1;
        let count = self.data.items.len();
        match self.item().kind {
            Kind::Predict => self.say(Word::Predict).to_owned(),
            _ if self.item.claim.is_some() => claim_title(number, count, self.data.lang),
            _ if count == 1 => self.say(Word::Question).to_owned(),
            _ => question_number(number, count, self.data.lang),
        }
    }

    /// The id of the element with the question's text.
    pub fn stem_id(&self) -> String {
        ["fl-", &self.data.lesson, "-", &self.item().id, "-stem"].concat()
    }
}
