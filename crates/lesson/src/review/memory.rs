//! What the review remembers of a reader: one card for each belief, whichever page an answer came from.
//!
//! | the reader | the belief is |
//! |---|---|
//! | picks its option in a question or a guess | named, and due |
//! | makes another mistake on its topic | due, and named only if it was |
//! | rightly answers another question that offers it | cleared |
//! | rightly answers a question that doesn't | as it was |
//!
//! The last two rows apply while a belief is named. Any other card climbs with each right answer on its topic.

use super::{ladder::review, topic::TopicView};
use crate::{
    question::Question,
    record::{Store, StoredCard},
};

/// An answer to a question or a guess.
#[derive(Clone, Copy)]
pub struct CheckedAnswer<'a> {
    /// What was asked.
    pub item: &'a Question<String>,
    /// The id of the chosen option. An exercise and "I don't know" have none.
    pub option: Option<&'a str>,
    /// Whether it's right.
    pub is_right: bool,
    /// Whether being right proves nothing: the reader was guessing, or had seen the feedback.
    pub is_lucky: bool,
    /// Whether the review page has asked.
    pub is_in_review: bool,
}

impl CheckedAnswer<'_> {
    /// A wrong answer blames one card: that of its option's belief, or else that of the question's topic.
    fn blames(&self, topic: &TopicView) -> bool {
        let chosen =
            self.item.choices().into_iter().find(|choice| Some(choice.id.as_str()) == self.option);
        let belief = chosen.and_then(|choice| choice.belief.as_ref());
        !self.is_right && *belief.unwrap_or(&self.item.misconception) == topic.id
    }
}

/// A reader's cards at one moment.
pub struct Memory<Cards> {
    /// Where the cards are.
    pub store: Cards,
    /// In minutes since 1970.
    pub now: u32,
}

impl<Cards: Store> Memory<Cards> {
    /// The card of a topic, if the reader has one.
    pub fn card(&self, topic: &str) -> Option<StoredCard> {
        StoredCard::load(&self.store, topic)
    }

    /// The ids of the questions in which the reader has picked a belief's option, oldest first. If there are any, the
    /// belief is named.
    pub fn named_by(&self, topic: &TopicView) -> Vec<String> {
        self.card(&topic.id).map_or(Vec::new(), |card| card.questions_among(&topic.stated_by))
    }

    /// The [option](crate::record::pick_id) with which the reader has last named a belief.
    pub fn last_pick(&self, topic: &TopicView) -> Option<String> {
        self.card(&topic.id)?.picks.into_iter().rfind(|pick| topic.stated_by.contains(pick))
    }

    /// Makes a topic due after a mistake in a level, or an interview answer that left out a point about it.
    /// Returns whether that could be saved.
    pub fn missed(&self, topic: &str) -> bool {
        self.after_mistake(topic).save(&self.store, topic)
    }

    /// Moves the cards that an answer says something about. `topics` has to include those that the question
    /// [touches](TopicView::is_touched_by). Returns whether the cards could be saved.
    pub fn answered(&self, answer: CheckedAnswer<'_>, topics: &[TopicView]) -> bool {
        let item = answer.item;
        let touched = || topics.iter().filter(|topic| topic.is_touched_by(item));
        // A second try says nothing about other topics than the belief that the first one has named.
        let is_second_try =
            answer.is_lucky && touched().any(|topic| self.named_by(topic).last() == Some(&item.id));

        let mut is_saved = true;
        for topic in touched() {
            let moved = if !answer.is_right {
                self.after_wrong_answer(topic, answer)
            } else if !item.is_scored() || is_second_try {
                None
            } else {
                self.after_right_answer(topic, answer)
            };
            if let Some(mut card) = moved.or_else(|| self.passed_over(topic, answer)) {
                card.last.clone_from(&item.id);
                is_saved &= card.save(&self.store, &topic.id);
            }
        }
        is_saved
    }

    /// Moves the cards at the end of a self-test. A right answer doesn't clear a belief that the same test has named,
    /// now or on an earlier try. Returns whether the cards could be saved.
    pub fn finished_test(&self, answers: &[CheckedAnswer<'_>], topics: &[TopicView]) -> bool {
        let mut is_saved = true;
        for answer in answers.iter().filter(|answer| !answer.is_right) {
            is_saved &= self.answered(*answer, topics);
        }

        let is_in_test = |id: &String| answers.iter().any(|answer| answer.item.id == *id);
        let mut others = topics.to_vec();
        others.retain(|topic| {
            let is_missed = answers.iter().any(|answer| answer.blames(topic));
            !is_missed && !self.named_by(topic).iter().any(is_in_test)
        });
        for answer in answers.iter().filter(|answer| answer.is_right) {
            is_saved &= self.answered(*answer, &others);
        }
        is_saved
    }

    fn after_mistake(&self, topic: &str) -> StoredCard {
        let ladder = review(None, false, false, self.now);
        match self.card(topic) {
            Some(before) => StoredCard { ladder, is_known: false, ..before },
            None => StoredCard::new(ladder),
        }
    }

    fn after_wrong_answer(
        &self,
        topic: &TopicView,
        answer: CheckedAnswer<'_>,
    ) -> Option<StoredCard> {
        let CheckedAnswer { item, option, .. } = answer;
        if !answer.blames(topic) {
            return None;
        }

        let mut card = self.after_mistake(&topic.id);
        card.mistake = option.map(str::to_owned);
        if let Some(option) = option {
            card.add_pick(&item.id, option);
        }
        Some(card)
    }

    fn after_right_answer(
        &self,
        topic: &TopicView,
        answer: CheckedAnswer<'_>,
    ) -> Option<StoredCard> {
        let CheckedAnswer { item, is_lucky, is_in_review, .. } = answer;
        let before = self.card(&topic.id);
        let named_by = self.named_by(topic);
        let counts = if named_by.is_empty() {
            // Only the review clears such a miss: in a lesson, the explanation is right above the next question.
            let is_missed = before.as_ref().is_some_and(|card| !card.is_known);
            topic.is_tested_by(item) && (is_in_review || !is_missed)
        } else {
            let is_proof = item.offers(&topic.id) && !named_by.contains(&item.id) && !is_lucky;
            is_proof || (is_in_review && topic.asks(item, &named_by))
        };
        if !counts {
            return None;
        }

        let ladder = review(before.as_ref().map(|card| card.ladder), true, is_lucky, self.now);
        Some(match before {
            Some(before) if is_lucky => StoredCard { ladder, mistake: None, ..before },
            _ => StoredCard { is_known: !is_lucky, ..StoredCard::new(ladder) },
        })
    }

    /// The card that the review may have asked this question for, when the answer has blamed another. The card only
    /// notes the question, so that the next one gets its turn.
    fn passed_over(&self, topic: &TopicView, answer: CheckedAnswer<'_>) -> Option<StoredCard> {
        let was_asked = answer.is_in_review && topic.asks(answer.item, &self.named_by(topic));
        self.card(&topic.id).filter(|_| was_asked)
    }
}
