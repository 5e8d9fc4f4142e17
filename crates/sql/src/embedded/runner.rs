//! Runs a script's steps. SQLite runs a statement once for each content and values.

use super::{
    contents::{Contents, FIRST_SECOND},
    list::Watch,
    queries::Queries,
    text::sqlite_text,
};
use crate::{
    explain::report::RejectingLines,
    rule::{
        clock::{Clock, now_at},
        engine::{Content, Effect, Engine, Found, Interruption, RunAlone},
        limit::Halt,
        plan::{Plan, Query},
        rows::{ColumnName, Table},
        trace::StatementRun,
    },
    script::{
        file::Exercise,
        value::{NOW, Value, Values},
    },
};
use rustc_hash::FxHashMap;
use std::{
    collections::{BTreeSet, HashMap},
    rc::Rc,
    time::Duration,
};

/// About what a hash map takes for a small entry, with its spare room.
const ENTRY_BYTES: usize = 64;

/// The number of a worker's values.
pub(crate) type ValuesId = u32;

/// What came of one step.
#[derive(Clone, Copy, Default)]
pub(crate) struct Stepped {
    /// If it was rejected: as it was before.
    pub(crate) content: Content,
    /// What the worker still needs afterwards. `None` if it was rejected.
    pub(crate) values: Option<ValuesId>,
    /// It has given its worker the lock.
    pub(crate) grants: bool,
    /// The place of its query that has ended a job.
    pub(crate) job_end: Option<usize>,
    pub(crate) rejecting_line: Option<u32>,
}

/// How many of a step's statements with `:now` get an earlier time, and how much earlier.
#[derive(Clone, Copy, Default)]
pub(crate) struct Staleness {
    pub(crate) statements: usize,
    pub(crate) age: Duration,
}

pub(crate) struct Runner<'r> {
    pub(crate) exercise: &'r Exercise,
    pub(crate) plan: &'r Plan<'r>,
    pub(crate) contents: Contents<'r>,
    pub(crate) watch: Watch<'r>,
    pub(crate) rejecting_lines: RejectingLines,
    /// The lines that have changed a row in some order.
    pub(crate) changing_lines: BTreeSet<u32>,
    /// Empty until [`crate::check`] knows what matters.
    pub(crate) result: Queries,
    never: Queries,
    pub(super) clock: Option<Clock>,
    /// Each query as SQLite gets it.
    texts: Vec<String>,
    values: Vec<Rc<Values>>,
    values_ids: HashMap<Rc<Values>, ValuesId>,
    /// By worker and grant.
    first_values: FxHashMap<(usize, usize), ValuesId>,
    effects: HashMap<(usize, Content, Vec<Value>), Rc<Effect>>,
    steps: FxHashMap<(usize, Content, ValuesId), Stepped>,
}

impl<'r> Runner<'r> {
    pub(crate) fn new(
        exercise: &'r Exercise,
        plan: &'r Plan,
        contents: Contents<'r>,
        watch: Watch<'r>,
    ) -> Self {
        let judges = exercise.result.iter().chain(&exercise.never).any(|own| own.uses_value(NOW));
        let reads_clock = judges || plan.queries.iter().any(|query| query.reads_clock);
        Self {
            clock: reads_clock.then(|| Clock::new(Clock::start_in(FIRST_SECOND), exercise, judges)),
            exercise,
            plan,
            contents,
            watch,
            rejecting_lines: RejectingLines::default(),
            changing_lines: BTreeSet::new(),
            result: Queries::default(),
            never: Queries::of(&exercise.never),
            texts: plan.queries.iter().map(|query| sqlite_text(&query.statement.tokens)).collect(),
            values: Vec::new(),
            values_ids: HashMap::new(),
            first_values: FxHashMap::default(),
            effects: HashMap::new(),
            steps: FxHashMap::default(),
        }
    }

