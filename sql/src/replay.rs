//! Tells a way through the model as events, statement by statement.

use crate::{
    contents::{Content, Halt, START},
    database::Table,
    model::{Action, WorkerState, Workers, content, next_grant},
    runner::{StatementRun, Stepped, ValuesId},
    value::Value,
};
use fencelab::explore::search::Model;

/// Something that a worker does, or that happens to it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Event {
    /// Its name.
    pub worker: String,
    /// What happens.
    pub kind: EventKind,
    /// All tables afterwards, if it changes any.
    pub tables: Option<Vec<Table>>,
}

/// What happens to a worker.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum EventKind {
    /// It gets the lock or, after `-- no lock`, just starts.
    Started {
        /// Its token, if there's a lock.
        token: Option<i64>,
        /// This is its second try, which nothing disturbs.
        is_again: bool,
    },
    /// Its lease expires while it's paused.
    Expired,
    /// It runs a statement.
    Ran {
        /// From 1.
        line: u32,
        /// Where it ends.
        last_line: u32,
        /// The statement, with its values filled in.
        text: String,
        /// It inserts, updates or deletes. Otherwise, it only reads.
        writes: bool,
        /// How many rows it has changed or found.
        rows: u64,
        /// The columns of the first row that it has returned.
        returned: Vec<(String, Value)>,
        /// SQLite's message, if it has violated a constraint.
        violated: Option<String>,
    },
    /// It stops, because that statement has found or changed no row.
    Rejected {
        /// That undoes what its transaction had changed.
        rolls_back: bool,
    },
    /// It has reached the end of the script.
    Succeeded,
    /// It never hears of that step, and will send it again.
    AnswerLost,
    /// It crashes.
    Crashed,
}

/// A statement that has run, with what it takes to find the cause.
pub(crate) struct Executed {
    pub(crate) worker: usize,
    pub(crate) run: StatementRun,
    pub(crate) is_retry: bool,
    /// Its worker's lease has expired.
    pub(crate) is_late: bool,
    /// Its step wasn't rolled back.
    pub(crate) is_committed: bool,
    /// It has rejected its worker.
    pub(crate) rejects: bool,
    /// The fault that follows it.
    pub(crate) fault: Option<EventKind>,
}

impl Executed {
    /// Whether it has changed the tables for good.
    pub(crate) fn is_change(&self) -> bool {
        self.is_committed && self.run.before != self.run.effect.content
    }
}

pub(crate) struct Replay {
    /// At the end.
    pub(crate) state: Vec<u32>,
    pub(crate) events: Vec<Event>,
    pub(crate) executed: Vec<Executed>,
    /// A worker has started while another one was running.
    pub(crate) has_overlap: bool,
    /// The workers whose leases have expired.
    expired: Vec<usize>,
    /// After the last event.
    content: Content,
}

impl Replay {
    pub(crate) fn of(model: &mut Workers, way: &[Action]) -> Result<Self, Halt> {
        let mut replay = Self {
            state: model.start(),
            events: Vec::new(),
            executed: Vec::new(),
            has_overlap: false,
            expired: Vec::new(),
            content: START,
        };
        for action in way {
            replay.note(model, *action)?;
            model.perform(&mut replay.state, *action)?;
        }
        Ok(replay)
    }

    /// Adds an event after which the tables have this content.
    fn add(&mut self, model: &Workers, worker: usize, kind: EventKind, content: Content) {
        let tables = (content != self.content).then(|| model.runner.contents.tables(content));
        self.content = content;
        let worker = model.runner.exercise.workers[worker].name.clone();
        self.events.push(Event { worker, kind, tables });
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
            Action::Step(worker) | Action::LoseAnswer(worker) | Action::Crash(worker) => {
                let own = WorkerState::of(&self.state, worker);
                self.step(model, action, own.step().unwrap_or(0), own.values)?;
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
            self.has_overlap = true;
            if model.runner.exercise.has_lock() && !self.expired.contains(&worker) {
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
        for step in 0..model.runner.plan.steps.len() {
            let stepped = self.step(model, Action::RunAgain(worker), step, values)?;
            let Some(after) = stepped.values else { break };
            if model.judge.is_forbidden(&mut model.runner, stepped.content)? {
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
        let (runs, stepped) = model.runner.trace(step, self.content, values)?;
        let fault = match action {
            Action::LoseAnswer(_) => Some(EventKind::AnswerLost),
            Action::Crash(_) => Some(EventKind::Crashed),
            Action::Acquire(_) | Action::Step(_) | Action::RunAgain(_) => None,
        };
        let is_committed = stepped.values.is_some();
        let mut has_written = false;
        let count = runs.len();
        for (place, run) in runs.into_iter().enumerate() {
            let kind = ran(model, &run);
            has_written |= matches!(kind, EventKind::Ran { writes: true, rows: 1.., .. });
            self.add(model, worker, kind, run.effect.content);
            let is_last = place + 1 == count;
            self.executed.push(Executed {
                worker,
                run,
                is_retry,
                is_late: !is_retry && self.expired.contains(&worker),
                is_committed,
                rejects: is_last && !is_committed,
                fault: fault.clone().filter(|_| is_last),
            });
        }
        let ending = if is_committed {
            (step + 1 == model.runner.plan.steps.len()).then_some(EventKind::Succeeded)
        } else {
            Some(EventKind::Rejected { rolls_back: has_written })
        };
        if let Some(kind) = fault.or(ending) {
            self.add(model, worker, kind, stepped.content);
        }
        Ok(stepped)
    }
}

fn ran(model: &Workers, run: &StatementRun) -> EventKind {
    let query = &model.runner.plan.queries[run.query];
    let rows = run.effect.outcome.clone().unwrap_or_default();
    EventKind::Ran {
        line: query.line(),
        last_line: query.statement.last_line(),
        text: query.statement.with_values(&run.values),
        writes: query.writes,
        rows: query.count(&rows),
        returned: rows.columns.into_iter().zip(rows.rows.into_iter().flatten()).collect(),
        violated: run.effect.outcome.clone().err(),
    }
}
