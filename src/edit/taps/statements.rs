//! Writes a tap as a statement of the timeline language.

use super::{Tap, Taps, WorkerAction, position::last_start};
use crate::{
    ids::{ClientId, LockId, RowId, StoreId},
    sim::EventKind,
    time::Ms,
    timeline::words::spell_name,
};

/// A slow write arrives this long after a lease would have expired, which leaves a rival the time to write.
const AFTER_LEASE: Ms = Ms(3_000);

impl Taps<'_> {
    /// The line that a tap adds. Time passes without one.
    pub(super) fn statement(&self, tap: &Tap) -> Option<String> {
        let cast = &self.timeline.cast;
        let (subject, words) = match tap {
            Tap::Worker(name, action) => (name.as_str(), self.action(self.worker(name)?, *action)?),
            Tap::Lock(lock, fault) => (cast.lock(*lock).raw(), fault.to_text()),
            Tap::Store(store, fault) => (cast.store(*store).raw(), fault.to_text(cast)),
            Tap::UntilExpiry => {
                let is_expiry = |kind: &EventKind| matches!(kind, EventKind::LeaseExpired { .. });
                return self.may_wait_for(is_expiry).then(|| "lease expires".to_owned());
            }
            Tap::Wait
            | Tap::AddWorker
            | Tap::RemoveWorker(_)
            | Tap::Lease(..)
            | Tap::Setting(_) => {
                return None;
            }
        };
        Some(format!("{} {words}", spell_name(subject)))
    }

    /// What follows the worker's name.
    fn action(&self, worker: ClientId, action: WorkerAction) -> Option<String> {
        let waits_for = |event: EventKind, words: &str| {
            self.may_wait_for(|kind| *kind == event).then(|| words.to_owned())
        };
        Some(match action {
            WorkerAction::Acquire(lock) => format!("acquire{}", self.lock_words(" ", lock)),
            WorkerAction::Renew(lock) => format!("renew{}", self.lock_words(" ", lock)),
            WorkerAction::Release(lock) => format!("release{}", self.lock_words(" ", lock)),
            WorkerAction::Read(store, row) => format!("read{}", self.row_words(" ", store, row)),
            WorkerAction::Raise(store, row) => {
                let under = self.lock_words(" under ", self.lock_for(worker, store, row));
                format!("raise{}{under}", self.row_words(" ", store, row))
            }
            WorkerAction::Write(store, row) => self.write(worker, store, row),
            WorkerAction::WriteSlowly(store, row) => {
                let lock = self.timeline.locks.get(self.lock_for(worker, store, row).index());
                let lease = lock.map(|spec| spec.lease.value).filter(|lease| *lease != Ms::FOREVER);
                let delay = lease.unwrap_or_default().plus(AFTER_LEASE);
                format!("{} delay {delay}", self.write(worker, store, row))
            }
            WorkerAction::CheckThenWrite(store, row) => {
                format!("check then {} after 2s", self.write(worker, store, row))
            }
            WorkerAction::Work => {
                let under =
                    self.latest_grant(worker).map(|(lock, _)| self.lock_words(" under ", lock));
                format!("work 5s{}", under.unwrap_or_default())
            }
            WorkerAction::Wake => waits_for(EventKind::Resumed { client: worker }, "resumes")?,
            WorkerAction::Restart => {
                waits_for(EventKind::Restarted { client: worker }, "restarts")?
            }
            WorkerAction::Retry => "retry".to_owned(),
            WorkerAction::Pause => "pause".to_owned(),
            WorkerAction::Crash => "crash".to_owned(),
            WorkerAction::Partition => "partition".to_owned(),
            WorkerAction::Heal => "heal".to_owned(),
            WorkerAction::SetClockBack => "clock -5s".to_owned(),
        })
    }

    /// Whether a new line such as `lease expires` would mean the next such event. It takes the first one that has no line.
    fn may_wait_for(&self, is_meant: impl Fn(&EventKind) -> bool) -> bool {
        let all_have_lines =
            self.past().iter().all(|event| event.line.is_some() || !is_meant(&event.kind));
        all_have_lines && self.position.at >= last_start(self.run)
    }

    /// Names the lock after `before`, if there are several.
    pub(super) fn lock_words(&self, before: &str, lock: LockId) -> String {
        let cast = &self.timeline.cast;
        if cast.locks.len() <= 1 {
            return String::new();
        }
        format!("{before}{}", spell_name(cast.lock(lock).raw()))
    }

    /// Names the store after `before` if there are several, and the row unless it's the default one.
    pub(super) fn row_words(&self, before: &str, store: StoreId, row: RowId) -> String {
        let cast = &self.timeline.cast;
        let mut words = String::new();
        if cast.stores.len() > 1 {
            words = format!("{before}{}", spell_name(cast.store(store).raw()));
        }
        if row != RowId::default() {
            words = format!("{words} row {}", spell_name(cast.row(row).raw()));
        }
        words
    }
}
