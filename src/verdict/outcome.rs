//! The outcome of a run: what its headline says. Flip points are where it changes.

use crate::{
    ids::{ClientId, LockId, StoreId, TaskId},
    timeline::ast::ReasonKind,
    word::words,
};

/// The worst thing that happened in a run. It names clients, stores and reasons but no times, so
/// that runs which differ only in timing have the same outcome.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(
    feature = "serde",
    serde(rename_all = "kebab-case", rename_all_fields = "camelCase", tag = "kind")
)]
pub enum Outcome {
    /// An acknowledged write was overwritten by an older one, or by one made from an older read.
    Overwritten {
        /// The client that overwrote it.
        by: ClientId,
        /// The client whose acknowledged write is lost. It can be the same client.
        lost: ClientId,
        /// The store.
        store: StoreId,
        /// The lost write itself had been accepted without a valid lease.
        late: bool,
    },
    /// A gateway acknowledged a write, and the store behind it rejected it.
    Dropped {
        /// The client that was told that its write is done.
        client: ClientId,
        /// The gateway.
        gateway: StoreId,
        /// The store.
        store: StoreId,
    },
    /// A store answered a write with the recorded result of a different one: both had the same
    /// idempotency key.
    WrongReplay {
        /// The client that was told that its write is done.
        client: ClientId,
        /// The store.
        store: StoreId,
    },
    /// Restoring a store removed an acknowledged write.
    LostInRestore {
        /// The client whose acknowledged write is lost.
        client: ClientId,
        /// The store.
        store: StoreId,
    },
    /// One operation was applied twice.
    Doubled {
        /// The client that it was first applied for.
        first: ClientId,
        /// The client that it was applied for again. It can be the same client.
        client: ClientId,
        /// The store.
        store: StoreId,
    },
    /// More was taken from a number in a store than there was: it fell below 0.
    Oversold {
        /// The store.
        store: StoreId,
    },
    /// A task is half done: some of its writes were applied, others weren't.
    Partial {
        /// The task.
        task: TaskId,
        /// A store that has applied a write.
        done: StoreId,
        /// A store that lacks one. It can be the same store.
        missing: StoreId,
    },
    /// A job was done twice, or two jobs were done at the same time under one lock.
    JobTwice {
        /// The name of the job, if both have the same.
        task: Option<TaskId>,
        /// The client that started first.
        first: ClientId,
        /// The client that started then. It can be the same client.
        second: ClientId,
        /// The first was still running.
        at_once: bool,
    },
    /// A client served a stale value.
    StaleRead {
        /// The client.
        client: ClientId,
        /// The store that the value came from.
        store: StoreId,
    },
    /// A store rejected the lock holder.
    HolderRefused {
        /// The rejected client.
        client: ClientId,
        /// The store.
        store: StoreId,
        /// The reason.
        reason: ReasonKind,
    },
    /// A store rejected the lock holder, because tokens are out of order.
    LockedOut {
        /// The rejected client.
        client: ClientId,
        /// The store.
        store: StoreId,
        /// The lock whose tokens are out of order.
        lock: LockId,
    },
    /// The lock service has no tokens left, and can't grant the lock any more.
    NoTokenLeft {
        /// The lock.
        lock: LockId,
    },
    /// A client released a lock that another client held.
    ForeignRelease {
        /// The client that released it.
        by: ClientId,
        /// The client that held it.
        holder: ClientId,
    },
    /// A store accepted a write that no valid lease covered, but no write was lost.
    LetIn {
        /// The client that wrote.
        client: ClientId,
        /// The store.
        store: StoreId,
    },
    /// A store accepted an older token after a newer one, but no write was lost.
    TokensRegressed {
        /// The client with the older token.
        client: ClientId,
        /// The store.
        store: StoreId,
    },
    /// A later grant got an equal or lower token, but no write was lost.
    GrantOrderBroken {
        /// The lock.
        lock: LockId,
        /// It got the same token as another grant.
        same: bool,
    },
    /// A write never reached its store, and its client got no answer.
    NeverArrived {
        /// The client that sent it.
        client: ClientId,
        /// The store.
        store: StoreId,
    },
    /// A store applied a write, and its client was never told.
    Unconfirmed {
        /// The client that sent it.
        client: ClientId,
        /// The store.
        store: StoreId,
    },
    /// A client waited for a lock in vain: its holder had crashed, a release had failed, clients
    /// were in a deadlock, or its turn never came. [`Headline`](super::Headline) says which.
    StuckLock {
        /// The client that asked for the lock.
        client: ClientId,
        /// The lock.
        lock: LockId,
        /// The client that held it, or the one that asked if no other did.
        holder: ClientId,
    },
    /// A store rejected a write that would have done harm: a fence, a version check or a unique key
    /// worked.
    LateRefused {
        /// The rejected client.
        client: ClientId,
        /// The store.
        store: StoreId,
        /// The reason.
        reason: ReasonKind,
    },
    /// The network duplicated a write, and the store rejected the copy.
    CopyRefused {
        /// The client that sent the write once.
        client: ClientId,
        /// The store.
        store: StoreId,
    },
    /// A client checked before writing, couldn't confirm that it held the lock, and didn't write.
    GaveUp {
        /// The client.
        client: ClientId,
        /// The lock.
        lock: LockId,
    },
    /// A client lost its lock before its job was done, and nothing came of it.
    JobOutlasted {
        /// The client.
        client: ClientId,
        /// The lease expired. Otherwise, somebody or something else ended it.
        expired: bool,
    },
    /// Somebody started a job with a name, and nobody finished it. Also [`Self::CUT_SHORT`].
    JobUnfinished {
        /// The job.
        task: TaskId,
    },
    /// Two clients believed at the same time that they held the lock, and nothing came of it.
    TwoBelieve {
        /// The client that held the lock first.
        first: ClientId,
        /// The client that was granted it then.
        second: ClientId,
    },
    /// Nothing went wrong, and something was written.
    InOrder,
    /// Nothing went wrong, and jobs were done, but nothing was written.
    JobsInOrder,
    /// Nothing went wrong, and nothing was written.
    NoWrites,
}

