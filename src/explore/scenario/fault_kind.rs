//! The kinds of fault that the explorer can add.

use crate::{
    explore::search::{EnumSet, Member},
    word::words,
};

words! {
    /// A kind of fault that isn't in the text.
    #[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
    #[cfg_attr(feature = "serde", derive(serde::Serialize))]
    #[cfg_attr(feature = "serde", serde(rename_all = "kebab-case"))]
    #[non_exhaustive]
    #[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
    pub enum FaultKind;

    /// A client crashes, and doesn't come back.
    Crash = "crash",
    /// The answer to a write gets lost. In a program, so can any other.
    ReplyLost = "reply-lost",
    /// A program's write never arrives.
    RequestLost = "request-lost",
    /// A write is delivered twice.
    Duplicate = "duplicate",
    /// A failover loses the latest grant.
    Failover = "failover",
    /// A lock service, one of its nodes, or a store restarts.
    Restart = "restart",
}

impl FaultKind {
    /// Whether it's a fault of a lock service or a store.
    pub(crate) fn is_of_service(self) -> bool {
        matches!(self, Self::Failover | Self::Restart)
    }
}

impl Member for FaultKind {
    fn all() -> impl Iterator<Item = Self> {
        Self::ALL.into_iter()
    }

    fn index(self) -> u32 {
        self as u32
    }
}

pub(crate) type FaultKinds = EnumSet<FaultKind>;
