//! Finds outages: a lock was stuck for minutes or hours while clients wanted it, and then it was granted again.

use crate::{
    ids::{ClientId, LockId},
    lease::Denied,
    sim::{Change, Event, EventKind, Place},
    time::Ms,
    timeline::ast::{AskKind, Timeline},
};
use litemap::LiteMap;

/// Waiting this long for a failed holder's lease is an ordinary takeover.
const TAKEOVER_MAX: Ms = Ms(60_000);

/// A holder that releases its lock within this time was probably doing work that the story leaves out.
const UNTOLD_WORK_MAX: Ms = Ms(3_600_000);

/// A lock that was stuck, and recovered.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Outage {
    pub(crate) lock: LockId,
    pub(crate) holder: ClientId,
    pub(crate) cause: OutageCause,
    /// How long the lock was of no use to anybody.
    pub(crate) length: Ms,
    /// The next holder and how long it waited, unless it only asked near the end.
    pub(crate) wait: Option<(ClientId, Ms)>,
}

/// Why a lock was stuck.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum OutageCause {
    Crashed,
    Paused,
    CutOff,
    ReleaseFailed,
    NotReleased,
    LockDelay,
}

/// A lock's latest grant, and the clients that want the next one.
#[derive(Default)]
struct Demand {
    /// The index of the grant's event.
    granted: usize,
    waiters: LiteMap<ClientId, Waiter>,
}

struct Waiter {
    since: Ms,
    is_queued: bool,
}

/// The longest outage of a run.
pub(super) fn longest(timeline: &Timeline, events: &[Event]) -> Option<Outage> {
    if events.last()?.at <= TAKEOVER_MAX {
        return None;
    }

    let mut demands: LiteMap<LockId, Demand> = LiteMap::new();
    let mut outages = Vec::new();
    for (index, event) in events.iter().enumerate() {
        let Place::Lock(lock) = event.kind.place() else { continue };
        let demand = demands.entry(lock).or_default();
        match event.kind {
            EventKind::Denied { reason: Denied::NoTokenLeft, .. } => {}
            EventKind::Denied { client, .. }
            | EventKind::Queued { client, .. }
            | EventKind::PlaceLapsed { client, .. } => {
                let since = demand.waiters.get(&client).map_or(event.at, |waiter| waiter.since);
                let is_queued = matches!(event.kind, EventKind::Queued { .. });
                demand.waiters.insert(client, Waiter { since, is_queued });
            }
            EventKind::Granted { client, .. } => {
                let is_wanted = !demand.waiters.is_empty();
                let waiter = demand.waiters.remove(&client);
                if is_wanted
                    && let Some(tenure) =
                        Tenure::of(timeline, &events[demand.granted..=index], lock)
                {
                    outages.extend(
                        tenure.outage(waiter.map(|waiter| (client, event.at.minus(waiter.since)))),
                    );
                }

                // A denied client may have left the work to the new holder.
                demand.waiters.retain(|_, waiter| waiter.is_queued);
                demand.granted = index;
            }
            _ => {}
        }
    }
    outages.into_iter().max_by_key(|outage| outage.length)
}

/// The time for which one client held a lock.
struct Tenure<'e> {
    lock: LockId,
    holder: ClientId,
    /// The holder's events, from its grant on.
    events: Vec<&'e Event>,
    /// The event that ended the lease.
    end: &'e Event,
    /// The lock delay that followed.
    delay: Ms,
}

/// A time in which a holder made no use of its lock.
struct Stall {
    cause: OutageCause,
    from: Ms,
    until: Ms,
}

