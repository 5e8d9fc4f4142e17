//! What can happen next among a script's workers. The explorer's search tries it all.

use crate::{
    contents::{Content, Contents, Halt, START},
    database::Rows,
    file::Worker,
    plan::Plan,
    serial::{FIRST_TOKEN, ResultQueries, Serial, run_alone, with_token},
    value::Values,
};
use fencelab::explore::search::{Marks, Model};
use std::collections::BTreeMap;

/// The mark of an end that no serial order explains.
pub(crate) const WRONG: Marks = 1;

/// Workers are given by their index.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Action {
    /// It gets the lock. If another worker is still running, that one's lease has expired.
    Acquire(usize),
    Step(usize),
    /// The step has its effect, and the worker will send it again.
    LoseAnswer(usize),
    /// The step has its effect, and the worker ends without having succeeded.
    Crash(usize),
    /// When all are done, a worker that hasn't succeeded runs the whole script with a new token.
    RunAgain(usize),
}

/// What may happen besides steps.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct Trouble {
    /// A lease can expire while its worker is running.
    pub(crate) long_pauses: bool,
    pub(crate) faults: u8,
    pub(crate) crashes: bool,
    pub(crate) lost_answers: bool,
}

/// How far a worker is. In a state, that's a word: a step's number comes after these.
mod stage {
    pub(super) const WAITING: u32 = 0;
    pub(super) const SUCCEEDED: u32 = 1;
    /// It was rejected or has crashed, and will run again.
    pub(super) const FAILED: u32 = 2;
    pub(super) const SUCCEEDED_AGAIN: u32 = 3;
    pub(super) const FAILED_AGAIN: u32 = 4;
    pub(super) const FIRST_STEP: u32 = 5;
}

/// The words of a state. Each worker has three: its stage, its token, and the number of its values.
const CONTENT: usize = 0;
const FAULTS: usize = 1;
const NEXT_TOKEN: usize = 2;
const WORKERS: usize = 3;

/// A worker's words.
#[derive(Clone, Copy, Default)]
pub(crate) struct WorkerState {
    stage: u32,
    /// While it runs, and once it has succeeded at its first try.
    token: u32,
    values: u32,
}

impl WorkerState {
    pub(crate) fn of(state: &[u32], worker: usize) -> Self {
        let words = &state[WORKERS + 3 * worker..];
        Self { stage: words[0], token: words[1], values: words[2] }
    }

    fn put(self, state: &mut [u32], worker: usize) {
        state[WORKERS + 3 * worker..][..3].copy_from_slice(&[self.stage, self.token, self.values]);
    }

    /// The step that it runs next, if it's running.
    pub(crate) fn step(self) -> Option<usize> {
        self.stage.checked_sub(stage::FIRST_STEP).map(|step| step as usize)
    }

    pub(crate) fn has_succeeded(self) -> bool {
        [stage::SUCCEEDED, stage::SUCCEEDED_AGAIN].contains(&self.stage)
    }
}

pub(crate) fn content(state: &[u32]) -> Content {
    state[CONTENT]
}

pub(crate) fn next_token(state: &[u32]) -> u32 {
    state[NEXT_TOKEN]
}

/// The workers of one script, and what's right for them.
pub(crate) struct Workers<'w> {
    pub(crate) contents: Contents<'w>,
    pub(crate) plan: Plan<'w>,
    pub(crate) workers: &'w [Worker],
    pub(crate) serials: &'w [Serial],
    queries: &'w ResultQueries<'w>,
    pub(crate) trouble: Trouble,
    /// Once there is one, nothing more happens.
    pub(crate) halt: Option<Halt>,
    /// The most workers that have got to the end in one order.
    pub(crate) most_successes: usize,
    values: Vec<Values>,
    numbers: BTreeMap<Values, u32>,
    results: BTreeMap<Content, Vec<Rows>>,
}

impl<'w> Workers<'w> {
    pub(crate) fn new(
        contents: Contents<'w>,
        plan: Plan<'w>,
        workers: &'w [Worker],
        serials: &'w [Serial],
        queries: &'w ResultQueries<'w>,
    ) -> Self {
        Self {
            contents,
            plan,
            workers,
            serials,
            queries,
            trouble: Trouble { long_pauses: false, faults: 0, crashes: false, lost_answers: false },
            halt: None,
            most_successes: 0,
            values: Vec::new(),
            numbers: BTreeMap::new(),
            results: BTreeMap::new(),
        }
    }

