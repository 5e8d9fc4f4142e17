//! Finds writes that no real client would send: a timeline's lines run even if the lock was denied.

use crate::{timeline::expect::holds, view::ItemView};
use fencelab::{
    Run,
    sim::{Event, EventKind},
    timeline::parse,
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
            denied.retain(|it| *it != (client, lock));
            false
        }
        EventKind::WriteSent { request, .. } => denied.contains(&(request.client, request.lock)),
        _ => false,
    })
}

impl ItemView {
    /// The timeline to show for steps in this order. A client that is denied the lock skips its write, unless that
    /// decides whether the order is right.
    #[must_use]
    pub fn shown_in_order(&self, order: &[usize]) -> String {
        let text = self.in_order(order);
        let run = fencelab::run(&parse(&text).timeline);
        let careful = |(number, line): (u32, &str)| match denied_writes(&run)
            .any(|it| it.line == Some(number))
        {
            true => line.replacen(" write", " check then write", 1),
            false => line.to_owned(),
        };
        let shown: String = (0..).zip(text.split_inclusive('\n')).map(careful).collect();
        if holds(&shown, &self.goal) == holds(&text, &self.goal) { shown } else { text }
    }
}
