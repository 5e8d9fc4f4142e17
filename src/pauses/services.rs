//! The lock service and the store of one run.

use super::{
    plan::DEFAULT_LEASE,
    request::{Call, Reply, Request, WriteCall},
};
use crate::{
    facade::{Lease, LockError, LockRequest, LockService, Store, StoreRequest},
    ids::ValueId,
    time::Ms,
    token::Token,
};
use std::collections::BTreeMap;

pub(super) struct Services {
    locks: LockService,
    pub(super) store: Store<ValueId>,
    /// The latest lease of each lock, valid or expired, until it's released.
    leases: BTreeMap<String, Lease>,
}

impl Services {
    pub(super) fn new(store: Store<ValueId>) -> Self {
        let locks = LockService::new(DEFAULT_LEASE.into()).expect("the default lease is valid");
        Self { locks, store, leases: BTreeMap::new() }
    }

    /// When the next of these workers' leases expires, unless all last for ever.
    pub(super) fn next_expiry(&self, now: Ms, is_meant: impl Fn(&str) -> bool) -> Option<Ms> {
        let leases = self.leases.values().filter(|lease| lease.expires_at != Lease::FOREVER);
        let ends = leases.filter(|lease| is_meant(&lease.holder)).map(|lease| lease.expires_at);
        ends.map(|end| Ms::try_from(end).unwrap_or(Ms::MAX)).filter(|end| now < *end).min()
    }

    pub(super) fn answer(&mut self, now: Ms, worker: &str, request: &Request) -> Reply {
        self.try_answer(now, worker, request).unwrap_or_else(Reply::Denied)
    }

    fn try_answer(&mut self, now: Ms, worker: &str, request: &Request) -> Result<Reply, LockError> {
        let locks = self.locks.at(now.into())?;
        let target = request.target.as_str();
        let own = |grant: u32| {
            let latest = self.leases.get(target);
            let lease = latest.filter(|lease| lease.number == grant && lease.holder == worker);
            lease.ok_or(LockError::NotHolder)
        };

        Ok(match request.call {
            Call::Acquire { lease } => {
                let request =
                    LockRequest { lock: target, client: worker, lease, client_clock: None };
                self.hold(locks.request(request)?)
            }
            Call::Renew { grant, lease: Some(length) } => {
                self.hold(locks.renew_for(own(grant)?, length)?)
            }
            Call::Renew { grant, lease: None } => self.hold(locks.renew(own(grant)?)?),
            Call::Check { grant } => Reply::Lease(locks.check(own(grant)?)?),
            Call::Release { grant } => self.release(&locks, own(grant)?.clone())?,
            Call::ReleaseUnchecked => {
                self.release(&locks, locks.holder(target).ok_or(LockError::NotHolder)?)?
            }
            Call::Mint => {
                let token = locks.next_token(target).ok_or(LockError::NoTokenLeft)?;
                locks.skip_tokens(target, 1)?;
                Reply::Token(token)
            }
            Call::Read => Reply::Row(self.store.get_versioned(target)),
            Call::Raise { token } => self.raise(target, token),
            Call::Write(ref write) => self.write(target, write),
            Call::Recorded => Reply::Recorded(self.store.recorded(target).copied()),
        })
    }

    fn hold(&mut self, lease: Lease) -> Reply {
        self.leases.insert(lease.lock.clone(), lease.clone());
        Reply::Lease(lease)
    }

    fn release(&mut self, locks: &LockService, lease: Lease) -> Result<Reply, LockError> {
        locks.release(&lease)?;
        self.leases.remove(&lease.lock);
        Ok(Reply::Lease(lease))
    }

    fn raise(&mut self, row: &str, token: Token) -> Reply {
        self.store.raise(row, token).map_or_else(Reply::Rejected, |()| Reply::Raised)
    }

    fn write(&mut self, row: &str, write: &WriteCall) -> Reply {
        let request = StoreRequest {
            row,
            token: write.token,
            operation: write.operation,
            key: write.key.as_deref(),
            read: write.read.as_ref(),
        };
        self.store.submit(&request, write.value).map_or_else(Reply::Rejected, Reply::Written)
    }
}
