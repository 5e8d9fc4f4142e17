//! Finds writes that are sent without the lock. Harm is defined by grants, so such writes make a design look safe, or
//! break it, for no good reason.

use super::{
    case::{Case, Story},
    grade::{Departure, Grade, Reason},
    step::Step,
};
use fencelab::{
    Run,
    lease::Denied,
    sim::{EventKind, Request},
    timeline::{
        Parsed,
        ast::{Action, Statement},
    },
};
use std::collections::BTreeSet;

/// A client's own write, and whether the client believes that it has the lock.
pub struct Sent {
    pub client: String,
    pub request: Request,
    pub has_lock: bool,
    /// It's computed from a read, but its client has read nothing since its last grant or crash.
    lacks_read: bool,
}

/// The writes that clients send in a run. An expired lease still counts as the lock, since its client can't know.
pub fn sent_writes(parsed: &Parsed, run: &Run) -> Vec<Sent> {
    let mut believed = Vec::new();
    let mut readers = BTreeSet::new();
    let mut all = Vec::new();
    for event in &run.events {
        match event.kind {
            EventKind::Granted { client, lock, .. }
            | EventKind::ToldWrongly { client, lock, .. } => {
                believed.push((client, lock));
                readers.remove(&client);
            }
            EventKind::ReadServed { client, .. } => {
                readers.insert(client);
            }
            EventKind::RenewDenied { reason: Denied::Unreachable, .. } => {}
            EventKind::Released { client, lock, .. }
            | EventKind::RenewDenied { client, lock, .. }
            | EventKind::ReleaseDenied { client, lock, .. } => {
                believed.retain(|held| *held != (client, lock))
            }
            EventKind::Crashed { client, keeps_token, .. } => {
                believed.retain(|held| keeps_token || held.0 != client);
                readers.remove(&client);
            }
            EventKind::WriteSent { request, .. } if !request.copy && !request.forwarded => {
                all.push(Sent {
                    client: parsed.timeline.cast.client(request.client).raw().to_owned(),
                    request,
                    has_lock: believed.contains(&(request.client, request.lock)),
                    lacks_read: request.based_on.is_some() && !readers.contains(&request.client),
                });
            }
            _ => {}
        }
    }
    all
}

/// Clients that break a design use the lock, also for their reads, as the exercise's do.
pub fn uses_lock(case: &Case) -> Grade {
    let early = case.pairs().filter(|(given, own)| {
        given.written().is_some()
            && own.is_some_and(|own| {
                case.answer.acquires_before(own) < case.start.acquires_before(given)
            })
    });
    let [given, own] =
        [&case.start, &case.answer].map(|story| sent_writes(story.document.parsed(), &story.run));
    let lacked_read =
        |client: &str| given.iter().any(|sent| sent.client == client && sent.lacks_read);
    let unread = own.iter().filter(|sent| sent.lacks_read && !lacked_read(&sent.client));
    let early = early.map(|(given, _)| given.reason(Departure::BeforeAcquire));
    early
        .chain(newly_unlocked(&given, &own))
        .chain(unread.map(|sent| Reason::Unread(sent.client.clone())))
        .collect()
}

/// A token from before a client's `acquire` would fence off the rightful holder.
pub fn no_early_token(case: &Case) -> Grade {
    let is_early = |story: &Story, step: &Step| {
        matches!(step.statement, Statement::Do(_, Action::Mint(_)))
            && story.acquires_before(step) == 0
    };
    let was_early = |own: &Step| {
        case.start.steps.iter().any(|given| given.is_same(own) && is_early(&case.start, given))
    };
    let early =
        case.answer.steps.iter().filter(|own| is_early(&case.answer, own) && !was_early(own));
    early.map(|own| own.reason(Departure::BeforeAcquire)).collect()
}

/// Why these writes of a repair aren't under the lock, as the exercise's are.
pub fn lost_lock(given: &[Sent], own: &[Sent]) -> Option<Reason> {
    let locks =
        |all: &[Sent]| all.iter().map(|sent| sent.request.lock).collect::<BTreeSet<_>>().len();
    let is_split = locks(own) > locks(given).max(1);
    newly_unlocked(given, own).next().or(is_split.then_some(Reason::SeparateLocks))
}

/// The clients that write without the lock in the answer, but never do in the exercise.
fn newly_unlocked(given: &[Sent], own: &[Sent]) -> impl Iterator<Item = Reason> {
    let did_before =
        |client: &str| given.iter().any(|sent| sent.client == client && !sent.has_lock);
    let unlocked = own.iter().filter(move |sent| !sent.has_lock && !did_before(&sent.client));
    unlocked.map(|sent| Reason::Unlocked(sent.client.clone()))
}
