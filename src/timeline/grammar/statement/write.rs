//! Parses writes, reads, retries, raises and jobs, with their options.

use super::options::{
    ActionOptions, RAISE_OPTIONS, READ_OPTIONS, TRAVEL_OPTIONS, WORK_OPTIONS, WRITE_OPTIONS,
};
use crate::{
    ids::{LockId, Value},
    timeline::{
        ast::{Action, Guarded, Job, ReadHow, TokenChoice, Write},
        grammar::{cursor::Cursor, error::ParseError, name_kind::NameKind, symbols::SymbolTable},
        words::{CLAIMS, UNSUPPORTED, Word},
    },
};

/// `"x" to S row R under L delay 2s with token 41`, `-1 min 0`
pub(super) fn parse_write(
    cursor: &mut Cursor,
    names: &mut SymbolTable,
    here: Word,
) -> Result<Write, ParseError> {
    let options = WRITE_OPTIONS.len() - 1;
    Ok(parse_value_and_options(cursor, names, here, &WRITE_OPTIONS[..options])?.write)
}

/// The same, with `after 2s`.
pub(super) fn parse_guarded_write(
    cursor: &mut Cursor,
    names: &mut SymbolTable,
    here: Word,
) -> Result<Guarded, ParseError> {
    let guarded = parse_value_and_options(cursor, names, here, &WRITE_OPTIONS)?;
    // Unlike a plain write, it asks the lock service.
    if names.locks.is_empty() {
        names.lock(None, here)?;
    }
    Ok(guarded)
}

fn parse_value_and_options(
    cursor: &mut Cursor,
    names: &mut SymbolTable,
    here: Word,
    known: &[&'static str],
) -> Result<Guarded, ParseError> {
    cursor.complete_with(&["\"x\"", "-1"]);
    let added = cursor.signed()?;
    let text = if added.is_none() { cursor.value(&WRITE_OPTIONS)? } else { "" };
    let mut options = ActionOptions::default();
    options.parse(cursor, names, if added.is_none() { &known[1..] } else { known })?;
    let store = names.store(options.store, here)?;
    // In a design without a lock, a write carries no token.
    let lock = match options.lock {
        None if names.locks.is_empty() => LockId::default(),
        lock => names.lock(lock, here)?,
    };

    let write = Write {
        value: added.map_or_else(|| names.value(text), |amount| Value::Number(amount.into())),
        adds: added.is_some(),
        min: options.min,
        store,
        row: options.row.unwrap_or_default(),
        lock,
        token: options.token.unwrap_or(TokenChoice::Own),
        operation: options.operation,
        key: options.key,
        from_read: options.from_read,
        task: options.task,
        undoing: options.undoing,
        travel: options.travel(),
    };
    Ok(Guarded { gap: options.gap, write })
}

/// `raise`, `raise S`, `raise S row R under L with token 40`
pub(super) fn parse_raise(
    cursor: &mut Cursor,
    names: &mut SymbolTable,
    here: Word,
) -> Result<Action, ParseError> {
    let options = parse_store_and_options(cursor, names, &RAISE_OPTIONS)?;
    let store = names.store(options.store, here)?;
    let lock = names.lock(options.lock, here)?;
    let token = match options.token {
        Some(TokenChoice::Given(token)) => Some(token),
        Some(TokenChoice::Own | TokenChoice::Absent) | None => None,
    };
    Ok(Action::Raise { lock, store, row: options.row.unwrap_or_default(), token })
}

/// `read`, `read S`, `read S row R fenced`, `read S from cache`
pub(super) fn parse_read(
    cursor: &mut Cursor,
    names: &mut SymbolTable,
    here: Word,
) -> Result<Action, ParseError> {
    let options = parse_store_and_options(cursor, names, &READ_OPTIONS)?;
    let store = names.store(options.store, here)?;
    // A read without a token needs no lock.
    let lock = if options.lock.is_some() || options.fenced {
        names.lock(options.lock, here)?
    } else if names.locks.is_empty() {
        LockId::default()
    } else {
        names.lock(None, here).unwrap_or_default()
    };

    let how = if options.fenced {
        ReadHow::Fenced
    } else if options.from_cache {
        ReadHow::Cache
    } else {
        ReadHow::Plain
    };
    Ok(Action::Read { store, row: options.row.unwrap_or_default(), lock, how })
}

/// `retry`, `retry delay 2s`
pub(super) fn parse_retry(
    cursor: &mut Cursor,
    names: &mut SymbolTable,
) -> Result<Action, ParseError> {
    let mut options = ActionOptions::default();
    options.parse(cursor, names, &TRAVEL_OPTIONS)?;
    Ok(Action::Retry(options.travel()))
}

/// `40s`, `40s task daily under L renewing every 10s while held then release`
pub(super) fn parse_work(
    cursor: &mut Cursor,
    names: &mut SymbolTable,
    here: Word,
) -> Result<Action, ParseError> {
    let length = cursor.draggable_time("40s")?;
    let mut options = ActionOptions::default();
    options.parse(cursor, names, &WORK_OPTIONS)?;
    let ActionOptions { lock, task, renewing, while_held, release, .. } = options;

    // A job that does nothing with a lock needs none.
    let needs_lock = lock.is_some() || renewing.is_some() || while_held || release.is_some();
    let lock =
        if names.locks.is_empty() && !needs_lock { None } else { Some(names.lock(lock, here)?) };
    Ok(Action::Work(Job { length, task, lock, renewing, while_held, release }))
}

fn parse_store_and_options<'t>(
    cursor: &mut Cursor<'t>,
    names: &mut SymbolTable,
    known: &[&'static str],
) -> Result<ActionOptions<'t>, ParseError> {
    if matches!(cursor.peek().text, "to" | "store") {
        return Err(cursor.stray_piece());
    }

    cursor.complete_with_names(NameKind::Store);
    let mut options = ActionOptions::default();
    let next = cursor.peek().text;
    let is_option = names.is_keyword(next, known)
        || names.is_keyword(next, &CLAIMS)
        || names.is_keyword(next, &UNSUPPORTED) && !names.is_store(next)
        || names.is_keyword(next, &TRAVEL_OPTIONS) && !names.is_store(next);
    if cursor.at_name(names) && !is_option {
        options.store = Some(cursor.take());
    }
    options.parse(cursor, names, known)?;
    Ok(options)
}
