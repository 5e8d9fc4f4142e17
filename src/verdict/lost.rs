//! Verdict on acknowledged writes: was one overwritten by something older, or is it gone?

use super::{
    Judge, Violation, Whole, whole,
    writes::{acts_under, violation},
};
use crate::{
    ids::{ClientId, KeyId, LockId, RowId, StoreId},
    sim::{Change, Event, EventId, EventKind, Moment, Request},
    timeline::ast::StoreFault,
};
use litemap::LiteMap;

/// An accepted write.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
struct Written {
    client: ClientId,
    /// Its number, which says when it was sent ([`Request::write`]).
    write: u32,
    lock: LockId,
    grant: u32,
    accepted: EventId,
    /// The write that it replaced, counted like [`crate::store::Row::write`]; 0 if there was none.
    replaced: u32,
    /// It added to that one, which still counts.
    adds: bool,
}

impl Written {
    /// A write that's only counted.
    const FORGOTTEN: Self = Self {
        client: ClientId(u32::MAX),
        write: u32::MAX,
        lock: LockId(u32::MAX),
        grant: 0,
        accepted: EventId(0),
        replaced: 0,
        adds: false,
    };
}

/// What became of a write.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Default)]
struct Answer {
    /// The first answer that told its client that it's done.
    acknowledged: Option<EventId>,
    /// It passed a gateway, and the store behind it applied it.
    arrived: Option<StoreId>,
}

/// How many unacknowledged writes may hide an acknowledged one.
const DEPTH: usize = 64;

/// [`Property::AcknowledgedWriteLost`]. The order of grants decides which write is older, not the
/// tokens: those may be equal, random or reversed. Writes of one client are ordered by when they
/// were sent. Grants of two different locks have no order, but the holder of one doesn't expect the
/// holder of the other to write. A write computed from a read overwrites everything written since
/// that read. A write that adds to a row overwrites nothing. Deleting a row is meant, so it loses
/// nothing.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(super) struct LostWrites {
    whole: Whole,
    /// All writes to a store, by [`crate::store::Row::write`], which counts from 1.
    written: LiteMap<StoreId, Vec<Written>>,
    /// What became of each write, by its number.
    answers: Vec<Answer>,
    /// Acknowledged writes that a paused client hasn't heard of yet.
    unheard: LiteMap<ClientId, Vec<u32>>,
    /// The write that each store has recorded for an idempotency key.
    recorded: LiteMap<(StoreId, KeyId), (Request, EventId)>,
}

impl LostWrites {
    pub(super) fn new(whole: Whole) -> Self {
        Self {
            whole,
            written: LiteMap::new(),
            answers: Vec::new(),
            unheard: LiteMap::new(),
            recorded: LiteMap::new(),
        }
    }

    /// Forgets everything.
    pub(super) fn reset(&mut self) {
        *self = Self::new(self.whole.clone());
    }

    /// Forgets the writes that no row shows any more, and all writes to stores in which nothing is ever overwritten.
    pub(super) fn forget_replaced(&mut self, now: &Moment, only_added_to: &[StoreId]) {
        let answers = &self.answers;
        for (store, written) in self.written.iter_mut() {
            let all = std::mem::replace(written, vec![Written::FORGOTTEN; written.len()]);
            if only_added_to.contains(store) {
                continue;
            }
            for (_, _, row) in now.rows().filter(|(of, ..)| of == store) {
                let mut number = row.write;
                while let Some(place) = number.checked_sub(1).map(|place| place as usize)
                    && let Some(shown) = all.get(place)
                {
                    written[place] = Written { accepted: EventId(0), ..*shown };
                    let answer = answers.get(shown.write as usize);
                    let is_acknowledged =
                        answer.is_some_and(|answer| answer.acknowledged.is_some());
                    number = if shown.adds || !is_acknowledged { shown.replaced } else { 0 };
                }
            }
        }
    }

    /// Forgets what became of the writes that it has forgotten.
    pub(super) fn forget_answers(&mut self) {
        for (write, answer) in (0..).zip(&mut self.answers) {
            if !self.written.values().flatten().any(|written| written.write == write) {
                *answer = Answer::default();
            }
        }
        while self.answers.last() == Some(&Answer::default()) {
            self.answers.pop();
        }
    }

    fn answer(&self, write: u32) -> Answer {
        self.answers.get(write as usize).copied().unwrap_or_default()
    }

    /// The latest `wanted` one of the acknowledged writes that made the row's current value: the
    /// last one to replace it, and what was added since. Only those after write number `since`,
    /// which is passed with each write's own number.
    fn current(
        &self,
        before: &Moment,
        place: (StoreId, RowId),
        since: u32,
        wanted: impl Fn(u32, &Written) -> bool,
    ) -> Option<Written> {
        let written = self.written.get(&place.0)?;
        let mut number = before.row(place.0, place.1).write;
        for _ in 0..DEPTH {
            let it = *written.get(number.checked_sub(1)? as usize).filter(|_| number > since)?;
            if self.answer(it.write).acknowledged.is_some() {
                if wanted(number, &it) {
                    return Some(it);
                }
                if !it.adds {
                    return None;
                }
            }
            number = it.replaced;
        }
        None
    }