    pub(crate) fn values(&self, worker: WorkerState) -> &Values {
        &self.values[worker.values as usize]
    }

    fn states<'s>(
        &self,
        state: &'s [u32],
    ) -> impl Iterator<Item = (usize, WorkerState)> + Clone + use<'s> {
        (0..self.workers.len()).map(|worker| (worker, WorkerState::of(state, worker)))
    }

    /// A worker before this step, or one that has succeeded if there's none. It forgets the values that it no longer needs.
    fn before_step(&mut self, step: usize, token: u32, mut values: Values) -> WorkerState {
        if step == self.plan.steps.len() {
            return WorkerState { stage: stage::SUCCEEDED, token, values: 0 };
        }
        let needed = self.plan.values_from(step);
        values.retain(|name, _| needed.contains(&**name));
        let number = *self.numbers.entry(values).or_insert_with_key(|values| {
            self.values.push(values.clone());
            u32::try_from(self.values.len() - 1).unwrap_or(u32::MAX)
        });
        WorkerState {
            stage: stage::FIRST_STEP + u32::try_from(step).unwrap_or(0),
            token,
            values: number,
        }
    }

    pub(crate) fn perform(&mut self, state: &mut [u32], action: Action) -> Result<(), Halt> {
        let (Action::Acquire(worker)
        | Action::Step(worker)
        | Action::LoseAnswer(worker)
        | Action::Crash(worker)
        | Action::RunAgain(worker)) = action;
        let own = WorkerState::of(state, worker);
        let after = match own.step() {
            Some(step) => {
                let values = &self.values[own.values as usize];
                let stepped = self.contents.step(&self.plan, step, state[CONTENT], values)?;
                state[CONTENT] = stepped.content;
                state[FAULTS] += u32::from(self.is_fault(action));
                match (action, &stepped.values) {
                    (Action::LoseAnswer(_), _) => own,
                    (Action::Step(_), Some(values)) => {
                        self.before_step(step + 1, own.token, values.clone())
                    }
                    _ => WorkerState { stage: stage::FAILED, ..WorkerState::default() },
                }
            }
            None => {
                let token = state[NEXT_TOKEN];
                state[NEXT_TOKEN] += 1;
                let values = with_token(&self.workers[worker], token);
                if action == Action::RunAgain(worker) {
                    self.run_again(state, values)?
                } else {
                    self.before_step(0, token, values)
                }
            }
        };
        after.put(state, worker);
        let successes = self.states(state).filter(|(_, own)| own.has_succeeded()).count();
        self.most_successes = self.most_successes.max(successes);
        Ok(())
    }

    fn run_again(&mut self, state: &mut [u32], values: Values) -> Result<WorkerState, Halt> {
        let (content, has_succeeded) =
            run_alone(&mut self.contents, &self.plan, state[CONTENT], values)?;
        state[CONTENT] = content;
        let stage = if has_succeeded { stage::SUCCEEDED_AGAIN } else { stage::FAILED_AGAIN };
        Ok(WorkerState { stage, ..WorkerState::default() })
    }

    pub(crate) fn result(&mut self, content: Content) -> Result<&[Rows], Halt> {
        if !self.results.contains_key(&content) {
            let result =
                self.queries.run(&mut self.contents, content).map_err(Halt::in_exercise)?;
            self.results.insert(content, result);
        }
        Ok(&self.results[&content])
    }

    /// Whether those that succeeded at their first try stand in this order as their grants do.
    pub(crate) fn keeps_grants(state: &[u32], serial: &Serial) -> bool {
        let workers = serial.order.iter().map(|worker| WorkerState::of(state, *worker));
        workers
            .filter(|worker| worker.stage == stage::SUCCEEDED)
            .is_sorted_by_key(|worker| worker.token)
    }

    /// The workers that have succeeded, and wouldn't in this order.
    pub(crate) fn unexplained_successes(&self, state: &[u32], serial: &Serial) -> Vec<usize> {
        let succeeded =
            self.states(state).filter(|(_, own)| own.has_succeeded()).map(|(worker, _)| worker);
        succeeded.filter(|worker| !serial.succeeded.contains(worker)).collect()
    }

    /// A way in which nobody is disturbed, and whose first tries don't end as the exercise's script does in that order. The
    /// search alone would pass a script that lets only the first worker write: that looks as if it had come last.
    pub(crate) fn wrong_in_turn(&mut self) -> Result<Option<(Vec<Action>, &'w Serial)>, Halt> {
        for serial in self.serials {
            let mut state = self.start();
            let mut way = Vec::new();
            for &worker in &serial.order {
                let mut next = Some(Action::Acquire(worker));
                while let Some(action) = next {
                    self.perform(&mut state, action)?;
                    way.push(action);
                    next = WorkerState::of(&state, worker).step().map(|_| Action::Step(worker));
                }
            }
            if !is_same(self.result(state[CONTENT])?, &serial.result) {
                return Ok(Some((way, serial)));
            }
        }
        Ok(None)
    }

    /// Judges the end of an order.
    fn is_right(&mut self, state: &[u32]) -> Result<bool, Halt> {
        let result = self.result(state[CONTENT])?.to_vec();
        Ok(self.serials.iter().any(|serial| {
            is_same(&serial.result, &result)
                && Self::keeps_grants(state, serial)
                && self.unexplained_successes(state, serial).is_empty()
        }))
    }

    fn is_end(&self, state: &[u32]) -> bool {
        self.states(state).all(|(_, own)| own.has_succeeded() || own.stage == stage::FAILED_AGAIN)
    }
}

