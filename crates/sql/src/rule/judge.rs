//! The rule: whatever the pauses, it ends as if the lock had held. `docs/sql-reference.md` has its points.

mod allowed;
mod ended;
mod late_work;

pub(crate) use allowed::{Allowed, Turn};

use super::{
    engine::{Content, Engine, Found},
    job_end::JobEnds,
    limit::Halt,
    rows::is_same,
    serial::Serial,
    timing::Span,
};
use crate::script::file::Lock;
use std::{collections::HashMap, rc::Rc};

/// The point of the rule that an order violates.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Rule {
    /// A query below `-- never` finds a row.
    Never,
    /// Nobody is paused, and an answer doesn't do what the exercise's script does.
    InTurn,
    /// The result is wrong before anybody retries.
    FirstTries,
    /// It's wrong after the retries.
    Retries,
    /// A worker changes what a statement with `-- ends the job` has set.
    EndedJob,
}

impl Rule {
    /// As in JSON.
    #[must_use]
    pub fn as_text(self) -> &'static str {
        match self {
            Self::Never => "never",
            Self::InTurn => "in-turn",
            Self::FirstTries => "first-tries",
            Self::Retries => "retries",
            Self::EndedJob => "ended-job",
        }
    }
}

/// How a worker's first try stands. In a list, those that have got the lock are in that order.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) struct FirstTry {
    pub(crate) worker: usize,
    /// Without a grant, the worker may take effect at any place in the order.
    pub(crate) is_granted: bool,
    /// It has to take effect within that time. `None` without a clock, or before its first step.
    pub(crate) span: Option<Span>,
    pub(crate) has_succeeded: bool,
    /// The worker has ended a job, so it has to end one in the serial run, too.
    pub(crate) has_ended_job: bool,
    /// Another worker has ended a job during this try, which may therefore stop after any step.
    pub(crate) is_interrupted: bool,
}

impl FirstTry {
    /// A try that hasn't got anywhere, with its part in the jobs that were ended.
    pub(crate) fn new(worker: usize, job_ends: &JobEnds) -> Self {
        Self {
            worker,
            is_granted: false,
            span: None,
            has_succeeded: false,
            has_ended_job: job_ends.enders.contains(&worker),
            is_interrupted: job_ends.interrupted.contains(&worker),
        }
    }

    fn outlasts_lease(self) -> bool {
        self.span.is_some_and(Span::outlasts_lease)
    }
}

/// Judges the contents of one engine.
#[derive(Default)]
pub(crate) struct Judge {
    pub(crate) serials: Vec<Serial>,
    /// Workers with a role of their own that change nothing while all take turns. Such a worker
    /// cleans up after a lease has expired, and in real life it runs again and again. So it may
    /// succeed in any order, and it runs once more before the retries.
    pub(crate) reapers: Vec<usize>,
    /// The workers that can end a job. Having none to end is no failure.
    enders: Vec<usize>,
    /// Work that an order leaves may be done by a later poll. For that, [`Self::serials`] have to be
    /// this engine's own, which they aren't for an answer to an exercise.
    pub(crate) allows_polling: bool,
    /// Only the rows count, and not which workers succeed.
    pub(crate) ignores_reports: bool,
    /// Some order was right only after polling.
    pub(crate) has_polled: bool,
    allowed: HashMap<Vec<FirstTry>, Rc<[Allowed]>>,
    allowed_after_job_end: HashMap<Vec<FirstTry>, Vec<Content>>,
}

impl Judge {
    pub(crate) fn new(engine: &dyn Engine, serials: Vec<Serial>) -> Self {
        let mut reapers = Vec::new();
        if engine.clock().is_some() && engine.plan().has_roles() {
            reapers.extend(0..engine.exercise().workers.len());
            reapers.retain(|worker| serials.iter().all(|serial| !serial.writers.contains(worker)));
        }
        let mut enders: Vec<_> = (0..engine.exercise().workers.len()).collect();
        enders.retain(|worker| {
            engine.plan().queries_of_worker(*worker).iter().any(|query| query.ends_job)
        });
        Self { serials, reapers, enders, ..Self::default() }
    }

    /// Starts over with these serial runs, after the engine's clock or its results have changed.
    pub(crate) fn reset(&mut self, engine: &dyn Engine, serials: Vec<Serial>) {
        let Self { allows_polling, ignores_reports, has_polled, .. } = *self;
        *self = Self { allows_polling, ignores_reports, has_polled, ..Self::new(engine, serials) };
    }

    /// Whether this worker only acts on the jobs of others, so that its success shows nothing.
    pub(crate) fn only_cleans_up(&self, worker: usize) -> bool {
        self.reapers.contains(&worker) || self.enders.contains(&worker)
    }

    /// Who may run again next. `failed` have to, and `ran_once` have had only their first try.
    pub(crate) fn next_retries(&self, failed: Vec<usize>, ran_once: &[usize]) -> Vec<usize> {
        let has_work = failed.iter().any(|worker| !self.reapers.contains(worker));
        match self.reapers.iter().find(|reaper| ran_once.contains(reaper)) {
            Some(reaper) if has_work => vec![*reaper],
            _ => failed,
        }
    }

