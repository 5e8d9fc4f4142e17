//! A task that a reader solves by being the workers. It isn't scored.

use crate::story::{overwritten_write, violation_by};
use fencelab::{
    Run,
    sim::{EventKind, Request},
    store::Reason,
    timeline::ast::Timeline,
    verdict::Property,
};
use serde::{Deserialize, Serialize};

/// One task, in one language.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Task {
    /// What has to happen to a write.
    pub goal: TaskGoal,
    /// The worker whose write that has to be. `None` for any.
    pub worker: Option<String>,
    /// What the reader is asked to do.
    pub say: String,
    /// How to do it.
    pub hint: String,
    /// What the reader has found out. The last task's stays on the screen.
    pub finding: String,
}

/// What happens to a write.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum TaskGoal {
    /// The write was acknowledged, and then overwritten by an older one.
    Lost,
    /// A store rejects the write, because its token is stale.
    Rejected,
    /// A store that checks tokens accepts the write, although its worker doesn't hold the lock.
    LetIn,
}

impl Task {
    /// Whether the run meets the goal. `timeline` has the names as they're typed.
    #[must_use]
    pub fn is_met(&self, timeline: &Timeline, run: &Run) -> bool {
        let is_meant = |write: &Request| {
            let worker = timeline.cast.client(write.client).raw();
            self.worker.as_deref().is_none_or(|meant| meant == worker)
        };
        let is_fenced =
            |write: &Request| timeline.stores[write.store.index()].policy.value.is_fence();

        run.events.iter().any(|event| match (self.goal, &event.kind) {
            (TaskGoal::Lost, _) => overwritten_write(run, event).is_some_and(is_meant),
            (
                TaskGoal::Rejected,
                EventKind::WriteRejected { request, reason: Reason::Stale { .. } },
            ) => is_meant(request),
            (TaskGoal::LetIn, EventKind::WriteAccepted { request }) => {
                is_meant(request)
                    && is_fenced(request)
                    && violation_by(run, event, Property::NonHolderWriteAccepted).is_some()
            }
            (TaskGoal::Rejected | TaskGoal::LetIn, _) => false,
        })
    }
}
