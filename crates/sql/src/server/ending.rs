//! How an order on a server has ended, and whether that is right.

use super::runner::ServerRunner;
use crate::{
    explain::place::Place,
    rule::{
        engine::Content,
        job_end::JobEnds,
        judge::{FirstTry, Judge, Rule},
        limit::Halt,
    },
};

/// Workers are given by their index.
#[derive(Clone, Default)]
pub(super) struct Ending {
    /// In the order of their grants.
    pub(super) first_tries: Vec<FirstTry>,
    /// At any try.
    pub(super) succeeded: Vec<usize>,
    /// When all first tries had ended, if some worker had to run again.
    pub(super) before_retries: Option<Content>,
    pub(super) content: Content,
    pub(super) is_forbidden: bool,
    pub(super) job_ends: JobEnds,
    /// Some worker has yet to run again, or has done so before its lease could expire.
    pub(super) is_unfinished: bool,
    /// The victim of the first deadlock, and how many events were recorded up to its rejection.
    pub(super) deadlock: Option<(Place, usize)>,
}

impl Ending {
    /// The same ending, as if no statement had ended a job.
    pub(super) fn without_job_ends(&self) -> Self {
        let mut ending = Self { job_ends: JobEnds::default(), ..self.clone() };
        for first_try in &mut ending.first_tries {
            first_try.has_ended_job = false;
            first_try.is_interrupted = false;
        }
        ending
    }

    /// This uses the server, so it can't happen while the order runs.
    pub(super) fn violation(
        &self,
        runner: &mut ServerRunner,
        judge: &mut Judge,
    ) -> Result<Option<Rule>, Halt> {
        if self.is_forbidden {
            return Ok(Some(Rule::Never));
        }
        if self.job_ends.is_overwritten {
            return Ok(Some(Rule::EndedJob));
        }
        let before_retries = self.before_retries.unwrap_or(self.content);
        if !judge.is_right_before_retries(runner, before_retries, &self.first_tries)? {
            return Ok(Some(Rule::FirstTries));
        }
        if self.is_unfinished {
            return Ok(None);
        }
        let is_right = if self.job_ends.is_empty() {
            judge.is_right_after_retries(
                runner,
                self.content,
                &self.first_tries,
                &self.succeeded,
            )?
        } else {
            judge.is_right_after_job_end(runner, self.content, &self.first_tries)?
        };
        Ok((!is_right).then_some(Rule::Retries))
    }
}
