//! MySQL and MariaDB, through the text protocol: the server gets the text as it is.

use crate::{
    Environment, UrlError,
    address::{Address, host_and_port},
    cell::number,
    login::{PasswordDoubt, log_in},
    mysql_options,
};
use fencelab_sql::{
    Dialect, Rows, Value,
    server::{Connection, Connector, ServerError, Setting},
};
use mysql::{
    Column, Conn, Error, Opts, OptsBuilder,
    consts::{CapabilityFlags, ColumnFlags, ColumnType},
    prelude::Queryable,
};
use std::{ops::Range, sync::Arc};

/// The server's defaults may differ, and come back with each reset. A text in a variable can only
/// be compared with a column of the same collation.
const SESSION: &str = "SET NAMES utf8mb4, autocommit = 1, collation_connection = \
    IF(@@character_set_database = 'utf8mb4', @@collation_database, @@collation_connection)";

/// The character set of bytes, and of numbers and times.
const BINARY: u16 = 63;

/// [Errors](https://dev.mysql.com/doc/mysql-errors/8.4/en/server-error-reference.html) that reject a
/// worker, whatever their SQLSTATE: a row changed since the snapshot, a lock wait that timed out,
/// a number that its column or its type can't hold, such as an unsigned one below 0, a `SIGNAL`,
/// `NOWAIT`, a `CHECK`, and a view's `CHECK OPTION`.
const REJECTIONS: [u16; 9] = [1020, 1205, 1264, 1690, 1643, 1644, 3572, 3819, 1369];
/// MySQL's own errors, and MariaDB's. A `SIGNAL` may set any other number.
const SERVER_ERRORS: [Range<u16>; 2] = [1000..5000, 6000..7000];
/// Between rows, and between the named locks of `GET_LOCK`.
const DEADLOCKS: [u16; 2] = [1213, 3058];
/// For a database, `KILL`, a table, a column, an administrator's statement, what a server option
/// forbids, a routine, a `GRANT`, and a trigger with the binary log.
const MISSING_RIGHTS: [u16; 9] = [1044, 1095, 1142, 1143, 1227, 1290, 1370, 1410, 1419];
/// A wrong password at the login, and a missing global right after it.
const ACCESS_DENIED: u16 = 1045;
const INSECURE_TRANSPORT: u16 = 3159;
const UNKNOWN_DATABASE: u16 = 1049;
/// For the server, for each user, and for this account.
const TOO_MANY_CONNECTIONS: [u16; 3] = [1040, 1203, 1226];
/// The server shuts down, or has ended the connection.
const FAREWELLS: [u16; 3] = [1053, 1927, 4031];

pub(crate) struct Server {
    options: Opts,
    password_doubt: Option<PasswordDoubt>,
}

impl Server {
    pub(crate) fn new(address: &Address, variable: Environment) -> Result<Self, UrlError> {
        let options = mysql_options::options(address, variable)?
            // Otherwise, it opens the socket file that the server names, which may be another server's.
            .prefer_socket(false)
            // An UPDATE counts the rows that it matches, as on PostgreSQL.
            .additional_capabilities(CapabilityFlags::CLIENT_FOUND_ROWS)
            .init(vec![SESSION]);
        Ok(Self { options: options.into(), password_doubt: PasswordDoubt::of(address) })
    }
}

impl Connector for Server {
    fn dialect(&self) -> Dialect {
        Dialect::Mysql
    }

    fn address(&self) -> String {
        match self.options.get_socket() {
            Some(socket) => socket.to_owned(),
            None => host_and_port(&self.options.get_ip_or_hostname(), self.options.get_tcp_port()),
        }
    }

    fn database(&self) -> Option<String> {
        self.options.get_db_name().map(str::to_owned)
    }

    fn with_login(&self, user: &str, password: &str) -> Arc<dyn Connector> {
        let options = OptsBuilder::from_opts(self.options.clone());
        let options = options.user(Some(user)).pass(Some(password)).into();
        Arc::new(Self { options, password_doubt: None })
    }

    fn with_settings(&self, _: &[Setting]) -> Arc<dyn Connector> {
        Arc::new(Self { options: self.options.clone(), password_doubt: None })
    }

    fn connect(&self, database: Option<&str>) -> Result<Box<dyn Connection>, ServerError> {
        let options = OptsBuilder::from_opts(self.options.clone()).db_name(database);
        let doubt = self.password_doubt.as_ref();
        let connection = log_in(doubt, || Conn::new(options.clone()).map_err(login_error))?;
        Ok(Box::new(Link(connection)))
    }
}

struct Link(Conn);

impl Link {
    fn results(&mut self, text: &str) -> Result<Vec<Rows>, Error> {
        let mut answer = self.0.query_iter(text)?;
        let mut results = Vec::new();
        while let Some(set) = answer.iter() {
            let columns = set.columns().as_ref().to_vec();
            let mut rows = Rows {
                columns: columns.iter().map(|column| column.name_str().into_owned()).collect(),
                rows: Vec::new(),
                changed: set.affected_rows(),
                casts: columns.iter().map(cast).collect(),
            };
            for row in set {
                let row = row?;
                let cells = columns.iter().enumerate();
                rows.rows
                    .push(cells.map(|(place, column)| cell(row.as_ref(place), column)).collect());
            }
            // MariaDB counts no rows for a write with `RETURNING`.
            if !columns.is_empty() {
                rows.changed = rows.rows.len() as u64;
            }
            results.push(rows);
        }
        Ok(results)
    }
}

