//! Finds a read whose answer another worker has changed before a write relied on it.

use super::place::{Place, place, query};
use crate::{
    rule::{
        engine::{Effect, Engine},
        limit::Halt,
        plan::{Query, is_same_transaction},
        trace::Executed,
    },
    script::{lex::Token, value::Value},
};

/// A check, and a write that relies on it for too long.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StaleRead {
    /// The worker that reads, and its read.
    pub read: Place,
    /// The column that the other worker has changed or, if a row has come or gone, the table.
    pub name: String,
    /// The name and the value of what it has read, if it uses that. An alias gives way to its column.
    pub value: Option<(String, Value)>,
    /// The other worker's write.
    pub change: Place,
    /// The line on which the first worker writes after that.
    pub write_line: u32,
}

/// A read that answers from its transaction's snapshot.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct OldSnapshot {
    /// The worker that reads, and its read.
    pub read: Place,
    /// The line on which that worker has taken the snapshot.
    pub snapshot_line: u32,
    /// The other worker's write, which was committed between the two.
    pub change: Place,
}

/// What a change has done to a read's answer.
struct Staleness {
    name: String,
    value: Option<(String, Value)>,
    /// The name by which later statements use that value.
    alias: Option<String>,
}

/// An earlier read of the same try whose answer another worker has changed before this write.
pub(super) fn stale_read(
    engine: &mut dyn Engine,
    all: &[Executed],
    write: usize,
) -> Result<Option<(usize, StaleRead)>, Halt> {
    let writer = &all[write];
    // A lost update may write the very value that the other worker has left.
    let write_query = query(engine, writer);
    let has_written = writer.is_committed && write_query.has_written(&writer.run.effect.outcome);
    if !has_written || writer.is_retry {
        return Ok(None);
    }
    for read in (0..write).rev().filter(|read| all[*read].worker == writer.worker) {
        let reader = &all[read];
        // On a server, a write counts from its commit, which may follow a later read.
        if reader.run.query >= writer.run.query {
            continue;
        }
        let read_query = query(engine, reader);
        let later = &engine.plan().queries[reader.run.query + 1..=writer.run.query];
        let mut used: Vec<_> = read_query.used_columns.iter().collect();
        used.retain(|name| later.iter().any(|query| query.statement.uses_value(name)));
        if read_query.may_write && used.is_empty() || read_query.takes_lock {
            continue;
        }
        let mut others = (read..write).filter(|other| all[*other].worker != writer.worker);
        while let Some(change) =
            others.rfind(|other| all[*other].is_change() && all[*other].is_certain)
        {
            let Some(Staleness { name, value, alias }) =
                what_went_stale(engine, reader, &used, &all[change])?
            else {
                continue;
            };
            let own = all[change + 1..write].iter().filter(|other| other.worker == writer.worker);
            let writes =
                own.filter(|other| query(engine, other).has_written(&other.run.effect.outcome));
            let first_use = writes
                .map(|other| query(engine, other))
                .find(|query| query.statement.uses_value(alias.as_ref().unwrap_or(&name)));
            let stale = StaleRead {
                read: place(engine, reader),
                name,
                value,
                change: place(engine, &all[change]),
                write_line: first_use.unwrap_or(write_query).line(),
            };
            return Ok(Some((read, stale)));
        }
    }
    Ok(None)
}

/// The last read before this write that has missed what another worker had committed by then.
pub(super) fn old_snapshot(
    engine: &mut dyn Engine,
    all: &[Executed],
    write: usize,
) -> Result<Option<OldSnapshot>, Halt> {
    let writer = &all[write];
    if !writer.is_committed || writer.is_retry || !query(engine, writer).may_write {
        return Ok(None);
    }
    for read in (0..write).rev().filter(|read| all[*read].worker == writer.worker) {
        let reader = &all[read];
        let read_query = query(engine, reader);
        let Some(snapshot_line) = read_query.snapshot_line else { continue };
        if read_query.may_write || may_read_own_write(engine, all, reader) {
            continue;
        }
        let used: Vec<_> = read_query.used_columns.iter().collect();
        let anew = engine.effect(reader.run.query, reader.run.before, &reader.run.values)?;
        if reader.after_wait.is_some()
            || is_same_answer(read_query, &used, [&reader.run.effect, &anew])
        {
            continue;
        }

        let others = all[..read].iter().rev().filter(|other| other.worker != reader.worker);
        for change in others.filter(|other| other.is_change() && other.is_certain) {
            if what_went_stale(engine, reader, &used, change)?.is_some() {
                let read = place(engine, reader);
                return Ok(Some(OldSnapshot {
                    read,
                    snapshot_line,
                    change: place(engine, change),
                }));
            }
        }
    }
    Ok(None)
}

