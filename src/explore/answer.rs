//! What the explorer answers.

use super::{fault_kind::FaultKind, options::Options, risk::Risks};
use crate::{
    ids::{Cast, ClientId, LockId},
    timeline::{
        Slip,
        ast::{NoEffectKind, Property},
    },
};

/// The answer to "Can it still go wrong?"
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "serde", serde(rename_all = "kebab-case"))]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "ExploreAnswer"))]
pub enum Answer {
    /// Yes: there's an example.
    Broken,
    /// No, in no order, as long as the assumptions hold.
    Safe,
    /// Nothing was found before the limit was reached. This proves nothing.
    Stopped,
    /// Nothing went wrong, but the text proves nothing: [`Report::reason`] says why.
    NothingToBreak,
}

/// The order that works and differs least from an example.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "serde", serde(rename_all = "camelCase"))]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Near {
    /// The order, as a timeline.
    pub text: String,
    /// The step that differs, without its times.
    pub step: String,
    /// It happens earlier than in the example. Otherwise, it happens later.
    pub is_earlier: bool,
}

/// Something that can go wrong.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[non_exhaustive]
pub enum Problem {
    /// A property is violated.
    Property(Property),
    /// The goal at this place among the text's goals is violated.
    Goal(usize),
    /// Each of several clients waits for a lock that the next one holds, until a lease expires.
    Deadlock,
    /// A client never gets the lock.
    Starved,
    /// A client releases a lock that another one holds. Only the proof of a claim about that has this problem.
    #[doc(hidden)]
    ForeignRelease,
}

impl Problem {
    /// As in JSON: the name of the property, `goal`, `deadlock` or `starved`.
    #[must_use]
    pub fn as_text(self) -> &'static str {
        match self {
            Self::Property(property) => property.as_text(),
            Self::Goal(_) => "goal",
            Self::Deadlock => "deadlock",
            Self::Starved => "starved",
            Self::ForeignRelease => "foreign-release",
        }
    }
}

/// A problem, and an order that has it.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[non_exhaustive]
pub struct Finding {
    /// What goes wrong.
    pub problem: Problem,
    /// The order, as a timeline. The simulator has run it, and found that problem.
    pub text: String,
}

/// Why a text in which nothing goes wrong isn't called safe.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "serde", serde(rename_all = "kebab-case"))]
#[non_exhaustive]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "ExploreReason"))]
pub enum Reason {
    /// Its clients never get in each other's way, with or without a fence.
    NoLateWrite,
    /// It doesn't say what a client does after another answer: see [`Report::open`].
    Open,
    /// Its clients can wait for each other.
    Deadlock,
    /// A client never gets the lock.
    Starved,
    /// A store forgets its fence and accepts an older token. The text doesn't show what comes of that.
    FenceLost,
    /// A goal is about a row that nobody writes.
    UnwrittenGoal,
    /// A name looks like a misspelling of another, and counts as a second client, row or task.
    MisspeltName,
    /// A client is paused, crashed, cut off or given a wrong clock, and never acts.
    IdleClient,
    /// The simulator ignores one of the text's faults.
    IgnoredFault,
}

impl Slip {
    pub(super) fn reason(&self) -> Reason {
        match self {
            Self::Name(_) => Reason::MisspeltName,
            Self::Goal(_) => Reason::UnwrittenGoal,
            Self::NoEffect(found) => match found.kind {
                NoEffectKind::IdleClient => Reason::IdleClient,
                NoEffectKind::IgnoredFault(_) => Reason::IgnoredFault,
            },
        }
    }
}

/// A line after which a timeline's client does nothing. In another order, it gets another answer there.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[non_exhaustive]
pub struct OpenLine {
    /// The line of the text, from 0.
    pub line: u32,
    /// Its client.
    pub client: ClientId,
    /// The client reads there. Otherwise, it's denied the lock.
    pub reads: bool,
    /// The timeline as a program, with a comment where something is missing.
    pub program: String,
}

