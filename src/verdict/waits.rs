//! Finds clients that wait for a lock in vain: deadlocks, and clients that never get it.

use super::Outcome;
use crate::{
    ids::{ClientId, LockId},
    lease::Denied,
    sim::{Change, Event, EventId, EventKind},
    time::Ms,
    timeline::ast::{AskKind, LockSpec, Timeline},
};

/// A client waits for a lock.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Wait {
    pub(crate) client: ClientId,
    pub(crate) lock: LockId,
    /// The client that holds the lock, or the waiting client if no other does.
    pub(crate) holder: ClientId,
    /// The event that queued or denied the client.
    pub(crate) event: EventId,
}

/// A client that never gets a lock.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Starved {
    pub(crate) wait: Wait,
    pub(crate) stuck: Option<Stuck>,
}

impl Starved {
    pub(super) fn outcome(self) -> Outcome {
        let Wait { client, lock, holder, .. } = self.wait;
        match self.stuck {
            Some(_) => Outcome::StuckLock { client, lock, holder },
            None => Outcome::Starved { client, lock },
        }
    }
}

/// Why a lock stays with a holder that has no use for it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Stuck {
    Crashed,
    ReleaseFailed,
}

/// The first deadlock: each of these clients waits for a lock that the next one holds.
///
/// A queued client is blocked at once. A denied client may still back off, which is the usual cure
/// for deadlocks. So it counts only if it has done nothing else when one of the leases is ended
/// for its holder, or when the events end.
pub(crate) fn deadlock(timeline: &Timeline, events: &[Event]) -> Option<Vec<Wait>> {
    if timeline.locks.len() < 2 {
        return None;
    }
    let mut graph = Graph {
        holders: vec![None; timeline.locks.len()],
        asked: vec![None; timeline.cast.clients.len()],
    };
    for event in events {
        graph.note_request(event);
        let cycle = match event.kind {
            EventKind::Queued { lock, .. } => graph.cycle(lock, false),
            EventKind::LeaseExpired { lock, .. } | EventKind::LockFault { lock, .. }
                if holders(event).next().is_some() =>
            {
                graph.cycle(lock, true)
            }
            _ => None,
        };
        if cycle.is_some() {
            return cycle;
        }
        for (lock, holder) in holders(event) {
            *graph.holders.get_mut(lock.index())? = holder;
        }
    }
    (0..).map(LockId).take(timeline.locks.len()).find_map(|lock| graph.cycle(lock, true))
}

/// The locks that an event changes, and who holds them then.
fn holders(event: &Event) -> impl Iterator<Item = (LockId, Option<ClientId>)> {
    event.changes.iter().filter_map(|change| match *change {
        Change::Lock { lock, grant } => Some((lock, grant.map(|grant| grant.holder))),
        _ => None,
    })
}

/// Who waits for whom.
struct Graph {
    /// The holder of each lock.
    holders: Vec<Option<ClientId>>,
    /// The lock that each client waits for, the answer that it got, and whether it's queued.
    asked: Vec<Option<(LockId, EventId, bool)>>,
}

impl Graph {
    fn note_request(&mut self, event: &Event) {
        let client = event.kind.client();
        let Some(asked) = client.and_then(|it| self.asked.get_mut(it.index())) else { return };
        *asked = match event.kind {
            EventKind::Queued { lock, .. } => Some((lock, event.id, true)),
            EventKind::Denied { lock, reason: Denied::Held { .. }, .. } => {
                Some((lock, event.id, false))
            }
            EventKind::Crashed { .. } => None,
            EventKind::Granted { lock, .. }
            | EventKind::ToldWrongly { lock, .. }
            | EventKind::PlaceLapsed { lock, .. } => {
                asked.filter(|&(wanted, _, queued)| queued && wanted != lock)
            }
            // The client goes on without the lock. Renewals don't show that: a watchdog sends them.
            EventKind::Released { .. }
            | EventKind::ReleaseDenied { .. }
            | EventKind::WriteSent { .. }
            | EventKind::WriteSkipped { .. }
            | EventKind::Raised { .. }
            | EventKind::ReadServed { .. }
            | EventKind::JobStarted { .. }
            | EventKind::JobSkipped { .. } => asked.filter(|&(.., queued)| queued),
            _ => return,
        };
    }

    /// The waits that lead from this lock's holder, through other clients, back to the lock.
    fn cycle(&self, start: LockId, with_denied: bool) -> Option<Vec<Wait>> {
        let holder = |lock: LockId| *self.holders.get(lock.index())?;
        let (mut client, mut waits) = (holder(start)?, Vec::new());
        while waits.len() < self.holders.len() {
            let asked = *self.asked.get(client.index())?;
            let (lock, event, _) = asked.filter(|&(.., queued)| queued || with_denied)?;
            let holder = holder(lock).filter(|holder| *holder != client)?;
            waits.push(Wait { client, lock, holder, event });
            if lock == start {
                return Some(waits);
            }
            client = holder;
        }
        None
    }
}

