//! Faults of clients, locks and stores. The same types are used in a timeline, in the trace of its
//! run and on the board's buttons.

use crate::{
    ids::{Cast, LockId, RowId, StoreId},
    time::Ms,
    timeline::words::{Spanned, spell_name},
    word::words,
};

/// A fault of a client.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ClientFault {
    /// `crash 30s`: the client crashes, loses its memory, and restarts after this time.
    Crash {
        /// How long it's down. If the text doesn't say, the span is empty, and the crash lasts until the client's next
        /// line or else [`Ms::MAX`].
        length: Spanned<Ms>,
        /// `keeps token`: it has saved its token.
        keeps_token: bool,
    },
    /// `partition`, `partition from L, S`: no message gets through between them.
    Partition {
        /// Whom it can't reach.
        from: Vec<Peer>,
        /// `keeps messages`: what the client sends meanwhile arrives when the partition heals.
        keeps_messages: bool,
    },
    /// `heal`: the client can reach every lock service and store again.
    Heal,
    /// `clock +5s`: the client's clock is set.
    Clock {
        /// By how many milliseconds: forward, or back if negative.
        by_ms: i32,
    },
}

/// What a client can be partitioned from.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Peer {
    /// The lock service of this lock.
    Lock(LockId),
    /// A store.
    Store(StoreId),
}

/// A fault of a lock.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(
    feature = "serde",
    serde(rename_all = "kebab-case", rename_all_fields = "camelCase", tag = "kind")
)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum LockFault {
    /// `failover losing 2s renewing`: a replica takes over that lags this far behind.
    Failover {
        /// How far it lags behind.
        losing: Ms,
        /// The lease that it knows starts over.
        renewing: bool,
    },
    /// `revoke`: the lock is released without its holder: unlocked by hand, or its key deleted.
    Revoke,
    /// `snapshot`: a snapshot is taken.
    Snapshot,
    /// `restore`, `restore bump 1000`: restores the snapshot and skips this many tokens.
    Restore {
        /// How many tokens it skips.
        bump: u32,
    },
    /// `skip 5`: its token counter skips numbers, because something else used them.
    Skip {
        /// How many.
        by: u32,
    },
    /// `reset`: its token counter starts over.
    Reset,
    /// `restart`: the service that keeps its token counter crashes and restarts.
    Restart,
    /// `split`: its halves go on separately.
    Split,
    /// `heal`: the halves are one again, with the state of this lock.
    Heal,
    /// `clock +5s`: the lock service's clock is set.
    Clock {
        /// By how many milliseconds: forward, or back if negative.
        by_ms: i32,
    },
    /// `node 3 crash 2s`: one of the lock's nodes crashes.
    NodeCrash {
        /// Which node, from 1.
        node: u32,
        /// How long it's down.
        length: Ms,
        /// `keeps lock`: its lease is on disk. Otherwise, it forgets it.
        keeps_lock: bool,
    },
    /// `node 3 clock +10s`: the clock of one of the lock's nodes is set.
    NodeClock {
        /// Which node, from 1.
        node: u32,
        /// By how many milliseconds: forward, or back if negative.
        by_ms: i32,
    },
}

/// A fault of a store.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(
    feature = "serde",
    serde(rename_all = "kebab-case", rename_all_fields = "camelCase", tag = "kind")
)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum StoreFault {
    /// `snapshot`: a snapshot is taken.
    Snapshot,
    /// `restore`, `restore raising`: restores the snapshot.
    Restore {
        /// Watermarks that are higher than in the snapshot are kept.
        raising: bool,
    },
    /// `collect`, `collect row X`: watermarks are dropped.
    Collect {
        /// The row whose watermark is dropped; `None` drops all.
        row: Option<RowId>,
    },
    /// `delete row X`: a row is deleted.
    Delete {
        /// The row to delete.
        row: RowId,
    },
    /// `restart`: the store crashes and restarts.
    Restart,
    /// `slow 5s`: from now on, each request takes this much longer.
    Slow {
        /// How much longer.
        by: Ms,
    },
}

