//! Accounts on PostgreSQL, which calls them roles.

use super::{Account, Accounts, is_allowed, mentions, run_if_possible};
use crate::{
    script::{
        file::Exercise,
        lex::{Dialect, after, find, tokens_in},
    },
    server::{
        connection::{ServerError, Setting},
        session::Session,
    },
};

/// The settings that `ALTER ROLE … SET` has given the user, such as a time zone.
const OWN_SETTINGS: &str = "
    SELECT quote_ident(name) FROM pg_roles, unnest(rolconfig) setting, split_part(setting, '=', 1) name
    WHERE rolname = session_user AND name NOT IN ('role', 'session_authorization')";

/// The isolation level, and an application's own settings such as `app.tenant`. Any session may set
/// those for itself, but only a superuser may give the second kind to a role.
const SESSION_SETTINGS: &str = "
    SELECT 'default_transaction_isolation' UNION
    SELECT name FROM pg_db_role_setting, unnest(setconfig) setting, split_part(setting, '=', 1) name
    WHERE setrole IN (0, (SELECT oid FROM pg_roles WHERE rolname = session_user))
        AND setdatabase IN (0, (SELECT oid FROM pg_database WHERE datname = current_database()))
        AND name LIKE '%.%' AND name NOT IN (SELECT name FROM pg_settings)";

/// A setup may keep its tables in a schema with the user's name.
const KEEP_USER_IN_PATH: &str = r#"
    SELECT set_config('search_path',
        replace(current_setting('search_path'), '"$user"', '"$user", ' || quote_ident(current_user)), false)"#;

/// Settings that only affect their own session, but are reserved for superusers.
const HARMLESS_SETTINGS: [&str; 2] = ["deadlock_timeout", "session_replication_role"];

/// No connection reaches another database's tables, but an owner can alter or drop the database. So can a member of a
/// superuser's role, after `SET ROLE`.
const OWNED_DATABASES: &str = "
    SELECT datname::text FROM pg_database
    WHERE datname NOT LIKE 'fencelab\\_%' AND EXISTS (
        SELECT FROM pg_roles WHERE pg_has_role(oid, 'MEMBER') AND (oid = datdba OR rolsuper))
    ORDER BY 1";

pub(super) struct Postgresql;

impl Accounts for Postgresql {
    fn name_as_sql(&self, _: &Session, name: &str) -> Result<String, ServerError> {
        Ok(name.to_owned())
    }

    fn create(&self, administrator: &Session, account: &Account) -> Result<(), ServerError> {
        let Account { name, password, .. } = account;
        administrator.ask(&format!("CREATE ROLE {name} LOGIN PASSWORD '{password}'")).map(drop)
    }

    /// The user stays the database's owner, so that a script can't keep us from dropping it.
    fn grant(
        &self,
        administrator: &Session,
        account: &Account,
        exercise: &Exercise,
    ) -> Result<(), ServerError> {
        let name = &account.name;
        administrator.ask(&format!("GRANT ALL ON DATABASE {name} TO {name}"))?;
        if is_superuser(administrator)? {
            // A superuser's setup can fill a table that forces row security.
            administrator.ask(&format!("ALTER ROLE {name} BYPASSRLS"))?;
        } else {
            administrator.ask(&format!("GRANT {name} TO CURRENT_USER"))?;
        }

        // Before PostgreSQL 15, this takes a superuser, but everybody can create tables there anyway.
        run_if_possible(administrator, &format!("ALTER SCHEMA public OWNER TO {name}"))?;

        administrator.ask(KEEP_USER_IN_PATH)?;
        administrator.ask(&format!("ALTER DATABASE {name} SET search_path FROM CURRENT"))?;
        for setting in administrator.ask_texts(OWN_SETTINGS)? {
            run_if_possible(
                administrator,
                &format!("ALTER ROLE {name} SET {setting} FROM CURRENT"),
            )?;
        }
        for setting in HARMLESS_SETTINGS.iter().filter(|setting| mentions(exercise, setting)) {
            run_if_possible(administrator, &format!("GRANT SET ON PARAMETER {setting} TO {name}"))?;
        }
        Ok(())
    }

