//! One worker on its connection: sends the script message by message, and says what came of each.

use super::{
    connection::{ConnectionId, ServerError},
    context::Context,
    gate::gated,
    lock_timeout::{restore_names, without_waits},
    named_locks::first_taking_line,
    script::{needs_separate_commits, uses_session_state},
    session::{Reply, Session},
    text::{Casts, NOW_TYPE, with_row_count},
};
use crate::{
    rule::{
        clock::now_at,
        limit::Halt,
        plan::{Plan, Query},
        rows::Rows,
    },
    script::{
        file::{Exercise, Lock},
        lex::Dialect,
        mistake::Problem,
        statement::{Purpose, Statement},
        value::{NOW, TOKEN, Values},
    },
};
use std::{collections::BTreeSet, mem::take, time::Duration};

/// When a message is sent.
#[derive(Clone, Copy, Default)]
pub(super) struct Moment {
    /// Since 1970.
    pub(super) time: Duration,
    /// If the worker has read its own clock before a long pause: the length of that pause.
    pub(super) staleness: Option<Duration>,
    /// If the message waits for a named lock throughout a long pause: the length of that pause.
    pub(super) lock_wait: Option<Duration>,
}

/// What a worker has sent.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Message {
    /// The statement at this place in the plan.
    Query(usize),
    Commit,
}

/// What came of a message.
pub(super) struct Response {
    pub(super) message: Message,
    /// What the worker knew before it.
    pub(super) values: Values,
    pub(super) has_stale_now: bool,
    /// A long pause has outlasted the timeout of its `GET_LOCK`.
    pub(super) is_past_timeout: bool,
    /// Its rows, or why the server has refused it.
    pub(super) outcome: Result<Rows, String>,
    /// It has ended its step, and that has had its effect.
    pub(super) commits: bool,
    /// The worker has to stop.
    pub(super) rejects: bool,
    /// That's because of a deadlock.
    pub(super) is_deadlock: bool,
}

/// What the statements of a step have done so far.
#[derive(Clone, Copy, Default)]
pub(super) struct StepEffects {
    pub(super) has_written: bool,
    pub(super) grants: bool,
    /// The place of the query that has ended a job.
    pub(super) job_end: Option<usize>,
}

pub(super) struct Client<'c> {
    pub(super) session: Session,
    pub(super) id: ConnectionId,
    context: &'c Context<'c>,
    exercise: &'c Exercise,
    plan: &'c Plan<'c>,
    worker: usize,
    needs_separate_commits: bool,
    uses_session_state: bool,
    /// Its statement has gone without `BEGIN`, so there's no commit left to send.
    pub(super) has_autocommitted: bool,
    /// In a race, each statement goes as the user's own code sends it.
    pub(super) is_racing: bool,
    /// Its gate is closed, and its statement is paused there or about to be sent there.
    pub(super) is_gated: bool,
    values: Values,
    casts: Casts,
    /// Of its message.
    moment: Moment,
    /// The place of its statement's own result, behind those of our statements in that message.
    own_result: usize,
    /// What MySQL's `ROW_COUNT()` would be.
    row_count: i64,
    /// For sending a step again.
    values_before_step: Values,
    step: usize,
    pub(super) step_effects: StepEffects,
    /// What it sends next, or is waiting for the answer to.
    pub(super) message: Message,
    pub(super) is_in_transaction: bool,
    /// With MySQL's `LOCK TABLES`. To try to read them would cost a second.
    pub(super) has_locked_tables: bool,
    /// We have cancelled its statement, to end a deadlock.
    pub(super) is_victim: bool,
    /// A long pause has outlasted the timeout of its message's `GET_LOCK`.
    is_past_timeout: bool,
    /// The lines on which that has happened, in some try.
    pub(super) timeout_lines: BTreeSet<u32>,
    /// It has taken values from the first of several rows there, in some try.
    pub(super) several_rows_line: Option<u32>,
    /// Its first line that may take a named lock.
    lock_line: Option<u32>,
    /// The same, once it has reached the script's end with such a lock.
    pub(super) unreleased_line: Option<u32>,
}

