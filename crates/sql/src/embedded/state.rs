//! A state of the search. The search stores and compares it as a row of words.

use super::runner::ValuesId;
use crate::rule::{
    engine::{Content, START},
    job_end::JobEnds,
    judge::FirstTry,
    timing::{Span, Timing},
};

/// How far a worker is. A step's number comes after these.
pub(super) mod stage {
    pub(crate) const WAITING: u32 = 0;
    pub(crate) const SUCCEEDED: u32 = 1;
    /// It was rejected or has crashed, and will run again.
    pub(crate) const FAILED: u32 = 2;
    pub(crate) const SUCCEEDED_AGAIN: u32 = 3;
    pub(crate) const FAILED_AGAIN: u32 = 4;
    pub(super) const FIRST_STEP: u32 = 5;
}

/// The places of the words. Each worker has two more: its stage with its grant and its span, and its values.
pub(super) const CONTENT: usize = 0;
pub(super) const FAULTS: usize = 1;
pub(super) const GRANTS: usize = 2;
const TIMING: usize = 3;
/// A place in the model's list of [`JobEnds`].
pub(super) const JOB_ENDS: usize = 4;
const WORKERS: usize = 5;

pub(super) fn start(worker_count: usize) -> Vec<u32> {
    let mut state = vec![0; WORKERS + 2 * worker_count];
    state[CONTENT] = START;
    state
}

/// A worker's words.
#[derive(Clone, Copy, Default)]
pub(super) struct WorkerState {
    pub(super) stage: u32,
    /// The number of its first try's grant, from 1. It's 0 without one.
    pub(super) grant: u32,
    pub(super) span: Option<Span>,
    pub(super) values: ValuesId,
}

impl WorkerState {
    pub(super) fn of(state: &[u32], worker: usize) -> Self {
        let words = &state[WORKERS + 2 * worker..];
        let [stage, grant, ends, first_reading] = words[0].to_le_bytes();
        let span = (ends >> 4).checked_sub(1).map(|from| Span {
            from,
            to: ends & 0xf,
            first_reading: first_reading.checked_sub(1),
        });
        Self { stage: stage.into(), grant: grant.into(), span, values: words[1] }
    }

    /// A stage and a grant fit into a byte each, since a worker has at most 20 statements. A span
    /// counts only a few long pauses.
    pub(super) fn put(self, state: &mut [u32], worker: usize) {
        let ends = self.span.map_or(0, |span| (span.from + 1) << 4 | span.to);
        let first_reading =
            self.span.and_then(|span| span.first_reading).map_or(0, |reading| reading + 1);
        state[WORKERS + 2 * worker] =
            self.stage | self.grant << 8 | u32::from_le_bytes([0, 0, ends, first_reading]);
        state[WORKERS + 2 * worker + 1] = self.values;
    }

    /// The same worker before this step or, without one, when it has succeeded.
    pub(super) fn before(self, step: Option<usize>, values: ValuesId) -> Self {
        let step = step.and_then(|step| u32::try_from(step).ok());
        Self {
            stage: step.map_or(stage::SUCCEEDED, |step| stage::FIRST_STEP + step),
            values,
            ..self
        }
    }

    /// The step that it runs next, if it's running.
    pub(super) fn step(self) -> Option<usize> {
        self.stage.checked_sub(stage::FIRST_STEP).map(|step| step as usize)
    }

    pub(super) fn has_succeeded(self) -> bool {
        [stage::SUCCEEDED, stage::SUCCEEDED_AGAIN].contains(&self.stage)
    }

    pub(super) fn has_ended_first_try(self) -> bool {
        self.stage != stage::WAITING && self.step().is_none()
    }
}

pub(super) fn timing(state: &[u32]) -> Timing {
    let [long_pauses, paused, retries_at_once, _] = state[TIMING].to_le_bytes();
    Timing { long_pauses, paused, retries_at_once: retries_at_once != 0 }
}

pub(super) fn put_timing(state: &mut [u32], timing: Timing) {
    let bytes = [timing.long_pauses, timing.paused, timing.retries_at_once.into(), 0];
    state[TIMING] = u32::from_le_bytes(bytes);
}

pub(super) fn content(state: &[u32]) -> Content {
    state[CONTENT]
}

pub(super) fn next_grant(state: &[u32]) -> usize {
    state[GRANTS] as usize
}

pub(super) fn workers(state: &[u32]) -> impl Iterator<Item = (usize, WorkerState)> {
    let count = (state.len() - WORKERS) / 2;
    (0..count).map(|worker| (worker, WorkerState::of(state, worker)))
}

pub(super) fn workers_at(state: &[u32], stage: u32) -> impl Iterator<Item = usize> {
    workers(state).filter(move |(_, own)| own.stage == stage).map(|(worker, _)| worker)
}

/// The running workers, the newest holder first. The first example is then one in which that
/// holder goes on undisturbed.
pub(super) fn running(state: &[u32]) -> impl Iterator<Item = usize> {
    (0..=state[GRANTS]).rev().flat_map(move |grant| {
        let found = workers(state).filter(move |(_, own)| own.grant == grant);
        found.filter(|(_, own)| own.step().is_some()).map(|(worker, _)| worker)
    })
}

/// Of the workers that have started, in the order of their grants.
pub(super) fn first_tries(state: &[u32], job_ends: &JobEnds) -> Vec<FirstTry> {
    let mut started: Vec<_> =
        workers(state).filter(|(_, own)| own.stage != stage::WAITING).collect();
    started.sort_by_key(|(_, own)| own.grant);
    let tries = started.into_iter().map(|(worker, own)| FirstTry {
        is_granted: own.grant > 0,
        span: own.span,
        has_succeeded: own.stage == stage::SUCCEEDED,
        ..FirstTry::new(worker, job_ends)
    });
    tries.collect()
}

/// The workers that have got to the end at any try.
pub(super) fn succeeded(state: &[u32]) -> Vec<usize> {
    workers(state).filter(|(_, own)| own.has_succeeded()).map(|(worker, _)| worker).collect()
}
