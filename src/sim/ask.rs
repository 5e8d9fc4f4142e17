//! Requests to acquire, renew or release a lock on their way to the lock service, and its answers on
//! their way back.

use super::{
    pending::{LineIndex, Task},
    record::{Cause, Recorder},
    simulation::Simulation,
    trace::{Change, EventKind},
};
use crate::{
    ids::{ClientId, LockId},
    lease::{Denied, Grant, LockSettings},
    time::Ms,
    timeline::ast::{Ask, AskKind, Peer, Travel},
};

/// A request to acquire, renew or release a lock. `I` is how a recorder refers to an event
/// ([`super::Recorder::Id`]).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct LockRequest<I> {
    /// Its number among all such requests, from 1.
    pub number: u32,
    /// What the client asks for.
    pub kind: AskKind,
    /// The client that sent it.
    pub client: ClientId,
    /// The lock that it's about.
    pub lock: LockId,
    /// The grant that the client knew of when it sent the request. A renewal or release is about
    /// that one.
    pub grant: Option<u32>,
    /// The length of the lease, if the request names one.
    pub lease: Option<Ms>,
    /// When it was sent.
    pub sent_at: Ms,
    /// How often the client had crashed by then.
    pub crashes: u32,
    /// The event that sent it; `None` if it arrived at once.
    pub sent: Option<I>,
    /// The network duplicated it: the client expects no answer.
    pub copy: bool,
    /// The answer gets lost.
    pub reply_lost: bool,
    /// How long the answer takes.
    pub reply_delay: Ms,
    /// The line that asks.
    pub line: LineIndex,
}

impl<I> LockRequest<I> {
    /// The event of its denial.
    pub(super) fn denied(&self, reason: Denied) -> EventKind {
        let LockRequest { client, lock, .. } = *self;
        match self.kind {
            AskKind::Acquire => EventKind::Denied { client, lock, reason },
            AskKind::Renew => EventKind::RenewDenied { client, lock, reason },
            AskKind::Release | AskKind::ReleaseUnchecked => {
                EventKind::ReleaseDenied { client, lock, reason }
            }
        }
    }

    fn releases(&self) -> bool {
        matches!(self.kind, AskKind::Release | AskKind::ReleaseUnchecked)
    }
}

