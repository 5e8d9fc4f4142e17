//! The database for native programs. `web/loader/sql/sqlite.ts` does the same in a browser.

use super::database::{Database, Failure};
use crate::{
    rule::{
        limit::Limit,
        plan::{Access, Description},
        rows::Rows,
    },
    script::{
        mistake::{Mistake, Problem},
        value::Value,
    },
};
use rusqlite::{
    Connection, ErrorCode, MAIN_DB,
    config::DbConfig,
    hooks::{AuthAction, AuthContext, Authorization},
    limits::Limit as Setting,
    params_from_iter,
    types::Value as SqliteValue,
};
use std::{
    mem::take,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
    time::{Duration, Instant},
};

/// Small pages keep each image small.
const PAGE_BYTES: usize = 512;

/// The limits are checked after this many instructions.
const TICK: u16 = 100;

/// SQLite through rusqlite. Its limits are for one check.
pub struct Sqlite {
    connection: Connection,
    watch: Arc<Mutex<Watch>>,
}

/// What SQLite's callbacks note.
struct Watch {
    accesses: Vec<Access>,
    started: Instant,
    statement_instructions: u32,
    all_instructions: u32,
    exceeded: Option<Limit>,
}

impl Watch {
    /// Returns whether to stop.
    fn tick(&mut self) -> bool {
        self.statement_instructions += u32::from(TICK);
        self.all_instructions += u32::from(TICK);
        if self.statement_instructions > Limit::STATEMENT_INSTRUCTIONS
            || self.all_instructions > Limit::ALL_INSTRUCTIONS
        {
            self.exceeded = Some(Limit::Instructions);
        } else if self.started.elapsed()
            > Duration::from_millis(Limit::STATEMENT_MILLISECONDS.into())
        {
            self.exceeded = Some(Limit::Time);
        }
        self.exceeded.is_some()
    }

    fn authorize(&mut self, action: AuthAction<'_>) -> Authorization {
        self.accesses.push(match action {
            AuthAction::Read { table_name, .. } => Access::Read(table_name.to_owned()),
            AuthAction::Insert { table_name }
            | AuthAction::Update { table_name, .. }
            | AuthAction::Delete { table_name } => Access::Write(table_name.to_owned()),
            AuthAction::Select => Access::Select,
            AuthAction::Function { function_name } => {
                Access::Function(function_name.to_lowercase())
            }
            // Loading an image attaches it without a file's name.
            AuthAction::Attach { filename } if filename != "x" => return Authorization::Deny,
            // Saving one asks for its size, and adding a column checks the rows.
            AuthAction::Pragma { pragma_name, .. }
                if !["page_count", "quick_check"].contains(&pragma_name) =>
            {
                return Authorization::Deny;
            }
            AuthAction::CreateVtable { .. } => return Authorization::Deny,
            _ => return Authorization::Allow,
        });
        Authorization::Allow
    }
}

/// A panic in a callback leaves nothing half done.
fn locked(watch: &Mutex<Watch>) -> MutexGuard<'_, Watch> {
    watch.lock().unwrap_or_else(PoisonError::into_inner)
}

impl Sqlite {
    /// An empty database.
    ///
    /// # Errors
    /// If SQLite runs out of memory.
    pub fn new() -> Result<Self, Mistake> {
        Self::open().map_err(|error| Problem::Other(error.to_string()).at(1))
    }

