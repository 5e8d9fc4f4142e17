//! What the engine needs of a driver. This crate has none, so that the site builds without them.

use crate::{rule::rows::Rows, script::lex::Dialect};
use std::sync::Arc;

/// A server, and the login for it.
pub trait Connector: Send + Sync {
    /// Whose SQL it takes.
    fn dialect(&self) -> Dialect;

    /// Its host and port, for messages. It never has the password.
    fn address(&self) -> String;

    /// The database that the address names, if any. On PostgreSQL, `PGDATABASE` can name it too.
    fn database(&self) -> Option<String>;

    /// The same server, for another user.
    fn with_login(&self, user: &str, password: &str) -> Arc<dyn Connector>;

    /// The same login, whose sessions begin with these settings, and have them again after a reset.
    fn with_settings(&self, settings: &[Setting]) -> Arc<dyn Connector>;

    /// Connects to this database or, without one, only so as to make and drop ours.
    ///
    /// # Errors
    /// If the server isn't there, or turns us away.
    fn connect(&self, database: Option<&str>) -> Result<Box<dyn Connection>, ServerError>;
}

/// One of PostgreSQL's settings. MySQL keeps none for a user or a database.
pub struct Setting {
    /// Such as `app.tenant`.
    pub name: String,
    /// Without quotes.
    pub value: String,
}

/// The number by which the server knows a connection.
pub(super) type ConnectionId = i64;

/// One connection.
pub trait Connection {
    /// Sends statements in one message, and returns what each one has returned or changed.
    ///
    /// # Errors
    /// Those of the first statement that fails.
    fn run(&mut self, statements: &[String]) -> Result<Vec<Rows>, ServerError>;

    /// Forgets the session's settings, locks, temporary tables and prepared statements. It's in no transaction.
    ///
    /// # Errors
    /// If the connection is lost.
    fn reset(&mut self) -> Result<(), ServerError>;
}

/// Why a server has given no answer. Each text is the server's or the driver's own message.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ServerError {
    /// There's no connection, or no longer.
    Unreachable(String),
    /// It takes only encrypted connections.
    NeedsTls(String),
    /// PostgreSQL's `pg_hba.conf` doesn't admit this user to this database from this host.
    NoHbaEntry(String),
    /// The user may create accounts, but the check's own couldn't be created, or can't log in.
    NoAccount(String),
    /// It doesn't accept the user or the password.
    Login(String),
    /// It refuses the login, and the password looks like `${DB_PASSWORD}`.
    PlaceholderPassword(String),
    /// It refuses the login, and we've ignored a password file that other users have access to.
    ExposedPasswordFile {
        /// The refusal.
        why: String,
        /// The file's path.
        file: String,
    },
    /// It doesn't have the database.
    NoDatabase(String),
    /// It takes no more connections, at all or from this user.
    Full(String),
    /// It's a pooler such as PgBouncer. Without a message, it gave two connections the same session.
    Pooler(Option<String>),
    /// The user lacks a right.
    NoRight(String),
    /// What a correct statement has to expect: a violated constraint, a serialisation failure, a
    /// lock that isn't free, or an exception from a trigger.
    Rejected(String),
    /// The same, for a deadlock.
    Deadlock(String),
    /// Any other error.
    Statement {
        /// What's wrong.
        message: String,
        /// Where in the statement, from 0.
        line: u32,
    },
    /// It hasn't answered in time.
    TimedOut,
    /// The user has stopped the check.
    Interrupted,
}
