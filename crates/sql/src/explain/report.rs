//! What came of a check, on either engine.

use super::{
    damage::DamageKind,
    doubt::{Doubt, DoubtKind},
    example::Example,
    hint::{Hint, UnusedResult, counted_attempts, hints, seeming_grants, unused_result},
    place::Place,
    turns::{Turns, turns},
};
use crate::{
    rule::{
        deadlines::{Deadlines, Probe},
        engine::{Engine, START},
        judge::Judge,
        lease::{Lease, unexpired_lease},
        limit::{Halt, Limit},
        plan::{Plan, Query, is_same_transaction},
        recovery::Stuck,
        rows::{ColumnName, is_same},
        settings::Settings,
        trace::Event,
    },
    script::{
        columns::{Assignment, assignments},
        file::{Exercise, Lock},
    },
};
use fencelab::explore::Answer;
use std::{
    collections::{BTreeMap, BTreeSet},
    time::Duration,
};

/// What came of trying every order.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Report {
    /// [`Answer::NothingToBreak`] means "not proved".
    pub answer: Answer,
    /// How many different states the last search had, added up for all data.
    pub states: u32,
    /// If it's broken: an order that needs no pause and no fault, if possible.
    pub example: Option<Example>,
    /// It's an answer that rules out a takeover, so it's broken even without an example.
    pub stuck: Option<Stuck>,
    /// It's broken, but only if a lease expires while its worker is running.
    pub needs_long_pause: bool,
    /// Why it's not proved.
    pub doubt: Option<Doubt>,
    /// If it's safe: what wasn't proved, but is [accepted](Exercise::accept_doubts).
    pub accepted_doubt: Option<Doubt>,
    /// What has stopped it, and the line of the statement that reached that limit.
    pub limit: Option<(Limit, Option<u32>)>,
    /// If it's safe: where the user's own code has to stop.
    pub rejecting_lines: RejectingLines,
    /// If it's safe, and there's no order in which all workers succeed that could: the most that do.
    pub successes_max: Option<usize>,
    /// It's safe, and the result is always what it was at the start.
    pub result_never_changes: bool,
    /// If it's safe: the writes of the roles that have never changed a row, in any order.
    pub idle_lines: BTreeSet<u32>,
    /// If it's safe without a server: the first line of a step that may meet a deadlock.
    pub untried_deadlock_line: Option<u32>,
    /// If it's safe without a server: where the workers of a deadlock would wait for each other.
    pub crossed_locks: Vec<Place>,
    /// The places in the script of the statements that [seem to take a lease](Hint::UnmarkedGrant).
    pub seeming_grants: Vec<usize>,
    /// If it's not proved because of those: what comes of marking them.
    pub marked_report: Option<Box<Report>>,
    /// What the author has to know before anything else, the most important first.
    pub hints: Vec<Hint>,
    /// What the workers end with in turns, unless it's broken or an answer to an exercise.
    pub turns: Option<Turns>,
    /// Some order has left work that the workers did when they polled again.
    pub has_polled: bool,
    /// The script may be for MySQL, and needs the count of an `UPDATE` that may change no value.
    pub counts_matched_rows: bool,
    /// Who has granted the lock.
    pub lock: Lock,
    /// Their names.
    pub workers: Vec<String>,
    /// If the script reads our clock.
    pub time: Option<TimeTried>,
    /// The first line with a `:now` that a request gives. No pause has changed that one.
    pub own_now_line: Option<u32>,
    /// They get times or random values, so only whether they're NULL has counted.
    pub varying_columns: Vec<ColumnName>,
    /// What was assumed.
    pub settings: Settings,
    /// If a server has run the script. Then [`Self::states`] counts orders.
    pub server: Option<ServerRun>,
}

/// How much time the orders have let pass.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TimeTried {
    /// The length of the longest pause.
    pub longest_pause: Duration,
    /// What pauses of other lengths do.
    pub deadlines: Deadlines,
    /// That length is from `-- longest pause`.
    pub is_capped: bool,
    /// No order has had more, before its retries.
    pub long_pauses: u8,
    /// The script has our `:now`.
    pub uses_now: bool,
}

/// An order in which workers wait for each other, until the server rejects one of them.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Deadlock {
    /// The rejected worker, and the line on which it has waited.
    pub victim: Place,
    /// Up to that rejection.
    pub events: Vec<Event>,
}

/// The runs in which workers have sent their statements at the same moment.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Races {
    /// Each reads and then writes or locks, and no pause can come between the two.
    pub lines: BTreeSet<u32>,
    /// How many have run.
    pub count: u32,
}

