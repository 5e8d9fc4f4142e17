//! What a worker can ask the lock service and the store, and their replies.

use super::plan::LEASE_MAX;
use crate::{
    facade::{Lease, LockError, Versioned, Written},
    ids::ValueId,
    store::Reason,
    token::Token,
};
use core::time::Duration;

/// Counts the requests of a run from 0.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct RequestId(pub u32);

/// A worker's request.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Request {
    /// The lock or the row that it's about. For [`Call::Recorded`], the idempotency key.
    pub target: String,
    /// What it asks for.
    pub call: Call,
}

/// What a request asks for. `grant` is the [number](Lease::number) of a lease.
#[derive(Clone, PartialEq, Eq, Debug)]
#[expect(
    missing_docs,
    reason = "each variant is the method of that name in `LockService` or `Store`"
)]
pub enum Call {
    Acquire {
        lease: Option<Duration>,
    },
    Renew {
        grant: u32,
        lease: Option<Duration>,
    },
    Check {
        grant: u32,
    },
    Release {
        grant: u32,
    },
    /// Frees the lock, whoever holds it.
    ReleaseUnchecked,
    /// Takes the next number of the lock's counter, apart from any grant.
    Mint,
    Read,
    Raise {
        token: Token,
    },
    Write(WriteCall),
    Recorded,
}

/// A write, without its row.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct WriteCall {
    /// The value to write.
    pub value: ValueId,
    /// The fencing token.
    pub token: Option<Token>,
    /// The number of the operation under this token.
    pub operation: Option<u32>,
    /// The idempotency key.
    pub key: Option<String>,
    /// The precondition: the row as the worker has read it.
    pub read: Option<Versioned<ValueId>>,
    /// The value depends on no read, even if its worker has read the row.
    pub is_blind: bool,
}

/// The reply to a request.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Reply {
    /// The lease that was granted, renewed, confirmed or released.
    Lease(Lease),
    /// The lock service said no.
    Denied(LockError),
    /// The token that was minted.
    Token(Token),
    /// The row that was read.
    Row(Versioned<ValueId>),
    /// The store accepted the raise.
    Raised,
    /// The store accepted the write.
    Written(Written<ValueId>),
    /// The value of an idempotency key's first write.
    Recorded(Option<ValueId>),
    /// The store said no.
    Rejected(Reason),
    /// The store applied the write, and its reply got lost.
    Lost,
}

impl Request {
    /// Whether both ask the same of the same lock or row, whatever their values and tokens.
    pub(super) fn is_like(&self, other: &Self) -> bool {
        self.call.name() == other.call.name() && self.target == other.target
    }
}

impl Call {
    /// Its keyword in a timeline, or else its method's name.
    pub(super) fn name(&self) -> &'static str {
        match self {
            Self::Acquire { .. } => "acquire",
            Self::Renew { .. } => "renew",
            Self::Check { .. } => "check",
            Self::Release { .. } | Self::ReleaseUnchecked => "release",
            Self::Mint => "mint",
            Self::Read => "read",
            Self::Raise { .. } => "raise",
            Self::Write(_) => "write",
            Self::Recorded => "recorded",
        }
    }

    /// Whether the lease that it names, if any, fits into a run.
    pub(super) fn has_valid_lease(&self) -> bool {
        let (Self::Acquire { lease: Some(length) } | Self::Renew { lease: Some(length), .. }) =
            *self
        else {
            return true;
        };
        let is_whole = length.subsec_nanos().is_multiple_of(1_000_000);
        length == Lease::FOREVER || (is_whole && !length.is_zero() && length <= LEASE_MAX.into())
    }

    pub(super) fn is_about_row(&self) -> bool {
        matches!(self, Self::Read | Self::Raise { .. } | Self::Write(_))
    }

    pub(super) fn is_about_lock(&self) -> bool {
        !self.is_about_row() && *self != Self::Recorded
    }
}

impl Reply {
    pub(super) fn is_refusal(&self) -> bool {
        matches!(self, Self::Denied(_) | Self::Rejected(_))
    }

    /// Whether the store has changed a row's value.
    pub(super) fn has_written(&self) -> bool {
        matches!(self, Self::Written(Written::Applied(_)) | Self::Lost)
    }
}
