//! Finds out why an order goes wrong, and which line is to blame.

use super::{
    damage::{Damage, DamageKind},
    early_commit::{EarlyCommit, early_commit},
    place::{Place, place, query},
    stale::{OldSnapshot, StaleRead, changed_names, old_snapshot, stale_read},
};
use crate::{
    rule::{
        engine::{Content, Engine},
        job_end::SetCells,
        judge::Rule,
        limit::Halt,
        plan::Query,
        rows::Table,
        trace::{EventKind, Executed, Trace},
    },
    script::{file::Lock, value::Value},
};

/// Why an order goes wrong.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Cause {
    /// It sends a step again.
    LostAnswer(Fault),
    /// It crashes after a step, and runs again.
    Crash(Fault),
    /// It writes after another worker has changed what it had read.
    StaleRead(StaleRead),
    /// On a server, its read misses a write that was committed before.
    OldSnapshot(OldSnapshot),
    /// On a server, another worker commits between that statement's snapshot and its lock.
    SnapshotBeforeLock(Place),
    /// It gives up its locks before it has recorded that the work is done.
    EarlyCommit(EarlyCommit),
    /// It's rejected there and starts over, so that this earlier line takes effect twice.
    RepeatedWrite(Place, u32),
    /// On a server, that write waits for a lock and then matches so many rows, where it would
    /// match that many if it began anew.
    MissedRows(Place, [u64; 2]),
    /// That line changes rows after its lease has expired.
    LateWrite(Place),
    /// The first place changes what the second has set to end a job.
    WriteAfterJobEnd(Place, Place),
    /// After a long pause, it still writes to what ends up wrong, on that line.
    WriteAfterPause(Place),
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
    /// On a server, the workers race, and no pause can come inside this line.
    Race(u32),
    /// The rows are right, but not all of the workers that succeed would do so in turn.
    TooManySucceed,
    /// We can't tell which statement is to blame.
    Unknown,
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
    /// The same, but only because the step that was sent again is rejected, and its worker starts over.
    TwiceInRetry(u32),
    /// The retry is rejected on this line.
    Rejected(u32),
    /// Neither.
    Other,
}

pub(crate) struct Evidence<'e> {
    pub(crate) trace: &'e Trace,
    pub(crate) rule: Rule,
    pub(crate) damage: Option<&'e Damage>,
    /// The workers that the exercise's script lets succeed, if the result is compared with that.
    pub(crate) succeeded: Option<Vec<usize>>,
}

/// The place of a statement that may be to blame, and the cause that it would be.
type Candidate = (Option<usize>, fn(Place) -> Cause);

/// The cause, and the place in [`Trace::executed`] of the statement that it's about.
pub(crate) fn cause(
    engine: &mut dyn Engine,
    evidence: &Evidence,
) -> Result<(Cause, Option<usize>), Halt> {
    let executed = &evidence.trace.executed;
    // In a race, we don't know whose commit has come first.
    if let Some(line) = evidence.trace.race_line {
        return Ok((Cause::Race(line), None));
    }
    for event in &evidence.trace.events {
        if let EventKind::PausedInside(line) = event.kind {
            return Ok((
                Cause::SnapshotBeforeLock(Place { worker: event.worker.clone(), line }),
                None,
            ));
        }
    }
    if let Some([end, write]) = overwritten_job_end(engine, executed) {
        let cause =
            Cause::WriteAfterJobEnd(place(engine, &executed[write]), place(engine, &executed[end]));
        return Ok((cause, Some(write)));
    }
    let damaging_writes = damaging_writes(engine, evidence)?;
    let damaging = damaging_writes.last().copied();
    if let Some(fault) = executed.iter().position(|executed| executed.fault.is_some()) {
        return Ok(fault_cause(engine, executed, fault, damaging));
    }
    if damaging.is_some_and(|write| !executed[write].is_certain) {
        return Ok((Cause::Unknown, None));
    }
    if let Some(write) = damaging
        && let Some(early) = early_commit(engine, executed, write)?
    {
        return Ok((Cause::EarlyCommit(early), None));
    }
    let skipped = skipped_write(engine, evidence)
        .filter(|own| may_share_blame(engine, evidence, *own, damaging));
    // A late write that relies on no read needs no other explanation.
    let is_explained = damaging.is_some_and(|write| executed[write].is_late)
        && skipped.is_none_or(|skipped| Some(skipped) < damaging);
    let mut others: Vec<_> = (0..executed.len()).rev().filter(|_| !is_explained).collect();
    others.retain(|other| {
        may_share_blame(engine, evidence, *other, damaging)
            || is_after_pause(engine, evidence.trace, *other)
    });
    for write in damaging.into_iter().chain(others) {
        if let Some(old) = old_snapshot(engine, executed, write)? {
            return Ok((Cause::OldSnapshot(old), None));
        }
        if let Some((read, stale)) = stale_read(engine, executed, write)? {
            return Ok((Cause::StaleRead(stale), Some(read)));
        }
    }
    if let Some(write) = damaging
        && let Some(rejected) = rejection_before_repeat(executed, write)
    {
        let line = query(engine, &executed[write]).line();
        return Ok((Cause::RepeatedWrite(place(engine, &executed[rejected]), line), Some(write)));
    }
    for (blamed, write) in executed.iter().enumerate() {
        if let Some(counts) = missed_rows(engine, write)? {
            return Ok((Cause::MissedRows(place(engine, write), counts), Some(blamed)));
        }
    }
    let mut late_writes =
        (0..executed.len()).filter(|own| executed[*own].is_late && executed[*own].is_change());
    let late_write = late_writes.rfind(|own| damaging.is_none() || damaging_writes.contains(own));
    let mut after_pause: Vec<_> =
        (0..executed.len()).filter(|own| is_after_pause(engine, evidence.trace, *own)).collect();
    after_pause.retain(|own| executed[*own].is_change() && executed[*own].is_certain);
    let on_same_table = after_pause
        .iter()
        .rfind(|own| damaging.is_some() && may_share_blame(engine, evidence, **own, damaging));
    let after_pause =
        after_pause.iter().rfind(|own| damaging_writes.contains(own)).or(on_same_table).copied();
    let candidates: [Candidate; 9] = [
        (damaging.filter(|_| is_explained), Cause::LateWrite),
        (write_without_lock(engine, executed)?, Cause::LateWrite),
        (wrong_rejection(evidence), Cause::AlwaysRejected),
        (skipped, Cause::MissingWrite),
        (late_write.filter(|_| evidence.damage.is_some()), Cause::LateWrite),
        (after_pause, Cause::WriteAfterPause),
        (damaging, Cause::WrongWrite),
        (wrong_success(evidence), Cause::WrongSuccess),
        (executed.len().checked_sub(1).filter(|_| evidence.damage.is_some()), Cause::MissingWrite),
    ];
    for (blamed, cause) in candidates {
        if let Some(blamed) = blamed {
            return Ok((cause(place(engine, &executed[blamed])), Some(blamed)));
        }
    }
    Ok((if evidence.damage.is_some() { Cause::NoStatement } else { Cause::TooManySucceed }, None))
}