/// The server that has run a script, and how far it went.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ServerRun {
    /// With its version.
    pub name: String,
    /// Those of the script's transactions.
    pub isolation_levels: Vec<String>,
    /// No order has had more.
    pub pauses: u8,
    /// The first line with a clock that we can't set.
    pub clock_line: Option<u32>,
    /// The first order with a deadlock, if nothing else goes wrong.
    pub deadlock: Option<Deadlock>,
    /// If the orders can't pause inside some statement.
    pub races: Option<Races>,
    /// The first line that has returned several rows, of which only the first gave values.
    pub several_rows_line: Option<u32>,
    /// The first line with a `GET_LOCK` whose timeout no order has reached.
    pub untried_timeout_line: Option<u32>,
    /// Its first message for each line that it has refused in some order.
    pub refusals: BTreeMap<u32, String>,
    /// Its message, if it has refused the statement of the last worker that was rejected.
    pub last_refusal: Option<String>,
}

impl Report {
    /// Without a verdict yet.
    pub(crate) fn new(exercise: &Exercise, settings: Settings) -> Self {
        Self {
            answer: Answer::Stopped,
            states: 0,
            example: None,
            stuck: None,
            needs_long_pause: false,
            doubt: None,
            accepted_doubt: None,
            limit: None,
            rejecting_lines: RejectingLines::default(),
            successes_max: None,
            result_never_changes: false,
            idle_lines: BTreeSet::new(),
            untried_deadlock_line: None,
            crossed_locks: Vec::new(),
            seeming_grants: Vec::new(),
            marked_report: None,
            hints: Vec::new(),
            turns: None,
            has_polled: false,
            counts_matched_rows: false,
            lock: exercise.lock,
            workers: exercise.workers.iter().map(|worker| worker.name.clone()).collect(),
            time: None,
            own_now_line: None,
            varying_columns: Vec::new(),
            settings,
            server: None,
        }
    }

    pub(crate) fn note_time(&mut self, engine: &dyn Engine, long_pauses: u8) {
        let (exercise, plan) = (engine.exercise(), engine.plan());
        self.own_now_line = plan.own_now_line(exercise);
        self.time = engine.clock().map(|clock| TimeTried {
            longest_pause: clock.longest_pause,
            deadlines: Deadlines::default(),
            is_capped: exercise.longest_pause.is_some(),
            long_pauses,
            uses_now: plan.queries.iter().any(|query| query.uses_now),
        });
    }

    pub(crate) fn note_deadlines(&mut self, deadlines: &Deadlines) {
        if let Some(time) = &mut self.time {
            time.deadlines.clone_from(deadlines);
        }
    }

    /// After the search: adds what only concerns the author of a whole file.
    pub(crate) fn note_own_script(
        &mut self,
        engine: &mut dyn Engine,
        judge: &Judge,
        probe: &Probe,
    ) -> Result<(), Halt> {
        self.has_polled = judge.has_polled;
        if self.example.is_none() {
            self.turns = Some(turns(engine, &judge.serials[0])?);
        }
        if let Some(example) = &mut self.example {
            if let Some(damage) = &mut example.damage
                && damage.kind == DamageKind::Forbidden
            {
                damage.query_line = Some(engine.exercise().never[damage.query].line());
            }
            self.hints.extend(counted_attempts(engine, judge, example, &self.varying_columns));
        } else if self.doubt.is_none()
            && self.answer != Answer::Broken
            && let Some(Lease { line, column, should_expire }) =
                unexpired_lease(engine, probe, self.settings)?
        {
            if should_expire {
                let reads_clock = engine.clock().is_some();
                self.answer = Answer::NothingToBreak;
                self.doubt = Some(DoubtKind::NeverExpired { column, reads_clock }.at(line));
            } else {
                self.hints.push(Hint::NeverExpires(line));
            }
        }
        let RejectingLines { no_row, violation, .. } = &self.rejecting_lines;
        if let Some(unused) = unused_result(engine.plan(), no_row, violation) {
            self.note_unused_result(unused);
        }
        self.hints.extend(hints(engine, judge, probe, self.settings, self.example.as_ref()));
        if self.hints.iter().any(|hint| matches!(hint, Hint::UnmarkedGrant(_))) {
            self.seeming_grants = seeming_grants(engine);
        }
        Ok(())
    }

    fn note_unused_result(&mut self, UnusedResult { line, column, has_other_use }: UnusedResult) {
        let would_pass =
            self.example.is_none() && self.doubt.is_none() && self.answer != Answer::Broken;
        if would_pass && !has_other_use {
            self.answer = Answer::NothingToBreak;
            self.doubt = Some(DoubtKind::UnusedResult(column).at(line));
        } else {
            self.hints.insert(0, Hint::UnusedResult { line, column });
        }
    }

    /// The file with its seeming leases marked as grants, if a pass depends on that reading too.
    pub(crate) fn marked_reading(&self, exercise: &Exercise) -> Option<Exercise> {
        let is_needed = self.answer == Answer::Safe && !self.seeming_grants.is_empty();
        is_needed.then(|| exercise.with_grants(&self.seeming_grants))
    }

