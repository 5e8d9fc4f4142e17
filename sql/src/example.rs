//! An order that goes wrong, statement by statement.

use crate::{
    contents::{Content, Halt, START},
    database::{Rows, Table},
    model::{Action, WorkerState, Workers, content, is_same, next_token},
    serial::{Serial, with_token},
    value::{Value, Values},
};
use fencelab::explore::search::Model;

/// An order that doesn't end as if the lock had held.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Example {
    /// After the setup and the migration.
    pub tables: Vec<Table>,
    /// In order.
    pub events: Vec<Event>,
    /// What each query for the result returns at the end.
    pub result: Vec<Rows>,
    /// What it returns if the exercise's script is run in `right_order`.
    pub right: Vec<Rows>,
    /// The workers' names, in the order that comes closest.
    pub right_order: Vec<String>,
    /// An order in which the result would be right, if the lock had been granted in it.
    pub other_order: Option<Vec<String>>,
    /// What to tell first.
    pub cause: Cause,
}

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
    /// It gets the lock.
    Granted {
        /// Its token.
        token: u32,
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

/// Why an order goes wrong. Each has a worker's name and a line.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Cause {
    /// It sends that line again.
    LostAnswer(String, u32),
    /// It crashes after that line, and runs again.
    Crash(String, u32),
    /// That line changes rows after its lease has expired.
    LateWrite(String, u32),
    /// It's rejected on that line even when nothing disturbs it, although the exercise's script lets it succeed.
    AlwaysRejected(String, u32),
    /// The result could be right, but this worker shouldn't have succeeded.
    WrongSuccess(String),
    /// A lease expires, and none of the above happens.
    Pause,
    /// Nobody is even paused.
    Script,
}

/// Replays a way to a wrong end. If nobody is disturbed in it, `in_turn` is the order that it should have ended like.
pub(crate) fn example(
    model: &mut Workers,
    way: &[Action],
    in_turn: Option<&Serial>,
) -> Result<Example, Halt> {
    let mut replay = Replay {
        state: model.start(),
        model,
        events: Vec::new(),
        holder: None,
        content: START,
        changes_result: Vec::new(),
    };
    for action in way {
        replay.note(*action)?;
        replay.model.perform(&mut replay.state, *action)?;
    }
    let Replay { model, state, events, changes_result, .. } = replay;
    let result = model.result(content(&state))?.to_vec();
    let names = |workers: &[usize]| -> Vec<_> {
        workers.iter().map(|worker| model.workers[*worker].name.clone()).collect()
    };
    let granted = last_grants(&events);
    let distance = |serial: &&Serial| {
        (
            !Workers::keeps_grants(&state, serial),
            !is_same(&serial.result, &result),
            names(&serial.order) != granted,
        )
    };
    let closest =
        in_turn.or(model.serials.iter().min_by_key(distance)).unwrap_or(&model.serials[0]);
    let wrong_success = names(&model.unexplained_successes(&state, closest)).into_iter().next();
    let cause = match wrong_success.filter(|_| is_same(&closest.result, &result)) {
        Some(worker) => Cause::WrongSuccess(worker),
        None => cause(&events, &changes_result, &names(&closest.succeeded), in_turn.is_some()),
    };
    let fits = |serial: &&Serial| {
        is_same(&serial.result, &result) && model.unexplained_successes(&state, serial).is_empty()
    };
    let other_order = model
        .serials
        .iter()
        .find(fits)
        .filter(|_| in_turn.is_none())
        .map(|serial| names(&serial.order));
    Ok(Example {
        tables: model.contents.rows(START),
        other_order,
        events,
        result,
        right: closest.result.clone(),
        right_order: names(&closest.order),
        cause,
    })
}

/// The workers in the order of their last grants.
fn last_grants(events: &[Event]) -> Vec<String> {
    let mut workers = Vec::new();
    for event in events.iter().filter(|event| matches!(event.kind, EventKind::Granted { .. })) {
        workers.retain(|worker| *worker != event.worker);
        workers.push(event.worker.clone());
    }
    workers
}

/// A fault says most, and then a late write: if possible, one that changes the result. `should_succeed` are the workers that the
/// exercise's script lets succeed.
fn cause(
    events: &[Event],
    changes_result: &[bool],
    should_succeed: &[String],
    is_in_turn: bool,
) -> Cause {
    let mut late_write = None;
    let mut harmful_write = None;
    let mut always_rejected = None;
    let mut expired = Vec::new();
    let mut is_second_try = false;
    let mut last_line = 0;
    for (Event { worker, kind, .. }, changes_result) in events.iter().zip(changes_result) {
        match *kind {
            EventKind::AnswerLost => return Cause::LostAnswer(worker.clone(), last_line),
            EventKind::Crashed => return Cause::Crash(worker.clone(), last_line),
            EventKind::Granted { is_again, .. } => is_second_try = is_again,
            EventKind::Expired => expired.push(worker),
            EventKind::Ran { line, writes, rows, .. } => {
                last_line = line;
                if writes && rows > 0 && !is_second_try && expired.contains(&worker) {
                    let write = if *changes_result { &mut harmful_write } else { &mut late_write };
                    *write = Some(Cause::LateWrite(worker.clone(), line));
                }
            }
            EventKind::Rejected { .. }
                if (is_in_turn || is_second_try) && should_succeed.contains(worker) =>
            {
                always_rejected.get_or_insert(Cause::AlwaysRejected(worker.clone(), last_line));
            }
            EventKind::Rejected { .. } | EventKind::Succeeded => {}
        }
    }
    harmful_write.or(late_write).or(always_rejected).unwrap_or(if expired.is_empty() {
        Cause::Script
    } else {
        Cause::Pause
    })
}

