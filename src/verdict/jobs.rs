//! Verdict on jobs: was one done again, or were two done at the same time under one lock?

use super::{Judge, Violation, Whole, whole, writes::violation};
use crate::{
    ids::{ClientId, LockId, TaskId},
    sim::{Event, EventId, EventKind, Moment},
};
use litemap::LiteMap;

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum State {
    Runs,
    Done,
    Unfinished,
}

/// Jobs in the order in which they started, as keys of [`Repeats::jobs`].
type Jobs = Vec<EventId>;

/// [`Property::JobRanTwice`](super::Property::JobRanTwice). Doing a job again is right if the first
/// try ended unfinished.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(super) struct Repeats {
    whole: Whole,
    /// Each job, by the event that started it.
    jobs: LiteMap<EventId, State>,
    /// Those under a lock; with `true`, only those without a name.
    under: LiteMap<(LockId, bool), LiteMap<ClientId, Jobs>>,
    named: LiteMap<TaskId, Jobs>,
    /// What each client has started since its last crash.
    begun: LiteMap<ClientId, Jobs>,
}

impl Repeats {
    pub(super) fn new(whole: Whole) -> Self {
        let (under, named, begun) = (LiteMap::new(), LiteMap::new(), LiteMap::new());
        Self { whole, jobs: LiteMap::new(), under, named, begun }
    }

    /// The latest job that the new one repeats.
    fn start(
        &mut self,
        started: EventId,
        client: ClientId,
        lock: Option<LockId>,
        task: Option<TaskId>,
    ) -> Option<EventId> {
        let jobs = &self.jobs;
        let mut first = None;
        if let Some(lock) = lock {
            let lock = whole(&self.whole, lock);
            // Jobs with two different names may overlap. Those with the same name are in `named`.
            let under = self.under.entry((lock, task.is_some())).or_default();
            for (_, others) in under.iter_mut().filter(|(other, _)| **other != client) {
                first = first.max(latest(others, |job| jobs[&job] == State::Runs));
            }
            for unnamed in [false, true].into_iter().filter(|unnamed| !unnamed || task.is_none()) {
                let under = self.under.entry((lock, unnamed)).or_default();
                under.entry(client).or_default().push(started);
            }
        }
        if let Some(task) = task {
            let named = self.named.entry(task).or_default();
            first = first.max(latest(named, |job| jobs[&job] != State::Unfinished));
            named.push(started);
        }
        self.begun.entry(client).or_default().push(started);
        self.jobs.insert(started, State::Runs);
        first
    }
}

/// The latest of these jobs that counts. Those after it are dropped: they never count again.
fn latest(jobs: &mut Jobs, counts: impl Fn(EventId) -> bool) -> Option<EventId> {
    while jobs.last().is_some_and(|last| !counts(*last)) {
        jobs.pop();
    }
    jobs.last().copied()
}

impl Judge for Repeats {
    fn see(&mut self, _: &Moment, event: &Event) -> Option<Violation> {
        match event.kind {
            EventKind::JobStarted { client, lock, task, .. } => {
                return violation(event, [self.start(event.id, client, lock, task)?]);
            }
            EventKind::JobEnded { finished, .. } => {
                let job = self.jobs.get_mut(event.causes.first()?)?;
                *job = if finished { State::Done } else { State::Unfinished };
            }
            EventKind::Crashed { client, .. } => {
                for job in self.begun.remove(&client).unwrap_or_default() {
                    if self.jobs[&job] == State::Runs {
                        self.jobs[&job] = State::Unfinished;
                    }
                }
            }
            _ => {}
        }
        None
    }
}
