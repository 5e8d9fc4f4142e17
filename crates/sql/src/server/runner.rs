//! The server as an [`Engine`]: it runs one worker after the other, to learn what's right.

use super::{
    client::{Client, Message, Moment, Response, StepEffects},
    comparison::Comparison,
    connection::ServerError,
    context::Context,
    tables::Tables,
};
use crate::{
    explain::report::RejectingLines,
    rule::{
        clock::Clock,
        engine::{Content, Effect, Engine, Found, Interruption, RunAlone, START},
        limit::{Halt, Limit},
        plan::Plan,
        rows::{ColumnName, Table, is_same},
        serial::{orders, runs_in_order, token_columns},
        varying::{Pair, add_differing, shifted_pairs, varying_result},
    },
    script::{
        file::Exercise,
        value::{TOKEN, Values},
    },
};
use std::{
    collections::{BTreeMap, BTreeSet, HashMap},
    rc::Rc,
    time::Duration,
};

pub(super) struct ServerRunner<'r> {
    pub(super) context: &'r Context<'r>,
    pub(super) exercise: &'r Exercise,
    pub(super) plan: &'r Plan<'r>,
    /// The context's, until a shorter long pause is tried.
    pub(super) clock: Option<Clock>,
    pub(super) tables: Tables<'r>,
    /// One for each worker.
    pub(super) clients: Vec<Client<'r>>,
    pub(super) comparison: Comparison,
    pub(super) rejecting_lines: RejectingLines,
    /// The lines that have changed a row in some order.
    pub(super) changing_lines: BTreeSet<u32>,
    /// The server's first message for each line that it has refused.
    pub(super) refusals: BTreeMap<u32, String>,
    /// Why the server has last refused a statement.
    pub(super) last_refusal: Option<String>,
    /// Each worker's turn in each order of the workers, the first time that they took turns.
    first_runs: Vec<RunAlone>,
    /// By the content, the worker and its values.
    known_runs: HashMap<(Content, usize, Values), RunAlone>,
}

impl<'r> ServerRunner<'r> {
    pub(super) fn new(
        context: &'r Context,
        tables: Tables<'r>,
        clients: Vec<Client<'r>>,
    ) -> Result<Self, Halt> {
        let (exercise, plan) = (context.exercise, &context.plan);
        let mut runner = Self {
            context,
            exercise,
            plan,
            clock: context.clock,
            comparison: Comparison { ids: tables.id_columns(), ..Comparison::default() },
            tables,
            clients,
            rejecting_lines: RejectingLines::default(),
            refusals: BTreeMap::new(),
            last_refusal: None,
            changing_lines: BTreeSet::new(),
            first_runs: Vec::new(),
            known_runs: HashMap::new(),
        };
        runner.first_runs = runner.run_in_turns()?;
        if exercise.result.is_empty() && plan.uses_value(TOKEN) {
            runner.comparison.tokens = token_columns(&mut runner)?;
        }
        let pairs = shifted_pairs(&mut runner)?;
        runner.compare_equal_runs(pairs)?;
        runner.learn_what_varies()?;
        Ok(runner)
    }

    fn run_in_turns(&mut self) -> Result<Vec<RunAlone>, Halt> {
        let mut runs = Vec::new();
        for order in orders(self.exercise.workers.len()) {
            runs.extend(runs_in_order(self, &order, 0)?);
        }
        Ok(runs)
    }

    /// Lets the workers take turns again, and compares that with the first time. Returns whether
    /// another column has turned out to vary. The real clock may show only now, if it counts seconds.
    pub(super) fn learn_what_varies(&mut self) -> Result<bool, Halt> {
        self.known_runs.clear();
        let mut pairs = Vec::new();
        for (again, first) in self.run_in_turns()?.into_iter().zip(&self.first_runs) {
            if first.has_succeeded != again.has_succeeded {
                return Err(Halt::Limit(Limit::Unrepeatable, None));
            }
            // Every step counts: a crash leaves a time that the last step would have cleared.
            pairs.extend(first.contents.iter().copied().zip(again.contents).map(Pair::from));
        }
        self.compare_equal_runs(pairs)
    }

    /// Returns whether another column has turned out to vary.
    fn compare_equal_runs(&mut self, pairs: Vec<Pair>) -> Result<bool, Halt> {
        let mut has_learned = false;
        for [one, other] in pairs {
            if self.exercise.result.is_empty() {
                let [one, other] = [one, other].map(|content| self.tables.sorted(content));
                has_learned |= add_differing(&mut self.comparison.varying, &one, &other);
            }
            let [one, other] = [self.result(one)?, self.result(other)?];
            if !is_same(&one, &other) {
                let unrepeatable = Halt::Limit(Limit::Unrepeatable, None);
                return Err(varying_result(self.exercise, &one, &other).unwrap_or(unrepeatable));
            }
        }
        Ok(has_learned)
    }