impl<'e> Tenure<'e> {
    /// `events` reach from one grant of the lock to the next. `None` if that's too short for an outage.
    fn of(timeline: &Timeline, events: &'e [Event], lock: LockId) -> Option<Self> {
        let [first, .., next] = events else { return None };
        let EventKind::Granted { client: holder, .. } = first.kind else { return None };
        if first.kind.place() != Place::Lock(lock) || next.at.minus(first.at) <= TAKEOVER_MAX {
            return None;
        }

        let freed = Change::Lock { lock, grant: None };
        let end = events[1..].iter().find(|event| event.changes.contains(&freed)).unwrap_or(next);
        let delay = match (end.kind, timeline.locks.get(lock.index())?.lock_delay) {
            (EventKind::LeaseExpired { .. }, Some(delay)) => delay.value.min(next.at.minus(end.at)),
            _ => Ms::ZERO,
        };
        let own =
            events.iter().filter(|event| event.id < end.id && event.kind.client() == Some(holder));
        Some(Self { lock, holder, events: own.collect(), end, delay })
    }

    fn outage(&self, wait: Option<(ClientId, Ms)>) -> Option<Outage> {
        // Of two equally long stalls, the earlier one is the cause.
        let fault = self.faults().into_iter().max_by_key(|stall| self.length(stall));
        let stall =
            fault.filter(|stall| self.length(stall) > TAKEOVER_MAX).or_else(|| self.idleness())?;

        let length = self.length(&stall);
        let is_mostly_delay = stall.until >= self.end.at && self.delay > length.minus(self.delay);
        let cause = if is_mostly_delay { OutageCause::LockDelay } else { stall.cause };
        let wait = wait.filter(|(_, waited)| *waited > TAKEOVER_MAX);
        Some(Outage { lock: self.lock, holder: self.holder, cause, length, wait })
    }

    /// For how long a stall kept others from the lock.
    fn length(&self, stall: &Stall) -> Ms {
        let until =
            if stall.until < self.end.at { stall.until } else { self.end.at.plus(self.delay) };
        until.minus(stall.from)
    }

    /// The holder's faults, the latest first.
    fn faults(&self) -> Vec<Stall> {
        let mut stalls = Vec::new();
        let mut reconnected = self.end.at;
        let mut renewed = self.end.at;
        for event in self.events.iter().rev() {
            let (cause, until) = match event.kind {
                EventKind::Reconnected { .. } => {
                    reconnected = event.at;
                    continue;
                }
                EventKind::Renewed { lock, .. } if lock == self.lock => {
                    renewed = event.at;
                    continue;
                }
                EventKind::Crashed { until, keeps_token: true, .. } => {
                    (OutageCause::Crashed, until)
                }
                EventKind::Crashed { .. } => (OutageCause::Crashed, renewed),
                EventKind::Paused { until, .. } => (OutageCause::Paused, until),
                EventKind::CutOff { lock, store: None, .. }
                    if lock.is_none_or(|lock| lock == self.lock) =>
                {
                    (OutageCause::CutOff, reconnected)
                }
                EventKind::ReleaseDenied { lock, .. }
                | EventKind::AskSent {
                    lock,
                    ask: AskKind::Release | AskKind::ReleaseUnchecked,
                    ..
                } if lock == self.lock => (OutageCause::ReleaseFailed, renewed),
                _ => continue,
            };
            stalls.push(Stall { cause, from: event.at, until });
        }
        stalls
    }

    /// The time since the holder last used the lock, if that's long.
    fn idleness(&self) -> Option<Stall> {
        let uses = self.events.iter().filter_map(|event| match event.kind {
            EventKind::JobStarted { until, .. } => Some(until),
            EventKind::Granted { .. }
            | EventKind::Renewed { .. }
            | EventKind::JobEnded { .. }
            | EventKind::WriteSent { .. }
            | EventKind::ReadServed { .. } => Some(event.at),
            _ => None,
        });
        let until = self.end.at;
        let stall = Stall { cause: OutageCause::NotReleased, from: uses.max()?.min(until), until };

        let is_released =
            matches!(self.end.kind, EventKind::Released { client, .. } if client == self.holder);
        let usual = if is_released { UNTOLD_WORK_MAX } else { TAKEOVER_MAX };
        (self.length(&stall) > usual).then_some(stall)
    }
}
