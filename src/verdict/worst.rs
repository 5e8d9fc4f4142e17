//! Finds the outcome of a run: the worst thing that happened.

use super::{
    Impact, MissedGoal, Outcome, Property, Verdict, Violation, Wait, deadlock, design::relied_on,
    starved, uses_lock,
};
use crate::{
    ids::{ClientId, KeyId, LockId},
    lease::Denied,
    sim::{Change, Event, EventId, EventKind, JobSpan, LeaseSpan, Place, Request, Spans, Trace},
    store::Policy,
    timeline::ast::{Goal, LockFault, NoEffect, ReasonKind, Span, Timeline},
};
use litemap::LiteMap;

impl Outcome {
    /// The outcome of a run. [`Self::InOrder`], [`Self::JobsInOrder`] and [`Self::NoWrites`] mean that every goal is
    /// met, and that every property holds that the design relies on.
    pub(crate) fn of(
        timeline: &Timeline,
        trace: &Trace,
        spans: &Spans,
        verdicts: &[Verdict],
        missed_goals: &[MissedGoal],
    ) -> Self {
        if let Some(MissedGoal { goal, value, .. }) = missed_goals.first() {
            let Goal { line, store, row, .. } = *goal;
            return Self::GoalMissed { line, store, row, value: *value };
        }

        let worst = Self::worst(timeline, &trace.events, spans, verdicts);
        let ends_well = matches!(worst.impact(), Impact::Fine | Impact::Blocked);
        if trace.cut {
            worst.cut_short()
        } else if ends_well && timeline.misspelling.is_some() {
            Self::MisspeltName
        } else if ends_well && doubtful_line(timeline, &trace.events).is_some() {
            Self::NoEffect
        } else {
            worst
        }
    }

    fn worst(timeline: &Timeline, events: &[Event], spans: &Spans, verdicts: &[Verdict]) -> Self {
        let all = |property| violations(events, verdicts, property);
        let first = |property| all(property).next();
        let uses_lock = uses_lock(events);
        let unleased = || all(Property::NonHolderWriteAccepted).filter(|_| uses_lock);
        let late = || unleased().map(|(_, by)| by.id);
        let first_lost = first(Property::AcknowledgedWriteLost);
        first_lost
            .filter(|_| loses_by_repeating(events, verdicts))
            .and_then(doubled)
            .or_else(|| first_lost.and_then(|blamed| lost(blamed, late())))
            .or_else(|| first(Property::EffectDoubled).and_then(doubled))
            .or_else(|| first(Property::Oversold).and_then(oversold))
            .or_else(|| first(Property::PartialEffect).and_then(partial))
            .or_else(|| {
                first(Property::JobRanTwice).and_then(|blamed| job_twice(blamed, &spans.jobs))
            })
            .or_else(|| first(Property::StaleReadServed).and_then(stale_read))
            .or_else(|| {
                let disorders = || all(Property::GrantOrderBroken).map(|(_, later)| later);
                let mut refusals = all(Property::RightfulHolderRefused);
                refusals.find_map(|it| holder_refused(it, timeline, disorders()))
            })
            .or_else(|| events.iter().find_map(no_token_left))
            .or_else(|| events.iter().find_map(foreign_release))
            .or_else(|| deadlocked(timeline, events))
            .or_else(|| unleased().find_map(let_in))
            .or_else(|| disorder(timeline, events, all(Property::GrantOrderBroken)))
            .or_else(|| unanswered(events))
            .or_else(|| Some(starved(timeline, events)?.outcome()))
            .or_else(|| job_unfinished(&spans.jobs))
            .or_else(|| events.iter().find_map(late_refused))
            .or_else(|| events.iter().find_map(copy_refused))
            .or_else(|| gave_up(events))
            .or_else(|| job_outlasted(timeline, events, spans))
            .or_else(|| first(Property::TwoBelieveTheyHold).and_then(two_believe))
            .or_else(|| {
                all(Property::TokensRegressed).find_map(|it| tokens_regressed(it, timeline))
            })
            .unwrap_or_else(|| quiet(events))
    }
}

