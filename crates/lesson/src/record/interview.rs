//! The answer to an interview: the stage, the ticked ids and what was typed, with tabs between them.
//!
//! A missed point that was added later stands among the ids as `!ID`, which shows that the reader was asked for it.
//!
//! An answer is *finished* once its points are ticked. Before anything replaces a finished answer, it moves to a second key.

use super::{Store, card::StoredCard, key};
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
        Self::read(&store.load(&key::interview(lesson))?, store, lesson, points)
    }

    /// The finished answer before the current one. If that was only spoken, it has the words that were typed last.
    pub fn earlier(store: &impl Store, lesson: &str, points: &[Point<String>]) -> Option<Self> {
        Self::read(&store.load(&key::earlier_interview(lesson))?, store, lesson, points)
    }

    /// The points that the reader's last finished answer has left out.
    pub fn left_out<'p>(
        store: &impl Store,
        lesson: &str,
        points: &'p [Point<String>],
    ) -> Vec<&'p Point<String>> {
        let current = Self::load(store, lesson, points).filter(Self::is_finished);
        match current.or_else(|| Self::earlier(store, lesson, points)) {
            Some(answer) => answer.missed(points),
            // Up to 841fec2e, "Answer again" left only the cards.
            None => {
                points.iter().filter(|point| is_on_card(point, points, store, lesson)).collect()
            }
        }
    }

    fn read(
        text: &str,
        store: &impl Store,
        lesson: &str,
        points: &[Point<String>],
    ) -> Option<Self> {
        let (stage, rest) = text.split_once('\t')?;
        let (ids, typed) = rest.split_once('\t')?;
        let (marks, ticked): (Vec<_>, Vec<_>) = ids
            .split_whitespace()
            .map(str::to_owned)
            .partition(|id| points.iter().any(|point| missed_mark(point) == *id));
        let mut answer = Self { stage: stage.parse().ok()?, ticked, typed: typed.to_owned() };

        let missed = answer.missed(points);
        let was_complete = answer.is_finished()
            && marks.is_empty()
            && missed
                .iter()
                .all(|point| point.added_later && !is_on_card(point, points, store, lesson));
        if was_complete {
            answer.ticked.extend(missed.iter().map(|point| point.id.clone()));
        }
        Some(answer)
    }

    /// Returns whether that worked.
    pub fn save(&self, store: &impl Store, lesson: &str, points: &[Point<String>]) -> bool {
        let stored = Self::load(store, lesson, points);
        if let Some(mut replaced) = stored.filter(|stored| stored.is_finished() && stored != self) {
            if replaced.typed.trim().is_empty() {
                replaced.typed = Self::earlier(store, lesson, points).unwrap_or_default().typed;
            }
            if !store.save(&key::earlier_interview(lesson), &replaced.to_text(points)) {
                return false;
            }
        }
        store.save(&key::interview(lesson), &self.to_text(points))
    }

    fn is_finished(&self) -> bool {
        self.stage == InterviewStage::FollowUp
    }

    fn to_text(&self, points: &[Point<String>]) -> String {
        let mut ids = self.ticked.clone();
        if self.is_finished() {
            let later = self.missed(points).into_iter().filter(|point| point.added_later);
            ids.extend(later.map(missed_mark));
        }
        format!("{}\t{}\t{}", self.stage, ids.join(" "), self.typed)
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

/// Up to 841fec2e, a card named a missed point as `LESSON:POINT`. Version 0.1.1 wrote no `!ID`, so only its cards can tell.
/// A point's topic may have changed since, so this looks at the cards of all `points`.
fn is_on_card(
    point: &Point<String>,
    points: &[Point<String>],
    store: &impl Store,
    lesson: &str,
) -> bool {
    let mut cards = points.iter().filter_map(|other| StoredCard::load(store, &other.misconception));
    cards.any(|card| card.mistake == Some(format!("{lesson}:{}", point.id)))
}