/// Whether a read names a table that its own transaction has written, and not yet committed.
fn may_read_own_write(engine: &dyn Engine, all: &[Executed], reader: &Executed) -> bool {
    let read = query(engine, reader);
    all.iter().any(|write| {
        write.worker == reader.worker
            && write.run.query < reader.run.query
            && is_same_transaction(query(engine, write), read)
            && changed_names(engine, write).last().is_some_and(|table| read.names(table))
    })
}

/// Asks the read again, just before and just after the change. `used` are the columns of it that
/// the write can depend on.
fn what_went_stale(
    engine: &mut dyn Engine,
    reader: &Executed,
    used: &[&String],
    change: &Executed,
) -> Result<Option<Staleness>, Halt> {
    let read = query(engine, reader);
    // By the time of the change, a lease that the read has checked may have expired.
    let time = engine.elapsed(reader.run.before);
    let before = engine.at_time(change.run.before, time)?;
    let before = engine.effect(reader.run.query, before, &reader.run.values)?;
    let after = engine.at_time(change.run.effect.content, time)?;
    let after = engine.effect(reader.run.query, after, &reader.run.values)?;
    // A read that has waited for that change may have seen it.
    if is_same_answer(read, used, [&before, &after])
        || is_same_answer(read, used, [&reader.run.effect, &after])
    {
        return Ok(None);
    }
    let changed = changed_names(engine, change);
    let mut tested = changed.iter().filter(|name| {
        read.statement.condition().iter().any(|word| word.name().as_ref() == Some(name))
    });
    let named = tested.next().or_else(|| changed.iter().find(|name| read.statement.names(name)));
    let Some(name) = named.or(changed.last()).cloned() else { return Ok(None) };
    for alias in used {
        let Some(value) = first_cell(&reader.run.effect, alias).cloned() else { continue };
        if first_cell(&before, alias) == first_cell(&after, alias) {
            continue;
        }
        let column = column_of(&read.statement.tokens, alias);
        let alias = Some((*alias).clone());
        if changed.contains(&column) {
            return Ok(Some(Staleness {
                name: column.clone(),
                value: Some((column, value)),
                alias,
            }));
        }
        // If a column that the change has left alone differs, the read now picks another row.
        if read.finds_row(&after.outcome) && !is_column(engine, change, &column) {
            return Ok(Some(Staleness { name, value: Some((column, value)), alias }));
        }
    }
    Ok(Some(Staleness { name, value: None, alias: None }))
}

/// The `balance` of `SELECT balance AS seen`. An expression has only its alias.
fn column_of(tokens: &[Token], alias: &str) -> String {
    let column = tokens.windows(4).find_map(|words| {
        let is_whole_item = words[0].is_any(&["SELECT", "RETURNING", ",", "."]);
        let has_alias = words[2].is("AS") && words[3].name().as_deref() == Some(alias);
        let name = words[1].name().filter(|name| name.starts_with(char::is_alphabetic));
        name.filter(|_| is_whole_item && has_alias)
    });
    column.unwrap_or_else(|| alias.to_owned())
}

fn is_column(engine: &dyn Engine, change: &Executed, name: &str) -> bool {
    engine.tables(change.run.before).iter().any(|table| table.rows.place_of(name).is_some())
}

pub(super) fn is_same_answer(read: &Query, used: &[&String], [one, other]: [&Effect; 2]) -> bool {
    read.finds_row(&one.outcome) == read.finds_row(&other.outcome)
        && used.iter().all(|name| first_cell(one, name) == first_cell(other, name))
}

fn first_cell<'e>(effect: &'e Effect, column: &str) -> Option<&'e Value> {
    effect.outcome.as_ref().ok()?.cells(column).next()
}

/// In small letters: the columns that a write has changed, and then its table.
pub(super) fn changed_names(engine: &dyn Engine, write: &Executed) -> Vec<String> {
    let mut names = Vec::new();
    let tables_after = engine.tables(write.run.effect.content);
    for (before, after) in engine.tables(write.run.before).iter().zip(&tables_after) {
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
