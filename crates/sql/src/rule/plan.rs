//! Groups a script's statements into the steps that PostgreSQL and MySQL make atomic.

use super::rows::Rows;
use crate::script::{
    columns::assignments,
    file::{Exercise, Lock, Script},
    lex::{Token, orderings},
    mistake::{Mistake, Problem},
    statement::{Purpose, Statement},
    value::{NOW, TOKEN, Value, Values},
};
use std::{collections::BTreeSet, ops::Range};

/// What a statement does.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Description {
    /// The names of the columns that it returns.
    pub columns: Vec<String>,
    /// What SQLite's authorizer was asked.
    pub accesses: Vec<Access>,
}

impl Description {
    pub(crate) fn writes(&self) -> bool {
        self.accesses.iter().any(|access| matches!(access, Access::Write(_)))
    }
}

/// One question to the authorizer.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Access {
    /// It reads this table.
    Read(String),
    /// It inserts, updates or deletes rows of this table.
    Write(String),
    /// It is or has a `SELECT`.
    Select,
    /// It calls this function.
    Function(String),
}

/// A statement of a script, and where it stands.
pub(crate) struct Position<'s> {
    pub(crate) statement: &'s Statement,
    /// The place of its role.
    pub(crate) role: usize,
    /// Its transaction, by the place of the `BEGIN` in the script.
    pub(crate) transaction: Option<usize>,
    /// The statements of its role that follow it.
    pub(crate) later: &'s [Statement],
}

/// The statements of one role, other than `BEGIN` and `COMMIT`.
pub(crate) fn positions(script: &Script, role: usize) -> Vec<Position<'_>> {
    let places = script.roles[role].statements.clone();
    let mut all = Vec::new();
    let mut transaction = None;
    for place in places.clone() {
        let statement = &script.statements[place];
        if [Purpose::Begin, Purpose::Commit].contains(&statement.purpose) {
            transaction = (statement.purpose == Purpose::Begin).then_some(place);
        } else {
            let later = &script.statements[place + 1..places.end];
            all.push(Position { statement, role, transaction, later });
        }
    }
    all
}

/// The names of the values that every worker of a role starts with.
pub(crate) fn request_values(
    exercise: &Exercise,
    script: &Script,
    role: usize,
) -> BTreeSet<String> {
    let workers = exercise.workers.iter().enumerate();
    let own = workers.filter(|(_, worker)| script.role_of(worker) == Some(role));
    let names = own.map(|(worker, _)| exercise.first_values(worker, 0).into_keys().collect());
    names.reduce(|common: BTreeSet<_>, own| &common & &own).unwrap_or_default()
}

/// A statement that reads or writes rows.
pub(crate) struct Query<'s> {
    pub(crate) statement: &'s Statement,
    pub(crate) description: Description,
    /// The place of its role.
    pub(crate) role: usize,
    /// Its transaction, by the place of the `BEGIN` in the script.
    pub(crate) transaction: Option<usize>,
    /// The `COMMIT` of that transaction.
    pub(crate) commit: Option<&'s Statement>,
    /// It inserts, updates or deletes, and its row count is about that.
    pub(crate) writes: bool,
    /// It does that, or it calls a routine that does.
    pub(crate) may_write: bool,
    /// It has a row count, unlike `SET` or `CALL`.
    pub(crate) counts_rows: bool,
    /// Its success is the grant of the lock.
    pub(crate) takes_lock: bool,
    /// If it changes a row, another worker's job is over for good.
    pub(crate) ends_job: bool,
    /// Its own tokens, and those of each routine, trigger and view that it sets off.
    pub(crate) code: Vec<Vec<Token>>,
    /// It has a `:now` that is ours, at least for some worker.
    pub(crate) uses_now: bool,
    /// What it does can depend on our clock, in that way or in any other.
    pub(crate) reads_clock: bool,
    /// If it reads the clock: how often it asks whether one value is greater than another.
    pub(crate) time_comparisons: usize,
    /// The columns that a later statement uses as values.
    pub(crate) used_columns: BTreeSet<String>,
    /// The names of the values that each of its workers starts with.
    pub(crate) requested: BTreeSet<String>,
    /// On a server: the earlier line whose snapshot this query reads under `REPEATABLE READ`.
    pub(crate) snapshot_line: Option<u32>,
}

