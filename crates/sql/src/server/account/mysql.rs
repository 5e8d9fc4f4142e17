//! Accounts on MySQL and MariaDB.

use super::{Account, Accounts, is_allowed, mentions, run_if_possible};
use crate::{
    script::{
        dump::definer_clause,
        file::Exercise,
        lex::{Dialect, Token, after, find, spans, split_at_commas, tokens_in},
        value::Value,
    },
    server::{
        connection::ServerError,
        session::{Session, text},
        vendor::vendor,
    },
};
use std::{collections::BTreeSet, ops::Range};

/// Every check needs these on its database.
const BASIC_PRIVILEGES: &str = "SELECT, INSERT, UPDATE, DELETE, CREATE, DROP";
const FURTHER_PRIVILEGES: [&str; 12] = [
    "ALTER",
    "ALTER ROUTINE",
    "CREATE ROUTINE",
    "CREATE TEMPORARY TABLES",
    "CREATE VIEW",
    "EVENT",
    "EXECUTE",
    "INDEX",
    "LOCK TABLES",
    "REFERENCES",
    "SHOW VIEW",
    "TRIGGER",
];

/// Settings that only affect their own session, but need a privilege on MySQL 8.
const HARMLESS_SETTINGS: [&str; 2] = ["innodb_strict_mode", "sql_require_primary_key"];

/// The first words of the privileges with which a script could change a database.
const CHANGING_PRIVILEGES: [&str; 11] = [
    "ALL", "ALTER", "CREATE", "DELETE", "DROP", "EVENT", "EXECUTE", "INDEX", "INSERT", "TRIGGER",
    "UPDATE",
];

/// MariaDB also lists the roles of those roles, which `SET ROLE` doesn't take.
const GRANTED_ROLES: &str = "
    SELECT QUOTE(role_name) FROM information_schema.applicable_roles
    WHERE grantee = CURRENT_USER() OR VERSION() NOT LIKE '%MariaDB%'";

/// MySQL's error for a statement that it has parsed, but can't prepare.
const NOT_PREPARABLE: Value = Value::Integer(1295);

pub(super) struct Mysql;

impl Accounts for Mysql {
    /// The account is for our own host. With `%`, an anonymous account for that host would win.
    fn name_as_sql(&self, administrator: &Session, name: &str) -> Result<String, ServerError> {
        let host = administrator.ask_texts("SELECT QUOTE(SUBSTRING_INDEX(USER(), '@', -1))")?;
        Ok(format!("'{name}'@{}", host.concat()))
    }

    fn create(&self, administrator: &Session, account: &Account) -> Result<(), ServerError> {
        let Account { sql, password, .. } = account;
        administrator.ask(&format!("CREATE USER {sql} IDENTIFIED BY '{password}'")).map(drop)
    }

    fn grant(
        &self,
        administrator: &Session,
        account: &Account,
        exercise: &Exercise,
    ) -> Result<(), ServerError> {
        if !is_allowed(grant_on_database(administrator, account, "ALL"))? {
            // A hosted server's administrator lacks some privilege, and can only pass on the others.
            grant_on_database(administrator, account, BASIC_PRIVILEGES)?;
            for privilege in FURTHER_PRIVILEGES {
                is_allowed(grant_on_database(administrator, account, privilege))?;
            }
        }

        if HARMLESS_SETTINGS.iter().any(|setting| mentions(exercise, setting)) {
            let grant = format!("GRANT SESSION_VARIABLES_ADMIN ON *.* TO {}", account.sql);
            run_if_possible(administrator, &grant)?;
        }
        Ok(())
    }

    /// An audit's `init_connect` writes a row for each login, with the rights of that login.
    fn login_grants(
        &self,
        administrator: &Session,
        account: &Account,
    ) -> Result<Vec<String>, ServerError> {
        let code = administrator.ask_texts("SELECT @@init_connect")?.concat();
        let rights = rights_for(&code).into_iter();
        Ok(rights.map(|right| format!("GRANT {right} TO {}", account.sql)).collect())
    }

    fn has_partial_revokes(&self, administrator: &Session) -> Result<bool, ServerError> {
        let rows = administrator.ask("SHOW VARIABLES LIKE 'partial_revokes'")?;
        Ok(rows.iter().any(|row| text(&row[1]) == "ON"))
    }

    fn switch_statement(&self, _: &Session, _: &Account) -> Result<Option<String>, ServerError> {
        Ok(None)
    }

    fn remove(&self, administrator: &Session, account: &Account) -> Result<(), ServerError> {
        administrator.ask(&format!("DROP USER IF EXISTS {}", account.sql)).map(drop)
    }

    /// A script can take any role that its user has been granted, so each of those counts.
    fn exposed_databases(&self, session: &Session) -> Result<Vec<String>, ServerError> {
        let mut names = changeable_databases(session)?;
        for role in roles_to_try(session)? {
            session.ask(&format!("SET ROLE {role}"))?;
            names.extend(changeable_databases(session)?);
        }
        Ok(names.into_iter().collect())
    }

