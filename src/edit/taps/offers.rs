//! Which buttons a worker, a lock and a store have, and which of them would do anything now.

use super::{STEP, Tap, Taps, WorkerAction, workers::WORKERS_MIN, writes::CHOICES_MAX};
use crate::{
    ids::{ClientId, LockId, StoreId},
    sim::EventKind,
    time::Ms,
    timeline::{
        ast::{LockFault, StoreFault},
        limits::WORKERS_MAX,
    },
};

/// How long a fault lasts, or how far it reaches back. The buttons' labels have this number.
const FAULT_LENGTH: Ms = Ms(5_000);

impl Taps<'_> {
    /// The worker's buttons, whether or not they're allowed now. "Wake" and "Restart" take the place of "Pause".
    #[must_use]
    pub fn actions(&self, worker: ClientId) -> Vec<WorkerAction> {
        let locks = self.locks_of(worker);
        let rows = self.rows();

        let mut actions: Vec<_> = locks.iter().copied().map(WorkerAction::Acquire).collect();
        if self.needs_reads() {
            actions.extend(rows.iter().map(|&(store, row)| WorkerAction::Read(store, row)));
        }
        actions.extend(rows.iter().map(|&(store, row)| WorkerAction::Write(store, row)));
        actions.push(if self.moment.crashed_until(worker).is_some() {
            WorkerAction::Restart
        } else if self.moment.paused_until(worker).is_some() {
            WorkerAction::Wake
        } else {
            WorkerAction::Pause
        });
        actions.extend(locks.into_iter().map(WorkerAction::Release));
        actions
    }

    /// The worker's rarer steps, whether or not they're allowed now.
    #[must_use]
    pub fn rare_actions(&self, worker: ClientId) -> Vec<WorkerAction> {
        let locks = self.locks_of(worker);
        let has_locks = !locks.is_empty();

        let mut actions = vec![WorkerAction::Crash];
        actions.push(if self.is_cut_off(worker) {
            WorkerAction::Heal
        } else {
            WorkerAction::Partition
        });
        actions.extend(locks.into_iter().map(WorkerAction::Renew));
        for (store, row) in self.rows() {
            if !self.needs_reads() {
                actions.push(WorkerAction::Read(store, row));
            }
            if has_locks && self.timeline.stores[store.index()].policy.value.keeps_token() {
                actions.push(WorkerAction::Raise(store, row));
            }
            actions.push(WorkerAction::WriteSlowly(store, row));
            if has_locks {
                actions.push(WorkerAction::CheckThenWrite(store, row));
            }
        }
        if !self.timeline.stores.is_empty() {
            actions.push(WorkerAction::Retry);
        }
        actions.push(WorkerAction::Work);
        if has_locks {
            actions.push(WorkerAction::SetClockBack);
        }
        actions
    }

    /// The faults that can happen to this lock, whether or not they're allowed now.
    #[must_use]
    pub fn lock_faults(&self, lock: LockId) -> Vec<LockFault> {
        let whole = self.timeline.whole(lock);
        let mut faults = Vec::new();
        if self.timeline.locks[lock.index()].nodes > 0 {
            faults.extend([
                LockFault::Revoke,
                LockFault::NodeCrash { node: 1, length: FAULT_LENGTH, keeps_lock: false },
                LockFault::NodeClock { node: 1, by_ms: 10_000 },
            ]);
        } else if lock == whole {
            faults.extend([
                LockFault::Revoke,
                LockFault::Failover { losing: FAULT_LENGTH, renewing: false },
                LockFault::Snapshot,
                LockFault::Restore { bump: 0 },
                LockFault::Reset,
            ]);
        }
        if self.timeline.locks.iter().any(|spec| spec.half_of == Some(lock)) {
            faults.push(if self.is_split(lock) { LockFault::Heal } else { LockFault::Split });
        }
        faults
    }

    /// The same for a store.
    #[must_use]
    pub fn store_faults(&self, store: StoreId) -> Vec<StoreFault> {
        let mut faults = vec![
            StoreFault::Snapshot,
            StoreFault::Restore { raising: false },
            StoreFault::Restart,
            StoreFault::Slow { by: FAULT_LENGTH },
        ];
        if self.timeline.stores[store.index()].policy.value.keeps_token() {
            faults.push(StoreFault::Collect { row: None });
        }
        faults
    }

    /// Whether the tap would do anything.
    #[must_use]
    pub fn allows(&self, tap: &Tap) -> bool {
        // No line can start later than the maximum.
        if self.time_of(tap).is_none_or(|at| at.plus(STEP) >= Ms::MAX) {
            return false;
        }
        match tap {
            Tap::Worker(name, action) => {
                self.worker(name).is_some_and(|worker| self.allows_worker(worker, *action))
            }
            Tap::Lock(lock, LockFault::Revoke) => self.moment.grant(*lock).is_some(),
            Tap::Lock(lock, LockFault::Restore { .. }) => self.has_happened(|kind| {
                *kind == EventKind::LockFault { lock: *lock, fault: LockFault::Snapshot }
            }),
            Tap::Store(store, StoreFault::Restore { .. }) => self.has_happened(|kind| {
                *kind == EventKind::StoreFault { store: *store, fault: StoreFault::Snapshot }
            }),
            Tap::Lease(lock, _) => self.timeline.whole(*lock) == *lock,
            // "Try every order" takes no more.
            Tap::AddWorker => self.workers().len() < WORKERS_MAX,
            Tap::RemoveWorker(_) => self.workers().len() > WORKERS_MIN,
            Tap::Lock(..) | Tap::Store(..) | Tap::Setting(_) | Tap::Wait | Tap::UntilExpiry => true,
        }
    }

    fn allows_worker(&self, worker: ClientId, action: WorkerAction) -> bool {
        let is_paused = self.moment.paused_until(worker).is_some();
        let is_down = self.moment.crashed_until(worker).is_some();
        let is_running = !is_paused && !is_down;
        let has_had = |lock: LockId| self.moment.belief(worker, lock).is_some();
        match action {
            WorkerAction::Wake => is_paused,
            WorkerAction::Restart => is_down,
            WorkerAction::Crash | WorkerAction::Heal | WorkerAction::SetClockBack => !is_down,
            WorkerAction::Partition => {
                !is_down && (self.timeline.locks.len() + self.timeline.stores.len() > 0)
            }
            WorkerAction::Acquire(_) | WorkerAction::Read(..) | WorkerAction::Pause => is_running,
            WorkerAction::Renew(lock) | WorkerAction::Release(lock) => is_running && has_had(lock),
            WorkerAction::Raise(store, row) => {
                is_running && has_had(self.lock_for(worker, store, row))
            }
            WorkerAction::Write(store, row)
            | WorkerAction::WriteSlowly(store, row)
            | WorkerAction::CheckThenWrite(store, row) => {
                is_running && self.may_write(worker, store, row)
            }
            WorkerAction::Retry => is_running && self.has_written(worker),
            WorkerAction::Work => {
                is_running
                    && (self.timeline.locks.is_empty() || self.latest_grant(worker).is_some())
            }
        }
    }

    /// The locks that a worker has buttons for. Among many, it keeps those that it has had.
    fn locks_of(&self, worker: ClientId) -> Vec<LockId> {
        let mut locks: Vec<LockId> = self.locks().collect();
        if locks.len() > CHOICES_MAX {
            locks.sort_by_key(|lock| self.moment.belief(worker, *lock).is_none());
            locks.truncate(CHOICES_MAX);
        }
        locks
    }
}