    /// Keeps a pass only if [that reading](Self::marked_reading) has passed too.
    pub(crate) fn note_marked_reading(&mut self, marked: Self) {
        let mut hints = self.hints.iter().enumerate();
        let found = hints.find(|(_, hint)| matches!(hint, Hint::UnmarkedGrant(_)));
        let Some((place, &Hint::UnmarkedGrant(line))) = found else { return };
        match marked.answer {
            Answer::Safe => self.hints[place] = Hint::HoldsAsGrant(line),
            Answer::Stopped => {
                self.answer = Answer::Stopped;
                self.limit = marked.limit;
            }
            Answer::Broken | Answer::NothingToBreak => {
                self.hints.remove(place);
                self.answer = Answer::NothingToBreak;
                self.doubt = Some(DoubtKind::UnmarkedLease.at(line));
                self.marked_report = Some(Box::new(marked));
            }
        }
    }

    /// Notes what makes a safe answer say less than it seems to.
    pub(crate) fn note_unexercised(
        &mut self,
        engine: &mut dyn Engine,
        judge: &Judge,
        most_successes: usize,
        changing_lines: &BTreeSet<u32>,
        is_answer: bool,
    ) -> Result<(), Halt> {
        let at_start = engine.result(START)?;
        self.result_never_changes =
            judge.serials.iter().all(|serial| is_same(serial.result(), &at_start));
        // An answer isn't to blame for the workers that its exercise rejects.
        let possible = judge.serials.iter().map(|serial| judge.successes(&serial.succeeded)).max();
        let all = (0..self.workers.len()).filter(|worker| !judge.only_cleans_up(*worker)).count();
        let expected = possible.filter(|_| is_answer).unwrap_or(all);
        self.successes_max = Some(most_successes).filter(|most| *most < expected);
        let plan = engine.plan();
        self.counts_matched_rows = counts_matched_rows(plan);
        let job_ends = plan.queries.iter().filter(|query| query.ends_job && query.may_write);
        let unused = job_ends.map(Query::line).filter(|line| !changing_lines.contains(line));
        self.hints.extend(unused.map(Hint::JobNeverEnded));
        for role in
            plan.queries.chunk_by(|one, next| one.role == next.role).filter(|_| plan.has_roles())
        {
            let writes: Vec<_> =
                role.iter().filter(|query| query.may_write).map(Query::line).collect();
            let has_hint = role.iter().any(|query| query.ends_job);
            if !has_hint && !writes.iter().any(|line| changing_lines.contains(line)) {
                self.idle_lines.extend(writes);
            }
        }
        Ok(())
    }
}

fn counts_matched_rows(plan: &Plan) -> bool {
    let mut statements = plan.queries.iter().map(|query| query.statement);
    let is_for_postgresql = statements.clone().any(|statement| {
        statement.has("ON CONFLICT")
            || statement.tokens[0].is("UPDATE") && statement.has("RETURNING")
    });
    !is_for_postgresql
        && statements.any(|statement| {
            let all = assignments(&statement.tokens);
            !statement.allows_zero_rows
                && !all.is_empty()
                && !all.iter().any(Assignment::is_counter)
        })
}

/// The lines that have rejected a worker in some order.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct RejectingLines {
    /// By finding or changing no row.
    pub no_row: BTreeSet<u32>,
    /// By violating a constraint.
    pub violation: BTreeSet<u32>,
    /// Those of [`Self::no_row`] that a write follows. Code that ignores their row count still
    /// sends that write.
    pub guards: BTreeSet<u32>,
    /// Those of [`Self::no_row`] that follow a write of their own transaction.
    pub rollbacks: BTreeSet<u32>,
    /// Those of [`Self::no_row`] such as `SELECT GET_LOCK(…)`, which return a row even if the lock is denied.
    pub lock_calls: BTreeSet<u32>,
}

impl RejectingLines {
    /// Adds what an engine has seen while it ran this plan.
    pub(crate) fn add(&mut self, seen: &Self, plan: &Plan) {
        self.no_row.extend(&seen.no_row);
        self.violation.extend(&seen.violation);
        for (place, query) in plan.queries.iter().enumerate() {
            let guards_write = plan.rest_of_role(place)[1..].iter().any(|later| later.may_write);
            if guards_write && seen.no_row.contains(&query.line()) {
                self.guards.insert(query.line());
            }
            let always_has_row = query.is_lock_call() && !query.statement.has("WHERE");
            if always_has_row && seen.no_row.contains(&query.line()) {
                self.lock_calls.insert(query.line());
            }
            let mut earlier = plan.queries[..place].iter();
            let follows_write = earlier.any(|own| own.may_write && is_same_transaction(own, query));
            if follows_write && seen.no_row.contains(&query.line()) {
                self.rollbacks.insert(query.line());
            }
        }
    }

    /// The line that workers have got furthest to.
    pub(crate) fn last(&self) -> u32 {
        self.no_row.union(&self.violation).max().copied().unwrap_or(1)
    }
}
