//! Tells a way through the model as events, statement by statement.

use super::{
    model::Workers,
    runner::{Stepped, ValuesId},
    state::{WorkerState, content, first_tries, next_grant, succeeded, workers},
};
use crate::rule::{
    action::{Action, Move},
    engine::{Content, Engine},
    limit::Halt,
    trace::{Event, EventKind, Executed, Trace},
};
use crate::script::file::Lock;
use fencelab::explore::search::Model;

pub(crate) fn replay(model: &mut Workers, way: &[Move]) -> Result<Trace, Halt> {
    let mut replay =
        Replay { state: model.init_state(), trace: Trace::default(), expired: Vec::new() };
    if let Some((clock, first)) = model.runner.clock().zip(way.first()) {
        let mover = &model.runner.exercise.workers[first.action.worker()].name;
        replay.trace.add_wait(model.runner.plan, mover, clock.delay);
        replay.trace.content = model.runner.first_content()?;
    }
    for next in way {
        model.pass_time(&mut replay.state, *next)?;
        if let Some(wait) = next.wait {
            let mover = &model.runner.exercise.workers[next.action.worker()].name;
            replay.trace.add_wait(model.runner.plan, mover, wait);
            replay.trace.content = content(&replay.state);
        }
        if let Action::StaleStep(worker, _) = next.action {
            replay.trace.add_stale_reading(&model.runner.exercise.workers[worker].name);
        }
        replay.note(model, next.action)?;
        model.act(&mut replay.state, next.action)?;
    }
    let mut first_tries = first_tries(&replay.state, model.job_ends(&replay.state));
    if model.runner.exercise.lock != Lock::Statement {
        // Without a lock, the state doesn't say who has started first.
        first_tries
            .sort_by_key(|own| way.iter().position(|next| next.action.worker() == own.worker));
    }
    Ok(Trace {
        content: content(&replay.state),
        first_tries,
        succeeded: succeeded(&replay.state),
        ..replay.trace
    })
}

struct Replay {
    state: Vec<u32>,
    trace: Trace,
    /// The workers that were running when another one got the lock.
    expired: Vec<usize>,
}

impl Replay {
    /// Adds an event after which the tables have this content.
    fn add(&mut self, model: &Workers, worker: usize, kind: EventKind, content: Content) {
        let tables = (content != self.trace.content).then(|| model.runner.contents.tables(content));
        self.trace.content = content;
        let worker = model.runner.exercise.workers[worker].name.clone();
        self.trace.events.push(Event { worker, kind, tables });
    }

    /// Adds the events of an action that is about to be performed.
    fn note(&mut self, model: &mut Workers, action: Action) -> Result<(), Halt> {
        match action {
            Action::Acquire(worker) => {
                self.note_overlap(model);
                self.start(model, worker, false);
            }
            Action::RunAgain(worker) => {
                self.start(model, worker, true);
                self.run_again(model, worker)?;
            }
            Action::Step(worker)
            | Action::StaleStep(worker, _)
            | Action::PauseInside(worker)
            | Action::LoseAnswer(worker)
            | Action::Crash(worker) => {
                let own = WorkerState::of(&self.state, worker);
                if self.step(model, action, own.step().unwrap_or(0), own.values)?.grants {
                    let holders = workers(&self.state).filter(|(_, other)| other.grant > 0);
                    self.expired =
                        holders.map(|(other, _)| other).filter(|other| *other != worker).collect();
                }
            }
        }
        Ok(())
    }

    /// Somebody else is about to start.
    fn note_overlap(&mut self, model: &Workers) {
        for worker in 0..model.runner.exercise.workers.len() {
            if WorkerState::of(&self.state, worker).step().is_none() {
                continue;
            }
            self.trace.has_overlap = true;
            if model.runner.exercise.has_lock_service() && !self.expired.contains(&worker) {
                self.expired.push(worker);
                self.add(model, worker, EventKind::Expired, content(&self.state));
            }
        }
    }

    fn start(&mut self, model: &Workers, worker: usize, is_again: bool) {
        let token = model.runner.exercise.token(next_grant(&self.state));
        self.add(model, worker, EventKind::Started { token, is_again }, content(&self.state));
    }

    /// As in the model, it stops at a forbidden content.
    fn run_again(&mut self, model: &mut Workers, worker: usize) -> Result<(), Halt> {
        let mut values = model.runner.first_values(worker, next_grant(&self.state))?;
        for step in model.runner.plan.steps_of[worker].clone() {
            let stepped = self.step(model, Action::RunAgain(worker), step, values)?;
            let Some(after) = stepped.values else { break };
            if model.runner.is_forbidden(stepped.content)? {
                break;
            }
            values = after;
        }
        Ok(())
    }

    /// Adds the statements of a step, and how it ends.
    fn step(
        &mut self,
        model: &mut Workers,
        action: Action,
        step: usize,
        values: ValuesId,
    ) -> Result<Stepped, Halt> {
        let worker = action.worker();
        let is_retry = action == Action::RunAgain(worker);
        let staleness = model.staleness(action);
        let (runs, stepped) = model.runner.trace(step, self.trace.content, values, staleness)?;
        let fault = match action {
            Action::LoseAnswer(_) => Some(EventKind::AnswerLost),
            Action::Crash(_) => Some(EventKind::Crashed),
            Action::Acquire(_)
            | Action::Step(_)
            | Action::StaleStep(..)
            | Action::PauseInside(_)
            | Action::RunAgain(_) => None,
        };
        let is_committed = stepped.values.is_some();
        let mut has_written = false;
        let count = runs.len();
        for (place, run) in runs.into_iter().enumerate() {
            let query = &model.runner.plan.queries[run.query];
            let kind = EventKind::ran(query, &run.values, &run.effect.outcome);
            has_written |= matches!(kind, EventKind::Ran { writes: true, rows: 1.., .. });
            self.add(model, worker, kind, run.effect.content);
            let is_last = place + 1 == count;
            self.trace.executed.push(Executed {
                worker,
                run,
                is_retry,
                is_late: !is_retry && !stepped.grants && self.expired.contains(&worker),
                is_certain: true,
                is_committed,
                rejects: is_last && !is_committed,
                after_wait: None,
                fault: fault.clone().filter(|_| is_last),
            });
        }
        let ending = if is_committed {
            model.runner.plan.step_after(step).is_none().then_some(EventKind::Succeeded)
        } else {
            Some(EventKind::Rejected { rolls_back: has_written })
        };
        if let Some(kind) = fault.or(ending) {
            self.add(model, worker, kind, stepped.content);
        }
        Ok(stepped)
    }
}
