//! How far a reader is in a level, and how that is stored and shared.

use fencelab::explore::game::{Action, schedule_from_text, schedule_to_text};
use fencelab_lesson::level::{Level, Verdict};

/// Not below the prefix of progress: it says nothing about what the reader has done.
pub const LANGUAGE_KEY: &str = "fencelab:code";

fencelab::words! {
    /// The parts of a level.
    #[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
    pub enum Stage;

    #[default]
    Review = "review",
    Break = "break",
    Fix = "fix",
    Done = "done",
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Progress {
    pub stage: Stage,
    /// What the reader has played against the code under review.
    pub schedule: Vec<Action>,
    /// The place of the chosen patch among the versions, or 0.
    pub version: usize,
    /// It stays so when the reader plays again.
    pub is_solved: bool,
}

impl Progress {
    /// `solved` or `started`, the stage, the schedule and the patch's id, with tabs between them.
    /// `stored` is the text that it replaces: another tab may have solved the level since this one opened it.
    pub fn to_text_over(&self, stored: Option<&str>, level: &Level) -> String {
        let is_solved = self.is_solved || stored.is_some_and(says_solved);
        let solved = if is_solved { "solved" } else { "started" };
        let (schedule, patch) =
            (schedule_to_text(&self.schedule), &level.versions[self.version].id);
        [solved, self.stage.as_text(), &schedule, patch].join("\t")
    }

    /// If the level has changed since, it starts over. What was solved stays solved.
    pub fn from_text(text: &str, level: &Level) -> Self {
        let mut fields = text.split('\t').skip(1);
        let is_solved = says_solved(text);
        let mut rest = || {
            let (stage, schedule) =
                (fields.next()?.parse().ok()?, schedule_from_text(fields.next()?)?);
            let patch = fields.next()?;
            let version = level.versions.iter().position(|it| it.id == patch)?;
            let position = level.game(&level.versions[0])?.position(&schedule)?;
            let is_safe = level.versions[version].verdict == Verdict::Safe;
            let fits = match stage {
                Stage::Review | Stage::Break => version == 0,
                Stage::Fix => position.is_broken && !is_safe,
                Stage::Done => is_safe,
            };
            fits.then_some(Self { stage, schedule, version, is_solved })
        };
        rest().unwrap_or(Self { is_solved, ..Self::default() })
    }
}

fn says_solved(text: &str) -> bool {
    text.split('\t').next() == Some("solved")
}

const LINK: &str = "#order=";

/// The `#…` of a link to a schedule: `#order=4-1x21`. The count shows if its end was cut off.
pub fn to_link(schedule: &[Action]) -> String {
    format!("{LINK}{}-{}", schedule.len(), schedule_to_text(schedule))
}

/// Whether this `#…` is meant as such a link.
pub fn is_link(hash: &str) -> bool {
    hash.starts_with(LINK)
}

/// `None` if the link is damaged, or isn't possible in this level.
pub fn from_link(hash: &str, level: &Level) -> Option<Vec<Action>> {
    let schedule = schedule_from_text(hash.split_once('-')?.1).filter(|it| to_link(it) == hash)?;
    level.game(&level.versions[0])?.position(&schedule).map(|_| schedule)
}