    /// With the binary log on, only an administrator may create a trigger or a function. Their
    /// bodies run with the rights of their `DEFINER`.
    fn delegate(
        &self,
        administrator: &Session,
        account: &Account,
        session: &Session,
        statement: &str,
    ) -> Result<bool, ServerError> {
        let Some(statement) = for_administrator(statement, &account.sql) else { return Ok(false) };

        // A routine keeps the settings that it was created with.
        let settings = session.ask("SELECT @@sql_mode, @@collation_connection")?.concat();
        let mode = literal(&text(&settings[0]));
        let collation = literal(&text(&settings[1]));
        administrator.ask(&format!("SET sql_mode = {mode}, collation_connection = {collation}"))?;

        if !is_one_statement(administrator, &statement)? {
            return Ok(false);
        }
        administrator.ask(&statement)?;
        Ok(true)
    }
}

/// Each as `SET ROLE` takes it. The last is what the session has now, so that it ends as it began.
fn roles_to_try(session: &Session) -> Result<Vec<String>, ServerError> {
    let granted = match session.ask_texts(GRANTED_ROLES) {
        // There are no roles on MySQL 5.7, or with `--skip-grant-tables`.
        Err(ServerError::Statement { .. } | ServerError::NoRight(_)) => Vec::new(),
        roles => roles?,
    };
    if granted.is_empty() {
        return Ok(granted);
    }

    // MariaDB has one role at a time. MySQL has any number, and lists them as SQL.
    let is_mariadb = vendor(Dialect::Mysql).name(session)?.starts_with("MariaDB");
    let (mut roles, current) = if is_mariadb {
        (granted, "SELECT IF(CURRENT_ROLE() IS NULL, 'NONE', QUOTE(CURRENT_ROLE()))")
    } else {
        (vec!["ALL".to_owned()], "SELECT CURRENT_ROLE()")
    };
    roles.extend(session.ask_texts(current)?);
    Ok(roles)
}

/// Only databases with tables or routines count, since MariaDB comes with an empty `test` that's open to all.
fn changeable_databases(session: &Session) -> Result<BTreeSet<String>, ServerError> {
    let patterns = match session.ask_texts("SHOW GRANTS") {
        // With `--skip-grant-tables`, everybody has every right.
        Err(ServerError::NoRight(_)) => vec!["%".to_owned()],
        grants => grants?.iter().filter_map(|grant| changeable_pattern(grant)).collect(),
    };

    let mut names = BTreeSet::new();
    for pattern in patterns {
        let databases = session.ask_texts(&format!(
            "SELECT name FROM (SELECT table_schema AS name FROM information_schema.tables
                 UNION SELECT routine_schema FROM information_schema.routines) AS filled
             WHERE name LIKE {} ESCAPE '|' AND name NOT LIKE 'fencelab|_%' ESCAPE '|'
                 AND name NOT IN ('information_schema', 'performance_schema', 'sys')",
            literal(&pattern.replace('|', "||").replace('\\', "|"))
        ))?;
        names.extend(databases);
    }
    Ok(names)
}

fn grant_on_database(
    administrator: &Session,
    account: &Account,
    privileges: &str,
) -> Result<(), ServerError> {
    let Account { name, sql, .. } = account;
    // With `partial_revokes`, only the plain name works. Otherwise its `_` is a wildcard, which a
    // user who only has `fencelab\_%` has to escape.
    if !is_allowed(administrator.ask(&format!("GRANT {privileges} ON `{name}`.* TO {sql}")))? {
        let escaped = name.replace('_', "\\_");
        administrator.ask(&format!("GRANT {privileges} ON `{escaped}`.* TO {sql}"))?;
    }
    Ok(())
}

/// Such as `INSERT ON audit.login`, for each table and routine that this code names with its database.
fn rights_for(code: &str) -> Vec<String> {
    let (tokens, _) = tokens_in(Some(Dialect::Mysql), code, 1);
    let mut rights = Vec::new();
    for place in 0..tokens.len() {
        let [before, database, dot, name, rest @ ..] = &tokens[place..] else { break };
        if !dot.is(".") || database.name().is_none() || name.name().is_none() {
            continue;
        }
        let privileges = match &*before.text.to_uppercase() {
            "INTO" if place > 0 && tokens[place - 1].is("REPLACE") => "INSERT, DELETE ON",
            "INTO" if find(rest, "KEY UPDATE").is_some() => "SELECT, INSERT, UPDATE ON",
            "INTO" | "INSERT" => "INSERT ON",
            "UPDATE" => "SELECT, UPDATE ON",
            "CALL" => "EXECUTE ON PROCEDURE",
            _ if after(rest, "(").is_some() => "EXECUTE ON FUNCTION",
            _ => continue,
        };
        rights.push(format!("{privileges} {}.{}", database.text, name.text));
    }
    rights
}

