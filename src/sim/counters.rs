//! The next token of each lock, at one point of a run. No event records that, so this simulates the run up to there.

use super::{Event, EventKind, Simulation};
use crate::{ids::LockId, timeline::ast::Timeline, token::Token};

/// The token that each lock would mint next, after the first `seen` of the timeline's `events`. `None` if it has no
/// counter, or that has run out.
#[must_use]
pub fn next_tokens(timeline: &Timeline, events: &[Event], seen: usize) -> Vec<Option<Token>> {
    let mut simulation = Simulation::new(timeline, ());
    while simulation.events < seen && !simulation.is_full() && simulation.advance() {}

    // One task can make several events, so the simulation may be a little ahead.
    let ahead = events.get(seen..simulation.events).unwrap_or_default();
    let locks = (0..).map(LockId).take(timeline.locks.len());
    let next = locks.map(|lock| {
        let minted_ahead = ahead.iter().find_map(|event| minted(&event.kind, lock));
        minted_ahead.or_else(|| simulation.state.leases.next_token(lock))
    });
    next.collect()
}

fn minted(kind: &EventKind, wanted: LockId) -> Option<Token> {
    match *kind {
        EventKind::Granted { lock, grant, .. } if lock == wanted => grant.token,
        EventKind::Queued { lock, token, .. } if lock == wanted => token,
        EventKind::Minted { lock, token, .. } if lock == wanted => Some(token),
        _ => None,
    }
}
