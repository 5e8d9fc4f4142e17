//! PostgreSQL, through simple queries: the server gets the text as it is.

use crate::{UrlError, cell::number, tls};
use fencelab_sql::{
    Dialect, Rows, Value,
    server::{Connection, Connector, ServerError},
};
use postgres::{
    Client, Config, NoTls, SimpleQueryMessage,
    config::Host,
    error::{DbError, ErrorPosition},
    types::Type,
};
use std::{collections::HashMap, error::Error};

const DEFAULT_PORT: u16 = 5432;

/// `DISCARD ALL` would also drop the driver's own prepared statements.
const RESET: &str = "RESET ALL; CLOSE ALL; DISCARD TEMP; DISCARD SEQUENCES; \
                     SELECT pg_advisory_unlock_all()";

/// Statements differ in their values, so there's no end to them.
const KNOWN_STATEMENTS_MAX: usize = 10_000;

const NUMBERS: [Type; 6] =
    [Type::INT2, Type::INT4, Type::INT8, Type::NUMERIC, Type::FLOAT4, Type::FLOAT8];

pub(crate) struct Server {
    config: Config,
}

impl Server {
    /// `url` is what follows the scheme.
    pub(crate) fn new(
        url: &str,
        variable: &dyn Fn(&str) -> Option<String>,
    ) -> Result<Self, UrlError> {
        if let Some(name) = tls::variable_that_asks(url, variable) {
            return Err(UrlError::TlsVariable(name));
        }
        let url = with_port(url, variable("PGPORT"));
        let mut config: Config =
            format!("postgresql://{url}").parse().map_err(|_| UrlError::Malformed)?;
        if config.get_hosts().is_empty() {
            config.host(&variable("PGHOST").unwrap_or_else(|| "localhost".to_owned()));
        }
        if config.get_ports().is_empty() {
            let port = variable("PGPORT").and_then(|port| port.parse().ok());
            config.port(port.unwrap_or(DEFAULT_PORT));
        }
        if let Some(user) = variable("PGUSER").filter(|_| config.get_user().is_none()) {
            config.user(&user);
        }
        if let Some(password) = variable("PGPASSWORD").filter(|_| config.get_password().is_none()) {
            config.password(password);
        }
        if config.get_dbname().is_none() {
            config.dbname("postgres");
        }
        config.application_name("fencelab");
        Ok(Self { config })
    }
}

/// The driver gives a host without a port the default one.
fn with_port(url: &str, port: Option<String>) -> String {
    let (authority, rest) = url.split_at(url.find(['/', '?']).unwrap_or(url.len()));
    let host = authority.rsplit('@').next().unwrap_or_default();
    match port {
        Some(port) if !host.is_empty() && !host.contains(':') => {
            format!("{authority}:{port}{rest}")
        }
        _ => url.to_owned(),
    }
}

impl Connector for Server {
    fn dialect(&self) -> Dialect {
        Dialect::Postgresql
    }

    fn address(&self) -> String {
        let host = match &self.config.get_hosts()[0] {
            Host::Tcp(name) => name.clone(),
            #[cfg(unix)]
            Host::Unix(folder) => folder.display().to_string(),
        };
        format!("{host}:{}", self.config.get_ports()[0])
    }

    fn connect(&self, database: Option<&str>) -> Result<Box<dyn Connection>, ServerError> {
        let mut config = self.config.clone();
        if let Some(database) = database {
            // Nothing in our database has to survive a crash.
            let options = config.get_options().unwrap_or_default();
            let options = format!("{options} -c synchronous_commit=off");
            config.dbname(database).options(&options);
        }
        let client = config.connect(NoTls).map_err(|error| login_error(&error))?;
        Ok(Box::new(Link { client, column_types: HashMap::new() }))
    }
}

struct Link {
    client: Client,
    /// By statement. The driver doesn't tell them with a simple query's rows.
    column_types: HashMap<String, Vec<Type>>,
}