    /// What a worker knows when it starts with this grant.
    pub(crate) fn first_values(&mut self, worker: usize, grant: usize) -> Result<ValuesId, Halt> {
        if let Some(&known) = self.first_values.get(&(worker, grant)) {
            return Ok(known);
        }
        let first_step = self.plan.steps_of[worker].clone().next();
        let id = self.keep_for(first_step, self.exercise.first_values(worker, grant))?;
        self.first_values.insert((worker, grant), id);
        Ok(id)
    }

    /// Numbers those of the values that this step or a later one uses. After the last step, none.
    fn keep_for(&mut self, step: Option<usize>, mut values: Values) -> Result<ValuesId, Halt> {
        values.retain(|name, _| {
            step.is_some_and(|step| self.plan.needed_values[step].contains(&**name))
        });
        if let Some(&known) = self.values_ids.get(&values) {
            return Ok(known);
        }
        // A `BTreeMap` has room for eleven entries at least.
        let own_bytes: usize = values.values().map(Value::bytes).sum();
        self.contents.spend(own_bytes + (11 + values.len()) * ENTRY_BYTES)?;
        let id = ValuesId::try_from(self.values.len()).unwrap_or(ValuesId::MAX);
        let values = Rc::new(values);
        self.values.push(Rc::clone(&values));
        self.values_ids.insert(values, id);
        Ok(id)
    }

    pub(crate) fn step(
        &mut self,
        step: usize,
        content: Content,
        values: ValuesId,
        staleness: Staleness,
    ) -> Result<Stepped, Halt> {
        if staleness.statements > 0 {
            return Ok(self.trace(step, content, values, staleness)?.1);
        }
        if let Some(&known) = self.steps.get(&(step, content, values)) {
            return Ok(known);
        }
        let (_, stepped) = self.trace(step, content, values, staleness)?;
        self.contents.spend(ENTRY_BYTES)?;
        self.steps.insert((step, content, values), stepped);
        Ok(stepped)
    }

    /// Runs the script for one worker.
    fn run_steps(
        &mut self,
        mut content: Content,
        worker: usize,
        values: Values,
        interruption: Option<Interruption>,
    ) -> Result<RunAlone, Halt> {
        let steps = self.plan.steps_of[worker].clone();
        let mut values = self.keep_for(steps.clone().next(), values)?;
        let mut run = RunAlone::default();
        for (place, step) in steps.enumerate() {
            if let Some(interruption) = interruption.filter(|own| own.steps == place) {
                content = interruption.content;
            }
            let stepped = self.step(step, content, values, Staleness::default())?;
            let Some(after) = stepped.values else {
                return Ok(RunAlone { rejecting_line: stepped.rejecting_line, ..run });
            };
            content = stepped.content;
            values = after;
            run.add_step(content, stepped.grants, stepped.job_end.is_some());
        }
        Ok(RunAlone { has_succeeded: true, ..run })
    }

    /// Runs a step, and returns each of its statements, too.
    pub(crate) fn trace(
        &mut self,
        step: usize,
        content: Content,
        values: ValuesId,
        mut staleness: Staleness,
    ) -> Result<(Vec<StatementRun>, Stepped), Halt> {
        let mut values = Values::clone(&self.values[values as usize]);
        let mut runs = Vec::new();
        let mut before = content;
        let mut grants = false;
        let mut job_end = None;
        for place in self.plan.steps[step].clone() {
            let query = &self.plan.queries[place];
            let mut sent = values.clone();
            let mut has_stale_now = false;
            if let Some(clock) = self.clock.filter(|_| query.uses_now) {
                has_stale_now = staleness.statements > 0;
                staleness.statements -= usize::from(has_stale_now);
                let age = if has_stale_now { staleness.age } else { Duration::ZERO };
                let time = (clock.start + self.elapsed(content)).saturating_sub(age);
                sent.entry(NOW.to_owned()).or_insert(now_at(time));
            }
            let effect = self.effect(place, before, &sent)?;
            let own_effect = Rc::clone(&effect);
            runs.push(StatementRun { query: place, values: sent, has_stale_now, before, effect });
            if self.rejects(query, &own_effect) {
                let rejecting_line = Some(query.line());
                return Ok((runs, Stepped { content, rejecting_line, ..Stepped::default() }));
            }
            if let Ok(rows) = &own_effect.outcome {
                query.learn(&query.used_columns, rows, &mut values)?;
            }
            grants |= query.grants(&own_effect.outcome);
            if query.has_ended_job(&own_effect.outcome) && own_effect.content != before {
                job_end = Some(place);
            }
            before = own_effect.content;
        }
        let values = Some(self.keep_for(self.plan.step_after(step), values)?);
        Ok((runs, Stepped { content: before, values, grants, job_end, rejecting_line: None }))
    }

