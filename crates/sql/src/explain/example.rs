//! An order that goes wrong, beside the right result that comes closest.

use super::{
    cause::{Cause, Evidence, cause, overwritten_job_end},
    clue::{Clue, clue},
    commits::separate_writes,
    damage::Damage,
    place::Place,
    result_fix::{ResultFix, leave_out},
};
use crate::{
    rule::{
        engine::{Engine, Found, START},
        judge::{FirstTry, Judge, Rule, Turn, has_lock_in_table, keeps_grants},
        limit::Halt,
        rows::{Rows, Table, is_same},
        serial::Serial,
        trace::{Event, EventKind, Trace},
    },
    script::worker::Worker,
};

/// An order that doesn't end as if the lock had held.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Example {
    /// Which of the exercise's further data it has, from 0.
    pub further_data: Option<usize>,
    /// After the setup and the migration.
    pub tables: Vec<Table>,
    /// The requests.
    pub workers: Vec<Worker>,
    /// In order.
    pub events: Vec<Event>,
    /// What it violates.
    pub rule: Rule,
    /// What each query for the result returns at the end. For [`Rule::Never`], each of its queries.
    pub result: Vec<Rows>,
    /// What they should return.
    pub right: Vec<Rows>,
    /// The workers of the run that gives `right`: of the checked script for [`Rule::FirstTries`], and
    /// otherwise of the exercise's.
    pub right_order: Vec<String>,
    /// An order in which the result would be right, if the lock had been granted in it.
    pub other_order: Option<Vec<String>>,
    /// If only generated ids make the result wrong.
    pub id_fix: Option<ResultFix>,
    /// The first `GET_LOCK` that times out in a long pause, and lets its worker go on.
    pub lock_timeout: Option<Place>,
    /// This order ends with the right rows, and has lost no write on the way.
    pub(crate) has_right_rows: bool,
    /// A second search has found no order with wrong rows. What's wrong is which workers succeed.
    pub only_reports_differ: bool,
    /// A worker starts while another one is running.
    pub has_overlap: bool,
    /// The script has no `-- result`, and a lease's own columns may be all that is wrong.
    pub may_count_too_much: bool,
    /// What to tell first.
    pub cause: Cause,
    /// The slip that it points to.
    pub clue: Option<Clue>,
    /// The first wrong row. `None` if the rows are right.
    pub damage: Option<Damage>,
}

impl Example {
    /// Whether our clock has to move on while some worker is running.
    #[must_use]
    pub fn has_long_pause(&self) -> bool {
        self.events.iter().any(|event| matches!(event.kind, EventKind::Paused(_)))
    }
}

/// What a result is compared with.
struct Reference {
    result: Found,
    turns: Vec<Turn>,
    /// The workers that the exercise's script lets succeed, if it's a run of that.
    succeeded: Option<Vec<usize>>,
}

pub(crate) fn example(
    engine: &mut dyn Engine,
    judge: &mut Judge,
    mut trace: Trace,
    rule: Rule,
) -> Result<Example, Halt> {
    separate_writes(engine, &mut trace.executed)?;
    let end = trace.content;
    let result = if rule == Rule::Never { engine.never(end)? } else { engine.result(end)? };
    let right = match rule {
        Rule::Never => nothing_found(&result),
        Rule::InTurn => in_turn(judge, &trace),
        Rule::FirstTries => closest_allowed(engine, judge, &trace, &result)?,
        Rule::EndedJob => before_overwrite(engine, &trace)?,
        Rule::Retries if has_ended_job(engine, &trace) => {
            closest_after_job_end(engine, judge, &trace, &result)?
        }
        Rule::Retries => closest_serial(engine, judge, &trace, &result),
    };
    let damage = if rule == Rule::Never {
        Damage::forbidden(&result)
    } else {
        Damage::between(&result, &right.result)
    };
    let evidence =
        Evidence { trace: &trace, rule, damage: damage.as_ref(), succeeded: right.succeeded };
    let (cause, blamed) = cause(engine, &evidence)?;
    let is_lost_update = matches!(&cause, Cause::StaleRead(stale) if stale.value.is_some());
    Ok(Example {
        further_data: None,
        tables: engine.tables(START),
        workers: engine.exercise().workers.clone(),
        rule,
        right_order: right_order(engine, &right.turns),
        other_order: other_order(engine, judge, &trace, rule, &result),
        id_fix: damage
            .as_ref()
            .and_then(|_| leave_out(engine, &engine.generated_columns(), &result, &right.result)),
        lock_timeout: trace.lock_timeout.map(|(worker, line)| Place {
            worker: engine.exercise().workers[worker].name.clone(),
            line,
        }),
        has_right_rows: damage.is_none()
            && !is_lost_update
            && keeps_first_result(engine, judge, &trace)?,
        only_reports_differ: false,
        has_overlap: trace.has_overlap,
        may_count_too_much: ![Rule::Never, Rule::EndedJob].contains(&rule)
            && engine.exercise().result.is_empty()
            && has_lock_in_table(engine),
        clue: blamed.and_then(|blamed| clue(engine, &trace, &cause, damage.as_ref(), blamed)),
        cause,
        damage,
        result: result.to_vec(),
        right: right.result.to_vec(),
        events: trace.events,
    })
}

/// Whether an order ends with the first right result that it reaches. If B overwrites A's booking,
/// the rows only look right, as if B had come first.
fn keeps_first_result(engine: &mut dyn Engine, judge: &Judge, trace: &Trace) -> Result<bool, Halt> {
    for write in trace.executed.iter().filter(|executed| executed.is_change()) {
        let result = engine.result(write.run.effect.content)?;
        if judge.serials.iter().any(|serial| is_same(serial.result(), &result)) {
            return Ok(is_same(&result, &engine.result(trace.content)?));
        }
    }
    Ok(true)
}

