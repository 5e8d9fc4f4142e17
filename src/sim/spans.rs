//! Spans of a run: leases, pauses, jobs, and requests in flight.

use super::{
    request::Request,
    trace::{Change, Event, EventId, EventKind, Place},
};
use crate::{
    ids::{ClientId, LockId, TaskId},
    lease::Grant,
    time::Ms,
    timeline::ast::LockFault,
    token::Token,
};
use litemap::LiteMap;

/// A lease: when it really ended, and how long its holder believed in it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "serde", serde(rename_all = "camelCase"))]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct LeaseSpan {
    /// The holder.
    pub client: ClientId,
    /// The lock.
    pub lock: LockId,
    /// Its fencing token, if it has one.
    pub token: Option<Token>,
    /// When it was granted, or brought back by a fault of the lock service.
    pub from: Ms,
    /// When it really ended: by expiry, release or the holder's next grant. Renewals are included.
    /// [`Ms::FOREVER`] if nothing ends it.
    pub until: Ms,
    /// Until when the holder believed that it held the lock.
    pub believed_until: Ms,
    /// The event that granted it or brought it back.
    pub granted: EventId,
    /// The holder released it before it expired.
    pub released: bool,
}

/// The time during which a client is paused or crashed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct PauseSpan {
    /// The client.
    pub client: ClientId,
    /// When it started.
    pub from: Ms,
    /// When it ends.
    pub until: Ms,
    /// The event that started it.
    pub paused: EventId,
    /// The client crashed. Otherwise, it's paused.
    pub crashed: bool,
}

/// A job.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct JobSpan {
    /// The client.
    pub client: ClientId,
    /// The lock that guards it, if any.
    pub lock: Option<LockId>,
    /// Its name, if it has one.
    pub task: Option<TaskId>,
    /// When it started.
    pub from: Ms,
    /// When it was done or stopped, or when its client crashed.
    pub until: Ms,
    /// The event that started it.
    pub started: EventId,
    /// It was done.
    pub finished: bool,
}

/// A request in flight.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct MessageSpan {
    /// The request.
    pub request: Request,
    /// When it was sent.
    pub from: Ms,
    /// When it arrived.
    pub until: Ms,
    /// Where it was sent from: the client, or a store that forwarded it.
    pub origin: Place,
    /// The event that sent it.
    pub sent: EventId,
    /// The store's reply; `None` if the request was lost, or the run was cut short.
    pub answered: Option<EventId>,
    /// The store accepted it.
    pub accepted: bool,
}

/// All spans of a trace.
#[derive(Default)]
pub struct Spans {
    /// Each lease.
    pub leases: Vec<LeaseSpan>,
    /// Each pause.
    pub pauses: Vec<PauseSpan>,
    /// Each job.
    pub jobs: Vec<JobSpan>,
    /// Each request.
    pub messages: Vec<MessageSpan>,
    /// When the last event happens or the last span ends.
    pub end: Ms,
    /// The latest lease of a client on a lock, as an index into `leases`, and whether the client
    /// believes that it holds the lock.
    latest: LiteMap<(ClientId, LockId), (usize, bool)>,
    /// The lock's current lease, as an index into `leases`, and its [`Grant::number`].
    held: LiteMap<LockId, (usize, u32)>,
    by_departure: LiteMap<EventId, usize>,
    /// What each client has started since its last crash, as indexes into `jobs`.
    begun: LiteMap<ClientId, Vec<usize>>,
}

impl Spans {
    /// Finds the spans of these events.
    #[must_use]
    pub fn of(events: &[Event]) -> Self {
        let mut spans = Self::default();
        for event in events {
            spans.end = spans.end.max(event.at);
            spans.see(event);
        }
        spans
    }

    fn see(&mut self, event: &Event) {
        match event.kind {
            EventKind::Granted { client, lock, grant }
            | EventKind::ToldWrongly { client, lock, grant } => {
                if matches!(event.kind, EventKind::Granted { .. }) {
                    self.end_lease(lock, event.at);
                    self.held.insert(lock, (self.leases.len(), grant.number));
                }
                self.start_lease(event, client, lock, grant);
            }
            EventKind::Minted { client, lock, token } => {
                if let Some((lease, _)) = self.latest(client, lock) {
                    lease.token = Some(token);
                }
            }
            EventKind::Released { client, lock, holder } if client == holder => {
                if let Some((lease, _)) = self.latest(client, lock) {
                    lease.released = true;
                }
            }
            EventKind::Paused { client, until } | EventKind::Crashed { client, until, .. } => {
                let crashed = matches!(event.kind, EventKind::Crashed { .. });
                // A client that stays paused or down doesn't make the run last a day.
                if until < Ms::MAX {
                    self.end = self.end.max(until);
                }
                self.end_pause(client, event.at);
                let paused = event.id;
                self.pauses.push(PauseSpan { client, from: event.at, until, paused, crashed });
                if crashed {
                    self.end_jobs(client, event.at);
                }
            }
            EventKind::JobStarted { client, lock, task, until } => {
                self.begun.entry(client).or_default().push(self.jobs.len());
                let (from, started, finished) = (event.at, event.id, false);
                self.jobs.push(JobSpan { client, lock, task, from, until, started, finished });
            }
            EventKind::JobEnded { finished, .. } => {
                let place = event
                    .causes
                    .first()
                    .map(|started| self.jobs.partition_point(|job| job.started < *started));
                if let Some(job) = place.and_then(|place| self.jobs.get_mut(place)) {
                    (job.until, job.finished) = (event.at, finished);
                }
            }
            EventKind::WriteSent { request, arrives_at } => {
                self.depart(event, request, Place::Client(request.client), arrives_at);
            }
            EventKind::WriteForwarded { from, request, arrives_at } => {
                self.depart(event, request, Place::Store(from), arrives_at);
            }
            EventKind::WriteChecked { .. } => self.answer(event, true),
            EventKind::WriteAccepted { .. } | EventKind::WriteReplayed { .. } => {
                self.answer(event, true)
            }
            EventKind::WriteRejected { .. } => self.answer(event, false),
            _ => {}
        }
        for change in &event.changes {
            self.change(event, change);
        }
    }

