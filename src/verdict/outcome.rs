//! The outcome of a run: the worst thing that happened. Flip points are where it changes.

use crate::{
    ids::{ClientId, LockId, RowId, StoreId, TaskId, Value},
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
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum Outcome {
    /// An `always` or `finally` line wasn't met. If several weren't, it's the first.
    GoalMissed {
        /// The goal's line, from 0.
        line: u32,
        /// The store that it's about.
        store: StoreId,
        /// The row that it's about.
        row: RowId,
        /// What the row held instead.
        value: Option<Value>,
    },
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
    /// Clients waited for each other's locks, even if an expiring lease ended that.
    Deadlock {
        /// One of the waiting clients.
        client: ClientId,
        /// The lock that it waited for.
        lock: LockId,
        /// The client that held that lock.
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
    /// A client queued or asked more than once, and never got the lock.
    Starved {
        /// The client that asked for the lock.
        client: ClientId,
        /// The lock.
        lock: LockId,
    },
    /// A client never got a lock, because its holder had crashed or a release had failed.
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
    /// Somebody started a job with a name, and nobody finished it.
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
    /// The run reached the limit on events before anything went wrong.
    CutShort,
    /// The run ended well, but a name looks misspelt, which may have removed the accident.
    MisspeltName,
    /// The run ended well, but a client has trouble and never acts, or the simulator ignores a fault.
    NoEffect,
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
    #[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
    pub enum Impact;

    /// Something has to be repaired.
    Harm = "harm",
    /// Nothing was lost this time, but it could have been.
    Risk = "risk",
    /// Something that would have done harm was stopped.
    Blocked = "blocked",
    /// Nothing went wrong.
    Fine = "fine",
    /// There's nothing to judge: nothing was written, or a name is in doubt.
    Nothing = "nothing",
}

impl Outcome {
    /// The outcome if the events are only the start of a run. They can't show that all is well, or
    /// that something never happens.
    pub(super) fn cut_short(self) -> Self {
        match self {
            Self::NeverArrived { .. }
            | Self::Unconfirmed { .. }
            | Self::Deadlock { .. }
            | Self::Starved { .. }
            | Self::StuckLock { .. }
            | Self::JobOutlasted { expired: false, .. }
            | Self::JobUnfinished { .. } => Self::CutShort,
            _ if matches!(self.impact(), Impact::Harm | Impact::Risk) => self,
            _ => Self::CutShort,
        }
    }

    /// The kind of outcome as a word, as in JSON.
    #[must_use]
    pub fn as_text(self) -> &'static str {
        match self {
            Self::GoalMissed { .. } => "goal-missed",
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
            Self::Deadlock { .. } => "deadlock",
            Self::LetIn { .. } => "let-in",
            Self::TokensRegressed { .. } => "tokens-regressed",
            Self::GrantOrderBroken { .. } => "grant-order-broken",
            Self::NeverArrived { .. } => "never-arrived",
            Self::Unconfirmed { .. } => "unconfirmed",
            Self::Starved { .. } => "starved",
            Self::StuckLock { .. } => "stuck-lock",
            Self::LateRefused { .. } => "late-refused",
            Self::CopyRefused { .. } => "copy-refused",
            Self::GaveUp { .. } => "gave-up",
            Self::JobOutlasted { .. } => "job-outlasted",
            Self::JobUnfinished { .. } => "job-unfinished",
            Self::TwoBelieve { .. } => "two-believe",
            Self::CutShort => "cut-short",
            Self::MisspeltName => "misspelt-name",
            Self::NoEffect => "no-effect",
            Self::InOrder => "in-order",
            Self::JobsInOrder => "jobs-in-order",
            Self::NoWrites => "no-writes",
        }
    }

    /// How bad it is.
    #[must_use]
    pub fn impact(self) -> Impact {
        match self {
            Self::GoalMissed { .. }
            | Self::Overwritten { .. }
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
            | Self::Deadlock { .. }
            | Self::Starved { .. }
            | Self::StuckLock { .. }
            | Self::JobOutlasted { .. }
            | Self::JobUnfinished { .. }
            | Self::TwoBelieve { .. }
            | Self::CutShort => Impact::Risk,
            Self::LateRefused { .. } | Self::CopyRefused { .. } | Self::GaveUp { .. } => {
                Impact::Blocked
            }
            Self::InOrder | Self::JobsInOrder => Impact::Fine,
            Self::MisspeltName | Self::NoEffect | Self::NoWrites => Impact::Nothing,
        }
    }
}