/// The first line without an effect that keeps a run from being called good.
pub(super) fn doubtful_line<'t>(timeline: &'t Timeline, events: &[Event]) -> Option<&'t NoEffect> {
    // Published figures show a counter on disk this way, and have to keep their headline.
    let restarts_only_a_counter = |event: &Event| {
        let EventKind::LockFault { lock, fault: LockFault::Restart } = event.kind else {
            return false;
        };
        let names_its_tokens = timeline.locks[lock.index()].tokens.span != Span::default();
        names_its_tokens && event.changes.contains(&Change::Lock { lock, grant: None })
    };
    timeline.no_effect.iter().find(|found| {
        !events.iter().any(|event| event.line == Some(found.line) && restarts_only_a_counter(event))
    })
}

/// Whether the first lost write was only replaced by its own repetition, as a payment that is made twice is. The
/// repetition then says more than the loss.
#[must_use]
pub fn loses_by_repeating(events: &[Event], verdicts: &[Verdict]) -> bool {
    let ids = |(first, last): Blamed<'_>| (first.id, last.id);
    let first_lost = violations(events, verdicts, Property::AcknowledgedWriteLost).next().map(ids);
    let mut doubled = violations(events, verdicts, Property::EffectDoubled).map(ids);
    first_lost.is_some_and(|lost| doubled.any(|pair| pair == lost))
}

fn deadlocked(timeline: &Timeline, events: &[Event]) -> Option<Outcome> {
    let Wait { client, lock, holder, .. } = *deadlock(timeline, events)?.first()?;
    Some(Outcome::Deadlock { client, lock, holder })
}

/// The events that caused this outcome, if a violation or a single event did.
pub(super) fn blamed<'a>(
    outcome: Outcome,
    events: &'a [Event],
    verdicts: &'a [Verdict],
) -> Option<&'a [EventId]> {
    let event = |find: fn(&Event) -> Option<Outcome>| {
        let event = events.iter().find(|event| find(event) == Some(outcome))?;
        Some(std::slice::from_ref(&event.id))
    };
    let property = match outcome {
        Outcome::Overwritten { .. }
        | Outcome::Dropped { .. }
        | Outcome::WrongReplay { .. }
        | Outcome::LostInRestore { .. } => Property::AcknowledgedWriteLost,
        Outcome::Doubled { .. } => Property::EffectDoubled,
        Outcome::Oversold { .. } => Property::Oversold,
        Outcome::Partial { .. } => Property::PartialEffect,
        Outcome::JobTwice { .. } => Property::JobRanTwice,
        Outcome::StaleRead { .. } => Property::StaleReadServed,
        Outcome::HolderRefused { .. } | Outcome::LockedOut { .. } => {
            Property::RightfulHolderRefused
        }
        Outcome::LetIn { .. } => Property::NonHolderWriteAccepted,
        Outcome::TokensRegressed { .. } => Property::TokensRegressed,
        Outcome::GrantOrderBroken { .. } => Property::GrantOrderBroken,
        Outcome::TwoBelieve { .. } => Property::TwoBelieveTheyHold,
        Outcome::NoTokenLeft { .. } => return event(no_token_left),
        Outcome::ForeignRelease { .. } => return event(foreign_release),
        Outcome::LateRefused { .. } => return event(late_refused),
        Outcome::CopyRefused { .. } => return event(copy_refused),
        Outcome::GoalMissed { .. }
        | Outcome::Deadlock { .. }
        | Outcome::NeverArrived { .. }
        | Outcome::Unconfirmed { .. }
        | Outcome::Starved { .. }
        | Outcome::StuckLock { .. }
        | Outcome::GaveUp { .. }
        | Outcome::JobOutlasted { .. }
        | Outcome::JobUnfinished { .. }
        | Outcome::CutShort
        | Outcome::MisspeltName
        | Outcome::NoEffect
        | Outcome::InOrder
        | Outcome::JobsInOrder
        | Outcome::NoWrites => return None,
    };
    // These outcomes may pass over a property's first violations.
    let is_meant = |it: Blamed<'_>| match outcome {
        Outcome::Doubled { .. } => doubled(it) == Some(outcome),
        Outcome::GrantOrderBroken { .. } => grant_order_broken(it) == Some(outcome),
        Outcome::TokensRegressed { store, .. } => it.1.kind.place() == Place::Store(store),
        Outcome::HolderRefused { .. } | Outcome::LockedOut { .. } => harmful_reason(it).is_some(),
        _ => true,
    };
    let all = &verdicts.iter().find(|verdict| verdict.property == property)?.violations;
    Some(&all.iter().find(|it| ends(it, events).is_some_and(is_meant))?.events)
}