impl<'c> Client<'c> {
    pub(super) fn new(session: Session, context: &'c Context, worker: usize) -> Result<Self, Halt> {
        let id = session.ask_texts(context.vendor.connection_id())?.concat();
        let exercise = context.exercise;
        let client = Self {
            session,
            id: id.parse().unwrap_or_default(),
            context,
            exercise,
            plan: &context.plan,
            worker,
            needs_separate_commits: needs_separate_commits(exercise),
            uses_session_state: uses_session_state(exercise),
            has_autocommitted: false,
            is_racing: false,
            is_gated: false,
            values: Values::new(),
            casts: Casts::new(),
            moment: Moment::default(),
            own_result: 0,
            row_count: -1,
            values_before_step: Values::new(),
            step: 0,
            step_effects: StepEffects::default(),
            message: Message::Query(0),
            is_in_transaction: false,
            has_locked_tables: false,
            is_victim: false,
            is_past_timeout: false,
            timeout_lines: BTreeSet::new(),
            several_rows_line: None,
            lock_line: first_taking_line(context.plan.queries_of_worker(worker)),
            unreleased_line: None,
        };
        client.reset_session()?;
        Ok(client)
    }

    pub(super) fn start(&mut self, values: Values) {
        // The casts of an earlier try stay for explanations, but a request's value has none.
        self.casts.retain(|name, _| !values.contains_key(name));
        self.values = values;
        self.start_step(self.plan.steps_of[self.worker].start);
    }

    fn start_step(&mut self, step: usize) {
        self.step = step;
        self.step_effects = StepEffects::default();
        self.values_before_step = self.values.clone();
        self.message = Message::Query(self.plan.steps[step].start);
    }

    /// After a step has committed. Returns whether there is another one.
    pub(super) fn go_to_next_step(&mut self) -> bool {
        let Some(next) = self.plan.step_after(self.step) else { return false };
        self.start_step(next);
        true
    }

    /// After a step has committed.
    pub(super) fn repeat_step(&mut self) {
        self.values = take(&mut self.values_before_step);
        self.start_step(self.step);
    }

    /// After the last step. A script can't say what a rejected worker releases, so only a success counts.
    pub(super) fn note_unreleased_lock(&mut self) -> Result<(), Halt> {
        if self.lock_line.is_some() && self.context.vendor.holds_named_lock(&self.session)? {
            self.unreleased_line = self.lock_line;
        }
        Ok(())
    }

    /// Rolls back, and leaves the connection as a new one would be after the setup's settings.
    pub(super) fn end_try(&mut self) -> Result<(), Halt> {
        let rolls_back = take(&mut self.is_in_transaction);
        if rolls_back {
            self.session.ask("ROLLBACK")?;
        }
        self.has_locked_tables = false;
        self.is_victim = false;
        // On MySQL, a rollback may leave autocommit off.
        if self.uses_session_state || rolls_back {
            self.reset_session()?;
        }
        Ok(())
    }

    fn reset_session(&self) -> Result<(), Halt> {
        self.session.reset()?;
        for setting in self.context.session_setup() {
            let text = self.context.text_at(setting, self.context.start)?;
            self.session.ask(&text).map_err(|error| error.at(setting))?;
        }
        Ok(())
    }

    fn first_query(&self) -> &'c Query<'c> {
        &self.plan.queries[self.plan.steps[self.step].start]
    }

    fn splits_autocommit(&self) -> bool {
        self.context.splits_autocommit[self.step] && !self.is_racing
    }

    fn is_split(&self) -> bool {
        self.splits_autocommit() && !self.has_autocommitted
    }

    fn has_commit(&self) -> bool {
        self.first_query().transaction.is_some() || self.splits_autocommit()
    }

    /// The statement that its message is, unless that's a commit.
    pub(super) fn query(&self) -> Option<&'c Query<'c>> {
        match self.message {
            Message::Query(place) => Some(&self.plan.queries[place]),
            Message::Commit => None,
        }
    }

