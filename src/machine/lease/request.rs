//! Requests to the lock service and its answers: a grant, or the reason for a denial.

use crate::{
    ids::{ClientId, LockId},
    time::Ms,
    token::Token,
};
use core::time::Duration;
use std::{error::Error, fmt};

/// A client's request for a lock.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct AcquireRequest {
    /// The true time.
    pub now: Ms,
    /// The client that asks.
    pub client: ClientId,
    /// The lock it asks for.
    pub lock: LockId,
    /// How long the lease is to last, if not as long as the lock's settings say.
    pub lease: Option<Ms>,
    /// What the client's own clock shows. Only [`crate::token::TokenSource::ClientTime`] uses it.
    pub client_clock: Duration,
}

impl AcquireRequest {
    /// A request from a client whose clock is right.
    #[must_use]
    pub fn new(now: Ms, client: ClientId, lock: LockId) -> Self {
        Self { now, client, lock, lease: None, client_clock: now.into() }
    }
}

/// A lock granted to a client for a limited time: a lease and its fencing token.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "serde", serde(rename_all = "camelCase"))]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Grant {
    /// The client that holds the lock.
    pub holder: ClientId,
    /// The fencing token of this grant. Renewals keep it. `None` if tokens are minted later.
    pub token: Option<Token>,
    /// The position of this grant among all grants of all locks, from 1. Tokens are meant to be in
    /// this order, whatever the token source does.
    pub number: u32,
    /// When it was granted.
    pub granted_at: Ms,
    /// When it expires by the lock service's clock, as a true time. The grant is no longer valid
    /// then.
    pub expires_at: Ms,
}

/// Why the lock service denied a request.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "serde", serde(rename_all = "kebab-case", tag = "kind"))]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum Denied {
    /// A lease on this lock is still valid.
    Held {
        /// The holder.
        by: ClientId,
    },
    /// The client tried to renew, release or check a lock that it doesn't hold (any more).
    NotHolder,
    /// The token source has run out of numbers.
    NoTokenLeft,
    /// The lock delay after an expired lease isn't over.
    LockDelay {
        /// When it ends.
        until: Ms,
    },
    /// Not yet: the client is waiting in the queue.
    Queued {
        /// The token it got on joining the queue, if tokens are minted then.
        token: Option<Token>,
    },
    /// Fewer than half of the lock's nodes say yes, or just half, though nobody holds the lock.
    NoMajority,
    /// The client can't reach the lock service. The client reports this, not the service.
    Unreachable,
    /// The lease would last for 0 ms: neither the lock nor the request has a length, or time has reached
    /// [its limit](super::LockSettings::TIME_LIMIT).
    // A timeline's lock always has one.
    #[cfg_attr(feature = "typescript", ts(skip))]
    NoLease,
}

impl fmt::Display for Denied {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Held { by } => write!(f, "client {} holds the lock", by.0),
            Self::NotHolder => f.write_str("the client does not hold the lock"),
            Self::NoTokenLeft => f.write_str("the lock has no token left to give"),
            Self::LockDelay { until } => write!(f, "nobody is granted the lock before {until}"),
            Self::Queued { .. } => f.write_str("the client waits in line for the lock"),
            Self::NoMajority => f.write_str("no majority of the lock's nodes says yes"),
            Self::Unreachable => f.write_str("the client cannot reach the lock service"),
            Self::NoLease => f.write_str("the lease has no length"),
        }
    }
}

impl Error for Denied {}
