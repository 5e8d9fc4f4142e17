//! The answer to a question: what was given, a tab, and the reader's confidence.

use super::{Store, key};
use crate::question::{Answer, Kind, Question};

/// The confidence of a guess. Earlier releases also stored 1 and 2, for answers that weren't guesses.
const GUESS: &str = "0";

/// An answer that was checked. It has ids, so that a question can be reordered and reworded.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct StoredAnswer {
    /// The id of an option, the ids of ticked options or of steps with spaces between them, or a timeline. Empty for "I don't know".
    pub given: String,
    /// Whether the reader has said that it's a guess.
    pub is_guess: bool,
}

impl StoredAnswer {
    /// What is stored of an answer to this question.
    #[must_use]
    pub fn new<Text>(question: &Question<Text>, answer: &Answer, is_guess: bool) -> Self {
        let given = match (answer, &question.kind) {
            (Answer::Chosen(text) | Answer::Changed(text), _) => text.clone(),
            (Answer::Ticked(ids), _) => Vec::from_iter(ids.iter().cloned()).join(" "),
            (Answer::Ordered(places), Kind::Order(order)) => {
                let ids = places.iter().map(|place| order.steps[*place].id.as_str());
                ids.collect::<Vec<_>>().join(" ")
            }
            (Answer::Ordered(_) | Answer::Nothing, _) => String::new(),
        };
        Self { given, is_guess }
    }

    /// `None` if the question has changed, so that the answer no longer fits.
    #[must_use]
    pub fn answer_to(self, question: &Question<String>) -> Option<Answer> {
        match &question.kind {
            Kind::Choose(_) | Kind::Claim(_) if self.given.is_empty() => Some(Answer::Nothing),
            Kind::Choose(choose) if choose.has_several_answers() => {
                let answer = Answer::Ticked(self.given.split(' ').map(str::to_owned).collect());
                (question.picked(&answer).len() == self.given.split(' ').count()).then_some(answer)
            }
            Kind::Choose(_) | Kind::Claim(_) => {
                let answer = Answer::Chosen(self.given);
                question.chosen(&answer).is_some().then_some(answer)
            }
            Kind::Change(_) => Some(Answer::Changed(self.given)),
            Kind::Order(order) => {
                let place = |id| order.steps.iter().position(|step| step.id == id);
                let places: Vec<_> = self.given.split_whitespace().filter_map(place).collect();
                (places.len() == order.steps.len()).then_some(Answer::Ordered(places))
            }
        }
    }

    /// `None` if the question isn't answered.
    pub fn load(store: &impl Store, lesson: &str, question: &str) -> Option<Self> {
        let text = store.load(&key::answer(lesson, question))?;
        // A timeline may have tabs of its own.
        let (given, confidence) = text.rsplit_once('\t').unwrap_or((&text, ""));
        Some(Self { given: given.to_owned(), is_guess: confidence == GUESS })
    }

    /// Returns whether that worked.
    pub fn save(&self, store: &impl Store, lesson: &str, question: &str) -> bool {
        let confidence = if self.is_guess { GUESS } else { "" };
        store.save(&key::answer(lesson, question), &format!("{}\t{confidence}", self.given))
    }

    /// Makes a question unanswered.
    pub fn forget(store: &impl Store, lesson: &str, question: &str) {
        store.forget(&key::answer(lesson, question));
    }
}

/// The ids of the beliefs that the reader held before finishing this self-test.
pub fn earlier_beliefs(store: &impl Store, self_test: &str) -> Vec<String> {
    let text = store.load(&key::earlier_beliefs(self_test)).unwrap_or_default();
    text.split_terminator('\t').map(str::to_owned).collect()
}

/// Returns whether that worked.
pub fn save_earlier_beliefs(store: &impl Store, self_test: &str, beliefs: &[String]) -> bool {
    store.save(&key::earlier_beliefs(self_test), &beliefs.join("\t"))
}
