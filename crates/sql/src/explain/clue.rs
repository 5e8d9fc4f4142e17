//! Finds the usual slips in an order that goes wrong.

use super::{
    cause::{AfterFault, Cause},
    damage::{Damage, NamedCells},
    stale::changed_names,
};
use crate::{
    rule::{
        engine::{Content, Engine},
        plan::{Query, is_same_transaction},
        rows::Table,
        trace::{Executed, Trace},
    },
    script::{
        lex::{Kind, Token, after},
        value::{TOKEN, Value},
    },
};

/// A usual slip that the rows point to.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Clue {
    /// The late write compares no token.
    TokenNotCompared,
    /// It compares its token, but no row ever gets one.
    TokenNotStored,
    /// Its condition holds for this token, while that column has that value.
    ConditionHolds {
        /// The late worker's.
        token: Value,
        /// It's in the condition.
        column: String,
        /// What the row had in it.
        value: Value,
    },
    /// An earlier write on this line has lowered that column, which the late write compares.
    FenceLowered(u32, String),
    /// The rejected statement compares this column, which has a NULL.
    NullColumn(String),
    /// It compares its token with this column, which has that token already.
    OwnToken(String),
    /// It violates a constraint. This is SQLite's message.
    Violation(String),
    /// The stale read has `FOR UPDATE`, but no transaction.
    ForUpdateWithoutTransaction,
    /// It has `FOR UPDATE`, but its transaction ends before the write.
    CommitBeforeWrite,
    /// On a server, it has `FOR UPDATE` in the write's transaction, and that hasn't been enough.
    LockMissesRow,
    /// It's a plain `SELECT` in a transaction.
    PlainReadInTransaction,
    /// The write after it compares the token.
    FenceAfterRead,
    /// The line that takes effect twice compares the token, and the retry has a new one.
    NewToken,
    /// The worker goes on after 0 rows on this line.
    ZeroRowsAllowed(u32),
    /// Its write on this line matches a row, and changes nothing.
    NothingChanged(u32),
    /// The statement's condition is false for a row with these cells.
    ConditionFails(NamedCells),
    /// The exercise's script uses this value, and the answer doesn't.
    UnusedValue(String),
    /// The statement has this value's name in quotes.
    QuotedValue(String),
    /// Its `WHERE` has `AND` and `OR` without parentheses.
    OrBesideAnd,
    /// Its `SET` has an `AND` where a comma belongs.
    AndInSet,
    /// The late write's condition doesn't notice that another worker has passed the lock's line.
    NotFenced(u32, Fence),
    /// The write on this line has a `:now` that its worker had read before the pause.
    StaleNow(u32),
    /// The worker's last statement, on this line, finds no row. It may only give a lock back.
    ReleaseFindsNoRow(u32),
    /// The lock is taken twice on this line, and without `-- result` its own row is compared.
    LockRowCompared(u32),
    /// The write on this line still matches the row of a job that has ended.
    EndedJobMatches(u32),
}

/// What would keep a late write out.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Fence {
    /// It writes the lock's own row, so its condition can ask who holds that.
    Owner,
    /// It updates another row, which can keep a token.
    Token,
    /// The same, and the statement that takes the lock returns that token already.
    ReturnedToken,
    /// It has no row to compare with, so it has to commit together with a check of the lock.
    Transaction,
}

