//! The lock service: grants leases, renews and releases them, and mints a fencing token per grant.
//!
//! [`LeaseManager::acquire`] makes a grant and its token in one step, so that tokens are in grant
//! order. The files in `lease/` have the settings, and the ways in which real lock services go wrong.

mod deadlines;
mod faults;
mod minting;
mod nodes;
mod queue;
mod reentry;
mod request;
mod settings;

pub(crate) use deadlines::Deadline;
pub use faults::LockImage;
pub use minting::Minting;
pub use queue::{NextInLine, Queue};
pub use reentry::Reentry;
pub use request::{AcquireRequest, Denied, Grant};
pub use settings::LockSettings;

use crate::{
    ids::{ClientId, LockId},
    time::Ms,
    token::{Token, TokenGenerator},
};
use litemap::LiteMap;
use nodes::Node;
use queue::Waiter;
use std::collections::VecDeque;

/// The lock service: one lease at a time for each lock.
///
/// Add a lock with [`define`](Self::define). Clients then [`acquire`](Self::acquire),
/// [`renew`](Self::renew) and [`release`](Self::release) it, and you pass the time with each call.
///
/// ```
/// use fencelab::{
///     ids::{ClientId, LockId},
///     lease::{AcquireRequest, Denied, LeaseManager, LockSettings},
///     time::Ms,
///     token::{Token, TokenSource},
/// };
///
/// let (a, b, lock) = (ClientId(0), ClientId(1), LockId(0));
/// let mut leases = LeaseManager::default();
/// leases.define(lock, LockSettings::new(Ms(10_000), TokenSource::PerKey(Token(41))));
///
/// let grant = leases.acquire(AcquireRequest::new(Ms(0), a, lock))?;
/// assert_eq!(grant.token, Some(Token(41)));
///
/// let too_early = leases.acquire(AcquireRequest::new(Ms(9_999), b, lock));
/// assert_eq!(too_early, Err(Denied::Held { by: a }));
///
/// // A's lease has expired, so B gets the lock and a higher token.
/// let grant = leases.acquire(AcquireRequest::new(Ms(10_000), b, lock))?;
/// assert_eq!(grant.token, Some(Token(42)));
/// # Ok::<(), Denied>(())
/// ```
///
/// The machine has no clock, so it can't notice a time that goes backward. It knows a holder by its id, so
/// call [`check_grant`](Self::check_grant) before a renewal or a release that may be late.
/// [`LockService`](crate::LockService) does both for you, has names in place of ids, and goes on beyond
/// the 49 days that [`Ms`] can count.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct LeaseManager {
    locks: LiteMap<LockId, Lock>,
    tokens: TokenGenerator,
    grants: u32,
}

impl LeaseManager {
    /// Grants the lock and mints the token, in one step.
    ///
    /// # Errors
    /// [`Denied::Held`] while a lease is valid, even the caller's own (see [`Reentry`]).
    /// [`Denied`] has the other reasons.
    pub fn acquire(&mut self, request: AcquireRequest) -> Result<Grant, Denied> {
        let AcquireRequest { now, client, lock, .. } = request;
        self.expire(now, lock);

        if let Some(valid) = self.holder(now, lock) {
            if valid.holder == client {
                return self.reenter(request);
            }
            return Err(self.queue_or_deny(request, Denied::Held { by: valid.holder }));
        }

        let until = self.lock_delay_end(now, lock);
        if now < until {
            return Err(self.queue_or_deny(request, Denied::LockDelay { until }));
        }

        self.grant(request, None)
    }

    /// Extends the caller's valid lease to the lock's full length from `now`. The token stays the same.
    ///
    /// # Errors
    /// [`Denied::NotHolder`] once the lease has expired, even if no other client has asked since:
    /// the lock service can't know what happened in between.
    pub fn renew(&mut self, now: Ms, client: ClientId, lock: LockId) -> Result<Grant, Denied> {
        self.renew_for(now, client, lock, self.settings_or_default(lock).lease)
    }

    /// Renews for a length of the caller's own.
    ///
    /// # Errors
    /// Those of [`renew`](Self::renew).
    pub fn renew_for(
        &mut self,
        now: Ms,
        client: ClientId,
        lock: LockId,
        lease: Ms,
    ) -> Result<Grant, Denied> {
        let mut grant = self.check(now, client, lock)?;
        grant.expires_at = self.lease_end(now, lock, lease)?;
        self.renew_on_nodes(now, lock, grant.number, grant.expires_at)?;

        self.lock_mut(lock).grant = Some(grant);
        Ok(grant)
    }

