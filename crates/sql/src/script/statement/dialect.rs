//! A statement that a server runs: its purpose, and what is refused before it's sent.

use super::{Purpose, Statement};
use crate::script::{
    lex::{Dialect, Token, after},
    mistake::{Mistake, Problem},
};

/// What `CREATE`, `ALTER` and `DROP` can reach outside of one database.
const SERVER_OBJECTS: [&str; 9] = [
    "DATABASE",
    "GROUP",
    "INSTANCE",
    "OWNED",
    "ROLE",
    "SUBSCRIPTION",
    "SYSTEM",
    "TABLESPACE",
    "USER",
];

/// Statements that are about the whole server, or about another database.
const SERVER_STATEMENTS: [&str; 11] = [
    "FLUSH",
    "GRANT",
    "INSTALL",
    "KILL",
    "PURGE",
    "REASSIGN",
    "RESTART",
    "REVOKE",
    "SHUTDOWN",
    "UNINSTALL",
    "USE",
];

/// Words that make a `SET` outlast its connection.
const SERVER_SETTINGS: [&str; 6] =
    ["GLOBAL", "PASSWORD", "PERSIST", "PERSIST_ONLY", "@@GLOBAL", "@@PERSIST"];

impl Statement {
    /// `written` isn't empty. Only what would leave our database or our format is a mistake.
    pub(crate) fn in_dialect(
        written: Vec<Token>,
        dialect: Dialect,
        mistakes: &mut Vec<Mistake>,
    ) -> Self {
        let refusal = refusal(&written, dialect);
        let purpose = if refusal.is_some() { Purpose::Other } else { purpose(&written) };
        mistakes.extend(refusal.map(|problem| problem.at(written[0].line)));
        Self {
            purpose,
            allows_zero_rows: false,
            takes_lock: false,
            ends_job: false,
            tokens: written.clone(),
            written,
            is_faulty: false,
        }
    }
}

fn purpose(tokens: &[Token]) -> Purpose {
    let first = &tokens[0];
    let is_temporary = tokens.get(1).is_some_and(|next| next.is_any(&["TEMP", "TEMPORARY"]));
    let rows = ["(", "DELETE", "INSERT", "MERGE", "REPLACE", "SELECT", "UPDATE", "VALUES", "WITH"];
    if first.is_any(&rows) {
        Purpose::Rows
    } else if first.is_any(&["CREATE", "ALTER", "DROP"]) && !is_temporary {
        Purpose::Schema
    } else if first.is("BEGIN") || after(tokens, "START TRANSACTION").is_some() {
        Purpose::Begin
    } else if first.is_any(&["COMMIT", "END"]) {
        Purpose::Commit
    } else {
        Purpose::Command
    }
}

fn refusal(tokens: &[Token], dialect: Dialect) -> Option<Problem> {
    let first = &tokens[0];
    let verb = first.text.to_uppercase();
    if first.is("ROLLBACK") && !tokens.iter().any(|token| token.is("TO")) || first.is("COPY") {
        return Some(Problem::unsupported(&verb));
    }
    outside_words(tokens, dialect).map(Problem::OutsideDatabase)
}

/// If the statement at the start of these tokens reaches beyond one database: the words that say so.
pub(crate) fn outside_words(tokens: &[Token], dialect: Dialect) -> Option<String> {
    let first = tokens.first()?;
    let verb = first.text.to_uppercase();
    if first.is_any(&SERVER_STATEMENTS) {
        return Some(verb);
    }
    let object = if first.is("SET") {
        let mut words = tokens.iter().map(|token| token.text.to_uppercase());
        words.find(|word| SERVER_SETTINGS.contains(&&**word))?
    } else if first.is_any(&["CREATE", "ALTER", "DROP"]) {
        let object = after(&tokens[1..], "OR REPLACE").unwrap_or(&tokens[1..]).first()?;
        let is_database = dialect == Dialect::Mysql && object.is("SCHEMA");
        (object.is_any(&SERVER_OBJECTS) || is_database).then(|| object.text.to_uppercase())?
    } else {
        let object = after(tokens, "COMMENT ON")?.first()?;
        object.is_any(&SERVER_OBJECTS).then(|| format!("ON {}", object.text.to_uppercase()))?
    };
    Some(format!("{verb} {object}"))
}