    /// Notes a positive answer. The answer to a copy or a forwarded write doesn't go to the client.
    fn acknowledge(&mut self, before: &Moment, event: &Event, request: &Request, write: u32) {
        let at = write as usize;
        if self.answers.len() <= at {
            self.answers.resize(at + 1, Answer::default());
        }
        if request.forwarded {
            self.answers[at].arrived = Some(request.store);
        } else if !request.copy {
            self.answers[at].acknowledged.get_or_insert(event.id);
            if before.paused_until(request.client).is_some() {
                self.unheard.entry(request.client).or_default().push(write);
            }
        }
    }

    fn accepted(&mut self, before: &Moment, event: &Event, request: &Request) -> Option<Violation> {
        let Request { client, write, store, row, .. } = *request;
        // A write by a client without a grant counts as older than every grant.
        let grant = acts_under(before, request).unwrap_or(0);
        let lock = whole(&self.whole, request.lock);
        let read = request.based_on.map(|read| (read, self.number_of(store, read)));
        let is_lost = |number, it: &Written| {
            let is_older = if client == it.client {
                write < it.write
            } else if lock == it.lock {
                grant < it.grant
            } else {
                before.grant(it.lock).is_some_and(|now| now.number == it.grant)
            };
            // What was made from a read contains all that the read saw, whoever has the lock.
            let is_unseen = match read {
                Some((read, write)) => read < number && write != Some(it.write),
                None => is_older,
            };
            // A write that replaces itself is applied twice, but not lost.
            it.write != write && is_unseen
        };
        let lost = match request.adds {
            true => None,
            false => self.current(before, (store, row), 0, is_lost),
        };
        let (replaced, adds) = (before.row(store, row).write, request.adds);
        let mine = Written { client, write, lock, grant, accepted: event.id, replaced, adds };
        self.written.entry(store).or_default().push(mine);
        violation(event, [lost?.accepted])
    }

    /// The client's number of the write with this position in the store.
    fn number_of(&self, store: StoreId, position: u32) -> Option<u32> {
        let written = self.written.get(&store)?.get(position.checked_sub(1)? as usize)?;
        Some(written.write)
    }

    fn restored(&self, before: &Moment, event: &Event) -> Option<Violation> {
        let lost = event.changes.iter().filter_map(|change| match *change {
            Change::Row { store, row, state, .. } => {
                self.current(before, (store, row), state.write, |_, _| true).map(|it| it.accepted)
            }
            _ => None,
        });
        let lost: Vec<EventId> = lost.collect();
        if lost.is_empty() { None } else { violation(event, lost) }
    }

    /// A client was told that its write is done, because a write with the same key is.
    fn replayed(&mut self, before: &Moment, event: &Event, request: &Request) -> Option<Violation> {
        self.acknowledge(before, event, request, request.write);
        let (recorded, done) = *self.recorded.get(&(request.store, request.key?))?;
        self.acknowledge(before, event, request, recorded.write);
        // Repeating a task is meant, whatever value each client writes.
        let is_same = (recorded.row, recorded.undoing, recorded.adds)
            == (request.row, request.undoing, request.adds)
            && (recorded.value == request.value
                || (recorded.task.is_some() && recorded.task == request.task));
        if is_same { None } else { violation(event, [done]) }
    }

    /// A gateway has answered for a store that then rejects the write. That's right if the client's
    /// own newer write was faster.
    fn dropped(&self, before: &Moment, event: &Event, request: &Request) -> Option<Violation> {
        let Request { client, write, store, row, adds, .. } = *request;
        let shown = before.row(store, row).write.checked_sub(1);
        let shown = shown.and_then(|it| self.written.get(&store)?.get(it as usize));
        let is_overtaken = !adds && shown.is_some_and(|it| it.client == client && it.write > write);
        let Answer { acknowledged, arrived } = self.answer(write);
        let answer = acknowledged.filter(|_| !is_overtaken && arrived != Some(store))?;
        violation(event, [answer])
    }
}

impl Judge for LostWrites {
    fn see(&mut self, before: &Moment, event: &Event) -> Option<Violation> {
        match &event.kind {
            EventKind::WriteAccepted { request } => {
                let violation = self.accepted(before, event, request);
                self.acknowledge(before, event, request, request.write);
                if let Some(key) = request.key {
                    self.recorded.insert((request.store, key), (*request, event.id));
                }
                violation
            }
            EventKind::WriteReplayed { request } => self.replayed(before, event, request),
            EventKind::WriteRejected { request, .. } if request.forwarded => {
                self.dropped(before, event, request)
            }
            EventKind::ReplyLost { request } => {
                let recorded = request.key.and_then(|key| self.recorded.get(&(request.store, key)));
                let recorded = recorded.map(|(recorded, _)| recorded.write);
                for write in [request.write].into_iter().chain(recorded) {
                    if let Some(Answer { acknowledged, .. }) = self.answers.get_mut(write as usize)
                    {
                        acknowledged.take_if(|answer| event.causes.contains(answer));
                    }
                }
                None
            }
            EventKind::Resumed { client } => {
                self.unheard.remove(client);
                None
            }
            EventKind::Crashed { client, .. } => {
                for write in self.unheard.remove(client).unwrap_or_default() {
                    self.answers[write as usize].acknowledged = None;
                }
                None
            }
            EventKind::StoreFault { fault: StoreFault::Restore { .. }, .. } => {
                self.restored(before, event)
            }
            _ => None,
        }
    }
}