/// `blamed` is the place of the statement that the cause is about.
pub(crate) fn clue(
    engine: &dyn Engine,
    trace: &Trace,
    cause: &Cause,
    damage: Option<&Damage>,
    blamed: usize,
) -> Option<Clue> {
    let executed = &trace.executed[blamed];
    let query = &engine.plan().queries[executed.run.query];
    if let Some(stale) = trace.executed.iter().find(|own| own.run.has_stale_now) {
        return Some(Clue::StaleNow(engine.plan().queries[stale.run.query].line()));
    }
    match cause {
        Cause::StaleRead(stale) => {
            let queries = engine.plan().rest_of_role(executed.run.query);
            let write = queries.iter().find(|own| own.writes && own.line() == stale.write_line)?;
            let mut earlier = engine.plan().queries[..executed.run.query].iter();
            let follows_lock = earlier
                .any(|lock| lock.statement.has("FOR UPDATE") && is_same_transaction(lock, query));
            if follows_lock && !is_same_transaction(query, write) {
                return Some(Clue::CommitBeforeWrite);
            }
            about_stale_read(query, write)
        }
        Cause::WriteAfterJobEnd(..) => Some(Clue::EndedJobMatches(query.line())),
        Cause::LateWrite(_) => {
            misspelling(query).or_else(|| about_late_write(engine, trace, executed, query))
        }
        Cause::AlwaysRejected(_) => misspelling(query)
            .or_else(|| missed_release(engine, trace, executed.worker).filter(|_| damage.is_none()))
            .or_else(|| about_rejection(engine, executed, query))
            .or_else(|| unused_value(engine, executed))
            .or_else(|| failed_condition(engine, executed, damage?)),
        Cause::WrongWrite(_) | Cause::WriteAfterPause(_) => {
            misspelling(query).or_else(|| unused_value(engine, executed))
        }
        Cause::MissingWrite(_) => {
            unused_value(engine, executed).or_else(|| idle_write(engine, trace, executed.worker))
        }
        Cause::WrongSuccess(_) => idle_write(engine, trace, executed.worker),
        Cause::Crash(fault) | Cause::LostAnswer(fault) => {
            let is_new_try =
                matches!(fault.after, AfterFault::Twice(_) | AfterFault::TwiceInRetry(_))
                    && executed.is_retry;
            let uses_token = engine.plan().uses_value(TOKEN);
            if is_new_try && uses_token && engine.exercise().has_lock_service() {
                return Some(Clue::NewToken);
            }
            idle_write(engine, trace, executed.worker)
        }
        Cause::RepeatedWrite(..) if query.takes_lock && engine.exercise().result.is_empty() => {
            Some(Clue::LockRowCompared(query.line()))
        }
        Cause::RepeatedWrite(..) => missed_release(engine, trace, executed.worker),
        Cause::MissedRows(..)
        | Cause::OldSnapshot(_)
        | Cause::SnapshotBeforeLock(_)
        | Cause::EarlyCommit(_)
        | Cause::NoStatement
        | Cause::TooManySucceed
        | Cause::Race(_)
        | Cause::Unknown => None,
    }
}

/// A last statement that finds no row in a table that its worker has written before other ones.
fn missed_release(engine: &dyn Engine, trace: &Trace, worker: usize) -> Option<Clue> {
    let plan = engine.plan();
    let rejected = trace.executed.iter().find(|own| own.worker == worker && own.rejects)?;
    let [release] = plan.rest_of_role(rejected.run.query) else { return None };
    let tables = engine.tables(rejected.run.before);
    let mut names = tables.iter().map(|table| table.name.to_lowercase());
    let table = names.find(|name| release.statement.names(name))?;
    let mut own = trace.executed.iter().filter(|own| own.worker == worker && own.is_change());
    let first_write = own.next()?;
    let is_lock_table = changed_names(engine, first_write).contains(&table);
    let has_worked = own.any(|write| !write.is_retry);
    let finds_no_row = release.writes && rejected.run.effect.outcome.is_ok();
    (is_lock_table && has_worked && finds_no_row).then(|| Clue::ReleaseFindsNoRow(release.line()))
}

/// A slip that makes a statement say something else than it seems to.
fn misspelling(query: &Query) -> Option<Clue> {
    let tokens = &query.statement.tokens;
    let strings = tokens.iter().filter(|token| token.kind == Kind::String);
    let mut names = strings.filter_map(|token| token.text.strip_prefix(':'));
    if let Some(name) = names.find(|name| name.starts_with(char::is_alphabetic)) {
        return Some(Clue::QuotedValue(name.to_owned()));
    }
    let condition = query.statement.condition();
    let assignments = &tokens[..tokens.len() - condition.len()];
    if tokens[0].is("UPDATE") && has_at_top(assignments, "AND") {
        return Some(Clue::AndInSet);
    }
    (has_at_top(condition, "AND") && has_at_top(condition, "OR")).then_some(Clue::OrBesideAnd)
}

/// Whether this word stands outside of all parentheses and every `CASE`.
fn has_at_top(tokens: &[Token], word: &str) -> bool {
    let mut depth = 0;
    tokens.iter().any(|token| {
        depth += i32::from(token.is_any(&["(", "CASE"])) - i32::from(token.is_any(&[")", "END"]));
        depth == 0 && token.is(word)
    })
}