impl Link {
    /// Gives the numbers and booleans among a statement's rows their kind.
    fn add_types(&mut self, statement: &str, rows: &mut Rows) -> Result<(), postgres::Error> {
        if self.column_types.len() > KNOWN_STATEMENTS_MAX {
            self.column_types.clear();
        }
        if !self.column_types.contains_key(statement) {
            let prepared = self.client.prepare(statement)?;
            let types = prepared.columns().iter().map(|column| column.type_().clone());
            self.column_types.insert(statement.to_owned(), types.collect());
        }
        for row in &mut rows.rows {
            for (cell, kind) in row.iter_mut().zip(&self.column_types[statement]) {
                let Value::Text(text) = cell else { continue };
                if NUMBERS.contains(kind) {
                    *cell = number(text);
                } else if *kind == Type::BOOL {
                    *text = (text == "t").to_string();
                }
            }
        }
        Ok(())
    }
}

impl Connection for Link {
    fn run(&mut self, statements: &[String]) -> Result<Vec<Rows>, ServerError> {
        let text = statements.join("; ");
        let messages = self.client.simple_query(&text).map_err(|error| run_error(&error, &text))?;
        let mut results = as_texts(messages);
        for (statement, rows) in statements.iter().zip(&mut results) {
            if rows.rows.iter().flatten().any(|cell| *cell != Value::Null) {
                self.add_types(statement, rows).map_err(|error| run_error(&error, statement))?;
            }
        }
        Ok(results)
    }

    fn reset(&mut self) -> Result<(), ServerError> {
        self.client.batch_execute(RESET).map_err(|error| run_error(&error, RESET))
    }
}

fn as_texts(messages: Vec<SimpleQueryMessage>) -> Vec<Rows> {
    let mut results = Vec::new();
    let mut rows = Rows::default();
    for message in messages {
        match message {
            SimpleQueryMessage::RowDescription(columns) => {
                rows.columns = columns.iter().map(|column| column.name().to_owned()).collect();
            }
            SimpleQueryMessage::Row(row) => {
                let cells = (0..row.len()).map(|place| row.get(place));
                let cells =
                    cells.map(|cell| cell.map_or(Value::Null, |text| Value::Text(text.into())));
                rows.rows.push(cells.collect());
            }
            SimpleQueryMessage::CommandComplete(changed) => {
                results.push(Rows { changed, ..std::mem::take(&mut rows) });
            }
            _ => {}
        }
    }
    results
}

/// The driver's own message says only what it was doing.
fn cause(error: &postgres::Error) -> String {
    error.source().map_or_else(|| error.to_string(), ToString::to_string)
}

fn login_error(error: &postgres::Error) -> ServerError {
    let Some(refusal) = error.as_db_error() else {
        let why = cause(error);
        let lacks_password = why.contains("password missing");
        return if lacks_password {
            ServerError::Login(why)
        } else {
            ServerError::Unreachable(why)
        };
    };
    let message = refusal.message();
    if ["no encryption", "SSL off", "SSL connection is required"]
        .iter()
        .any(|words| message.contains(words))
    {
        return ServerError::NeedsTls(message.to_owned());
    }
    ServerError::Login(message.to_owned())
}

/// By [SQLSTATE](https://www.postgresql.org/docs/current/errcodes-appendix.html).
fn run_error(error: &postgres::Error, text: &str) -> ServerError {
    let Some(refusal) = error.as_db_error() else { return ServerError::Unreachable(cause(error)) };
    let message = refusal.message().to_owned();
    match refusal.code().code() {
        "40001" | "40P01" | "55P03" | "P0001" | "P0002" => ServerError::Rejected(message),
        code if code.starts_with("23") => ServerError::Rejected(message),
        "42501" => ServerError::NoRight(message),
        _ if refusal.severity() == "FATAL" => ServerError::Unreachable(message),
        _ => ServerError::Statement { message, line: line_of(refusal, text) },
    }
}

fn line_of(refusal: &DbError, text: &str) -> u32 {
    let Some(&ErrorPosition::Original(position)) = refusal.position() else { return 0 };
    let before = text.chars().take(position.saturating_sub(1) as usize);
    before.map(|character| u32::from(character == '\n')).sum()
}
