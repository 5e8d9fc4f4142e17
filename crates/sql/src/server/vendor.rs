//! The statements of our own that PostgreSQL and MySQL spell differently.

mod mysql;
mod postgresql;

use super::{
    connection::{ConnectionId, ServerError},
    named_locks::LockNames,
    session::{Session, text},
};
use crate::{
    explain::doubt::TableFeature,
    rule::rows::Rows,
    script::{file::Exercise, lex::Dialect, value::Value},
};
use std::time::Duration;

pub(super) fn vendor(dialect: Dialect) -> &'static dyn Vendor {
    match dialect {
        Dialect::Postgresql => &postgresql::Postgresql,
        Dialect::Mysql => &mysql::Mysql,
    }
}

/// A connection that waits for a lock.
#[derive(PartialEq, Eq)]
pub(super) struct Wait {
    pub(super) waiter: ConnectionId,
    /// Empty if the server doesn't say.
    pub(super) holders: Vec<ConnectionId>,
}

/// How much to find out about who waits for a lock. Each level takes longer than the one before.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Lookup {
    /// One query, which may miss a wait of a rare kind.
    CommonWaits,
    AllWaits,
    /// Also who holds the locks.
    Holders,
}

pub(super) trait Vendor {
    /// Such as `PostgreSQL 15.18`.
    fn name(&self, session: &Session) -> Result<String, ServerError>;

    /// The session's isolation level, in the server's spelling.
    fn isolation(&self, session: &Session) -> Result<String, ServerError>;

    fn connection_id(&self) -> &'static str;

    /// How the server compares the names of locks, if those are shared by all of its databases.
    fn lock_names(&self, session: &Session) -> Result<Option<LockNames>, ServerError>;

    /// Whether a session holds a lock that no transaction's end frees. Asking may release those locks.
    fn holds_named_lock(&self, session: &Session) -> Result<bool, ServerError>;

    /// What begins and what commits a statement that is a transaction by itself.
    fn autocommit_halves(&self) -> [&'static str; 2];

    /// Keeps a query from waiting long for a table that a worker has locked.
    fn short_lock_timeout(&self) -> &'static str;

    /// The second of its own clock, since 1970.
    fn current_second(&self) -> &'static str;

    /// What [`Self::set_clock`] needs in the database, before the setup.
    fn install_clock(&self) -> Vec<String>;

    /// Makes a session's next statement see this time since 1970.
    fn set_clock(&self, time: Duration, begins_transaction: bool) -> Vec<String>;

    /// Triggers that make some writes of all other connections wait for a moment. In a race,
    /// another worker then has time to get between a statement's read and its write.
    fn jitter(&self, catalog: &Catalog, own: ConnectionId) -> Vec<String>;

    /// With the collation of the database `like` or, without that one, of the server.
    fn create_database(
        &self,
        session: &Session,
        name: &str,
        like: Option<&str>,
    ) -> Result<String, ServerError>;

    /// Ends the other connections to the check's database, whose account has the same name.
    fn end_connections(&self, session: &Session, name: &str) -> Result<(), ServerError>;

    /// Those that a statement could reach by their names.
    fn reachable_databases(&self, session: &Session) -> Result<Vec<String>, ServerError>;

    fn catalog(&self, session: &Session, exercise: &Exercise) -> Result<Catalog, ServerError>;

    /// The statements that give the tables these rows, and the counters these values.
    fn restore(&self, catalog: &Catalog, image: &Image, care: Care) -> Vec<String>;

    /// Which of these connections wait for a lock right now.
    fn waits(
        &self,
        session: &Session,
        connections: &[ConnectionId],
        lookup: Lookup,
    ) -> Result<Vec<Wait>, ServerError>;

    /// The statement that makes a connection give way in a deadlock, unless the server does that
    /// at once.
    fn cancel(&self, victim: ConnectionId) -> Option<String>;
}

/// How little may be left of earlier rows after a restore. To truncate takes longer than to delete.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Care {
    /// One worker will run alone.
    ForOneWorker,
    /// Workers will lock what's there.
    ForAnOrder,
    /// Now and then, since deleted rows slow a table down, and could get between new ones.
    Thorough,
}

