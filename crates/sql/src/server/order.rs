//! Runs one order on the server. After each action, every worker has its answer or waits for a
//! lock, as the server says. So no timer decides what comes next.

mod choices;
mod inside;
mod job_ends;
mod locks;
mod race;

pub(super) use choices::Choice;

use super::{
    client::{Message, Moment, Response},
    ending::Ending,
    recorder::Recorder,
    runner::ServerRunner,
    settings::ServerSettings,
    tables::{BEFORE_RETRIES, LATEST},
};
use crate::{
    explain::place::Place,
    rule::{
        action::{Action, Move},
        engine::{Content, Engine, START},
        judge::FirstTry,
        limit::Halt,
        rows::Table,
        timing::{Span, Timing},
        trace::EventKind,
    },
};
use std::time::Duration;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Stage {
    NotStarted,
    /// It can send its next message.
    Ready,
    /// It has no answer to the message of this action yet.
    Sent(Action),
    Succeeded,
    /// It was rejected or has crashed, and will run again.
    Failed,
    SucceededAgain,
    FailedAgain,
}

pub(super) struct Order<'o, 'r> {
    runner: &'o mut ServerRunner<'r>,
    settings: &'o ServerSettings,
    /// A race has one, and an order that goes wrong is run again with one.
    recorder: Option<&'o mut Recorder<'r>>,
    stages: Vec<Stage>,
    /// In the order of their first starts.
    started: Vec<usize>,
    /// Those whose first try has got the lock, in that order.
    granted: Vec<usize>,
    /// At any try. It numbers the tokens.
    starts: usize,
    faults: u8,
    timing: Timing,
    /// For each worker.
    spans: Vec<Option<Span>>,
    /// The length of the last long pause.
    last_wait: Duration,
    /// The length of the long pause before the current move, if its `GET_LOCK` may give up in that.
    lock_wait: Option<Duration>,
    /// Since the clock was last read, some worker has given way to another.
    has_switched: bool,
    has_read_clock: bool,
    /// The worker that is or was paused inside a statement.
    paused_inside: Option<usize>,
    /// For each worker.
    has_written: Vec<bool>,
    last: Option<Action>,
    is_retrying: bool,
    /// After the last write, if the script can end a job. `None` before the first one.
    committed: Option<Vec<Table>>,
    ending: Ending,
}

impl<'o, 'r> Order<'o, 'r> {
    pub(super) fn start(
        runner: &'o mut ServerRunner<'r>,
        settings: &'o ServerSettings,
        recorder: Option<&'o mut Recorder<'r>>,
    ) -> Result<Self, Halt> {
        runner.tables.restore_for_an_order()?;
        let ending = Ending { is_forbidden: runner.is_forbidden(START)?, ..Ending::default() };
        Ok(Self {
            spans: vec![None; runner.clients.len()],
            has_written: vec![false; runner.clients.len()],
            stages: vec![Stage::NotStarted; runner.clients.len()],
            runner,
            settings,
            recorder,
            started: Vec::new(),
            granted: Vec::new(),
            starts: 0,
            faults: 0,
            timing: Timing::default(),
            last_wait: Duration::ZERO,
            lock_wait: None,
            has_switched: true,
            has_read_clock: false,
            paused_inside: None,
            last: None,
            is_retrying: false,
            committed: None,
            ending,
        })
    }

    fn workers_at(&self, stage: Stage) -> impl Iterator<Item = usize> {
        (0..self.stages.len()).filter(move |worker| self.stages[*worker] == stage)
    }

    fn has_sent(&self, worker: usize) -> bool {
        matches!(self.stages[worker], Stage::Sent(_))
    }

    fn running(&self) -> Vec<usize> {
        let mut running = self.started.clone();
        running.retain(|worker| self.stages[*worker] == Stage::Ready || self.has_sent(*worker));
        running
    }

    /// `goes_on` promises that the first choice comes next.
    pub(super) fn perform(&mut self, next: Move, goes_on: bool) -> Result<(), Halt> {
        let action = next.action;
        if matches!(action, Action::RunAgain(_)) && !self.is_retrying {
            self.ending.first_tries = self.first_tries();
            self.ending.before_retries = self.observe(BEFORE_RETRIES)?;
            self.is_retrying = true;
        }
        self.lock_wait = next.wait.filter(|_| self.may_time_out(action));
        self.pass_time(next)?;
        self.has_switched |= self.is_switch(action);
        self.last = Some(action);
        self.faults += u8::from(action.is_fault());
        match action {
            Action::Acquire(worker) => {
                self.start_try(worker);
                self.started.push(worker);
            }
            Action::Step(_) | Action::StaleStep(..) => self.exchange(action, goes_on)?,
            Action::PauseInside(worker) => self.pause_inside(worker)?,
            Action::LoseAnswer(_) | Action::Crash(_) => self.exchange(action, false)?,
            Action::RunAgain(worker) => {
                self.start_try(worker);
                while self.stages[worker] == Stage::Ready && !self.ending.is_forbidden {
                    self.exchange(Action::Step(worker), true)?;
                }
            }
        }
        Ok(())
    }

