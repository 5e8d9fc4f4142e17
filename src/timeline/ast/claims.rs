//! Expectations behind an arrow and in `expect` lines.

use super::property::Property;
use crate::{
    ids::{ClientId, LockId, RowId, StoreId, Value},
    lease::Denied,
    store::Reason,
    time::Ms,
    timeline::words::Span,
    token::Token,
};

/// An expectation behind an arrow. They are checked in order.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Expected {
    /// Where it is in the text.
    pub span: Span,
    /// What it expects.
    pub kind: Claim,
}

/// What an expectation behind an arrow can say about its line.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Claim {
    /// `token=41`: the client's token is this one.
    Token(Token),
    /// `lease=10s`: the grant lasts this long.
    Lease(Ms),
    /// `granted`: the lock service granted the request.
    Granted,
    /// `denied`, `denied held`: the lock service denied the request.
    Denied(Option<DenialKind>),
    /// `queued`: the client is waiting in the queue.
    Queued,
    /// `replayed`: the store answered with a recorded result.
    Replayed,
    /// `unanswered`: the client never gets the answer.
    Unanswered,
    /// `value="x"`, `empty`: what was read.
    Read(Option<Value>),
    /// `accepted`, `storage accepts`, `S accepts`: the store accepted the request. On a line that
    /// asks no store, an expectation that names one implies a write.
    Accepted {
        /// The store that the implied write goes to, if there is one.
        implied: Option<StoreId>,
    },
    /// `rejected`, `rejected stale`, `storage rejects`: the store rejected the request.
    Rejected {
        /// The store that the implied write goes to, if there is one.
        implied: Option<StoreId>,
        /// The reason, if one is given.
        reason: Option<ReasonKind>,
    },
    /// `skipped`: the lock service said no, so the client didn't write.
    Skipped,
}

/// The reasons for a store's rejection, as words.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "serde", serde(rename_all = "kebab-case"))]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum ReasonKind {
    /// The store has seen a newer token.
    Stale,
    /// The store has seen this token already, and the policy accepts each token only once.
    Duplicate,
    /// The write has no token.
    Missing,
    /// The token isn't the one last announced to the store.
    NotHolder,
    /// This operation number or a higher one has been used under the same token.
    OldOperation,
    /// The write has no idempotency key.
    NoKey,
    /// The row has changed since the client read it.
    Changed,
    /// The row already has a value.
    Exists,
    /// The row doesn't exist.
    NoRow,
    /// The watermark is NULL.
    Null,
    /// The row would hold less than the write's minimum.
    BelowMin,
}

/// The reasons for a denial by the lock service, as words.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum DenialKind {
    /// A lease on the lock is still valid.
    Held,
    /// The client doesn't hold the lock.
    NotHolder,
    /// The token source has run out of numbers.
    NoTokenLeft,
    /// The lock delay isn't over.
    LockDelay,
    /// No majority of the lock's nodes says yes.
    NoMajority,
    /// The client can't reach the lock service.
    Unreachable,
}

/// An `expect …` line.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Expect {
    /// Line number, from 0.
    pub number: u32,
    /// What follows `expect`, without the comment.
    pub span: Span,
    /// What it expects.
    pub kind: FinalClaim,
}

/// What an `expect` line can say about the run, at a given time or else at the end.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FinalClaim {
    /// `expect tokens-regressed holds`: it didn't happen.
    Holds(Property),
    /// `expect tokens-regressed violated`: it happened.
    Violated(Property),
    /// `expect tokens-regressed at 13s`: it happened at this time.
    ViolatedAt(Property, Ms),
    /// `expect S = "B"`: the value in the store. `None` is `expect S empty`.
    Value(StoreId, RowId, Option<Value>, Option<Ms>),
    /// `expect S watermark = 42`: the store's watermark. `None` is `expect S watermark none`.
    Watermark(StoreId, RowId, Option<Token>, Option<Ms>),
    /// `expect A believes`, `expect A doubts`: whether the client believes it holds the lock.
    Believes(ClientId, LockId, bool, Option<Ms>),
    /// `expect L holder = A`. `None` is `expect L free`.
    Holder(LockId, Option<ClientId>, Option<Ms>),
    /// `expect A accepted`: the store accepted the client's last write.
    LastAccepted(ClientId),
    /// `expect A rejected`, `expect A rejected stale`: the store rejected the client's last write.
    LastRejected(ClientId, Option<ReasonKind>),
}

impl FinalClaim {
    /// The time that it's about. `None` is the end of the run.
    #[must_use]
    pub fn time(self) -> Option<Ms> {
        match self {
            Self::ViolatedAt(_, at) => Some(at),
            Self::Value(.., at)
            | Self::Watermark(.., at)
            | Self::Believes(.., at)
            | Self::Holder(.., at) => at,
            Self::Holds(_) | Self::Violated(_) | Self::LastAccepted(_) | Self::LastRejected(..) => {
                None
            }
        }
    }
}

impl DenialKind {
    /// The reason as a word. Waiting in the queue isn't a denial, and a timeline's lock always has a lease.
    pub(crate) fn of(denied: Denied) -> Option<Self> {
        match denied {
            Denied::Held { .. } => Some(Self::Held),
            Denied::NotHolder => Some(Self::NotHolder),
            Denied::NoTokenLeft => Some(Self::NoTokenLeft),
            Denied::LockDelay { .. } => Some(Self::LockDelay),
            Denied::NoMajority => Some(Self::NoMajority),
            Denied::Unreachable => Some(Self::Unreachable),
            Denied::Queued { .. } | Denied::NoLease => None,
        }
    }
}

impl From<Reason> for ReasonKind {
    fn from(reason: Reason) -> Self {
        match reason {
            Reason::Stale { .. } => Self::Stale,
            Reason::Duplicate { .. } => Self::Duplicate,
            Reason::Missing => Self::Missing,
            Reason::NotHolder { .. } => Self::NotHolder,
            Reason::OldOperation { .. } => Self::OldOperation,
            Reason::NoKey | Reason::KeyReused => Self::NoKey,
            Reason::Changed { .. } => Self::Changed,
            Reason::Exists => Self::Exists,
            Reason::NoRow => Self::NoRow,
            Reason::Null => Self::Null,
            Reason::BelowMin { .. } => Self::BelowMin,
        }
    }
}
