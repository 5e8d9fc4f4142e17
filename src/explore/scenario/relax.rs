//! Drops assumptions that the reader's own timeline doesn't keep.

use super::options::Options;
use crate::{
    ids::{ClientId, StoreId},
    run::Run,
    sim::{Event, EventId, EventKind},
    timeline::ast::LockFault,
    verdict::Impact,
};
use litemap::LiteMap;

/// These options without what isn't so in this timeline.
pub(crate) fn relax(options: Options, own: &Run) -> Options {
    Options {
        short_pauses: options.short_pauses && !harms_by_being_slow(own),
        in_order: options.in_order && !overtakes(own),
        ..options
    }
}

/// Whether something that a client sends to a store arrives before what it has sent there earlier.
fn overtakes(run: &Run) -> bool {
    // For each client and store, and apart for the second step after a gap: of all that has arrived, what was sent last.
    let mut latest: LiteMap<(ClientId, StoreId, bool), (EventId, bool)> = LiteMap::new();
    run.events.iter().any(|event| {
        let (way, sent) = match event.kind {
            EventKind::WriteChecked { request }
            | EventKind::WriteAccepted { request }
            | EventKind::WriteReplayed { request }
            | EventKind::WriteRejected { request, .. } => {
                let cause = |of: &Event, is_it: fn(EventKind) -> bool| {
                    of.causes.iter().filter_map(|it| run.event(*it)).find(|it| is_it(it.kind))
                };
                let checked = cause(event, |it| matches!(it, EventKind::WriteChecked { .. }));
                let Some(sent) =
                    cause(checked.unwrap_or(event), |it| matches!(it, EventKind::WriteSent { .. }))
                else {
                    return false;
                };
                ((request.client, request.store, checked.is_some()), (sent.id, request.copy))
            }
            // Reading, and raising the watermark, take no time: they reach the store when they begin.
            EventKind::Raised { client, store, .. }
            | EventKind::RaiseRejected { client, store, .. }
            | EventKind::ReadServed { client, store, cached: false, .. }
            | EventKind::ReadRejected { client, store, .. } => {
                ((client, store, false), (event.id, false))
            }
            _ => return false,
        };
        latest.insert(way, sent).is_some_and(|before| before > sent)
    })
}

/// Whether the run does harm, and a lease in it ends during its holder's pause or before its holder's write arrives.
pub(crate) fn harms_by_being_slow(run: &Run) -> bool {
    if run.outcome.impact() != Impact::Harm {
        return false;
    }
    let mut expired = Vec::new();
    let mut last_clock_jump = None;
    for event in &run.events {
        match event.kind {
            EventKind::LockFault { lock, fault: LockFault::Clock { .. } } => {
                last_clock_jump = Some((lock, event.at));
            }
            // A lease that a jump of the lock's clock ends at once would have ended for the quickest holder, too.
            EventKind::LeaseExpired { lock, .. } if last_clock_jump == Some((lock, event.at)) => {}
            EventKind::LeaseExpired { client, .. } => expired.push(client),
            EventKind::Granted { client, .. }
            | EventKind::JobEnded { client, .. }
            | EventKind::Restarted { client } => expired.retain(|other| *other != client),
            EventKind::Resumed { client } if expired.contains(&client) => return true,
            other if other.request().is_some_and(|sent| expired.contains(&sent.client)) => {
                return true;
            }
            _ => {}
        }
    }
    false
}
