//! The deadlines of a lock, for drivers whose time stays at zero. The explorer lets a deadline pass by moving it there,
//! and `LockService` brings all of a lock's deadlines closer.

use super::{LeaseManager, nodes::Node};
use crate::{
    ids::{ClientId, LockId},
    time::Ms,
};

/// Something that ends by itself. Nodes count from 0.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) enum Deadline {
    /// The lease of a grant: at the lock service, or on one of its nodes.
    Lease { grant: u32, node: Option<usize> },
    /// The lock delay.
    Delay,
    /// The time that a crashed node is down.
    Outage(usize),
}

impl LeaseManager {
    /// The deadlines that are still to come, and how far away each one was when it was set.
    pub(crate) fn deadlines(&self, lock: LockId) -> Vec<(Deadline, Ms)> {
        let Some(state) = self.locks.get(&lock) else { return Vec::new() };
        let mut all = vec![(Deadline::Delay, state.free_from)];
        if let Some(grant) = state.grant.filter(|_| state.nodes.is_empty()) {
            all.push((Deadline::Lease { grant: grant.number, node: None }, grant.expires_at));
        }
        for (place, node) in state.nodes.iter().enumerate() {
            all.push((Deadline::Lease { grant: node.grant, node: Some(place) }, node.until));
            all.push((Deadline::Outage(place), node.up_from));
        }
        all.retain(|(_, length)| ![Ms::ZERO, Ms::FOREVER].contains(length));
        all
    }

    /// Lets a deadline pass. Leases that a grant got on several nodes end together, unless a clock was set.
    pub(crate) fn pass(&mut self, lock: LockId, deadline: Deadline) {
        let Some(state) = self.locks.get_mut(&lock) else { return };
        match deadline {
            Deadline::Delay => state.free_from = Ms::ZERO,
            Deadline::Lease { node: None, .. } => {
                state.grant.iter_mut().for_each(|grant| grant.expires_at = Ms::ZERO);
            }
            Deadline::Lease { grant, node: Some(node) } => {
                let until = state.nodes[node].until;
                let ends = |it: &&mut Node| (it.grant, it.until) == (grant, until);
                state.nodes.iter_mut().filter(ends).for_each(|it| it.until = Ms::ZERO);
                state.settle_nodes(Ms::ZERO);
            }
            Deadline::Outage(node) => {
                state.nodes[node].up_from = Ms::ZERO;
                state.settle_nodes(Ms::ZERO);
            }
        }
    }

    /// Lets this much time pass for a lock without nodes, and then counts its times from zero again.
    pub(crate) fn restart_time(&mut self, elapsed: Ms, lock: LockId) {
        self.expire(elapsed, lock);

        let state = self.lock_mut(lock);
        state.free_from = state.free_from.minus(elapsed);
        if let Some(grant) = &mut state.grant
            && grant.expires_at != Ms::FOREVER
        {
            grant.expires_at = grant.expires_at.minus(elapsed);
        }
    }

    /// When the lock delay after the latest expiry ends, whether or not [`Self::expire`] has been called.
    pub(crate) fn lock_delay_end(&self, now: Ms, lock: LockId) -> Ms {
        let Some(state) = self.locks.get(&lock) else { return Ms::ZERO };
        let expired = state.grant.filter(|grant| grant.expires_at <= now);
        expired.map_or(state.free_from, |grant| state.delay_end_after(grant))
    }

    /// Sets the end of the lock delay, which a snapshot doesn't have.
    pub(crate) fn set_lock_delay_end(&mut self, lock: LockId, end: Ms) {
        self.lock_mut(lock).free_from = end;
    }

    /// Whether a lease, a lock delay or a node's outage may be in the way of the next grant.
    pub(crate) fn is_taken(&self, lock: LockId) -> bool {
        self.holder(Ms::ZERO, lock).is_some() || !self.deadlines(lock).is_empty()
    }

    /// The client that was granted the lock last.
    pub(crate) fn last_holder(&self, lock: LockId) -> Option<ClientId> {
        self.locks.get(&lock)?.last.map(|(client, _)| client)
    }
}
