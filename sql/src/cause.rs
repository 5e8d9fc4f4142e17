//! Finds out why an order goes wrong, and which line is to blame.

use crate::{
    contents::{Content, Contents, Effect, Halt},
    damage::Damage,
    model::{Workers, succeeded},
    plan::Query,
    replay::{EventKind, Executed, Replay},
    rule::Rule,
    value::Value,
};

/// A worker on a line.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Place {
    /// Its name.
    pub worker: String,
    /// From 1.
    pub line: u32,
}

/// Why an order goes wrong.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Cause {
    /// It sends a step again.
    LostAnswer(Fault),
    /// It crashes after a step, and runs again.
    Crash(Fault),
    /// It writes after another worker has changed what it had read.
    StaleRead(StaleRead),
    /// That line changes rows after its lease has expired.
    LateWrite(Place),
    /// It's rejected there even when nothing disturbs it, although the exercise's script lets it succeed.
    AlwaysRejected(Place),
    /// It gets past that line, its last, although the exercise's script rejects it.
    WrongSuccess(Place),
    /// That line writes the wrong row, for none of the reasons above.
    WrongWrite(Place),
    /// It ends on that line, and nobody has written the row that is wrong.
    MissingWrite(Place),
    /// The rows are wrong before any statement has run.
    NoStatement,
}

/// A crash or a lost answer.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Fault {
    /// The last statement of the step.
    pub place: Place,
    /// The step is a transaction that has committed.
    pub is_commit: bool,
    /// What comes of it.
    pub after: AfterFault,
}

/// What comes of a crash or a lost answer.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum AfterFault {
    /// This line takes effect twice.
    Twice(u32),
    /// The retry is rejected on this line.
    Rejected(u32),
    /// Neither.
    Other,
}

/// A check, and a write that relies on it for too long.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StaleRead {
    /// The worker that reads, and its read.
    pub read: Place,
    /// The column that has gone stale or, if a row has come or gone, the table.
    pub name: String,
    /// What it has read there, if it uses that as a value.
    pub value: Option<Value>,
    /// The other worker's write.
    pub change: Place,
    /// The line on which the first worker writes after that.
    pub write_line: u32,
}

pub(crate) struct Evidence<'e> {
    pub(crate) replay: &'e Replay,
    pub(crate) rule: Rule,
    pub(crate) damage: Option<&'e Damage>,
    /// The workers that the exercise's script lets succeed, if the result is compared with that.
    pub(crate) succeeded: Option<Vec<usize>>,
}

/// The place of a statement that may be to blame, and the cause that it would be.
type Candidate = (Option<usize>, fn(Place) -> Cause);

/// The cause, and the place in [`Replay::executed`] of the statement that it's about.
pub(crate) fn cause(
    model: &mut Workers,
    evidence: &Evidence,
) -> Result<(Cause, Option<usize>), Halt> {
    let executed = &evidence.replay.executed;
    let damaging = damaging_write(model, evidence)?;
    if let Some(fault) = executed.iter().position(|executed| executed.fault.is_some()) {
        return Ok(fault_cause(model, executed, fault, damaging));
    }
    // A late write that relies on no read needs no other explanation.
    let is_explained = damaging.is_some_and(|write| executed[write].is_late)
        && skipped_write(model, evidence).is_none_or(|skipped| Some(skipped) < damaging);
    let others = (0..executed.len()).rev().filter(|_| !is_explained);
    for write in damaging.into_iter().chain(others) {
        if let Some((read, stale)) = stale_read(model, executed, write)? {
            return Ok((Cause::StaleRead(stale), Some(read)));
        }
    }
    let late_write = executed.iter().rposition(|own| own.is_late && own.is_change());
    let candidates: [Candidate; 7] = [
        (damaging.filter(|_| is_explained), Cause::LateWrite),
        (wrong_rejection(evidence), Cause::AlwaysRejected),
        (skipped_write(model, evidence), Cause::MissingWrite),
        (late_write.filter(|_| evidence.damage.is_some()), Cause::LateWrite),
        (damaging, Cause::WrongWrite),
        (wrong_success(evidence), Cause::WrongSuccess),
        (executed.len().checked_sub(1), Cause::MissingWrite),
    ];
    for (blamed, cause) in candidates {
        if let Some(blamed) = blamed {
            return Ok((cause(place(model, &executed[blamed])), Some(blamed)));
        }
    }
    Ok((Cause::NoStatement, None))
}

