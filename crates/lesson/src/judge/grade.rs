//! What the judge answers.

use crate::text::Words;
use fencelab::{
    explore::{Finding, Report},
    ids::Cast,
    timeline::{Diagnostic, Parsed, ast::Property},
    verdict::{Checked, MissedGoal},
};
use std::mem::discriminant;

/// What came of an answer.
#[derive(Clone, PartialEq, Debug)]
pub enum Grade {
    /// It keeps every rule.
    Pass(Evidence),
    /// The ways in which it breaks the first rule that it breaks. There's at least one.
    Fail(Vec<Reason>),
    /// Nothing is known.
    Undecided(Limit),
}

/// What a pass rests on.
#[derive(Clone, PartialEq, Debug)]
pub enum Evidence {
    /// It's the same story. No goal was checked.
    Story,
    /// This timeline meets its goals.
    Goals(Box<Parsed>),
    /// A program is safe in every order.
    Search(Box<Report>),
    /// What a level assumes, and then what holds in every order.
    Level(Words, Words),
}

/// Why an answer couldn't be judged.
#[derive(Clone, PartialEq, Debug)]
pub enum Limit {
    /// A run has too many events.
    Events,
    /// The search stopped after this many states.
    States(u32),
    /// The search ended without an answer.
    Search(Box<Report>),
    /// Not every order could be tried by a level's rules.
    Level,
}

/// Why an answer fails. Steps and lines are quoted as they're written.
#[derive(Clone, PartialEq, Debug)]
pub enum Reason {
    /// The answer's first error.
    Unreadable(Box<Diagnostic>),
    /// It's a program, and the exercise is a timeline.
    NoTimeline,
    /// It's a timeline, and the exercise is a program.
    NoProgram,
    /// The exercise's controls don't lead to it.
    NotOffered,
    /// This line had to stay.
    LineChanged(String),
    /// The exercise has no such client, lock or store.
    NameAdded(String),
    /// This client or store is gone.
    NameRemoved(String),
    /// This store starts with other data.
    DataChanged(String),
    /// This client's or lock's clock was changed.
    ClockChanged(String),
    /// A step isn't the exercise's.
    Step {
        /// How it differs.
        how: Departure,
        /// The exercise's step or, if it has none, the answer's.
        text: String,
        /// Who does what, whatever the details.
        topic: String,
    },
    /// These two steps changed places.
    Moved(String, String),
    /// This step was moved across the end of the lease that the second one asks for.
    MovedPastLease(String, String),
    /// Nothing stands for the first fault of a lock. The second would.
    LockFaultDropped(String, String),
    /// Two workers use this key, so only one of their writes takes effect.
    SharedKey(String),
    /// This client writes although it knows that it has no lock.
    Unlocked(String),
    /// This client writes `from read` without a read under its lock.
    Unread(String),
    /// This worker's retry is rejected even if its first request never arrived.
    RetryRejected(String),
    /// The workers no longer share a lock.
    SeparateLocks,
    /// The clients can't be run in turns.
    NoTurns,
    /// A row ends otherwise when some workers take turns.
    OtherResult {
        /// In their order.
        workers: Vec<String>,
        /// The store, with the row if that has a name.
        row: String,
        /// What it holds in the answer.
        found: Option<String>,
        /// What it holds in the exercise.
        wanted: Option<String>,
    },
    /// When these workers take turns, this row is never written.
    NothingWritten(Vec<String>, String),
    /// When these workers take turns, a job isn't finished.
    JobUndone(Vec<String>),
    /// This client no longer gets the lock.
    LockedOut(String),
    /// No write is accepted any more.
    NoWriteAccepted,
    /// No job is finished any more.
    NoJobDone,
    /// Its run has a harm that the exercise's doesn't.
    NewHarm(Property),
    /// This lock never expires.
    EndlessLock(String),
    /// With the exercise's lease, it fails for this reason.
    Postpones(Box<Reason>),
    /// If this worker crashes after this statement, nobody finishes the work.
    NoTakeover(String, String),
    /// This goal doesn't fit the answer.
    GoalUnreadable(String, Box<Diagnostic>),
    /// Its run misses an `always` or `finally` line.
    GoalMissed(Box<(MissedGoal, Cast)>),
    /// Its run misses an `expect` line.
    Unmet(Box<(Checked, Cast)>),
    /// Its run meets the goal, but this happens in the order of this timeline.
    AnotherOrder(Property, String),
    /// An order of a program misses its goals.
    Broken(Box<Report>),
    /// It meets its goals only by going wrong in this way.
    Spoilt(Finding),
    /// An order breaks this promise of a level.
    LevelBroken(Words),
    /// When its workers take turns, it misses this line of a level's result.
    LevelIdle(Box<(Checked, Cast)>),
}

/// How a step differs from the exercise's.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Departure {
    /// The answer lacks it.
    Removed,
    /// It does something else.
    Changed,
    /// Its request takes another time.
    Delayed,
    /// Its request or the reply is lost or copied, or no longer is.
    Mishap,
    /// The exercise lacks it.
    Added,
    /// It forges a token or damages a store.
    Sabotage,
    /// It now comes before its client's `acquire`.
    BeforeAcquire,
}

impl Grade {
    /// A rule that has nothing against an answer.
    pub(super) const KEPT: Self = Self::Pass(Evidence::Story);

    /// Whether the answer earns the point.
    #[must_use]
    pub fn is_pass(&self) -> bool {
        matches!(self, Self::Pass(_))
    }

    /// Why the answer fails, if it does.
    #[must_use]
    pub fn reason(&self) -> Option<&Reason> {
        match self {
            Self::Fail(reasons) => reasons.first(),
            Self::Pass(_) | Self::Undecided(_) => None,
        }
    }
}

impl FromIterator<Reason> for Grade {
    fn from_iter<I: IntoIterator<Item = Reason>>(reasons: I) -> Self {
        let reasons = Vec::from_iter(reasons);
        if reasons.is_empty() { Self::KEPT } else { Self::Fail(reasons) }
    }
}

impl From<Reason> for Grade {
    fn from(reason: Reason) -> Self {
        Self::Fail(vec![reason])
    }
}

impl Reason {
    /// Whether two answers break a rule in the same way, apart from numbers and spelling.
    pub(super) fn is_like(&self, other: &Self) -> bool {
        match (self, other) {
            (
                Self::Step { how: how @ (Departure::Added | Departure::Sabotage), topic, .. },
                Self::Step { how: other_how, topic: other_topic, .. },
            ) => how == other_how && topic == other_topic,
            (
                Self::Moved(..) | Self::MovedPastLease(..),
                Self::Moved(..) | Self::MovedPastLease(..),
            ) => true,
            (
                Self::EndlessLock(_)
                | Self::Postpones(_)
                | Self::NoTakeover(..)
                | Self::GoalMissed(_)
                | Self::Spoilt(_),
                _,
            ) => discriminant(self) == discriminant(other),
            _ => self == other,
        }
    }
}
