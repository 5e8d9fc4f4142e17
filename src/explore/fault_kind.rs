//! The kinds of fault that the explorer can add.

use crate::word::words;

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
    pub(super) fn is_of_service(self) -> bool {
        matches!(self, Self::Failover | Self::Restart)
    }
}

/// A set of kinds.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) struct FaultKinds(u8);

impl FaultKinds {
    pub(super) const ALL: Self = Self(u8::MAX);

    pub(super) fn contains(self, kind: FaultKind) -> bool {
        self.0 & 1 << kind as u8 != 0
    }

    pub(crate) fn iter(self) -> impl Iterator<Item = FaultKind> {
        FaultKind::ALL.into_iter().filter(move |kind| self.contains(*kind))
    }
}

impl FromIterator<FaultKind> for FaultKinds {
    fn from_iter<I: IntoIterator<Item = FaultKind>>(kinds: I) -> Self {
        Self(kinds.into_iter().fold(0, |bits, kind| bits | 1 << kind as u8))
    }
}