    fn change(&mut self, event: &Event, change: &Change) {
        let at = event.at;
        match *change {
            Change::Lock { lock, grant: Some(grant) } => {
                let held = self.held.get(&lock).filter(|(_, number)| *number == grant.number);
                if let Some(lease) = held.and_then(|(place, _)| self.leases.get_mut(*place)) {
                    lease.until = grant.expires_at;
                    return;
                }
                self.end_lease(lock, at);
                // Half of a split lock starts with a copy of a lease: that's no new one.
                if !matches!(event.kind, EventKind::LockFault { fault: LockFault::Split, .. }) {
                    self.held.insert(lock, (self.leases.len(), grant.number));
                    self.start_lease(event, grant.holder, lock, grant);
                }
            }
            Change::Lock { lock, grant: None } => self.end_lease(lock, at),
            Change::Belief { client, lock, belief } if belief.holds => {
                if let Some((lease, believes)) = self.latest(client, lock) {
                    (lease.believed_until, *believes) = (belief.until, true);
                }
            }
            Change::Belief { client, lock, .. } => self.end_belief(client, lock, at),
            Change::Forgot { client } => {
                let locks: Vec<LockId> =
                    self.latest.keys().filter(|it| it.0 == client).map(|it| it.1).collect();
                for lock in locks {
                    self.end_belief(client, lock, at);
                }
            }
            Change::Pause { .. } | Change::Row { .. } => {}
        }
    }

    /// Starts a lease. What the client believed of the one before, it now believes of this one.
    fn start_lease(&mut self, event: &Event, client: ClientId, lock: LockId, grant: Grant) {
        let (at, mut believed_until, mut believes) = (event.at, event.at, false);
        if let Some((before, believed)) = self.latest(client, lock).filter(|(_, it)| **it) {
            believes = *believed;
            believed_until = std::mem::replace(&mut before.believed_until, at).max(at);
        }
        self.latest.insert((client, lock), (self.leases.len(), believes));
        self.leases.push(LeaseSpan {
            client,
            lock,
            token: grant.token,
            from: at,
            until: grant.expires_at,
            believed_until,
            granted: event.id,
            released: false,
        });
    }

    fn end_lease(&mut self, lock: LockId, at: Ms) {
        let ended = self.held.remove(&lock).and_then(|(place, _)| self.leases.get_mut(place));
        if let Some(lease) = ended {
            lease.until = at;
        }
    }

    fn end_belief(&mut self, client: ClientId, lock: LockId, at: Ms) {
        if let Some((lease, believes)) = self.latest(client, lock).filter(|(_, it)| **it) {
            (lease.believed_until, *believes) = (at, false);
        }
    }

    fn latest(&mut self, client: ClientId, lock: LockId) -> Option<(&mut LeaseSpan, &mut bool)> {
        let (place, believes) = self.latest.get_mut(&(client, lock))?;
        Some((self.leases.get_mut(*place)?, believes))
    }

    /// Ends the client's pause early, because it crashed.
    fn end_pause(&mut self, client: ClientId, at: Ms) {
        let own = self.pauses.iter_mut().rev().find(|pause| pause.client == client);
        if let Some(pause) = own.filter(|pause| pause.until > at) {
            pause.until = at;
        }
    }

    /// The client crashed: it won't finish what it had begun.
    fn end_jobs(&mut self, client: ClientId, at: Ms) {
        for place in self.begun.remove(&client).unwrap_or_default() {
            if let Some(job) = self.jobs.get_mut(place).filter(|job| !job.finished) {
                job.until = at;
            }
        }
    }

    fn depart(&mut self, event: &Event, request: Request, origin: Place, until: Ms) {
        self.by_departure.insert(event.id, self.messages.len());
        self.messages.push(MessageSpan {
            request,
            from: event.at,
            until,
            origin,
            sent: event.id,
            answered: None,
            accepted: false,
        });
    }

    /// Adds the first reply to its message. A further reply belongs to a copy, which is a message
    /// of its own.
    fn answer(&mut self, event: &Event, accepted: bool) {
        let Some(request) = event.kind.request() else { return };
        let place = event.causes.iter().find_map(|cause| self.by_departure.get(cause)).copied();
        let Some(first) = place.and_then(|place| self.messages.get_mut(place)) else { return };
        let (until, answered) = (event.at, Some(event.id));
        if request.copy {
            let copy = MessageSpan { request: *request, until, answered, accepted, ..*first };
            self.messages.push(copy);
        } else {
            *first = MessageSpan { until, answered, accepted, ..*first };
        }
    }
}
