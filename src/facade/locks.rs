//! `LockService`: a handle to a table of locks and its clock.

use super::{
    clock::{ServiceClock, TIME_MAX},
    error::LockError,
    lease::{Lease, LockOptions, LockRequest, LockState, lease_length},
    lock_table::{LockBackup, LockTable},
};
use crate::token::{AtEnd, Token, TokenSource, Width};
use core::time::Duration;
use std::{
    fmt,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
};

/// A lock service for teaching and for tests. Each lease comes with a fencing token.
///
/// The service lives in memory, so it can't coordinate real processes. Its time passes when you call
/// [`advance`](Self::advance), or [with your test's clock](Self::with_clock). Any name is a lock.
///
/// A `LockService` is a handle: its clones are the same service, so give one to each task or thread. Two
/// services are equal if their [time](Self::now) and their [state](Self::state) are.
///
/// ```
/// use fencelab::{LockService, Token};
/// use core::time::Duration;
///
/// let locks = LockService::new(Duration::from_secs(10))?.tokens_from(41);
/// assert_eq!(locks.acquire("product 7", "A")?.token, Token(41));
/// assert!(locks.clone().acquire("product 7", "B").is_err());
///
/// locks.advance(Duration::from_secs(10))?; // A's lease expires
/// assert_eq!(locks.acquire("product 7", "B")?.token, Token(42));
/// # Ok::<(), fencelab::LockError>(())
/// ```
///
/// `LockService::default()` has no lease of its own, for code whose requests [name theirs](Self::acquire_for).
#[derive(Clone, Default)]
pub struct LockService {
    shared: Arc<Mutex<Shared>>,
    /// This handle makes its calls no earlier than this.
    earliest: Duration,
}

#[derive(Default)]
struct Shared {
    clock: ServiceClock,
    table: LockTable,
}

impl LockService {
    /// The latest time of a service: 100 million days, where JavaScript's dates end.
    pub const TIME_MAX: Duration = TIME_MAX;

    /// Creates a service whose leases last this long. Each lock counts its tokens from 1.
    ///
    /// # Errors
    /// [`LockError::InvalidLease`] unless `lease` is whole milliseconds from 1 ms to 45 days, or [`Lease::FOREVER`].
    pub fn new(lease: Duration) -> Result<Self, LockError> {
        Self::default().with_options(LockOptions { lease: Some(lease), ..LockOptions::default() })
    }