/// The places of a statement that has ended a job, and of another worker's that overwrites it.
pub(super) fn overwritten_job_end(engine: &dyn Engine, all: &[Executed]) -> Option<[usize; 2]> {
    let changes = (0..all.len()).filter(|place| all[*place].is_change());
    for end in changes.clone().filter(|place| query(engine, &all[*place]).ends_job) {
        let [before, after] = tables_around(engine, &all[end]);
        let cells = SetCells::of(engine.plan(), query(engine, &all[end]), &before, &after);
        for write in
            changes.clone().filter(|write| *write > end && all[*write].worker != all[end].worker)
        {
            let [before, after] = tables_around(engine, &all[write]);
            if cells.iter().any(|cells| cells.are_overwritten(&before, &after)) {
                return Some([end, write]);
            }
        }
    }
    None
}

fn tables_around(engine: &dyn Engine, write: &Executed) -> [Vec<Table>; 2] {
    [write.run.before, write.run.effect.content].map(|content| engine.tables(content))
}

/// A write that changes the result after another worker has passed the statement that takes the lock.
fn write_without_lock(engine: &mut dyn Engine, all: &[Executed]) -> Result<Option<usize>, Halt> {
    if engine.exercise().lock != Lock::Statement {
        return Ok(None);
    }
    for (place, write) in all.iter().enumerate().filter(|(_, own)| own.is_late && own.is_change()) {
        if write.is_certain
            && engine.result(write.run.before)? != engine.result(write.run.effect.content)?
        {
            return Ok(Some(place));
        }
    }
    Ok(None)
}

fn is_after_pause(engine: &dyn Engine, trace: &Trace, place: usize) -> bool {
    let own = &trace.executed[place];
    let name = &engine.exercise().workers[own.worker].name;
    !own.is_retry && trace.pauses.iter().any(|(worker, since)| worker == name && *since <= place)
}

/// Whether a write is about what is wrong: the table of the damaging write or, without one, a
/// wrong column.
fn may_share_blame(
    engine: &dyn Engine,
    evidence: &Evidence,
    write: usize,
    damaging: Option<usize>,
) -> bool {
    let all = &evidence.trace.executed;
    let own = query(engine, &all[write]);
    match damaging.and_then(|damaging| changed_names(engine, &all[damaging]).pop()) {
        Some(table) => own.statement.names(&table),
        None => evidence.damage.is_none_or(|damage| is_about(own, damage)),
    }
}

/// Whether a write names a wrong column. An `INSERT` or a `DELETE` needn't name any.
fn is_about(write: &Query, damage: &Damage) -> bool {
    let is_about_rows = write.statement.written[0].is_any(&["INSERT", "DELETE"])
        && !matches!(damage.kind, DamageKind::Cell(..));
    is_about_rows
        || damage.column_names().iter().any(|name| write.statement.names(&name.to_lowercase()))
}

