//! The contents that the first tries of an order may leave.

use super::{FirstTry, Judge, has_lock_in_table};
use crate::rule::{
    engine::{Content, Engine},
    limit::Halt,
    serial::orders,
};
use std::{collections::HashSet, rc::Rc};

/// A worker's part in a run with one worker after the other.
#[derive(Clone, Copy)]
pub(crate) struct Turn {
    pub(crate) worker: usize,
    /// It stops after so many.
    pub(crate) steps: usize,
}

/// A content that some first tries may leave, and a run that leaves it.
#[derive(Clone)]
pub(crate) struct Allowed {
    pub(crate) content: Content,
    pub(crate) turns: Vec<Turn>,
    /// How many long pauses have gone before its last turn.
    waits: u8,
    /// That run rejects a worker whose first try has succeeded. A worker that has stopped halfway
    /// may still hold the lock, and keep the next one out. That must not excuse a lost write of the
    /// next one, so such a run counts only if no run lets all of them succeed.
    pub(super) rejects_a_success: bool,
    pub(super) has_ended_job: bool,
}

impl Allowed {
    fn and_turn(&self, turn: Turn, content: Content, waits: u8) -> Self {
        let turns = [&self.turns[..], &[turn]].concat();
        Self { content, turns, waits, ..*self }
    }
}

impl Judge {
    /// What the script leaves if these workers run it one after the other, each at a time when it
    /// was under way. One that hasn't succeeded may stop after any step, or do nothing. Runs in
    /// which they do less come first.
    pub(crate) fn allowed(
        &mut self,
        engine: &mut dyn Engine,
        tries: Vec<FirstTry>,
    ) -> Result<Rc<[Allowed]>, Halt> {
        if let Some(known) = self.allowed.get(&tries) {
            return Ok(Rc::clone(known));
        }
        let mut all = if tries.iter().any(|own| own.has_ended_job) {
            self.serial_tries_with_job_end(engine, &tries)?
        } else {
            self.serial_tries(engine, &tries)?
        };
        if has_lock_in_table(engine) {
            all = distinct_runs(engine, all)?;
        }
        engine.spend(all.len() * (size_of::<Allowed>() + tries.len() * size_of::<Turn>()))?;
        let all: Rc<[Allowed]> = all.into();
        self.allowed.insert(tries, Rc::clone(&all));
        Ok(all)
    }

    /// Every serial run of these tries, including those with equal results.
    pub(super) fn serial_tries(
        &self,
        engine: &mut dyn Engine,
        tries: &[FirstTry],
    ) -> Result<Vec<Allowed>, Halt> {
        let mut all = Vec::new();
        for order in orders(tries.len()) {
            if !order.iter().filter(|place| tries[**place].is_granted).is_sorted() {
                continue;
            }
            let mut allowed = vec![Allowed {
                content: engine.first_content()?,
                turns: Vec::new(),
                waits: 0,
                rejects_a_success: false,
                has_ended_job: false,
            }];
            for (grant, place) in order.into_iter().enumerate() {
                allowed = self.after_turn(engine, &allowed, tries[place], grant)?;
            }
            all.append(&mut allowed);
        }
        Ok(all)
    }

    /// Each content that one more worker can leave.
    fn after_turn(
        &self,
        engine: &mut dyn Engine,
        before: &[Allowed],
        first_try: FirstTry,
        grant: usize,
    ) -> Result<Vec<Allowed>, Halt> {
        let FirstTry { worker, span, has_ended_job, .. } = first_try;
        let has_succeeded = first_try.has_succeeded && !first_try.is_interrupted;
        let has_to_succeed =
            has_succeeded && has_lock_in_table(engine) && !self.reapers.contains(&worker);
        let mut after = Vec::new();
        for earlier in before {
            if !has_succeeded && !has_ended_job {
                after.push(earlier.and_turn(
                    Turn { worker, steps: 0 },
                    earlier.content,
                    earlier.waits,
                ));
            }
            let (from, to) =
                span.map_or((earlier.waits, earlier.waits), |span| (span.from, span.to));
            // An interrupted worker may have sent a `:now` from before the earlier turns.
            let first = if first_try.is_interrupted { 0 } else { from.max(earlier.waits) };
            for own_waits in first..=to {
                let waits = own_waits.max(earlier.waits);
                let start = after_waits(engine, earlier.content, own_waits)?;
                let run = engine.run_turn(start, worker, grant)?;
                if has_ended_job && run.job_end_step.is_none() {
                    continue;
                }
                if has_succeeded {
                    // If it's rejected in this run, that's a part of the run.
                    let turn = Turn { worker, steps: engine.plan().steps_of[worker].len() };
                    let mut whole = earlier.and_turn(turn, run.end(start), waits);
                    whole.rejects_a_success |= has_to_succeed && !run.has_succeeded;
                    whole.has_ended_job |= run.job_end_step.is_some();
                    after.push(whole);
                    continue;
                }
                for (content, steps) in run.contents.into_iter().zip(1..) {
                    let ends_job = run.job_end_step.is_some_and(|step| step < steps);
                    if ends_job || !has_ended_job {
                        let content = after_waits(engine, content, waits)?;
                        let mut part = earlier.and_turn(Turn { worker, steps }, content, waits);
                        part.has_ended_job |= ends_job;
                        after.push(part);
                    }
                }
            }
        }
        let mut seen = HashSet::new();
        after.retain(|allowed| {
            seen.insert((allowed.content, allowed.rejects_a_success, allowed.has_ended_job))
        });
        Ok(after)
    }
}

/// The same rows, after so many long pauses since an order's start.
fn after_waits(engine: &mut dyn Engine, content: Content, waits: u8) -> Result<Content, Halt> {
    let Some(clock) = engine.clock() else { return Ok(content) };
    engine.at_time(content, clock.delay + clock.long_pause * waits.into())
}

/// The faithful runs or, without any, the others. Keeps each result once.
fn distinct_runs(engine: &mut dyn Engine, mut all: Vec<Allowed>) -> Result<Vec<Allowed>, Halt> {
    if all.iter().any(|allowed| !allowed.rejects_a_success) {
        all.retain(|allowed| !allowed.rejects_a_success);
    }
    if engine.clock().is_some_and(|clock| clock.judges) {
        return Ok(all);
    }
    let mut results = HashSet::new();
    let mut distinct = Vec::new();
    for allowed in all {
        if results.insert(engine.result(allowed.content)?) {
            distinct.push(allowed);
        }
    }
    Ok(distinct)
}