impl<'s> Query<'s> {
    /// `requested` are the [`request_values`] of its role.
    pub(crate) fn new(
        exercise: &Exercise,
        Position { statement, role, transaction, later }: Position<'s>,
        description: Description,
        requested: &BTreeSet<String>,
    ) -> Self {
        let columns = description.columns.iter().map(|column| column.to_lowercase());
        let used = columns.filter(|column| later.iter().any(|later| later.uses_value(column)));
        let uses_now = statement.uses_value(NOW) && !requested.contains(NOW);
        Self {
            statement,
            role,
            transaction,
            commit: transaction.and(later.iter().find(|later| later.purpose == Purpose::Commit)),
            writes: description.writes(),
            may_write: description.writes(),
            counts_rows: statement.purpose != Purpose::Command,
            takes_lock: statement.takes_lock && exercise.lock == Lock::Statement,
            ends_job: statement.ends_job && exercise.script.can_end_job(),
            code: vec![statement.tokens.clone()],
            uses_now,
            reads_clock: uses_now,
            time_comparisons: if uses_now { orderings(&statement.tokens) } else { 0 },
            used_columns: used.collect(),
            requested: requested.clone(),
            snapshot_line: None,
            description,
        }
    }

    pub(crate) fn finds_row(&self, outcome: &Result<Rows, String>) -> bool {
        outcome.as_ref().is_ok_and(|rows| self.count(rows) > 0)
    }

    /// Whether it may have changed a row, for all that its outcome says.
    pub(crate) fn has_written(&self, outcome: &Result<Rows, String>) -> bool {
        let counts_its_writes = self.writes && self.counts_rows;
        self.may_write && outcome.is_ok() && (!counts_its_writes || self.finds_row(outcome))
    }

    /// Whether this outcome gives its worker the lock.
    pub(crate) fn grants(&self, outcome: &Result<Rows, String>) -> bool {
        self.takes_lock && (self.finds_row(outcome) || !self.counts_rows && outcome.is_ok())
    }

    /// Whether this outcome ends a job, once its step commits.
    pub(crate) fn has_ended_job(&self, outcome: &Result<Rows, String>) -> bool {
        self.ends_job && self.has_written(outcome)
    }

    /// Whether its code has this name, in any case.
    pub(crate) fn names(&self, name: &str) -> bool {
        let name = Some(name.to_lowercase());
        self.code.iter().flatten().any(|token| token.name() == name)
    }

    /// Whether a `SET` in its code assigns to this column.
    pub(crate) fn sets(&self, column: &str) -> bool {
        let mut all = self.code.iter().flat_map(|tokens| assignments(tokens));
        all.any(|assignment| assignment.column == column.to_lowercase())
    }

    /// The mistake of returning a `token` where a lock service hands one out. `earlier` are the
    /// queries before this one, since MySQL needs a second statement to return a token.
    pub(crate) fn token_mistake(&self, earlier: &[Query]) -> Mistake {
        let mut own_role = earlier.iter().chain([self]).filter(|query| query.role == self.role);
        let grant = own_role.rfind(|query| query.may_write && !query.statement.uses_value(TOKEN));
        match grant {
            Some(grant) => Problem::UnmarkedGrant.at(grant.line()),
            None => Problem::TokenIsTaken.at(self.line()),
        }
    }

    pub(crate) fn line(&self) -> u32 {
        self.statement.line()
    }

    /// Whether it holds a row lock until its step ends.
    pub(crate) fn locks(&self) -> bool {
        self.writes || self.transaction.is_some() && self.statement.has("FOR UPDATE")
    }

    /// These columns of the first row that it has returned become values. Without a row, they're
    /// NULL.
    pub(crate) fn learn(
        &self,
        columns: &BTreeSet<String>,
        rows: &Rows,
        values: &mut Values,
    ) -> Result<(), Mistake> {
        for name in columns {
            let cell = rows.cells(name).next();
            if !self.requested.contains(name) {
                values.insert(name.clone(), cell.cloned().unwrap_or(Value::Null));
            } else if cell.is_some_and(|cell| Some(cell) != values.get(name)) {
                return Err(Problem::HiddenValue(name.clone()).at(self.line()));
            }
        }
        Ok(())
    }

    /// A function such as `GET_LOCK` returns a row even if it doesn't get the lock.
    pub(crate) fn is_lock_call(&self) -> bool {
        self.takes_lock && !self.writes && !self.statement.has("FROM")
    }

    fn denies_lock(&self, rows: &Rows) -> bool {
        if !self.is_lock_call() {
            return false;
        }
        let refusals = [Value::Null, Value::Integer(0), Value::Text("false".to_owned())];
        rows.rows.iter().any(|row| row.len() == 1 && refusals.contains(&row[0]))
    }

    /// How many rows it has changed or found.
    pub(crate) fn count(&self, rows: &Rows) -> u64 {
        if self.denies_lock(rows) {
            return 0;
        }
        // MySQL's `SELECT … INTO` returns nothing.
        if self.writes || rows.columns.is_empty() { rows.changed } else { rows.rows.len() as u64 }
    }
}