/// What [`starved`] knows about a lock.
#[derive(Default)]
struct Contended {
    /// Then its own holder can wait for it in vain, too.
    never_expires: bool,
    holder: Option<ClientId>,
    /// Since the holder last got or renewed the lock.
    stuck: Option<Stuck>,
    /// All clients that have asked for it.
    known: Vec<ClientId>,
    /// Clients that haven't got it, and whether they insist: they queued, or asked again.
    asked: Vec<(Starved, bool)>,
}

/// A client that never gets a lock, though it queued or asked more than once. One denial is enough
/// if the lock is stuck and nobody gets it afterward. Any other client that's denied
/// once, or skips its job each time, has left the work to the holder.
pub(crate) fn starved(timeline: &Timeline, events: &[Event]) -> Option<Starved> {
    let contended = |spec: &LockSpec| Contended {
        never_expires: spec.lease.value == Ms::FOREVER,
        ..Contended::default()
    };
    let mut locks: Vec<_> = timeline.locks.iter().map(contended).collect();
    for event in events {
        match event.kind {
            EventKind::Crashed { client, .. } => {
                for lock in &mut locks {
                    if lock.holder == Some(client) {
                        lock.stuck = Some(Stuck::Crashed);
                    }
                    lock.leave(client);
                }
            }
            EventKind::Granted { client, lock, .. }
            | EventKind::ToldWrongly { client, lock, .. }
            | EventKind::Renewed { client, lock, .. } => {
                locks.get_mut(timeline.whole(lock).index())?.grant(client);
            }
            // A release that is sent counts as failed until it has worked.
            EventKind::ReleaseDenied { client, lock, .. }
            | EventKind::AskSent {
                client,
                lock,
                ask: AskKind::Release | AskKind::ReleaseUnchecked,
                ..
            } => {
                locks.get_mut(timeline.whole(lock).index())?.fail_release(client);
            }
            EventKind::Released { lock, .. } => {
                let lock = locks.get_mut(timeline.whole(lock).index())?;
                if lock.stuck == Some(Stuck::ReleaseFailed) {
                    lock.unstick();
                }
            }
            EventKind::JobSkipped { client, lock, .. } => {
                locks.get_mut(timeline.whole(lock).index())?.leave(client);
            }
            EventKind::Queued { client, lock, .. } | EventKind::Denied { client, lock, .. } => {
                locks.get_mut(timeline.whole(lock).index())?.ask(client, lock, event, events);
            }
            _ => {}
        }
    }
    let mut asked = locks.iter().flat_map(|lock| &lock.asked);
    asked.find(|(it, insists)| *insists || it.stuck.is_some()).map(|(it, _)| *it)
}

impl Contended {
    fn grant(&mut self, client: ClientId) {
        self.holder = Some(client);
        self.meet(client);
        self.unstick();
        self.leave(client);
    }

    fn meet(&mut self, client: ClientId) {
        if !self.known.contains(&client) {
            self.known.push(client);
        }
    }

    fn unstick(&mut self) {
        self.stuck = None;
        self.asked.iter_mut().for_each(|(it, _)| it.stuck = None);
    }

    /// A client that never asked releases for the holder, as another connection of a pool does.
    fn fail_release(&mut self, client: ClientId) {
        if self.holder == Some(client) || !self.known.contains(&client) {
            self.stuck.get_or_insert(Stuck::ReleaseFailed);
        }
    }

    /// The client stops waiting. A lock that's stuck stays so.
    fn leave(&mut self, client: ClientId) {
        self.asked.retain(|(it, _)| it.wait.client != client || it.stuck.is_some());
    }

    fn ask(&mut self, client: ClientId, lock: LockId, event: &Event, events: &[Event]) {
        let (holder, queued) = match event.kind.denied() {
            None => (self.holder, true),
            Some(Denied::Held { by }) => (Some(by), false),
            Some(_) => (None, false),
        };
        self.meet(client);
        let stuck = self.stuck.filter(|_| holder.is_some() && holder == self.holder);
        if holder == Some(client) && stuck != Some(Stuck::Crashed) && !self.never_expires {
            return;
        }
        let wait = Wait { client, lock, holder: holder.unwrap_or(client), event: event.id };
        let now = Starved { wait, stuck };
        let Some((before, insists)) = self.asked.iter_mut().find(|it| it.0.wait.client == client)
        else {
            return self.asked.push((now, queued));
        };
        // A second answer to one line is to a copy that the network made.
        let line = events.get(before.wait.event.index()).and_then(|it| it.line);
        *insists |= queued || line != event.line;
        if before.stuck.is_none() {
            *before = now;
        }
    }
}
