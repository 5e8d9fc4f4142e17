//! Drops assumptions that the reader's own timeline doesn't keep.

use super::options::Options;
use crate::{
    clock::Clock,
    ids::{ClientId, StoreId},
    run::Run,
    sim::{Event, EventId, EventKind},
    timeline::ast::{ClientFault, Line, LockFault, Statement, Timeline},
    verdict::Impact,
};
use litemap::LiteMap;

/// These options without what isn't so in this timeline.
pub(crate) fn relax(options: Options, own: &Run, timeline: &Timeline) -> Options {
    Options {
        short_pauses: options.short_pauses && !harms_by_being_slow(own),
        in_order: options.in_order && !overtakes(own),
        clocks_agree: options.clocks_agree && clocks_agree(timeline),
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
    let mut expired = Vec::new();
    run.outcome.impact() == Impact::Harm
        && run.events.iter().any(|event| match event.kind {
            EventKind::LeaseExpired { client, .. } => {
                expired.push(client);
                false
            }
            EventKind::Granted { client, .. }
            | EventKind::JobEnded { client, .. }
            | EventKind::Restarted { client } => {
                expired.retain(|it| *it != client);
                false
            }
            EventKind::Resumed { client } => expired.contains(&client),
            other => other.request().is_some_and(|it| expired.contains(&it.client)),
        })
}

fn clocks_agree(timeline: &Timeline) -> bool {
    let Timeline { locks, clients, lines, .. } = timeline;
    let mut clocks = locks.iter().map(|it| it.clock).chain(clients.iter().map(|it| it.clock));
    let is_set = |line: &Line| match line.statement {
        Statement::ClientFault(_, ClientFault::Clock { .. }) => true,
        Statement::LockFault(_, fault, _) => moves_lease_end(fault),
        _ => false,
    };
    clocks.all(|clock| clock == Clock::default()) && !lines.iter().any(is_set)
}

/// Whether this fault makes a lease end earlier or later than its length says. The explorer then can't assume that
/// clocks agree.
fn moves_lease_end(fault: LockFault) -> bool {
    match fault {
        LockFault::Clock { .. } => true,
        // The search follows these by their own rules.
        LockFault::NodeClock { .. }
        | LockFault::NodeCrash { .. }
        | LockFault::Failover { .. }
        | LockFault::Revoke
        | LockFault::Snapshot
        | LockFault::Restore { .. }
        | LockFault::Skip { .. }
        | LockFault::Reset
        | LockFault::Restart
        | LockFault::Split
        | LockFault::Heal => false,
    }
}
