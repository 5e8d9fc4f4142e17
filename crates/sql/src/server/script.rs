//! Reads from a script's words what SQLite would have told us: which statements write, and which
//! values they return.

use super::{
    clocks::Clocks,
    definitions::{Definition, DefinitionKind, Definitions, all_tokens, has_write, statements},
    gate,
};
use crate::{
    rule::plan::{
        Access, Description, Plan, Query, is_same_transaction, positions, request_values,
    },
    script::{
        comment::{NEVER, RESULT},
        file::Exercise,
        lex::{Dialect, orderings},
        locks::{is_lock_function, locks_rows},
        mistake::{Mistake, Problem},
        statement::{Purpose, Statement},
        value::TOKEN,
    },
};
use std::collections::BTreeSet;

pub(super) fn plan<'e>(
    exercise: &'e Exercise,
    definitions: &Definitions,
    clocks: &Clocks,
    dialect: Dialect,
) -> Plan<'e> {
    let script = &exercise.script;
    let mut queries = Vec::new();
    for role in 0..script.roles.len() {
        let requested = request_values(exercise, script, role);
        for position in positions(script, role) {
            let statement = position.statement;
            let executed =
                definitions.executed_by(statement).map(Definition::body).unwrap_or_default();
            let mut accesses = Vec::new();
            if is_write(statement) || has_write(executed) {
                accesses.push(Access::Write(String::new()));
            }
            let description =
                Description { columns: likely_columns(statement, position.later), accesses };
            let mut query = Query::new(exercise, position, description, &requested);
            query.counts_rows |=
                has_write(executed) || executed.iter().any(|word| word.is("SELECT"));
            let reached = definitions.reached_by(statement);
            query.may_write |= reached
                .iter()
                .any(|own| own.kind == DefinitionKind::Routine && has_write(own.body()));
            query.code = vec![definitions.tokens_of(statement)];
            let code = reached.iter().filter(|definition| definition.kind != DefinitionKind::Table);
            query.code.extend(code.map(|definition| definition.tokens.clone()));
            query.reads_clock |= clocks.matter_to(statement);
            if query.reads_clock {
                let inner: usize =
                    reached.iter().map(|definition| orderings(&definition.tokens)).sum();
                query.time_comparisons = orderings(&statement.tokens) + inner;
            }
            queries.push(query);
        }
    }
    // PostgreSQL's `now()` is the time of a transaction's first statement.
    for transaction in queries.chunk_by_mut(is_same_transaction) {
        transaction[0].reads_clock = transaction.iter().any(|query| query.reads_clock);
        note_snapshot(transaction, dialect);
    }
    Plan::by_commits(exercise, queries)
}

/// PostgreSQL takes a transaction's snapshot at its first query, and InnoDB at its first plain read.
fn note_snapshot(transaction: &mut [Query], dialect: Dialect) {
    let mut snapshot_line = None;
    for query in transaction.iter_mut().filter(|query| query.counts_rows) {
        let is_plain_read =
            !query.writes && query.names("from") && !locks_rows(&query.statement.tokens);
        if dialect == Dialect::Postgresql || is_plain_read {
            query.snapshot_line = snapshot_line;
            snapshot_line.get_or_insert(query.line());
        }
    }
}

/// The lines that read and write in one statement, between which we can't pause: a `WITH` that
/// writes, a `DO`, or a statement that sets off a routine or a trigger with statements of its own.
/// Also the lines that read and lock, where no gate can pause them.
pub(super) fn lines_to_race(
    plan: &Plan,
    definitions: &Definitions,
    dialect: Dialect,
) -> BTreeSet<u32> {
    let mut lines = BTreeSet::new();
    for query in &plan.queries {
        let mut reached = definitions.reached_by(query.statement);
        reached
            .retain(|own| [DefinitionKind::Routine, DefinitionKind::Trigger].contains(&own.kind));
        let own = all_tokens(query.statement, dialect);
        let inner_writes = reached.iter().any(|definition| has_write(definition.body()));
        let inner_reads = reached
            .iter()
            .flat_map(|definition| definition.body())
            .any(|word| word.is_any(&["SELECT", "PERFORM"]));
        let reads_and_writes =
            inner_writes || has_write(&own) && (inner_reads || own[0].is_any(&["WITH", "DO"]));
        if reads_and_writes || gate::needs_race(query, definitions, dialect) {
            lines.insert(query.line());
        }
    }
    lines
}

/// Whether some statement or routine gives up rather than wait for a lock.
pub(super) fn avoids_waits(exercise: &Exercise, dialect: Dialect) -> bool {
    const WORDS: [&str; 3] = ["NOWAIT", "WAIT", "SKIP"];
    let mut tokens = statements(exercise).flat_map(|statement| all_tokens(statement, dialect));
    tokens.any(|token| {
        token.is_any(&WORDS) || token.name().is_some_and(|name| name.ends_with("_timeout"))
    })
}

