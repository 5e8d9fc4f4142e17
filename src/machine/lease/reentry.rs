//! A holder asks for its own lock again.

use super::{AcquireRequest, Denied, Grant, LeaseManager};

/// What happens when a holder acquires its own lock again.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum Reentry {
    /// It's denied like any other client.
    #[default]
    Refuse,
    /// Its lease is renewed and keeps its token (Hazelcast's FencedLock).
    SameToken,
    /// It gets a new grant with a new token (Redisson's RFencedLock).
    NewToken,
}

impl LeaseManager {
    /// Answers the holder's request for its own lock.
    pub(super) fn reenter(&mut self, request: AcquireRequest) -> Result<Grant, Denied> {
        let AcquireRequest { now, client, lock, lease, .. } = request;
        let settings = self.settings_or_default(lock);
        match settings.reentry {
            // The holder isn't queued, because it would wait for itself.
            Reentry::Refuse => Err(Denied::Held { by: client }),
            Reentry::SameToken => {
                self.renew_for(now, client, lock, lease.unwrap_or(settings.lease))
            }
            Reentry::NewToken => self.grant(request, None),
        }
    }
}