    fn open() -> rusqlite::Result<Self> {
        let mut connection = Connection::open_in_memory()?;
        // With a first page, the database has an image.
        connection.execute_batch(&format!(
            "PRAGMA page_size = {PAGE_BYTES}; PRAGMA temp_store = MEMORY; PRAGMA user_version = 1"
        ))?;
        for (option, is_on) in [
            (DbConfig::SQLITE_DBCONFIG_DEFENSIVE, true),
            (DbConfig::SQLITE_DBCONFIG_ENABLE_FKEY, true),
            // A mistyped name in double quotes would be read as a string.
            (DbConfig::SQLITE_DBCONFIG_DQS_DML, false),
            (DbConfig::SQLITE_DBCONFIG_DQS_DDL, false),
        ] {
            connection.set_db_config(option, is_on)?;
        }
        for (setting, most) in [
            (Setting::SQLITE_LIMIT_ATTACHED, 0),
            (Setting::SQLITE_LIMIT_LENGTH, Limit::VALUE_BYTES),
            (Setting::SQLITE_LIMIT_SQL_LENGTH, 32_768),
            (Setting::SQLITE_LIMIT_EXPR_DEPTH, 100),
            (Setting::SQLITE_LIMIT_VDBE_OP, 20_000),
            (Setting::SQLITE_LIMIT_LIKE_PATTERN_LENGTH, 100),
        ] {
            connection.set_limit(setting, most)?;
        }
        let watch = Arc::new(Mutex::new(Watch {
            accesses: Vec::new(),
            started: Instant::now(),
            statement_instructions: 0,
            all_instructions: 0,
            exceeded: None,
        }));
        let (ticking, authorizing) = (Arc::clone(&watch), Arc::clone(&watch));
        connection.progress_handler(TICK.into(), Some(move || locked(&ticking).tick()))?;
        connection.authorizer(Some(move |context: AuthContext<'_>| {
            locked(&authorizing).authorize(context.action)
        }))?;
        Ok(Self { connection, watch })
    }

    fn start_statement(&self) {
        let mut watch = locked(&self.watch);
        watch.accesses.clear();
        watch.started = Instant::now();
        watch.statement_instructions = 0;
    }

    fn failure(&self, error: &rusqlite::Error) -> Failure {
        if let Some(limit) = locked(&self.watch).exceeded {
            return Failure::Limit(limit);
        }
        let (code, message) = match error {
            rusqlite::Error::SqlInputError { error, msg, .. }
            | rusqlite::Error::SqliteFailure(error, Some(msg)) => (Some(error.code), msg.clone()),
            other => (other.sqlite_error_code(), other.to_string()),
        };
        match code {
            Some(ErrorCode::ConstraintViolation) => Failure::Constraint(message),
            Some(ErrorCode::TooBig | ErrorCode::OutOfMemory | ErrorCode::DiskFull) => {
                Failure::Limit(Limit::Memory)
            }
            _ => Failure::Error(message),
        }
    }

    /// Stops after one row too many.
    fn rows(&self, statement: &str, values: &[Value]) -> rusqlite::Result<Rows> {
        let mut statement = self.connection.prepare(statement)?;
        let columns: Vec<_> = statement.column_names().map(str::to_owned).collect();
        let writes = !statement.readonly();
        let rows = statement.query_map(params_from_iter(values.iter().map(to_sqlite)), |row| {
            (0..columns.len()).map(|column| row.get(column).map(from_sqlite)).collect()
        })?;
        let rows = rows.take(Limit::ROWS + 1).collect::<Result<_, _>>()?;
        let changed = if writes { self.connection.changes() } else { 0 };
        Ok(Rows { columns, rows, changed, casts: Vec::new() })
    }
}

impl Database for Sqlite {
    fn load(&mut self, image: &[u8]) -> Result<(), Failure> {
        self.start_statement();
        let loaded = self.connection.deserialize_read_exact(MAIN_DB, image, image.len(), false);
        loaded.map_err(|error| self.failure(&error))
    }

    fn save(&mut self) -> Result<Vec<u8>, Failure> {
        self.start_statement();
        let image = self.connection.serialize(MAIN_DB).map(|image| image.to_vec());
        image.map_err(|error| self.failure(&error))
    }

    fn describe(&mut self, statement: &str) -> Result<Description, Failure> {
        self.start_statement();
        let statement = self.connection.prepare(statement).map_err(|error| self.failure(&error))?;
        let columns = statement.column_names().map(str::to_owned).collect();
        Ok(Description { columns, accesses: take(&mut locked(&self.watch).accesses) })
    }

    fn run(&mut self, statement: &str, values: &[Value]) -> Result<Rows, Failure> {
        self.start_statement();
        let rows = self.rows(statement, values).map_err(|error| self.failure(&error))?;
        if rows.rows.len() > Limit::ROWS { Err(Failure::Limit(Limit::Rows)) } else { Ok(rows) }
    }
}

fn to_sqlite(value: &Value) -> SqliteValue {
    match value.clone() {
        Value::Null => SqliteValue::Null,
        Value::Integer(number) => SqliteValue::Integer(number),
        Value::Real(bits) => SqliteValue::Real(f64::from_bits(bits)),
        Value::Text(text) => SqliteValue::Text(text),
        Value::Blob(bytes) => SqliteValue::Blob(bytes),
    }
}

fn from_sqlite(value: SqliteValue) -> Value {
    match value {
        SqliteValue::Null => Value::Null,
        SqliteValue::Integer(number) => Value::Integer(number),
        SqliteValue::Real(number) => Value::Real(number.to_bits()),
        SqliteValue::Text(text) => Value::Text(text),
        SqliteValue::Blob(bytes) => Value::Blob(bytes),
    }
}