fn nothing_found(found: &[Rows]) -> Reference {
    let empty = found.iter().map(|rows| Rows { rows: Vec::new(), ..rows.clone() });
    Reference { result: empty.collect(), turns: Vec::new(), succeeded: None }
}

/// The first `count` turns of a serial run.
fn serial_reference(serial: &Serial, count: usize) -> Reference {
    let turns = serial.order[..count].iter();
    Reference {
        result: Found::clone(&serial.results[count - 1]),
        turns: turns.map(|&worker| Turn { worker, steps: usize::MAX }).collect(),
        succeeded: Some(serial.succeeded.clone()),
    }
}

/// The exercise's script, with the workers in the order in which they've run.
fn in_turn(judge: &Judge, trace: &Trace) -> Reference {
    let order: Vec<_> = trace.first_tries.iter().map(|own| own.worker).collect();
    let serials = &judge.serials;
    let serial = serials.iter().find(|serial| serial.order.starts_with(&order));
    serial_reference(serial.unwrap_or(&serials[0]), order.len())
}

fn closest_allowed(
    engine: &mut dyn Engine,
    judge: &mut Judge,
    trace: &Trace,
    result: &[Rows],
) -> Result<Reference, Halt> {
    let mut all = Vec::new();
    let mut runs = judge.allowed(engine, trace.first_tries.clone())?;
    if runs.is_empty() {
        // No serial run ends the job, so ending it was wrong.
        let tries = trace.first_tries.iter().map(|own| FirstTry { has_ended_job: false, ..*own });
        runs = judge.allowed(engine, tries.collect())?;
    }
    for allowed in runs.iter() {
        let result = engine.result(allowed.content)?;
        all.push(Reference { result, turns: allowed.turns.clone(), succeeded: None });
    }
    Ok(closest_of(all, result).unwrap_or_else(|| nothing_found(result)))
}

fn closest_of(references: Vec<Reference>, result: &[Rows]) -> Option<Reference> {
    references.into_iter().min_by_key(|right| wrong_cells(result, &right.result))
}

fn has_ended_job(engine: &dyn Engine, trace: &Trace) -> bool {
    let queries = &engine.plan().queries;
    trace.executed.iter().any(|own| queries[own.run.query].ends_job && own.is_change())
}

/// The result while the job was still ended.
fn before_overwrite(engine: &mut dyn Engine, trace: &Trace) -> Result<Reference, Halt> {
    let content = overwritten_job_end(engine, &trace.executed)
        .map_or(trace.content, |[_, write]| trace.executed[write].run.before);
    Ok(Reference { result: engine.result(content)?, turns: Vec::new(), succeeded: None })
}

fn closest_after_job_end(
    engine: &mut dyn Engine,
    judge: &mut Judge,
    trace: &Trace,
    result: &[Rows],
) -> Result<Reference, Halt> {
    let mut all = Vec::new();
    for content in judge.allowed_after_job_end(engine, &trace.first_tries)? {
        all.push(Reference { result: engine.result(content)?, turns: Vec::new(), succeeded: None });
    }
    Ok(closest_of(all, result).unwrap_or_else(|| closest_serial(engine, judge, trace, result)))
}

pub(crate) fn wrong_cells(result: &[Rows], right: &[Rows]) -> usize {
    let cells = result.iter().zip(right).flat_map(|(result, right)| result.new_cells(right));
    cells.flatten().filter(|is_new| *is_new).count()
}

fn closest_serial(engine: &dyn Engine, judge: &Judge, trace: &Trace, result: &[Rows]) -> Reference {
    let tries = &trace.first_tries;
    let mut last_turns = Vec::new();
    for executed in &trace.executed {
        last_turns.retain(|worker| *worker != executed.worker);
        last_turns.push(executed.worker);
    }
    let closest = judge.serials_beside(engine, trace.content).min_by_key(|serial| {
        // For want of time, a lease may keep a worker out that has succeeded.
        let is_too_quick =
            engine.clock().is_some() && !judge.lets_succeed(serial, &trace.succeeded);
        let is_other = !is_same(serial.result(), result);
        (!keeps_grants(serial, tries), is_too_quick, is_other, serial.order != last_turns)
    });
    serial_reference(closest.unwrap_or(&judge.serials[0]), tries.len())
}

fn right_order(engine: &dyn Engine, turns: &[Turn]) -> Vec<String> {
    let workers = &engine.exercise().workers;
    let active = turns.iter().filter(|turn| turn.steps > 0);
    active.map(|turn| workers[turn.worker].name.clone()).collect()
}

fn other_order(
    engine: &dyn Engine,
    judge: &Judge,
    trace: &Trace,
    rule: Rule,
    result: &[Rows],
) -> Option<Vec<String>> {
    let workers = &engine.exercise().workers;
    let succeeded = &trace.succeeded;
    let have_all_ended = rule == Rule::Retries || succeeded.len() == workers.len();
    if !have_all_ended || !trace.has_overlap || rule == Rule::Never || has_ended_job(engine, trace)
    {
        return None;
    }
    let serial = judge
        .serials_beside(engine, trace.content)
        .find(|serial| is_same(serial.result(), result) && judge.lets_succeed(serial, succeeded))?;
    Some(serial.order.iter().map(|worker| workers[*worker].name.clone()).collect())
}
