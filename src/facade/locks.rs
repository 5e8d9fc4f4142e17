//! `LockService`: a lease manager with names and a virtual clock.

use super::error::LockError;
use crate::{
    ids::{ClientId, LockId},
    lease::{AcquireRequest, Denied, Grant, LockSettings},
    named::{GrantIdentity, NamedLeases},
    time::Ms,
    token::{AtEnd, Token, TokenSource, Width},
};
use core::time::Duration;
use std::{collections::BTreeMap, fmt};

/// A lock service for teaching and for tests. Each lease comes with a fencing token.
///
/// The service lives in memory, and its time passes only when you call [`advance`](Self::advance),
/// so it can't coordinate real processes. A [`LeaseManager`](crate::LeaseManager) makes every decision.
///
/// Any name is a lock. Choose the settings first: a lock keeps those that the service had when the
/// lock was first used in `acquire`, `restore` or `skip_tokens`.
///
/// ```
/// use fencelab::{LockService, Token};
/// use core::time::Duration;
///
/// let mut locks = LockService::new(Duration::from_secs(10))?.tokens_from(41);
/// assert_eq!(locks.acquire("product 7", "A")?.token, Token(41));
/// assert!(locks.acquire("product 7", "B").is_err());
///
/// locks.advance(Duration::from_secs(10))?; // A's lease expires
/// assert_eq!(locks.acquire("product 7", "B")?.token, Token(42));
/// # Ok::<(), fencelab::LockError>(())
/// ```
#[derive(Clone)]
pub struct LockService {
    leases: NamedLeases,
    settings: LockSettings,
    /// Kept exact, so that steps of less than a millisecond add up.
    now: Duration,
}

impl fmt::Debug for LockService {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let leases: Vec<Lease> = self.locks().filter_map(|lock| self.holder(lock)).collect();
        let next_tokens: BTreeMap<&str, Option<Token>> =
            self.locks().map(|lock| (lock, self.next_token(lock))).collect();
        f.debug_struct("LockService")
            .field("now", &self.now)
            .field("token_source", &self.settings.tokens)
            .field("leases", &leases)
            .field("next_tokens", &next_tokens)
            .finish_non_exhaustive()
    }
}

/// What a client was told when it got a lock. Dropping a lease doesn't release the lock.
///
/// ```
/// use fencelab::{LockError, LockService};
/// use core::time::Duration;
///
/// let mut locks = LockService::new(Duration::from_secs(10))?;
/// let lease = locks.acquire("report", "A")?;
/// assert_eq!(lease.expires_at, Duration::from_secs(10));
///
/// locks.advance(Duration::from_secs(30))?;
/// assert_eq!(locks.renew(&lease), Err(LockError::NotHolder));
/// # Ok::<(), LockError>(())
/// ```
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Lease {
    /// The name of the lock.
    pub lock: String,
    /// The client that got the lock.
    pub holder: String,
    /// The fencing token, which the client sends with every write.
    pub token: Token,
    /// The first moment at which the lease is no longer valid, counted like [`LockService::now`].
    pub expires_at: Duration,
    /// Tells two grants to one client apart, even if their tokens are equal.
    grant: u32,
}

/// The leases and counters of a [`LockService`] at one moment.
///
/// ```
/// use fencelab::{LockService, Token};
/// use core::time::Duration;
///
/// let mut locks = LockService::new(Duration::from_secs(10))?.tokens_from(41);
/// let backup = locks.backup();
/// let a = locks.acquire("report", "A")?;
///
/// locks.restore(&backup);
/// assert_eq!(locks.acquire("report", "B")?.token, a.token); // no store can tell A from B
///
/// locks.restore(&backup);
/// locks.skip_tokens("report", 1_000);
/// assert_eq!(locks.acquire("report", "B")?.token, Token(1_041));
/// # Ok::<(), fencelab::LockError>(())
/// ```
#[derive(Clone)]
pub struct LockBackup {
    leases: NamedLeases,
    taken_at: Duration,
}

impl fmt::Debug for LockBackup {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let locks: Vec<&str> = self.leases.locks().map(|(lock, ..)| lock).collect();
        f.debug_struct("LockBackup")
            .field("taken_at", &self.taken_at)
            .field("locks", &locks)
            .finish_non_exhaustive()
    }
}

impl LockService {
    /// Creates a service whose leases last this long. Each lock counts its tokens from 1.
    ///
    /// # Errors
    /// [`LockError::InvalidLease`] unless `lease` is whole milliseconds from 1 ms to 24 hours.
    pub fn new(lease: Duration) -> Result<Self, LockError> {
        let length = Ms::try_from(lease).map_err(|_| LockError::InvalidLease(lease))?;
        if length == Ms::ZERO || Duration::from(length) != lease {
            return Err(LockError::InvalidLease(lease));
        }

        let settings = LockSettings::new(length, TokenSource::default());
        Ok(Self { leases: NamedLeases::default(), settings, now: Duration::ZERO })
    }

