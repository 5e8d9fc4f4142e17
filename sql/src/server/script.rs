//! Reads from a script's words what SQLite would have told us: which statements write, and which
//! values they return.

use crate::{
    database::{Access, Description},
    file::Exercise,
    lex::{Dialect, Kind, Token},
    mistake::{Mistake, Problem},
    parts::{NEVER, RESULT},
    plan::{Plan, Query},
    statement::{Role, Statement},
    value::TOKEN,
};
use std::collections::BTreeSet;

const ISOLATION_LEVELS: [&str; 4] =
    ["READ UNCOMMITTED", "READ COMMITTED", "REPEATABLE READ", "SERIALIZABLE"];

/// What PostgreSQL and MySQL call the current time.
const CLOCKS: [&str; 14] = [
    "CLOCK_TIMESTAMP",
    "CURDATE",
    "CURRENT_DATE",
    "CURRENT_TIME",
    "CURRENT_TIMESTAMP",
    "CURTIME",
    "LOCALTIME",
    "LOCALTIMESTAMP",
    "NOW",
    "STATEMENT_TIMESTAMP",
    "SYSDATE",
    "TRANSACTION_TIMESTAMP",
    "UNIX_TIMESTAMP",
    "UTC_TIMESTAMP",
];

pub(super) fn plan(exercise: &Exercise) -> Plan<'_> {
    let statements = &exercise.script.statements;
    let mut queries = Vec::new();
    let mut transaction = None;
    for (place, statement) in statements.iter().enumerate() {
        if [Role::Begin, Role::Commit].contains(&statement.role) {
            transaction = (statement.role == Role::Begin).then_some(place);
            continue;
        }
        let later = &statements[place + 1..];
        let mut accesses = Vec::new();
        if is_write(statement) {
            accesses.push(Access::Write(String::new()));
        }
        let description = Description { columns: likely_columns(statement, later), accesses };
        queries.push(Query::new(statement, description, transaction, later));
    }
    Plan::by_commits(queries)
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
    let verbs = ["DELETE", "INSERT", "MERGE", "REPLACE", "UPDATE"];
    let tokens = &statement.tokens;
    if !tokens[0].is("WITH") {
        return tokens[0].is_any(&verbs) || tokens[0].is_any(&["CALL", "DO", "TRUNCATE"]);
    }
    // Not `FOR UPDATE`, and not the function `replace`.
    tokens
        .windows(3)
        .any(|three| three[0].is_any(&["(", ")"]) && three[1].is_any(&verbs) && !three[2].is("("))
}

fn routines(exercise: &Exercise) -> impl Iterator<Item = &Statement> {
    let definitions = exercise.setup.iter().chain(&exercise.script.migration);
    definitions.filter(|statement| {
        let head = statement.tokens.iter().take_while(|token| !token.is("("));
        statement.role == Role::Schema
            && head.into_iter().any(|token| token.is_any(&["FUNCTION", "PROCEDURE", "TRIGGER"]))
    })
}

/// Then any statement may write to any table.
pub(super) fn defines_routines(exercise: &Exercise) -> bool {
    routines(exercise).next().is_some()
}

/// Whether a statement outside a transaction is under way until it commits. One that calls a
/// routine of the setup may write, too. PostgreSQL lets a routine commit only outside a transaction.
pub(super) fn has_own_commit(exercise: &Exercise, query: &Query) -> bool {
    let called: Vec<_> =
        routines(exercise).filter(|routine| calls(query.statement, routine)).collect();
    let commits = called.iter().chain([&query.statement]).any(|routine| {
        let mut bodies = routine.tokens.iter().filter(|token| token.kind == Kind::Verbatim);
        bodies.any(|body| body.text.starts_with('$') && body.text.to_uppercase().contains("COMMIT"))
    });
    (query.writes || !called.is_empty()) && !commits
}

