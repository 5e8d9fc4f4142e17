//! What the clients of one run share with its driver.

use super::{panics, place::Place};
use crate::{
    facade::{RecordedWrite, Store, StoreBackup, StoredRow},
    ids::ValueId,
    pauses::{Call, Next, Reply, Request, RequestId, Trial},
};
use std::{
    collections::BTreeMap,
    future::pending,
    panic::Location,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
};
use tokio::{sync::oneshot, time::Instant};

/// A worker may panic at any time, but never in the middle of a change to what these mutexes guard.
pub(super) fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

/// The values of one run. The core knows each by its id.
#[derive(Clone)]
pub(super) struct Values<V>(Vec<V>);

impl<V> Default for Values<V> {
    fn default() -> Self {
        Self(Vec::new())
    }
}

impl<V: Clone + PartialEq> Values<V> {
    pub(super) fn id(&mut self, value: &V) -> ValueId {
        let index = self.0.iter().rposition(|known| known == value).unwrap_or_else(|| {
            self.0.push(value.clone());
            self.0.len() - 1
        });
        ValueId(index.try_into().expect("a run has a limit on its requests"))
    }

    pub(super) fn get(&self, id: ValueId) -> V {
        self.0[id.index()].clone()
    }

    /// A copy of the store that has ids in place of values.
    pub(super) fn of_store(&mut self, store: &Store<V>) -> Store<ValueId> {
        let backup = store.backup();
        let mut with_ids = StoreBackup { rows: Vec::new(), recorded: Vec::new() };
        for StoredRow { name, value, watermark, version, operation } in backup.rows {
            let value = value.map(|value| self.id(&value));
            with_ids.rows.push(StoredRow { name, value, watermark, version, operation });
        }
        for RecordedWrite { key, row, value } in backup.recorded {
            with_ids.recorded.push(RecordedWrite { key, row, value: self.id(&value) });
        }

        let mut copy = Store::new(store.policy());
        copy.restore(&with_ids);
        copy
    }
}

pub(super) struct Session {
    pub(super) trial: Trial,
    pub(super) places: BTreeMap<RequestId, Place>,
    /// How often the driver has asked what comes next.
    pub(super) turns: u32,
    /// Paused time begins only with the runtime.
    start: Option<Instant>,
    waiting: BTreeMap<RequestId, oneshot::Sender<Reply>>,
}

/// `None` once the run is over.
pub(super) type SharedSession = Arc<Mutex<Option<Session>>>;

impl Session {
    pub(super) fn new(trial: Trial) -> Self {
        Self { trial, places: BTreeMap::new(), turns: 0, start: None, waiting: BTreeMap::new() }
    }

    fn start(&mut self) -> Instant {
        *self.start.get_or_insert_with(Instant::now)
    }

    pub(super) fn next(&mut self) -> Next {
        self.turns += 1;
        for message in panics::take_recorded() {
            self.trial.note_task_panic(message);
        }
        let now = self.start().elapsed();
        self.trial.next(now)
    }

    pub(super) fn deliver(&mut self, request: RequestId, reply: Reply) {
        if let Some(sender) = self.waiting.remove(&request) {
            // A worker may have stopped waiting, as after a timeout. Its request has arrived all the same.
            sender.send(reply).ok();
        }
    }

    fn send(
        &mut self,
        worker: usize,
        request: Request,
        caller: &'static Location<'static>,
    ) -> oneshot::Receiver<Reply> {
        let now = self.start().elapsed();
        let ticket = self.trial.send(now, worker, request);
        if ticket.is_hit {
            self.places.insert(ticket.id, Place::capture(caller));
        }
        let (sender, receiver) = oneshot::channel();
        self.waiting.insert(ticket.id, sender);
        receiver
    }
}

/// One worker's way to the session.
#[derive(Clone)]
pub(super) struct Connection {
    pub(super) session: SharedSession,
    pub(super) worker: usize,
}

impl Connection {
    /// Sends a request when the future is first polled. An `async fn` can't track its caller.
    #[track_caller]
    pub(super) fn send(
        &self,
        target: &str,
        call: Call,
    ) -> impl Future<Output = Reply> + Send + use<> {
        let caller = Location::caller();
        let Self { session, worker } = self.clone();
        let request = Request { target: target.to_owned(), call };
        async move {
            let sent = lock(&session).as_mut().map(|session| session.send(worker, request, caller));
            if let Some(receiver) = sent
                && let Ok(reply) = receiver.await
            {
                return reply;
            }
            // The run is over, and this task is about to be dropped.
            pending().await
        }
    }
}