    fn run_anew(
        &mut self,
        mut content: Content,
        worker: usize,
        values: Values,
        interruption: Option<Interruption>,
    ) -> Result<RunAlone, Halt> {
        self.tables.restore_for_one_worker(content)?;
        let client = &mut self.clients[worker];
        client.start(values);
        let mut run = RunAlone::default();
        loop {
            let line = client.statement().line();
            client.send(Moment { time: self.tables.tick(), ..Moment::default() })?;
            let response = client.receive(client.session.wait())?;
            let StepEffects { grants, job_end, .. } = client.step_effects;
            if response.rejects {
                client.end_try()?;
                // A rollback takes back neither a generated id, nor a write to a MyISAM table.
                run.contents.extend(self.tables.keep_end()?.filter(|end| *end != content));
                return Ok(RunAlone { rejecting_line: Some(line), ..run });
            }
            if !response.commits {
                continue;
            }

            let before = content;
            run.has_succeeded = !client.go_to_next_step();
            if run.has_succeeded {
                client.note_unreleased_lock()?;
                client.end_try()?;
                content = self.tables.keep_end()?.unwrap_or(content);
            } else if !client.has_locked_tables {
                content = self.tables.keep()?.unwrap_or(content);
            }
            run.add_step(content, grants, job_end.is_some() && content != before);
            if run.has_succeeded {
                return Ok(run);
            }

            if let Some(interruption) = interruption.filter(|own| own.steps == run.contents.len())
                && !client.has_locked_tables
            {
                content = interruption.content;
                self.tables.restore_for_one_worker(content)?;
            }
        }
    }

    /// Notes where the user's own code has to stop.
    pub(super) fn note_rejection(&mut self, worker: usize, response: &Response) {
        let line = match response.message {
            Message::Query(place) => self.plan.queries[place].line(),
            Message::Commit => self.clients[worker].statement().line(),
        };
        match &response.outcome {
            Ok(_) => self.rejecting_lines.no_row.insert(line),
            Err(_) => self.rejecting_lines.violation.insert(line),
        };
        self.last_refusal = response.outcome.clone().err();
        if let Some(message) = &self.last_refusal {
            self.refusals.entry(line).or_insert_with(|| message.clone());
        }
    }
}

impl<'r> Engine<'r> for ServerRunner<'r> {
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
        self.tables.elapsed(content)
    }

    fn at_time(&mut self, content: Content, elapsed: Duration) -> Result<Content, Halt> {
        self.tables.at_time(content, elapsed)
    }

    fn tables(&self, content: Content) -> Vec<Table> {
        self.tables.sorted(content)
    }

    fn generated_columns(&self) -> Vec<ColumnName> {
        self.comparison.ids.clone()
    }

    fn result(&mut self, content: Content) -> Result<Found, Halt> {
        if !self.exercise.result.is_empty() {
            return Ok(Rc::clone(&self.tables.snapshot(content).result));
        }
        Ok(self.comparison.result(self.tables.sorted(content), &self.tables.sorted(START)).into())
    }

    fn never(&mut self, content: Content) -> Result<Found, Halt> {
        Ok(Rc::clone(&self.tables.snapshot(content).never))
    }

    fn run_alone(
        &mut self,
        content: Content,
        worker: usize,
        values: Values,
    ) -> Result<RunAlone, Halt> {
        let key = (content, worker, values);
        if let Some(known) = self.known_runs.get(&key) {
            return Ok(known.clone());
        }
        let run = self.run_anew(content, worker, key.2.clone(), None)?;
        self.known_runs.insert(key, run.clone());
        Ok(run)
    }

    fn run_interrupted(
        &mut self,
        content: Content,
        worker: usize,
        values: Values,
        interruption: Interruption,
    ) -> Result<RunAlone, Halt> {
        self.run_anew(content, worker, values, Some(interruption))
    }

    fn effect(
        &mut self,
        place: usize,
        content: Content,
        values: &Values,
    ) -> Result<Rc<Effect>, Halt> {
        self.tables.restore_for_one_worker(content)?;
        let statement = self.plan.queries[place].statement;
        let mut roles =
            self.plan.steps_of.iter().map(|steps| self.plan.queries_of(steps.start)[0].role);
        let worker = roles.position(|role| role == self.plan.queries[place].role);
        let client = &mut self.clients[worker.unwrap_or(0)];
        for setting in self.context.set_clock(self.tables.tick(), true) {
            client.session.ask(&setting)?;
        }
        let text = self.context.translator.text(statement, values, &client.casts())?;
        let outcome = match client.session.run(vec![text]) {
            Ok(results) => Ok(results.into_iter().next().unwrap_or_default()),
            // Without the statements before it, it may lack a setting or a temporary table.
            Err(ServerError::Rejected(message) | ServerError::Statement { message, .. }) => {
                Err(message)
            }
            Err(error) => return Err(error.at(statement)),
        };
        client.end_try()?;
        let content = self.tables.keep()?.unwrap_or(content);
        Ok(Rc::new(Effect { content, outcome, rounding_tie: false }))
    }

    fn spend(&mut self, bytes: usize) -> Result<(), Halt> {
        self.tables.spend(bytes)
    }
}
