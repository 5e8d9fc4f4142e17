//! Finds writes that no real client would send: a timeline's lines run even if the lock was denied.

use fencelab::{
    Run,
    sim::{Event, EventKind},
};

/// The writes under a lock whose last answer to their client was no, or a place in the queue.
pub fn denied_writes(run: &Run) -> impl Iterator<Item = &Event> {
    let mut denied = Vec::new();
    run.events.iter().filter(move |event| match event.kind {
        EventKind::Denied { client, lock, .. } | EventKind::Queued { client, lock, .. } => {
            denied.push((client, lock));
            false
        }
        EventKind::Granted { client, lock, .. } | EventKind::ToldWrongly { client, lock, .. } => {
            denied.retain(|pair| *pair != (client, lock));
            false
        }
        EventKind::WriteSent { request, .. } => denied.contains(&(request.client, request.lock)),
        _ => false,
    })
}