    fn pass_time(&mut self, next: Move) -> Result<(), Halt> {
        // Without a clock, a retry has nothing to wait for.
        if self.runner.clock.is_none() && self.is_retrying {
            return Ok(());
        }
        let delay = self.runner.clock.map_or(Duration::ZERO, |clock| clock.delay);
        if self.last.is_none() && !delay.is_zero() {
            self.wait(next.action.worker(), delay)?;
        }
        self.timing.note(next, self.running().into_iter());
        let Some(wait) = next.wait else { return Ok(()) };
        self.last_wait = wait;
        self.wait(next.action.worker(), wait)
    }

    /// Moves the clock on, before this worker's next action.
    fn wait(&mut self, worker: usize, wait: Duration) -> Result<(), Halt> {
        self.runner.tables.pass_time(wait);
        if self.recorder.is_some() {
            self.ending.content = self.observe(LATEST)?.unwrap_or(self.ending.content);
        }
        if let Some(recorder) = &mut self.recorder {
            recorder.pass_time(worker, wait, self.ending.content);
        }
        Ok(())
    }

    fn start_try(&mut self, worker: usize) {
        let running = self.running();
        if let Some(recorder) = &mut self.recorder {
            recorder.start(worker, self.starts, self.is_retrying, &running);
        }
        let values = self.runner.exercise.first_values(worker, self.starts);
        self.runner.clients[worker].start(values);
        self.starts += 1;
        self.stages[worker] = Stage::Ready;
        if self.runner.exercise.has_lock_service() && !self.is_retrying {
            self.granted.push(worker);
        }
    }

    /// A statement has given this worker the lock.
    fn grant(&mut self, worker: usize) {
        self.granted.retain(|other| *other != worker);
        if let Some(recorder) = &mut self.recorder {
            recorder.grant(worker, &self.granted);
        }
        self.granted.push(worker);
    }

    /// Time may pass between a message and its answer, so both count.
    fn extend_span(&mut self, action: Action, reads_clock: bool) {
        if self.runner.clock.is_some() {
            let span = &mut self.spans[action.worker()];
            *span = Some(self.timing.span_after(*span, action, reads_clock));
        }
    }

    fn first_tries(&self) -> Vec<FirstTry> {
        let others = self.started.iter().filter(|worker| !self.granted.contains(worker));
        let tries = others.chain(&self.granted).map(|&worker| FirstTry {
            is_granted: self.granted.contains(&worker),
            span: self.spans[worker],
            has_succeeded: self.stages[worker] == Stage::Succeeded,
            ..FirstTry::new(worker, &self.ending.job_ends)
        });
        tries.collect()
    }

    /// Ends the order, also if some workers are running or have yet to run again.
    pub(super) fn end(mut self) -> Result<Ending, Halt> {
        if !self.ending.is_forbidden {
            self.ending.content = self.observe(LATEST)?.unwrap_or(self.ending.content);
        }
        if !self.is_retrying {
            self.ending.first_tries = self.first_tries();
        }
        let succeeded =
            self.workers_at(Stage::Succeeded).chain(self.workers_at(Stage::SucceededAgain));
        self.ending.succeeded = succeeded.collect();
        self.ending.is_unfinished =
            self.stages.contains(&Stage::Failed) || self.timing.retries_at_once;
        self.recorder = None;
        if let Some(worker) = self.runner.clients.iter().position(|client| client.is_gated) {
            self.resume(Action::Step(worker))?;
        }
        // Each one that ends may let a waiting one get its answer.
        while let Some(worker) = self.stages.iter().position(|stage| *stage == Stage::Ready) {
            self.end_try(worker, false)?;
            self.settle(worker)?;
        }
        self.set_racing(false);
        Ok(self.ending)
    }

    /// What is committed now. An order that isn't recorded puts it in that place.
    fn observe(&mut self, place: Content) -> Result<Option<Content>, Halt> {
        if self.runner.clients.iter().any(|client| client.has_locked_tables) {
            return Ok(None);
        }
        if self.recorder.is_some() {
            return self.runner.tables.keep();
        }
        self.runner.tables.overwrite(place)
    }

