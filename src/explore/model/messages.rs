//! The moves in which something that is pending happens, such as a write that reaches its store.

use super::{
    making::Making,
    moves::{Mishap, line_at_store},
};
use crate::sim::{Event, EventKind, Request, Task};

impl Making<'_, '_> {
    pub(super) fn happen(&mut self, place: usize, mishap: Option<Mishap>) -> Option<()> {
        let pending = &mut self.parts.actors[0].pending;
        let mut task = pending.remove(place);
        if let Some(line) = line_at_store(self.rules, &task) {
            let in_line = &mut self.parts.stores.as_mut()?.in_line;
            let first =
                in_line.iter().position(|it| line_at_store(self.rules, it) == Some(line))?;
            let next = in_line.remove(first);
            if next != task {
                return None;
            }
        }
        if let (Task::Arrive { request, sent, line }, Some(mishap)) = (&mut task, mishap) {
            match mishap {
                Mishap::ReplyLost => request.reply_lost = true,
                Mishap::Twice => {
                    let request = Request { copy: true, ..*request };
                    pending.insert(place, Task::Arrive { request, sent: *sent, line: *line });
                }
                Mishap::Lost => {
                    self.record(*line, EventKind::WriteLost { request: *request });
                    return Some(());
                }
            }
        }
        self.run(task);
        Some(())
    }

    /// Whether the client has just sent a write, and nothing can happen to it before the answer.
    pub(super) fn only_waits(&self) -> bool {
        let (scenario, Some(actor)) = (self.rules.scenario, self.parts.actors.first()) else {
            return false;
        };
        let script = &scenario.scripts[actor.index];
        matches!(self.parts.events.last(), Some(Event { kind: EventKind::WriteSent { .. }, .. }))
            && matches!(actor.pending[..], [Task::Arrive { .. }])
            && actor.queued.is_empty()
            && actor.unheard.is_empty()
            && !script.has_faults
            && actor.waits(scenario)
    }
}
