//! Spaced repetition: decides when a question is asked again, using a fixed ladder of intervals.
//!
//! Five steps, each about three times as long as the one before, are coarser than a fitted model of
//! memory. But they can be explained in one sentence, and forty questions are too few to fit a
//! model. The caller supplies the time, in minutes since 1970.

use crate::record::Ladder;

/// Days until a question is asked again, for each step of the ladder.
const DAYS: [u32; 5] = [1, 3, 8, 21, 60];

const MINUTES_OF_A_DAY: u32 = 24 * 60;

/// Maximum wait in days. A card with a longer wait was answered while the clock was wrong.
pub const DAYS_MAX: u32 = DAYS[DAYS.len() - 1] + 1;

impl Ladder {
    /// Whether the question is due now. If it was answered while the clock was far ahead, it's due
    /// at once.
    #[must_use]
    pub fn is_due(&self, now: u32) -> bool {
        let latest = now.saturating_add(DAYS_MAX * MINUTES_OF_A_DAY);
        self.due <= now || self.due > latest
    }

    /// The card with the lowest rank is asked first.
    pub(super) fn rank(self) -> (bool, u32) {
        (!self.sure_and_wrong, self.due)
    }
}

/// Updates the card of a question after an answer.
///
/// A wrong answer takes it back to the first step, a right guess leaves it where it is, and a right
/// answer that was more than a guess takes it up one step. A right answer before the question is
/// due changes nothing: reading the same page twice in one evening isn't remembering.
#[must_use]
pub fn review(before: Option<Ladder>, is_right: bool, is_guess: bool, now: u32) -> Ladder {
    let step = match (before, is_right, is_guess) {
        (Some(card), true, _) if !card.is_due(now) => return card,
        (_, false, _) | (None, true, true) => 0,
        (Some(card), true, true) => card.step,
        (before, true, false) => before.map_or(1, |card| card.step.saturating_add(1)),
    };
    let step = usize::from(step).min(DAYS.len() - 1);
    let days = DAYS[step];
    Ladder {
        step: u8::try_from(step).unwrap_or(u8::MAX),
        due: now.saturating_add(days * MINUTES_OF_A_DAY),
        sure_and_wrong: false,
    }
}

/// The order in which due questions are asked: first those answered wrong with certainty, then the
/// longest overdue. Returns indexes into `cards`.
#[must_use]
pub fn in_turn(cards: &[Ladder], now: u32) -> Vec<usize> {
    let mut due: Vec<usize> = (0..cards.len()).filter(|place| cards[*place].is_due(now)).collect();
    due.sort_by_key(|place| cards[*place].rank());
    due
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOW: u32 = 1_000_000;

    fn days(card: Ladder) -> u32 {
        (card.due - NOW) / MINUTES_OF_A_DAY
    }

    #[test]
    fn knowing_climbs_and_erring_falls() {
        let mut card = review(None, true, false, NOW);
        let mut steps = vec![(card.due - NOW) / MINUTES_OF_A_DAY];
        for _ in 0..4 {
            let now = card.due;
            card = review(Some(card), true, false, now);
            steps.push((card.due - now) / MINUTES_OF_A_DAY);
        }
        assert_eq!(steps, [3, 8, 21, 60, 60]);
        let fallen = review(Some(card), false, true, card.due);
        assert_eq!(fallen.step, 0);
    }

    #[test]
    fn a_guess_proves_nothing() {
        let guessed = review(None, true, true, NOW);
        assert_eq!(days(guessed), 1);
        let card = Ladder { step: 2, due: NOW, sure_and_wrong: false };
        assert_eq!(review(Some(card), true, true, NOW).step, 2);
    }

    #[test]
    fn an_answer_before_its_time_counts_only_if_it_is_wrong() {
        let card = Ladder { step: 2, due: NOW + 10, sure_and_wrong: false };
        assert_eq!(review(Some(card), true, false, NOW), card);
        let wrong = review(Some(card), false, false, NOW);
        assert_eq!((wrong.step, days(wrong)), (0, 1));
    }

    #[test]
    fn an_answer_from_a_wrong_clock_does_not_wait_for_that_time() {
        // 2099, in minutes since 1970.
        let card = review(None, true, false, 67_850_000);
        assert_eq!(in_turn(&[card], NOW), [0], "it is asked now");
        let again = review(Some(card), true, false, NOW);
        assert_eq!((again.step, days(again)), (2, 8), "and then as ever");
        // The longest wait, and a clock that was set back by an hour since: the card is still
        // valid.
        let card = Ladder { step: 4, due: NOW + 60 * MINUTES_OF_A_DAY + 60, sure_and_wrong: false };
        assert_eq!(in_turn(&[card], NOW), Vec::<usize>::new());
    }

    #[test]
    fn confident_mistakes_come_first() {
        let card = |due, sure_and_wrong| Ladder { step: 0, due, sure_and_wrong };
        let cards = [card(NOW, false), card(NOW - 5, false), card(NOW, true), card(NOW + 1, true)];
        assert_eq!(in_turn(&cards, NOW), [2, 1, 0]);
        assert_eq!(in_turn(&[], NOW), Vec::<usize>::new());
    }
}