/// Whether two results have the same rows.
pub(crate) fn is_same(one: &[Rows], other: &[Rows]) -> bool {
    one.iter().map(|table| &table.rows).eq(other.iter().map(|table| &table.rows))
}

impl Model for Workers<'_> {
    type Action = Action;

    fn start(&self) -> Vec<u32> {
        let mut state = vec![0; WORKERS + 3 * self.workers.len()];
        state[CONTENT] = START;
        state[NEXT_TOKEN] = FIRST_TOKEN;
        state
    }

    fn actions(&self, state: &[u32], actions: &mut Vec<Action>) {
        if self.halt.is_some() {
            return;
        }
        let at = |wanted| {
            self.states(state).filter(move |(_, own)| own.stage == wanted).map(|(worker, _)| worker)
        };
        let mut running: Vec<_> =
            self.states(state).filter(|(_, own)| own.step().is_some()).collect();
        // The first example is then one in which the newest holder goes on undisturbed.
        running.sort_by_key(|(_, own)| std::cmp::Reverse(own.token));
        actions.extend(running.iter().map(|(worker, _)| Action::Step(*worker)));
        if running.is_empty() || self.trouble.long_pauses {
            actions.extend(at(stage::WAITING).map(Action::Acquire));
        }
        if actions.is_empty() {
            actions.extend(at(stage::FAILED).map(Action::RunAgain));
        }
        if state[FAULTS] < self.trouble.faults.into() {
            for (worker, _) in running {
                actions.extend(self.trouble.lost_answers.then_some(Action::LoseAnswer(worker)));
                actions.extend(self.trouble.crashes.then_some(Action::Crash(worker)));
            }
        }
    }

    fn next(&mut self, state: &mut [u32], action: Action) -> Option<Marks> {
        let is_wrong = self
            .perform(state, action)
            .and_then(|()| Ok(self.is_end(state) && !self.is_right(state)?));
        match is_wrong {
            Ok(is_wrong) => Some(if is_wrong { WRONG } else { 0 }),
            Err(halt) => {
                self.halt.get_or_insert(halt);
                None
            }
        }
    }

    fn is_fault(&self, action: Action) -> bool {
        matches!(action, Action::LoseAnswer(_) | Action::Crash(_))
    }

    /// An end is judged by the action that reaches it, since that takes a query.
    fn marks(&self, _: &[u32], _: bool) -> Marks {
        0
    }

    /// The contents have a limit of their own.
    fn bytes(&self) -> usize {
        0
    }
}
