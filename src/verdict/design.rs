//! What a design relies on. A headline raises no alarm about anything else.

use crate::{
    ids::LockId,
    sim::{Event, EventKind, Place},
    store::Policy,
    timeline::ast::Timeline,
};

/// Whether any client turns to a lock service.
pub(crate) fn uses_lock(events: &[Event]) -> bool {
    events.iter().any(|event| match event.kind {
        EventKind::LockFault { .. } => false,
        EventKind::Denied { .. }
        | EventKind::AskSent { .. }
        | EventKind::AnswerLost { .. }
        | EventKind::HeldBack { request: None, .. } => true,
        other => matches!(other.place(), Place::Lock(_)),
    })
}

/// For each whole lock, whether a store with such a policy relies on its tokens: the store gets
/// writes under this lock, or hasn't got any yet.
pub(super) fn relied_on(
    timeline: &Timeline,
    events: &[Event],
    compares: fn(Policy) -> bool,
) -> impl Fn(LockId) -> bool {
    let comparing: Vec<bool> = timeline.stores.iter().map(|it| compares(it.policy.value)).collect();
    let (mut idle, mut locks) = (comparing.clone(), vec![false; timeline.locks.len()]);
    for request in events.iter().filter_map(|event| event.kind.request()) {
        if comparing.get(request.store.index()) == Some(&true)
            && let Some(lock) = locks.get_mut(timeline.whole(request.lock).index())
        {
            (idle[request.store.index()], *lock) = (false, true);
        }
    }
    let is_open = idle.contains(&true);
    move |lock| is_open || locks.get(timeline.whole(lock).index()) == Some(&true)
}