/// The first and the last event that caused a violation.
type Blamed<'a> = (&'a Event, &'a Event);

/// The violations of `property`, in order.
fn violations<'a>(
    events: &'a [Event],
    verdicts: &'a [Verdict],
    property: Property,
) -> impl Iterator<Item = Blamed<'a>> {
    let verdict = verdicts.iter().find(move |verdict| verdict.property == property);
    let violations = verdict.into_iter().flat_map(|verdict| &verdict.violations);
    violations.filter_map(|it| ends(it, events))
}

fn ends<'a>(violation: &Violation, events: &'a [Event]) -> Option<Blamed<'a>> {
    let event = |id: Option<&EventId>| events.get(id?.index());
    Some((event(violation.events.first())?, event(violation.events.last())?))
}

fn lost((first, last): Blamed<'_>, mut late: impl Iterator<Item = EventId>) -> Option<Outcome> {
    let Request { client, store, .. } = *first.kind.request()?;
    Some(match last.kind {
        EventKind::StoreFault { .. } => Outcome::LostInRestore { client, store },
        EventKind::WriteRejected { request, .. } => {
            Outcome::Dropped { client, gateway: store, store: request.store }
        }
        EventKind::WriteReplayed { request } => {
            Outcome::WrongReplay { client: request.client, store }
        }
        _ => {
            let (by, late) = (last.kind.client()?, late.any(|id| id == first.id));
            Outcome::Overwritten { by, lost: client, store, late }
        }
    })
}

fn doubled((first, again): Blamed<'_>) -> Option<Outcome> {
    let Request { client, store, .. } = *again.kind.request()?;
    Some(Outcome::Doubled { first: first.kind.client()?, client, store })
}

fn oversold((_, last): Blamed<'_>) -> Option<Outcome> {
    Some(Outcome::Oversold { store: last.kind.request()?.store })
}

fn partial((done, missing): Blamed<'_>) -> Option<Outcome> {
    let Request { task, store: done, .. } = *done.kind.request()?;
    let missing = match missing.kind {
        EventKind::WriteSkipped { store, .. } => store,
        EventKind::StepLost { store, .. } => store?,
        EventKind::StoreFault { store, .. } => store,
        other => other.request()?.store,
    };
    Some(Outcome::Partial { task: task?, done, missing })
}

/// The outcome if this is the worst violation of [`Property::JobRanTwice`].
pub(crate) fn job_twice((first, second): Blamed<'_>, jobs: &[JobSpan]) -> Option<Outcome> {
    let (EventKind::JobStarted { task, .. }, EventKind::JobStarted { task: again, .. }) =
        (first.kind, second.kind)
    else {
        return None;
    };
    Some(Outcome::JobTwice {
        task: task.filter(|_| task == again),
        first: first.kind.client()?,
        second: second.kind.client()?,
        at_once: jobs.iter().any(|job| job.started == first.id && job.until > second.at),
    })
}

/// The first client that lost its lock before its job was done. Leases that follow each other
/// without a gap count as one. A client that released the lock before it started the job works without
/// one.
fn job_outlasted(timeline: &Timeline, events: &[Event], spans: &Spans) -> Option<Outcome> {
    let key = |client, lock| (client, timeline.whole(lock));
    let mut held: Vec<LeaseSpan> = Vec::new();
    let mut latest: LiteMap<(ClientId, LockId), usize> = LiteMap::new();
    for lease in &spans.leases {
        let place = latest.entry(key(lease.client, lease.lock)).or_insert(held.len());
        match held.get_mut(*place).filter(|before| lease.from <= before.until) {
            // Half of a split lock may have ended its lease earlier than the other.
            Some(before) if lease.until < before.until => {}
            Some(before) => *before = LeaseSpan { granted: before.granted, ..*lease },
            None => {
                *place = held.len();
                held.push(*lease);
            }
        }
    }
    latest.clear();
    let mut leases = held.iter().enumerate().peekable();
    spans.jobs.iter().find_map(|job| {
        while let Some((place, lease)) = leases.next_if(|(_, it)| it.granted < job.started) {
            latest.insert(key(lease.client, lease.lock), place);
        }
        let (client, lock) = (job.client, job.lock?);
        let lease = &held[*latest.get(&key(client, lock))?];
        let is_expiry = |event: &Event| {
            event.at == lease.until
                && matches!(event.kind, EventKind::LeaseExpired { lock, .. } if lock == lease.lock)
        };
        let expired = || events.iter().any(is_expiry);
        (lease.until < job.until && !(lease.released && lease.until <= job.from))
            .then(|| Outcome::JobOutlasted { client, expired: expired() })
    })
}

