//! Whether a level or a challenge was solved without a wrong answer or a hint: the best star, a tab, and the history.

use super::{Store, key};

fencelab::words! {
    /// What a reader can earn in a level. Stars don't count for scores.
    #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
    pub enum Star;

    /// Not solved, or with a wrong answer or a hint.
    #[default]
    None = "none",
    /// Without a wrong answer or a hint, but not at the first try.
    Again = "again",
    /// At the first try.
    First = "first",
}

/// What a reader does that matters for the star.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[expect(missing_docs, reason = "their names say it")]
pub enum Move {
    WrongAnswer,
    Hint,
    Solve,
    PlayAgain,
}

/// The letters of a history.
const WRONG: char = 'w';
const HINTED: char = 'h';
/// The level was begun before there were stars.
const UNKNOWN: char = 'u';
const REPLAYED: char = 'r';

/// A reader's stars in one level.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Stars {
    /// The best of all plays.
    pub best: Star,
    /// A letter for each thing that has happened in the current play.
    history: String,
}

impl Stars {
    /// `None` if nothing of the level is stored.
    pub fn load(store: &impl Store, id: &str) -> Option<Self> {
        let Some(text) = store.load(&key::stars(id)) else {
            store.load(&key::level(id))?;
            return Some(Self { best: Star::None, history: UNKNOWN.into() });
        };
        let (best, history) = text.split_once('\t').unwrap_or((&text, ""));
        Some(Self { best: best.parse().unwrap_or_default(), history: history.to_owned() })
    }

    /// Saves the stars after a move. Call it before the level's progress is saved. What is stored goes first, since
    /// another tab may have changed it.
    #[must_use]
    pub fn saved_after(&self, made: Option<Move>, store: &impl Store, id: &str) -> Self {
        let mut stars = Self::load(store, id).unwrap_or_else(|| self.clone());
        match made {
            Some(Move::WrongAnswer) if !stars.was_wrong() => stars.history.push(WRONG),
            Some(Move::Hint) if !stars.was_hinted() => stars.history.push(HINTED),
            Some(Move::Solve) => stars.best = stars.best.max(stars.at_stake()),
            Some(Move::PlayAgain) => stars.history = REPLAYED.into(),
            Some(Move::WrongAnswer | Move::Hint) | None => {}
        }
        store.save(&key::stars(id), &format!("{}\t{}", stars.best, stars.history));
        stars
    }

    /// Whether the current play has had a wrong answer.
    #[must_use]
    pub fn was_wrong(&self) -> bool {
        self.history.contains(WRONG)
    }

    /// Whether the current play has had a hint.
    #[must_use]
    pub fn was_hinted(&self) -> bool {
        self.history.contains(HINTED)
    }

    /// The star that the current play can still earn.
    #[must_use]
    pub fn at_stake(&self) -> Star {
        if self.history.contains([WRONG, HINTED, UNKNOWN]) {
            Star::None
        } else if self.history.contains(REPLAYED) {
            Star::Again
        } else {
            Star::First
        }
    }
}
