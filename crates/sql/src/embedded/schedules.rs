//! Every state that a script's first tries can reach, for a lesson's figure in which the reader picks who runs next.

use super::{
    check::run_serially,
    compile::compile,
    contents::Contents,
    database::Database,
    list::inspect,
    model::Workers,
    runner::{Runner, Staleness},
    state::{WorkerState, content, first_tries, stage, workers, workers_at},
};
use crate::{
    explain::example::wrong_cells,
    rule::{
        action::Action,
        clock::Clock,
        deadlines::LENGTHS,
        engine::Engine,
        judge::Judge,
        limit::Halt,
        rows::{Rows, Table},
        settings::Settings,
        trace::EventKind,
    },
    script::{file::Exercise, mistake::Mistake, value::NOW},
};
use fencelab::explore::search::Model;
use std::time::Duration;

/// A page carries all states of its figure.
pub const SCHEDULE_STATES_MAX: usize = 200;

/// The tables at one point of some schedule, and what can happen next.
#[derive(Clone, Debug)]
pub struct ScheduleState {
    /// What's committed.
    pub tables: Vec<Table>,
    /// The value of `:now`, if the script uses it. It starts at 0.
    pub now: Option<u64>,
    /// The places of the workers that have been rejected.
    pub rejected: Vec<usize>,
    /// Those of the workers, in their order, and then the expiry of a lease.
    pub transitions: Vec<Transition>,
    /// Only a state without transitions has one.
    pub end: Option<ScheduleEnd>,
}

/// One step of a worker, or the expiry of a lease.
#[derive(Clone, Debug)]
pub struct Transition {
    /// The worker's place in the file. `None` if only time passes.
    pub worker: Option<usize>,
    /// A step has several in a transaction.
    pub statements: Vec<ScheduledStatement>,
    /// Whether the last of them rejects the worker.
    pub rejects: bool,
    /// The place of the next state.
    pub to: usize,
}

/// A statement that has run.
#[derive(Clone, Debug)]
pub struct ScheduledStatement {
    /// Its first word, in capitals.
    pub verb: String,
    /// The statement with its values.
    pub text: String,
    /// Its condition, if it only stands for an `if` in the application.
    pub application_check: Option<String>,
    /// What it has changed or found.
    pub event: EventKind,
}

/// How a schedule has ended.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ScheduleEnd {
    /// As if the workers had taken turns.
    Right,
    /// A query below `-- never` finds a row.
    Forbidden,
    /// The result isn't one that taking turns can give.
    Wrong {
        /// What each query for the result returns.
        result: Vec<Rows>,
        /// The right result that comes closest.
        right: Vec<Rows>,
    },
}

/// Why a script can't be a figure.
#[derive(Debug)]
pub enum NoSchedules {
    /// SQLite can't run it.
    Mistake(Mistake),
    /// It has more than [`SCHEDULE_STATES_MAX`] states, or reaches a limit of the checker.
    TooLarge,
    /// This line, which no worker runs, uses `:now`. It would get the checker's date instead of 0.
    NowOutsideScript(u32),
}

impl From<Halt> for NoSchedules {
    fn from(halt: Halt) -> Self {
        match halt {
            Halt::Mistake(mistake) => Self::Mistake(mistake),
            Halt::Limit(..) => Self::TooLarge,
        }
    }
}

/// All states, with the start first. A lock service grants the lock in the order of the `-- worker` lines. `database` has
/// to be empty.
///
/// # Errors
/// If the script can't be a figure.
pub fn schedules(
    database: &mut dyn Database,
    exercise: &Exercise,
) -> Result<Vec<ScheduleState>, NoSchedules> {
    let mut outside = exercise.setup.iter().chain(&exercise.result).chain(&exercise.never);
    if let Some(statement) = outside.find(|statement| statement.uses_value(NOW)) {
        return Err(NoSchedules::NowOutsideScript(statement.line()));
    }

    let (schema, plan) = compile(database, exercise, None)?;
    let watch = inspect(exercise, &schema, &plan, true);
    let contents = Contents::new(database, &schema, Settings::default().runs_max())?;
    let mut runner = Runner::new(exercise, &plan, contents, watch);
    runner.clock = runner.clock.map(|clock| Clock { start: Clock::start_in(0), ..clock });
    let serials = run_serially(&mut runner, &[])?;
    let judge = Judge::new(&runner, serials);
    let mut model = Workers::new(runner, judge);

    let mut start = model.init_state();
    for worker in 0..exercise.workers.len() {
        model.act(&mut start, Action::Acquire(worker))?;
    }

    let mut graph = Graph { model, found: vec![start], wait: Duration::ZERO };
    let mut states = Vec::new();
    while let Some(state) = graph.found.get(states.len()).cloned() {
        if graph.found.len() > SCHEDULE_STATES_MAX {
            return Err(NoSchedules::TooLarge);
        }
        let wait = graph.wait;
        states.push(graph.describe(&state)?);
        // The judge needs all waits to be alike, so a longer one starts the graph anew.
        if graph.wait > wait {
            states.clear();
            graph.found.truncate(1);
        }
    }
    Ok(states)
}