    fn rejects(&mut self, query: &Query, effect: &Effect) -> bool {
        let lines = match &effect.outcome {
            Ok(rows) if query.count(rows) > 0 || query.statement.allows_zero_rows => return false,
            Ok(_) => &mut self.rejecting_lines.no_row,
            Err(_) => &mut self.rejecting_lines.violation,
        };
        lines.insert(query.line());
        true
    }
}

impl<'r> Engine<'r> for Runner<'r> {
    fn exercise(&self) -> &'r Exercise {
        self.exercise
    }

    fn plan(&self) -> &'r Plan<'r> {
        self.plan
    }

    fn clock(&self) -> Option<Clock> {
        self.clock
    }

    fn elapsed(&self, content: Content) -> Duration {
        self.contents.elapsed(content)
    }

    fn at_time(&mut self, content: Content, elapsed: Duration) -> Result<Content, Halt> {
        self.contents.at_time(content, elapsed)
    }

    fn tables(&self, content: Content) -> Vec<Table> {
        self.contents.tables(content)
    }

    fn generated_columns(&self) -> Vec<ColumnName> {
        self.watch.generated_columns()
    }

    fn result(&mut self, content: Content) -> Result<Found, Halt> {
        self.result.run(&mut self.contents, content)
    }

    fn never(&mut self, content: Content) -> Result<Found, Halt> {
        self.never.run(&mut self.contents, content)
    }

    fn run_alone(
        &mut self,
        content: Content,
        worker: usize,
        values: Values,
    ) -> Result<RunAlone, Halt> {
        self.run_steps(content, worker, values, None)
    }

    fn run_interrupted(
        &mut self,
        content: Content,
        worker: usize,
        values: Values,
        interruption: Interruption,
    ) -> Result<RunAlone, Halt> {
        self.run_steps(content, worker, values, Some(interruption))
    }

    fn effect(
        &mut self,
        place: usize,
        content: Content,
        values: &Values,
    ) -> Result<Rc<Effect>, Halt> {
        let query = &self.plan.queries[place];
        let bound = query.statement.values().filter_map(|value| values.get(&value.text));
        let key = (place, content, bound.cloned().collect::<Vec<_>>());
        if let Some(known) = self.effects.get(&key) {
            return Ok(Rc::clone(known));
        }
        let effect = self.contents.run(query, &self.texts[place], content, &key.2)?;
        self.watch.note(&mut self.contents, place, content, &key.2, &effect)?;
        if query.has_written(&effect.outcome) {
            self.changing_lines.insert(query.line());
        }
        let bound_bytes: usize = key.2.iter().map(Value::bytes).sum();
        let row_bytes = effect.outcome.as_ref().map_or(0, |rows| rows.bytes());
        self.contents.spend(2 * ENTRY_BYTES + bound_bytes + row_bytes)?;
        let effect = Rc::new(effect);
        self.effects.insert(key, Rc::clone(&effect));
        Ok(effect)
    }

    fn spend(&mut self, bytes: usize) -> Result<(), Halt> {
        self.contents.spend(bytes)
    }
}