fn unused_value(engine: &dyn Engine, executed: &Executed) -> Option<Clue> {
    let exercise = engine.exercise();
    let names = exercise.workers[executed.worker].values.keys();
    let mut unused = names.filter(|name| !engine.plan().uses_value(name));
    let statements = &exercise.script.statements;
    let name = unused.find(|name| statements.iter().any(|statement| statement.uses_value(name)))?;
    Some(Clue::UnusedValue(name.clone()))
}

/// What the rejected statement compares in the row that is wrong.
fn failed_condition(engine: &dyn Engine, rejected: &Executed, damage: &Damage) -> Option<Clue> {
    let statement = engine.plan().queries[rejected.run.query].statement;
    let (key, id) = damage.row.first()?;
    let tables = engine.tables(rejected.run.before);
    let table = &tables.iter().find(|table| statement.names(&table.name.to_lowercase()))?.rows;
    let place = table.place_of(&key.to_lowercase())?;
    let row = table.rows.iter().find(|row| row[place] == *id)?;
    let mut cells: NamedCells = table.columns.iter().cloned().zip(row.iter().cloned()).collect();
    cells.retain(|(column, _)| is_compared(&engine.plan().queries[rejected.run.query], column));
    (!cells.is_empty()).then_some(Clue::ConditionFails(cells))
}

fn about_stale_read(read: &Query, write: &Query) -> Option<Clue> {
    match (read.statement.has("FOR UPDATE"), read.transaction) {
        (true, None) if !read.writes => Some(Clue::ForUpdateWithoutTransaction),
        (true, Some(_)) if is_same_transaction(read, write) => Some(Clue::LockMissesRow),
        (true, Some(_)) => Some(Clue::CommitBeforeWrite),
        (false, Some(_)) if !read.writes => Some(Clue::PlainReadInTransaction),
        _ => compares_token(write).then_some(Clue::FenceAfterRead),
    }
}

fn returns_token(query: &Query) -> bool {
    let start = query.statement.find("RETURNING").unwrap_or(query.statement.tokens.len());
    query.statement.tokens[start..].iter().any(|word| word.name().as_deref() == Some(TOKEN))
}

fn about_late_write(
    engine: &dyn Engine,
    trace: &Trace,
    write: &Executed,
    query: &Query,
) -> Option<Clue> {
    let plan = engine.plan();
    if !engine.exercise().has_lock_service() {
        let grant = plan.queries.iter().find(|own| own.takes_lock && own.role == query.role)?;
        let condition = query.statement.condition();
        let is_fenced = condition
            .iter()
            .any(|word| word.kind == Kind::Value && grant.used_columns.contains(&word.text));
        let table = changed_names(engine, write).pop()?;
        let fence = if !query.statement.written[0].is_any(&["UPDATE", "DELETE"]) {
            Fence::Transaction
        } else if grant.statement.names(&table) {
            Fence::Owner
        } else if returns_token(grant) {
            Fence::ReturnedToken
        } else {
            Fence::Token
        };
        return (!is_fenced && grant.line() != query.line())
            .then(|| Clue::NotFenced(grant.line(), fence));
    }
    if !compares_token(query) {
        // The bare write is the problem as it's given, and no slip.
        let has_tried = plan.queries.len() > 1 || plan.uses_value(TOKEN);
        let sets_with_token = query.statement.has("CASE") && query.statement.uses_value(TOKEN);
        return (has_tried && !sets_with_token).then_some(Clue::TokenNotCompared);
    }
    if !stores_token(engine, trace) {
        return Some(Clue::TokenNotStored);
    }
    let tables = engine.tables(write.run.before);
    let mut pairs = tables.iter().zip(engine.tables(write.run.effect.content));
    let (before, after) = pairs.find(|(before, after)| *before != after)?;
    let row = *before.rows.missing_in(&after.rows).first()?;
    // The key usually comes first, and the fence last.
    let place = before.rows.columns.iter().rposition(|column| is_compared(query, column))?;
    let column = &before.rows.columns[place];
    if let Some(line) = lowering_line(engine, trace, write, &column.to_lowercase()) {
        return Some(Clue::FenceLowered(line, column.clone()));
    }
    Some(Clue::ConditionHolds {
        token: write.run.values.get(TOKEN)?.clone(),
        column: column.clone(),
        value: row[place].clone(),
    })
}

