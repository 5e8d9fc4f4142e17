//! Keeps track of the jobs that were ended in an order.

use super::Order;
use crate::{
    rule::{
        engine::{Engine, START},
        job_end::SetCells,
        limit::Halt,
    },
    server::tables::LATEST,
};

impl Order<'_, '_> {
    /// This worker's step has just committed.
    pub(super) fn note_job_ends(&mut self, worker: usize) -> Result<(), Halt> {
        let effects = self.runner.clients[worker].step_effects;
        let is_watched = self.runner.exercise.script.can_end_job() && !self.ending.is_forbidden;
        if !is_watched || !effects.has_written {
            return Ok(());
        }
        let running = self.running();
        // In a race, the tables may already show another worker's commit, too.
        if self.runner.clients[worker].is_racing {
            if effects.job_end.is_some() {
                self.ending.job_ends.note_end(worker, Vec::new(), &self.started);
            }
            return Ok(());
        }

        let Some(content) = self.observe(LATEST)? else { return Ok(()) };
        let before = self.committed.take().unwrap_or_else(|| self.runner.tables(START));
        let after = self.runner.tables(content);
        self.ending.job_ends.note_write(worker, &before, &after);
        if let Some(place) = effects.job_end.filter(|_| before != after) {
            let plan = self.runner.plan;
            let cells = SetCells::of(plan, &plan.queries[place], &before, &after);
            self.ending.job_ends.note_end(worker, cells, &running);
        }
        self.committed = Some(after);
        Ok(())
    }
}
