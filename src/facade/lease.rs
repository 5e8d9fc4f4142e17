//! What a `LockService` is told, and what it answers.

use super::error::LockError;
use crate::{
    lease::LockSettings,
    time::{Ms, millis},
    token::{Token, TokenSource, Width},
};
use core::time::Duration;
use std::hash::{Hash, Hasher};

/// The machine counts up to 49 days, which has to hold a lease and the lock delay after it.
const LEASE_MAX: Duration = Duration::from_hours(45 * 24);

/// What a client was told when it got a lock. Dropping a lease doesn't release the lock.
///
/// ```
/// use fencelab::{LockError, LockService};
/// use core::time::Duration;
///
/// let locks = LockService::new(Duration::from_secs(10))?;
/// let lease = locks.acquire("report", "A")?;
/// assert_eq!(lease.expires_at, Duration::from_secs(10));
///
/// locks.advance(Duration::from_secs(30))?;
/// assert_eq!(locks.renew(&lease), Err(LockError::NotHolder));
/// # Ok::<(), LockError>(())
/// ```
#[derive(Clone, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Lease {
    /// The name of the lock.
    pub lock: String,
    /// The client that got the lock.
    pub holder: String,
    /// The fencing token, which the client sends with every write.
    pub token: Token,
    /// When the lock was granted, counted like [`LockService::now`](super::LockService::now).
    pub granted_at: Duration,
    /// The first moment at which the lease is no longer valid, or [`Lease::FOREVER`].
    pub expires_at: Duration,
    /// The position of this grant among its service's grants, from 1. It differs even if tokens repeat.
    pub number: u32,
    /// Which service made the grant. Each service in a process has its own number. Equality ignores it, so
    /// that two runs of one test have equal leases.
    pub service: u32,
}

impl Lease {
    /// The length of a lease that never expires, and its end.
    pub const FOREVER: Duration = Duration::MAX;

    /// Whether both come from one grant. A renewal changes only the end.
    pub(super) fn is_same_grant(&self, other: &Self) -> bool {
        self.number == other.number
            && self.service == other.service
            && self.token == other.token
            && self.lock == other.lock
            && self.holder == other.holder
    }

    fn compared(&self) -> (&str, &str, Token, Duration, Duration, u32) {
        (&self.lock, &self.holder, self.token, self.granted_at, self.expires_at, self.number)
    }
}

impl PartialEq for Lease {
    fn eq(&self, other: &Self) -> bool {
        self.compared() == other.compared()
    }
}

impl Hash for Lease {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.compared().hash(state);
    }
}

/// A client's request for a lock, with all that it can name.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct LockRequest<'a> {
    /// The name of the lock.
    pub lock: &'a str,
    /// The client that asks.
    pub client: &'a str,
    /// How long this lease lasts, if not as long as the lock's other leases.
    pub lease: Option<Duration>,
    /// What the client's own clock shows. Only [`TokenSource::ClientTime`] uses it.
    pub client_clock: Option<Duration>,
}

/// Settings for one lock, or for all of a service's. What is `None` stays as it was.
///
/// ```
/// use fencelab::{LockError, LockOptions, LockService};
/// use core::time::Duration;
///
/// let locks = LockService::new(Duration::from_secs(10))?;
/// let lock_delay = Some(Duration::from_secs(5));
/// locks.define("report", LockOptions { lock_delay, ..LockOptions::default() })?;
///
/// locks.acquire("report", "A")?;
/// locks.advance(Duration::from_secs(10))?;
/// let until = Duration::from_secs(15);
/// assert_eq!(locks.acquire("report", "B"), Err(LockError::LockDelay { until }));
/// # Ok::<(), LockError>(())
/// ```
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct LockOptions {
    /// How long a lease lasts unless its request names a length: from 1 ms to 45 days, or [`Lease::FOREVER`].
    pub lease: Option<Duration>,
    /// How long nobody gets the lock after a lease has expired, up to 24 hours. There's no delay after a release.
    pub lock_delay: Option<Duration>,
    /// Where tokens come from. By default, each lock counts from 1. A counter never moves back.
    pub tokens: Option<TokenSource>,
    /// How many bits tokens have, if not 64.
    pub width: Option<Width>,
}

impl LockOptions {
    /// These options, with those of `fallback` where they name none.
    pub(super) fn or(self, fallback: Self) -> Self {
        Self {
            lease: self.lease.or(fallback.lease),
            lock_delay: self.lock_delay.or(fallback.lock_delay),
            tokens: self.tokens.or(fallback.tokens),
            width: self.width.or(fallback.width),
        }
    }

    /// Checks that each option is within its limits.
    ///
    /// # Errors
    /// [`LockError::InvalidLease`], [`LockError::InvalidLockDelay`] or [`LockError::InvalidBits`].
    pub fn check(&self) -> Result<(), LockError> {
        self.lease.map(lease_length).transpose()?;
        self.lock_delay.map(lock_delay).transpose()?;
        if let Some(Width { bits, .. }) = self.width
            && !Width::BITS.contains(&bits)
        {
            return Err(LockError::InvalidBits(bits));
        }
        Ok(())
    }

    /// The machine's settings. They have no lease, because the service names one in each request.
    pub(super) fn settings(&self) -> LockSettings {
        LockSettings {
            lock_delay: self
                .lock_delay
                .and_then(|delay| lock_delay(delay).ok())
                .unwrap_or_default(),
            width: self.width,
            ..LockSettings::new(Ms::ZERO, self.tokens.unwrap_or_default())
        }
    }
}

/// Checks the length of a lease, and converts it for the machine.
pub(super) fn lease_length(lease: Duration) -> Result<Ms, LockError> {
    if lease == Lease::FOREVER {
        return Ok(Ms::FOREVER);
    }
    let length = whole_ms(lease, LEASE_MAX).filter(|length| *length != Ms::ZERO);
    length.ok_or(LockError::InvalidLease(lease))
}

fn lock_delay(delay: Duration) -> Result<Ms, LockError> {
    whole_ms(delay, Ms::MAX.into()).ok_or(LockError::InvalidLockDelay(delay))
}

fn whole_ms(length: Duration, max: Duration) -> Option<Ms> {
    let ms = Ms(millis(length).try_into().ok()?);
    (length <= max && Duration::from(ms) == length).then_some(ms)
}

/// A lock at one moment.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct LockState {
    /// The name of the lock.
    pub name: String,
    /// How long a lease lasts unless its request names a length.
    pub lease: Option<Duration>,
    /// The client whose lease is valid.
    pub holder: Option<String>,
    /// The token of the valid lease.
    pub token: Option<Token>,
    /// When the valid lease expires.
    pub expires_at: Option<Duration>,
    /// When the lock delay ends, during one.
    pub delayed_until: Option<Duration>,
    /// The token of the next grant, if the lock has a counter that hasn't run out.
    pub next_token: Option<Token>,
}