    fn session_settings(&self, administrator: &Session) -> Result<Vec<Setting>, ServerError> {
        let mut settings = Vec::new();
        for name in administrator.ask_texts(SESSION_SETTINGS)? {
            match administrator.ask_texts(&format!("SHOW \"{}\"", name.replace('"', "\"\""))) {
                Ok(value) => settings.push(Setting { name, value: value.concat() }),
                // An extension hides this setting from the user, or has dropped it as unknown.
                Err(ServerError::NoRight(_) | ServerError::Statement { .. }) => {}
                Err(error) => return Err(error),
            }
        }
        Ok(settings)
    }

    fn switch_statement(
        &self,
        administrator: &Session,
        account: &Account,
    ) -> Result<Option<String>, ServerError> {
        let setting = if is_superuser(administrator)? { "SESSION AUTHORIZATION" } else { "ROLE" };
        Ok(Some(format!("SET {setting} {}", account.name)))
    }

    fn remove(&self, administrator: &Session, account: &Account) -> Result<(), ServerError> {
        let drop_role = format!("DROP ROLE IF EXISTS {}", account.name);
        if administrator.ask(&drop_role).is_ok() {
            return Ok(());
        }
        // A right to one of `HARMLESS_SETTINGS` outlasts the database.
        administrator.run(vec![format!("DROP OWNED BY {}", account.name), drop_role]).map(drop)
    }

    fn exposed_databases(&self, session: &Session) -> Result<Vec<String>, ServerError> {
        session.ask_texts(OWNED_DATABASES)
    }

    fn delegate(
        &self,
        administrator: &Session,
        _: &Account,
        session: &Session,
        statement: &str,
    ) -> Result<bool, ServerError> {
        if !is_for_administrator(statement) {
            return Ok(false);
        }
        let path = session.ask_texts("SHOW search_path")?.concat();
        let path = path.replace('\\', "\\\\").replace('\'', "''");
        let use_path = format!("SELECT pg_catalog.set_config('search_path', E'{path}', true)");
        is_allowed(administrator.run(vec![use_path, statement.to_owned()]))
    }
}

fn is_superuser(session: &Session) -> Result<bool, ServerError> {
    Ok(session.ask_texts("SHOW is_superuser")? == ["on"])
}

/// Whether this is one statement that manages an extension, adds a cast without a function, or
/// switches all triggers of a table, as `pg_dump --disable-triggers` does.
fn is_for_administrator(statement: &str) -> bool {
    // Even in what we take for a string: the server mustn't find a second statement.
    if statement.contains(';') {
        return false;
    }
    let (tokens, _) = tokens_in(Some(Dialect::Postgresql), statement, 1);
    let is_extension = tokens.get(1).is_some_and(|word| word.is("EXTENSION"))
        && tokens[0].is_any(&["CREATE", "ALTER", "DROP"]);
    let is_plain_cast =
        after(&tokens, "CREATE CAST").is_some() && find(&tokens, ") WITH INOUT").is_some();
    if is_extension || is_plain_cast {
        return true;
    }

    let Some(rest) = after(&tokens, "ALTER TABLE") else { return false };
    let action = match after(rest, "ONLY").unwrap_or(rest) {
        [_schema, dot, _table, action @ ..] if dot.is(".") => action,
        [_table, action @ ..] => action,
        [] => return false,
    };
    ["DISABLE TRIGGER ALL", "ENABLE TRIGGER ALL"]
        .iter()
        .any(|words| after(action, words).is_some_and(<[_]>::is_empty))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_administrator_gets_no_statement_that_runs_code_of_the_script() {
        for (statement, expected) in [
            ("CREATE EXTENSION IF NOT EXISTS \"uuid-ossp\" WITH SCHEMA public", true),
            ("ALTER TABLE public.product DISABLE TRIGGER ALL", true),
            ("CREATE EXTENSION hstore; SELECT f()", false),
            ("ALTER TABLE product ENABLE TRIGGER ALL, ADD n int DEFAULT f()", false),
            ("CREATE FUNCTION f() RETURNS int LANGUAGE c AS 'f'", false),
        ] {
            assert_eq!(is_for_administrator(statement), expected, "{statement}");
        }
    }
}
