//! Finds the deciding moment of a question: the first event that would tell a right answer from a wrong one.

use fencelab::{
    Run,
    sim::{Event, EventId, EventKind, Place},
    time::Ms,
    timeline::ast::{FinalClaim, LockFault, Property, StoreFault, Timeline},
};

/// The first event that settles one of these claims.
pub fn of_claims(
    timeline: &Timeline,
    run: &Run,
    claims: impl Iterator<Item = FinalClaim>,
) -> Option<EventId> {
    let settled = claims.map(|claim| settles(run, claim).or_else(|| contested(run)));
    // These are what a question is about, even where its claims only name what follows from them.
    let telling = [
        violation(run, Property::GrantOrderBroken),
        doubtful_token(timeline, run),
        repeated(run),
        run.events.iter().find(|event| may_lower_watermark(event)).map(|event| event.id),
        violation(run, Property::NonHolderWriteAccepted),
        run.events.iter().find(|event| shows_a_lost_lock(event)).map(|event| event.id),
    ];
    settled.chain(telling).flatten().min()
}

/// The first grant whose token may have gone backward.
fn doubtful_token(timeline: &Timeline, run: &Run) -> Option<EventId> {
    let mut events = run.events.iter();
    events.find(|event| match event.kind {
        EventKind::LockFault { fault, .. } => {
            matches!(fault, LockFault::Restart | LockFault::Reset | LockFault::Restore { .. })
        }
        EventKind::Granted { lock, .. } => {
            timeline.locks.get(lock.index()).is_some_and(|spec| spec.width.is_some())
        }
        _ => false,
    })?;
    events.find(|event| is_about_holder(event)).map(|event| event.id)
}

fn may_lower_watermark(event: &Event) -> bool {
    let EventKind::StoreFault { fault, .. } = event.kind else { return false };
    !matches!(fault, StoreFault::Snapshot | StoreFault::Slow { .. })
}

/// The first answer to a write that is sent again.
fn repeated(run: &Run) -> Option<EventId> {
    let mut latest = 0;
    let sent = run.messages.iter().filter(|message| !message.request.forwarded);
    for message in sent {
        if message.request.write <= latest {
            return Some(first_step(run, message.answered?));
        }
        latest = message.request.write;
    }
    None
}

/// The first answer to a second client or, where there's only one, the first answer of a store. It doesn't depend on
/// the outcome, so among several timelines it doesn't single out the right one.
pub fn contested(run: &Run) -> Option<EventId> {
    let mut answers =
        run.events.iter().filter(|event| is_about_holder(event) || is_of_store(event));
    let first = answers.clone().find_map(|event| event.kind.client());
    let second =
        answers.find(|event| event.kind.client().is_some_and(|client| Some(client) != first));
    second.or_else(|| run.events.iter().find(|event| is_of_store(event))).map(|event| event.id)
}

fn settles(run: &Run, claim: FinalClaim) -> Option<EventId> {
    let last = |until: Option<Ms>, is_wanted: &dyn Fn(&Event) -> bool| {
        let is_in_time = |event: &Event| until.is_none_or(|until| event.at <= until);
        run.events.iter().rfind(|event| is_in_time(event) && is_wanted(event)).map(|event| event.id)
    };
    let event = match claim {
        FinalClaim::Holder(lock, _, at) | FinalClaim::Believes(_, lock, _, at) => {
            last(at, &|event| event.kind.place() == Place::Lock(lock) && is_about_holder(event))
        }
        FinalClaim::Value(store, row, _, at) | FinalClaim::Watermark(store, row, _, at) => {
            last(at, &|event| {
                event.kind.place() == Place::Store(store)
                    && event.kind.row().is_none_or(|own| own == row)
                    && !matches!(event.kind, EventKind::ReadServed { token: None, .. })
            })
        }
        FinalClaim::LastAccepted(client) | FinalClaim::LastRejected(client, _) => {
            last(None, &|event| event.kind.client() == Some(client) && is_of_write(event))
        }
        FinalClaim::Holds(property)
        | FinalClaim::Violated(property)
        | FinalClaim::ViolatedAt(property, _) => {
            let is_of_lock = matches!(
                property,
                Property::GrantOrderBroken | Property::TwoBelieveTheyHold | Property::JobRanTwice
            );
            let last = last(None, &if is_of_lock { is_about_holder } else { is_of_store });
            last.into_iter().chain(violation(run, property)).min()
        }
    };
    event.map(|event| first_step(run, event))
}

/// A store may deal with one write in several steps: a check before it writes, or the original just before a retry.
/// The first of them gives the others away.
fn first_step(run: &Run, event: EventId) -> EventId {
    let write = |event: &Event| event.kind.request().map(|request| request.write);
    let Some(own) = run.event(event).and_then(write) else { return event };
    let earlier = || run.events.iter().take(event.index()).rev().filter(|event| is_of_write(event));
    let tries = earlier().take_while(|event| write(event) == Some(own));
    let checks = earlier().filter(|event| {
        matches!(event.kind, EventKind::WriteChecked { .. }) && write(event) == Some(own)
    });
    tries.chain(checks).map(|event| event.id).min().unwrap_or(event)
}

fn violation(run: &Run, property: Property) -> Option<EventId> {
    let verdict = run.verdicts.iter().find(|event| event.property == property)?;
    verdict.violations.first()?.events.last().copied()
}

fn is_about_holder(event: &Event) -> bool {
    use EventKind::{Denied, Granted, LockFault, Queued};
    matches!(event.kind, Granted { .. } | Denied { .. } | Queued { .. } | LockFault { .. })
}

fn shows_a_lost_lock(event: &Event) -> bool {
    use EventKind::{ReleaseDenied, Released, RenewDenied, ToldWrongly};
    match event.kind {
        Released { client, holder, .. } => client != holder,
        kind => matches!(kind, RenewDenied { .. } | ReleaseDenied { .. } | ToldWrongly { .. }),
    }
}

/// Whether it's what became of a write.
fn is_of_write(event: &Event) -> bool {
    let is_at_store = matches!(event.kind.place(), Place::Store(_));
    is_at_store && event.kind.request().is_some()
        || matches!(event.kind, EventKind::WriteSkipped { .. })
}

/// Whether it's what became of a write, a raise or a read.
fn is_of_store(event: &Event) -> bool {
    is_of_write(event) || event.kind.row().is_some() && event.kind.client().is_some()
}