    /// Our `:now` is a `bigint`, so that it can be multiplied into milliseconds.
    pub(super) fn casts(&self) -> Casts {
        let mut casts = self.casts.clone();
        if !self.values.contains_key(NOW) {
            casts.insert(NOW.to_owned(), NOW_TYPE.to_owned());
        }
        casts
    }

    /// The values for its message. A request or a returned column may have a `now` of its own.
    pub(super) fn values(&self) -> Values {
        let mut values = self.values.clone();
        if self.query().is_some_and(|query| query.uses_now) {
            let Moment { time, staleness, .. } = self.moment;
            let reading = time.saturating_sub(staleness.unwrap_or_default());
            values.entry(NOW.to_owned()).or_insert(now_at(reading));
        }
        values
    }

    /// Whether its next message would end a step.
    pub(super) fn is_about_to_commit(&self) -> bool {
        self.message == Message::Commit || !self.has_commit()
    }

    /// The statement that its message is, or that it commits if the script has no `COMMIT` there.
    pub(super) fn statement(&self) -> &'c Statement {
        let first = self.first_query();
        match self.message {
            Message::Query(place) => self.plan.queries[place].statement,
            Message::Commit => first.commit.unwrap_or(first.statement),
        }
    }

    /// The line of its step's `COMMIT`, if further statements follow that.
    pub(super) fn inner_commit_line(&self) -> Option<u32> {
        self.plan.step_after(self.step)?;
        self.first_query().commit.map(Statement::line)
    }

    /// Saves a round trip where it can. Only for when no lock is held and its commit comes next.
    pub(super) fn send_undisturbed(&mut self, moment: Moment) -> Result<(), Halt> {
        self.has_autocommitted = self.splits_autocommit()
            && self.message != Message::Commit
            && !self.needs_separate_commits;
        self.send(moment)
    }

    /// Doesn't wait for the answer.
    pub(super) fn send(&mut self, moment: Moment) -> Result<(), Halt> {
        self.moment = moment;
        let [begin, commit] = self.context.vendor.autocommit_halves().map(str::to_owned);
        let mut statements = Vec::new();
        if self.message == Message::Commit {
            statements.push(if self.is_split() { commit } else { self.text(self.statement())? });
        } else {
            if self.is_split() {
                statements.push(begin);
            }
            statements.extend(self.set_clock()?);
            let text = self.query_text()?;
            statements.push(if self.is_gated { gated(&text) } else { text });
        }
        if let Some(begin) = self.first_query().transaction.filter(|_| !self.is_in_transaction) {
            let begin = &self.exercise.script.statements[begin];
            self.session.ask(&self.text(begin)?).map_err(|error| error.at(begin))?;
        }
        self.is_in_transaction = self.has_commit() && !self.has_autocommitted;
        self.own_result = statements.len() - 1;
        self.session.send(statements);
        Ok(())
    }

    /// Returns the statements that still have to go before its own, in the same message.
    fn set_clock(&self) -> Result<Vec<String>, Halt> {
        let statements = self.context.set_clock(self.moment.time, !self.is_in_transaction);
        // PostgreSQL makes one transaction of a message, in which a procedure couldn't commit.
        if !statements.is_empty()
            && !self.has_commit()
            && self.statement().purpose == Purpose::Command
        {
            self.session.run(statements)?;
            return Ok(Vec::new());
        }
        Ok(statements)
    }

    fn query_text(&mut self) -> Result<String, Halt> {
        let text = self.text(self.statement())?;
        let pause = self.moment.lock_wait;
        let Some(text) = pause.and_then(|pause| without_waits(&text, pause, &self.session)) else {
            return Ok(text);
        };
        self.is_past_timeout = true;
        self.timeout_lines.insert(self.statement().line());
        Ok(text)
    }

    fn text(&self, statement: &Statement) -> Result<String, Halt> {
        if let Some(value) = statement.values().find(|value| value.text == TOKEN)
            && !self.values.contains_key(TOKEN)
        {
            let problem = Problem::missing_token(self.exercise.lock == Lock::Statement);
            return Err(problem.at(value.line).into());
        }
        let translator = self.context.translator;
        let text = translator.text(statement, &self.values(), &self.casts())?;
        if translator.dialect == Dialect::Mysql && statement.has("ROW_COUNT") {
            return Ok(with_row_count(&text, self.row_count));
        }
        Ok(text)
    }

    /// Takes the server's reply to its message.
    pub(super) fn receive(&mut self, reply: Reply) -> Result<Response, Halt> {
        let message = self.message;
        let is_split = self.is_split();
        let is_deadlock =
            reply.is_err() && self.is_victim || matches!(reply, Err(ServerError::Deadlock(_)));
        let mut outcome = match reply {
            Ok(results) => Ok(results.into_iter().nth(self.own_result).unwrap_or_default()),
            Err(ServerError::Rejected(why) | ServerError::Deadlock(why)) => Err(why),
            Err(ServerError::Statement { .. }) if self.is_victim => Err("deadlock".to_owned()),
            Err(error) => return Err(error.at(self.statement())),
        };
        let is_past_timeout = take(&mut self.is_past_timeout);
        if is_past_timeout && let Ok(rows) = &mut outcome {
            restore_names(rows);
        }
        let mut response = Response {
            is_past_timeout,
            message,
            values: self.values(),
            has_stale_now: self.moment.staleness.is_some(),
            is_deadlock,
            commits: outcome.is_ok() && self.is_about_to_commit(),
            rejects: outcome.is_err(),
            outcome,
        };
        if let (Message::Query(place), Ok(rows)) = (message, &response.outcome) {
            let query = &self.plan.queries[place];
            self.step_effects.has_written |= query.has_written(&response.outcome);
            self.step_effects.grants |= query.grants(&response.outcome);
            if query.has_ended_job(&response.outcome) {
                self.step_effects.job_end = Some(place);
            }
            response.rejects = !self.go_on(place, rows)?;
            // Nothing rolls such a statement back, whatever else it has written.
            if response.rejects && is_split {
                self.message = Message::Commit;
                self.send(self.moment)?;
                response.commits = !self.receive(self.session.wait())?.rejects;
            }
        }
        response.commits |= response.rejects && self.has_autocommitted;
        self.is_in_transaction &= !response.commits;
        self.has_autocommitted &= !response.commits;
        Ok(response)
    }

    /// Learns what a statement has returned. Returns whether the worker may go on.
    fn go_on(&mut self, place: usize, rows: &Rows) -> Result<bool, Halt> {
        let query = &self.plan.queries[place];
        if query.statement.written[0].is_any(&["LOCK", "UNLOCK"]) {
            self.has_locked_tables = query.statement.has("WRITE");
        }
        self.row_count =
            if query.writes || rows.columns.is_empty() { rows.changed.cast_signed() } else { -1 };
        let needs_row = query.counts_rows && !query.statement.allows_zero_rows;
        if needs_row && query.count(rows) == 0 {
            return Ok(false);
        }
        let later = &self.plan.rest_of_role(place)[1..];
        let mut used: BTreeSet<_> = rows.columns.iter().map(|name| name.to_lowercase()).collect();
        used.retain(|name| later.iter().any(|later| later.statement.uses_value(name)));
        if used.contains(TOKEN) && self.exercise.has_lock_service() {
            return Err(query.token_mistake(&self.plan.queries[..place]).into());
        }
        if !used.is_empty() && rows.rows.len() > 1 {
            self.several_rows_line.get_or_insert(query.line());
        }
        query.learn(&used, rows, &mut self.values)?;
        for name in used {
            match rows.place_of(&name).and_then(|place| rows.casts.get(place)?.clone()) {
                Some(cast) => self.casts.insert(name, cast),
                None => self.casts.remove(&name),
            };
        }
        let is_last = place + 1 == self.plan.steps[self.step].end;
        self.message = if is_last { Message::Commit } else { Message::Query(place + 1) };
        Ok(true)
    }
}
