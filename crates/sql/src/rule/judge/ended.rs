//! Judges the end of an order in which a statement with `-- ends the job` has changed a row.

use super::{Allowed, FirstTry, Judge, result_beside};
use crate::rule::{
    engine::{Content, Engine},
    limit::Halt,
    rows::is_same,
    timing::Span,
};
use std::{
    collections::{BTreeSet, HashSet},
    time::Duration,
};

/// A serial run, partway through its retries.
#[derive(Clone, PartialEq, Eq, Hash)]
struct Retrying {
    content: Content,
    has_ended_job: bool,
    /// The workers that have had their second turn.
    retried: BTreeSet<usize>,
}

impl Judge {
    /// Takes the place of [`Self::is_right_after_retries`] for such an order.
    pub(crate) fn is_right_after_job_end(
        &mut self,
        engine: &mut dyn Engine,
        content: Content,
        tries: &[FirstTry],
    ) -> Result<bool, Halt> {
        let result = engine.result(content)?;
        for right in self.allowed_after_job_end(engine, tries)? {
            if is_same(&result_beside(engine, right, content)?, &result) {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// The ends of the serial runs that end a job, too. In those, a worker that has failed stops
    /// after any step, and its retry needn't succeed. Only a worker that ends jobs can't stop halfway.
    pub(crate) fn allowed_after_job_end(
        &mut self,
        engine: &mut dyn Engine,
        tries: &[FirstTry],
    ) -> Result<Vec<Content>, Halt> {
        // After a retry, the embedded search no longer knows the time of that first try.
        let any_time = Span { from: 0, to: 2, first_reading: None };
        let span = engine.clock().map(|_| any_time);
        let mut tries: Vec<_> =
            tries.iter().map(|own| FirstTry { span, has_ended_job: false, ..*own }).collect();
        // Only the order of the grants matters, so sorting the others gives fewer keys to cache.
        tries.sort_by_key(|own| (!own.is_granted).then_some(own.worker));
        if let Some(known) = self.allowed_after_job_end.get(&tries) {
            return Ok(known.clone());
        }

        let mut whole_enders = tries.clone();
        for own in &mut whole_enders {
            own.has_succeeded |= self.enders.contains(&own.worker);
        }
        let first_turns =
            self.serial_tries_with_job_end(engine, &whole_enders)?.into_iter().map(|run| {
                Retrying {
                    content: run.content,
                    has_ended_job: run.has_ended_job,
                    retried: BTreeSet::new(),
                }
            });
        let ends = self.after_retries(engine, &tries, first_turns.collect())?;
        engine.spend(size_of_val(&ends[..]))?;
        self.allowed_after_job_end.insert(tries, ends.clone());
        Ok(ends)
    }

    /// The serial runs of first tries around a job's end. A reaper with several writes may have a
    /// second turn, since one write may hand a job back, and another end its next attempt.
    pub(super) fn serial_tries_with_job_end(
        &self,
        engine: &mut dyn Engine,
        tries: &[FirstTry],
    ) -> Result<Vec<Allowed>, Halt> {
        let mut turns = tries.to_vec();
        for own in turns.iter_mut().filter(|own| !self.only_cleans_up(own.worker)) {
            own.is_interrupted |= !own.has_succeeded;
        }
        let mut runs = self.serial_tries(engine, &turns)?;

        for own in tries.iter().filter(|own| self.reapers.contains(&own.worker)) {
            let queries = engine.plan().queries_of_worker(own.worker);
            if queries.iter().filter(|query| query.may_write).count() > 1 {
                turns.push(FirstTry { has_succeeded: true, has_ended_job: false, ..*own });
                runs.extend(self.serial_tries(engine, &turns)?);
            }
        }
        Ok(runs)
    }

    /// Lets the workers that have failed retry in any order. A reaper may run again, too.
    fn after_retries(
        &self,
        engine: &mut dyn Engine,
        tries: &[FirstTry],
        mut pending: Vec<Retrying>,
    ) -> Result<Vec<Content>, Halt> {
        let failed: BTreeSet<_> =
            tries.iter().filter(|own| !own.has_succeeded).map(|own| own.worker).collect();
        let may_retry: BTreeSet<_> = failed.iter().chain(&self.reapers).copied().collect();
        let wait = engine.clock().map_or(Duration::ZERO, |clock| clock.longest_pause);

        let mut seen = HashSet::new();
        let mut ends = Vec::new();
        while let Some(earlier) = pending.pop() {
            if !seen.insert(earlier.clone()) {
                continue;
            }
            if earlier.has_ended_job && failed.is_subset(&earlier.retried) {
                ends.push(earlier.content);
            }
            for &worker in may_retry.difference(&earlier.retried) {
                let start = engine.later(earlier.content, wait)?;
                let run = engine.run_turn(start, worker, tries.len() + earlier.retried.len())?;
                let mut next = Retrying { content: run.end(start), ..earlier.clone() };
                next.has_ended_job |= run.job_end_step.is_some();
                next.retried.insert(worker);
                pending.push(next);
            }
        }
        Ok(ends)
    }
}
