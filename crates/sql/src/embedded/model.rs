//! What can happen next among a script's workers. The explorer's search tries it all.

mod job_ends;

use super::{
    runner::{Runner, Staleness, ValuesId},
    state::{
        self, CONTENT, FAULTS, GRANTS, JOB_ENDS, WorkerState, first_tries, next_grant, put_timing,
        running, stage, succeeded, timing, workers, workers_at,
    },
};
use crate::rule::{
    action::{Action, Move},
    clock::Clock,
    engine::{Engine, Found},
    job_end::JobEnds,
    judge::{FirstTry, Judge, Rule},
    limit::Halt,
    rows::is_same,
    shortest::shorten_waits,
};
use fencelab::explore::search::{EnumSet, Member, Model};
use std::time::Duration;

/// The one property of this model: a move violates the rule.
#[derive(Clone, Copy)]
pub(crate) struct Wrong;

impl Member for Wrong {
    fn all() -> impl Iterator<Item = Self> {
        [Self].into_iter()
    }

    fn index(self) -> u32 {
        0
    }
}

/// What may happen besides steps.
#[derive(Clone, Copy, PartialEq, Eq, Default)]
pub(crate) struct Trouble {
    /// A worker can start while another one is running.
    pub(crate) overlaps: bool,
    /// How often a long time may pass on our clock, before the retries.
    pub(crate) long_pauses: u8,
    /// It may also pass while a worker is running.
    pub(crate) pauses_running: bool,
    pub(crate) faults: u8,
    pub(crate) crashes: bool,
    pub(crate) lost_answers: bool,
}

/// A way to a violation of the rule.
pub(crate) struct Violation {
    pub(crate) way: Vec<Move>,
    pub(crate) rule: Rule,
}

/// How a way ends, apart from times.
#[derive(PartialEq)]
struct Ending {
    violated: Option<Rule>,
    result: Found,
    first_tries: Vec<FirstTry>,
    succeeded: Vec<usize>,
}

/// The workers of one script.
pub(crate) struct Workers<'w> {
    pub(crate) runner: Runner<'w>,
    pub(crate) judge: Judge,
    pub(crate) trouble: Trouble,
    /// Once there is one, nothing more happens.
    pub(crate) halt: Option<Halt>,
    /// What the last move has violated.
    pub(crate) violated: Option<Rule>,
    /// The most workers that have got to the end in one order, reapers aside.
    pub(crate) most_successes: usize,
    /// The length of the last long pause. It needs no place in a state: in a search, all are alike.
    last_wait: Duration,
    /// Each value that some state has had. The first one is empty.
    job_ends: Vec<JobEnds>,
}

impl<'w> Workers<'w> {
    pub(crate) fn new(runner: Runner<'w>, judge: Judge) -> Self {
        Self {
            last_wait: runner.clock().map_or(Duration::ZERO, |clock| clock.long_pause),
            runner,
            judge,
            trouble: Trouble::default(),
            halt: None,
            violated: None,
            most_successes: 0,
            job_ends: vec![JobEnds::default()],
        }
    }

    /// From now on, time passes as this clock says.
    pub(crate) fn set_clock(&mut self, clock: Clock) {
        self.runner.clock = Some(clock);
        self.last_wait = clock.long_pause;
        self.judge.reset(&self.runner, self.judge.serials.clone());
    }

    pub(crate) fn perform(&mut self, state: &mut [u32], next: Move) -> Result<(), Halt> {
        self.pass_time(state, next)?;
        self.act(state, next.action)
    }

    /// The first half of a move.
    pub(crate) fn pass_time(&mut self, state: &mut [u32], next: Move) -> Result<(), Halt> {
        if self.runner.clock().is_none() {
            return Ok(());
        }
        if workers(state).all(|(_, own)| own.stage == stage::WAITING) {
            state[CONTENT] = self.runner.first_content()?;
        }
        let mut timing = timing(state);
        timing.note(next, running(state));
        put_timing(state, timing);
        if let Some(wait) = next.wait {
            if !matches!(next.action, Action::RunAgain(_)) {
                self.last_wait = wait;
            }
            state[CONTENT] = self.runner.later(state[CONTENT], wait)?;
        }
        Ok(())
    }

    /// The second half.
    pub(crate) fn act(&mut self, state: &mut [u32], action: Action) -> Result<(), Halt> {
        match action {
            Action::Acquire(worker) => {
                let values = self.start_try(state, worker)?;
                let grant = if self.runner.exercise.has_lock_service() { state[GRANTS] } else { 0 };
                let first_step = self.runner.plan.steps_of[worker].clone().next();
                WorkerState { grant, ..WorkerState::default() }
                    .before(first_step, values)
                    .put(state, worker);
            }
            Action::RunAgain(worker) => self.run_again(state, worker)?,
            Action::Step(_)
            | Action::StaleStep(..)
            | Action::PauseInside(_)
            | Action::LoseAnswer(_)
            | Action::Crash(_) => {
                self.step(state, action)?;
            }
        }
        let succeeded = workers(state).filter(|(_, own)| own.has_succeeded());
        let successes = succeeded.filter(|(worker, _)| !self.judge.only_cleans_up(*worker)).count();
        self.most_successes = self.most_successes.max(successes);
        Ok(())
    }