    /// Gives each new lock its own counter, which starts at `first`. This is short for
    /// [`token_source`](Self::token_source) with [`TokenSource::PerKey`].
    #[must_use]
    pub fn tokens_from(self, first: u64) -> Self {
        self.token_source(TokenSource::PerKey(Token(first)))
    }

    /// Sets where new locks get their tokens. UUIDs and clients' clocks are there to show why they fail.
    /// The UUIDs aren't random: every service draws the same ones.
    #[must_use]
    pub fn token_source(mut self, source: TokenSource) -> Self {
        self.settings.tokens = source;
        self
    }

    /// Gives new locks' counters fewer than 64 bits, so that you can watch one overflow. A counter
    /// that starts beyond its last number overflows at the first grant.
    ///
    /// # Errors
    /// [`LockError::InvalidBits`] unless `bits` is from 1 to 63.
    pub fn token_bits(mut self, bits: u32, at_end: AtEnd) -> Result<Self, LockError> {
        if !Width::BITS.contains(&bits) {
            return Err(LockError::InvalidBits(bits));
        }

        self.settings.width = Some(Width { bits, at_end });
        Ok(self)
    }

    /// The virtual time, which starts at zero. Leases are timed by its whole milliseconds.
    #[must_use]
    pub fn now(&self) -> Duration {
        self.now
    }

    /// Lets virtual time pass. Leases expire, and nobody tells their holders.
    ///
    /// # Errors
    /// [`LockError::TimeLimit`] beyond 24 hours in all. No time passes then.
    pub fn advance(&mut self, time: Duration) -> Result<(), LockError> {
        let later = self.now.saturating_add(time);
        virtual_time(later)?;
        self.now = later;
        Ok(())
    }

    /// Grants `lock` to `client` and mints the token, in one step. The call never waits.
    ///
    /// # Errors
    /// [`LockError::Held`] while a lease is valid, even the client's own.
    /// [`LockError::NoTokenLeft`] if the counter has run out.
    /// [`LockError::TimeLimit`] if the lease would end after 24 hours of virtual time.
    pub fn acquire(&mut self, lock: &str, client: &str) -> Result<Lease, LockError> {
        self.acquire_with_clock(lock, client, self.now)
    }

    /// Acquires a lock for a client whose own clock shows `client_clock`. That makes a difference
    /// only with [`TokenSource::ClientTime`].
    ///
    /// # Errors
    /// Those of [`acquire`](Self::acquire), and [`LockError::TimeLimit`] for a clock beyond 24 hours.
    pub fn acquire_with_clock(
        &mut self,
        lock: &str,
        client: &str,
        client_clock: Duration,
    ) -> Result<Lease, LockError> {
        if self.holder(lock).is_none() {
            self.check_lease_fits()?;
        }

        let request = AcquireRequest {
            now: self.now_ms(),
            client_clock: virtual_time(client_clock)?,
            client: self.leases.client(client),
            lock: self.leases.define_if_new(lock, self.settings),
        };
        let grant = self.leases.machine.acquire(request).map_err(|denied| self.error(denied))?;
        Ok(self.lease(lock, grant))
    }

    /// Extends a lease to its full length from now, and returns it with its new end. The token stays
    /// the same, and you can go on using either `Lease`.
    ///
    /// # Errors
    /// [`LockError::NotHolder`] once the lease has ended, even if nobody has taken the lock since.
    /// [`LockError::TimeLimit`] if the lease would end after 24 hours of virtual time.
    pub fn renew(&mut self, lease: &Lease) -> Result<Lease, LockError> {
        let (client, lock) = self.check(lease)?;
        self.check_lease_fits()?;

        let answer = self.leases.machine.renew(self.now_ms(), client, lock);
        let grant = answer.map_err(|denied| self.error(denied))?;
        Ok(self.lease(&lease.lock, grant))
    }

    /// Ends a lease early, so that the next client can have the lock.
    ///
    /// # Errors
    /// [`LockError::NotHolder`] if the lease has already ended. A later lease stays valid, even one
    /// of the same client.
    pub fn release(&mut self, lease: &Lease) -> Result<(), LockError> {
        let (client, lock) = self.check(lease)?;
        let answer = self.leases.machine.release(self.now_ms(), client, lock);
        answer.map_err(|denied| self.error(denied))?;
        Ok(())
    }

    /// The lease that is valid now, if there is one. A client that asks this before it writes can
    /// still be paused in between.
    #[must_use]
    pub fn holder(&self, lock: &str) -> Option<Lease> {
        let grant = self.leases.machine.holder(self.now_ms(), self.leases.lock(lock)?)?;
        Some(self.lease(lock, grant))
    }

