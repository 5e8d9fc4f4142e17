//! Runs the workers of one trial on a runtime with paused time.
//!
//! The runtime parks when every task is blocked, which is just when the trial may say what comes next. If nothing does,
//! the runtime goes on to its next timer.

use super::{
    clients::Worker,
    panics::{self, panic_message},
    place::Place,
    session::{Connection, Session, SharedSession, Values, lock},
};
use crate::{
    pauses::{Next, RequestId, Thrown, Trial},
    time::Ms,
};
use core::time::Duration;
use std::{
    collections::BTreeMap,
    mem::take,
    pin::Pin,
    sync::{
        Arc, Mutex,
        mpsc::{self, RecvTimeoutError},
    },
    thread,
};
use tokio::{
    runtime::{Builder, LocalOptions},
    sync::mpsc::unbounded_channel,
    task::spawn_local,
    time::{Instant, timeout_at},
};

/// A worker is taken to block or to spin if the runtime doesn't park for this long, in real time.
const BLOCKED_MAX: Duration = Duration::from_secs(2);
/// As much as a main thread has. A debug build keeps large futures on the stack.
const STACK_BYTES: usize = 8 << 20;

pub(super) type WorkerFn<V, T> =
    Arc<dyn Fn(Worker<V>) -> Pin<Box<dyn Future<Output = T>>> + Send + Sync>;

/// What became of the workers that have ended, by name.
pub(super) struct Outcomes<T> {
    pub(super) results: BTreeMap<String, T>,
    pub(super) panics: BTreeMap<String, String>,
}

impl<T> Default for Outcomes<T> {
    fn default() -> Self {
        Self { results: BTreeMap::new(), panics: BTreeMap::new() }
    }
}

pub(super) struct EndedTrial<V, T> {
    pub(super) trial: Trial,
    pub(super) outcomes: Outcomes<T>,
    pub(super) values: Values<V>,
    pub(super) places: BTreeMap<RequestId, Place>,
}

/// What the runtime's thread shares with the test's.
struct Run<V, T> {
    session: SharedSession,
    names: Vec<String>,
    values: Arc<Mutex<Values<V>>>,
    worker: WorkerFn<V, T>,
    outcomes: Mutex<Outcomes<T>>,
}

/// The run has a thread of its own, so that the test can end even if a worker never lets that thread go.
pub(super) fn run_trial<V: Send + 'static, T: Send + 'static>(
    trial: Trial,
    names: &[String],
    values: Values<V>,
    worker: &WorkerFn<V, T>,
) -> EndedTrial<V, T> {
    let run = Arc::new(Run {
        session: Arc::new(Mutex::new(Some(Session::new(trial)))),
        names: names.to_vec(),
        values: Arc::new(Mutex::new(values)),
        worker: Arc::clone(worker),
        outcomes: Mutex::default(),
    });
    let (done, is_done) = mpsc::channel();
    let shared = Arc::clone(&run);
    let drive = move || {
        shared.drive();
        done.send(())
    };
    thread::Builder::new().stack_size(STACK_BYTES).spawn(drive).expect("a thread can be started");

    let turns = || lock(&run.session).as_ref().map(|session| session.turns);
    let is_blocked = loop {
        let turns_before = turns();
        match is_done.recv_timeout(BLOCKED_MAX) {
            Ok(()) => break false,
            Err(RecvTimeoutError::Timeout) if turns() != turns_before => {}
            Err(_) => break true,
        }
    };

    let Session { mut trial, places, .. } =
        lock(&run.session).take().expect("only this function ends a session");
    if is_blocked {
        trial.give_up();
    }
    let outcomes = take(&mut *lock(&run.outcomes));
    let values = take(&mut *lock(&run.values));
    EndedTrial { trial, outcomes, values, places }
}

impl<V: Send + 'static, T: 'static> Run<V, T> {
    fn drive(self: Arc<Self>) {
        panics::record_on_this_thread();
        let (sender, mut receiver) = unbounded_channel();
        let session = Arc::clone(&self.session);
        let latest_wait = Mutex::new(None);
        let on_park = move || {
            let next = lock(&session).as_mut().map_or(Next::End, Session::next);
            // A message keeps the runtime from parking, and so its time from passing.
            let is_known = matches!(next, Next::Wait(until) if lock(&latest_wait).replace(until) == Some(until));
            if !is_known {
                sender.send(next).ok();
            }
        };
        let mut builder = Builder::new_current_thread();
        builder.enable_all().start_paused(true).on_thread_park(on_park);
        let runtime =
            builder.build_local(LocalOptions::default()).expect("a runtime can be started");

        runtime.block_on(async {
            let start = Instant::now();
            let end_of_day = start + Ms::MAX.into();
            let mut deadline = end_of_day;
            loop {
                match timeout_at(deadline, receiver.recv()).await {
                    Ok(Some(Next::Start(worker))) => {
                        drop(spawn_local(Arc::clone(&self).work(worker)))
                    }
                    Ok(Some(Next::Reply(request, reply))) => {
                        if let Some(session) = &mut *lock(&self.session) {
                            session.deliver(request, reply);
                        }
                    }
                    Ok(Some(Next::Wait(until))) => deadline = start + until.into(),
                    Ok(Some(Next::End) | None) => return,
                    // The trial learns the time when the runtime parks again.
                    Err(_) => deadline = Instant::now() + Ms::MAX.into(),
                }
            }
        });
        // Dropping the runtime would wait for a worker's blocking tasks.
        runtime.shutdown_background();
    }

    async fn work(self: Arc<Self>, worker: usize) {
        let name = self.names[worker].clone();
        let connection = Connection { session: Arc::clone(&self.session), worker };
        let clients = Worker::new(name.clone(), connection, Arc::clone(&self.values));
        let work = Arc::clone(&self.worker);
        let result = match spawn_local(async move { work(clients).await }).await {
            Ok(result) => Ok(result),
            Err(error) if error.is_cancelled() => return,
            Err(error) => Err(panic_message(&*error.into_panic())),
        };

        if let Err(message) = &result {
            panics::forget(message);
        }
        let error = result
            .as_ref()
            .err()
            .map(|message| Thrown { message: message.clone(), is_slip: false });
        let end = |session: &mut Session| session.trial.end_worker(worker, error);
        if !lock(&self.session).as_mut().is_some_and(end) {
            return;
        }
        let mut outcomes = lock(&self.outcomes);
        match result {
            Ok(result) => drop(outcomes.results.insert(name, result)),
            Err(message) => drop(outcomes.panics.insert(name, message)),
        }
    }
}
