//! The temporary account that a script runs as. Reading a script can't tell what it will touch, so
//! the server does the guarding: this account has rights only on the check's database.

mod mysql;
mod postgresql;

use super::{
    connection::{ServerError, Setting},
    definitions::statements,
    session::Session,
};
use crate::script::{file::Exercise, lex::Dialect};

pub(super) fn accounts(dialect: Dialect) -> &'static dyn Accounts {
    match dialect {
        Dialect::Postgresql => &postgresql::Postgresql,
        Dialect::Mysql => &mysql::Mysql,
    }
}

#[derive(Clone)]
pub(super) struct Account {
    /// The check's database has the same name.
    pub(super) name: String,
    /// The name as SQL, which on MySQL includes a host.
    pub(super) sql: String,
    pub(super) password: String,
}

/// How one kind of server manages accounts. `administrator` is a session of the user in the address.
pub(super) trait Accounts {
    fn name_as_sql(&self, administrator: &Session, name: &str) -> Result<String, ServerError>;

    fn create(&self, administrator: &Session, account: &Account) -> Result<(), ServerError>;

    /// Gives the account its database, which `administrator` is connected to.
    fn grant(
        &self,
        administrator: &Session,
        account: &Account,
        exercise: &Exercise,
    ) -> Result<(), ServerError>;

    /// The settings of `administrator`, in the address's database, that a script's sessions have to bring along.
    fn session_settings(&self, _administrator: &Session) -> Result<Vec<Setting>, ServerError> {
        Ok(Vec::new())
    }

    /// The grants for the statements that the server itself runs when the account logs in.
    fn login_grants(
        &self,
        _administrator: &Session,
        _: &Account,
    ) -> Result<Vec<String>, ServerError> {
        Ok(Vec::new())
    }

    fn has_partial_revokes(&self, _administrator: &Session) -> Result<bool, ServerError> {
        Ok(false)
    }

    /// The statement that turns a session of the user into one of the account, if the server has one.
    fn switch_statement(
        &self,
        administrator: &Session,
        account: &Account,
    ) -> Result<Option<String>, ServerError>;

    /// The account's database has to be dropped first.
    fn remove(&self, administrator: &Session, account: &Account) -> Result<(), ServerError>;

    /// The databases that this session could change, apart from those of checks.
    fn exposed_databases(&self, session: &Session) -> Result<Vec<String>, ServerError>;

    /// Has the administrator run a statement that the server has denied to `session`. Returns
    /// false instead, unless the statement stays in the check's database and runs no code of the script.
    fn delegate(
        &self,
        administrator: &Session,
        account: &Account,
        session: &Session,
        statement: &str,
    ) -> Result<bool, ServerError>;
}

/// The user's own connection to the check's database, while the script runs as an [`Account`].
pub(super) struct Administrator {
    pub(super) session: Session,
    pub(super) account: Account,
    pub(super) dialect: Dialect,
}

/// Runs a statement of the setup or of a restore. Some of those need the administrator, such as
/// `CREATE TRIGGER` on MySQL with its binary log.
pub(super) fn run_or_delegate(
    session: &Session,
    administrator: Option<&Administrator>,
    statement: &str,
) -> Result<(), ServerError> {
    let result = session.ask(statement).map(drop);
    if let Err(ServerError::NoRight(_)) = result
        && let Some(Administrator { session: own, account, dialect }) = administrator
        && accounts(*dialect).delegate(own, account, session, statement)?
    {
        return Ok(());
    }
    result
}

/// For a statement that depends on the server's version or the user's rights. If a script needs
/// what it would have allowed, the server says so at that line.
fn run_if_possible(session: &Session, statement: &str) -> Result<(), ServerError> {
    match session.ask(statement) {
        Ok(_) | Err(ServerError::NoRight(_) | ServerError::Statement { .. }) => Ok(()),
        Err(error) => Err(error),
    }
}

fn mentions(exercise: &Exercise, setting: &str) -> bool {
    let mut tokens = statements(exercise).flat_map(|statement| &statement.tokens);
    tokens.any(|token| token.text.trim_start_matches("@@").eq_ignore_ascii_case(setting))
}

/// Turns the lack of a right into `false`.
pub(super) fn is_allowed<T>(result: Result<T, ServerError>) -> Result<bool, ServerError> {
    match result {
        Ok(_) => Ok(true),
        Err(ServerError::NoRight(_)) => Ok(false),
        Err(error) => Err(error),
    }
}
