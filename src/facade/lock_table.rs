//! The locks of a `LockService`: translates names and times for the `LeaseManager`, which makes every decision.
//!
//! The machine's time has 32 bits, which last for 49 days, while a test's clock can show any date. So each lock's
//! time restarts at zero with every request that acts on it.

use super::{
    error::LockError,
    lease::{Lease, LockOptions, LockRequest, LockState, lease_length},
    named::Named,
};
use crate::{
    ids::{ClientId, LockId},
    lease::{AcquireRequest, Denied, LeaseManager, LockImage, LockSettings},
    time::{Ms, millis},
    token::Token,
};
use core::time::Duration;
use std::{
    collections::VecDeque,
    sync::atomic::{AtomicU32, Ordering},
};

/// The table knows a holder by its [`Lease`], so the machine needs no id for each client.
const CLIENT: ClientId = ClientId(0);

/// Without a limit, a client that crashes would take memory for ever.
const UNRELEASED_MAX: usize = 1_000;

/// The number of the next service.
static NEXT_SERVICE: AtomicU32 = AtomicU32::new(1);

/// The leases and counters of a [`LockService`](super::LockService) at one moment.
///
/// ```
/// use fencelab::{LockService, Token};
/// use core::time::Duration;
///
/// let locks = LockService::new(Duration::from_secs(10))?.tokens_from(41);
/// let backup = locks.backup();
/// let a = locks.acquire("report", "A")?;
///
/// locks.restore(&backup);
/// assert_eq!(locks.acquire("report", "B")?.token, a.token); // no store can tell A from B
///
/// locks.restore(&backup);
/// locks.skip_tokens("report", 1_000)?;
/// assert_eq!(locks.acquire("report", "B")?.token, Token(1_041));
/// # Ok::<(), fencelab::LockError>(())
/// ```
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct LockBackup {
    pub(super) taken_at: Duration,
    /// Sorted by name. The machine's times in them count from `taken_at`.
    locks: Vec<SavedLock>,
    uuids_minted: u64,
}

#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
struct SavedLock {
    name: String,
    options: LockOptions,
    latest: Option<Lease>,
    own_length: Option<Duration>,
    image: LockImage,
    lock_delay_end: Ms,
}

struct Lock {
    id: LockId,
    /// What `define` has named for this lock.
    options: LockOptions,
    /// The service's time, in milliseconds, at which the machine's time for this lock is zero.
    origin: u64,
    /// The latest lease, whether it's valid or has expired, until it's released.
    latest: Option<Lease>,
    /// The length that its request or its last renewal has named.
    own_length: Option<Duration>,
}

impl Lock {
    fn machine_time(&self, now: Duration) -> Ms {
        let elapsed = millis(now).saturating_sub(self.origin);
        // Every deadline is earlier than the limit, so all later times are alike.
        u32::try_from(elapsed).map_or(Ms::FOREVER, Ms).min(LockSettings::TIME_LIMIT)
    }

    fn service_time(&self, time: Ms) -> Duration {
        if time == Ms::FOREVER {
            return Lease::FOREVER;
        }
        Duration::from_millis(self.origin + u64::from(time.0))
    }

    fn restart_time(&mut self, machine: &mut LeaseManager, now: Duration) {
        machine.restart_time(self.machine_time(now), self.id);
        self.origin = millis(now);
    }
}

pub(super) struct LockTable {
    /// The settings of a lock that has none of its own.
    pub(super) defaults: LockOptions,
    machine: LeaseManager,
    locks: Named<Lock>,
    /// Earlier leases that their clients haven't released, oldest first. They make a client's name ambiguous.
    unreleased: VecDeque<Lease>,
    service: u32,
}

impl Default for LockTable {
    fn default() -> Self {
        Self {
            defaults: LockOptions::default(),
            machine: LeaseManager::default(),
            locks: Named::new(),
            unreleased: VecDeque::new(),
            service: NEXT_SERVICE.fetch_add(1, Ordering::Relaxed),
        }
    }
}

impl LockTable {
    pub(super) fn has(&self, name: &str) -> bool {
        self.locks.get(name).is_some()
    }

    pub(super) fn names(&self) -> impl Iterator<Item = &str> {
        self.locks.iter().map(|(name, _)| name)
    }

    /// Adds a lock with these options, unless it's known. Returns it with the machine, to act on.
    fn add(&mut self, name: &str, options: LockOptions) -> (&mut Lock, &mut LeaseManager) {
        let lock = self.locks.get_or_add(name, |id| {
            self.machine.define(LockId(id), options.or(self.defaults).settings());
            Lock { id: LockId(id), options, origin: 0, latest: None, own_length: None }
        });
        (lock, &mut self.machine)
    }