/// The line of the last write before `late` that has taken the highest token out of this column.
fn lowering_line(engine: &dyn Engine, trace: &Trace, late: &Executed, column: &str) -> Option<u32> {
    let earlier = trace.executed.iter().take_while(|executed| !std::ptr::eq(*executed, late));
    let lowering = earlier.filter(|executed| executed.is_change()).filter(|executed| {
        let before = highest_token(engine, executed.run.before, column);
        highest_token(engine, executed.run.effect.content, column) < before
    });
    Some(engine.plan().queries[lowering.last()?.run.query].line())
}

fn highest_token(engine: &dyn Engine, content: Content, column: &str) -> Option<i64> {
    let tables = engine.tables(content);
    let cells: Vec<_> = tables.iter().flat_map(|table| table.rows.cells(column)).collect();
    let tokens = engine.exercise().tokens.into_iter().flatten();
    tokens.filter(|token| cells.contains(&&Value::Integer(*token))).max()
}

fn about_rejection(engine: &dyn Engine, rejected: &Executed, query: &Query) -> Option<Clue> {
    if let Err(violation) = &rejected.run.effect.outcome {
        return Some(Clue::Violation(violation.clone()));
    }
    let tables = engine.tables(rejected.run.before);
    let token = rejected.run.values.get(TOKEN).filter(|_| refuses_equal_token(query));
    if let Some(column) = token.and_then(|token| compared_column_with(&tables, query, token)) {
        return Some(Clue::OwnToken(column));
    }
    let null_tests = ["IS NULL", "COALESCE", "IFNULL"];
    let handles_null = null_tests.iter().any(|words| query.statement.has(words));
    let column = compared_column_with(&tables, query, &Value::Null)?;
    (!handles_null).then_some(Clue::NullColumn(column))
}

/// A statement of this worker that has had no effect, and hasn't stopped it.
fn idle_write(engine: &dyn Engine, trace: &Trace, worker: usize) -> Option<Clue> {
    let own = trace.executed.iter().filter(|executed| executed.worker == worker);
    own.filter(|executed| executed.is_committed).find_map(|executed| {
        let query = &engine.plan().queries[executed.run.query];
        if query.count(executed.run.effect.outcome.as_ref().ok()?) == 0 {
            return query.statement.allows_zero_rows.then(|| Clue::ZeroRowsAllowed(query.line()));
        }
        (query.writes && !executed.is_change()).then(|| Clue::NothingChanged(query.line()))
    })
}

fn compares_token(query: &Query) -> bool {
    query.statement.condition().iter().any(is_token)
}

fn is_token(word: &Token) -> bool {
    word.kind == Kind::Value && word.text == TOKEN
}

fn refuses_equal_token(query: &Query) -> bool {
    let condition = query.statement.condition();
    let mut places = (0..condition.len()).filter(|place| is_token(&condition[*place]));
    let allows_equal = places.any(|place| {
        let (before, rest) = (&condition[..place], &condition[place + 1..]);
        let follows_equal = matches!(before, [.., other, sign] if sign.is("=") && !other.is("!"));
        follows_equal || after(rest, "=").is_some() || after(rest, "> =").is_some()
    });
    compares_token(query) && !allows_equal
}

fn is_compared(query: &Query, column: &str) -> bool {
    query.statement.condition().iter().any(|token| token.name() == Some(column.to_lowercase()))
}

/// A column of the query's condition in which some row has this value.
fn compared_column_with(tables: &[Table], query: &Query, value: &Value) -> Option<String> {
    tables.iter().find_map(|Table { rows, .. }| {
        let mut compared = rows.columns.iter().filter(|column| is_compared(query, column));
        compared
            .find(|column| rows.cells(&column.to_lowercase()).any(|cell| cell == value))
            .cloned()
    })
}

fn stores_token(engine: &dyn Engine, trace: &Trace) -> bool {
    let tokens = engine.exercise().tokens.into_iter().flatten();
    let tokens: Vec<_> =
        tokens.flat_map(|token| [Value::Integer(token), Value::Text(token.to_string())]).collect();
    let tables = trace.events.iter().flat_map(|event| &event.tables).flatten();
    tables.flat_map(|table| &table.rows.rows).flatten().any(|cell| tokens.contains(cell))
}
