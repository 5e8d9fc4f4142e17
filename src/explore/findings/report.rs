//! What the explorer answers.

use super::{
    caveat::{Bound, Caveat},
    problem::{Finding, Near, Problem},
    risk::Risks,
};
use crate::{
    explore::scenario::{FaultKind, Options},
    ids::{Cast, ClientId},
    timeline::{
        Slip,
        ast::{Harm, NoEffectKind},
    },
    word::words,
};

words! {
    /// The answer to "Can it still go wrong?"
    #[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
    #[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
    #[cfg_attr(feature = "serde", serde(rename_all = "kebab-case"))]
    #[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "ExploreAnswer"))]
    pub enum Answer;

    /// Yes: there's an example.
    Broken = "broken",
    /// No, in no order, as long as the assumptions hold.
    Safe = "safe",
    /// Nothing was found before the limit was reached. This proves nothing.
    Stopped = "stopped",
    /// Nothing went wrong, but the text proves nothing: [`Report::reason`] says why.
    NothingToBreak = "nothing-to-break",
}

/// Why a text in which nothing goes wrong isn't called safe.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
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
    /// A program writes a value after a read that nothing uses, and it would go wrong if that value depended on the read: see
    /// [`Report::from_read`].
    UnusedRead,
    /// A request names its own lease, or a raise names its token. The explorer doesn't try every order of those.
    NotModelled,
}

impl Slip {
    pub(crate) fn reason(&self) -> Reason {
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

/// A read in a text that holds only as long as its writes really aren't computed from what was read.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[non_exhaustive]
pub struct FromRead {
    /// The line of the read, from 0.
    pub line: u32,
    /// The text with `from read` in each write that follows such a read.
    pub text: String,
    /// What can go wrong in that text.
    pub problem: Problem,
}

/// What came of trying every order of a program or a timeline.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Report {
    /// The answer.
    pub answer: Answer,
    /// Why the answer is [`Answer::NothingToBreak`].
    pub reason: Option<Reason>,
    /// What makes it broken: a missed goal or else each kind of harm that the text doesn't allow. The first example needs
    /// the least bad luck: if possible, no pause and no fault. Of the others, the worst comes first.
    pub broken: Vec<Finding>,
    /// The worst of `broken`, however much bad luck it needs.
    pub worst: Option<Finding>,
    /// The harm that isn't in `broken`: what the text allows, what comes on top of a missed goal, and a timeline's clients
    /// that wait in vain.
    pub harm: Vec<Finding>,
    /// Causes, such as tokens that go backward. They explain harm, but do none by themselves.
    pub possible: Vec<Finding>,
    /// For a broken timeline: an order next to the first example that works.
    pub near: Option<Near>,
    /// What the timeline leaves open.
    pub open: Option<OpenLine>,
    /// The read that [`Reason::UnusedRead`] or [`Caveat::AssumesBlindWrite`] is about.
    pub from_read: Option<FromRead>,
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
    /// The text gives a clock an offset or a rate, or sets one.
    pub has_own_clocks: bool,
    /// The names behind the ids here, and in a remedy for the same text.
    pub cast: Cast,
    /// For [the proof of a claim](crate::explore::Explorer::for_claim): what there was to break.
    #[doc(hidden)]
    pub risks: Risks,
    /// The slip that [`Self::reason`] is about.
    pub(crate) slip: Option<Slip>,
}

impl Report {
    /// The order that shows why the text isn't safe, if one does.
    #[must_use]
    pub fn first_example(&self) -> Option<&Finding> {
        let waiting = match self.reason {
            Some(Reason::Deadlock) => Problem::Deadlock,
            Some(Reason::Starved) => Problem::Starved,
            _ => return self.broken.first(),
        };
        self.harm.iter().find(|finding| finding.problem == waiting)
    }

    /// Whether the text is safe, but a client can release another's lock.
    pub(crate) fn has_foreign_release(&self) -> bool {
        self.caveats.iter().any(|caveat| {
            matches!(caveat, Caveat::ForeignRelease { .. } | Caveat::ForeignReleasePossible)
        })
    }

    /// Whether an `allow` line of the text accepts this problem.
    #[doc(hidden)]
    #[must_use]
    pub fn allows(&self, problem: Problem) -> bool {
        self.allowed().iter().any(|harm| problem == Problem::from(*harm))
    }

    /// The entries of [`Self::harm`] that the text doesn't allow.
    #[doc(hidden)]
    pub fn unallowed_harm(&self) -> impl Iterator<Item = &Finding> {
        self.harm.iter().filter(|finding| !self.allows(finding.problem))
    }

    /// The harm of [`Caveat::Allowed`].
    pub(crate) fn allowed(&self) -> &[Harm] {
        let allowed = self.caveats.iter().find_map(|caveat| match caveat {
            Caveat::Allowed(harms) => Some(&harms[..]),
            _ => None,
        });
        allowed.unwrap_or_default()
    }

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
