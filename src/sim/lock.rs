//! The lock service at work: it grants, renews, releases and checks locks, and leases expire.

use super::{
    ask::LockRequest,
    pending::{LineIndex, Task},
    record::{Cause, Recorder},
    simulation::Simulation,
    trace::{Change, EventKind},
};
use crate::{
    ids::{ClientId, LockId},
    lease::{AcquireRequest, Denied, Grant},
    time::Ms,
    timeline::ast::AskKind,
};

impl<R: Recorder> Simulation<'_, R> {
    fn clock_of(&self, client: ClientId) -> Ms {
        let now = self.driver_time.unwrap_or(self.state.now);
        self.state.clients.get(client.index()).map_or(now, |state| state.clock.shows(now))
    }

    /// The lock service handles a request. Returns whether its client has heard a yes.
    pub(super) fn handle_ask(&mut self, request: LockRequest<R::Id>) -> bool {
        match request.kind {
            AskKind::Acquire => self.acquire(request),
            AskKind::Renew => self.renew(request),
            AskKind::Release | AskKind::ReleaseUnchecked => self.release(request),
        }
    }

    fn acquire(&mut self, request: LockRequest<R::Id>) -> bool {
        let LockRequest { client, lock, line, lease, .. } = request;
        let now = self.state.now;
        let client_clock = self.clock_of(client).into();
        let asks = AcquireRequest { client_clock, lease, ..AcquireRequest::new(now, client, lock) };
        let held = self.state.leases.holder(now, lock).map(|grant| grant.number);
        match self.state.leases.acquire(asks) {
            Ok(grant) => {
                // A holder that acquires its lock again may keep its grant.
                let is_renewed = held == Some(grant.number);
                let kind = match is_renewed {
                    true => EventKind::Renewed { client, lock, grant },
                    false => EventKind::Granted { client, lock, grant },
                };
                let id = self.hold(&request, grant, kind);
                self.answer(request, Ok(grant), id)
            }
            Err(Denied::Queued { token }) => {
                let kind = EventKind::Queued { client, lock, token };
                self.record_ask(&request, kind, Vec::new());
                self.replicate(lock);
                // A client that asks twice is queued once.
                let place = self.state.waiting.entry((client, lock)).or_insert(request);
                if request.copy {
                    return false;
                }
                *place = LockRequest { line: place.line, ..request };
                self.set_told_no(line, true);
                if let Some(facts) = self.recorder.facts(line) {
                    facts.queued = true;
                    facts.token = token;
                }
                false
            }
            Err(reason) => self.deny(request, reason),
        }
    }

    fn renew(&mut self, request: LockRequest<R::Id>) -> bool {
        let LockRequest { client, lock, grant, lease, .. } = request;
        let now = self.state.now;
        let leases = &mut self.state.leases;
        let renewed = leases.check_grant(now, lock, grant).and_then(|_| match lease {
            Some(length) => leases.renew_for(now, client, lock, length),
            None => leases.renew(now, client, lock),
        });
        match renewed {
            Ok(grant) => {
                let id = self.hold(&request, grant, EventKind::Renewed { client, lock, grant });
                self.answer(request, Ok(grant), id)
            }
            Err(reason) => self.deny(request, reason),
        }
    }

    fn release(&mut self, request: LockRequest<R::Id>) -> bool {
        let LockRequest { client, lock, grant, .. } = request;
        let now = self.state.now;
        let valid = match request.kind {
            AskKind::ReleaseUnchecked => {
                self.state.leases.holder(now, lock).ok_or(Denied::NotHolder)
            }
            _ => self.state.leases.check_grant(now, lock, grant),
        };
        let released = valid.and_then(|it| self.state.leases.release(now, it.holder, lock));
        let is_meant = |number| request.kind == AskKind::ReleaseUnchecked || Some(number) == grant;
        if self.state.leases.delete_on_nodes(now, lock, is_meant) {
            self.state.pending.push(now, Task::ExpireLease(lock));
        }
        match released {
            Ok(grant) => {
                let kind = EventKind::Released { client, lock, holder: grant.holder };
                let mut changes = vec![Change::Lock { lock, grant: None }];
                if request.sent.is_none() {
                    changes.extend(self.let_go(&request));
                }
                let id = self.record_ask(&request, kind, changes);
                self.replicate(lock);
                self.answer(request, Ok(grant), id);
                self.next_in_line(lock);
                true
            }
            Err(reason) => self.deny(request, reason),
        }
    }

    fn deny(&mut self, request: LockRequest<R::Id>, reason: Denied) -> bool {
        let id = self.record_ask(&request, request.denied(reason), Vec::new());
        if !request.copy {
            self.note_denied(request.line, reason);
        }
        self.answer(request, Err(reason), id)
    }

    /// Records a new or renewed grant: the client now holds the lock.
    pub(super) fn hold(
        &mut self,
        request: &LockRequest<R::Id>,
        grant: Grant,
        kind: EventKind,
    ) -> R::Id {
        let LockRequest { lock, line, .. } = *request;
        self.state.pending.push(grant.expires_at, Task::ExpireLease(lock));
        let changes = vec![Change::Lock { lock, grant: Some(grant) }];
        let id = self.record_ask(request, kind, changes);
        self.replicate(lock);
        if !request.copy {
            self.set_told_no(line, false);
            if let Some(facts) = self.recorder.facts(line) {
                facts.grant = Some(grant);
                facts.lease = Some(match grant.expires_at {
                    Ms::FOREVER => Ms::FOREVER,
                    end => end.minus(self.state.now),
                });
            }
        }
        id
    }

    pub(super) fn check(&mut self, line: LineIndex, client: ClientId, lock: LockId) -> bool {
        if !self.reaches(client, lock) {
            let kind = EventKind::CheckUnanswered { client, lock };
            self.record_at(client, Some(line), kind, &[], Vec::new());
            return false;
        }
        let grant = self.known_grant(client, lock);
        let holds = self.state.leases.check_grant(self.state.now, lock, grant).is_ok();
        let kind = EventKind::Checked { client, lock, holds };
        let id = self.record_at(client, Some(line), kind, &[Cause::Lock(lock)], Vec::new());
        if !holds {
            self.learn_any(client, lock, id);
        }
        holds
    }

    /// A check that no write depends on. Its line can expect `granted` or `denied`.
    pub(super) fn check_alone(&mut self, line: LineIndex, client: ClientId, lock: LockId) {
        if self.check(line, client, lock) {
            if let Some(facts) = self.recorder.facts(line) {
                facts.grant = self.state.leases.holder(self.state.now, lock);
            }
        } else if self.reaches(client, lock) {
            self.note_denied(line, Denied::NotHolder);
        } else {
            self.note_denied(line, Denied::Unreachable);
        }
    }

    pub(super) fn mint(&mut self, line: LineIndex, client: ClientId, lock: LockId) {
        let clock = self.clock_of(client);
        let minted = match self.reaches(client, lock) {
            true => self.state.leases.mint(lock, clock),
            false => Err(Denied::Unreachable),
        };
        match minted {
            Ok(token) => {
                let kind = EventKind::Minted { client, lock, token };
                let belief = self.state.clients.get_mut(client.index());
                let belief = belief.map(|state| state.learn_token(lock, token));
                let change = belief.map(|belief| Change::Belief { client, lock, belief });
                let changes = change.into_iter().collect();
                self.record_at(client, Some(line), kind, &[Cause::Lock(lock)], changes);
                self.replicate(lock);
            }
            Err(reason) => {
                let kind = EventKind::MintDenied { client, lock, reason };
                self.record_at(client, Some(line), kind, &[Cause::Lock(lock)], Vec::new());
                self.note_denied(line, reason);
            }
        }
    }

    pub(super) fn expire(&mut self, lock: LockId) {
        let Some(grant) = self.state.leases.expire(self.state.now, lock) else { return };
        let kind = EventKind::LeaseExpired { client: grant.holder, lock, token: grant.token };
        let waiting = self.state.schedule.claim(&kind);
        let changes = vec![Change::Lock { lock, grant: None }];
        self.record(waiting, kind, &[Cause::Lock(lock)], changes);
        self.replicate(lock);
        if let Some(line) = waiting {
            self.end_wait(line);
            self.note_token(line, grant.holder, Some(lock));
            self.perform(Task::ImpliedWrites(line));
        }
        let delay =
            self.state.leases.settings(lock).map_or(Ms::ZERO, |settings| settings.lock_delay);
        self.state.pending.push(self.state.now.plus(delay), Task::NextInLine(lock));
    }
}
