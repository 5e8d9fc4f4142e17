//! What a lock's replica may know when it takes over.

use super::parts::{Rules, Service};
use crate::{
    explore::scenario::FaultKind,
    ids::LockId,
    sim::{Event, EventKind, LockPart},
    time::Ms,
};
use litemap::LiteMap;

impl Service {
    pub(super) fn new(rules: Rules) -> Self {
        let scenario = rules.scenario;
        let counts = scenario.locks().map(|lock| (lock, scenario.failovers(lock).count()));
        let mut service = Self {
            part: LockPart::new(&scenario.timeline),
            failovers: counts.filter(|it| it.1 > 0).collect(),
            before_grant: LiteMap::new(),
            time: Ms::ZERO,
            leased_at: LiteMap::new(),
            shown: Vec::new(),
        };
        service.drop_history(rules);
        service
    }

    /// How many of its past states each lock has, in the order of the locks.
    pub(super) fn history_lengths(&self) -> Vec<usize> {
        self.part.history.values().map(Vec::len).collect()
    }

    /// Picks the replica of a failover: one that lacks this many changes, or else the latest grant.
    pub(super) fn pick_replica(&mut self, lock: LockId, lacks: Option<usize>) -> Option<()> {
        let history = self.part.history.get_mut(&lock)?;
        let image = match lacks {
            Some(changes) => {
                *self.failovers.get_mut(&lock)? -= 1;
                history.iter().nth_back(changes)?.1
            }
            None => self.before_grant.remove(&lock)?,
        };
        history.push((Ms::ZERO, image));
        Some(())
    }

    /// A move takes no time, so a replica knows all of it or nothing. Returns the locks that it has changed.
    pub(super) fn replicate(
        &mut self,
        lengths: &[usize],
        events: &[Event],
        rules: Rules,
    ) -> Vec<LockId> {
        let mut changed = Vec::new();
        for ((of, history), length) in self.part.history.iter_mut().zip(lengths) {
            let before = history[length - 1];
            if let Some(now) = history.split_off(*length).pop().filter(|it| *it != before) {
                history.push(now);
                changed.push(*of);
            }
            let grants =
                |it: &Event| matches!(it.kind, EventKind::Granted { lock, .. } if lock == *of);
            if rules.may_add(FaultKind::Failover) && events.iter().any(grants) {
                self.before_grant.insert(*of, before.1);
            }
        }
        self.drop_history(rules);
        changed
    }

    /// The lease of this grant has run its whole length.
    pub(super) fn outlive(&mut self, lock: LockId, grant: u32, length: Ms, rules: Rules) {
        if let Some(history) = self.part.history.get_mut(&lock) {
            if rules.scenario.failovers(lock).all(|lag| lag <= length) {
                history.drain(..history.iter().position(|it| it.1.has_lease(grant)).unwrap_or(0));
            }
            history.iter_mut().for_each(|it| it.1.outlive(grant, length));
        }
        let images = [self.part.snapshots.get_mut(&lock), self.before_grant.get_mut(&lock)];
        images.into_iter().flatten().for_each(|it| it.outlive(grant, length));
    }

    fn drop_history(&mut self, rules: Rules) {
        let fails_over = |lock: &LockId| self.failovers.get(lock).is_some_and(|left| *left > 0);
        self.part.history.retain(|lock, _| fails_over(lock) || rules.may_add(FaultKind::Failover));
        for (lock, history) in self.part.history.iter_mut() {
            if !fails_over(lock) || rules.scenario.failovers(*lock).all(|lag| lag == Ms::ZERO) {
                history.drain(..history.len() - 1);
            }
        }
    }
}
