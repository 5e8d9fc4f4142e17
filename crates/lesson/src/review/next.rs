//! Chooses the questions of the review page: those that are due, or a round of practice.

use super::{ladder::in_turn, memory::Memory, topic::TopicView};
use crate::{
    question::Question,
    record::{Ladder, Store},
};

const QUESTIONS_OF_A_ROUND: usize = 5;

impl<Cards: Store> Memory<Cards> {
    /// A question for each card that is due.
    pub fn due<'a>(
        &self,
        items: &'a [Question<String>],
        topics: &[TopicView],
    ) -> Vec<&'a Question<String>> {
        let (begun, cards): (Vec<&TopicView>, Vec<Ladder>) =
            topics.iter().filter_map(|topic| Some((topic, self.card(&topic.id)?.ladder))).unzip();
        let due: Vec<_> = in_turn(&cards, self.now).into_iter().map(|place| begun[place]).collect();
        self.questions(items, &due)
    }

    /// A few questions on what the reader has missed, or else hasn't tried. After that, all topics take turns.
    pub fn practice<'a>(
        &self,
        items: &'a [Question<String>],
        topics: &[TopicView],
        round: usize,
    ) -> Vec<&'a Question<String>> {
        let mut missed = Vec::new();
        let mut untried = Vec::new();
        let mut known = Vec::new();
        for topic in topics {
            match self.card(&topic.id) {
                Some(card) if card.is_known => known.push(topic),
                Some(card) => {
                    let rank = card.ladder.rank();
                    let place = missed.partition_point(|(other, _)| *other <= rank);
                    missed.insert(place, (rank, topic));
                }
                None if topic.is_retired => {}
                None => untried.push(topic),
            }
        }
        let missed = missed.into_iter().map(|(_, topic)| topic).collect();
        let start = round.wrapping_mul(QUESTIONS_OF_A_ROUND) % known.len().max(1);
        known.rotate_left(start);

        let mut lists =
            [missed, untried, known].into_iter().map(|list| self.questions(items, &list));
        let mut questions = lists.find(|list| !list.is_empty()).unwrap_or_default();
        questions.truncate(QUESTIONS_OF_A_ROUND);
        questions
    }

    /// For each topic, the next question after its last one. Two topics share a question only if they have no other.
    fn questions<'a>(
        &self,
        items: &'a [Question<String>],
        topics: &[&TopicView],
    ) -> Vec<&'a Question<String>> {
        let mut chosen = Vec::new();
        for topic in topics {
            let last = self.card(&topic.id).map(|card| card.last).unwrap_or_default();
            let named_by = self.named_by(topic);
            let place = items.iter().position(|item| item.id == last && topic.is_touched_by(item));
            let (earlier, later) = items.split_at(place.map_or(0, |place| place + 1));

            let mut asked = later.iter().chain(earlier).filter(|item| topic.asks(item, &named_by));
            if let Some(next) = asked.find(|item| !chosen.contains(item)) {
                chosen.push(next);
            }
        }
        chosen
    }
}