fn literal(text: &str) -> String {
    Value::Text(text.to_owned()).literal(Dialect::Mysql)
}

/// For a row of `SHOW GRANTS` that allows changes: its databases, as a pattern for `LIKE`.
fn changeable_pattern(grant: &str) -> Option<String> {
    let (tokens, _) = tokens_in(Some(Dialect::Mysql), grant, 1);
    let rest = after(&tokens, "GRANT")?;
    let (privileges, target) = rest.split_at(find(rest, "ON")?);

    let mut first_words = split_at_commas(privileges).filter_map(<[Token]>::first);
    if !first_words.any(|word| word.is_any(&CHANGING_PRIVILEGES)) {
        return None;
    }

    let database = &target[find(target, ".")? - 1];
    let pattern = if database.is("*") { "%" } else { database.text.trim_matches(['`', '"']) };
    Some(pattern.to_owned())
}

/// A `CREATE TRIGGER` or `CREATE FUNCTION` with this `definer`, or a `DROP TRIGGER`. `None` for any
/// other statement, and for a name that comes with a database.
fn for_administrator(statement: &str, definer: &str) -> Option<String> {
    let (tokens, bytes): (Vec<Token>, Vec<Range<usize>>) =
        spans(Some(Dialect::Mysql), statement).unzip();
    if let Some(rest) = after(&tokens, "DROP TRIGGER") {
        let name = after(rest, "IF EXISTS").unwrap_or(rest);
        return (name.len() == 1).then(|| statement.to_owned());
    }

    let verb =
        ["CREATE OR REPLACE", "CREATE"].into_iter().find(|verb| after(&tokens, verb).is_some())?;
    let start = definer_clause(&tokens).map_or(verb.split(' ').count(), |clause| clause.end);
    let rest = ["TRIGGER", "FUNCTION", "AGGREGATE FUNCTION"]
        .into_iter()
        .find_map(|kind| after(&tokens[start..], kind))?;

    let after_name = after(rest, "IF NOT EXISTS").unwrap_or(rest).get(1)?;
    if !after_name.is_any(&["BEFORE", "AFTER", "("]) {
        return None;
    }
    Some(format!("{verb} DEFINER = {definer} {}", &statement[bytes[start].start..]))
}

/// Asks the server's own parser, since a second statement would run with the administrator's
/// rights. `PREPARE` runs nothing, and takes a second statement for a syntax error.
fn is_one_statement(administrator: &Session, statement: &str) -> Result<bool, ServerError> {
    administrator.ask(&format!("SET @statement = {}", literal(statement)))?;
    match administrator.ask("PREPARE parsed FROM @statement") {
        Ok(_) => Ok(true),
        Err(ServerError::Statement { .. }) => {
            let errors = administrator.ask("SHOW ERRORS")?;
            Ok(errors.first().is_some_and(|error| error[1] == NOT_PREPARABLE))
        }
        Err(error) => Err(error),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_administrator_only_gets_triggers_and_functions_of_our_database() {
        for (statement, expected) in [
            (
                "create function f() RETURNS int",
                Some("CREATE DEFINER = us function f() RETURNS int"),
            ),
            (
                "CREATE OR REPLACE DEFINER=`root`@`%` TRIGGER `t` AFTER INSERT",
                Some("CREATE OR REPLACE DEFINER = us TRIGGER `t` AFTER INSERT"),
            ),
            ("DROP TRIGGER IF EXISTS t", Some("DROP TRIGGER IF EXISTS t")),
            ("DROP TRIGGER shop.t", None),
            ("CREATE TRIGGER IF NOT EXISTS shop . t BEFORE INSERT", None),
            ("CREATE FUNCTION shop.1f() RETURNS int", None),
            ("CREATE FUNCTION f RETURNS STRING SONAME 'f.so'", None),
            ("CREATE TABLE copy (id int) SELECT f()", None),
            ("CREATE", None),
        ] {
            assert_eq!(for_administrator(statement, "us").as_deref(), expected, "{statement}");
        }
    }

    #[test]
    fn a_grant_exposes_a_database_if_it_allows_changes() {
        for (grant, expected) in [
            ("GRANT ALL PRIVILEGES ON *.* TO `li`@`%`", Some("%")),
            ("GRANT SELECT (`a`, `b`), UPDATE (`a`) ON `Shop`.`product` TO `li`@`%`", Some("Shop")),
            ("GRANT EXECUTE ON PROCEDURE `my\\_shop`.`reset` TO `li`@`%`", Some("my\\_shop")),
            ("GRANT SELECT, PROCESS, SHOW VIEW ON *.* TO `li`@`%`", None),
            ("GRANT `writer`@`%` TO `li`@`%`", None),
        ] {
            assert_eq!(changeable_pattern(grant).as_deref(), expected, "{grant}");
        }
    }
}
