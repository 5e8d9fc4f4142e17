//! Runs each task against the state. The rules are in the machines; this module calls them.

use super::{
    pending::{LineIndex, Task},
    record::{Cause, Recorder},
    simulation::Simulation,
    state::{Missed, State},
    trace::{Change, EventKind},
};
use crate::{
    ids::{ClientId, LockId},
    lease::Denied,
    time::Ms,
    timeline::ast::{Action, Ask, AskKind, Line, Spanned, Statement, lasts_until_the_end},
};

impl<R: Recorder> Simulation<'_, R> {
    pub(super) fn perform(&mut self, task: Task<R::Id>) {
        match task {
            Task::ExpireLease(lock) => self.expire(lock),
            Task::LapsePlace { client, lock, since } => self.lapse_place(client, lock, since),
            Task::NextInLine(lock) => self.next_in_line(lock),
            Task::Notice(client, lock) => self.notice(client, lock),
            Task::Arrive { request, sent, line } => self.arrive(request, sent, line),
            Task::Handle { request, sent, line } => self.handle(request, sent, line),
            Task::Apply { request, checked, line } => self.apply(request, checked, line),
            Task::Resume(client) => self.resume(client),
            Task::Line(line) => self.line(line, task),
            Task::GuardedWrite(line, missed) => {
                // A client that crashed since then has forgotten that it was about to write.
                let client = self.timeline.lines.get(line).and_then(|it| it.statement.subject());
                let crashes = client.map(|client| self.missed(client).crashes);
                match crashes == Some(missed.crashes) {
                    true => self.when_running(line, task, Self::guarded_write),
                    false => self.lose_step(line),
                }
            }
            Task::EndJob { line, until, paused } => self.end_job(line, until, paused),
            Task::RenewForJob(line) => self.renew_for_job(line),
            Task::ImpliedWrites(line) => self.when_running(line, task, Self::implied_writes),
            Task::Ask(request) => self.ask_arrives(request),
            Task::Answer { request, answer, from } => self.answer_arrives(request, answer, from),
            Task::Hear { request, answer, from } => {
                if self.is_running(request.client, task) && self.hear(&request, answer, from) {
                    self.set_told_no(request.line, false);
                    // A job's writes are done before its release is sent.
                    let line = self.timeline.lines.get(request.line).map(|it| &it.statement);
                    if !matches!(line, Some(Statement::Do(_, Action::Work(_)))) {
                        self.perform(Task::ImpliedWrites(request.line));
                    }
                }
            }
            Task::Remember { client, store, row, memory } => {
                if self.is_running(client, task)
                    && let Some(state) = self.state.clients.get_mut(client.index())
                {
                    state.remember_written(store, row, memory);
                }
            }
            Task::Learn { client, lock, grant, from } => {
                if self.is_running(client, task) {
                    self.learn(client, lock, grant, from);
                }
            }
        }
    }

    /// Runs a line. Faults happen at their time; what a client does waits until the client runs.
    fn line(&mut self, line: LineIndex, task: Task<R::Id>) {
        let timeline = self.timeline;
        match timeline.lines.get(line).map(|it| &it.statement) {
            Some(Statement::ClientFault(client, fault)) => self.client_fault(line, *client, fault),
            Some(Statement::LockFault(lock, fault, _)) => self.lock_fault(line, *lock, *fault),
            Some(Statement::StoreFault(store, fault)) => self.store_fault(line, *store, *fault),
            _ => self.when_running(line, task, Self::act),
        }
    }

    /// Whether the client runs. If it's paused, it does the task when it resumes; if it has
    /// crashed, the task is dropped.
    pub(super) fn is_running(&mut self, client: ClientId, task: Task<R::Id>) -> bool {
        let Some(state) = self.state.clients.get(client.index()) else { return false };
        if task.listener().is_some() && state.runs() && self.slow_listeners.contains(&client) {
            self.state.pending.push(self.state.now, task);
            return false;
        }
        if state.paused_until().is_some() {
            self.defer(client, task);
        }
        state_runs(self, client)
    }

    pub(super) fn missed(&self, client: ClientId) -> Missed {
        self.state.missed.get(client.index()).copied().unwrap_or_default()
    }

    pub(super) fn has_crashed(&self, client: ClientId) -> bool {
        self.state.clients.get(client.index()).is_some_and(|state| state.crashed_until().is_some())
    }

    pub(super) fn defer(&mut self, client: ClientId, task: Task<R::Id>) {
        if let Some(deferred) = self.state.deferred.get_mut(client.index()) {
            deferred.push_back(task);
        }
    }

    /// Runs a client's line now, or when the client resumes.
    fn when_running(
        &mut self,
        line: LineIndex,
        task: Task<R::Id>,
        act: fn(&mut Self, LineIndex, &Line, ClientId),
    ) {
        let timeline = self.timeline;
        let Some(statement) = timeline.lines.get(line) else { return };
        let Some(client) = statement.statement.subject() else { return };
        if self.is_running(client, task) {
            act(self, line, statement, client);
        } else if self.has_crashed(client) && !matches!(task, Task::ImpliedWrites(_)) {
            self.lose_step(line);
        }
    }

    /// Records that a crashed client doesn't do what this line says.
    pub(super) fn lose_step(&mut self, line: LineIndex) {
        let Some(Statement::Do(client, action)) =
            self.timeline.lines.get(line).map(|it| &it.statement)
        else {
            return;
        };
        let client = *client;
        let write = match action {
            Action::Write(write) => Some(write),
            Action::CheckThenWrite(guarded) | Action::RenewThenWrite(guarded) => {
                Some(&guarded.write)
            }
            _ => None,
        };
        let kind = EventKind::StepLost {
            client,
            store: write.map(|write| write.store),
            row: write.map(|write| write.row),
            task: write.and_then(|write| write.task),
        };
        self.record_at(client, Some(line), kind, &[], Vec::new());
    }

    fn act(&mut self, line: LineIndex, statement: &Line, client: ClientId) {
        let Statement::Do(_, action) = &statement.statement else { return };
        match action {
            Action::Ask(ask) => {
                // A client that has yet to hear the answer writes when it does.
                if !self.ask_lock(line, client, *ask) {
                    return self.note_token(line, client, Some(ask.lock));
                }
            }
            Action::Mint(lock) => self.mint(line, client, *lock),
            Action::Check(lock) => self.check_alone(line, client, *lock),
            Action::Raise { lock, store, row, token } => {
                self.raise(line, client, (*store, *row), *lock, *token);
            }
            Action::Pause(length) => self.pause(line, client, *length),
            // What the line expects of a store is about the time when the job is done.
            Action::Work(job) => return self.start_job(line, client, *job),
            Action::Write(write) => self.send(line, client, write),
            Action::Retry(travel) => self.retry(line, client, *travel),
            Action::Read { store, row, lock, how } => {
                self.read(line, client, (*store, *row), *lock, *how);
            }
            Action::CheckThenWrite(guarded) => {
                let holds = self.check(line, client, guarded.write.lock);
                self.go_on_if(holds, line, client, guarded);
            }
            Action::RenewThenWrite(guarded) => {
                let holds =
                    self.ask_lock(line, client, Ask::new(AskKind::Renew, guarded.write.lock));
                self.go_on_if(holds, line, client, guarded);
            }
        }
        self.note_token(line, client, action_lock(action));
        self.perform(Task::ImpliedWrites(line));
    }

    // ---- the client's own state

    fn pause(&mut self, line: LineIndex, client: ClientId, length: Spanned<Ms>) {
        let until = self.state.now.plus(length.value);
        if let Some(state) = self.state.clients.get_mut(client.index()) {
            state.pause(until);
        }
        if let Some(missed) = self.state.missed.get_mut(client.index()) {
            missed.paused = missed.paused.plus(length.value);
        }
        let changes = vec![Change::Pause { client, until: Some(until), crashed: false }];
        self.record_at(client, Some(line), EventKind::Paused { client, until }, &[], changes);
        if !lasts_until_the_end(length) {
            self.state.pending.push(until, Task::Resume(client));
        }
        self.fall_silent(client);
    }

    /// Resumes or restarts a client. It first does what it was about to do, and only then looks at
    /// the clock: a process that was paused between a check and a write doesn't check again.
    fn resume(&mut self, client: ClientId) {
        let Some(state) = self.state.clients.get_mut(client.index()) else { return };
        let crashed = state.crashed_until().is_some();
        // A crash during a pause has postponed the end.
        if state.crashed_until().or(state.paused_until()) != Some(self.state.now) {
            return;
        }
        state.resume();
        let locks: Vec<LockId> = state.beliefs().map(|(lock, _)| lock).collect();
        let kind =
            if crashed { EventKind::Restarted { client } } else { EventKind::Resumed { client } };
        let waiting = self.state.schedule.claim(&kind);
        let changes = vec![Change::Pause { client, until: None, crashed }];
        self.record_at(client, waiting, kind, &[], changes);
        if let Some(line) = waiting {
            self.end_wait(line);
            self.note_token(line, client, None);
            self.defer(client, Task::ImpliedWrites(line));
        }
        for lock in locks {
            self.defer(client, Task::Notice(client, lock));
        }
        while state_runs(self, client) && !self.is_full() {
            let next =
                self.state.deferred.get_mut(client.index()).and_then(|tasks| tasks.pop_front());
            let Some(task) = next else { break };
            self.perform(task);
        }
    }

    fn notice(&mut self, client: ClientId, lock: LockId) {
        let Some(state) = self.state.clients.get_mut(client.index()) else { return };
        if state.notice(self.state.now, lock) {
            self.record_loss(client, lock, None);
        }
    }

    /// The client learns that it lost the lock of one grant. It may have been granted the lock
    /// again since.
    pub(super) fn learn(
        &mut self,
        client: ClientId,
        lock: LockId,
        grant: Option<u32>,
        from: R::Id,
    ) {
        let belief = self.state.clients.get(client.index()).and_then(|state| state.belief(lock));
        if belief.map(|belief| belief.grant) == grant {
            self.learn_any(client, lock, from);
        }
    }

    pub(super) fn learn_any(&mut self, client: ClientId, lock: LockId, from: R::Id) {
        let state = self.state.clients.get_mut(client.index());
        if state.is_some_and(|state| state.learn_loss(lock)) {
            self.record_loss(client, lock, Some(from));
        }
    }

    fn record_loss(&mut self, client: ClientId, lock: LockId, from: Option<R::Id>) {
        let changes = self.belief_change(client, lock).into_iter().collect();
        self.record_at(
            client,
            None,
            EventKind::BeliefEnded { client, lock, told: from.is_some() },
            from.map(Cause::Event).as_slice(),
            changes,
        );
        self.stop_jobs(client, lock);
    }

    pub(super) fn belief_change(&self, client: ClientId, lock: LockId) -> Option<Change> {
        let belief = self.state.clients.get(client.index())?.belief(lock)?;
        Some(Change::Belief { client, lock, belief })
    }

    /// The event that `line` waits for has happened: the lines below it continue.
    pub(super) fn end_wait(&mut self, line: LineIndex) {
        let State { schedule, now, .. } = &mut self.state;
        let due = schedule.happened(self.timeline, line, *now);
        self.state.enqueue(due);
    }

    // ---- notes for the expectations

    pub(super) fn note_denied(&mut self, line: LineIndex, reason: Denied) {
        self.set_told_no(line, true);
        if let Some(facts) = self.recorder.facts(line) {
            facts.denied = Some(reason);
        }
    }

    /// Records whether the lock service denied this line, or hasn't granted anything yet.
    pub(super) fn set_told_no(&mut self, line: LineIndex, told_no: bool) {
        if let Some(it) = self.state.told_no.get_mut(line) {
            *it = told_no;
        }
    }

    pub(super) fn note_unanswered(&mut self, line: LineIndex) {
        self.set_unanswered(line, true);
    }

    pub(super) fn set_unanswered(&mut self, line: LineIndex, unanswered: bool) {
        if let Some(facts) = self.recorder.facts(line) {
            facts.unanswered = unanswered;
        }
    }

    pub(super) fn note_token(&mut self, line: LineIndex, client: ClientId, lock: Option<LockId>) {
        let lock = lock.unwrap_or_else(|| self.lock_of(client));
        let belief = self.state.clients.get(client.index()).and_then(|state| state.belief(lock));
        if let Some(facts) = self.recorder.facts(line) {
            facts.token = belief.and_then(|belief| belief.token).or(facts.token);
        }
    }
}

fn state_runs<R: Recorder>(simulation: &Simulation<'_, R>, client: ClientId) -> bool {
    simulation.state.clients.get(client.index()).is_some_and(crate::client::Client::runs)
}

pub(super) fn action_lock(action: &Action) -> Option<LockId> {
    match action {
        Action::Ask(ask) => Some(ask.lock),
        Action::Mint(lock) | Action::Check(lock) => Some(*lock),
        Action::Raise { lock, .. } | Action::Read { lock, .. } => Some(*lock),
        Action::Write(write) => Some(write.lock),
        Action::Work(job) => job.lock,
        Action::CheckThenWrite(guarded) | Action::RenewThenWrite(guarded) => {
            Some(guarded.write.lock)
        }
        _ => None,
    }
}