    /// The names of the locks that have been used, in order.
    pub fn locks(&self) -> impl Iterator<Item = &str> {
        self.leases.locks().map(|(lock, ..)| lock)
    }

    /// The token that the lock's next grant gets. `None` if the counter has run out, and for UUIDs and
    /// clients' clocks, which have no counter.
    #[must_use]
    pub fn next_token(&self, lock: &str) -> Option<Token> {
        if let Some(lock) = self.leases.lock(lock) {
            return self.leases.machine.next_token(lock);
        }

        // Asking doesn't count as using a lock, so a copy defines it.
        let mut leases = self.leases.clone();
        let lock = leases.define(lock, self.settings);
        leases.machine.next_token(lock)
    }

    /// Copies the leases and counters of all locks.
    #[must_use]
    pub fn backup(&self) -> LockBackup {
        LockBackup { leases: self.leases.clone(), taken_at: self.now }
    }

    /// Goes back to a backup's leases and counters. Later leases are forgotten, and their tokens are
    /// handed out again unless you [skip them](Self::skip_tokens). A lease that was released after
    /// the backup is valid again until it expires.
    ///
    /// The settings stay, and time never goes back. The backup may come from another service: if
    /// that one's clock was ahead, this one's catches up. Give both the same source of tokens,
    /// because a lock that the backup doesn't have starts at this service's first token.
    ///
    /// If you don't skip tokens, both services may grant the same token to the same client. A `Lease`
    /// from the other service can then renew or release this one's lock.
    pub fn restore(&mut self, backup: &LockBackup) {
        for (lock, ..) in backup.leases.locks() {
            self.leases.define_if_new(lock, self.settings);
        }
        self.leases.restore(&backup.leases);
        self.now = self.now.max(backup.taken_at);
    }

    /// Moves a lock's counter forward by `count`. After a restore, do this for every lock before it's
    /// granted again, and skip past the highest token that may have been handed out since the backup.
    /// Count numbers and not grants, since a [log's](TokenSource::Log) tokens have gaps. The count
    /// starts at the backup's counter, so a second restore of one backup needs a larger skip.
    ///
    /// A counter that is moved beyond its [bits](Self::token_bits) overflows, and beyond 64 bits it
    /// has [no token left](LockError::NoTokenLeft). UUIDs and clients' clocks have no counter to move.
    pub fn skip_tokens(&mut self, lock: &str, count: u64) {
        let lock = self.leases.define_if_new(lock, self.settings);
        self.leases.machine.skip_tokens(lock, count);
    }

    fn now_ms(&self) -> Ms {
        virtual_time(self.now).expect("`advance` has checked the limit")
    }

    /// The machine would cut a lease short at its time limit, and then grant the lock to everybody.
    fn check_lease_fits(&self) -> Result<(), LockError> {
        virtual_time(self.now + Duration::from(self.settings.lease))?;
        Ok(())
    }

    /// Checks that this very grant is still valid, and returns the ids of its holder and its lock.
    fn check(&self, lease: &Lease) -> Result<(ClientId, LockId), LockError> {
        let lock = self.leases.lock(&lease.lock).ok_or(LockError::NotHolder)?;
        let identity =
            GrantIdentity { holder: &lease.holder, token: lease.token, number: lease.grant };
        let grant = self.leases.valid_grant(self.now_ms(), lock, identity);
        Ok((grant.ok_or(LockError::NotHolder)?.holder, lock))
    }

    fn lease(&self, lock: &str, grant: Grant) -> Lease {
        Lease {
            lock: lock.to_owned(),
            holder: self.leases.client_name(grant.holder).to_owned(),
            token: grant.token.expect("this service mints each token with its grant"),
            expires_at: grant.expires_at.into(),
            grant: grant.number,
        }
    }

    fn error(&self, denied: Denied) -> LockError {
        match denied {
            Denied::Held { by } => LockError::Held { by: self.leases.client_name(by).to_owned() },
            Denied::NotHolder => LockError::NotHolder,
            Denied::NoTokenLeft => LockError::NoTokenLeft,
            Denied::LockDelay { .. }
            | Denied::Queued { .. }
            | Denied::NoMajority
            | Denied::Unreachable => {
                unreachable!("this service has no lock delay, queue, nodes or network")
            }
        }
    }
}

fn virtual_time(time: Duration) -> Result<Ms, LockError> {
    // The conversion rounds down, so it would let a fraction of a millisecond pass the limit.
    if time > Duration::from(Ms::MAX) {
        return Err(LockError::TimeLimit);
    }
    Ms::try_from(time).map_err(|_| LockError::TimeLimit)
}
