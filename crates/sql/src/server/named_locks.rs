//! The locks that belong to a connection, and to no row or transaction.
//!
//! MySQL's lock names are shared by the whole server, so `GET_LOCK('job', …)` would take the lock of the
//! user's application. A check therefore uses names of its own. PostgreSQL's advisory locks already
//! belong to one database.

use super::{definitions::statements, replace::replace_tokens};
use crate::{
    rule::{plan::Query, rows::Rows},
    script::{
        file::Exercise,
        lex::{Dialect, Kind, Token, length_of_parentheses, split_at_commas},
        mistake::{Mistake, Problem},
        statement,
    },
};

/// MySQL's functions whose first argument is a lock's name.
const FUNCTIONS: [&str; 4] = ["get_lock", "release_lock", "is_free_lock", "is_used_lock"];

/// After one of these, such a word names the user's own routine, table or key.
const BEFORE_OWN_NAMES: [&str; 10] =
    [".", "CALL", "EXISTS", "FUNCTION", "INDEX", "INTO", "KEY", "PROCEDURE", "REFERENCES", "TABLE"];

/// The functions whose lock outlasts its transaction.
const TAKING_FUNCTIONS: [&str; 5] = [
    "get_lock",
    "pg_advisory_lock",
    "pg_advisory_lock_shared",
    "pg_try_advisory_lock",
    "pg_try_advisory_lock_shared",
];

/// Each of our names begins with this. The call takes no lock, and fails or returns NULL wherever the
/// server refuses the user's name, as it does beyond 64 characters.
const VALIDATION: &str = "IF(ISNULL(IS_FREE_LOCK(";

/// Which lock names a server takes for equal.
#[derive(Clone, Copy)]
pub(super) enum LockNames {
    /// MySQL's.
    IgnoreCase,
    /// MariaDB's.
    Exact,
}

impl LockNames {
    /// The same statement, with the check's own name for each lock.
    pub(super) fn replace_in(self, text: &str) -> String {
        replace_tokens(text, Dialect::Mysql, |tokens, place| {
            let name = lock_name_at(tokens, place)?;
            let name_text = statement::text(name, |_, _| None);
            Some((name.len(), self.own_name(&self.replace_in(&name_text))))
        })
    }

    /// An expression of 57 characters: the name of the check's database, and a hash of the user's name.
    fn own_name(self, name: &str) -> String {
        let comparable = match self {
            Self::IgnoreCase => format!("LOWER(CONVERT({name} USING utf8mb4))"),
            Self::Exact => name.to_owned(),
        };
        format!(
            "{VALIDATION}{name})), NULL, CONCAT(DATABASE(), LEFT(SHA2({comparable}, 256), 32)))"
        )
    }
}

/// The tokens of a lock's name, if one begins at this place.
fn lock_name_at(tokens: &[Token], place: usize) -> Option<&[Token]> {
    let [earlier @ .., function, _] = &tokens[..place] else { return None };
    let is_built_in = function.name().is_some_and(|name| FUNCTIONS.contains(&&*name))
        && !earlier.last().is_some_and(|word| word.is_any(&BEFORE_OWN_NAMES));
    if !is_built_in {
        return None;
    }
    let parentheses = &tokens[place - 1..];
    let close = length_of_parentheses(parentheses).checked_sub(1)?;
    split_at_commas(&parentheses[1..close]).next().filter(|name| !name.is_empty())
}

/// MySQL names a column by its expression, and cuts a long one short. So the user's name can't be put back.
pub(super) fn hide_own_names(rows: &mut Rows) {
    for column in &mut rows.columns {
        if let Some((call, _)) = column.split_once(VALIDATION) {
            *column = format!("{call}…)");
        }
    }
}

/// A mistake for each string that may be prepared, and may use a lock. We can't rename that lock.
pub(super) fn mistakes(exercise: &Exercise, dialect: Dialect) -> Vec<Mistake> {
    let runs_strings =
        statements(exercise).any(|own| own.has("PREPARE") || own.has("EXECUTE IMMEDIATE"));
    if dialect != Dialect::Mysql || !runs_strings {
        return Vec::new();
    }
    let tokens = statements(exercise).flat_map(|statement| &statement.tokens);
    let mut mistakes = Vec::new();
    for string in tokens.filter(|token| [Kind::String, Kind::Verbatim].contains(&token.kind)) {
        // The string may be only a piece of a statement, which the lexer couldn't read.
        let text = string.text.to_lowercase();
        let mut words = text.split(|sign: char| !sign.is_alphanumeric() && !"_@".contains(sign));
        if let Some(function) = words.find(|word| FUNCTIONS.contains(word)) {
            mistakes.push(Problem::LockInString(function.to_uppercase()).at(string.line));
        }
    }
    mistakes
}

/// The first of these queries that may take a lock which only its release or the connection's end frees.
pub(super) fn first_taking_line(queries: &[Query]) -> Option<u32> {
    let takes_lock = |query: &&Query| TAKING_FUNCTIONS.iter().any(|function| query.names(function));
    queries.iter().find(takes_lock).map(Query::line)
}
