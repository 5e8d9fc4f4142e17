//! A lock on several nodes, as in Redlock: each has its own clock and memory, and a majority grants it.

use super::{Denied, LeaseManager, Lock};
use crate::{clock::Clock, ids::LockId, time::Ms};

/// One node. It has room for one lease.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub(super) struct Node {
    /// The number of the grant that its latest lease belongs to.
    pub(super) grant: u32,
    /// When that lease ends.
    pub(super) until: Ms,
    /// A crash made it forget that lease.
    forgot: bool,
    /// When it's back from its latest crash.
    pub(super) up_from: Ms,
}

impl Node {
    fn has_lease(self, now: Ms) -> bool {
        now < self.until && !self.forgot
    }

    /// When it can say yes to another client.
    fn free_from(self) -> Ms {
        if self.forgot { self.up_from } else { self.until.max(self.up_from) }
    }
}

fn majority(nodes: &[Node]) -> usize {
    nodes.len() / 2 + 1
}

/// Deletes the leases of these grants on all nodes that can be reached. A node that's down may come
/// back with one. Returns whether there were any.
fn delete(nodes: &mut [Node], now: Ms, is_meant: impl Fn(u32) -> bool) -> bool {
    let mut found = false;
    for node in nodes.iter_mut() {
        if node.has_lease(now) && node.up_from <= now && is_meant(node.grant) {
            (node.until, found) = (now, true);
        }
    }
    found
}

/// When a grant ends: with its last lease, or as soon as a majority can say yes to another client.
fn end(nodes: &[Node], grant: u32) -> Ms {
    let last = nodes.iter().filter(|node| node.grant == grant).map(|node| node.until).max();
    let has_majority =
        |at: &Ms| nodes.iter().filter(|node| node.free_from() <= *at).count() >= majority(nodes);
    let open = nodes.iter().map(|node| node.free_from()).filter(has_majority).min();
    last.min(open).unwrap_or_default()
}

impl LeaseManager {
    /// Gives the lock to a new grant on all free nodes.
    pub(super) fn acquire_on_nodes(
        &mut self,
        now: Ms,
        lock: LockId,
        grant: u32,
        until: Ms,
    ) -> Result<(), Denied> {
        self.set_on_nodes(lock, grant, until, |node| node.free_from() <= now)
    }

    /// Extends the lease on all nodes that still have it.
    pub(super) fn renew_on_nodes(
        &mut self,
        now: Ms,
        lock: LockId,
        grant: u32,
        until: Ms,
    ) -> Result<(), Denied> {
        self.set_on_nodes(lock, grant, until, |node| {
            node.grant == grant && node.has_lease(now) && node.up_from <= now
        })
    }

    /// Without a majority, nothing changes. An ordinary lock has no nodes to ask.
    fn set_on_nodes(
        &mut self,
        lock: LockId,
        grant: u32,
        until: Ms,
        says_yes: impl Fn(Node) -> bool,
    ) -> Result<(), Denied> {
        let nodes = &mut self.lock_mut(lock).nodes;
        let agreeing = nodes.iter().filter(|node| says_yes(**node)).count();
        if !nodes.is_empty() && agreeing < majority(nodes) {
            return Err(Denied::NoMajority);
        }

        for node in nodes.iter_mut().filter(|node| says_yes(**node)) {
            *node = Node { grant, until, forgot: false, ..*node };
        }
        Ok(())
    }

    /// Deletes what the lock's nodes keep of these grants, by [`super::Grant::number`]: without a
    /// majority, a lease ends before its nodes forget it. Returns whether there was any.
    pub fn delete_on_nodes(
        &mut self,
        now: Ms,
        lock: LockId,
        is_meant: impl Fn(u32) -> bool,
    ) -> bool {
        let Some(state) = self.locks.get_mut(&lock) else { return false };
        let found = delete(&mut state.nodes, now, is_meant);
        if found {
            state.settle_nodes(now);
        }
        found
    }

    /// A node of the lock (from 1) crashes at `now` and is back after `length`. Unless its lease is
    /// on disk, it forgets it.
    pub fn crash_node(&mut self, now: Ms, lock: LockId, node: u32, length: Ms, keeps_lock: bool) {
        self.change_node(now, lock, node, |node, _| {
            node.up_from = node.up_from.max(now.plus(length));
            node.forgot |= !keeps_lock;
        });
    }

    /// Sets the clock of a node (from 1) at `now`: forward by `by_ms`, or back if that is negative.
    pub fn jump_node_clock(&mut self, now: Ms, lock: LockId, node: u32, by_ms: i32) {
        self.change_node(now, lock, node, |node, clock| {
            if now < node.until {
                node.until = clock.deadline_after_jump(now, node.until, by_ms);
            }
        });
    }

    fn change_node(
        &mut self,
        now: Ms,
        lock: LockId,
        node: u32,
        change: impl FnOnce(&mut Node, Clock),
    ) {
        let Some(state) = self.locks.get_mut(&lock) else { return };
        let place = (node as usize).wrapping_sub(1);
        let Some(node) = state.nodes.get_mut(place) else { return };
        change(node, state.settings.clock);
        state.settle_nodes(now);
    }
}

impl Lock {
    /// The nodes have changed: their grant may end earlier or later.
    pub(super) fn settle_nodes(&mut self, now: Ms) {
        if let Some(grant) = self.grant.as_mut().filter(|grant| now < grant.expires_at) {
            grant.expires_at = end(&self.nodes, grant.number);
        }
    }
}