/// A client is denied a lock, and goes on as if it had got it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct IgnoredDenial {
    pub(crate) client: ClientId,
    /// The line of its request, from 0.
    pub(crate) line: u32,
}

/// A client releases a lock that another one holds. By itself, that doesn't make a text broken.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum ForeignRelease {
    InOwnRun { client: ClientId, holder: ClientId },
    InOtherOrder,
}

/// Where the explorer tries less than everything.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[non_exhaustive]
pub enum Bound {
    /// A token from a clock is only tried below, equal to and above each known one.
    ClockValues,
    /// A store with a gap writes in the order in which it has checked.
    Gap,
    /// Some orders were left out because they don't fit the lengths of leases, jobs, gaps and outages.
    Lengths,
    /// Harm was found in an order that no timeline could show. If that harm would decide, the answer isn't "safe".
    Unconfirmed,
    /// The examples have all times of the text multiplied by one factor, to fit between a millisecond and a day.
    Scaled,
    /// An example sets a lock's clock forward, since waiting for its lease to expire would take more than a day.
    SkippedTime,
}

/// What came of trying every order of a program or a timeline.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Report {
    /// The answer.
    pub answer: Answer,
    /// Why the answer is [`Answer::NothingToBreak`].
    pub reason: Option<Reason>,
    /// What makes it broken: a violated goal or, without goals, harm. Workers that wait in vain are harm. The first
    /// example needs the least bad luck: if possible, no pause and no fault. Of the others, the worst comes first.
    pub broken: Vec<Finding>,
    /// The worst of `broken`, however much bad luck it needs.
    pub worst: Option<Finding>,
    /// What doesn't decide the answer, but needs attention: harm where goals decide, and clients that wait in vain.
    pub harm: Vec<Finding>,
    /// Causes, such as tokens that go backward. They explain harm, but do none by themselves.
    pub possible: Vec<Finding>,
    /// For a broken timeline: an order next to the first example that works.
    pub near: Option<Near>,
    /// What the timeline leaves open.
    pub open: Option<OpenLine>,
    /// The bounds that apply to this text.
    pub bounds: Vec<Bound>,
    /// Number of orders that were tried. Each stands for others that come to the same. The highest number stands for
    /// itself and all above it.
    pub orders: u64,
    /// Number of different states that occurred.
    pub states: u32,
    /// Everything was tried. If not, more may go wrong than was found.
    pub complete: bool,
    /// What was assumed: what was asked for, unless the timeline itself does otherwise.
    pub options: Options,
    /// The kinds of fault that were tried.
    pub fault_kinds: Vec<FaultKind>,
    /// It's broken, but only if a pause or a message outlasts a lease.
    pub needs_long_pause: bool,
    /// Short pauses were asked for, but the text's own run does harm with a long one.
    pub drops_short_pauses: bool,
    /// For a safe program: the lines with requests or jobs that no order has reached, from 0.
    pub unreached: Vec<u32>,
    /// For a safe answer: the text has writes, and none was accepted in any order.
    pub accepts_no_write: bool,
    /// The goals, as the text has them.
    pub goals: Vec<String>,
    /// The text is a program.
    pub is_program: bool,
    /// The text has `expect` lines. They're about its own order.
    pub has_expects: bool,
    /// The names behind the ids here, and in a remedy for the same text.
    pub cast: Cast,
    /// For [the proof of a claim](super::Explorer::for_claim): what there was to break.
    #[doc(hidden)]
    pub risks: Risks,
    /// The slip that [`Self::reason`] is about.
    pub(crate) slip: Option<Slip>,
    /// The denial that a client ignores in the first example.
    #[doc(hidden)]
    pub ignored_denial: Option<IgnoredDenial>,
    /// If some order has one.
    pub(crate) foreign_release: Option<ForeignRelease>,
    /// The locks that a crash leaves held for ever, if crashes were tried and no example decides the answer.
    pub(crate) stuck_after_crash: Vec<LockId>,
}