    pub(crate) fn staleness(&self, action: Action) -> Staleness {
        match action {
            Action::StaleStep(_, statements) => Staleness { statements, age: self.last_wait },
            _ => Staleness::default(),
        }
    }

    fn step(&mut self, state: &mut [u32], action: Action) -> Result<(), Halt> {
        let mut own = WorkerState::of(state, action.worker());
        let step = own.step().unwrap_or(0);
        let stepped = self.runner.step(step, state[CONTENT], own.values, self.staleness(action))?;
        self.commit(state, action.worker(), stepped);
        state[FAULTS] += u32::from(action.is_fault());
        if self.runner.clock().is_some() {
            let reads_clock =
                self.runner.plan.queries_of(step).iter().any(|query| query.reads_clock);
            own.span = Some(timing(state).span_after(own.span, action, reads_clock));
        }
        if stepped.grants {
            state[GRANTS] += 1;
            own.grant = state[GRANTS];
        }
        let after = match (action, stepped.values) {
            (Action::LoseAnswer(_), _) => own,
            (Action::Crash(_), _) | (_, None) => {
                WorkerState { stage: stage::FAILED, values: 0, ..own }
            }
            (_, Some(values)) => own.before(self.runner.plan.step_after(step), values),
        };
        after.put(state, action.worker());
        Ok(())
    }

    /// Returns the values that the worker starts with.
    fn start_try(&mut self, state: &mut [u32], worker: usize) -> Result<ValuesId, Halt> {
        let values = self.runner.first_values(worker, next_grant(state))?;
        state[GRANTS] += u32::from(self.runner.exercise.has_lock_service());
        Ok(values)
    }

    /// It stops at a forbidden content, so that this is what gets judged.
    fn run_again(&mut self, state: &mut [u32], worker: usize) -> Result<(), Halt> {
        let mut values = self.start_try(state, worker)?;
        let mut has_succeeded = false;
        for step in self.runner.plan.steps_of[worker].clone() {
            let stepped = self.runner.step(step, state[CONTENT], values, Staleness::default())?;
            let Some(after) = stepped.values else { break };
            values = after;
            has_succeeded = self.runner.plan.step_after(step).is_none();
            self.commit(state, worker, stepped);
            if self.runner.is_forbidden(stepped.content)? {
                break;
            }
        }
        let stage = if has_succeeded { stage::SUCCEEDED_AGAIN } else { stage::FAILED_AGAIN };
        WorkerState { stage, ..WorkerState::default() }.put(state, worker);
        Ok(())
    }

    /// The point of the rule that the state after this action violates.
    fn judge(&mut self, state: &[u32], action: Action) -> Result<Option<Rule>, Halt> {
        let Self { runner, judge, job_ends, .. } = self;
        let job_ends = &job_ends[state[JOB_ENDS] as usize];
        let content = state[CONTENT];
        if runner.is_forbidden(content)? {
            return Ok(Some(Rule::Never));
        }
        if job_ends.is_overwritten {
            return Ok(Some(Rule::EndedJob));
        }
        let have_all_ended = workers(state).all(|(_, own)| own.has_ended_first_try());
        let is_retry = matches!(action, Action::RunAgain(_));
        if !is_retry
            && (have_all_ended || runner.exercise.is_judged_at_every_step)
            && !judge.is_right_before_retries(runner, content, &first_tries(state, job_ends))?
        {
            return Ok(Some(Rule::FirstTries));
        }
        let is_finished = have_all_ended && workers_at(state, stage::FAILED).next().is_none();
        if !is_finished || timing(state).retries_at_once {
            return Ok(None);
        }
        let tries = first_tries(state, job_ends);
        let is_right = if job_ends.is_empty() {
            judge.is_right_after_retries(runner, content, &tries, &succeeded(state))?
        } else {
            judge.is_right_after_job_end(runner, content, &tries)?
        };
        Ok((!is_right).then_some(Rule::Retries))
    }

    /// A way in which nobody is disturbed, and whose last worker doesn't do what it does in the
    /// exercise. The search alone would pass a script that lets only the first worker write: that
    /// looks as if it had come last.
    pub(crate) fn wrong_in_turn(&mut self) -> Result<Option<Violation>, Halt> {
        let mut serials = self.judge.serials.clone();
        serials.retain(|serial| serial.waits == 0 && serial.delay.is_zero());
        for right in serials {
            let mut state = self.init_state();
            let mut way = Vec::new();
            for (turn, &worker) in right.order.iter().enumerate() {
                let before = self.runner.result(state[CONTENT])?;
                let mut next = Some(Action::Acquire(worker));
                while let Some(action) = next {
                    self.perform(&mut state, action.at_once())?;
                    way.push(action.at_once());
                    next = WorkerState::of(&state, worker).step().map(|_| Action::Step(worker));
                }
                let after = self.runner.result(state[CONTENT])?;
                let should_succeed = right.succeeded.contains(&worker);
                // A worker whose work was done already may be rejected.
                let is_told_right = WorkerState::of(&state, worker).has_succeeded()
                    == should_succeed
                    || should_succeed && is_same(&before, &after);
                if !is_told_right || !is_same(&after, &right.results[turn]) {
                    return Ok(Some(Violation { way, rule: Rule::InTurn }));
                }
            }
        }
        Ok(None)
    }

