//! An order that goes wrong, beside the right result that comes closest.

use crate::{
    cause::{Cause, Evidence, cause},
    clue::{Clue, clue},
    contents::{Halt, START},
    damage::Damage,
    database::{Rows, Table, is_same},
    model::{Action, Violation, Workers, content, first_tries, succeeded},
    replay::{Event, Replay},
    rule::{Rule, Turn, keeps_grants},
    serial::{Found, Serial},
    worker::Worker,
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
    /// The run that gives `right`: of the checked script for [`Rule::FirstTries`], and otherwise of
    /// the exercise's.
    pub right_run: Vec<RightTurn>,
    /// An order in which the result would be right, if the lock had been granted in it.
    pub other_order: Option<Vec<String>>,
    /// Only generated ids make the result wrong.
    pub differs_only_in_ids: bool,
    /// A worker starts while another one is running.
    pub has_overlap: bool,
    /// What to tell first.
    pub cause: Cause,
    /// The slip that it points to.
    pub clue: Option<Clue>,
    /// The first wrong row. `None` if the rows are right.
    pub damage: Option<Damage>,
}

/// A worker's part in a run with one worker after the other.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RightTurn {
    /// Its name.
    pub worker: String,
    /// Its token, if there's a lock.
    pub token: Option<i64>,
    /// It stops before the statement with this place among those that read or write rows.
    pub stops_before: Option<usize>,
}

impl Example {
    /// The names of the workers in the right run.
    #[must_use]
    pub fn right_order(&self) -> Vec<&str> {
        self.right_run.iter().map(|turn| &*turn.worker).collect()
    }
}

/// What a result is compared with.
struct Reference {
    result: Found,
    turns: Vec<Turn>,
    /// The workers that the exercise's script lets succeed, if it's a run of that.
    succeeded: Option<Vec<usize>>,
}

pub(crate) fn example(model: &mut Workers, violation: &Violation) -> Result<Example, Halt> {
    let rule = violation.rule;
    let replay = Replay::of(model, &violation.way)?;
    let end = content(&replay.state);
    let result = if rule == Rule::Never {
        model.judge.never(&mut model.runner, end)?
    } else {
        model.judge.result(&mut model.runner, end)?
    };
    let right = match rule {
        Rule::Never => nothing_found(&result),
        Rule::InTurn => in_turn(model, &violation.way),
        Rule::FirstTries => closest_allowed(model, &replay.state, &result)?,
        Rule::Retries => closest_serial(model, &replay, &result),
    };
    let damage = if rule == Rule::Never {
        Damage::forbidden(&result)
    } else {
        Damage::between(&result, &right.result)
    };
    let evidence =
        Evidence { replay: &replay, rule, damage: damage.as_ref(), succeeded: right.succeeded };
    let (cause, blamed) = cause(model, &evidence)?;
    Ok(Example {
        further_data: None,
        tables: model.runner.contents.tables(START),
        workers: model.runner.exercise.workers.clone(),
        rule,
        right_run: right_run(model, &right.turns),
        other_order: other_order(model, &replay, rule, &result),
        differs_only_in_ids: damage.is_some() && differs_only_in_ids(model, &result, &right.result),
        has_overlap: replay.has_overlap,
        clue: blamed.and_then(|blamed| clue(model, &replay, &cause, damage.as_ref(), blamed)),
        cause,
        damage,
        result: result.to_vec(),
        right: right.result.to_vec(),
        events: replay.events,
    })
}

fn nothing_found(found: &[Rows]) -> Reference {
    let empty = found.iter().map(|rows| Rows { rows: Vec::new(), ..rows.clone() });
    Reference { result: empty.collect(), turns: Vec::new(), succeeded: None }
}

/// The first `count` turns of a serial run.
fn serial_reference(serial: &Serial, count: usize) -> Reference {
    let turns = serial.order[..count].iter().enumerate();
    Reference {
        result: Found::clone(&serial.results[count - 1]),
        turns: turns.map(|(grant, &worker)| Turn { worker, grant, steps: usize::MAX }).collect(),
        succeeded: Some(serial.succeeded.clone()),
    }
}

