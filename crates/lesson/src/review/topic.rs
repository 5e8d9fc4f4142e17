//! What a page has to know about a topic's questions on all other pages.

use crate::question::Question;
use serde::{Deserialize, Serialize};

/// A topic of the review, as a page gets it.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct TopicView {
    /// The reader's card is stored under it.
    pub id: String,
    /// Whether it's only for readers who have its card.
    pub is_retired: bool,
    /// Whether it's the `misconception` of a question that the review asks.
    pub has_own_questions: bool,
    /// The [options](crate::record::pick_id) that state its belief, also in guesses and retired questions.
    pub stated_by: Vec<String>,
    /// The ids of the questions that offer its belief, and that the review may ask for it.
    pub offered_by: Vec<String>,
}

impl TopicView {
    /// Whether an answer to this question can move the topic's card.
    #[must_use]
    pub fn is_touched_by(&self, item: &Question<String>) -> bool {
        item.misconception == self.id || item.offers(&self.id)
    }

    /// Whether a right answer counts for the topic while its belief isn't named.
    pub(super) fn is_tested_by(&self, item: &Question<String>) -> bool {
        item.misconception == self.id || (!self.has_own_questions && self.is_offered_by(item))
    }

    /// Whether the review asks this question for the topic. `named_by` has the questions that have named its belief.
    ///
    /// Every named belief needs a way out. Once all questions that offer it have named it, that's the one from longest
    /// ago. If none offers it, that's any on its topic.
    pub(super) fn asks(&self, item: &Question<String>, named_by: &[String]) -> bool {
        if named_by.is_empty() || self.offered_by.is_empty() {
            return self.is_tested_by(item) && !item.is_retired;
        }
        let last_pick = |id: &String| named_by.iter().rposition(|missed| missed == id);
        self.is_offered_by(item)
            && self.offered_by.iter().all(|other| last_pick(&item.id) <= last_pick(other))
    }

    fn is_offered_by(&self, item: &Question<String>) -> bool {
        item.offers(&self.id) && self.offered_by.contains(&item.id)
    }
}