struct Replay<'r, 'w> {
    model: &'r mut Workers<'w>,
    state: Vec<u32>,
    events: Vec<Event>,
    /// The worker that was granted the lock last.
    holder: Option<usize>,
    /// After the last event.
    content: Content,
    /// For each event.
    changes_result: Vec<bool>,
}

impl Replay<'_, '_> {
    fn add(&mut self, worker: usize, kind: EventKind) {
        self.changes_result.push(false);
        let worker = self.model.workers[worker].name.clone();
        self.events.push(Event { worker, kind, tables: None });
    }

    /// Adds an event after which the tables have this content.
    fn add_change(&mut self, worker: usize, kind: EventKind, content: Content) -> Result<(), Halt> {
        let before = self.model.result(self.content)?.to_vec();
        self.changes_result.push(!is_same(&before, self.model.result(content)?));
        let tables = (content != self.content).then(|| self.model.contents.rows(content));
        self.content = content;
        self.events.push(Event { worker: self.model.workers[worker].name.clone(), kind, tables });
        Ok(())
    }

    /// Adds the events of an action that is about to be performed.
    fn note(&mut self, action: Action) -> Result<(), Halt> {
        let token = next_token(&self.state);
        let steps = self.model.plan.steps.len();
        match action {
            Action::Acquire(worker) => {
                let running = self
                    .holder
                    .replace(worker)
                    .filter(|holder| WorkerState::of(&self.state, *holder).step().is_some());
                if let Some(holder) = running {
                    self.add(holder, EventKind::Expired);
                }
                self.add(worker, EventKind::Granted { token, is_again: false });
            }
            Action::RunAgain(worker) => {
                self.add(worker, EventKind::Granted { token, is_again: true });
                let mut next =
                    Some((content(&self.state), with_token(&self.model.workers[worker], token)));
                for step in 0..steps {
                    let Some((content, values)) = next else { break };
                    next = self.step(worker, step, content, &values, None)?;
                }
            }
            Action::Step(worker) | Action::LoseAnswer(worker) | Action::Crash(worker) => {
                let own = WorkerState::of(&self.state, worker);
                let fault = match action {
                    Action::LoseAnswer(_) => Some(EventKind::AnswerLost),
                    Action::Crash(_) => Some(EventKind::Crashed),
                    _ => None,
                };
                let values = self.model.values(own).clone();
                self.step(worker, own.step().unwrap_or(0), content(&self.state), &values, fault)?;
            }
        }
        Ok(())
    }

    /// Adds the statements of a step, and how it ends. Returns the content and the values afterwards, unless it was rejected.
    fn step(
        &mut self,
        worker: usize,
        step: usize,
        content: Content,
        values: &Values,
        fault: Option<EventKind>,
    ) -> Result<Option<(Content, Values)>, Halt> {
        let Workers { contents, plan, .. } = &mut *self.model;
        let stepped = contents.step(plan, step, content, values)?;
        let mut kinds = Vec::new();
        let mut afterwards = Vec::new();
        let mut seen = content;
        for (query, (values, outcome)) in plan.steps[step].iter().zip(&stepped.ran) {
            let rows = outcome.clone().unwrap_or_default();
            if query.writes {
                seen = contents.after(query, seen, values)?;
            }
            afterwards.push(seen);
            kinds.push(EventKind::Ran {
                line: query.statement.line(),
                last_line: query.statement.last_line(),
                text: query.statement.with_values(values),
                writes: query.writes,
                rows: query.count(&rows),
                returned: rows
                    .columns
                    .into_iter()
                    .zip(rows.rows.into_iter().next().unwrap_or_default())
                    .collect(),
                violated: outcome.clone().err(),
            });
        }
        let rolls_back =
            kinds.iter().any(|kind| matches!(kind, EventKind::Ran { writes: true, rows: 1.., .. }));
        let ending = match stepped.values {
            None => Some(EventKind::Rejected { rolls_back }),
            Some(_) => (step + 1 == plan.steps.len()).then_some(EventKind::Succeeded),
        };
        for (kind, content) in kinds.into_iter().zip(afterwards) {
            self.add_change(worker, kind, content)?;
        }
        if let Some(kind) = fault.or(ending) {
            self.add_change(worker, kind, stepped.content)?;
        }
        Ok(stepped.values.clone().map(|values| (stepped.content, values)))
    }
}
