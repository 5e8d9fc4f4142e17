//! Stars: whether a level or a challenge was solved without a wrong answer or a hint. They don't count for scores.

use super::storage;
use fencelab::{say, wording::Lang};
use fencelab_lesson::level::progress_key;
use yew::prelude::*;

fencelab::words! {
    /// The best that a reader has earned in a level. web/loader/page/kept.ts reads it, too.
    #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
    pub enum Star;

    #[default]
    None = "none",
    /// Without a wrong answer or a hint, but not at the first try.
    Again = "again",
    First = "first",
}

/// What a reader does that matters for the star.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Move {
    WrongAnswer,
    Hint,
    Solve,
    PlayAgain,
}

/// The letters of [`Stars::history`].
const WRONG: char = 'w';
const HINTED: char = 'h';
/// The level was begun before there were stars.
const UNKNOWN: char = 'u';
const REPLAYED: char = 'r';

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Stars {
    best: Star,
    /// A letter for each thing that has happened in the current play.
    history: String,
}

fn key(id: &str) -> String {
    format!("{}:stars", progress_key(id))
}

impl Stars {
    /// Reads the best star, a tab, and the history.
    fn from_text(text: &str) -> Self {
        let (best, history) = text.split_once('\t').unwrap_or((text, ""));
        Self { best: best.parse().unwrap_or_default(), history: history.to_owned() }
    }

    /// `None` if nothing of the level is stored.
    pub fn load(id: &str) -> Option<Self> {
        let stored = storage::load(&key(id)).map(|text| Self::from_text(&text));
        let unknown = || Self { best: Star::None, history: UNKNOWN.into() };
        stored.or_else(|| storage::load(&progress_key(id)).map(|_| unknown()))
    }

    /// Saves the stars after a move. Call it before the level's progress is saved. What is stored goes first, since
    /// another tab may have changed it.
    pub fn saved_after(&self, made: Option<Move>, id: &str) -> Self {
        let mut stars = Self::load(id).unwrap_or_else(|| self.clone());
        if let Some(made) = made {
            stars.note(made);
        }
        storage::save(&key(id), &format!("{}\t{}", stars.best.as_text(), stars.history));
        stars
    }

    fn has(&self, letter: char) -> bool {
        self.history.contains(letter)
    }

    fn note(&mut self, made: Move) {
        match made {
            Move::WrongAnswer if !self.has(WRONG) => self.history.push(WRONG),
            Move::Hint if !self.has(HINTED) => self.history.push(HINTED),
            Move::WrongAnswer | Move::Hint => {}
            Move::Solve => self.best = self.best.max(self.at_stake()),
            Move::PlayAgain => self.history = REPLAYED.into(),
        }
    }

    /// The star that the current play can still earn.
    fn at_stake(&self) -> Star {
        if self.has(WRONG) || self.has(HINTED) || self.has(UNKNOWN) {
            Star::None
        } else if self.has(REPLAYED) {
            Star::Again
        } else {
            Star::First
        }
    }

    /// What there is to win or, once the level is solved, what was won.
    pub fn view(&self, is_solved: bool, lang: Lang) -> Html {
        let sentence = if is_solved { self.won(lang) } else { self.to_win(lang) };
        html! { <p class="fl-stars" data-star={is_solved.then_some(self.best.as_text())}>{ sentence }</p> }
    }

    /// The sign of a solved level.
    pub fn sign(&self) -> &'static str {
        match self.best {
            Star::First => "★",
            Star::Again => "☆",
            Star::None => "✓",
        }
    }

    fn to_win(&self, lang: Lang) -> String {
        match self.at_stake() {
            star if star <= self.best => String::new(),
            Star::First => {
                say!(lang, zh: "一次答对、不看提示，可得一颗星★。", en: "Earn a star ★: get it right first try, no hints.")
            }
            Star::Again | Star::None => {
                say!(lang, zh: "不答错、不看提示，可得一颗重玩星☆。", en: "Solve it without a wrong answer or a hint to earn a replay star ☆.")
            }
        }
    }

    fn won(&self, lang: Lang) -> String {
        let how = match self.best {
            Star::First => {
                return say!(lang, zh: "★ 一次答对，没看提示。", en: "★ Solved at the first try, without hints.");
            }
            Star::Again => {
                return say!(lang, zh: "☆ 重玩通关，没答错，也没看提示。", en: "☆ Solved again, with no wrong answer and no hint.");
            }
            Star::None if self.has(WRONG) => {
                say!(lang, zh: "，中途答错过", en: ", after a wrong answer")
            }
            Star::None if self.has(HINTED) => say!(lang, zh: "，看过提示", en: ", with a hint"),
            Star::None => String::new(),
        };
        say!(lang,
            zh: "✓ 已通关{how}。重玩时不答错、不看提示，可得一颗重玩星☆。",
            en: "✓ Solved{how}. Start over, with no wrong answer and no hint, to earn a replay star ☆.")
    }
}

#[cfg(test)]
mod tests {
    use super::{Move::*, *};

    fn best(stored: &str, moves: &[Move]) -> Star {
        let mut stars = Stars::from_text(stored);
        for made in moves {
            stars.note(*made);
        }
        stars.best
    }

    #[test]
    fn only_a_clean_first_play_earns_the_full_star() {
        assert_eq!(best("", &[Solve]), Star::First);
        assert_eq!(best("", &[WrongAnswer, Solve]), Star::None);
        assert_eq!(best("", &[Hint, Solve]), Star::None);
        assert_eq!(best("none\tw", &[Solve]), Star::None, "a reload forgets nothing");
        assert_eq!(best("none\tu", &[Solve]), Star::None);
    }

    #[test]
    fn playing_again_can_earn_a_star_and_never_loses_one() {
        assert_eq!(best("", &[Hint, Solve, PlayAgain, Solve]), Star::Again);
        assert_eq!(best("", &[Hint, Solve, PlayAgain, Hint, Solve]), Star::None);
        assert_eq!(best("", &[Solve, PlayAgain, WrongAnswer, Solve]), Star::First);
        assert_eq!(best("", &[Solve, PlayAgain, Solve]), Star::First);
    }
}
