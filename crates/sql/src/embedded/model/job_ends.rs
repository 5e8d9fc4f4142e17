//! Keeps track of the jobs that were ended on the way to a state.

use super::Workers;
use crate::{
    embedded::{
        runner::Stepped,
        state::{CONTENT, JOB_ENDS, running},
    },
    rule::{
        engine::Engine,
        job_end::{JobEnds, SetCells},
    },
};
use std::mem::replace;

impl Workers<'_> {
    pub(crate) fn job_ends(&self, state: &[u32]) -> &JobEnds {
        &self.job_ends[state[JOB_ENDS] as usize]
    }

    /// Gives the state the content after a worker's step.
    pub(super) fn commit(&mut self, state: &mut [u32], worker: usize, stepped: Stepped) {
        let earlier = replace(&mut state[CONTENT], stepped.content);
        let concerns_job_end = stepped.job_end.is_some() || !self.job_ends(state).is_empty();
        if !concerns_job_end || earlier == stepped.content {
            return;
        }

        let before = self.runner.tables(earlier);
        let after = self.runner.tables(stepped.content);
        let mut job_ends = self.job_ends(state).clone();
        job_ends.note_write(worker, &before, &after);
        if let Some(place) = stepped.job_end {
            let plan = self.runner.plan;
            let cells = SetCells::of(plan, &plan.queries[place], &before, &after);
            job_ends.note_end(worker, cells, &running(state).collect::<Vec<_>>());
        }

        let known = self.job_ends.iter().position(|known| *known == job_ends);
        state[JOB_ENDS] = u32::try_from(known.unwrap_or(self.job_ends.len())).unwrap_or(u32::MAX);
        if known.is_none() {
            self.job_ends.push(job_ends);
        }
    }
}
