//! Reads: from a store, with or without a token, and from a client's own memory.

use super::{
    pending::LineIndex,
    record::{Cause, Recorder},
    simulation::Simulation,
    trace::{Change, EventKind},
};
use crate::{
    client::Memory,
    ids::{ClientId, LockId, RowId, StoreId},
    store::{Read, Reason, Row},
    timeline::ast::{Peer, ReadHow},
    token::Token,
};

impl<R: Recorder> Simulation<'_, R> {
    pub(super) fn read(
        &mut self,
        line: LineIndex,
        client: ClientId,
        (store, row): (StoreId, RowId),
        lock: LockId,
        how: ReadHow,
    ) {
        let served = |Memory { read, write }, token, cached| EventKind::ReadServed {
            client,
            lock,
            token,
            store,
            row,
            value: read.value,
            write,
            cached,
        };
        let remembered =
            self.state.clients.get(client.index()).and_then(|state| state.memory(store, row));
        if let (ReadHow::Cache, Some(memory)) = (how, remembered) {
            // A sum in its cache now counts as read.
            self.state.clients[client.index()].remember(store, row, memory);
            self.serve(line, client, served(memory, None, true), &[]);
            return;
        }
        if self.state.cut.contains_key(&(client, Peer::Store(store))) {
            let kind = EventKind::StoreUnreachable { client, store, row };
            self.record_at(client, Some(line), kind, &[], Vec::new());
            return self.note_unanswered(line);
        }
        let token = self.belief(client, lock).and_then(|(_, belief)| belief.token);
        let token = token.filter(|_| how == ReadHow::Fenced);
        match self.ask((store, row), lock, token, how) {
            Ok((state, before)) => {
                let read = Read { version: state.version, value: state.value };
                let memory = Memory { read, write: state.write };
                if let Some(client) = self.state.clients.get_mut(client.index()) {
                    client.remember(store, row, memory);
                }
                let written = [Cause::Row(store, row)];
                let id = self.serve(line, client, served(memory, token, false), &written);
                // The read carried a token that the store hadn't seen, and raised the watermark.
                if state != before {
                    let shared = self.timeline.shares_watermark(store);
                    let change = Change::Row { store, row, state, shared };
                    self.recorder.amend(id, self.state.now, change);
                }
            }
            Err(reason) => {
                let kind = EventKind::ReadRejected { client, lock, store, row, reason };
                let id =
                    self.record_at(client, Some(line), kind, &[Cause::Row(store, row)], Vec::new());
                self.note_answer(line, Err(reason), id);
                if super::write::teaches_loss(reason) {
                    self.learn_any(client, lock, id);
                }
            }
        }
    }

    /// The row as the store shows it, and as it was before the read.
    fn ask(
        &mut self,
        (store, row): (StoreId, RowId),
        lock: LockId,
        token: Option<Token>,
        how: ReadHow,
    ) -> Result<(Row, Row), Reason> {
        let before = self.row(store, row);
        let Some(machine) = self.store(store) else {
            return Ok((before, before));
        };
        match how {
            ReadHow::Fenced => machine.fenced_read(lock, row, token).map(|state| (state, before)),
            ReadHow::Plain | ReadHow::Cache => Ok((before, before)),
        }
    }

    fn serve(
        &mut self,
        line: LineIndex,
        client: ClientId,
        kind: EventKind,
        causes: &[Cause<R::Id>],
    ) -> R::Id {
        let id = self.record_at(client, Some(line), kind, causes, Vec::new());
        self.note_answer(line, Ok(()), id);
        if let (Some(facts), EventKind::ReadServed { value, .. }) =
            (self.recorder.facts(line), kind)
        {
            facts.read = Some(value);
        }
        id
    }
}