/// A script, ready to be run.
pub(crate) struct Plan<'s> {
    /// Those of one role after the other.
    pub(crate) queries: Vec<Query<'s>>,
    /// The places of each step's queries. A step takes effect as a whole, or not at all.
    pub(crate) steps: Vec<Range<usize>>,
    /// For each step: the names of the values that its role uses from there on.
    pub(crate) needed_values: Vec<BTreeSet<&'s str>>,
    /// For each worker: the places of its steps.
    pub(crate) steps_of: Vec<Range<usize>>,
}

/// Whether the second query belongs to the step that begins with the first.
type GoesOn = fn(&Query, &Query) -> bool;

impl<'s> Plan<'s> {
    /// With the steps that SQLite takes.
    pub(crate) fn new(exercise: &Exercise, script: &Script, queries: Vec<Query<'s>>) -> Self {
        Self::grouped(exercise, script, queries, goes_on)
    }

    /// With a step for each commit. On a server, a worker can also be paused within a step.
    #[cfg(not(target_arch = "wasm32"))]
    pub(crate) fn by_commits(exercise: &Exercise, queries: Vec<Query<'s>>) -> Self {
        Self::grouped(exercise, &exercise.script, queries, is_same_transaction)
    }

    fn grouped(
        exercise: &Exercise,
        script: &Script,
        queries: Vec<Query<'s>>,
        goes_on: GoesOn,
    ) -> Self {
        let mut steps: Vec<Range<usize>> = Vec::new();
        for (place, query) in queries.iter().enumerate() {
            match steps.last_mut() {
                Some(step) if goes_on(&queries[step.start], query) => step.end += 1,
                _ => steps.push(place..place + 1),
            }
        }
        let mut steps_of = Vec::new();
        for worker in &exercise.workers {
            let role = script.role_of(worker).unwrap_or(0);
            let start = steps.partition_point(|step| queries[step.start].role < role);
            let end = steps.partition_point(|step| queries[step.start].role <= role);
            steps_of.push(start..end);
        }
        let mut plan = Self { queries, steps, needed_values: Vec::new(), steps_of };
        let from_each_step = plan.steps.iter().map(|step| values_of(plan.rest_of_role(step.start)));
        plan.needed_values = from_each_step.collect();
        plan
    }

    /// The query at this place, and those of its role that follow it.
    pub(crate) fn rest_of_role(&self, place: usize) -> &[Query<'s>] {
        let rest = &self.queries[place..];
        &rest[..rest.partition_point(|query| query.role == rest[0].role)]
    }

    /// The step that a worker runs after this one, unless that was its last.
    pub(crate) fn step_after(&self, step: usize) -> Option<usize> {
        let [own, next] = [self.steps.get(step)?, self.steps.get(step + 1)?];
        (self.queries[own.start].role == self.queries[next.start].role).then_some(step + 1)
    }

    pub(crate) fn queries_of(&self, step: usize) -> &[Query<'s>] {
        &self.queries[self.steps[step].clone()]
    }

    /// All queries of a worker's role.
    pub(crate) fn queries_of_worker(&self, worker: usize) -> &[Query<'s>] {
        match self.steps_of[worker].clone().next() {
            Some(first_step) => self.rest_of_role(self.steps[first_step].start),
            None => &[],
        }
    }

    pub(crate) fn takes_lock(&self, worker: usize) -> bool {
        self.queries_of_worker(worker).iter().any(|query| query.takes_lock)
    }

    pub(crate) fn uses_value(&self, name: &str) -> bool {
        self.queries.iter().any(|query| query.statement.uses_value(name))
    }

    pub(crate) fn has_roles(&self) -> bool {
        self.steps_of.iter().any(|steps| *steps != self.steps_of[0])
    }

    /// The first line with a `:now` that a request gives, so that no pause changes it.
    pub(crate) fn own_now_line(&self, exercise: &Exercise) -> Option<u32> {
        let workers = exercise.workers.iter().zip(&self.steps_of);
        let with_own = workers.filter(|(worker, _)| worker.values.contains_key(NOW));
        let queries =
            with_own.flat_map(|(_, steps)| steps.clone()).flat_map(|step| self.queries_of(step));
        queries.filter(|query| query.statement.uses_value(NOW)).map(Query::line).min()
    }
}

/// From its first lock on, a transaction is one step.
fn goes_on(first_of_step: &Query, next: &Query) -> bool {
    first_of_step.locks() && is_same_transaction(first_of_step, next)
}

pub(crate) fn is_same_transaction(one: &Query, other: &Query) -> bool {
    one.transaction.is_some() && one.transaction == other.transaction
}

fn values_of<'s>(queries: &[Query<'s>]) -> BTreeSet<&'s str> {
    let values = queries.iter().flat_map(|query| query.statement.values());
    values.map(|value| &*value.text).collect()
}