fn fault_cause(
    engine: &dyn Engine,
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
    let is_crash = all[fault].fault == Some(EventKind::Crashed);
    let after = match (repeated, rejected) {
        (Some(second), _) if all[second].is_retry && !is_crash => {
            AfterFault::TwiceInRetry(query(engine, &all[second]).line())
        }
        (Some(second), _) => AfterFault::Twice(query(engine, &all[second]).line()),
        (None, Some(retry)) => AfterFault::Rejected(query(engine, &all[retry]).line()),
        (None, None) => AfterFault::Other,
    };
    let cause = if is_crash { Cause::Crash } else { Cause::LostAnswer };
    let step = query(engine, &all[fault]);
    let is_commit = all[fault].is_committed && step.transaction.is_some() && step.locks();
    (cause(Fault { place: place(engine, &all[fault]), is_commit, after }), repeated.or(rejected))
}

/// How many rows a write has matched after a wait, and how many it should have, if those differ.
fn missed_rows(engine: &mut dyn Engine, write: &Executed) -> Result<Option<[u64; 2]>, Halt> {
    let own = query(engine, write);
    let Some(content) = write.after_wait.filter(|_| own.writes) else { return Ok(None) };
    let anew = engine.effect(write.run.query, content, &write.run.values)?;
    let (Ok(rows), Ok(anew)) = (&write.run.effect.outcome, &anew.outcome) else { return Ok(None) };
    Ok((rows.changed != anew.changed).then_some([rows.changed, anew.changed]))
}

/// If this write is a retry's, and its first try has made it too: where that try was rejected.
fn rejection_before_repeat(all: &[Executed], write: usize) -> Option<usize> {
    let repeat = &all[write];
    let is_first_try = |own: &Executed| own.worker == repeat.worker && !own.is_retry;
    let mut firsts = all.iter().filter(|own| is_first_try(own));
    if !repeat.is_retry || !firsts.any(|own| own.is_change() && own.run.query == repeat.run.query) {
        return None;
    }
    all.iter().position(|own| is_first_try(own) && own.rejects)
}

/// The writes that have changed the wrong part of the result. When workers take turns, all but the
/// last one have left the right result.
fn damaging_writes(engine: &mut dyn Engine, evidence: &Evidence) -> Result<Vec<usize>, Halt> {
    let Some(damage) = evidence.damage else { return Ok(Vec::new()) };
    let all = &evidence.trace.executed;
    let mut writes = Vec::new();
    for (place, executed) in all.iter().enumerate() {
        let is_earlier_turn =
            evidence.rule == Rule::InTurn && executed.worker != all[all.len() - 1].worker;
        if is_earlier_turn || !executed.is_change() {
            continue;
        }
        let before = damaged_part(engine, evidence.rule, damage, executed.run.before)?;
        if before != damaged_part(engine, evidence.rule, damage, executed.run.effect.content)? {
            writes.push(place);
        }
    }
    Ok(writes)
}

fn damaged_part(
    engine: &mut dyn Engine,
    rule: Rule,
    damage: &Damage,
    content: Content,
) -> Result<Vec<Value>, Halt> {
    let found =
        if rule == Rule::Never { engine.never(content)? } else { engine.result(content)? };
    Ok(damage.part_of(&found))
}

/// The rejection of an undisturbed worker that should succeed.
fn wrong_rejection(evidence: &Evidence) -> Option<usize> {
    let should_succeed = evidence.succeeded.as_ref()?;
    let all = &evidence.trace.executed;
    let place = if evidence.rule == Rule::InTurn {
        all.len().checked_sub(1)?
    } else {
        all.iter().position(|executed| {
            executed.is_retry && executed.rejects && should_succeed.contains(&executed.worker)
        })?
    };
    (all[place].rejects && should_succeed.contains(&all[place].worker)).then_some(place)
}

/// A write of a wrong column that finds no row, as the last statement of a worker that still succeeds.
fn skipped_write(engine: &dyn Engine, evidence: &Evidence) -> Option<usize> {
    let damage = evidence.damage?;
    evidence.trace.executed.iter().rposition(|executed| {
        let own = query(engine, executed);
        let is_last = engine.plan().rest_of_role(executed.run.query).len() == 1;
        let goes_on = executed.is_committed && !executed.rejects;
        is_last
            && goes_on
            && is_about(own, damage)
            && own.writes
            && !own.finds_row(&executed.run.effect.outcome)
    })
}

/// The last statement of a worker that should have been rejected.
fn wrong_success(evidence: &Evidence) -> Option<usize> {
    let should_succeed = evidence.succeeded.as_ref()?;
    let mut wrong = evidence.trace.succeeded.clone();
    wrong.retain(|worker| !should_succeed.contains(worker));
    evidence.trace.executed.iter().rposition(|executed| wrong.contains(&executed.worker))
}