/// The exercise's script, with the workers in the order in which they've run.
fn in_turn(model: &Workers, way: &[Action]) -> Reference {
    let starts = way.iter().filter(|action| matches!(action, Action::Acquire(_)));
    let order: Vec<_> = starts.map(|action| action.worker()).collect();
    let serials = &model.judge.serials;
    let serial = serials.iter().find(|serial| serial.order.starts_with(&order));
    serial_reference(serial.unwrap_or(&serials[0]), order.len())
}

fn closest_allowed(model: &mut Workers, state: &[u32], result: &[Rows]) -> Result<Reference, Halt> {
    let mut all = Vec::new();
    for allowed in model.judge.allowed(&mut model.runner, first_tries(state))?.iter() {
        let result = model.judge.result(&mut model.runner, allowed.content)?;
        all.push(Reference { result, turns: allowed.turns.clone(), succeeded: None });
    }
    let closest = all.into_iter().min_by_key(|right| wrong_cells(result, &right.result));
    Ok(closest.unwrap_or_else(|| nothing_found(result)))
}

fn wrong_cells(result: &[Rows], right: &[Rows]) -> usize {
    let cells = result.iter().zip(right).flat_map(|(result, right)| result.new_cells(right));
    cells.flatten().filter(|is_new| *is_new).count()
}

fn closest_serial(model: &Workers, replay: &Replay, result: &[Rows]) -> Reference {
    let tries = first_tries(&replay.state);
    let mut last_turns = Vec::new();
    for executed in &replay.executed {
        last_turns.retain(|worker| *worker != executed.worker);
        last_turns.push(executed.worker);
    }
    let has_lock = model.runner.exercise.has_lock();
    let serials = &model.judge.serials;
    let closest = serials.iter().min_by_key(|serial| {
        let breaks_grants = has_lock && !keeps_grants(serial, &tries);
        (breaks_grants, !is_same(serial.result(), result), serial.order != last_turns)
    });
    serial_reference(closest.unwrap_or(&serials[0]), tries.len())
}

fn right_run(model: &Workers, turns: &[Turn]) -> Vec<RightTurn> {
    let exercise = model.runner.exercise;
    let mut run = Vec::new();
    for turn in turns.iter().filter(|turn| turn.steps > 0) {
        run.push(RightTurn {
            worker: exercise.workers[turn.worker].name.clone(),
            token: exercise.token(turn.grant),
            stops_before: model.runner.plan.steps.get(turn.steps).map(|step| step.start),
        });
    }
    run
}

fn other_order(
    model: &Workers,
    replay: &Replay,
    rule: Rule,
    result: &[Rows],
) -> Option<Vec<String>> {
    let workers = &model.runner.exercise.workers;
    let succeeded = succeeded(&replay.state);
    let have_all_ended = rule == Rule::Retries || succeeded.len() == workers.len();
    if !have_all_ended || !replay.has_overlap || rule == Rule::Never {
        return None;
    }
    let serial = model.judge.serials.iter().find(|serial| {
        is_same(serial.result(), result)
            && succeeded.iter().all(|worker| serial.succeeded.contains(worker))
    })?;
    Some(serial.order.iter().map(|worker| workers[*worker].name.clone()).collect())
}

fn differs_only_in_ids(model: &Workers, result: &[Rows], right: &[Rows]) -> bool {
    let ids = model.runner.watch.generated_columns();
    let [result, right] = [result, right].map(|tables| without_columns(tables, &ids));
    is_same(&result, &right)
}

/// Only in a table that has other columns: alone, an id is all that the result cares about.
fn without_columns(tables: &[Rows], names: &[&str]) -> Vec<Rows> {
    let mut tables = tables.to_vec();
    for table in tables.iter_mut().filter(|table| table.columns.len() > 1) {
        let Some(place) = names.iter().find_map(|name| table.place_of(name)) else { continue };
        for row in &mut table.rows {
            row.remove(place);
        }
        table.rows.sort();
    }
    tables
}