impl Connection for Link {
    fn run(&mut self, statements: &[String]) -> Result<Vec<Rows>, ServerError> {
        self.results(&statements.join("; ")).map_err(run_error)
    }

    fn reset(&mut self) -> Result<(), ServerError> {
        self.0.reset().map_err(run_error)
    }
}

fn cell(value: Option<&mysql::Value>, column: &Column) -> Value {
    let Some(mysql::Value::Bytes(bytes)) = value else { return Value::Null };
    let kind = column.column_type();
    // MariaDB takes `X'01'` for a text, and not for the number 1.
    if kind == ColumnType::MYSQL_TYPE_BIT && bytes.len() < 8 {
        return Value::Integer(bytes.iter().fold(0, |number, byte| number << 8 | i64::from(*byte)));
    }
    let may_be_bytes = kind.is_character_type()
        || [ColumnType::MYSQL_TYPE_BIT, ColumnType::MYSQL_TYPE_GEOMETRY].contains(&kind);
    match str::from_utf8(bytes) {
        Ok(text) if kind.is_numeric_type() => number(text),
        Ok(text) if !may_be_bytes || column.character_set() != BINARY => Value::Text(text.into()),
        _ => Value::Blob(bytes.clone()),
    }
}

/// The type that a column's values need as literals, unless they're plain texts or whole numbers.
fn cast(column: &Column) -> Option<String> {
    let decimals = column.decimals();
    let digits_of_second = decimals.min(6);
    Some(match column.column_type() {
        ColumnType::MYSQL_TYPE_NEWDECIMAL => format!("DECIMAL(65, {})", decimals.min(30)),
        // Beyond an `i64`, it's a text to us.
        ColumnType::MYSQL_TYPE_LONGLONG if column.flags().contains(ColumnFlags::UNSIGNED_FLAG) => {
            "UNSIGNED".to_owned()
        }
        ColumnType::MYSQL_TYPE_DOUBLE => "DOUBLE".to_owned(),
        ColumnType::MYSQL_TYPE_FLOAT => "FLOAT".to_owned(),
        ColumnType::MYSQL_TYPE_DATETIME | ColumnType::MYSQL_TYPE_TIMESTAMP => {
            format!("DATETIME({digits_of_second})")
        }
        ColumnType::MYSQL_TYPE_TIME => format!("TIME({digits_of_second})"),
        ColumnType::MYSQL_TYPE_DATE => "DATE".to_owned(),
        ColumnType::MYSQL_TYPE_JSON => "JSON".to_owned(),
        _ => return None,
    })
}

fn unreachable(error: &Error) -> ServerError {
    ServerError::Unreachable(match error {
        Error::IoError(cause) => cause.to_string(),
        Error::CodecError(cause) => cause.to_string(),
        Error::DriverError(mysql::DriverError::CouldNotConnect(Some((_, cause, _)))) => {
            cause.clone()
        }
        Error::DriverError(cause) => cause.to_string(),
        _ => error.to_string(),
    })
}

fn login_error(error: Error) -> ServerError {
    match error {
        Error::MySqlError(refusal) if refusal.code == INSECURE_TRANSPORT => {
            ServerError::NeedsTls(refusal.message)
        }
        Error::MySqlError(refusal) if MISSING_RIGHTS.contains(&refusal.code) => {
            ServerError::NoRight(refusal.message)
        }
        Error::MySqlError(refusal) if refusal.code == UNKNOWN_DATABASE => {
            ServerError::NoDatabase(refusal.message)
        }
        Error::MySqlError(refusal) if TOO_MANY_CONNECTIONS.contains(&refusal.code) => {
            ServerError::Full(refusal.message)
        }
        Error::MySqlError(refusal) => ServerError::Login(refusal.message),
        _ => unreachable(&error),
    }
}

fn run_error(error: Error) -> ServerError {
    let Error::MySqlError(mysql::MySqlError { state, message, code }) = error else {
        return unreachable(&error);
    };
    if DEADLOCKS.contains(&code) {
        return ServerError::Deadlock(message);
    }
    let is_own_error = !SERVER_ERRORS.iter().any(|codes| codes.contains(&code));
    if is_own_error
        || ["23", "40", "45"].iter().any(|class| state.starts_with(class))
            && !is_ambiguous_name(code)
        || REJECTIONS.contains(&code)
    {
        return ServerError::Rejected(message);
    }
    if MISSING_RIGHTS.contains(&code) || code == ACCESS_DENIED {
        return ServerError::NoRight(message);
    }
    if FAREWELLS.contains(&code) {
        return ServerError::Unreachable(message);
    }
    // A syntax error counts the lines of its statement, and the reader those of the file.
    let place = message.rsplit_once(" at line ");
    match place.and_then(|(what, line)| Some((what, line.parse::<u32>().ok()?))) {
        Some((what, line)) => {
            ServerError::Statement { message: what.to_owned(), line: line.saturating_sub(1) }
        }
        None => ServerError::Statement { message, line: 0 },
    }
}

/// That has the SQLSTATE of a violated constraint.
fn is_ambiguous_name(code: u16) -> bool {
    code == 1052
}
