//! What has happened to a worker, a lock or a store before a tap.

use super::Taps;
use crate::{
    client::Belief,
    ids::{ClientId, LockId, RowId, StoreId},
    sim::EventKind,
    timeline::ast::LockFault,
};

impl Taps<'_> {
    /// The locks that can be acquired. Half of a lock can't be reached unless the lock is split.
    pub(super) fn locks(&self) -> impl Iterator<Item = LockId> {
        let all = (0..).map(LockId).zip(&self.timeline.locks);
        let open = all.filter(|(_, spec)| spec.half_of.is_none_or(|whole| self.is_split(whole)));
        open.map(|(lock, _)| lock)
    }

    /// The lock that a worker would write under: one that it believes it holds, or the last one that it held.
    pub(super) fn latest_grant(&self, worker: ClientId) -> Option<(LockId, Belief)> {
        let locks = (0..).map(LockId).take(self.timeline.locks.len());
        let beliefs = locks.filter_map(|lock| Some((lock, self.moment.belief(worker, lock)?)));
        beliefs.max_by_key(|(_, belief)| (belief.holds, belief.grant))
    }

    pub(super) fn has_happened(&self, is_wanted: impl Fn(&EventKind) -> bool) -> bool {
        self.past().iter().any(|event| is_wanted(&event.kind))
    }

    pub(super) fn has_read(&self, worker: ClientId, store: StoreId, row: RowId) -> bool {
        self.has_happened(|kind| {
            matches!(*kind, EventKind::ReadServed { client, store: from, row: read, .. }
                if (client, from, read) == (worker, store, row))
        })
    }

    /// Whether a worker has a last write to retry. A crash forgets it.
    pub(super) fn has_written(&self, worker: ClientId) -> bool {
        self.latest(|kind| match *kind {
            EventKind::WriteSent { request, .. } if request.client == worker => Some(true),
            EventKind::Crashed { client, .. } if client == worker => Some(false),
            _ => None,
        })
    }

    /// Whether a worker is cut off from some lock or store.
    #[must_use]
    pub fn is_cut_off(&self, worker: ClientId) -> bool {
        self.latest(|kind| match *kind {
            EventKind::CutOff { client, .. } if client == worker => Some(true),
            EventKind::Reconnected { client } if client == worker => Some(false),
            _ => None,
        })
    }

    pub(super) fn is_split(&self, whole: LockId) -> bool {
        self.latest(|kind| match *kind {
            EventKind::LockFault { lock, fault: LockFault::Split } if lock == whole => Some(true),
            EventKind::LockFault { lock, fault: LockFault::Heal }
                if self.timeline.whole(lock) == whole =>
            {
                Some(false)
            }
            _ => None,
        })
    }

    /// Whether the latest event with an answer says yes.
    fn latest(&self, says: impl Fn(&EventKind) -> Option<bool>) -> bool {
        self.past().iter().rev().find_map(|event| says(&event.kind)).unwrap_or(false)
    }
}
