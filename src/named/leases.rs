//! A lease manager, with the names of its locks and clients.

use super::names::Names;
use crate::{
    ids::{ClientId, LockId},
    lease::{Grant, LeaseManager, LockSettings},
    time::Ms,
    token::Token,
};

/// Tells one grant from every other grant of its lock.
#[derive(Clone, Copy, Debug)]
pub struct GrantIdentity<'a> {
    /// The client that got the lock.
    pub holder: &'a str,
    /// The grant's token.
    pub token: Token,
    /// The grant's [number](Grant::number), which differs even if tokens repeat.
    pub number: u32,
}

/// A lease manager whose locks and clients have names. A clone serves as a backup.
#[derive(Clone, Debug, Default)]
pub struct NamedLeases {
    /// The state machine. Call it only with ids from this type's methods.
    pub machine: LeaseManager,
    locks: Names,
    clients: Names,
}

impl NamedLeases {
    /// Adds a lock or changes its settings, as [`LeaseManager::define`] does.
    pub fn define(&mut self, name: &str, settings: LockSettings) -> LockId {
        let lock = LockId(self.locks.id(name));
        self.machine.define(lock, settings);
        lock
    }

    /// The id of a lock, if it's defined.
    #[must_use]
    pub fn lock(&self, name: &str) -> Option<LockId> {
        self.locks.find(name).map(LockId)
    }

    pub(crate) fn define_if_new(&mut self, name: &str, settings: LockSettings) -> LockId {
        self.lock(name).unwrap_or_else(|| self.define(name, settings))
    }

    /// The name, id and settings of each lock, in the order of the names.
    pub fn locks(&self) -> impl Iterator<Item = (&str, LockId, LockSettings)> {
        self.locks.iter().filter_map(|(name, id)| {
            let settings = self.machine.settings(LockId(id))?;
            Some((name, LockId(id), *settings))
        })
    }

    /// The id of a client, for the machine's next request.
    pub fn client(&mut self, name: &str) -> ClientId {
        self.clients.forget(|| self.machine.clients().map(|client| client.0));
        ClientId(self.clients.id(name))
    }

    /// The name of a client in the machine's answer.
    #[must_use]
    pub fn client_name(&self, client: ClientId) -> &str {
        self.clients.name(client.0)
    }

    /// The grant with this identity, if it's still valid.
    #[must_use]
    pub fn valid_grant(&self, now: Ms, lock: LockId, identity: GrantIdentity<'_>) -> Option<Grant> {
        let grant = self.machine.check_grant(now, lock, Some(identity.number)).ok()?;
        // A lease from another service may have the same number.
        let is_same = grant.token == Some(identity.token)
            && self.client_name(grant.holder) == identity.holder;
        is_same.then_some(grant)
    }

    /// Sets every lease and counter back to the backup's. A defined lock keeps its settings.
    pub fn restore(&mut self, backup: &Self) {
        // A lock that is newer than the backup starts over.
        let mut backup = backup.clone();
        for (name, _, settings) in self.locks() {
            backup.define_if_new(name, settings);
        }

        for (name, lock_in_backup, settings) in backup.locks() {
            let lock = self.define_if_new(name, settings);
            let image = backup.machine.image(lock_in_backup);
            // At time zero every lease comes back, and the next request finds out if it has expired.
            self.machine.restore(Ms::ZERO, lock, image, 0);
        }
        self.clients = backup.clients;
    }
}
