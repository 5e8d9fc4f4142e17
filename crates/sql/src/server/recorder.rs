//! Writes down an order while the server runs it.

use super::client::{Client, Message, Response};
use crate::{
    rule::{
        engine::{Content, Effect, Engine},
        plan::Plan,
        trace::{Event, EventKind, Executed, StatementRun, Trace},
    },
    script::file::Exercise,
};
use std::{mem::take, rc::Rc, time::Duration};

#[derive(Default)]
struct WorkerNotes {
    has_expired: bool,
    /// How many statements had been executed when it sent its message.
    sent_after: usize,
    is_waiting: bool,
    /// Others see them only when it commits, so that's where they go among the executed ones.
    open_writes: Vec<Executed>,
    /// The events say that those aren't committed.
    is_told_uncommitted: bool,
    /// The line of the `COMMIT` that it has just sent, unless that ends its script.
    commit_line: Option<u32>,
}

pub(super) struct Recorder<'r> {
    exercise: &'r Exercise,
    plan: &'r Plan<'r>,
    pub(super) trace: Trace,
    workers: Vec<WorkerNotes>,
    is_retrying: bool,
}

impl<'r> Recorder<'r> {
    pub(super) fn new(exercise: &'r Exercise, plan: &'r Plan) -> Self {
        let workers = exercise.workers.iter().map(|_| WorkerNotes::default()).collect();
        Self { exercise, plan, trace: Trace::default(), workers, is_retrying: false }
    }

    fn add(&mut self, worker: usize, kind: EventKind) {
        let worker = self.exercise.workers[worker].name.clone();
        self.trace.events.push(Event { worker, kind, tables: None });
    }

    /// Tells whose writes are still open when this worker acts.
    pub(super) fn switch_to(&mut self, worker: usize) {
        for other in (0..self.workers.len()).filter(|other| *other != worker) {
            let notes = &self.workers[other];
            if !notes.is_told_uncommitted && !notes.is_waiting && self.has_written(other) {
                self.workers[other].is_told_uncommitted = true;
                self.add(other, EventKind::Uncommitted);
            }
        }
    }

    fn has_written(&self, worker: usize) -> bool {
        self.workers[worker].open_writes.iter().any(|write| self.changes_rows(write))
    }

    fn changes_rows(&self, write: &Executed) -> bool {
        self.plan.queries[write.run.query].has_written(&write.run.effect.outcome)
    }

    pub(super) fn start(&mut self, worker: usize, grant: usize, is_again: bool, running: &[usize]) {
        self.switch_to(worker);
        self.is_retrying = is_again;
        self.trace.has_overlap |= !running.is_empty();
        for &other in running.iter().filter(|_| self.exercise.has_lock_service()) {
            if !self.workers[other].has_expired {
                self.workers[other].has_expired = true;
                self.add(other, EventKind::Expired);
            }
        }
        self.workers[worker] = WorkerNotes::default();
        self.add(worker, EventKind::Started { token: self.exercise.token(grant), is_again });
    }

    /// Time passes before this worker's next event. `content` is what is committed afterwards.
    pub(super) fn pass_time(&mut self, worker: usize, wait: Duration, content: Content) {
        self.switch_to(worker);
        self.trace.add_wait(self.plan, &self.exercise.workers[worker].name, wait);
        self.trace.content = content;
    }

    /// A statement has given this worker the lock, which these others had got before.
    pub(super) fn grant(&mut self, worker: usize, earlier: &[usize]) {
        for &other in earlier {
            self.workers[other].has_expired = true;
        }
        self.workers[worker].has_expired = false;
    }

    pub(super) fn send(&mut self, worker: usize) {
        self.switch_to(worker);
        self.workers[worker].sent_after = self.trace.executed.len();
    }

    pub(super) fn pause_inside(&mut self, worker: usize, client: &Client) {
        self.add(worker, EventKind::PausedInside(client.statement().line()));
    }

