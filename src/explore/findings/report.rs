//! What the explorer answers.

use super::{
    caveat::{Bound, Caveat},
    problem::{Finding, Near},
    risk::Risks,
};
use crate::{
    explore::scenario::{FaultKind, Options},
    ids::{Cast, ClientId},
    timeline::{Parsed, ast::Misspelling},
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
}

/// A slip in a text, which could be why nothing goes wrong.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Slip {
    Name(Misspelling),
    /// A goal about a row that nobody writes, as the text has it.
    Goal(String),
}

impl Slip {
    /// The first slip of a timeline, or of a program's statements.
    pub(crate) fn of(parsed: &Parsed) -> Option<Self> {
        if let Some(misspelling) = &parsed.timeline.misspelling {
            return Some(Self::Name(misspelling.clone()));
        }
        let goal = parsed.timeline.unwritten_goals().next()?;
        Some(Self::Goal(goal.span.of(parsed.text()).to_owned()))
    }

    pub(crate) fn reason(&self) -> Reason {
        match self {
            Self::Name(_) => Reason::MisspeltName,
            Self::Goal(_) => Reason::UnwrittenGoal,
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
    /// What the reader of this answer has to know, too.
    pub caveats: Vec<Caveat>,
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
    /// The goals, as the text has them.
    pub goals: Vec<String>,
    /// The text is a program.
    pub is_program: bool,
    /// The text has `expect` lines. They're about its own order.
    pub has_expects: bool,
    /// The names behind the ids here, and in a remedy for the same text.
    pub cast: Cast,
    /// For [the proof of a claim](crate::explore::Explorer::for_claim): what there was to break.
    #[doc(hidden)]
    pub risks: Risks,
    /// The slip that [`Self::reason`] is about.
    pub(crate) slip: Option<Slip>,
}

impl Report {
    /// The lines of [`Caveat::Unreached`].
    #[doc(hidden)]
    #[must_use]
    pub fn unreached(&self) -> &[u32] {
        let lines = self.caveats.iter().find_map(|caveat| match caveat {
            Caveat::Unreached(lines) => Some(&lines[..]),
            _ => None,
        });
        lines.unwrap_or_default()
    }
}