impl<R: Recorder> Simulation<'_, R> {
    /// Whether the lock is there. Half of a lock exists only while the lock is split.
    fn exists(&self, lock: LockId) -> bool {
        let whole = self.timeline.locks.get(lock.index()).and_then(|spec| spec.half_of);
        whole.is_none_or(|whole| self.state.apart.contains(&whole))
    }

    /// Whether messages get through between the client and the lock.
    pub(super) fn reaches(&self, client: ClientId, lock: LockId) -> bool {
        self.exists(lock) && !self.state.cut.contains_key(&(client, Peer::Lock(lock)))
    }

    pub(super) fn number_ask(&mut self) -> u32 {
        self.state.asks += 1;
        self.state.asks
    }

    /// The client's grant, as far as it knows: it sends that one's token to renew or release the
    /// lock. `None` if it never heard of one, or forgot it in a crash.
    pub(super) fn known_grant(&self, client: ClientId, lock: LockId) -> Option<u32> {
        let state = self.state.clients.get(client.index());
        let held = state.and_then(|state| state.belief(lock)).filter(|belief| belief.holds);
        let latest = || self.belief(client, lock).map(|(_, belief)| belief);
        held.or_else(latest).map(|belief| belief.grant)
    }

    /// Whether the request is about the client's latest grant. A job releases the one that it was
    /// started under.
    fn is_current(&self, request: &LockRequest<R::Id>) -> bool {
        request.grant == self.known_grant(request.client, request.lock)
    }

    /// The client sends a request. Returns whether it already knows that the answer is yes.
    pub(super) fn ask_lock(&mut self, line: LineIndex, client: ClientId, ask: Ask) -> bool {
        self.ask_about(self.known_grant(client, ask.lock), line, client, ask)
    }

    /// As [`Self::ask_lock`], about this grant.
    pub(super) fn ask_about(
        &mut self,
        grant: Option<u32>,
        line: LineIndex,
        client: ClientId,
        ask: Ask,
    ) -> bool {
        let Ask { kind, lock, lease, travel, reply_delay } = ask;
        let sent_at = self.state.now;
        let request = LockRequest {
            number: self.number_ask(),
            kind,
            client,
            lock,
            grant,
            lease: lease.map(|lease| lease.value),
            sent_at,
            crashes: self.missed(client).crashes,
            sent: None,
            copy: false,
            reply_lost: travel.reply_lost,
            reply_delay: reply_delay.map_or(Ms::ZERO, |delay| delay.value),
            line,
        };
        if kind == AskKind::Acquire {
            let asked = (client, self.timeline.whole(lock));
            let acquisition = self.state.acquisitions.entry(asked).or_default();
            (acquisition.latest, acquisition.granted) = (request.number, None);
        }
        if request.releases() && self.is_current(&request) {
            self.stop_jobs(client, lock);
            if let Some(state) = self.state.clients.get_mut(client.index()) {
                state.settle(lock, request.number);
            }
        }
        let is_held_back = self.exists(lock) && self.holds_back(client, Peer::Lock(lock));
        if !is_held_back && !self.reaches(client, lock) {
            return self.find_nobody(&request);
        }
        // A client that releases a lock stops believing when it sends the request, so that needs an
        // event of its own if the answer isn't there at once.
        let has_reply = travel.reply_lost || reply_delay.is_some();
        let is_plain = Travel { reply_lost: false, ..travel } == Travel::default();
        if is_plain && !is_held_back && !(has_reply && request.releases()) {
            return self.handle_ask(request);
        }
        self.send_ask(request, travel);
        false
    }

    /// A client that releases a lock no longer believes that it holds it.
    pub(super) fn let_go(&mut self, request: &LockRequest<R::Id>) -> Option<Change> {
        if !self.is_current(request) {
            return None;
        }
        self.state.clients.get_mut(request.client.index())?.learn_loss(request.lock);
        self.belief_change(request.client, request.lock)
    }

    /// A request that doesn't get through, and its client notices.
    fn find_nobody(&mut self, request: &LockRequest<R::Id>) -> bool {
        let (client, reason) = (request.client, Denied::Unreachable);
        let kind = request.denied(reason);
        // A client that can't give a lock back still holds it.
        let held = [Cause::Lock(request.lock)];
        let causes = if request.releases() { &held[..] } else { &[] };
        let id = self.record_at(client, Some(request.line), kind, causes, Vec::new());
        self.note_denied(request.line, reason);
        if request.releases() {
            self.learn(client, request.lock, request.grant, id);
        }
        self.decide(request, false);
        false
    }

    fn send_ask(&mut self, request: LockRequest<R::Id>, travel: Travel) {
        let LockRequest { kind, client, lock, line, .. } = request;
        let delay = travel.delay.filter(|_| !travel.lost);
        let arrives_at = self.state.now.plus(delay.map_or(Ms::ZERO, |delay| delay.value));
        let changes = if request.releases() { self.let_go(&request) } else { None };
        let event = EventKind::AskSent { client, lock, ask: kind, arrives_at };
        let sent = self.record_at(client, Some(line), event, &[], changes.into_iter().collect());
        // The client doesn't write before it hears the answer.
        self.set_told_no(line, true);
        if travel.lost {
            return self.lose_answer(&request, sent);
        }
        let request = LockRequest { sent: Some(sent), ..request };
        let copy = travel.copy.map(|after| {
            let copy = LockRequest { copy: true, ..request };
            (arrives_at.plus(after.value), Task::Ask(copy))
        });
        self.carry((client, Peer::Lock(lock)), sent, (arrives_at, Task::Ask(request)), copy);
    }

    /// A request that was on its way arrives at the lock service.
    pub(super) fn ask_arrives(&mut self, request: LockRequest<R::Id>) {
        match request.sent {
            // The half that it was sent to is gone.
            Some(sent) if !self.exists(request.lock) => self.lose_answer(&request, sent),
            _ => drop(self.handle_ask(request)),
        }
    }

    /// Records what the lock service does with a request.
    pub(super) fn record_ask(
        &mut self,
        request: &LockRequest<R::Id>,
        kind: EventKind,
        changes: Vec<Change>,
    ) -> R::Id {
        let LockRequest { client, lock, line, .. } = *request;
        match request.sent {
            Some(sent) => {
                self.record(Some(line), kind, &[Cause::Event(sent), Cause::Lock(lock)], changes)
            }
            None => self.record_at(client, Some(line), kind, &[Cause::Lock(lock)], changes),
        }
    }

    /// Sends the lock service's answer. Returns whether the client has heard a yes.
    pub(super) fn answer(
        &mut self,
        request: LockRequest<R::Id>,
        answer: Result<Grant, Denied>,
        from: R::Id,
    ) -> bool {
        if request.copy {
            return false;
        }
        if request.reply_lost {
            self.lose_answer(&request, from);
            return false;
        }
        let task = Task::Answer { request, answer, from };
        if request.reply_delay > Ms::ZERO {
            self.set_told_no(request.line, true);
            self.state.pending.push(self.state.now.plus(request.reply_delay), task);
        } else if request.sent.is_some() {
            self.perform(task);
        } else {
            return self.hear(&request, answer, from);
        }
        false
    }

    /// The answer arrives, unless the client can't be reached or has forgotten its request.
    pub(super) fn answer_arrives(
        &mut self,
        request: LockRequest<R::Id>,
        answer: Result<Grant, Denied>,
        from: R::Id,
    ) {
        let LockRequest { client, lock, crashes, .. } = request;
        let forgot = self.missed(client).crashes != crashes;
        match self.reaches(client, lock) && !forgot {
            true => self.perform(Task::Hear { request, answer, from }),
            false => self.lose_answer(&request, from),
        }
    }

    /// The client never hears the answer. It can't tell whether the request arrived.
    pub(super) fn lose_answer(&mut self, request: &LockRequest<R::Id>, from: R::Id) {
        let LockRequest { client, lock, line, sent_at, .. } = *request;
        let (kind, causes) = (EventKind::AnswerLost { client, lock }, [Cause::Event(from)]);
        // A client that asked earlier may be away: what it did last has no part in this.
        match sent_at == self.state.now {
            true => self.record_at(client, Some(line), kind, &causes, Vec::new()),
            false => self.record(Some(line), kind, &causes, Vec::new()),
        };
        self.note_unanswered(line);
        self.decide(request, false);
    }

    /// The client hears the answer. Returns whether it's a yes that still counts.
    pub(super) fn hear(
        &mut self,
        request: &LockRequest<R::Id>,
        answer: Result<Grant, Denied>,
        from: R::Id,
    ) -> bool {
        let LockRequest { client, lock, kind, .. } = *request;
        if answer.is_err() && kind == AskKind::Acquire {
            self.decide(request, false);
            return false;
        }
        let is_old = request.releases() && !self.is_current(request);
        let state = self.state.clients.get_mut(client.index());
        if is_old || !state.is_some_and(|state| state.settle(lock, request.number)) {
            return false;
        }
        match answer {
            Ok(_) if request.releases() => true,
            Ok(grant) => self.learn_grant(request, grant, from),
            Err(_) => {
                self.learn_any(client, lock, from);
                false
            }
        }
    }

    /// The client learns of its grant, and may believe that it holds the lock. If the grant was
    /// recorded just now, the belief is added to that event.
    fn learn_grant(&mut self, request: &LockRequest<R::Id>, grant: Grant, from: R::Id) -> bool {
        let LockRequest { client, lock, line, sent_at, .. } = *request;
        let Some(state) = self.state.clients.get_mut(client.index()) else { return false };
        let Some(settings) = self.state.leases.settings(lock) else { return false };
        let settings = LockSettings { lease: request.lease.unwrap_or(settings.lease), ..*settings };
        let belief = state.learn_grant((sent_at, self.state.now), lock, &grant, &settings);
        self.decide(request, belief.holds);
        self.state.pending.push(belief.until, Task::Notice(client, lock));
        let change = Change::Belief { client, lock, belief };
        if !self.recorder.amend(from, self.state.now, change) {
            let kind = EventKind::GrantHeard { client, lock };
            self.record_at(client, Some(line), kind, &[Cause::Event(from)], vec![change]);
        }
        self.note_token(line, client, Some(lock));
        if !belief.holds {
            self.stop_jobs(client, lock);
        }
        belief.holds
    }
}
