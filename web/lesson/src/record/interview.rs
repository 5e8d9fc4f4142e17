//! The answer to an interview: the stage, the ticked ids and what was typed, with tabs between them.
//!
//! A missed point that was added later stands among the ids as `!ID`, which shows that the reader was asked for it.

use super::{
    Store,
    card::{StoredCard, missed_point},
    key,
};
use crate::question::interview::Point;

fencelab::words! {
    /// The screens of the interview.
    #[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
    #[expect(missing_docs, reason = "their names say it")]
    pub enum InterviewStage;

    #[default]
    Ask = "ask",
    Answer = "answer",
    Tick = "tick",
    FollowUp = "follow-up",
}

/// How far the reader is in the interview.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct InterviewAnswer {
    /// The screen.
    pub stage: InterviewStage,
    /// The ids of the points that the reader has made.
    pub ticked: Vec<String>,
    /// The reader's own words.
    pub typed: String,
}

impl InterviewAnswer {
    /// An answer that was complete before points were added stays complete.
    pub fn load(store: &impl Store, lesson: &str, points: &[Point<String>]) -> Option<Self> {
        let text = store.load(&key::interview(lesson))?;
        let (stage, rest) = text.split_once('\t')?;
        let (ids, typed) = rest.split_once('\t')?;
        let (marks, ticked): (Vec<_>, Vec<_>) = ids
            .split_whitespace()
            .map(str::to_owned)
            .partition(|id| points.iter().any(|point| missed_mark(point) == *id));
        let mut answer = Self { stage: stage.parse().ok()?, ticked, typed: typed.to_owned() };

        let missed = answer.missed(points);
        let was_complete = answer.stage == InterviewStage::FollowUp
            && marks.is_empty()
            && missed.iter().all(|point| point.added_later && !is_on_card(point, store, lesson));
        if was_complete {
            answer.ticked.extend(missed.iter().map(|point| point.id.clone()));
        }
        Some(answer)
    }

    /// Returns whether that worked.
    pub fn save(&self, store: &impl Store, lesson: &str, points: &[Point<String>]) -> bool {
        let mut ids = self.ticked.clone();
        if self.stage == InterviewStage::FollowUp {
            let later = self.missed(points).into_iter().filter(|point| point.added_later);
            ids.extend(later.map(missed_mark));
        }
        let text = format!("{}\t{}\t{}", self.stage, ids.join(" "), self.typed);
        store.save(&key::interview(lesson), &text)
    }

    /// The points that aren't ticked.
    #[must_use]
    pub fn missed<'p>(&self, points: &'p [Point<String>]) -> Vec<&'p Point<String>> {
        points.iter().filter(|point| !self.ticked.contains(&point.id)).collect()
    }

    /// The points whose follow-ups are asked: those that were missed or, after a whole answer, the last.
    #[must_use]
    pub fn followed_up<'p>(&self, points: &'p [Point<String>]) -> Vec<&'p Point<String>> {
        let missed = self.missed(points);
        if missed.is_empty() { points.last().into_iter().collect() } else { missed }
    }
}

fn missed_mark(point: &Point<String>) -> String {
    format!("!{}", point.id)
}

/// Version 0.1.1 wrote no `!ID`, so only a card can tell that a point was missed there.
fn is_on_card(point: &Point<String>, store: &impl Store, lesson: &str) -> bool {
    let card = StoredCard::load(store, &point.misconception);
    card.is_some_and(|card| card.mistake == Some(missed_point(lesson, &point.id)))
}