    /// Sets options for all locks. Do this first, because a lock takes them when it's first used.
    ///
    /// # Errors
    /// Those of [`LockOptions::check`].
    pub fn with_options(self, options: LockOptions) -> Result<Self, LockError> {
        options.check()?;
        self.set_defaults(options);
        Ok(self)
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
    pub fn token_source(self, source: TokenSource) -> Self {
        self.set_defaults(LockOptions { tokens: Some(source), ..LockOptions::default() });
        self
    }

    /// Gives new locks' counters fewer than 64 bits, so that you can watch one overflow. A counter
    /// that starts beyond its last number overflows at the first grant.
    ///
    /// # Errors
    /// [`LockError::InvalidBits`] unless `bits` is from 1 to 63.
    pub fn token_bits(self, bits: u32, at_end: AtEnd) -> Result<Self, LockError> {
        let width = Some(Width { bits, at_end });
        self.with_options(LockOptions { width, ..LockOptions::default() })
    }

    /// Makes the service follow a clock, which may start anywhere. With tokio's paused time, pass
    /// `move || start.elapsed()`, where `start` is a `tokio::time::Instant`.
    ///
    /// The clock mustn't call this service. If it goes back, requests get [`LockError::TimeWentBack`].
    #[must_use]
    pub fn with_clock(self, clock: impl Fn() -> Duration + Send + 'static) -> Self {
        self.shared().clock.source = Some(Box::new(clock));
        self
    }

    /// Adds a lock with options of its own, or changes those that you name. Its lease and its counter go on.
    ///
    /// # Errors
    /// Those of [`LockOptions::check`].
    pub fn define(&self, lock: &str, options: LockOptions) -> Result<(), LockError> {
        options.check()?;

        let Shared { clock, table } = &mut *self.shared();
        // A new lock needs no time, so a test can define it before it sets its clock.
        let now = if table.has(lock) { clock.catch_up(self.earliest) } else { Duration::ZERO };
        table.define(now, lock, options);
        Ok(())
    }

    /// The service's time: what its clock shows, plus all that it has been advanced by. Without a
    /// clock, it starts at zero. Leases are timed by its whole milliseconds.
    #[must_use]
    pub fn now(&self) -> Duration {
        self.ask(|_, now| now)
    }

    /// Lets time pass. Leases expire, and nobody tells their holders. A service that follows a clock
    /// stays that far ahead of it, so this expires a lease without firing a timer, as a pause does.
    ///
    /// # Errors
    /// [`LockError::TimeLimit`] or [`LockError::TimeWentBack`], like every request. No time passes then.
    pub fn advance(&self, time: Duration) -> Result<(), LockError> {
        self.shared().clock.step(self.earliest, time)?;
        Ok(())
    }

    /// A handle whose calls are made at this later time. A request moves the service's time there,
    /// while a question, such as [`holder`](Self::holder), changes nothing. Once the service has passed that
    /// time, the handle is like any other.
    ///
    /// # Errors
    /// [`LockError::TimeWentBack`] if that time has passed, and [`LockError::TimeLimit`].
    pub fn at(&self, time: Duration) -> Result<Self, LockError> {
        self.shared().clock.check(time)?;
        Ok(Self { shared: Arc::clone(&self.shared), earliest: time })
    }

    /// Grants `lock` to `client` and mints the token, in one step. The call never waits.
    ///
    /// # Errors
    /// [`LockError::Held`] while a lease is valid, even the client's own. [`LockError::LockDelay`] for a while after
    /// one has expired, if the lock has a delay. [`LockError::NoTokenLeft`] if the counter has run out.
    pub fn acquire(&self, lock: &str, client: &str) -> Result<Lease, LockError> {
        self.request(LockRequest { lock, client, ..LockRequest::default() })
    }

    /// Acquires a lock with a lease of the request's own length, as with Redis and etcd.
    ///
    /// # Errors
    /// Those of [`acquire`](Self::acquire), and [`LockError::InvalidLease`].
    pub fn acquire_for(
        &self,
        lock: &str,
        client: &str,
        lease: Duration,
    ) -> Result<Lease, LockError> {
        self.request(LockRequest { lock, client, lease: Some(lease), client_clock: None })
    }

    /// Acquires a lock for a client whose own clock shows `client_clock`. That makes a difference
    /// only with [`TokenSource::ClientTime`].
    ///
    /// # Errors
    /// Those of [`acquire`](Self::acquire).
    pub fn acquire_with_clock(
        &self,
        lock: &str,
        client: &str,
        client_clock: Duration,
    ) -> Result<Lease, LockError> {
        self.request(LockRequest { lock, client, lease: None, client_clock: Some(client_clock) })
    }

    /// Acquires a lock, with all that a request can name.
    ///
    /// # Errors
    /// Those of [`acquire_for`](Self::acquire_for), and [`LockError::NoLease`].
    pub fn request(&self, request: LockRequest<'_>) -> Result<Lease, LockError> {
        let Shared { clock, table } = &mut *self.shared();
        let length = table.length(request.lock, request.lease)?;
        let now = clock.step(self.earliest, Duration::ZERO)?;
        table.acquire(now, request, length)
    }

    /// Extends a lease to its full length from now, and returns it with its new end. That's the length
    /// that the lease named last, or else the lock's. The token stays the same, and you can go on using either `Lease`.
    ///
    /// # Errors
    /// [`LockError::NotHolder`] once the lease has ended, even if nobody has taken the lock since.
    pub fn renew(&self, lease: &Lease) -> Result<Lease, LockError> {
        self.act(|table, now| table.renew(now, lease, None))
    }

    /// Renews a lease so that it ends this long from now.
    ///
    /// # Errors
    /// Those of [`renew`](Self::renew), and [`LockError::InvalidLease`].
    pub fn renew_for(&self, lease: &Lease, length: Duration) -> Result<Lease, LockError> {
        lease_length(length)?;
        self.act(|table, now| table.renew(now, lease, Some(length)))
    }

    /// Ends a lease early, so that the next client can have the lock.
    ///
    /// # Errors
    /// [`LockError::NotHolder`] if the lease has already ended. A later lease stays valid, even one
    /// of the same client.
    pub fn release(&self, lease: &Lease) -> Result<(), LockError> {
        self.act(|table, now| table.release(now, lease))
    }

    /// Checks whether a lease is still valid, and returns it with its current end.
    ///
    /// # Errors
    /// [`LockError::NotHolder`] if it isn't.
    pub fn check(&self, lease: &Lease) -> Result<Lease, LockError> {
        self.ask(|table, now| table.check(now, lease).cloned())
    }

    /// The lease that is valid now, if there is one. A client that asks this before it writes can
    /// still be paused in between.
    #[must_use]
    pub fn holder(&self, lock: &str) -> Option<Lease> {
        self.ask(|table, now| table.holder(now, lock).cloned())
    }

    /// The latest lease that a client hasn't released, valid or not, for code that renews and releases by name.
    ///
    /// # Errors
    /// [`LockError::NotHolder`] if it has none. [`LockError::Ambiguous`] if the client holds the lock, but may mean an
    /// earlier lease. The service remembers the last 1,000 leases that ended without a release.
    pub fn lease_of(&self, lock: &str, client: &str) -> Result<Lease, LockError> {
        self.ask(|table, now| table.lease_of(now, lock, client).cloned())
    }

    /// The names of the locks that have been used, in order.
    pub fn locks(&self) -> impl Iterator<Item = String> + use<> {
        let names: Vec<String> = self.shared().table.names().map(str::to_owned).collect();
        names.into_iter()
    }

    /// Each lock that has been used, with its holder and its next token.
    #[must_use]
    pub fn state(&self) -> Vec<LockState> {
        self.ask(LockTable::state)
    }

    /// The token that the lock's next grant gets. `None` if the counter has run out, and for UUIDs and
    /// clients' clocks, which have no counter.
    #[must_use]
    pub fn next_token(&self, lock: &str) -> Option<Token> {
        self.shared().table.next_token(lock)
    }

    /// Copies the leases and counters of all locks.
    #[must_use]
    pub fn backup(&self) -> LockBackup {
        let Shared { clock, table } = &mut *self.shared();
        table.backup(clock.catch_up(Duration::ZERO))
    }

    /// Goes back to a backup's leases and counters. Later leases are forgotten, and their tokens are
    /// handed out again unless you [skip them](Self::skip_tokens). A lease that was released after
    /// the backup is valid again until it expires.
    ///
    /// A lock keeps its options, and time never goes back. The backup may come from another service: if
    /// that one's time was ahead, this one's catches up. Give both the same source of tokens,
    /// because a lock that the backup doesn't have starts at this service's first token.
    pub fn restore(&self, backup: &LockBackup) {
        let Shared { clock, table } = &mut *self.shared();
        clock.catch_up(self.earliest.max(backup.taken_at));
        table.restore(backup);
    }

    /// Moves a lock's counter forward by `count`. After a restore, do this for every lock before it's
    /// granted again, and skip past the highest token that may have been handed out since the backup.
    /// Count numbers and not grants, since a [log's](TokenSource::Log) tokens have gaps. The count
    /// starts at the backup's counter, so a second restore of one backup needs a larger skip.
    ///
    /// A counter that is moved beyond its [bits](Self::token_bits) overflows, and beyond 64 bits it
    /// has [no token left](LockError::NoTokenLeft). UUIDs and clients' clocks have no counter to move.
    ///
    /// # Errors
    /// [`LockError::UnknownLock`] for a new name, unless the service has a lease for all locks.
    pub fn skip_tokens(&self, lock: &str, count: u64) -> Result<(), LockError> {
        self.shared().table.skip_tokens(lock, count)
    }

    fn shared(&self) -> MutexGuard<'_, Shared> {
        // The caller's clock may panic, but it's read before anything changes.
        self.shared.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn set_defaults(&self, options: LockOptions) {
        let table = &mut self.shared().table;
        table.defaults = options.or(table.defaults);
    }

    /// Answers a question, which changes nothing.
    fn ask<T>(&self, question: impl FnOnce(&LockTable, Duration) -> T) -> T {
        let shared = self.shared();
        question(&shared.table, shared.clock.now().max(self.earliest))
    }

    /// Moves to the time of a request, and carries it out.
    fn act<T>(
        &self,
        request: impl FnOnce(&mut LockTable, Duration) -> Result<T, LockError>,
    ) -> Result<T, LockError> {
        let Shared { clock, table } = &mut *self.shared();
        request(table, clock.step(self.earliest, Duration::ZERO)?)
    }

    fn snapshot(&self) -> (Duration, Vec<LockState>) {
        self.ask(|table, now| (now, table.state(now)))
    }
}

impl PartialEq for LockService {
    fn eq(&self, other: &Self) -> bool {
        self.snapshot() == other.snapshot()
    }
}

impl fmt::Debug for LockService {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (now, locks) = self.snapshot();
        f.debug_struct("LockService").field("now", &now).field("locks", &locks).finish()
    }
}