    /// Makes each wait of a way that goes wrong as short as it can be.
    pub(crate) fn shorten_waits(&mut self, way: &mut [Move]) -> Result<(), Halt> {
        if way.iter().all(|next| next.wait.is_none()) {
            return Ok(());
        }
        let ending = self.ending(way)?;
        shorten_waits(way, &mut |shorter| Ok(self.ending(shorter)? == ending))
    }

    /// `None` if a worker has ended before its moves have.
    fn ending(&mut self, way: &[Move]) -> Result<Option<Ending>, Halt> {
        let mut state = self.init_state();
        for next in way {
            let own = WorkerState::of(&state, next.action.worker());
            let starts = matches!(next.action, Action::Acquire(_) | Action::RunAgain(_));
            if starts == own.step().is_some() {
                return Ok(None);
            }
            self.perform(&mut state, *next)?;
        }
        let Some(last) = way.last() else { return Ok(None) };
        Ok(Some(Ending {
            violated: self.judge(&state, last.action)?,
            result: self.runner.result(state[CONTENT])?,
            first_tries: first_tries(&state, self.job_ends(&state)),
            succeeded: succeeded(&state),
        }))
    }

    fn add_retries(&self, state: &[u32], moves: &mut Vec<Move>) {
        let failed = workers_at(state, stage::FAILED).collect();
        let ran_once = workers_at(state, stage::SUCCEEDED).chain(workers_at(state, stage::FAILED));
        let retries = self.judge.next_retries(failed, &ran_once.collect::<Vec<_>>());
        for worker in retries {
            moves.extend(timing(state).retries(worker, &self.runner));
        }
    }

    /// Adds the moves in which time matters, beside those that are there. A long pause after which
    /// nobody reads the clock changes nothing, so time passes only right before a reading.
    fn add_timed_moves(&self, state: &[u32], moves: &mut Vec<Move>) {
        let Some(clock) = self.runner.clock() else { return };
        let timing = timing(state);
        let may_wait = timing.allows_long_pause(self.runner.exercise, self.trouble.long_pauses);
        let is_between_turns = running(state).next().is_none();
        for place in 0..moves.len() {
            let action = moves[place].action;
            let step = WorkerState::of(state, action.worker()).step();
            let queries = step.map_or(&[][..], |step| self.runner.plan.queries_of(step));
            let readings = queries.iter().filter(|query| query.uses_now).count();
            let is_read_next = match action {
                Action::Acquire(_) => is_between_turns && !self.trouble.pauses_running,
                Action::RunAgain(_) => false,
                _ => self.trouble.pauses_running && (readings > 0 || clock.judges),
            };
            if may_wait && is_read_next {
                moves.push(action.after(clock.long_pause));
            }
            let Action::Step(worker) = action else { continue };
            for statements in 1..=readings {
                let stale = Action::StaleStep(worker, statements);
                if timing.is_paused(worker) {
                    moves.push(stale.at_once());
                }
                // That's a long pause within its transaction.
                if may_wait && is_read_next && statements < readings {
                    moves.push(stale.after(clock.long_pause));
                }
            }
        }
    }
}

impl Model for Workers<'_> {
    type Action = Move;
    type Property = Wrong;

    fn init_state(&self) -> Vec<u32> {
        state::start(self.runner.exercise.workers.len())
    }

    fn actions(&self, state: &[u32], moves: &mut Vec<Move>) {
        if self.halt.is_some() {
            return;
        }
        moves.extend(running(state).map(Action::Step).map(Action::at_once));
        if moves.is_empty() || self.trouble.overlaps {
            moves.extend(
                workers_at(state, stage::WAITING).map(Action::Acquire).map(Action::at_once),
            );
        }
        if moves.is_empty() {
            self.add_retries(state, moves);
        }
        if state[FAULTS] < self.trouble.faults.into() {
            for worker in running(state) {
                moves.extend(
                    self.trouble.lost_answers.then_some(Action::LoseAnswer(worker).at_once()),
                );
                moves.extend(self.trouble.crashes.then_some(Action::Crash(worker).at_once()));
            }
        }
        self.add_timed_moves(state, moves);
    }

    /// A state is judged by the move that reaches it, since that takes a query.
    fn next_state(&mut self, state: &mut [u32], next: Move) -> Option<EnumSet<Wrong>> {
        match self.perform(state, next).and_then(|()| self.judge(state, next.action)) {
            Ok(violated) => {
                self.violated = violated;
                Some(if violated.is_some() { Wrong.into() } else { EnumSet::EMPTY })
            }
            Err(halt) => {
                self.halt.get_or_insert(halt);
                None
            }
        }
    }

    fn is_fault(&self, next: Move) -> bool {
        next.action.is_fault()
    }

    /// The contents have a limit of their own.
    fn bytes(&self) -> usize {
        0
    }
}
