//! Asks the server who waits for a lock, and ends deadlocks.

use super::Order;
use crate::{
    rule::limit::{Halt, Limit},
    server::{client::Message, session::STATEMENT_TIMEOUT, vendor::Lookup},
};
use std::time::{Duration, Instant};

/// How long we wait for an answer before we first ask whether a lock is in the way, and at most.
const FIRST_PATIENCE: Duration = Duration::from_micros(300);
const LONGEST_PATIENCE: Duration = Duration::from_millis(20);

/// In place of [`FIRST_PATIENCE`], if a wait is unlikely.
const CONFIDENT_PATIENCE: Duration = Duration::from_millis(10);

/// With less patience than this, a missing answer is most likely on its way. Looking for every kind of wait would take
/// longer than the statement does.
const THOROUGH_PATIENCE: Duration = Duration::from_millis(2);

/// A worker that waits for a lock, and those that may hold it.
#[derive(PartialEq, Eq)]
pub(super) struct WorkerWait {
    worker: usize,
    holders: Vec<usize>,
}

impl Order<'_, '_> {
    /// Goes on until each message has its answer or waits for a lock, and there's no deadlock.
    /// `mover` has acted last.
    pub(super) fn settle(&mut self, mover: usize) -> Result<(), Halt> {
        let start = Instant::now();
        let mut patience = self.first_patience(mover);
        let mut busy = Some(mover).filter(|mover| self.has_sent(*mover));
        loop {
            if let Some(worker) = busy {
                self.poll(worker, patience)?;
            }
            let mut senders = self.started.clone();
            senders.retain(|worker| self.has_sent(*worker));
            let lookup =
                if patience < THOROUGH_PATIENCE { Lookup::CommonWaits } else { Lookup::AllWaits };
            let waits = self.waits(&senders, lookup)?;
            busy = senders
                .iter()
                .copied()
                .find(|sender| waits.iter().all(|wait| wait.worker != *sender));
            if busy.is_none() {
                busy = deadlock_victim(&waits, mover);
                // The server isn't asked about all at the same instant.
                let is_certain = waits.len() < 2 || self.waits(&senders, lookup)? == waits;
                match busy {
                    None if is_certain => return self.record_waits(waits),
                    Some(victim) if is_certain => busy = self.end_deadlock(victim, waits)?,
                    _ => {}
                }
            }
            if start.elapsed() > STATEMENT_TIMEOUT {
                let line = self.runner.clients[busy.unwrap_or(mover)].statement().line();
                return Err(Halt::Limit(Limit::ServerTime, Some(line)));
            }
            patience = (2 * patience).clamp(FIRST_PATIENCE, LONGEST_PATIENCE);
        }
    }

    /// Goes on until each message has its answer or waits for a lock, whoever holds that lock.
    pub(super) fn await_senders(&mut self) -> Result<(), Halt> {
        let start = Instant::now();
        while start.elapsed() < STATEMENT_TIMEOUT {
            let mut senders = self.started.clone();
            senders.retain(|worker| self.has_sent(*worker));
            let ids: Vec<_> = senders.iter().map(|own| self.runner.clients[*own].id).collect();
            let vendor = self.runner.context.vendor;
            let waits = vendor.waits(self.runner.tables.monitor(), &ids, Lookup::AllWaits)?;
            if waits.len() == ids.len() {
                break;
            }
            for worker in senders {
                self.poll(worker, FIRST_PATIENCE)?;
            }
        }
        Ok(())
    }

    fn first_patience(&self, mover: usize) -> Duration {
        if !self.has_sent(mover) {
            return Duration::ZERO;
        }
        let clients = &self.runner.clients;
        let mut others = self.started.iter().filter(|other| **other != mover);
        let may_meet_lock = others.any(|other| clients[*other].is_in_transaction);
        if may_meet_lock && clients[mover].message != Message::Commit {
            FIRST_PATIENCE
        } else {
            CONFIDENT_PATIENCE
        }
    }

    fn poll(&mut self, worker: usize, patience: Duration) -> Result<(), Halt> {
        let client = &mut self.runner.clients[worker];
        let Some(reply) = client.session.poll(patience) else { return Ok(()) };
        let response = client.receive(reply)?;
        self.take_response(worker, &response)
    }

    /// Returns the worker whose answer comes next.
    fn end_deadlock(
        &mut self,
        victim: usize,
        waits: Vec<WorkerWait>,
    ) -> Result<Option<usize>, Halt> {
        let Some(cancel) = self.runner.context.vendor.cancel(self.runner.clients[victim].id) else {
            return Ok(Some(victim));
        };
        self.record_waits(waits)?;
        self.runner.tables.monitor().ask(&cancel)?;
        let client = &mut self.runner.clients[victim];
        client.is_victim = true;
        let response = client.receive(client.session.wait())?;
        self.take_response(victim, &response)?;
        Ok(None)
    }

    /// Those of these workers that wait for another one.
    pub(super) fn waits(&self, workers: &[usize], lookup: Lookup) -> Result<Vec<WorkerWait>, Halt> {
        if workers.is_empty() {
            return Ok(Vec::new());
        }
        let clients = &self.runner.clients;
        let ids: Vec<_> = workers.iter().map(|worker| clients[*worker].id).collect();
        let session = self.runner.tables.monitor();
        let mut all = Vec::new();
        for wait in self.runner.context.vendor.waits(session, &ids, lookup)? {
            let Some(worker) = clients.iter().position(|own| own.id == wait.waiter) else {
                continue;
            };
            let mut holders = self.running();
            holders.retain(|other| *other != worker);
            if !wait.holders.is_empty() {
                holders.retain(|other| wait.holders.contains(&clients[*other].id));
            } else if holders.iter().any(|other| clients[*other].is_in_transaction) {
                holders.retain(|other| clients[*other].is_in_transaction);
            }
            if !holders.is_empty() {
                all.push(WorkerWait { worker, holders });
            }
        }
        Ok(all)
    }

    fn record_waits(&mut self, waits: Vec<WorkerWait>) -> Result<(), Halt> {
        for WorkerWait { worker, mut holders } in waits {
            if self.recorder.as_ref().is_none_or(|recorder| recorder.knows_wait(worker)) {
                continue;
            }
            if holders.len() > 1 {
                let exact_wait = self.waits(&[worker], Lookup::Holders)?.pop();
                holders = exact_wait.map_or(holders, |wait| wait.holders);
            }
            if let Some(recorder) = &mut self.recorder {
                recorder.wait(worker, &self.runner.clients[worker], &holders);
            }
        }
        Ok(())
    }
}

/// A worker that waits for itself, by way of others that wait. If `mover` has closed that circle,
/// it's the one.
fn deadlock_victim(waits: &[WorkerWait], mover: usize) -> Option<usize> {
    let mut stuck: Vec<_> = waits.iter().collect();
    for _ in waits {
        let before = stuck.clone();
        stuck.retain(|wait| {
            let is_awaited = before.iter().any(|other| other.holders.contains(&wait.worker));
            let mut holders = wait.holders.iter();
            is_awaited && holders.all(|holder| before.iter().any(|other| other.worker == *holder))
        });
    }
    let victim = stuck.iter().find(|wait| wait.worker == mover).or(stuck.last())?;
    Some(victim.worker)
}
