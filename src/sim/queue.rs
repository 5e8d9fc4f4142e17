//! The queue of a lock: whose turn it is, and who has been silent for too long.

use super::{
    ask::LockRequest,
    pending::Task,
    record::{Cause, Recorder},
    simulation::Simulation,
    trace::EventKind,
};
use crate::{
    ids::{ClientId, LockId},
    lease::{Grant, NextInLine},
    time::Ms,
};

impl<R: Recorder> Simulation<'_, R> {
    /// Grants a free lock to the next client in the queue.
    pub(super) fn next_in_line(&mut self, lock: LockId) {
        while let Some(next) = self.state.leases.next_in_line(self.state.now, lock) {
            let NextInLine { client, answer, truly } = next;
            let Some(request) = self.state.waiting.remove(&(client, lock)) else { continue };
            let line = request.line;
            match answer {
                Ok(grant) if truly => {
                    let kind = EventKind::Granted { client, lock, grant };
                    let id = self.hold(&request, grant, kind);
                    self.tell(request, grant, id);
                }
                Ok(grant) => {
                    let kind = EventKind::ToldWrongly { client, lock, grant };
                    let id = self.record(Some(line), kind, &[Cause::Lock(lock)], Vec::new());
                    self.set_told_no(line, false);
                    if let Some(facts) = self.recorder.facts(line) {
                        facts.grant = Some(grant);
                    }
                    self.tell(request, grant, id);
                }
                Err(reason) => {
                    let kind = EventKind::Denied { client, lock, reason };
                    self.record(Some(line), kind, &[Cause::Lock(lock)], Vec::new());
                    self.note_denied(line, reason);
                    self.decide(&request, false);
                }
            }
        }
    }

    /// Tells a queued client that it was granted the lock, if it can be reached.
    fn tell(&mut self, request: LockRequest<R::Id>, grant: Grant, from: R::Id) {
        if request.copy {
            return;
        }
        // This is news, whatever the client has asked for since.
        let request = LockRequest { number: self.number_ask(), ..request };
        self.answer_arrives(request, Ok(grant), from);
    }

    /// The client goes silent. One lease time later, it loses its places in the queues.
    pub(super) fn fall_silent(&mut self, client: ClientId) {
        let since = self.state.now;
        self.state.silent_since.insert(client, since);
        self.work += self.state.waiting.len();
        let places = self.state.waiting.keys().filter(|(waiter, _)| *waiter == client);
        for &(_, lock) in places {
            let lease =
                self.state.leases.settings(lock).map_or(Ms::ZERO, |settings| settings.lease);
            self.state.pending.push(since.end_of(lease), Task::LapsePlace { client, lock, since });
        }
    }

    pub(super) fn lapse_place(&mut self, client: ClientId, lock: LockId, since: Ms) {
        let runs = self.state.clients.get(client.index()).is_some_and(crate::client::Client::runs);
        let is_heard = runs && self.reaches(client, lock);
        if !is_heard && self.state.silent_since.get(&client) == Some(&since) {
            self.lapse(client, lock);
        }
    }

    /// The client loses its place in the queue, if it has one.
    pub(super) fn lapse(&mut self, client: ClientId, lock: LockId) {
        if self.state.leases.lapse(client, lock) {
            self.record(
                None,
                EventKind::PlaceLapsed { client, lock },
                &[Cause::Lock(lock)],
                Vec::new(),
            );
            self.replicate(lock);
            // If the client asks again, it does so with another line.
            if !self.state.leases.is_in_line(client, lock)
                && let Some(request) = self.state.waiting.remove(&(client, lock))
            {
                self.decide(&request, false);
            }
        }
    }
}