    /// Releases the lock before its lease expires.
    ///
    /// # Errors
    /// [`Denied::NotHolder`]; then nothing changes, and the current holder keeps the lock.
    pub fn release(&mut self, now: Ms, client: ClientId, lock: LockId) -> Result<Grant, Denied> {
        let grant = self.check(now, client, lock)?;

        self.lock_mut(lock).grant = None;
        // If tokens are positions in a log, the release takes one too.
        self.tokens.log_entry(lock);
        self.delete_on_nodes(now, lock, |number| number == grant.number);
        Ok(grant)
    }

    /// Makes a grant. `drawn` is the token that the client got when it joined the queue, if any.
    fn grant(&mut self, request: AcquireRequest, drawn: Option<Token>) -> Result<Grant, Denied> {
        let AcquireRequest { now, client, lock, lease, .. } = request;
        let lease = lease.unwrap_or(self.settings_or_default(lock).lease);
        let expires_at = self.lease_end(now, lock, lease)?;
        // The grant's own number always goes up, so that a run can show when the tokens don't.
        let number = self.grants + 1;
        // Only a lock on several nodes, as in Redlock, can fail here.
        self.acquire_on_nodes(now, lock, number, expires_at)?;
        // An ordinary lock takes the next number of its counter. Some others have no token.
        let token = self.token_for(&request, drawn)?;

        let grant = Grant { holder: client, token, number, granted_at: now, expires_at };
        self.grants = number;
        let state = self.lock_mut(lock);
        state.grant = Some(grant);
        state.last = Some((client, token));
        Ok(grant)
    }

    /// When a lease that starts at `now` expires.
    fn lease_end(&self, now: Ms, lock: LockId, lease: Ms) -> Result<Ms, Denied> {
        // A lease that ends as it begins would let everybody have the lock at once.
        if lease == Ms::ZERO || now >= LockSettings::TIME_LIMIT {
            return Err(Denied::NoLease);
        }
        Ok(self.settings_or_default(lock).lease_end(now, lease))
    }

    /// The grant that is valid at `now`. A 10 s lease granted at 0 s is valid at 9.999 s and
    /// expired at 10 s.
    #[must_use]
    pub fn holder(&self, now: Ms, lock: LockId) -> Option<Grant> {
        self.locks.get(&lock)?.grant.filter(|grant| now < grant.expires_at)
    }

    /// Answers "do I still hold the lock?" The answer is true at `now` and may be stale right
    /// after.
    ///
    /// # Errors
    /// [`Denied::NotHolder`] if the client doesn't.
    pub fn check(&self, now: Ms, client: ClientId, lock: LockId) -> Result<Grant, Denied> {
        self.holder(now, lock).filter(|grant| grant.holder == client).ok_or(Denied::NotHolder)
    }

    /// Whether the grant with this number is still valid. A request that took long to arrive is about
    /// the grant that its client had when it sent it, not about a later one.
    ///
    /// # Errors
    /// [`Denied::NotHolder`] if it isn't, or if the client had none.
    pub fn check_grant(&self, now: Ms, lock: LockId, number: Option<u32>) -> Result<Grant, Denied> {
        let grant = self.holder(now, lock);
        grant.filter(|grant| Some(grant.number) == number).ok_or(Denied::NotHolder)
    }

    /// Ends the lease if it has expired at `now`, starts the lock delay, and returns the ended
    /// grant. Returns `None` if a renewal has extended the lease. [`Self::acquire`] does this
    /// first, so calling it is optional.
    pub fn expire(&mut self, now: Ms, lock: LockId) -> Option<Grant> {
        let state = self.locks.get_mut(&lock)?;
        let ended = state.grant.take_if(|grant| grant.expires_at <= now)?;
        state.free_from = state.delay_end_after(ended);
        self.tokens.log_entry(lock);
        Some(ended)
    }

    /// The state of a lock, which is added if it isn't defined.
    fn lock_mut(&mut self, lock: LockId) -> &mut Lock {
        let settings = self.settings_or_default(lock);
        self.locks.entry(lock).or_insert_with(|| Lock::new(settings))
    }
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
struct Lock {
    settings: LockSettings,
    grant: Option<Grant>,
    /// The last holder and its token, for a lock that hands that token out again.
    last: Option<(ClientId, Option<Token>)>,
    /// When the lock delay ends.
    free_from: Ms,
    waiters: VecDeque<Waiter>,
    /// Empty for an ordinary lock.
    nodes: Vec<Node>,
}

impl Lock {
    fn new(settings: LockSettings) -> Self {
        Self {
            settings,
            grant: None,
            last: None,
            free_from: Ms::ZERO,
            waiters: VecDeque::new(),
            nodes: Vec::new(),
        }
    }

    /// When the lock delay ends if this grant expires.
    fn delay_end_after(&self, grant: Grant) -> Ms {
        let delay_ms = u64::from(self.settings.lock_delay.0);
        self.settings.time_after(grant.expires_at, delay_ms)
    }
}

#[cfg(test)]
mod tests;
