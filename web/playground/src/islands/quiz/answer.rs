//! An answer, how it is saved (by ids, so that questions can be reordered and reworded), and what the page hears of it.

use super::question_props::QuestionProps;
use crate::ui::{share::announce_answer, storage::Area};
use fencelab_lesson::record::StoredAnswer;
use fencelab_lesson::{ChoiceView, ItemView, Kind};

/// An answer, and whether it was checked.
#[derive(Clone, PartialEq, Default)]
pub struct Answer {
    /// The id of the choice, the ids of the steps in order, or the changed timeline. If empty, there is no answer
    /// yet or, if checked, the reader has skipped the prediction, or doesn't know.
    pub given: String,
    /// Whether the reader has said that it's a guess.
    pub is_guess: bool,
    pub checked: bool,
    /// Whether saving failed.
    pub lost: bool,
    /// Whether the reader has seen the feedback on an earlier answer.
    pub is_retry: bool,
    /// Whether it was stored on an earlier visit.
    pub is_stored: bool,
}

impl Answer {
    /// Loads the answer saved under this key. Ignores one that no longer fits the question.
    pub fn load(lesson: &str, item: &ItemView) -> Self {
        let stored = StoredAnswer::load(&Area::Browser, lesson, &item.id);
        let Some(StoredAnswer { given, is_guess }) = stored else { return Self::default() };
        let answer = Self {
            given: given.clone(),
            is_guess,
            checked: true,
            is_stored: true,
            ..Self::default()
        };
        let is_skipped = !item.choices.is_empty() && given.is_empty();
        if is_skipped || answer.is_whole(item) { answer } else { Self::default() }
    }

    /// Saves the answer if it was checked.
    pub fn save(&mut self, lesson: &str, item: &ItemView) {
        if self.checked {
            let stored = StoredAnswer { given: self.given.clone(), is_guess: self.is_guess };
            self.lost |= !stored.save(&Area::Browser, lesson, &item.id);
        } else {
            StoredAnswer::forget(&Area::Browser, lesson, &item.id);
        }
    }

    /// The indices of the steps, in the chosen order.
    pub fn order(&self, item: &ItemView) -> Vec<usize> {
        let ids = self.given.split_whitespace();
        ids.filter_map(|id| item.steps.iter().position(|step| step.id == id)).collect()
    }

    pub fn chosen<'a>(&self, item: &'a ItemView) -> Option<&'a ChoiceView> {
        item.choices.iter().find(|choice| choice.id == self.given)
    }

    /// The id of the belief that the chosen option states.
    pub fn belief<'a>(&self, item: &'a ItemView) -> Option<&'a String> {
        self.chosen(item)?.belief.as_ref()
    }

    pub fn is_right(&self, item: &ItemView) -> bool {
        match item.kind {
            Kind::Order => item.is_right_order(&self.order(item)),
            _ => self.chosen(item).is_some_and(|choice| item.is_right(choice)),
        }
    }

    /// Whether the answer is complete and can be checked.
    pub fn is_whole(&self, item: &ItemView) -> bool {
        match item.kind {
            Kind::Order => self.order(item).len() == item.steps.len(),
            _ => self.chosen(item).is_some(),
        }
    }

    /// Whether being right proves nothing: it's a guess, or comes after the feedback.
    pub fn is_lucky(&self) -> bool {
        self.is_guess || self.is_retry
    }
}

/// Tells the page about a checked answer: it may have to report a score.
pub fn announce(
    props: &QuestionProps,
    is_right: bool,
    is_guess: bool,
    chosen: Option<&ChoiceView>,
) {
    let item = props.item();
    let confidence = if is_guess { "guess" } else { "" };
    announce_answer(
        &props.data.lesson,
        &item.id,
        item.kind.as_text(),
        is_right,
        confidence,
        chosen,
    );
}
