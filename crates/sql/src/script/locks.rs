//! Finds the locks that a statement asks for, in any dialect.

use super::lex::{Token, after, find, length_of_parentheses};

const LOCKING_CLAUSES: [&str; 5] =
    ["FOR UPDATE", "FOR NO KEY UPDATE", "FOR SHARE", "FOR KEY SHARE", "LOCK IN SHARE MODE"];

/// Whether a `SELECT` among these tokens locks the rows that it finds.
pub(crate) fn locks_rows(tokens: &[Token]) -> bool {
    LOCKING_CLAUSES.iter().any(|clause| find(tokens, clause).is_some())
}

/// Whether it takes or releases a lock that no row has: `GET_LOCK`, or `pg_try_advisory_lock`.
pub(crate) fn is_lock_function(token: &Token) -> bool {
    let name = token.name().unwrap_or_default();
    ["get_lock", "release_lock", "release_all_locks"].contains(&&*name)
        || name.starts_with("pg_advisory_")
        || name.starts_with("pg_try_advisory_")
}

/// Whether these tokens ask for such a lock without waiting for it.
pub(crate) fn tries_named_lock(tokens: &[Token]) -> bool {
    (0..tokens.len()).any(|place| {
        if let Some(rest) = after(&tokens[place..], "GET_LOCK") {
            let arguments = &rest[..length_of_parentheses(rest)];
            return matches!(arguments, [.., timeout, _] if timeout.text == "0");
        }
        tokens[place].name().is_some_and(|name| name.starts_with("pg_try_advisory_"))
    })
}