/// The later values that it may return. That's only for explanations: a worker learns the columns
/// that the server does return.
fn likely_columns(statement: &Statement, later: &[Statement]) -> Vec<String> {
    let end = statement.find("FROM").unwrap_or(statement.tokens.len());
    let returned = match statement.find("RETURNING") {
        Some(start) => &statement.tokens[start..],
        None if is_write(statement) => return Vec::new(),
        None => &statement.tokens[..end],
    };
    let mut names: Vec<_> =
        later.iter().flat_map(Statement::values).map(|value| value.text.clone()).collect();
    names.retain(|name| {
        let is_named = returned.iter().any(|token| token.name().as_ref() == Some(name));
        is_named || statement.has_star() && name != TOKEN
    });
    names
}

pub(super) fn is_write(statement: &Statement) -> bool {
    let first = &statement.tokens[0];
    let verbs = ["CALL", "DELETE", "DO", "INSERT", "MERGE", "REPLACE", "TRUNCATE", "UPDATE"];
    first.is_any(&verbs) || first.is("WITH") && has_write(&statement.tokens)
}

fn routines(exercise: &Exercise) -> impl Iterator<Item = &Statement> {
    let definitions = exercise.setup.iter().chain(&exercise.script.migration);
    definitions.filter(|statement| {
        let head = statement.tokens.iter().take_while(|token| !token.is("("));
        statement.purpose == Purpose::Schema
            && head.into_iter().any(|token| token.is_any(&["FUNCTION", "PROCEDURE", "TRIGGER"]))
    })
}

/// Then any statement may write to any table.
pub(super) fn defines_routines(exercise: &Exercise) -> bool {
    routines(exercise).next().is_some()
}

/// Whether a statement outside a transaction is under way until it commits. One that calls a
/// routine of the setup may write, too. PostgreSQL lets a routine commit only outside a transaction.
pub(super) fn has_own_commit(query: &Query, definitions: &Definitions, dialect: Dialect) -> bool {
    let mut called = definitions.reached_by(query.statement);
    called.retain(|definition| definition.kind == DefinitionKind::Routine);
    let own = all_tokens(query.statement, dialect);
    let mut words = own.iter().chain(called.iter().flat_map(|routine| &routine.tokens));
    let commits = dialect == Dialect::Postgresql && words.any(|word| word.is("COMMIT"));
    (query.writes || !called.is_empty()) && !commits
}

/// Whether a statement outside a transaction may wait for a lock of a session, or its commit may fail.
pub(super) fn needs_separate_commits(exercise: &Exercise) -> bool {
    let script = &exercise.script;
    let all = exercise.setup.iter().chain(&script.migration).chain(&script.statements);
    let mut tokens = all.flat_map(|statement| &statement.tokens);
    defines_routines(exercise)
        || script.statements.iter().any(|statement| statement.purpose == Purpose::Command)
        || tokens.any(|token| token.is("DEFERRED") || is_lock_function(token))
}

/// Whether a try can leave something in its session, or see what an earlier one has left.
pub(super) fn uses_session_state(exercise: &Exercise) -> bool {
    let functions = ["CURRVAL", "LASTVAL", "LAST_INSERT_ID", "SET_CONFIG", "TEMP", "TEMPORARY"];
    let mut tokens = exercise.script.statements.iter().flat_map(|statement| &statement.tokens);
    // A sequence may keep its next numbers in the session.
    let caches_ids = exercise.setup.iter().any(|statement| statement.has("CACHE"));
    needs_separate_commits(exercise)
        || caches_ids
        || tokens.any(|token| token.is_any(&functions) || token.text.starts_with('@'))
}

/// The mistakes that we can see before anything runs.
pub(super) fn mistakes(exercise: &Exercise, dialect: Dialect) -> Vec<Mistake> {
    let mut mistakes = exercise.mistakes.clone();
    for (queries, comment) in [(&exercise.result, RESULT), (&exercise.never, NEVER)] {
        let writes = queries.iter().filter(|query| is_write(query));
        mistakes.extend(writes.map(|write| Problem::NoQuery(comment).at(write.line())));
    }
    let statements = &exercise.script.statements;
    for token in statements.iter().flat_map(|statement| &statement.tokens) {
        // MySQL would take `@id` for a variable that is NULL.
        let variable = token.text.strip_prefix('@').filter(|_| dialect == Dialect::Mysql);
        let Some(name) = variable.map(str::to_lowercase) else { continue };
        let mut workers = 0..exercise.workers.len();
        let is_requested =
            workers.any(|worker| exercise.first_values(worker, 0).contains_key(&name));
        if is_requested && !statements.iter().any(|statement| statement.uses_value(&name)) {
            mistakes.push(Problem::placeholder(token.text.clone()).at(token.line));
        }
    }
    mistakes
}