    pub(super) fn define(&mut self, now: Duration, name: &str, options: LockOptions) {
        let defaults = self.defaults;
        let (lock, machine) = self.add(name, options);
        // A lease that has already expired does so under the old settings.
        lock.restart_time(machine, now);
        lock.options = options.or(lock.options);
        machine.define(lock.id, lock.options.or(defaults).settings());
    }

    /// How long a lease of this lock lasts, if its request names the length `own`.
    pub(super) fn length(&self, name: &str, own: Option<Duration>) -> Result<Ms, LockError> {
        let length = own.or_else(|| self.locks.get(name)?.options.lease).or(self.defaults.lease);
        lease_length(length.ok_or(LockError::NoLease)?)
    }

    pub(super) fn acquire(
        &mut self,
        now: Duration,
        request: LockRequest<'_>,
        length: Ms,
    ) -> Result<Lease, LockError> {
        let service = self.service;
        let (lock, machine) = self.add(request.lock, LockOptions::default());
        lock.restart_time(machine, now);

        let answer = machine.acquire(AcquireRequest {
            lease: Some(length),
            client_clock: request.client_clock.unwrap_or(now),
            ..AcquireRequest::new(Ms::ZERO, CLIENT, lock.id)
        });
        let grant = answer.map_err(|denied| denial(denied, lock))?;

        let lease = Lease {
            lock: request.lock.to_owned(),
            holder: request.client.to_owned(),
            token: grant.token.expect("this service mints each token with its grant"),
            granted_at: lock.service_time(grant.granted_at),
            expires_at: lock.service_time(grant.expires_at),
            number: grant.number,
            service,
        };
        lock.own_length = request.lease;
        if let Some(earlier) = lock.latest.replace(lease.clone()) {
            self.add_unreleased(earlier);
        }
        Ok(lease)
    }

    pub(super) fn renew(
        &mut self,
        now: Duration,
        lease: &Lease,
        own_length: Option<Duration>,
    ) -> Result<Lease, LockError> {
        let mut renewed = self.check(now, lease)?.clone();
        let own_length = own_length.or_else(|| self.locks.get(&lease.lock)?.own_length);
        let length = self.length(&lease.lock, own_length)?;

        let lock = self.locks.get_mut(&lease.lock).expect("its lease is valid");
        lock.restart_time(&mut self.machine, now);
        let answer = self.machine.renew_for(Ms::ZERO, CLIENT, lock.id, length);
        let grant = answer.map_err(|denied| denial(denied, lock))?;

        renewed.expires_at = lock.service_time(grant.expires_at);
        lock.latest = Some(renewed.clone());
        lock.own_length = own_length;
        Ok(renewed)
    }

    pub(super) fn release(&mut self, now: Duration, lease: &Lease) -> Result<(), LockError> {
        let lock = self.locks.get_mut(&lease.lock).ok_or(LockError::NotHolder)?;
        if lock.latest.take_if(|latest| latest.is_same_grant(lease)).is_none() {
            self.remove_unreleased(lease);
            return Err(LockError::NotHolder);
        }

        let answer = self.machine.release(lock.machine_time(now), CLIENT, lock.id);
        answer.map_err(|denied| denial(denied, lock))?;
        Ok(())
    }

    fn add_unreleased(&mut self, lease: Lease) {
        if self.unreleased.len() == UNRELEASED_MAX {
            self.unreleased.pop_front();
        }
        self.unreleased.push_back(lease);
    }

    fn remove_unreleased(&mut self, lease: &Lease) {
        if let Some(index) = self.unreleased.iter().rposition(|known| known.is_same_grant(lease)) {
            self.unreleased.remove(index);
        }
    }

    pub(super) fn holder(&self, now: Duration, name: &str) -> Option<&Lease> {
        let lock = self.locks.get(name)?;
        self.machine.holder(lock.machine_time(now), lock.id)?;
        lock.latest.as_ref()
    }

    pub(super) fn check(&self, now: Duration, lease: &Lease) -> Result<&Lease, LockError> {
        let valid = self.holder(now, &lease.lock);
        valid.filter(|valid| valid.is_same_grant(lease)).ok_or(LockError::NotHolder)
    }

