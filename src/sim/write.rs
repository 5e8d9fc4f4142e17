//! Writes: sent, retried, guarded by a check, implied by an expectation, forwarded by a gateway.

use super::{
    pending::{LineIndex, Task},
    record::{Cause, Recorder},
    request::Request,
    simulation::Simulation,
    step::action_lock,
    trace::{Change, EventKind},
};
use crate::{
    client::{Belief, Memory},
    ids::{ClientId, LockId, RowId, StoreId, Value, ValueId},
    store::{Accepted, FencedStore, Read, Reason, Row},
    time::Ms,
    timeline::ast::{Action, Claim, Guarded, Line, Peer, Statement, TokenChoice, Travel, Write},
    token::Token,
};

impl<R: Recorder> Simulation<'_, R> {
    pub(super) fn go_on_if(
        &mut self,
        holds: bool,
        line: LineIndex,
        client: ClientId,
        guarded: &Guarded,
    ) {
        if !holds {
            let Write { lock, store, row, task, .. } = guarded.write;
            let kind = EventKind::WriteSkipped { client, lock, store, row, task };
            self.record_at(client, Some(line), kind, &[], Vec::new());
            if let Some(facts) = self.recorder.facts(line) {
                facts.skipped = true;
            }
            return;
        }
        match guarded.gap {
            Some(gap) => self.state.pending.push(
                self.state.now.plus(gap.value),
                Task::GuardedWrite(line, self.missed(client)),
            ),
            None => self.send(line, client, &guarded.write),
        }
    }

    pub(super) fn guarded_write(&mut self, line: LineIndex, statement: &Line, client: ClientId) {
        if let Statement::Do(_, Action::CheckThenWrite(guarded) | Action::RenewThenWrite(guarded)) =
            &statement.statement
        {
            self.send(line, client, &guarded.write);
        }
    }

    /// `-> storage accepts` on a line that isn't a write: the client writes its own name with its
    /// token, unless it was just denied the lock or is still queued.
    pub(super) fn implied_writes(&mut self, line: LineIndex, statement: &Line, client: ClientId) {
        if self.state.told_no.get(line).is_some_and(|told_no| *told_no) {
            return;
        }
        // Such a driver sends each of them in a step of its own.
        if self.driver_time.is_some() {
            return self.state.pending.push(self.state.now, Task::ImpliedWrites(line));
        }
        let lock = match &statement.statement {
            Statement::Do(_, action) => action_lock(action),
            _ => None,
        };
        for expected in &statement.expected {
            let (Claim::Accepted { implied: Some(target) }
            | Claim::Rejected { implied: Some(target), .. }) = expected.kind
            else {
                continue;
            };
            if self.is_full() {
                return;
            }
            let lock = lock.unwrap_or_else(|| self.lock_of(client));
            let write = Write::plain(self.own_name(client), target, lock);
            self.send(line, client, &write);
        }
    }

    fn own_name(&self, client: ClientId) -> Value {
        let cast = &self.timeline.cast;
        let place = cast.values.iter().position(|value| value == cast.client(client).raw());
        Value::Text(ValueId(place.and_then(|it| u32::try_from(it).ok()).unwrap_or(u32::MAX)))
    }

    /// The lock that was last granted to the client, or else the first lock.
    pub(super) fn lock_of(&self, client: ClientId) -> LockId {
        let state = self.state.clients.get(client.index());
        let beliefs = state.into_iter().flat_map(|state| state.beliefs());
        beliefs.max_by_key(|(_, belief)| belief.grant).map(|(lock, _)| lock).unwrap_or_default()
    }

    /// The client's latest grant of this lock or one of its halves, and what the client believes
    /// about it.
    pub(super) fn belief(&self, client: ClientId, lock: LockId) -> Option<(LockId, Belief)> {
        let whole = self.timeline.whole(lock);
        let beliefs = self.state.clients.get(client.index())?.beliefs();
        let own = beliefs.filter(|(it, _)| self.timeline.whole(*it) == whole);
        // Both halves know a grant from before the split: prefer the half that was named.
        own.max_by_key(|(it, belief)| (belief.grant, *it == lock))
    }

    pub(super) fn send(&mut self, line: LineIndex, client: ClientId, write: &Write) {
        let request = self.request(client, write);
        if let Some(last) = self.state.last_request.get_mut(client.index()) {
            *last = Some(request);
        }
        self.dispatch(line, request, write.travel);
    }

    fn request(&mut self, client: ClientId, write: &Write) -> Request {
        self.state.writes += 1;
        let belief = self.belief(client, write.lock);
        let state = self.state.clients.get(client.index());
        let memory = state.and_then(|state| state.basis(write.store, write.row));
        let read = write.from_read.then(|| memory.map_or_else(Read::default, |memory| memory.read));
        let (value, adds) = match read {
            // The client adds to what it has read, and sends the result.
            Some(read) if write.adds => (read.value.unwrap_or_default().plus(write.value), false),
            _ => (write.value, write.adds),
        };
        Request {
            write: self.state.writes,
            client,
            lock: belief.map_or(write.lock, |(lock, _)| lock),
            store: write.store,
            row: write.row,
            value,
            adds,
            min: write.min,
            token: match write.token {
                TokenChoice::Own => belief.and_then(|(_, belief)| belief.token),
                TokenChoice::Given(token) => Some(token),
                TokenChoice::Absent => None,
            },
            grant: belief.map(|(_, belief)| belief.grant),
            operation: write.operation,
            key: write.key,
            read,
            based_on: write.from_read.then(|| memory.map_or(0, |memory| memory.write)),
            task: write.task,
            undoing: write.undoing,
            copy: false,
            forwarded: false,
            reply_lost: write.travel.reply_lost,
        }
    }

    /// The client sends its last write again, unchanged.
    pub(super) fn retry(&mut self, line: LineIndex, client: ClientId, travel: Travel) {
        let last = self.state.last_request.get(client.index()).copied().flatten();
        if let Some(last) = last {
            return self.dispatch(line, Request { reply_lost: travel.reply_lost, ..last }, travel);
        }
        self.record_at(client, Some(line), EventKind::NothingToRetry { client }, &[], Vec::new());
    }

    fn dispatch(&mut self, line: LineIndex, request: Request, travel: Travel) {
        let Request { client, store, .. } = request;
        let arrives_at = self.state.now.plus(travel.delay.map_or(Ms::ZERO, |delay| delay.value));
        let kind = EventKind::WriteSent { request, arrives_at };
        let sent = self.record_at(client, Some(line), kind, &[], Vec::new());
        let peer = Peer::Store(store);
        let is_cut = self.state.cut.contains_key(&(client, peer));
        if travel.lost || is_cut && !self.holds_back(client, peer) {
            self.record(
                Some(line),
                EventKind::WriteLost { request },
                &[Cause::Event(sent)],
                Vec::new(),
            );
            return self.note_unanswered(line);
        }
        let copy = travel.copy.map(|after| {
            let request = Request { copy: true, ..request };
            (arrives_at.plus(after.value), Task::Arrive { request, sent, line })
        });
        self.carry((client, peer), sent, (arrives_at, Task::Arrive { request, sent, line }), copy);
    }

    /// A request arrives at its store, which may be slow.
    pub(super) fn arrive(&mut self, request: Request, sent: R::Id, line: LineIndex) {
        let slow = self.state.slow.get(request.store.index()).copied().unwrap_or_default();
        let mut at = self.state.now.plus(slow);
        if request.forwarded
            && let Some(Some(busy)) = self.state.busy_until.get_mut(request.store.index())
        {
            at = at.max(*busy);
            *busy = at;
        }
        if at == self.state.now {
            self.handle(request, sent, line);
        } else {
            self.state.pending.push(at, Task::Handle { request, sent, line });
        }
    }

    /// The store. If it keeps a lock, it knows who holds that now.
    pub(super) fn store(&mut self, store: StoreId) -> Option<&mut FencedStore> {
        let keeps = self.timeline.stores.get(store.index()).and_then(|spec| spec.keeps);
        let machine = self.state.stores.get_mut(store.index())?;
        if let Some(lock) = keeps {
            let grant = self.state.leases.holder(self.state.now, lock.value);
            machine.set_holder(grant.and_then(|grant| grant.token));
        }
        Some(machine)
    }

    /// The store checks, and writes in the same step or later.
    pub(super) fn handle(&mut self, request: Request, sent: R::Id, line: LineIndex) {
        let timeline = self.timeline;
        let spec = timeline.stores.get(request.store.index());
        let (gap, keeps) = (spec.and_then(|spec| spec.gap), spec.and_then(|spec| spec.keeps));
        let Some(machine) = self.store(request.store) else { return };
        let mut offer = request.offer();
        // In a store that keeps one lock, the token of another lock means nothing.
        offer.token = offer.token.filter(|_| {
            keeps.is_none_or(|lock| timeline.whole(lock.value) == timeline.whole(request.lock))
        });
        if let Some(gap) = gap {
            match machine.check(&offer) {
                Ok(()) if machine.has_recorded(&offer) => self.replay(request, sent, line),
                Ok(()) => {
                    let kind = EventKind::WriteChecked { request };
                    let checked = self.record(Some(line), kind, &[Cause::Event(sent)], Vec::new());
                    let task = Task::Apply { request, checked, line };
                    self.state.pending.push(self.state.now.plus(gap.value), task);
                }
                Err(reason) => self.refuse(request, reason, sent, line),
            }
            return;
        }
        match machine.write(&offer) {
            Ok(Accepted { row, replayed: false }) => self.accept(request, row, sent, line),
            Ok(Accepted { replayed: true, .. }) => self.replay(request, sent, line),
            Err(reason) => self.refuse(request, reason, sent, line),
        }
    }

    /// The second step of a two-step store: it writes, whatever has happened since the check.
    pub(super) fn apply(&mut self, request: Request, checked: R::Id, line: LineIndex) {
        let Some(machine) = self.state.stores.get_mut(request.store.index()) else { return };
        let row = machine.apply(&request.offer());
        self.accept(request, row, checked, line);
    }

    fn accept(&mut self, request: Request, state: Row, cause: R::Id, line: LineIndex) {
        let Request { client, store, row, .. } = request;
        let shared = self.timeline.shares_watermark(store);
        let changes = vec![Change::Row { store, row, state, shared }];
        let kind = EventKind::WriteAccepted { request };
        let id = self.record(Some(line), kind, &[Cause::Event(cause)], changes);
        self.note_answer(line, Ok(()), id);
        if self.reply(request, id, line) {
            let read = Read { version: state.version, value: state.value };
            let memory = Memory { read, write: state.write };
            if let Some(writer) = self.state.clients.get_mut(client.index()) {
                writer.note_accepted(store, row, request.adds);
            }
            self.perform(Task::Remember { client, store, row, memory });
        }
        self.forward(request, id, line);
    }

    fn replay(&mut self, request: Request, cause: R::Id, line: LineIndex) {
        let kind = EventKind::WriteReplayed { request };
        let id = self.record(Some(line), kind, &[Cause::Event(cause)], Vec::new());
        self.note_answer(line, Ok(()), id);
        if let Some(facts) = self.recorder.facts(line) {
            facts.replayed = true;
        }
        self.reply(request, id, line);
    }

    fn refuse(&mut self, request: Request, reason: Reason, cause: R::Id, line: LineIndex) {
        let Request { client, lock, grant, store, row, .. } = request;
        let kind = EventKind::WriteRejected { request, reason };
        let id = self.record(
            Some(line),
            kind,
            &[Cause::Event(cause), Cause::Row(store, row)],
            Vec::new(),
        );
        self.note_answer(line, Err(reason), id);
        if self.reply(request, id, line) && teaches_loss(reason) {
            self.perform(Task::Learn { client, lock, grant, from: id });
        }
    }

    /// Sends the store's reply to the client. Returns whether it arrives. The client expects no
    /// reply to a copy or a forwarded write.
    fn reply(&mut self, request: Request, answer: R::Id, line: LineIndex) -> bool {
        if request.copy || request.forwarded {
            return false;
        }
        let peer = (request.client, Peer::Store(request.store));
        let is_heard = !self.state.cut.contains_key(&peer) && !self.has_crashed(request.client);
        if is_heard && !request.reply_lost {
            return true;
        }
        self.record(
            Some(line),
            EventKind::ReplyLost { request },
            &[Cause::Event(answer)],
            Vec::new(),
        );
        self.note_unanswered(line);
        false
    }

    /// A gateway forwards a write that it accepted.
    fn forward(&mut self, request: Request, accepted: R::Id, line: LineIndex) {
        let timeline = self.timeline;
        let from = request.store;
        let spec = timeline.stores.get(from.index()).and_then(|spec| spec.forwards);
        let Some(forward) = spec else { return };
        let mut arrives_at =
            self.state.now.plus(forward.after.map_or(Ms::ZERO, |after| after.value));
        if let Some(latest) = self.state.forwarded_until.get_mut(from.index()) {
            if forward.in_order {
                arrives_at = arrives_at.max(*latest);
            }
            *latest = arrives_at.max(*latest);
        }
        // What the client read at the gateway says nothing about the store behind it.
        let request = Request { store: forward.to, forwarded: true, based_on: None, ..request };
        let kind = EventKind::WriteForwarded { from, request, arrives_at };
        let sent = self.record(Some(line), kind, &[Cause::Event(accepted)], Vec::new());
        if arrives_at == self.state.now {
            self.arrive(request, sent, line);
        } else {
            self.state.pending.push(arrives_at, Task::Arrive { request, sent, line });
        }
    }

    pub(super) fn raise(
        &mut self,
        line: LineIndex,
        client: ClientId,
        (store, row): (StoreId, RowId),
        lock: LockId,
        given: Option<Token>,
    ) {
        if self.state.cut.contains_key(&(client, Peer::Store(store))) {
            let kind = EventKind::StoreUnreachable { client, store, row };
            self.record_at(client, Some(line), kind, &[], Vec::new());
            return self.note_unanswered(line);
        }
        let belief = self.belief(client, lock);
        let lock = belief.map_or(lock, |(lock, _)| lock);
        let token = given.or(belief.and_then(|(_, belief)| belief.token));
        let Some(machine) = self.state.stores.get_mut(store.index()) else { return };
        let answer = match token {
            Some(token) => machine.raise(lock, row, token).map(|state| (token, state)),
            None => Err(Reason::Missing),
        };
        match answer {
            Ok((token, state)) => {
                let kind = EventKind::Raised { client, lock, store, row, token };
                let shared = self.timeline.shares_watermark(store);
                let changes = vec![Change::Row { store, row, state, shared }];
                let id = self.record_at(client, Some(line), kind, &[], changes);
                self.note_answer(line, Ok(()), id);
            }
            Err(reason) => {
                let kind = EventKind::RaiseRejected { client, lock, store, row, reason };
                let id =
                    self.record_at(client, Some(line), kind, &[Cause::Row(store, row)], Vec::new());
                self.note_answer(line, Err(reason), id);
                if teaches_loss(reason) {
                    self.learn_any(client, lock, id);
                }
            }
        }
    }

    pub(super) fn note_answer(
        &mut self,
        line: LineIndex,
        answer: Result<(), Reason>,
        event: R::Id,
    ) {
        if let Some(facts) = self.recorder.facts(line) {
            facts.answers.push((answer.map_err(Into::into), event));
        }
    }
}

/// Whether a rejection tells the client that it lost the lock: the store has seen a newer token, or
/// knows that this one isn't the holder's. No other reason says so.
pub(super) fn teaches_loss(reason: Reason) -> bool {
    matches!(reason, Reason::Stale { .. } | Reason::NotHolder { .. })
}