words! {
    /// How bad an outcome is: what somebody on call would want to know first.
    #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
    #[cfg_attr(feature = "serde", derive(serde::Serialize))]
    #[cfg_attr(feature = "serde", serde(rename_all = "kebab-case"))]
    pub enum Impact;

    /// Something has to be repaired.
    Harm = "harm",
    /// Nothing was lost this time, but it could have been.
    Risk = "risk",
    /// Something that would have done harm was stopped.
    Blocked = "blocked",
    /// Nothing went wrong.
    Fine = "fine",
    /// Nothing was written, so there's nothing to judge.
    Nothing = "nothing",
}

impl Outcome {
    /// The run was cut short before anything went wrong. What's unfinished is the run itself, so
    /// this task has no name in any cast.
    pub const CUT_SHORT: Self = Self::JobUnfinished { task: TaskId(u32::MAX) };

    /// The outcome if the events are only the start of a run. They can't show that all is well, or
    /// that something never happens.
    pub(crate) fn cut_short(self) -> Self {
        match self {
            Self::NeverArrived { .. }
            | Self::Unconfirmed { .. }
            | Self::StuckLock { .. }
            | Self::JobOutlasted { expired: false, .. }
            | Self::JobUnfinished { .. } => Self::CUT_SHORT,
            _ if matches!(self.impact(), Impact::Harm | Impact::Risk) => self,
            _ => Self::CUT_SHORT,
        }
    }

    /// The kind of outcome as a word, as in JSON.
    #[must_use]
    pub fn as_text(self) -> &'static str {
        match self {
            Self::Overwritten { .. } => "overwritten",
            Self::Dropped { .. } => "dropped",
            Self::WrongReplay { .. } => "wrong-replay",
            Self::LostInRestore { .. } => "lost-in-restore",
            Self::Doubled { .. } => "doubled",
            Self::Oversold { .. } => "oversold",
            Self::Partial { .. } => "partial",
            Self::JobTwice { .. } => "job-twice",
            Self::StaleRead { .. } => "stale-read",
            Self::HolderRefused { .. } => "holder-refused",
            Self::LockedOut { .. } => "locked-out",
            Self::NoTokenLeft { .. } => "no-token-left",
            Self::ForeignRelease { .. } => "foreign-release",
            Self::LetIn { .. } => "let-in",
            Self::TokensRegressed { .. } => "tokens-regressed",
            Self::GrantOrderBroken { .. } => "grant-order-broken",
            Self::NeverArrived { .. } => "never-arrived",
            Self::Unconfirmed { .. } => "unconfirmed",
            Self::StuckLock { .. } => "stuck-lock",
            Self::LateRefused { .. } => "late-refused",
            Self::CopyRefused { .. } => "copy-refused",
            Self::GaveUp { .. } => "gave-up",
            Self::JobOutlasted { .. } => "job-outlasted",
            Self::JobUnfinished { .. } => "job-unfinished",
            Self::TwoBelieve { .. } => "two-believe",
            Self::InOrder => "in-order",
            Self::JobsInOrder => "jobs-in-order",
            Self::NoWrites => "no-writes",
        }
    }

    /// How bad it is.
    #[must_use]
    pub fn impact(self) -> Impact {
        match self {
            Self::Overwritten { .. }
            | Self::Dropped { .. }
            | Self::WrongReplay { .. }
            | Self::LostInRestore { .. }
            | Self::Doubled { .. }
            | Self::Oversold { .. }
            | Self::Partial { .. }
            | Self::JobTwice { .. }
            | Self::StaleRead { .. }
            | Self::HolderRefused { .. }
            | Self::LockedOut { .. }
            | Self::NoTokenLeft { .. } => Impact::Harm,
            Self::ForeignRelease { .. }
            | Self::LetIn { .. }
            | Self::TokensRegressed { .. }
            | Self::GrantOrderBroken { .. }
            | Self::NeverArrived { .. }
            | Self::Unconfirmed { .. }
            | Self::StuckLock { .. }
            | Self::JobOutlasted { .. }
            | Self::JobUnfinished { .. }
            | Self::TwoBelieve { .. } => Impact::Risk,
            Self::LateRefused { .. } | Self::CopyRefused { .. } | Self::GaveUp { .. } => {
                Impact::Blocked
            }
            Self::InOrder | Self::JobsInOrder => Impact::Fine,
            Self::NoWrites => Impact::Nothing,
        }
    }
}
