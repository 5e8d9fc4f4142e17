//! How far a reader is in a level or a challenge: `solved` or `started`, a tab, and the reader's work.

use super::{Store, key};
use crate::level::{Level, Verdict};
use fencelab::explore::game::{Action, schedule_from_text, schedule_to_text};

fencelab::words! {
    /// The parts of a level.
    #[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
    pub enum LevelStage;

    /// The reader approves the code, or doesn't.
    #[default]
    Review = "review",
    /// The reader plays against it.
    Break = "break",
    /// The reader chooses a patch.
    Fix = "fix",
    /// That patch is safe.
    Done = "done",
}

/// The progress in a level.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct LevelProgress {
    /// Where the reader is.
    pub stage: LevelStage,
    /// What the reader has played against the code under review.
    pub schedule: Vec<Action>,
    /// The place of the chosen patch among the versions, or 0.
    pub version: usize,
    /// It stays so when the reader plays again.
    pub is_solved: bool,
}

impl LevelProgress {
    /// If the level has changed since, it starts over. What was solved stays solved.
    pub fn load(store: &impl Store, level: &Level) -> Self {
        let text = store.load(&key::level(&level.id)).unwrap_or_default();
        Self { is_solved: says_solved(&text), ..Self::of_work(&text, level).unwrap_or_default() }
    }

    /// Returns whether that worked.
    pub fn save(&self, store: &impl Store, level: &Level) -> bool {
        let schedule = schedule_to_text(&self.schedule);
        let patch = &level.versions[self.version].id;
        save(store, &level.id, self.is_solved, &format!("{}\t{schedule}\t{patch}", self.stage))
    }

    fn of_work(text: &str, level: &Level) -> Option<Self> {
        let mut fields = text.split('\t').skip(1);
        let stage = fields.next()?.parse().ok()?;
        let schedule = schedule_from_text(fields.next()?)?;
        let patch = fields.next()?;

        let version = level.versions.iter().position(|version| version.id == patch)?;
        let position = level.game(&level.versions[0])?.position(&schedule)?;
        let is_safe = level.versions[version].verdict == Verdict::Safe;
        let fits = match stage {
            LevelStage::Review | LevelStage::Break => version == 0,
            LevelStage::Fix => position.is_broken && !is_safe,
            LevelStage::Done => is_safe,
        };
        fits.then_some(Self { stage, schedule, version, is_solved: false })
    }
}

/// The progress in a challenge.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ChallengeProgress {
    /// The reader's draft.
    pub script: String,
    /// It stays so when the reader changes the script.
    pub is_solved: bool,
}

impl ChallengeProgress {
    /// `None` if the challenge isn't begun.
    pub fn load(store: &impl Store, id: &str) -> Option<Self> {
        let text = store.load(&key::level(id))?;
        let (_, script) = text.split_once('\t')?;
        Some(Self { script: script.to_owned(), is_solved: says_solved(&text) })
    }

    /// Returns whether that worked.
    pub fn save(&self, store: &impl Store, id: &str) -> bool {
        save(store, id, self.is_solved, &self.script)
    }
}

fn says_solved(text: &str) -> bool {
    text.split('\t').next() == Some("solved")
}

fn save(store: &impl Store, id: &str, is_solved: bool, work: &str) -> bool {
    // Another tab may have solved it since this one opened it.
    let was_solved = store.load(&key::level(id)).is_some_and(|text| says_solved(&text));
    let state = if is_solved || was_solved { "solved" } else { "started" };
    store.save(&key::level(id), &format!("{state}\t{work}"))
}
