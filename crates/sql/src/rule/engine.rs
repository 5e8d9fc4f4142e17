//! What the rule and its explanations need of whatever runs the statements: SQLite, or the
//! user's own server.

use super::{
    clock::Clock,
    limit::Halt,
    plan::Plan,
    rows::{ColumnName, Rows, Table},
};
use crate::script::{file::Exercise, value::Values};
use std::{rc::Rc, time::Duration};

/// The number of a content: the rows of all tables, and the time that has passed since the setup.
pub(crate) type Content = u32;

/// The content after the setup and the migration.
pub(crate) const START: Content = 0;

/// What came of one statement.
pub(crate) struct Effect {
    /// Afterwards, as its own transaction sees it.
    pub(crate) content: Content,
    /// Its rows, or the constraint that it has violated.
    pub(crate) outcome: Result<Rows, String>,
    /// A `decimal` column got a value halfway between two that it can hold.
    pub(crate) rounding_tie: bool,
}

/// What each of some queries returns.
pub(crate) type Found = Rc<[Rows]>;

/// What a worker does if nothing disturbs it.
#[derive(Clone, Default)]
pub(crate) struct RunAlone {
    /// After each step that has had its effect.
    pub(crate) contents: Vec<Content>,
    pub(crate) has_succeeded: bool,
    /// The place in `contents` of the step that has taken the lock.
    pub(crate) grant_step: Option<usize>,
    /// The place of the step that has ended a job.
    pub(crate) job_end_step: Option<usize>,
    /// The line that has rejected the worker.
    pub(crate) rejecting_line: Option<u32>,
}

impl RunAlone {
    /// Adds a step that has committed.
    pub(crate) fn add_step(&mut self, content: Content, grants: bool, ends_job: bool) {
        if grants {
            self.grant_step.get_or_insert(self.contents.len());
        }
        if ends_job {
            self.job_end_step.get_or_insert(self.contents.len());
        }
        self.contents.push(content);
    }

    /// What the run has left of the content at its start.
    pub(crate) fn end(&self, start: Content) -> Content {
        self.contents.last().copied().unwrap_or(start)
    }
}

/// A worker is paused after so many steps, and then finds this content.
#[derive(Clone, Copy)]
pub(crate) struct Interruption {
    pub(crate) steps: usize,
    pub(crate) content: Content,
}

/// Runs one script on numbered contents of its tables.
pub(crate) trait Engine<'e> {
    fn exercise(&self) -> &'e Exercise;

    fn plan(&self) -> &'e Plan<'e>;

    /// `None` if the script reads no clock. Then no time passes.
    fn clock(&self) -> Option<Clock>;

    /// How long after the setup it is.
    fn elapsed(&self, content: Content) -> Duration;

    /// The same rows, that long after the setup.
    fn at_time(&mut self, content: Content, elapsed: Duration) -> Result<Content, Halt>;

    /// With sorted rows.
    fn tables(&self, content: Content) -> Vec<Table>;

    /// The columns in which the script has ids generated.
    fn generated_columns(&self) -> Vec<ColumnName>;

    /// What matters of a content.
    fn result(&mut self, content: Content) -> Result<Found, Halt>;

    /// What the queries below `-- never` find.
    fn never(&mut self, content: Content) -> Result<Found, Halt>;

    /// Runs a worker's statements. It starts with these values.
    fn run_alone(
        &mut self,
        content: Content,
        worker: usize,
        values: Values,
    ) -> Result<RunAlone, Halt>;

    /// The same, but other workers change the tables during one pause.
    fn run_interrupted(
        &mut self,
        content: Content,
        worker: usize,
        values: Values,
        interruption: Interruption,
    ) -> Result<RunAlone, Halt>;

    /// Runs the statement at this place in the plan.
    fn effect(
        &mut self,
        place: usize,
        content: Content,
        values: &Values,
    ) -> Result<Rc<Effect>, Halt>;

    /// Counts memory against [`crate::Limit::ALL_BYTES`].
    fn spend(&mut self, bytes: usize) -> Result<(), Halt>;

    /// The same rows, after this wait.
    fn later(&mut self, content: Content, wait: Duration) -> Result<Content, Halt> {
        if wait.is_zero() {
            return Ok(content);
        }
        self.at_time(content, self.elapsed(content) + wait)
    }

    /// What the first worker of an order finds.
    fn first_content(&mut self) -> Result<Content, Halt> {
        self.later(START, self.clock().map_or(Duration::ZERO, |clock| clock.delay))
    }

    /// Runs a worker with its request, and with the token of this grant if there's a lock service.
    fn run_turn(
        &mut self,
        content: Content,
        worker: usize,
        grant: usize,
    ) -> Result<RunAlone, Halt> {
        self.run_alone(content, worker, self.exercise().first_values(worker, grant))
    }

    /// How many long pauses have gone before a content.
    fn waits_before(&self, content: Content) -> usize {
        self.clock().map_or(0, |clock| clock.waits_in(self.elapsed(content)))
    }

    /// The table of each part of a result. The queries below `-- result` have none.
    fn table_names(&self, result: &[Rows]) -> Vec<Option<String>> {
        if !self.exercise().result.is_empty() {
            return vec![None; result.len()];
        }
        // A result has the tables in their order, less those in which no column counts.
        let mut tables = self.tables(START).into_iter();
        let name = |part: &Rows| {
            let has_columns =
                |table: &Table| part.columns.iter().all(|name| table.rows.columns.contains(name));
            tables.find(has_columns).map(|table| table.name)
        };
        result.iter().map(name).collect()
    }

    fn is_forbidden(&mut self, content: Content) -> Result<bool, Halt> {
        if self.exercise().never.is_empty() {
            return Ok(false);
        }
        Ok(self.never(content)?.iter().any(|found| !found.rows.is_empty()))
    }
}