/// The first job with a name that was never done, though somebody started it.
fn job_unfinished(jobs: &[JobSpan]) -> Option<Outcome> {
    jobs.iter().filter(|job| !job.finished).find_map(|job| {
        let task = job.task?;
        let is_done = jobs.iter().any(|it| it.finished && it.task == job.task);
        (!is_done).then_some(Outcome::JobUnfinished { task })
    })
}

fn stale_read((_, read): Blamed<'_>) -> Option<Outcome> {
    let EventKind::ReadServed { client, store, .. } = read.kind else { return None };
    Some(Outcome::StaleRead { client, store })
}

/// A store that rejects the lock holder needs attention, with two exceptions: the write was applied
/// before, and this repeats it; or a version check or a unique key found a conflict, as it should.
fn harmful_reason((first, last): Blamed<'_>) -> Option<ReasonKind> {
    let is_retry = matches!(first.kind, EventKind::WriteAccepted { request }
        if last.kind.request().is_some_and(|last| last.write == request.write));
    let reason = ReasonKind::from(last.kind.rejected()?);
    (!is_retry && !matches!(reason, ReasonKind::Changed | ReasonKind::Exists)).then_some(reason)
}

fn holder_refused<'a>(
    (first, last): Blamed<'_>,
    timeline: &Timeline,
    mut disorders: impl Iterator<Item = &'a Event>,
) -> Option<Outcome> {
    let Place::Store(store) = last.kind.place() else { return None };
    let (client, reason) = (last.kind.client()?, harmful_reason((first, last))?);
    let under = match last.kind {
        EventKind::RaiseRejected { lock, .. } | EventKind::ReadRejected { lock, .. } => lock,
        other => other.request()?.lock,
    };
    let disorder = disorders.find_map(|event| match event.kind.place() {
        Place::Lock(lock)
            if event.id < last.id && timeline.whole(lock) == timeline.whole(under) =>
        {
            Some(lock)
        }
        _ => None,
    });
    Some(match (reason, disorder) {
        (ReasonKind::Stale | ReasonKind::Duplicate | ReasonKind::OldOperation, Some(lock)) => {
            Outcome::LockedOut { client, store, lock }
        }
        _ => Outcome::HolderRefused { client, store, reason },
    })
}

fn no_token_left(event: &Event) -> Option<Outcome> {
    let Place::Lock(lock) = event.kind.place() else { return None };
    (event.kind.denied()? == Denied::NoTokenLeft).then_some(Outcome::NoTokenLeft { lock })
}

fn foreign_release(event: &Event) -> Option<Outcome> {
    let EventKind::Released { client: by, holder, .. } = event.kind else { return None };
    (by != holder).then_some(Outcome::ForeignRelease { by, holder })
}

fn let_in((_, by): Blamed<'_>) -> Option<Outcome> {
    let Request { client, store, .. } = *by.kind.request()?;
    Some(Outcome::LetIn { client, store })
}

/// Only a fence promises that tokens never go backward.
fn tokens_regressed((_, by): Blamed<'_>, timeline: &Timeline) -> Option<Outcome> {
    let Request { client, store, .. } = *by.kind.request()?;
    let is_fence = timeline.stores.get(store.index())?.policy.value.is_fence();
    is_fence.then_some(Outcome::TokensRegressed { client, store })
}

