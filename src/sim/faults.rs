//! Client, lock and store faults: crashes, partitions, failovers, restores, clock changes.

use super::{
    pending::{LineIndex, Task},
    record::{Cause, Recorder},
    simulation::Simulation,
    state::Missed,
    trace::{Change, EventKind},
};
use crate::{
    ids::{ClientId, LockId, RowId, StoreId},
    lease::LockImage,
    time::Ms,
    timeline::ast::{ClientFault, LockFault, Peer, Spanned, StoreFault, lasts_until_the_end},
};

impl<R: Recorder> Simulation<'_, R> {
    // ---- clients

    pub(super) fn client_fault(&mut self, line: LineIndex, client: ClientId, fault: &ClientFault) {
        match fault {
            ClientFault::Crash { length, keeps_token } => {
                self.crash(line, client, *length, *keeps_token);
            }
            ClientFault::Partition { from, keeps_messages } => {
                self.partition(line, client, from, *keeps_messages);
            }
            ClientFault::Heal => {
                self.work += self.state.cut.len();
                self.state.cut.retain(|(who, _), _| *who != client);
                self.record_at(
                    client,
                    Some(line),
                    EventKind::Reconnected { client },
                    &[],
                    Vec::new(),
                );
                self.deliver_held_back(client);
            }
            ClientFault::Clock { by_ms } => self.set_clock(line, client, *by_ms),
        }
    }

    fn crash(&mut self, line: LineIndex, client: ClientId, length: Spanned<Ms>, keeps_token: bool) {
        let until = self.state.now.plus(length.value);
        let Some(state) = self.state.clients.get_mut(client.index()) else { return };
        state.crash(until, keeps_token);
        if let Some(missed) = self.state.missed.get_mut(client.index()) {
            *missed = Missed { crashes: missed.crashes + 1, paused: Ms::ZERO };
        }
        let locks: Vec<LockId> = state.beliefs().map(|(lock, _)| lock).collect();
        let deferred = self.state.deferred.get_mut(client.index()).map(std::mem::take);
        if let Some(last) = self.state.last_request.get_mut(client.index()) {
            *last = None;
        }
        self.state.held_back.remove(&client);
        let mut changes = vec![Change::Pause { client, until: Some(until), crashed: true }];
        changes.push(Change::Forgot { client });
        changes.extend(locks.into_iter().filter_map(|lock| self.belief_change(client, lock)));
        let kind = EventKind::Crashed { client, until, keeps_token };
        self.record_at(client, Some(line), kind, &[], changes);
        for task in deferred.unwrap_or_default() {
            if let Task::Line(line) | Task::GuardedWrite(line, _) = task {
                self.lose_step(line);
            }
        }
        self.forget_jobs(client);
        if !lasts_until_the_end(length) {
            self.state.pending.push(until, Task::Resume(client));
        }
        self.fall_silent(client);
    }

    fn partition(&mut self, line: LineIndex, client: ClientId, peers: &[Peer], keeps: bool) {
        self.work += peers.len();
        for peer in peers {
            self.state.cut.insert((client, *peer), keeps);
        }
        if peers.len() == self.timeline.locks.len() + self.timeline.stores.len() {
            let kind = EventKind::CutOff { client, lock: None, store: None };
            self.record_at(client, Some(line), kind, &[], Vec::new());
        } else {
            for peer in peers {
                let (lock, store) = match *peer {
                    Peer::Lock(lock) => (Some(lock), None),
                    Peer::Store(store) => (None, Some(store)),
                };
                let kind = EventKind::CutOff { client, lock, store };
                self.record_at(client, Some(line), kind, &[], Vec::new());
            }
        }
        if peers.iter().any(|peer| matches!(peer, Peer::Lock(_))) {
            self.fall_silent(client);
        }
    }

    fn set_clock(&mut self, line: LineIndex, client: ClientId, by_ms: i32) {
        let Some(state) = self.state.clients.get_mut(client.index()) else { return };
        state.jump_clock(self.state.now, by_ms);
        let beliefs: Vec<_> = state.beliefs().filter(|(_, belief)| belief.holds).collect();
        let mut changes = Vec::new();
        for (lock, belief) in beliefs {
            changes.push(Change::Belief { client, lock, belief });
            self.state.pending.push(belief.until, Task::Notice(client, lock));
        }
        self.record_at(client, Some(line), EventKind::ClockSet { client, by_ms }, &[], changes);
    }

    // ---- locks

    pub(super) fn lock_fault(&mut self, line: LineIndex, lock: LockId, fault: LockFault) {
        let now = self.state.now;
        match fault {
            LockFault::Snapshot => {
                self.state.lock_images.insert(lock, self.state.leases.image(lock));
            }
            LockFault::Restore { bump } => {
                let image = self.state.lock_images.get(&lock).copied();
                let image = image.unwrap_or_else(|| self.first_image(lock));
                self.state.leases.restore(now, lock, image, u64::from(bump));
            }
            LockFault::Failover { losing, renewing } => {
                if let Some(image) = self.known_before(lock, losing) {
                    self.state.leases.fail_over(now, lock, image, renewing);
                }
            }
            LockFault::Revoke => {
                let leases = &mut self.state.leases;
                let holder = leases.holder(now, lock).map(|grant| grant.holder);
                let released = holder.map(|holder| leases.release(now, holder, lock));
                if !leases.delete_on_nodes(now, lock, |_| true) && released.is_none() {
                    return;
                }
            }
            LockFault::Skip { by } => self.state.leases.skip_tokens(lock, u64::from(by)),
            LockFault::Reset => self.state.leases.reset_counter(lock),
            LockFault::Restart => self.state.leases.restart_counter(lock),
            // A split lock can't split again, and a whole one can't heal.
            LockFault::Split if self.state.apart.contains(&lock) => return,
            LockFault::Heal if !self.state.apart.contains(&lock) => return,
            LockFault::Split => {
                self.state.apart.push(lock);
                self.happens_to_lock(line, lock, fault);
                for half in self.halves(lock) {
                    self.state.leases.split(lock, half);
                    self.happens_to_lock(line, half, fault);
                }
                return;
            }
            LockFault::Heal => {
                self.state.apart.retain(|it| *it != lock);
                for half in self.halves(lock) {
                    self.state.leases.heal(half);
                    self.happens_to_lock(line, half, fault);
                }
                return;
            }
            LockFault::Clock { by_ms } => drop(self.state.leases.jump_clock(now, lock, by_ms)),
            LockFault::NodeCrash { node, length, keeps_lock } => {
                self.state.leases.crash_node(now, lock, node, length, keeps_lock);
            }
            LockFault::NodeClock { node, by_ms } => {
                self.state.leases.jump_node_clock(now, lock, node, by_ms);
            }
        }
        self.happens_to_lock(line, lock, fault);
    }

    /// The lock's state at the start of the run.
    fn first_image(&self, lock: LockId) -> LockImage {
        super::state::lock_service(self.timeline).image(lock)
    }

    /// What a replica that lags by `losing` knows of the lock.
    fn known_before(&self, lock: LockId, losing: Ms) -> Option<LockImage> {
        if losing > self.state.now {
            return Some(self.first_image(lock));
        }
        let known = self.state.now.minus(losing);
        let history = self.state.lock_history.get(&lock)?;
        history.iter().rev().find(|(at, _)| *at <= known).map(|(_, image)| *image)
    }

    fn halves(&self, lock: LockId) -> Vec<LockId> {
        let all = (0..).map(LockId).zip(&self.timeline.locks);
        all.filter(|(_, spec)| spec.half_of == Some(lock)).map(|(half, _)| half).collect()
    }

    /// Records the fault with the lock's current grant.
    fn happens_to_lock(&mut self, line: LineIndex, lock: LockId, fault: LockFault) {
        let grant = self.state.leases.holder(self.state.now, lock);
        let changes = vec![Change::Lock { lock, grant }];
        let kind = EventKind::LockFault { lock, fault };
        self.record(Some(line), kind, &[Cause::Lock(lock)], changes);
        self.replicate(lock);
        if let Some(grant) = grant {
            self.state.pending.push(grant.expires_at, Task::ExpireLease(lock));
        } else {
            // The clock change may have just expired a lease: treat it like any other expiry.
            self.state.pending.push(self.state.now, Task::ExpireLease(lock));
            self.state.pending.push(self.state.now, Task::NextInLine(lock));
        }
    }

    // ---- stores

    pub(super) fn store_fault(&mut self, line: LineIndex, store: StoreId, fault: StoreFault) {
        let timeline = self.timeline;
        let Some(machine) = self.state.stores.get_mut(store.index()) else { return };
        self.work += machine.size();
        let mut rows: Vec<_> = machine.rows().map(|row| (row, machine.row(row))).collect();
        match fault {
            StoreFault::Snapshot => drop(self.state.store_images.insert(store, machine.image())),
            StoreFault::Restore { raising } => {
                let image = self.state.store_images.get(&store).cloned();
                let first = || super::state::store(timeline, store).image();
                machine.restore(image.unwrap_or_else(first), raising);
            }
            StoreFault::Collect { row } => machine.collect(row),
            StoreFault::Delete { row } => machine.delete(row),
            StoreFault::Restart => machine.restart(),
            StoreFault::Slow { by } => {
                if let Some(slow) = self.state.slow.get_mut(store.index()) {
                    *slow = by;
                }
            }
        }
        let known: Vec<_> = rows.iter().map(|(row, _)| *row).collect();
        let is_new = |row: &RowId| known.binary_search(row).is_err();
        rows.extend(machine.rows().filter(is_new).map(|row| (row, Default::default())));
        let after = rows.into_iter().map(|(row, before)| (row, before, machine.row(row)));
        let changed: Vec<_> = after.filter(|(_, before, now)| before != now).collect();
        let causes: Vec<_> = changed.iter().map(|(row, ..)| Cause::Row(store, *row)).collect();
        // Each row gets its own change, even where rows share a watermark.
        let changes = changed.into_iter().map(|(row, _, state)| Change::Row {
            store,
            row,
            state,
            shared: false,
        });
        let kind = EventKind::StoreFault { store, fault };
        self.record(Some(line), kind, &causes, changes.collect());
    }
}