    /// Whether the workers do anything else if a long time passes before the first of them.
    #[cfg(not(target_arch = "wasm32"))]
    pub(crate) fn late_start_matters(&self) -> bool {
        let mut late = self.serials.iter().filter(|serial| serial.starts_late && serial.waits == 1);
        late.any(|late| {
            let early = self.serials.iter().find(|own| own.order == late.order && own.waits == 0);
            early.is_none_or(|early| {
                (&early.succeeded, &early.writers, &early.results)
                    != (&late.succeeded, &late.writers, &late.results)
            })
        })
    }

    /// How many of these workers have work of their own.
    pub(crate) fn successes(&self, succeeded: &[usize]) -> usize {
        succeeded.iter().filter(|worker| !self.only_cleans_up(**worker)).count()
    }

    /// Whether all of these workers that have to succeed in that run do.
    pub(crate) fn lets_succeed(&self, serial: &Serial, workers: &[usize]) -> bool {
        self.ignores_reports
            || workers
                .iter()
                .all(|own| serial.succeeded.contains(own) || self.reapers.contains(own))
    }

    pub(crate) fn is_right_before_retries(
        &mut self,
        engine: &mut dyn Engine,
        content: Content,
        tries: &[FirstTry],
    ) -> Result<bool, Halt> {
        let allowed = self.allowed(engine, tries.to_vec())?;
        if !has_result(engine, &allowed, content)? {
            return self.first_tries_only_leave_work(engine, content, tries, &allowed);
        }
        if self.ignores_reports || allowed.iter().any(|allowed| !allowed.rejects_a_success) {
            return Ok(true);
        }
        // Two holders have succeeded at a job that one would have done. That's harmless if either
        // of them alone leaves this result, as with a write that drops its repeats.
        let allowed = self.allowed(engine, without_outlasted_leases(tries))?;
        Ok(allowed.iter().any(|allowed| !allowed.rejects_a_success)
            && has_result(engine, &allowed, content)?)
    }

    /// `succeeded` are the workers that have got to the end at any try.
    pub(crate) fn is_right_after_retries(
        &mut self,
        engine: &mut dyn Engine,
        content: Content,
        tries: &[FirstTry],
        succeeded: &[usize],
    ) -> Result<bool, Halt> {
        let result = engine.result(content)?;
        let in_time = without_outlasted_leases(tries);
        let mut needed = succeeded.to_vec();
        // The first tries have shown that the success of such a worker does no harm.
        needed.retain(|worker| {
            !tries
                .iter()
                .any(|own| own.worker == *worker && own.has_succeeded && own.outlasts_lease())
        });
        let mut other_ends = Vec::new();
        for serial in self.serials_beside(engine, content) {
            let is_whole = self.lets_succeed(serial, succeeded) && keeps_grants(serial, tries);
            let has_one_holder = self.lets_succeed(serial, &needed)
                && keeps_grants(serial, &in_time)
                && !self.lets_succeed(serial, succeeded);
            if !is_whole && !has_one_holder {
                continue;
            }
            if is_same(serial.result(), &result) {
                return Ok(true);
            }
            other_ends.push(serial.content);
        }
        self.settles_like_any(engine, content, tries, &other_ends)
    }

    /// The runs that an order with this content is compared with. Time that hasn't passed in the
    /// order mustn't pass in them: two mails in a second aren't like two mails in a year.
    pub(crate) fn serials_beside(
        &self,
        engine: &dyn Engine,
        content: Content,
    ) -> impl Iterator<Item = &Serial> + use<'_> {
        let waits = engine.waits_before(content);
        let delay = engine.clock().map(|clock| clock.delay).unwrap_or_default();
        self.serials.iter().filter(move |serial| serial.waits <= waits && serial.delay == delay)
    }
}

/// The same tries, as if each worker had stopped whose lease may have expired.
fn without_outlasted_leases(tries: &[FirstTry]) -> Vec<FirstTry> {
    let stopped = tries
        .iter()
        .map(|own| FirstTry { has_succeeded: own.has_succeeded && !own.outlasts_lease(), ..*own });
    stopped.collect()
}

/// Whether one of these runs has the result of an order's `content`.
fn has_result(engine: &mut dyn Engine, all: &[Allowed], content: Content) -> Result<bool, Halt> {
    if all.iter().any(|allowed| allowed.content == content) {
        return Ok(true);
    }
    let result = engine.result(content)?;
    for allowed in all {
        if is_same(&result_beside(engine, allowed.content, content)?, &result) {
            return Ok(true);
        }
    }
    Ok(false)
}

/// The result of `right`. One that reads the clock is taken at the time of the order's `content`.
fn result_beside(engine: &mut dyn Engine, right: Content, content: Content) -> Result<Found, Halt> {
    if !engine.clock().is_some_and(|clock| clock.judges) {
        return engine.result(right);
    }
    let wait = engine.elapsed(content).saturating_sub(engine.elapsed(right));
    let right = engine.later(right, wait)?;
    engine.result(right)
}

/// Whether the script keeps its own lock or lease, as far as we can tell.
pub(crate) fn has_lock_in_table(engine: &dyn Engine) -> bool {
    engine.clock().is_some() || engine.exercise().lock == Lock::Statement
}

/// Whether those that got the lock and succeeded at their first try stand in this order as their
/// grants do.
pub(crate) fn keeps_grants(serial: &Serial, tries: &[FirstTry]) -> bool {
    let ordered = tries.iter().filter(|first_try| first_try.is_granted && first_try.has_succeeded);
    ordered.map(|own| serial.order.iter().position(|worker| *worker == own.worker)).is_sorted()
}
