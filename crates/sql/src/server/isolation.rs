//! Which isolation levels a script's transactions have.

use crate::script::{
    file::Exercise,
    lex::Dialect,
    statement::{Purpose, Statement},
};
use std::collections::BTreeSet;

const ISOLATION_LEVELS: [&str; 4] =
    ["READ UNCOMMITTED", "READ COMMITTED", "REPEATABLE READ", "SERIALIZABLE"];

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
        transactions += usize::from(statement.purpose == Purpose::Begin);
        is_in_transaction |= statement.purpose == Purpose::Begin;
        is_in_transaction &= statement.purpose != Purpose::Commit;
        // MySQL takes it for the next transaction, and PostgreSQL only warns.
        let is_ignored = dialect == Dialect::Postgresql
            && !is_in_transaction
            && statement.has("SET TRANSACTION");
        if statement.purpose == Purpose::Begin || statement.written[0].is("SET") && !is_ignored {
            let level = level_set_by(statement);
            settings += usize::from(level.is_some());
            levels.extend(level);
        }
    }
    if settings < transactions.max(1) {
        levels.extend(isolation_level(of_session));
    }
    levels.into_iter().map(str::to_owned).collect()
}

/// `ISOLATION LEVEL READ COMMITTED`, or `SET transaction_isolation = 'READ-COMMITTED'`.
fn level_set_by(statement: &Statement) -> Option<&'static str> {
    let settings = ["default_transaction_isolation", "transaction_isolation", "tx_isolation"];
    let mut spelled_out = ISOLATION_LEVELS.into_iter();
    spelled_out.find(|level| statement.has(&format!("ISOLATION LEVEL {level}"))).or_else(|| {
        let setting = statement.tokens.windows(3).find(|three| {
            settings.contains(&three[0].text.to_lowercase().trim_start_matches('@'))
        })?;
        isolation_level(&setting[2].text)
    })
}

/// The level that a setting's value names.
fn isolation_level(value: &str) -> Option<&'static str> {
    let value = value.trim_matches(['\'', '"']).to_uppercase().replace('-', " ");
    ISOLATION_LEVELS.into_iter().find(|level| *level == value)
}