fn query<'m>(model: &Workers<'m>, executed: &Executed) -> &'m Query<'m> {
    &model.runner.plan.queries[executed.run.query]
}

fn place(model: &Workers, executed: &Executed) -> Place {
    let worker = model.runner.exercise.workers[executed.worker].name.clone();
    Place { worker, line: query(model, executed).line() }
}

fn fault_cause(
    model: &Workers,
    all: &[Executed],
    fault: usize,
    damaging: Option<usize>,
) -> (Cause, Option<usize>) {
    let mut own = (0..all.len()).filter(|place| all[*place].worker == all[fault].worker);
    let changes: Vec<_> = own.clone().filter(|place| all[*place].is_change()).collect();
    let mut repeats = changes.clone();
    repeats.retain(|&second| {
        let mut earlier = changes.iter().filter(|first| **first < second);
        earlier.any(|&first| all[first].run.query == all[second].run.query)
    });
    let repeated = damaging.filter(|write| repeats.contains(write)).or(repeats.last().copied());
    let rejected = own.find(|place| all[*place].is_retry && all[*place].rejects);
    let after = match (repeated, rejected) {
        (Some(second), _) => AfterFault::Twice(query(model, &all[second]).line()),
        (None, Some(retry)) => AfterFault::Rejected(query(model, &all[retry]).line()),
        (None, None) => AfterFault::Other,
    };
    let is_crash = all[fault].fault == Some(EventKind::Crashed);
    let cause = if is_crash { Cause::Crash } else { Cause::LostAnswer };
    let step = query(model, &all[fault]);
    let is_commit = all[fault].is_committed && step.transaction.is_some() && step.locks();
    (cause(Fault { place: place(model, &all[fault]), is_commit, after }), repeated.or(rejected))
}

/// The last write that has changed the wrong part of the result. When workers take turns, the
/// earlier ones have left the right result.
fn damaging_write(model: &mut Workers, evidence: &Evidence) -> Result<Option<usize>, Halt> {
    let Some(damage) = evidence.damage else { return Ok(None) };
    let all = &evidence.replay.executed;
    for (place, executed) in all.iter().enumerate().rev() {
        if evidence.rule == Rule::InTurn && executed.worker != all[all.len() - 1].worker {
            break;
        }
        if !executed.is_change() {
            continue;
        }
        let before = damaged_part(model, evidence.rule, damage, executed.run.before)?;
        if before != damaged_part(model, evidence.rule, damage, executed.run.effect.content)? {
            return Ok(Some(place));
        }
    }
    Ok(None)
}

fn damaged_part(
    model: &mut Workers,
    rule: Rule,
    damage: &Damage,
    content: Content,
) -> Result<Vec<Value>, Halt> {
    let found = if rule == Rule::Never {
        model.judge.never(&mut model.runner, content)?
    } else {
        model.judge.result(&mut model.runner, content)?
    };
    Ok(damage.part_of(&found))
}

/// The rejection of an undisturbed worker that should succeed.
fn wrong_rejection(evidence: &Evidence) -> Option<usize> {
    let should_succeed = evidence.succeeded.as_ref()?;
    let all = &evidence.replay.executed;
    let place = if evidence.rule == Rule::InTurn {
        all.len().checked_sub(1)?
    } else {
        all.iter().position(|executed| {
            executed.is_retry && executed.rejects && should_succeed.contains(&executed.worker)
        })?
    };
    (all[place].rejects && should_succeed.contains(&all[place].worker)).then_some(place)
}

/// A write that finds no row as the last statement of a worker that still succeeds.
fn skipped_write(model: &Workers, evidence: &Evidence) -> Option<usize> {
    evidence.damage?;
    evidence.replay.executed.iter().rposition(|executed| {
        let own = query(model, executed);
        let is_last = executed.run.query + 1 == model.runner.plan.queries.len();
        let goes_on = executed.is_committed && !executed.rejects;
        is_last && goes_on && own.writes && !finds_row(own, &executed.run.effect)
    })
}