    pub(super) fn lease_of(
        &self,
        now: Duration,
        name: &str,
        client: &str,
    ) -> Result<&Lease, LockError> {
        let is_meant = |lease: &&Lease| lease.holder == client && lease.lock == name;
        let latest = self.locks.get(name).and_then(|lock| lock.latest.as_ref()).filter(is_meant);
        let earlier = self.unreleased.iter().rfind(is_meant);

        let holds_lock = latest.is_some() && self.holder(now, name).is_some();
        if holds_lock && earlier.is_some() {
            return Err(LockError::Ambiguous);
        }
        latest.or(earlier).ok_or(LockError::NotHolder)
    }

    pub(super) fn next_token(&self, name: &str) -> Option<Token> {
        match self.locks.get(name) {
            Some(lock) => self.machine.next_token(lock.id),
            None => self.machine.first_token(&self.defaults.settings()),
        }
    }

    pub(super) fn skip_tokens(&mut self, name: &str, count: u64) -> Result<(), LockError> {
        // A misspelt name would leave the real counter unchanged.
        if !self.has(name) && self.defaults.lease.is_none() {
            return Err(LockError::UnknownLock(name.to_owned()));
        }
        let (lock, machine) = self.add(name, LockOptions::default());
        machine.skip_tokens(lock.id, count);
        Ok(())
    }

    pub(super) fn state(&self, now: Duration) -> Vec<LockState> {
        let state_of = |(name, lock): (&str, &Lock)| {
            let valid = self.holder(now, name);
            let time = lock.machine_time(now);
            let delay_end = self.machine.lock_delay_end(time, lock.id);
            LockState {
                name: name.to_owned(),
                lease: lock.options.or(self.defaults).lease,
                holder: valid.map(|lease| lease.holder.clone()),
                token: valid.map(|lease| lease.token),
                expires_at: valid.map(|lease| lease.expires_at),
                delayed_until: (time < delay_end).then(|| lock.service_time(delay_end)),
                next_token: self.machine.next_token(lock.id),
            }
        };
        self.locks.iter().map(state_of).collect()
    }

    pub(super) fn backup(&mut self, now: Duration) -> LockBackup {
        for lock in self.locks.entries_mut() {
            lock.restart_time(&mut self.machine, now);
        }

        let mut locks = Vec::new();
        for (name, lock) in self.locks.iter() {
            locks.push(SavedLock {
                name: name.to_owned(),
                options: lock.options,
                latest: lock.latest.clone(),
                own_length: lock.own_length,
                image: self.machine.image(lock.id),
                lock_delay_end: self.machine.lock_delay_end(Ms::ZERO, lock.id),
            });
        }
        LockBackup { taken_at: now, locks, uuids_minted: self.machine.uuids_minted() }
    }

    pub(super) fn restore(&mut self, backup: &LockBackup) {
        let mut unreleased = std::mem::take(&mut self.unreleased);
        for lock in self.locks.entries_mut() {
            self.machine.forget(lock.id);
            unreleased.extend(lock.latest.take());
        }

        self.machine.skip_uuids(backup.uuids_minted);
        for saved in &backup.locks {
            let (lock, machine) = self.add(&saved.name, saved.options);
            machine.restore(Ms::ZERO, lock.id, saved.image, 0);
            machine.set_lock_delay_end(lock.id, saved.lock_delay_end);
            lock.origin = millis(backup.taken_at);
            lock.latest.clone_from(&saved.latest);
            lock.own_length = saved.own_length;
        }

        // A lock that is newer than the backup joins a global counter afresh.
        for (name, lock) in self.locks.iter() {
            if backup.locks.binary_search_by(|saved| saved.name.as_str().cmp(name)).is_err() {
                self.machine.define(lock.id, lock.options.or(self.defaults).settings());
            }
        }

        // A restore doesn't make a client forget its lease.
        for lease in unreleased {
            let latest = self.locks.get(&lease.lock).and_then(|lock| lock.latest.as_ref());
            if !latest.is_some_and(|latest| latest.is_same_grant(&lease)) {
                self.add_unreleased(lease);
            }
        }
    }
}

fn denial(denied: Denied, lock: &Lock) -> LockError {
    match denied {
        Denied::Held { .. } => {
            let by = lock.latest.as_ref().map(|lease| lease.holder.clone());
            LockError::Held { by: by.unwrap_or_default() }
        }
        Denied::LockDelay { until } => LockError::LockDelay { until: lock.service_time(until) },
        Denied::NotHolder => LockError::NotHolder,
        Denied::NoTokenLeft => LockError::NoTokenLeft,
        Denied::NoLease => LockError::NoLease,
        Denied::Queued { .. } | Denied::NoMajority | Denied::Unreachable => {
            unreachable!("this service has no queue, nodes or network")
        }
    }
}
