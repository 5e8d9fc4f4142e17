//! Records the events of one move. Their ids don't count up, so that equal moves have equal events.

use crate::{
    ids::ClientId,
    sim::{Cause, Change, Event, EventId, EventKind, LineFacts, Recorder},
    time::Ms,
};

/// The id of all events that no judge has to tell apart.
const ANY: EventId = EventId(0);

/// The id of a store's answer that got lost.
const UNHEARD: EventId = EventId(1);

/// The line of each event is the index of its step.
#[derive(Default)]
pub(super) struct Notes(pub(super) Vec<Event>);

impl Recorder for Notes {
    type Id = EventId;

    fn record(
        &mut self,
        at: Ms,
        line: Option<usize>,
        _: Option<ClientId>,
        kind: EventKind,
        _: &[Cause<EventId>],
        changes: Vec<Change>,
    ) -> EventId {
        let line = line.and_then(|it| u32::try_from(it).ok());
        let job = EventId(line.unwrap_or_default());
        let (id, causes) = match (kind, self.0.last_mut()) {
            (EventKind::JobStarted { .. }, _) => (job, Vec::new()),
            (EventKind::JobEnded { .. }, _) => (ANY, vec![job]),
            (EventKind::ReplyLost { .. }, Some(answer)) => {
                answer.id = UNHEARD;
                (ANY, vec![UNHEARD])
            }
            _ => (ANY, Vec::new()),
        };
        self.0.push(Event { id, at, line, kind, causes, changes });
        id
    }

    fn amend(&mut self, _: EventId, _: Ms, change: Change) -> bool {
        self.0.last_mut().map(|event| event.changes.push(change)).is_some()
    }

    fn facts(&mut self, _: usize) -> Option<&mut LineFacts> {
        None
    }
}