/// The first token that could mislead a store. A fence needs tokens to grow. A store that compares
/// them for equality only needs them to differ.
fn disorder<'a>(
    timeline: &Timeline,
    events: &[Event],
    violations: impl Iterator<Item = Blamed<'a>>,
) -> Option<Outcome> {
    let mut outcomes = violations.filter_map(grant_order_broken).peekable();
    // Most runs have none, and are spared two passes over their events.
    outcomes.peek()?;
    let must_grow = relied_on(timeline, events, Policy::is_fence);
    let must_differ = relied_on(timeline, events, Policy::keeps_token);
    outcomes.find(|it| {
        matches!(*it, Outcome::GrantOrderBroken { lock, same }
            if must_grow(lock) || (same && must_differ(lock)))
    })
}

fn grant_order_broken((first, later): Blamed<'_>) -> Option<Outcome> {
    let Place::Lock(lock) = later.kind.place() else { return None };
    Some(Outcome::GrantOrderBroken { lock, same: first.kind.token() == later.kind.token() })
}

fn two_believe((first, second): Blamed<'_>) -> Option<Outcome> {
    Some(Outcome::TwoBelieve { first: first.kind.client()?, second: second.kind.client()? })
}

/// The first write whose client never learns what became of it. Writes with one idempotency key
/// are one.
fn unanswered(events: &[Event]) -> Option<Outcome> {
    // With the outcome if the run ended here.
    let mut open: LiteMap<(Option<KeyId>, u32), Outcome> = LiteMap::new();
    for event in events {
        let Some(request) = event.kind.request().filter(|request| !request.forwarded) else {
            continue;
        };
        let Request { write, client, store, copy, key, .. } = *request;
        let operation = (key, key.map_or(write, |_| 0));
        let unconfirmed = Outcome::Unconfirmed { client, store };
        match event.kind {
            EventKind::WriteLost { .. } | EventKind::HeldBack { .. }
                if !open.contains_key(&operation) =>
            {
                open.insert(operation, Outcome::NeverArrived { client, store });
            }
            EventKind::WriteAccepted { .. } if copy => {
                if let Some(outcome) = open.get_mut(&operation) {
                    *outcome = unconfirmed;
                }
            }
            EventKind::WriteAccepted { .. } | EventKind::WriteReplayed { .. } => {
                open.remove(&operation);
            }
            EventKind::WriteRejected { .. } if open.get(&operation) != Some(&unconfirmed) => {
                open.remove(&operation);
            }
            EventKind::ReplyLost { .. } => {
                let mut answer = event.causes.iter().filter_map(|id| events.get(id.index()));
                let is_done = |it: &Event| {
                    matches!(
                        it.kind,
                        EventKind::WriteAccepted { .. } | EventKind::WriteReplayed { .. }
                    )
                };
                if answer.any(is_done) {
                    open.insert(operation, unconfirmed);
                }
            }
            _ => {}
        }
    }
    open.values().next().copied()
}

fn late_refused(event: &Event) -> Option<Outcome> {
    let EventKind::WriteRejected { request, reason } = event.kind else { return None };
    let Request { client, store, .. } = request;
    (!request.copy).then_some(Outcome::LateRefused { client, store, reason: reason.into() })
}

fn copy_refused(event: &Event) -> Option<Outcome> {
    let EventKind::WriteRejected { request, .. } = event.kind else { return None };
    Some(Outcome::CopyRefused { client: request.client, store: request.store })
}

/// A client that hasn't got the lock yet has nothing to give up.
fn gave_up(events: &[Event]) -> Option<Outcome> {
    let mut holders = Vec::new();
    for event in events {
        match event.kind {
            EventKind::Granted { client, .. } if !holders.contains(&client) => holders.push(client),
            EventKind::WriteSkipped { client, lock, .. } if holders.contains(&client) => {
                return Some(Outcome::GaveUp { client, lock });
            }
            _ => {}
        }
    }
    None
}

fn quiet(events: &[Event]) -> Outcome {
    let wrote = |event: &Event| matches!(event.kind, EventKind::WriteAccepted { .. });
    let worked = |event: &Event| matches!(event.kind, EventKind::JobEnded { .. });
    match events.iter().any(wrote) {
        true => Outcome::InOrder,
        false if events.iter().any(worked) => Outcome::JobsInOrder,
        false => Outcome::NoWrites,
    }
}
