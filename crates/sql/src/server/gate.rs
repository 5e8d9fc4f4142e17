//! Pauses a statement between its snapshot and its lock, on PostgreSQL.
//!
//! Another worker can commit in between, and the statement then gets the lock without seeing that
//! commit. Where a statement waits for its lock, the wait brings that order about. One that never
//! waits has to pass a *gate* instead: an advisory lock that we hold for as long as the pause lasts.

use super::{
    connection::ConnectionId,
    definitions::{DefinitionKind, Definitions},
};
use crate::{
    rule::plan::Query,
    script::{
        columns::outside_parentheses,
        lex::{Dialect, Token, find, length_of_parentheses, spans},
        locks::{locks_rows, tries_named_lock},
    },
};

/// The first half of each gate's key: "fenc" in ASCII. The second half is the worker's connection.
const KEY: i32 = 0x6665_6e63;

/// The statements that can stand in a `WITH`, in every version.
const VERBS: [&str; 4] = ["SELECT", "INSERT", "UPDATE", "DELETE"];

fn locks_without_waiting(tokens: &[Token]) -> bool {
    let gives_up = ["SKIP LOCKED", "NOWAIT"].iter().any(|words| find(tokens, words).is_some());
    locks_rows(tokens) && gives_up || tries_named_lock(tokens)
}

/// Whether this query locks without waiting, and can be sent through a gate.
pub(super) fn can_pause(query: &Query, dialect: Dialect) -> bool {
    dialect == Dialect::Postgresql
        && query.code.iter().any(|tokens| locks_without_waiting(tokens))
        && main_verb(&query.statement.tokens).is_some()
}

/// Whether this query may take a snapshot and then such a lock, where no gate comes between them.
pub(super) fn needs_race(query: &Query, definitions: &Definitions, dialect: Dialect) -> bool {
    let code = query.code.concat();
    if !locks_without_waiting(&code) || query.statement.tokens[0].is("PREPARE") {
        return false;
    }
    match dialect {
        // InnoDB reads the newest version of the rows that it locks, and a snapshot only of others.
        Dialect::Mysql => code.iter().filter(|word| word.is_any(&["SELECT", "OF"])).count() > 1,
        // Each statement of a routine takes a snapshot of its own.
        Dialect::Postgresql => {
            let mut routines = definitions.reached_by(query.statement);
            routines.retain(|definition| definition.kind == DefinitionKind::Routine);
            !can_pause(query, dialect)
                || routines.iter().any(|routine| locks_without_waiting(&routine.tokens))
        }
    }
}

/// The place of a statement's verb, after any `WITH`. `None` unless [`gated`] can wrap the statement.
fn main_verb(tokens: &[Token]) -> Option<usize> {
    let mut place = 0;
    if tokens.first()?.is("WITH") {
        // In `WITH update AS …`, the word is a name.
        while !(tokens.get(place)?.is_any(&VERBS) || tokens[place].is("MERGE"))
            || tokens[place - 1].is_any(&["WITH", "RECURSIVE", ",", "FOR", "KEY"])
        {
            place += length_of_parentheses(&tokens[place..]).max(1);
        }
    }
    let creates_table = tokens[place].is("SELECT") && find(&tokens[place..], "INTO").is_some();
    (tokens[place].is_any(&VERBS) && !creates_table).then_some(place)
}

/// The same statement, which waits at its worker's gate once it has its snapshot. PostgreSQL computes
/// an `OFFSET` before it asks for any row, and plans a `WITH` query that locks or writes on its own.
pub(super) fn gated(text: &str) -> String {
    let (tokens, bytes): (Vec<Token>, Vec<_>) = spans(Some(Dialect::Postgresql), text).unzip();
    let verb = main_verb(&tokens).unwrap_or_default();
    let (with, statement) = text.split_at(bytes[verb].start);
    let link = if verb == 0 { "WITH" } else { "," };

    let returns_rows =
        tokens[verb].is("SELECT") || find(&outside_parentheses(&tokens), "RETURNING").is_some();
    // Without it, we wouldn't learn a write's row count.
    let returning = if returns_rows { "" } else { "RETURNING 1" };
    format!(
        "{with}{link} fencelab_statement AS ({statement} {returning}) \
         SELECT * FROM fencelab_statement OFFSET fencelab_gate.pass()"
    )
}

/// What [`gated`] needs in the database.
pub(super) fn install() -> Vec<String> {
    let function = format!(
        "CREATE FUNCTION fencelab_gate.pass() RETURNS int LANGUAGE sql SET lock_timeout = 0 AS $$
            SELECT pg_advisory_lock({KEY}, pg_backend_pid());
            SELECT pg_advisory_unlock({KEY}, pg_backend_pid());
            SELECT 0
         $$"
    );
    vec!["CREATE SCHEMA fencelab_gate".to_owned(), function]
}

pub(super) fn close(worker: ConnectionId) -> String {
    format!("SELECT pg_catalog.pg_advisory_lock({KEY}, {worker})")
}

pub(super) fn open(worker: ConnectionId) -> String {
    format!("SELECT pg_catalog.pg_advisory_unlock({KEY}, {worker})")
}
