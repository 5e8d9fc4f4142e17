//! Runs your own workers under every single long pause, on tokio's paused time. This needs the feature `tokio`.
//!
//! ```
//! use fencelab::{Policy, Store, test::{EveryPause, Worker}};
//!
//! async fn count_visit(Worker { locks, store, .. }: Worker<u32>) -> Option<()> {
//!     let lease = locks.acquire("visits").await.ok()?;
//!     let visits = store.get("visits").await?;
//!     store.write("visits", visits + 1, lease.token).await.ok()?;
//!     locks.release(&lease).await.ok()
//! }
//!
//! let store = Store::new(Policy::GreaterOrEqual).with_row("visits", 0);
//! let failure = EveryPause::new(store, ["A", "B"], count_visit).run().unwrap_err();
//! // A's late write lands between B's read and B's write. A raise before the read would stop it.
//! assert!(failure.message.contains("this write is lost"));
//! ```

mod clients;
mod driver;
mod panics;
mod place;
mod session;

pub use crate::{
    pauses::{Failure, FailureKind, Fault, Pass},
    timeline::ast::Harm,
};
pub use clients::{LockClient, StoreClient, Worker, WriteError};

use crate::{
    facade::Store,
    ids::ValueId,
    lang::{Lang, pick},
    pauses::{Driver, Plan, RequestId, Search},
};
use driver::{Outcomes, WorkerFn, run_trial};
use panics::panic_message;
use place::Place;
use session::Values;
use std::{
    collections::BTreeMap,
    fmt,
    panic::{AssertUnwindSafe, catch_unwind},
    sync::Arc,
};

/// How a run has ended, for your own [check](EveryPause::check).
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Ending<V, T> {
    /// The value of each row that has one.
    pub rows: BTreeMap<String, V>,
    /// What each worker has returned, by its name.
    pub results: BTreeMap<String, T>,
    /// The message of each worker that has panicked, by its name.
    pub panics: BTreeMap<String, String>,
    /// The worker that has crashed.
    pub crashed: Option<String>,
}

type Check<'t, V, T> = Box<dyn FnMut(&Ending<V, T>) + 't>;

/// A test of workers whose store holds values of type `V`, and who return a `T`.
#[must_use = "a test does nothing until you call `run`"]
pub struct EveryPause<'t, V, T> {
    plan: Plan,
    first_values: Values<V>,
    worker: WorkerFn<V, T>,
    before_run: Box<dyn FnMut() + 't>,
    check: Check<'t, V, T>,
}

impl<'t, V, T> EveryPause<'t, V, T>
where
    V: Clone + PartialEq + fmt::Debug + Send + 'static,
    T: Send + 'static,
{
    /// Creates a test. Each run starts with a copy of `store`, and calls `worker` once for each of the names.
    ///
    /// A worker may sleep, use timeouts, and spawn tasks. It has to return, and mustn't wait for real I/O.
    pub fn new<Work>(
        store: Store<V>,
        names: impl IntoIterator<Item = impl Into<String>>,
        worker: impl Fn(Worker<V>) -> Work + Send + Sync + 'static,
    ) -> Self
    where
        Work: Future<Output = T> + 'static,
    {
        let mut first_values = Values::default();
        let plan = Plan {
            workers: names.into_iter().map(Into::into).collect(),
            store: first_values.of_store(&store),
            faults: Vec::new(),
            allowed: Vec::new(),
            has_check: false,
            replay: None,
            lang: Lang::En,
        };
        Self {
            plan,
            first_values,
            worker: Arc::new(move |clients| Box::pin(worker(clients))),
            before_run: Box::new(|| {}),
            check: Box::new(|_| {}),
        }
    }

    /// Runs your own check after each run. The check fails the test by panicking, as `assert!` does.
    pub fn check(mut self, check: impl FnMut(&Ending<V, T>) + 't) -> Self {
        self.plan.has_check = true;
        self.check = Box::new(check);
        self
    }

    /// Runs this before each run, to reset state of your own, such as a fake mailbox.
    pub fn before_run(mut self, reset: impl FnMut() + 't) -> Self {
        self.before_run = Box::new(reset);
        self
    }

    /// Also tries each run with one fault of these kinds.
    pub fn faults(mut self, faults: impl IntoIterator<Item = Fault>) -> Self {
        self.plan.faults.extend(faults);
        self
    }

    /// Lets the test pass in spite of this harm.
    pub fn allow(mut self, harm: Harm) -> Self {
        self.plan.allowed.push(harm);
        self
    }

    /// Tries only the run that a failure has named.
    pub fn replay(mut self, replay: &str) -> Self {
        self.plan.replay = Some(replay.to_owned());
        self
    }

    /// Sets the language of the result, which is English by default.
    pub fn lang(mut self, lang: Lang) -> Self {
        self.plan.lang = lang;
        self
    }

    /// Tries every run. Each has a runtime of its own, so call this from a plain `#[test]`.
    ///
    /// # Errors
    /// At the first run that fails, and if the test proves nothing.
    pub fn run(mut self) -> Result<Pass, Failure> {
        let mut search = Search::new(self.plan.clone())?;
        while let Some(trial) = search.next_trial() {
            (self.before_run)();
            let ended =
                run_trial(trial, &self.plan.workers, self.first_values.clone(), &self.worker);

            let mut check_error = None;
            if ended.trial.is_complete() {
                let Outcomes { results, panics } = ended.outcomes;
                let rows = ended
                    .trial
                    .rows()
                    .map(|(row, value)| (row.to_owned(), ended.values.get(value)));
                let crashed = ended.trial.crashed().map(|worker| self.plan.workers[worker].clone());
                let ending = Ending { rows: rows.collect(), results, panics, crashed };
                let checked = catch_unwind(AssertUnwindSafe(|| (self.check)(&ending)));
                let describe =
                    |panic: Box<_>| format!("{}\nrows: {:?}", panic_message(&*panic), ending.rows);
                check_error = checked.err().map(describe);
            }
            let driver = RustDriver { values: &ended.values, places: &ended.places };
            search.judge(&ended.trial, check_error.as_deref(), &driver)?;
        }

        let mut pass = search.finish()?;
        pass.message += pick!(self.plan.lang,
            zh: "\n这里假定你的代码只用tokio的时钟。std的Instant和SystemTime感觉不到任何暂停。",
            en: "\nThis assumes that your code uses only tokio's clock. No pause shows on std's Instant or SystemTime.");
        Ok(pass)
    }
}

struct RustDriver<'d, V> {
    values: &'d Values<V>,
    places: &'d BTreeMap<RequestId, Place>,
}

impl<V: Clone + PartialEq + fmt::Debug> Driver for RustDriver<'_, V> {
    fn describe(&self, value: ValueId) -> String {
        format!("{:?}", self.values.get(value)).trim_matches('"').to_owned()
    }

    fn places(&self, request: RequestId) -> Vec<String> {
        self.places.get(&request).map(Place::lines).unwrap_or_default()
    }

    fn replay_option(&self, replay: &str) -> String {
        format!(".replay({replay:?})")
    }

    fn blind_write_option(&self) -> &'static str {
        "store.blind()"
    }
}