/// The last statement of a worker that should have been rejected.
fn wrong_success(evidence: &Evidence) -> Option<usize> {
    let should_succeed = evidence.succeeded.as_ref()?;
    let mut wrong = succeeded(&evidence.replay.state);
    wrong.retain(|worker| !should_succeed.contains(worker));
    evidence.replay.executed.iter().rposition(|executed| wrong.contains(&executed.worker))
}

/// An earlier read of the same try whose answer another worker has changed before this write.
fn stale_read(
    model: &mut Workers,
    all: &[Executed],
    write: usize,
) -> Result<Option<(usize, StaleRead)>, Halt> {
    let writer = &all[write];
    // A lost update may write the very value that the other worker has left.
    let write_query = query(model, writer);
    let has_written =
        write_query.writes && writer.is_committed && finds_row(write_query, &writer.run.effect);
    if !has_written || writer.is_retry {
        return Ok(None);
    }
    for read in (0..write).rev().filter(|read| all[*read].worker == writer.worker) {
        let reader = &all[read];
        let read_query = query(model, reader);
        let later = &model.runner.plan.queries[reader.run.query + 1..=writer.run.query];
        let mut used: Vec<_> = read_query.used_columns.iter().collect();
        used.retain(|name| later.iter().any(|query| query.statement.uses_value(name)));
        if read_query.writes && used.is_empty() {
            continue;
        }
        let mut others = all[read..write].iter().filter(|other| other.worker != writer.worker);
        while let Some(change) = others.rfind(|other| other.is_change()) {
            if let Some((name, value)) = what_went_stale(model, reader, &used, change)? {
                let stale = StaleRead {
                    read: place(model, reader),
                    name,
                    value,
                    change: place(model, change),
                    write_line: write_query.line(),
                };
                return Ok(Some((read, stale)));
            }
        }
    }
    Ok(None)
}

/// Asks the read again, just before and just after the change. `used` are the columns of it that
/// the write can depend on.
fn what_went_stale(
    model: &mut Workers,
    reader: &Executed,
    used: &[&String],
    change: &Executed,
) -> Result<Option<(String, Option<Value>)>, Halt> {
    let read = query(model, reader);
    let runner = &mut model.runner;
    let before = runner.effect(reader.run.query, change.run.before, &reader.run.values)?;
    let after = runner.effect(reader.run.query, change.run.effect.content, &reader.run.values)?;
    let has_new_value =
        used.iter().copied().any(|name| first_cell(&before, name) != first_cell(&after, name));
    if !has_new_value && finds_row(read, &before) == finds_row(read, &after) {
        return Ok(None);
    }
    let changed = changed_names(&runner.contents, change);
    let stale = used.iter().copied().find(|name| {
        changed.contains(name)
            || finds_row(read, &after) && first_cell(&before, name) != first_cell(&after, name)
    });
    if let Some(name) = stale {
        return Ok(Some((name.clone(), first_cell(&reader.run.effect, name).cloned())));
    }
    let named = changed.iter().find(|name| read.statement.names(name)).or(changed.last());
    Ok(named.map(|name| (name.clone(), None)))
}

fn finds_row(query: &Query, effect: &Effect) -> bool {
    effect.outcome.as_ref().is_ok_and(|rows| query.count(rows) > 0)
}

fn first_cell<'e>(effect: &'e Effect, column: &str) -> Option<&'e Value> {
    effect.outcome.as_ref().ok()?.cells(column).next()
}

/// In small letters: the columns that a write has changed, and then its table.
fn changed_names(contents: &Contents, write: &Executed) -> Vec<String> {
    let mut names = Vec::new();
    let tables_after = contents.tables(write.run.effect.content);
    for (before, after) in contents.tables(write.run.before).iter().zip(&tables_after) {
        if before == after {
            continue;
        }
        if before.rows.rows.len() == after.rows.rows.len() {
            let columns = before.rows.columns.iter().map(|column| column.to_lowercase());
            names.extend(columns.filter(|name| before.rows.cells(name).ne(after.rows.cells(name))));
        }
        names.push(before.name.to_lowercase());
    }
    names
}