    /// Sends a worker's message, and goes on until it has its answer or waits for a lock.
    fn exchange(&mut self, action: Action, goes_on: bool) -> Result<(), Halt> {
        let worker = action.worker();
        if self.runner.clients[worker].is_gated {
            return self.resume(action);
        }
        if self.runner.clients[worker].has_autocommitted {
            self.stages[worker] = Stage::Sent(action);
            let response = self.runner.clients[worker].receive(Ok(Vec::new()))?;
            return self.take_response(worker, &response);
        }
        self.send(action, goes_on)?;
        if self.running() == [worker] {
            let client = &mut self.runner.clients[worker];
            let response = client.receive(client.session.wait())?;
            return self.take_response(worker, &response);
        }
        self.settle(worker)
    }

    fn send(&mut self, action: Action, goes_on: bool) -> Result<(), Halt> {
        let worker = action.worker();
        if let Some(recorder) = &mut self.recorder {
            recorder.send(worker);
            if let Action::StaleStep(..) = action {
                recorder.trace.add_stale_reading(&self.runner.exercise.workers[worker].name);
            }
        }
        self.stages[worker] = Stage::Sent(action);
        self.extend_span(
            action,
            self.runner.clients[worker].query().is_some_and(|query| query.reads_clock),
        );
        if self.reads_clock(worker) {
            self.has_switched = false;
            self.has_read_clock = true;
        }
        let staleness = matches!(action, Action::StaleStep(..)).then_some(self.last_wait);
        let moment =
            Moment { time: self.runner.tables.tick(), staleness, lock_wait: self.lock_wait };
        let clients = &mut self.runner.clients;
        let may_meet_lock = clients.iter().any(|client| client.is_in_transaction);
        if goes_on && !may_meet_lock && self.recorder.is_none() {
            clients[worker].send_undisturbed(moment)
        } else {
            clients[worker].send(moment)
        }
    }

    fn take_response(&mut self, worker: usize, response: &Response) -> Result<(), Halt> {
        let Stage::Sent(action) = self.stages[worker] else { return Ok(()) };
        self.stages[worker] = Stage::Ready;
        self.extend_span(action, false);
        if let Some(recorder) = &mut self.recorder {
            recorder.respond(worker, &self.runner.clients[worker], response);
        }
        if let Message::Query(place) = response.message {
            let query = &self.runner.plan.queries[place];
            if query.has_written(&response.outcome) {
                self.has_written[worker] = true;
                self.runner.changing_lines.insert(query.line());
            }
            if query.grants(&response.outcome) && !self.is_retrying {
                self.grant(worker);
            }
        }
        if response.commits {
            self.note_job_ends(worker)?;
        }
        let client = &mut self.runner.clients[worker];
        let line = client.statement().line();
        let ending = match action {
            _ if response.rejects => {
                self.runner.note_rejection(worker, response);
                self.end_try(worker, false)?;
                Some(EventKind::Rejected { rolls_back: !response.commits })
            }
            _ if !response.commits => return Ok(()),
            Action::LoseAnswer(_) => {
                client.repeat_step();
                Some(EventKind::AnswerLost)
            }
            Action::Crash(_) => {
                self.end_try(worker, false)?;
                Some(EventKind::Crashed)
            }
            _ if client.go_to_next_step() => None,
            _ => {
                client.note_unreleased_lock()?;
                self.end_try(worker, !self.has_to_poll_again(worker))?;
                Some(EventKind::Succeeded)
            }
        };
        self.end_step(worker, response.commits, ending)?;
        if response.is_deadlock && self.ending.deadlock.is_none() {
            let victim = Place { worker: self.runner.exercise.workers[worker].name.clone(), line };
            let events = self.recorder.as_ref().map_or(0, |recorder| recorder.trace.events.len());
            self.ending.deadlock = Some((victim, events));
        }
        Ok(())
    }

    fn end_try(&mut self, worker: usize, has_succeeded: bool) -> Result<(), Halt> {
        self.stages[worker] = match (has_succeeded, self.is_retrying) {
            (true, false) => Stage::Succeeded,
            (false, false) => Stage::Failed,
            (true, true) => Stage::SucceededAgain,
            (false, true) => Stage::FailedAgain,
        };
        self.runner.clients[worker].end_try()
    }

    /// Looks at what a step has committed, if anything depends on that.
    fn end_step(
        &mut self,
        worker: usize,
        commits: bool,
        ending: Option<EventKind>,
    ) -> Result<(), Halt> {
        let is_watched = self.recorder.is_some() || !self.runner.exercise.never.is_empty();
        if is_watched
            && !self.ending.is_forbidden
            && let Some(content) = self.observe(LATEST)?
        {
            self.ending.content = content;
            self.ending.is_forbidden = self.runner.is_forbidden(content)?;
        }
        if let Some(recorder) = &mut self.recorder {
            recorder.end_step(worker, commits, self.ending.content, ending, self.runner);
        }
        Ok(())
    }
}
