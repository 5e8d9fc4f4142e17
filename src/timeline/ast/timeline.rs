//! A timeline, its lines and their statements.

use super::{
    action::{Action, Write},
    claims::{Claim, Expect, Expected},
    fault::{ClientFault, LockFault, StoreFault},
    goal::Goal,
    harm::{Allowance, Harm},
    no_effect::NoEffect,
    scene::{ClientSpec, LockSpec, StoreSpec},
};
use crate::{
    ids::{Cast, ClientId, LockId, RowId, StoreId},
    store::Scope,
    time::Ms,
    timeline::words::{Span, Spanned},
};
use std::collections::BTreeSet;

/// A timeline, as far as it could be parsed. Lines with an error are left out.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Timeline {
    /// The names it uses.
    pub cast: Cast,
    /// Settings of the clients, by [`ClientId`].
    #[doc(hidden)]
    pub clients: Vec<ClientSpec>,
    /// Settings of the locks, by [`LockId`].
    #[doc(hidden)]
    pub locks: Vec<LockSpec>,
    /// Settings of the stores, by [`StoreId`].
    #[doc(hidden)]
    pub stores: Vec<StoreSpec>,
    /// How long after the previous line a line with an ordinal label (`t3`) or no label starts. 1 s
    /// unless the text has a `step` line.
    #[doc(hidden)]
    pub step: Ms,
    /// The statements, in text order.
    #[doc(hidden)]
    pub lines: Vec<Line>,
    /// The `expect …` lines, checked at the end of the run.
    #[doc(hidden)]
    pub expects: Vec<Expect>,
    /// The `always` and `finally` lines, in text order.
    #[doc(hidden)]
    pub goals: Vec<Goal>,
    /// The `allow` lines, in text order.
    #[doc(hidden)]
    pub allowed: Vec<Allowance>,
    /// The first name that looks like a slip for another.
    pub(crate) misspelling: Option<Misspelling>,
    /// The lines that test nothing, in text order.
    #[doc(hidden)]
    pub no_effect: Vec<NoEffect>,
}

/// A name that was probably meant to be another. Until it's repaired, a good ending may be due to the mistake.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Misspelling {
    pub(crate) typed: String,
    pub(crate) meant: String,
}

/// When a statement starts.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum When {
    /// `11s`: at this time, whatever the lines before it do.
    At(Spanned<Ms>),
    /// `+500ms`: this long after the previous line. The span covers the number and its unit,
    /// without the `+`.
    After(Spanned<Ms>),
    /// `t3`, or no label: one step after the previous line. The span covers the label; without one,
    /// it's empty and marks where a label would go.
    Next(Span),
}

/// One statement of the schedule.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Line {
    /// Line number, from 0.
    pub number: u32,
    /// The whole statement, without its label, expectations and comment.
    pub span: Span,
    /// When it starts.
    pub when: When,
    /// What happens.
    pub statement: Statement,
    /// The expectations behind the arrows, in order.
    pub expected: Vec<Expected>,
}

/// What a statement does or waits for.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Statement {
    /// A client's action.
    Do(ClientId, Action),
    /// A fault of a client.
    ClientFault(ClientId, ClientFault),
    /// A fault of a lock. The span is that of the length of a node's crash, and empty for other faults.
    LockFault(LockId, LockFault, Span),
    /// A fault of a store.
    StoreFault(StoreId, StoreFault),
    /// `lease expires`, `lease of A expires`: waits until a lease expires.
    LeaseExpires(Option<ClientId>),
    /// `A resumes`: waits until that client's pause is over.
    Resumes(ClientId),
    /// `A restarts`: waits until that client restarts after a crash.
    Restarts(ClientId),
}

impl Timeline {
    /// Whether all rows of the store share one watermark.
    #[doc(hidden)]
    #[must_use]
    pub fn shares_watermark(&self, store: StoreId) -> bool {
        self.stores.get(store.index()).is_some_and(|spec| spec.scope == Scope::Shared)
    }

    /// The lock itself or, for one half of a split lock, the whole lock.
    #[doc(hidden)]
    #[must_use]
    pub fn whole(&self, lock: LockId) -> LockId {
        self.locks.get(lock.index()).and_then(|spec| spec.half_of).unwrap_or(lock)
    }

    /// The numbers of the lines that say what counts as broken: `always`, `finally` and `allow`.
    #[doc(hidden)]
    #[must_use]
    pub fn goal_and_allow_lines(&self) -> BTreeSet<u32> {
        let allowed = self.allowed.iter().map(|allowance| allowance.line);
        self.goals.iter().map(|goal| goal.line).chain(allowed).collect()
    }

    /// Whether an `allow` line accepts this harm.
    pub(crate) fn allows(&self, harm: Harm) -> bool {
        self.allowed.iter().any(|allowance| allowance.harm == harm)
    }

    /// The goals about a row that no line writes. Nothing could make a run miss them by its order.
    pub(crate) fn unwritten_goals(&self) -> impl Iterator<Item = &Goal> {
        self.goals.iter().filter(|goal| !self.writes_to(goal.store, goal.row))
    }

    /// Whether some line writes to this row, itself or through a store that forwards.
    pub(crate) fn writes_to(&self, store: StoreId, row: RowId) -> bool {
        self.lines.iter().flat_map(Line::written_rows).any(|(target, target_row)| {
            let behind = self.stores[target.index()].forwards.map(|forward| forward.to);
            target_row == row && (target == store || behind == Some(store))
        })
    }
}

impl Line {
    /// The write that its statement sends.
    pub(crate) fn write(&self) -> Option<&Write> {
        match &self.statement {
            Statement::Do(_, Action::Write(write)) => Some(write),
            Statement::Do(_, Action::CheckThenWrite(guarded) | Action::RenewThenWrite(guarded)) => {
                Some(&guarded.write)
            }
            _ => None,
        }
    }

    /// Where its own write goes, and those that its expectations imply.
    pub(crate) fn written_rows(&self) -> impl Iterator<Item = (StoreId, RowId)> {
        let implied = self.expected.iter().filter_map(|expected| match expected.kind {
            Claim::Accepted { implied } | Claim::Rejected { implied, .. } => implied,
            _ => None,
        });
        let own = self.write().map(|write| (write.store, write.row));
        own.into_iter().chain(implied.map(|store| (store, RowId::default())))
    }
}

impl Statement {
    /// The client it's about.
    #[must_use]
    pub fn subject(&self) -> Option<ClientId> {
        match *self {
            Self::Do(client, _)
            | Self::ClientFault(client, _)
            | Self::Resumes(client)
            | Self::Restarts(client) => Some(client),
            Self::LeaseExpires(client) => client,
            Self::LockFault(..) | Self::StoreFault(..) => None,
        }
    }

    /// Whether it waits for something to happen.
    #[must_use]
    pub fn waits(&self) -> bool {
        matches!(self, Self::LeaseExpires(_) | Self::Resumes(_) | Self::Restarts(_))
    }
}