words! {
    /// The keyword of each [`LockFault`]. The parser and the editor know a fault from this list.
    #[derive(Clone, Copy, PartialEq, Eq, Debug)]
    #[expect(missing_docs, reason = "`LockFault` describes each")]
    pub enum LockFaultKind;

    Revoke = "revoke",
    Failover = "failover",
    Snapshot = "snapshot",
    Restore = "restore",
    Skip = "skip",
    Reset = "reset",
    Restart = "restart",
    Split = "split",
    Heal = "heal",
    Clock = "clock",
    NodeCrash = "node crash",
    NodeClock = "node clock",
}

impl LockFault {
    /// Its keyword.
    #[must_use]
    pub fn kind(self) -> LockFaultKind {
        match self {
            Self::Revoke => LockFaultKind::Revoke,
            Self::Failover { .. } => LockFaultKind::Failover,
            Self::Snapshot => LockFaultKind::Snapshot,
            Self::Restore { .. } => LockFaultKind::Restore,
            Self::Skip { .. } => LockFaultKind::Skip,
            Self::Reset => LockFaultKind::Reset,
            Self::Restart => LockFaultKind::Restart,
            Self::Split => LockFaultKind::Split,
            Self::Heal => LockFaultKind::Heal,
            Self::Clock { .. } => LockFaultKind::Clock,
            Self::NodeCrash { .. } => LockFaultKind::NodeCrash,
            Self::NodeClock { .. } => LockFaultKind::NodeClock,
        }
    }

    /// The fault as written in the timeline language.
    #[must_use]
    pub fn to_text(self) -> String {
        match self {
            Self::Failover { losing, renewing } => {
                let renewing = if renewing { " renewing" } else { "" };
                match losing {
                    Ms::ZERO => format!("failover{renewing}"),
                    _ => format!("failover losing {losing}{renewing}"),
                }
            }
            Self::Revoke => "revoke".to_owned(),
            Self::Snapshot => "snapshot".to_owned(),
            Self::Restore { bump: 0 } => "restore".to_owned(),
            Self::Restore { bump } => format!("restore bump {bump}"),
            Self::Skip { by } => format!("skip {by}"),
            Self::Reset => "reset".to_owned(),
            Self::Restart => "restart".to_owned(),
            Self::Split => "split".to_owned(),
            Self::Heal => "heal".to_owned(),
            Self::Clock { by_ms } => {
                let sign = if by_ms < 0 { '-' } else { '+' };
                format!("clock {sign}{}", Ms(by_ms.unsigned_abs()))
            }
            Self::NodeCrash { node, length, keeps_lock } => {
                let keeps = if keeps_lock { " keeps lock" } else { "" };
                format!("node {node} crash {length}{keeps}")
            }
            Self::NodeClock { node, by_ms } => {
                format!("node {node} {}", Self::Clock { by_ms }.to_text())
            }
        }
    }
}

words! {
    /// The keyword of each [`StoreFault`]. The parser and the editor know a fault from this list.
    #[derive(Clone, Copy, PartialEq, Eq, Debug)]
    #[expect(missing_docs, reason = "`StoreFault` describes each")]
    pub enum StoreFaultKind;

    Snapshot = "snapshot",
    Restore = "restore",
    Collect = "collect",
    Delete = "delete",
    Restart = "restart",
    Slow = "slow",
}

impl StoreFault {
    /// Its keyword.
    #[must_use]
    pub fn kind(self) -> StoreFaultKind {
        match self {
            Self::Snapshot => StoreFaultKind::Snapshot,
            Self::Restore { .. } => StoreFaultKind::Restore,
            Self::Collect { .. } => StoreFaultKind::Collect,
            Self::Delete { .. } => StoreFaultKind::Delete,
            Self::Restart => StoreFaultKind::Restart,
            Self::Slow { .. } => StoreFaultKind::Slow,
        }
    }

    /// The fault as written in the timeline language.
    #[must_use]
    pub fn to_text(self, cast: &Cast) -> String {
        let row = |row| match row {
            Some(row) if row != RowId(0) => format!(" row {}", spell_name(cast.row(row).raw())),
            _ => String::new(),
        };
        match self {
            Self::Snapshot => "snapshot".to_owned(),
            Self::Restore { raising: false } => "restore".to_owned(),
            Self::Restore { raising: true } => "restore raising".to_owned(),
            Self::Collect { row: of } => format!("collect{}", row(of)),
            Self::Delete { row: of } => format!("delete{}", row(Some(of))),
            Self::Restart => "restart".to_owned(),
            Self::Slow { by } => format!("slow {by}"),
        }
    }
}