struct Graph<'g> {
    model: Workers<'g>,
    /// The model's states, in the order in which they were reached.
    found: Vec<Vec<u32>>,
    /// The longest time that a lease has taken to expire so far.
    wait: Duration,
}

impl Graph<'_> {
    fn describe(&mut self, state: &[u32]) -> Result<ScheduleState, Halt> {
        let end = self.end(state)?;
        let mut transitions = Vec::new();
        if end.is_none() {
            for (worker, _) in workers(state) {
                transitions.extend(self.step(state, worker)?);
            }
            let rejected = transitions.iter().find(|transition| transition.rejects);
            if let Some(worker) = rejected.and_then(|transition| transition.worker) {
                transitions.extend(self.expiry(state, worker)?);
            }
        }

        let runner = &self.model.runner;
        let now = runner.clock.map(|_| runner.elapsed(content(state)).as_secs());
        let rejected = workers_at(state, stage::FAILED).collect();
        Ok(ScheduleState { tables: runner.tables(content(state)), now, rejected, transitions, end })
    }

    fn place_of(&mut self, state: Vec<u32>) -> usize {
        self.found.iter().position(|known| *known == state).unwrap_or_else(|| {
            self.found.push(state);
            self.found.len() - 1
        })
    }

    fn step(&mut self, state: &[u32], worker: usize) -> Result<Option<Transition>, Halt> {
        let own = WorkerState::of(state, worker);
        let Some(step) = own.step() else { return Ok(None) };
        let (runs, stepped) =
            self.model.runner.trace(step, content(state), own.values, Staleness::default())?;
        let statements = runs.iter().map(|run| {
            let query = &self.model.runner.plan.queries[run.query];
            ScheduledStatement {
                verb: query.statement.written[0].text.to_uppercase(),
                text: query.statement.with_values(&run.values),
                application_check: query.statement.application_check(&run.values),
                event: EventKind::ran(query, &run.values, &run.effect.outcome),
            }
        });
        let statements = statements.collect();

        let mut next = state.to_vec();
        self.model.perform(&mut next, Action::Step(worker).at_once())?;
        let rejects = stepped.values.is_none();
        Ok(Some(Transition { worker: Some(worker), statements, rejects, to: self.place_of(next) }))
    }

    /// Lets time pass, if this worker's next step then no longer rejects it.
    fn expiry(&mut self, state: &[u32], worker: usize) -> Result<Option<Transition>, Halt> {
        let own = WorkerState::of(state, worker);
        let Some((step, clock)) = own.step().zip(self.model.runner.clock) else { return Ok(None) };
        let mut waits =
            LENGTHS.map(|seconds| Duration::from_secs(seconds).min(clock.longest_pause)).to_vec();
        waits.retain(|wait| *wait >= self.wait);
        for wait in waits {
            let mut next = state.to_vec();
            self.model.pass_time(&mut next, Action::Step(worker).after(wait))?;
            let stepped =
                self.model.runner.step(step, content(&next), own.values, Staleness::default())?;
            if stepped.values.is_some() {
                self.wait = wait;
                self.model.set_clock(Clock { long_pause: wait, ..clock });
                let to = self.place_of(next);
                return Ok(Some(Transition {
                    worker: None,
                    statements: Vec::new(),
                    rejects: false,
                    to,
                }));
            }
        }
        Ok(None)
    }

    fn end(&mut self, state: &[u32]) -> Result<Option<ScheduleEnd>, Halt> {
        let job_ends = self.model.job_ends(state);
        let tries = first_tries(state, job_ends);
        let is_overwritten = job_ends.is_overwritten;
        let Workers { runner, judge, .. } = &mut self.model;
        if is_overwritten || runner.is_forbidden(content(state))? {
            return Ok(Some(ScheduleEnd::Forbidden));
        }
        if workers(state).any(|(_, own)| !own.has_ended_first_try()) {
            return Ok(None);
        }
        if judge.is_right_before_retries(runner, content(state), &tries)? {
            return Ok(Some(ScheduleEnd::Right));
        }

        let result = runner.result(content(state))?.to_vec();
        let mut allowed = Vec::new();
        for serial in judge.allowed(runner, tries)?.iter() {
            allowed.push(runner.result(serial.content)?.to_vec());
        }
        let right =
            allowed.into_iter().min_by_key(|right| wrong_cells(&result, right)).unwrap_or_default();
        Ok(Some(ScheduleEnd::Wrong { result, right }))
    }
}
