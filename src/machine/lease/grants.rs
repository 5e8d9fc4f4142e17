//! The everyday calls of the lock service: define a lock, then acquire, renew and release it.

use super::{
    AcquireRequest, Denied, Grant, LeaseManager, Lock, LockSettings, Reentry,
    nodes::{self, Node},
};
use crate::{
    ids::{ClientId, LockId},
    time::Ms,
    token::Token,
};

impl LeaseManager {
    /// Adds a lock or changes its settings. Its lease and its token counter go on.
    pub fn define(&mut self, lock: LockId, settings: LockSettings) {
        let state = self.locks.entry(lock).or_insert_with(|| Lock::new(settings));
        state.settings = settings;
        state.nodes.resize(settings.nodes as usize, Node::default());
        self.tokens.set_source(lock, settings.tokens);
        self.tokens.set_width(lock, settings.width);
    }

    /// Grants the lock and mints the token, in one step. The lock has to be defined, and the time
    /// below 24 hours: see [Limits](Self#limits).
    ///
    /// # Errors
    /// [`Denied::Held`] while a lease is valid, even the caller's own (see [`Reentry`]);
    /// [`Denied::LockDelay`] for a while after a lease has expired; [`Denied::Queued`] instead of
    /// these two if the lock has a queue; [`Denied::NoTokenLeft`] when the counter has run out;
    /// [`Denied::NoMajority`] if too many nodes are down or have an old lease.
    pub fn acquire(&mut self, request: AcquireRequest) -> Result<Grant, Denied> {
        let AcquireRequest { now, client, lock, client_clock } = request;
        self.expire(now, lock);
        let valid = self.holder(now, lock);
        let state = self.locks.get(&lock);
        let reentry = state.map(|state| state.settings.reentry).unwrap_or_default();
        match valid {
            Some(grant) if grant.holder == client && reentry == Reentry::SameToken => {
                self.renew(now, client, lock)
            }
            Some(grant) if grant.holder == client && reentry == Reentry::NewToken => {
                self.grant(now, client, lock, client_clock, None)
            }
            Some(grant) => {
                let held = Denied::Held { by: grant.holder };
                // A client that waited for its own lock would wait forever.
                let is_own = grant.holder == client;
                Err(if is_own { held } else { self.wait(client, lock, client_clock, held) })
            }
            None => match state.map_or(Ms::ZERO, |state| state.free_from) {
                until if now < until => {
                    Err(self.wait(client, lock, client_clock, Denied::LockDelay { until }))
                }
                _ => self.grant(now, client, lock, client_clock, None),
            },
        }
    }

    /// Extends the caller's valid lease to its full length from `now`. The grant and its token stay
    /// the same.
    ///
    /// # Errors
    /// [`Denied::NotHolder`] once the lease has expired, even if no other client has asked since:
    /// the lock service can't know what happened in between. [`Denied::NoMajority`] if too few nodes
    /// still have the lease.
    pub fn renew(&mut self, now: Ms, client: ClientId, lock: LockId) -> Result<Grant, Denied> {
        self.check(now, client, lock)?;
        let state = self.locks.get_mut(&lock).ok_or(Denied::NotHolder)?;
        let until = state.lease_end(now);
        let grant = state.grant.as_mut().ok_or(Denied::NotHolder)?;
        let is_on_nodes = !state.nodes.is_empty();
        if is_on_nodes && !nodes::renew(&mut state.nodes, now, grant.number, until) {
            return Err(Denied::NoMajority);
        }
        grant.expires_at = until;
        Ok(*grant)
    }

    /// Releases the lock before its lease expires.
    ///
    /// # Errors
    /// [`Denied::NotHolder`]; then nothing changes, and the current holder keeps the lock.
    pub fn release(&mut self, now: Ms, client: ClientId, lock: LockId) -> Result<Grant, Denied> {
        let grant = self.check(now, client, lock)?;
        self.tokens.log_entry(lock);
        if let Some(lock) = self.locks.get_mut(&lock) {
            lock.grant = None;
        }
        self.delete_on_nodes(now, lock, |number| number == grant.number);
        Ok(grant)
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
        state.free_from = ended.expires_at.plus(state.settings.lock_delay);
        self.tokens.log_entry(lock);
        Some(ended)
    }

    /// Mints the next token for any client, whether or not it holds the lock. This is a separate
    /// step, so these tokens aren't in grant order.
    ///
    /// # Errors
    /// [`Denied::NoTokenLeft`] when the counter has run out.
    pub fn mint(&mut self, lock: LockId, client_clock: Ms) -> Result<Token, Denied> {
        self.tokens.mint(lock, client_clock).ok_or(Denied::NoTokenLeft)
    }

    /// The settings of a lock, if it is defined.
    #[must_use]
    pub fn settings(&self, lock: LockId) -> Option<&LockSettings> {
        self.locks.get(&lock).map(|state| &state.settings)
    }

    /// The locks that are defined.
    pub fn locks(&self) -> impl Iterator<Item = LockId> + '_ {
        self.locks.keys().copied()
    }

    /// The token that the lock's counter has for the next grant. `None` if the counter has run out,
    /// and for UUIDs, clients' clocks and locks on several nodes, which have no counter.
    #[must_use]
    pub fn next_token(&self, lock: LockId) -> Option<Token> {
        let state = self.locks.get(&lock).filter(|state| state.nodes.is_empty())?;
        // The current grant has to end first, and in a log that takes an index.
        self.tokens.token_after(lock, u64::from(state.grant.is_some()))
    }

    /// The clients that it remembers: the last holder of each lock, and those in the queues.
    pub fn clients(&self) -> impl Iterator<Item = ClientId> + '_ {
        self.locks.values().flat_map(|lock| {
            let waiting = lock.waiters.iter().map(|waiter| waiter.client);
            lock.last.iter().map(|(last, _)| *last).chain(waiting)
        })
    }
}