/// What the setup has made.
#[derive(Default)]
pub(super) struct Catalog {
    pub(super) tables: Vec<CatalogTable>,
    /// Of generated ids.
    pub(super) counters: Vec<Counter>,
    /// Triggers mustn't fire while we restore rows.
    pub(super) triggers_off: Vec<String>,
    pub(super) triggers_on: Vec<String>,
    /// Those statements drop and create the triggers, which may take the administrator.
    pub(super) recreates_triggers: bool,
    /// The tables whose rows we can't see or restore, by their names.
    pub(super) hidden: Vec<(String, TableFeature)>,
}

pub(super) struct CatalogTable {
    pub(super) name: String,
    /// Its name as SQL.
    pub(super) sql: String,
    pub(super) columns: Vec<CatalogColumn>,
    /// Other tables inherit from it, and a plain `SELECT` would also return their rows.
    pub(super) has_children: bool,
    /// Deleted rows would change what the next order locks.
    pub(super) keeps_deleted_keys: bool,
}

pub(super) struct CatalogColumn {
    pub(super) name: String,
    /// Its name as SQL.
    pub(super) sql: String,
    /// The server computes it from other columns.
    pub(super) is_computed: bool,
    pub(super) has_generated_ids: bool,
}

pub(super) struct Counter {
    /// Its sequence or its table, as SQL.
    pub(super) owner: String,
    pub(super) is_sequence: bool,
    /// It returns the counter's state, in one row.
    pub(super) query: String,
}

/// All that it takes to restore the database.
#[derive(Clone, PartialEq, Default)]
pub(super) struct Image {
    /// For each table of the catalog, in the order in which the server returns them.
    pub(super) tables: Vec<Rows>,
    /// For each counter of the catalog.
    pub(super) counters: Vec<Vec<Value>>,
}

impl Catalog {
    /// Each row has a table's name and that as SQL, then the same for a column, and whether it's
    /// computed and has generated ids, as 0 or 1.
    fn of_columns(rows: &[Vec<Value>]) -> Self {
        let mut tables = Vec::new();
        for rows in rows.chunk_by(|one, other| one[1] == other[1]) {
            let columns = rows.iter().map(|row| CatalogColumn {
                name: text(&row[2]),
                sql: text(&row[3]),
                is_computed: row[4] == Value::Integer(1),
                has_generated_ids: row[5] == Value::Integer(1),
            });
            tables.push(CatalogTable {
                name: text(&rows[0][0]),
                sql: text(&rows[0][1]),
                columns: columns.collect(),
                has_children: false,
                keeps_deleted_keys: false,
            });
        }
        Self { tables, ..Self::default() }
    }
}

impl CatalogTable {
    /// Its own rows, after `FROM`.
    pub(super) fn own_rows(&self) -> String {
        if self.has_children { format!("ONLY {}", self.sql) } else { self.sql.clone() }
    }

    /// `None` without rows. `clause` goes before `VALUES`.
    fn insert(&self, rows: &Rows, clause: &str, dialect: Dialect) -> Option<String> {
        if rows.rows.is_empty() {
            return None;
        }
        let mut tuples = Vec::new();
        for row in &rows.rows {
            let stored = row.iter().zip(&self.columns).filter(|(_, column)| !column.is_computed);
            let literals: Vec<_> = stored.map(|(cell, _)| cell.literal(dialect)).collect();
            tuples.push(format!("({})", literals.join(", ")));
        }
        let stored = self.columns.iter().filter(|column| !column.is_computed);
        let names = stored.map(|column| &*column.sql).collect::<Vec<_>>().join(", ");
        Some(format!("INSERT INTO {} ({names}) {clause} VALUES {}", self.sql, tuples.join(", ")))
    }
}