    pub(super) fn knows_wait(&self, worker: usize) -> bool {
        self.workers[worker].is_waiting
    }

    pub(super) fn wait(&mut self, worker: usize, client: &Client, holders: &[usize]) {
        self.workers[worker].is_waiting = true;
        let statement = client.statement();
        let holders = holders.iter().map(|holder| self.exercise.workers[*holder].name.clone());
        let text = statement.with_values(&client.values());
        self.add(
            worker,
            EventKind::Waits { line: statement.line(), text, holders: holders.collect() },
        );
    }

    pub(super) fn respond(&mut self, worker: usize, client: &Client, response: &Response) {
        let has_waited = take(&mut self.workers[worker].is_waiting);
        let place = match (response.message, &response.outcome) {
            (Message::Query(place), _) => place,
            (Message::Commit, Ok(_)) => {
                self.workers[worker].commit_line = client.inner_commit_line();
                return;
            }
            (Message::Commit, Err(why)) => {
                let line = client.statement().line();
                let violated = Some(why.clone());
                return self
                    .add(worker, EventKind::Sent { line, text: "COMMIT".to_owned(), violated });
            }
        };
        let query = &self.plan.queries[place];
        self.add(worker, EventKind::ran(query, &response.values, &response.outcome));
        if response.is_past_timeout && !response.rejects {
            self.trace.lock_timeout.get_or_insert((worker, query.line()));
        }
        let content = self.trace.content;
        let effect = Effect { content, outcome: response.outcome.clone(), rounding_tie: false };
        let values = response.values.clone();
        let executed = Executed {
            worker,
            run: StatementRun {
                query: place,
                values,
                has_stale_now: response.has_stale_now,
                before: content,
                effect: Rc::new(effect),
            },
            is_retry: self.is_retrying,
            is_late: self.workers[worker].has_expired,
            is_certain: true,
            is_committed: !query.may_write,
            rejects: response.rejects,
            after_wait: (has_waited && !self.has_written(worker)).then_some(content),
            fault: None,
        };
        if query.may_write {
            self.workers[worker].open_writes.push(executed);
        } else {
            // One that has waited may return the rows from before that.
            self.trace.executed.insert(self.workers[worker].sent_after, executed);
        }
    }

    /// `content` is what has been committed afterwards.
    pub(super) fn end_step(
        &mut self,
        worker: usize,
        commits: bool,
        content: Content,
        mut ending: Option<EventKind>,
        engine: &dyn Engine,
    ) {
        if let Some(EventKind::Rejected { rolls_back }) = &mut ending {
            *rolls_back &= self.has_written(worker);
        }
        if take(&mut self.workers[worker].is_told_uncommitted) && commits {
            self.add(worker, EventKind::Committed);
            self.workers[worker].commit_line = None;
        }
        let tables = engine.tables(content);
        let changes_tables = tables != engine.tables(self.trace.content);
        if let Some(event) = self.trace.events.last_mut().filter(|_| changes_tables) {
            event.tables = Some(tables);
        }
        if let Some(line) = self.workers[worker].commit_line.take() {
            self.add(worker, EventKind::Sent { line, text: "COMMIT".to_owned(), violated: None });
        }
        for mut write in take(&mut self.workers[worker].open_writes) {
            let before = self.trace.content;
            let after = if changes_tables && self.changes_rows(&write) { content } else { before };
            let outcome = write.run.effect.outcome.clone();
            write.run.before = before;
            write.run.effect = Rc::new(Effect { content: after, outcome, rounding_tie: false });
            write.is_committed = commits;
            write.is_late = self.workers[worker].has_expired;
            self.trace.executed.push(write);
        }
        self.trace.content = content;
        if let Some(EventKind::AnswerLost | EventKind::Crashed) = ending
            && let Some(last) = self.trace.executed.iter_mut().rfind(|own| own.worker == worker)
        {
            last.fault.clone_from(&ending);
        }
        if let Some(kind) = ending {
            self.add(worker, kind);
        }
    }
}
