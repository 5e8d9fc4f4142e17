//! What a page has to know about a topic's questions on all other pages.

use crate::view::ItemView;

/// A topic of the review, as a page gets it.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct TopicView {
    /// The reader's card is stored under it.
    pub id: String,
    /// Whether it's only for readers who have its card.
    pub is_retired: bool,
    /// Whether it's the `misconception` of a question that the review asks.
    pub has_own_questions: bool,
    /// The [options](super::pick_id) that state its belief, also in guesses and retired questions.
    pub stated_by: Vec<String>,
    /// The ids of the questions that offer its belief, and that the review may ask for it.
    pub offered_by: Vec<String>,
}

impl TopicView {
    /// Whether an answer to this question can move the topic's card.
    #[must_use]
    pub fn is_touched_by(&self, item: &ItemView) -> bool {
        item.misconception == self.id || item.offers(&self.id)
    }

    /// Whether a right answer counts for the topic while its belief isn't named.
    pub(super) fn is_tested_by(&self, item: &ItemView) -> bool {
        item.misconception == self.id || (!self.has_own_questions && self.is_offered_by(item))
    }

    /// Whether the review asks this question for the topic. `named_by` is the question that has named its belief.
    ///
    /// Every named belief needs a way out. If no other question offers it, that's the same one again, and if none does,
    /// any on its topic.
    pub(super) fn asks(&self, item: &ItemView, named_by: Option<&str>) -> bool {
        match named_by {
            Some(named_by) if !self.offered_by.is_empty() => {
                let has_no_other = self.offered_by.iter().all(|id| id == named_by);
                self.is_offered_by(item) && (item.id != named_by || has_no_other)
            }
            _ => self.is_tested_by(item) && !item.is_retired,
        }
    }

    fn is_offered_by(&self, item: &ItemView) -> bool {
        item.offers(&self.id) && self.offered_by.contains(&item.id)
    }
}
