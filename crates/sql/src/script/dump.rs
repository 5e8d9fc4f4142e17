//! Adapts the statements of `pg_dump` and `mysqldump` to a check, in which one account without an
//! administrator's rights owns everything.

use super::{
    lex::{Dialect, Token, after, find, own_tokens, split_at_commas},
    statement::text,
};
use std::ops::Range;

/// MySQL's and MariaDB's settings for logs and replication, which no verdict depends on.
const LOGGING_SETTINGS: [&str; 4] = ["gtid_purged", "gtid_slave_pos", "sql_log_bin", "sql_log_off"];

/// These are only about owners and replication.
const SKIPPED_ON_POSTGRESQL: [&str; 8] = [
    "ALTER DEFAULT PRIVILEGES",
    "ALTER PUBLICATION",
    "COMMENT ON EXTENSION",
    "COMMENT ON PUBLICATION",
    "CREATE PUBLICATION",
    "DROP PUBLICATION",
    "RESET SESSION AUTHORIZATION",
    "SET SESSION AUTHORIZATION",
];

/// What can follow `DEFINER = user`.
const AFTER_DEFINER: [&str; 8] =
    ["AGGREGATE", "EVENT", "FUNCTION", "PACKAGE", "PROCEDURE", "SQL", "TRIGGER", "VIEW"];

/// A statement of the setup or the script as we run it. No tokens are left if we skip it.
pub(super) fn adapted(mut tokens: Vec<Token>, dialect: Dialect, is_in_setup: bool) -> Vec<Token> {
    match dialect {
        Dialect::Mysql if is_in_setup && tokens[0].is("SET") => without_logging(&tokens),
        Dialect::Mysql => {
            if let Some(clause) = definer_clause(&tokens) {
                tokens[clause.end].has_space_before = true;
                tokens.drain(clause);
            }
            tokens
        }
        Dialect::Postgresql if is_in_setup && is_skipped_on_postgresql(&tokens) => Vec::new(),
        Dialect::Postgresql => without_owner(tokens),
    }
}

/// Where the definition of a view, a routine, a trigger or an event has `DEFINER = user`.
pub(crate) fn definer_clause(tokens: &[Token]) -> Option<Range<usize>> {
    let verbs = ["CREATE OR REPLACE", "CREATE", "ALTER"];
    let mut rest = verbs.into_iter().find_map(|verb| after(tokens, verb))?;
    if let Some([_, after_algorithm @ ..]) = after(rest, "ALGORITHM =") {
        rest = after_algorithm;
    }
    let start = tokens.len() - rest.len();

    // The user's name may be one of those words, too.
    let after_name = after(rest, "DEFINER =")?.get(1..)?;
    let host_length = after_name.iter().position(|word| word.is_any(&AFTER_DEFINER))?;
    Some(start..tokens.len() - after_name.len() + host_length)
}

/// A `SET` without its assignments to [`LOGGING_SETTINGS`].
fn without_logging(set: &[Token]) -> Vec<Token> {
    let mut assignments: Vec<_> = split_at_commas(&set[1..]).collect();
    if !assignments.iter().any(|assignment| sets_logging(assignment)) {
        return set.to_vec();
    }
    assignments.retain(|assignment| !assignment.is_empty() && !sets_logging(assignment));

    let mut tokens = Vec::new();
    for assignment in assignments {
        let separator = if tokens.is_empty() { "SET" } else { "," };
        tokens.extend(own_tokens(separator, &assignment[0]));
        tokens.push(Token { has_space_before: true, ..assignment[0].clone() });
        tokens.extend_from_slice(&assignment[1..]);
    }
    tokens
}

fn sets_logging(assignment: &[Token]) -> bool {
    let mut target = assignment.iter().take_while(|token| !token.is("="));
    target.any(|token| {
        let name = token.text.trim_start_matches("@@").to_lowercase();
        LOGGING_SETTINGS.contains(&&*name)
    })
}

fn is_skipped_on_postgresql(tokens: &[Token]) -> bool {
    // `pg_dump` empties the path, since it names the schema of everything. A script needn't.
    let empties_search_path =
        text(tokens, |_, _| None) == "SELECT pg_catalog.set_config('search_path', '', false)";
    empties_search_path || SKIPPED_ON_POSTGRESQL.iter().any(|words| after(tokens, words).is_some())
}

/// Keeps `ALTER … OWNER TO role` and `CREATE SCHEMA … AUTHORIZATION role` from giving anything away.
fn without_owner(mut tokens: Vec<Token>) -> Vec<Token> {
    let [verb, .., before, keyword, role] = &tokens[..] else { return tokens };
    if role.is_any(&["CURRENT_ROLE", "CURRENT_USER", "SESSION_USER"]) {
        return tokens;
    }
    let last = tokens.len() - 1;
    let alters_owner = verb.is("ALTER")
        && before.is("OWNER")
        && keyword.is("TO")
        && find(&tokens, "RENAME").is_none();
    let gives_schema = after(&tokens, "CREATE SCHEMA").is_some() && keyword.is("AUTHORIZATION");

    if gives_schema && before.is_any(&["SCHEMA", "EXISTS"]) {
        // A schema without a name gets the role's.
        tokens.remove(last - 1);
    } else if gives_schema || alters_owner {
        tokens[last] = own_tokens("CURRENT_USER", role).remove(0);
    }
    tokens
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::script::lex::tokens_in;

    fn assert_adapted(dialect: Dialect, cases: &[(&str, &str)]) {
        for (statement, expected) in cases {
            let tokens = adapted(tokens_in(Some(dialect), statement, 1).0, dialect, true);
            assert_eq!(text(&tokens, |_, _| None), *expected);
        }
    }

    #[test]
    fn a_definer_and_the_logging_settings_are_left_out() {
        let cases = [
            (
                "/*!50003 CREATE*/ /*!50017 DEFINER=`root`@`%`*/ /*!50003 TRIGGER t */",
                "CREATE TRIGGER t",
            ),
            ("CREATE DEFINER = event@10.0.0.1 EVENT e", "CREATE EVENT e"),
            (
                "CREATE ALGORITHM=MERGE DEFINER=CURRENT_USER() SQL SECURITY DEFINER VIEW v",
                "CREATE ALGORITHM=MERGE SQL SECURITY DEFINER VIEW v",
            ),
            ("UPDATE t SET definer = 1, event = 2", "UPDATE t SET definer = 1, event = 2"),
            ("SET @@SESSION.SQL_LOG_BIN= 0", ""),
            ("SET @@GLOBAL.GTID_PURGED=/*!80000 '+'*/ 'a:1-5,b:1'", ""),
            ("SET sql_log_bin=0,foreign_key_checks=0", "SET foreign_key_checks=0"),
            ("SET @old = @@SESSION.SQL_LOG_BIN", "SET @old = @@SESSION.SQL_LOG_BIN"),
        ];
        assert_adapted(Dialect::Mysql, &cases);
    }

    #[test]
    fn the_account_stays_the_owner() {
        let cases = [
            ("ALTER FUNCTION f() OWNER TO \"App\"", "ALTER FUNCTION f() OWNER TO CURRENT_USER"),
            ("CREATE SCHEMA s AUTHORIZATION app", "CREATE SCHEMA s AUTHORIZATION CURRENT_USER"),
            ("ALTER TABLE t RENAME owner TO holder", "ALTER TABLE t RENAME owner TO holder"),
            ("SET SESSION AUTHORIZATION 'app'", ""),
        ];
        assert_adapted(Dialect::Postgresql, &cases);
    }
}
