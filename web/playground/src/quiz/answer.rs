//! An answer, how it is saved (by ids, so that questions can be reordered and reworded), and what the page hears of it.

use super::question::QuestionProps;
use crate::ui::{share::announce_answer, storage};
use fencelab_lesson::{ItemView, Kind, Sure};

/// An answer, and whether it was checked.
#[derive(Clone, PartialEq, Default)]
pub struct Answer {
    /// The id of the choice, the ids of the steps in order, or the changed timeline. If empty, there is no answer
    /// yet or, if checked, the reader skipped the prediction.
    pub given: String,
    /// The confidence, as an index into `Words::sure`.
    pub sure: Option<usize>,
    pub checked: bool,
    /// Whether saving failed.
    pub lost: bool,
    /// Whether the reader has seen the feedback on an earlier answer.
    pub is_retry: bool,
}

impl Answer {
    /// Loads the answer saved under this key. Ignores one that no longer fits the question.
    pub fn load(key: &str, item: &ItemView) -> Self {
        let Some(kept) = storage::load(key) else { return Self::default() };
        let (given, sure) = kept.rsplit_once('\t').unwrap_or((&kept, ""));
        let sure = sure.parse().ok().filter(|sure| *sure < SURE.len());
        let answer = Self { given: given.to_owned(), sure, checked: true, ..Self::default() };
        let is_skipped = item.kind == Kind::Predict && given.is_empty();
        if is_skipped || answer.is_whole(item) { answer } else { Self::default() }
    }

    /// Saves the answer if it was checked.
    pub fn save(&mut self, key: &str) {
        if self.checked {
            let sure = self.sure.map(|sure| sure.to_string()).unwrap_or_default();
            self.lost |= !storage::save(key, &[&self.given, "\t", &sure].concat());
        } else {
            storage::forget(key);
        }
    }

    /// The indices of the steps, in the chosen order.
    pub fn order(&self, item: &ItemView) -> Vec<usize> {
        let ids = self.given.split_whitespace();
        ids.filter_map(|id| item.steps.iter().position(|step| step.id == id)).collect()
    }

    /// Whether the answer is complete and can be checked.
    pub fn is_whole(&self, item: &ItemView) -> bool {
        match item.kind {
            Kind::Order => self.order(item).len() == item.steps.len(),
            _ => item.choices.iter().any(|choice| choice.id == self.given),
        }
    }

    /// The confidence; "rather sure" if none was given. To be right after the feedback proves no more than a guess.
    pub fn certainty(&self, is_right: bool) -> Sure {
        if is_right && self.is_retry {
            Sure::Guess
        } else {
            self.sure.map_or(Sure::Rather, |sure| SURE[sure])
        }
    }
}

/// Tells the page about a checked answer: it may have to report a score. `sure` is an index into `SURE`.
pub fn announce(props: &QuestionProps, is_right: bool, sure: Option<usize>) {
    let (item, confidence) = (props.item(), sure.and_then(|sure| CONFIDENCE.get(sure)));
    let confidence = confidence.map_or("", |it| *it);
    announce_answer(&props.data.lesson, &item.id, item.kind.as_text(), is_right, confidence);
}

/// The names of `SURE` for other programs.
const CONFIDENCE: [&str; 3] = ["guess", "rather", "certain"];

/// In the order of `Words::sure`.
const SURE: [Sure; 3] = [Sure::Guess, Sure::Rather, Sure::Certain];