/// Whether a statement outside a transaction may wait for a lock of a session, or its commit may fail.
pub(super) fn needs_separate_commits(exercise: &Exercise) -> bool {
    let script = &exercise.script;
    let all = exercise.setup.iter().chain(&script.migration).chain(&script.statements);
    let mut tokens = all.flat_map(|statement| &statement.tokens);
    defines_routines(exercise)
        || script.statements.iter().any(|statement| statement.role == Role::Command)
        || tokens.any(|token| token.is("DEFERRED") || token.text.to_lowercase().contains("_lock"))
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

fn calls(statement: &Statement, routine: &Statement) -> bool {
    let head = routine.tokens.iter().take_while(|token| !token.is("("));
    head.last().and_then(Token::name).is_some_and(|name| statement.names(&name))
}

/// Of the first statement that may compare with the clock: it has one, and also a `<`, a `>` or a
/// `BETWEEN`.
pub(super) fn clock_line(exercise: &Exercise) -> Option<u32> {
    let has = |statement: &Statement, words| statement.tokens.iter().any(|own| own.is_any(words));
    let mut statements = exercise.script.statements.iter();
    let found = statements.find(|statement| {
        has(statement, &CLOCKS) && has(statement, &["<", "<=", ">", ">=", "BETWEEN"])
    });
    found.map(Statement::line)
}

/// The levels that the script sets, and the session's unless they're for every transaction.
pub(super) fn isolation_levels(
    exercise: &Exercise,
    dialect: Dialect,
    of_session: &str,
) -> Vec<String> {
    let mut levels = BTreeSet::new();
    let mut transactions = 0;
    let mut settings = 0;
    let mut is_in_transaction = false;
    for statement in &exercise.script.statements {
        transactions += usize::from(statement.role == Role::Begin);
        is_in_transaction |= statement.role == Role::Begin;
        is_in_transaction &= statement.role != Role::Commit;
        // MySQL takes it for the next transaction, and PostgreSQL only warns.
        let is_ignored = dialect == Dialect::Postgresql
            && !is_in_transaction
            && statement.has("SET TRANSACTION");
        if statement.role == Role::Begin || statement.written[0].is("SET") && !is_ignored {
            let level = isolation_level(&statement.with_values(&Default::default()));
            settings += usize::from(level.is_some());
            levels.extend(level);
        }
    }
    if settings < transactions.max(1) {
        levels.extend(isolation_level(of_session));
    }
    levels.into_iter().map(str::to_owned).collect()
}

fn isolation_level(text: &str) -> Option<&'static str> {
    let text = text.to_uppercase().replace('-', " ");
    ISOLATION_LEVELS.into_iter().find(|level| text.contains(level))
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
        let is_requested =
            !exercise.workers.is_empty() && exercise.first_values(0, 0).contains_key(&name);
        if is_requested && !statements.iter().any(|statement| statement.uses_value(&name)) {
            mistakes.push(Problem::placeholder(token.text.clone()).at(token.line));
        }
    }
    mistakes
}

/// The names such as `shop.product` that would reach one of these databases. If `shop` also stands
/// alone, it's a table or an alias.
pub(super) fn foreign_names(exercise: &Exercise, databases: &[String]) -> Vec<Mistake> {
    let script = &exercise.script;
    let parts =
        [&exercise.setup, &script.migration, &script.statements, &exercise.result, &exercise.never];
    let mut mistakes = Vec::new();
    for statement in parts.into_iter().flatten() {
        for pair in statement.tokens.windows(2).filter(|pair| pair[1].is(".")) {
            let Some(name) = pair[0].name() else { continue };
            let is_database = databases.iter().any(|database| database.to_lowercase() == name);
            if is_database && !stands_alone(&statement.tokens, &name) {
                mistakes
                    .push(Problem::OutsideDatabase(format!("{}.", pair[0].text)).at(pair[0].line));
            }
        }
    }
    mistakes
}

/// Whether it follows a word that a table or an alias follows, without a dot after it.
fn stands_alone(tokens: &[Token], name: &str) -> bool {
    let before_table = ["AS", "FROM", "INTO", "JOIN", "UPDATE"];
    (1..tokens.len()).any(|place| {
        let has_dot = tokens.get(place + 1).is_some_and(|next| next.is("."));
        let follows_table = place > 1 && tokens[place - 2].is_any(&before_table);
        let is_table = tokens[place - 1].is_any(&before_table) || follows_table;
        is_table && !has_dot && tokens[place].name().as_deref() == Some(name)
    })
}
