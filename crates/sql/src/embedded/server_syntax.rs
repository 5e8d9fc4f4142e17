//! Tells what a server may run from what is wrong everywhere, so that a typo sends nobody to a server.

use crate::script::{
    lex::Token,
    mistake::{Mistake, Problem},
    statement::{Purpose, Statement},
};
use strsim::osa_distance;

/// Words in a row that a server knows, and that SQLite rejects.
const SERVER_SYNTAX: [&str; 36] = [
    "< = >",
    "ALL ( SELECT",
    "ANY (",
    "ARRAY",
    "AS ( DELETE",
    "AS ( INSERT",
    "AS ( UPDATE",
    "CHANGE COLUMN",
    "DISTINCT ON",
    "DIV",
    "ENUM (",
    "EXCLUDE USING",
    "EXTRACT (",
    "FETCH FIRST",
    "FOR KEY SHARE",
    "FOR UPDATE OF",
    "FORCE INDEX",
    "ILIKE",
    "INHERITS (",
    "INTERVAL",
    "ISNULL (",
    "LATERAL",
    "LOW_PRIORITY",
    "MODIFY",
    "NULLS NOT DISTINCT",
    "PARTITION BY",
    "SIMILAR TO",
    "TIME ZONE",
    "TIMESTAMPADD (",
    "TIMESTAMPDIFF (",
    "UPDATE IGNORE",
    "USE INDEX",
    "USING BTREE",
    "USING GIN",
    "VALUE (",
    "XOR",
];

/// Statements and functions that only SQLite has, or that a check on a server refuses, too.
const NOT_ON_SERVERS: [&str; 18] = [
    "ATTACH",
    "COPY",
    "DETACH",
    "GRANT",
    "IF",
    "PRAGMA",
    "ROLLBACK",
    "USE",
    "CHANGES()",
    "DATETIME()",
    "JULIANDAY()",
    "LAST_INSERT_ROWID()",
    "RANDOMBLOB()",
    "STRFTIME()",
    "TOTAL()",
    "TOTAL_CHANGES()",
    "TYPEOF()",
    "UNIXEPOCH()",
];

/// The word after `CREATE`, `ALTER` or `DROP`, if it's about something within a server's database.
const SERVER_OBJECTS: [&str; 18] = [
    "COLUMN",
    "CONSTRAINT",
    "DOMAIN",
    "EXTENSION",
    "FUNCTION",
    "INDEX",
    "MATERIALIZED",
    "OR",
    "PROCEDURE",
    "RULE",
    "SCHEMA",
    "SEQUENCE",
    "TEMP",
    "TEMPORARY",
    "TRIGGER",
    "TYPE",
    "UNLOGGED",
    "VIEW",
];

/// The word after `BEGIN` or `COMMIT`, unless a semicolon is missing.
const TRANSACTION_OPTIONS: [&str; 5] = ["AND", "DEFERRABLE", "ISOLATION", "READ", "WITH"];

/// No server has a function whose name is nearly one of these.
const COMMON_FUNCTIONS: [&str; 6] = ["COALESCE", "CONCAT", "COUNT", "GREATEST", "IFNULL", "NULLIF"];

/// Columns and values that a server has without a definition.
const SERVER_COLUMNS: [&str; 5] = ["ctid", "current_user", "localtime", "xmax", "xmin"];

/// SQLite takes the unit in `TIMESTAMPDIFF(SECOND, …)` for a column.
const TIME_UNITS: [&str; 8] =
    ["microsecond", "second", "minute", "hour", "day", "week", "month", "year"];

/// How the name of a table begins if it's in a schema that each new database has.
const SERVER_SCHEMAS: [&str; 3] = ["information_schema.", "pg_", "public."];

/// Parts of SQLite's messages about its own limits.
const SQLITE_LIMITS: [&str; 5] = [
    "Cannot add a PRIMARY KEY column",
    "Cannot add a UNIQUE column",
    "no such collation",
    "non-constant default",
    "unknown database public",
];

impl Mistake {
    /// Whether a server may run what SQLite doesn't. A typo is wrong there, too.
    #[must_use]
    pub fn is_dialect(&self) -> bool {
        match &self.problem {
            Problem::Syntax(_) => self.has_server_syntax,
            // MySQL has such variables.
            Problem::Placeholder { .. } => self.remedy.is_some(),
            Problem::Unsupported(words) => is_on_servers(words),
            Problem::UnknownColumn(name) => {
                let name = name.to_lowercase();
                let is_unit = self.has_server_syntax && TIME_UNITS.contains(&name.as_str());
                is_unit || SERVER_COLUMNS.contains(&name.as_str())
            }
            Problem::UnknownTable(name) => {
                let name = name.to_lowercase();
                SERVER_SCHEMAS.iter().any(|start| name.starts_with(start))
            }
            Problem::Other(message) => SQLITE_LIMITS.iter().any(|part| message.contains(part)),
            _ => false,
        }
    }
}

/// `words` are what we refuse to give to SQLite.
fn is_on_servers(words: &str) -> bool {
    // Only the names of SQLite's own tables are in small letters.
    if words.starts_with(char::is_lowercase) || NOT_ON_SERVERS.contains(&words) {
        return false;
    }
    if let Some(function) = words.strip_suffix("()") {
        return !COMMON_FUNCTIONS.iter().any(|known| osa_distance(function, known) == 1);
    }
    if let Some((_, option)) = words.split_once(" … ") {
        return TRANSACTION_OPTIONS.contains(&option);
    }
    let (verb, object) = words.split_once(' ').unwrap_or((words, ""));
    !["CREATE", "ALTER", "DROP"].contains(&verb) || SERVER_OBJECTS.contains(&object)
}

/// Whether SQLite's syntax error near `word` comes from a server's syntax.
pub(super) fn has_server_syntax(statement: &Statement, word: &str) -> bool {
    if SERVER_SYNTAX.iter().any(|words| statement.has(words)) {
        return true;
    }
    let word = word.to_uppercase();
    let tokens = &statement.tokens[..];
    let is_update = tokens[0].is("UPDATE");
    let is_delete = tokens[0].is("DELETE");
    let is_insert = tokens[0].is_any(&["INSERT", "REPLACE"]);
    match &*word {
        "DEFAULT" => statement.purpose == Purpose::Rows,
        "LIMIT" => is_update || is_delete,
        "ORDER" => (is_update || is_delete) && statement.has("ORDER BY"),
        "SET" => is_insert && !statement.has("VALUES"),
        "USING" => is_delete,
        "~" => true,
        "." => is_update,
        _ if is_update => has_alias_or_join(statement, &word),
        _ if is_delete => deletes_by_alias(tokens),
        _ => false,
    }
}

/// `UPDATE job j SET`, or `UPDATE job JOIN owner ON … SET`.
fn has_alias_or_join(update: &Statement, word: &str) -> bool {
    let Some(set) = update.find("SET") else { return false };
    let after_table = update.tokens.get(2..set).unwrap_or_default();
    after_table.iter().any(|token| token.is(word))
}

/// `DELETE FROM job j WHERE`, or `DELETE j FROM job j`.
fn deletes_by_alias(delete: &[Token]) -> bool {
    match delete {
        [_, _, from, ..] if from.is("FROM") => true,
        [_, from, _, _, next, ..] => from.is("FROM") && next.is_any(&["WHERE", "USING"]),
        _ => false,
    }
}
