//! PostgreSQL, through simple queries: the server gets the text as it is.

use crate::{
    Environment, UrlError,
    address::Address,
    cell::number,
    login::log_in,
    pooler,
    postgresql_config::{self, Settings},
};
use fencelab_sql::{
    Dialect, Rows, Value,
    server::{Connection, Connector, ServerError, Setting},
};
use postgres::{
    Client, Config, NoTls, SimpleQueryMessage,
    error::{DbError, ErrorPosition, SqlState},
    types::Type,
};
use std::{
    collections::HashMap,
    error::Error,
    sync::{Arc, OnceLock},
};

/// `DISCARD ALL` would also drop the driver's own prepared statements, so this lists the script's.
const RESET: &str = "RESET ALL; CLOSE ALL; DISCARD TEMP; DISCARD SEQUENCES; \
                     SELECT pg_advisory_unlock_all(); \
                     SELECT quote_ident(name) FROM pg_prepared_statements WHERE from_sql";

/// Statements differ in their values, so there's no end to them.
const KNOWN_STATEMENTS_MAX: usize = 10_000;

const NUMBERS: [Type; 6] =
    [Type::INT2, Type::INT4, Type::INT8, Type::NUMERIC, Type::FLOAT4, Type::FLOAT8];

/// A plain literal means the same, and also fits where a parameter of a kindred type is expected.
const UNCAST: [Type; 9] = [
    Type::INT2,
    Type::INT4,
    Type::INT8,
    Type::TEXT,
    Type::VARCHAR,
    Type::BPCHAR,
    Type::NAME,
    Type::VOID,
    Type::RECORD,
];

pub(crate) struct Server {
    settings: Settings,
    /// The first connection finds that out.
    is_pooled: OnceLock<bool>,
}

impl Server {
    pub(crate) fn new(address: &Address, variable: Environment) -> Result<Self, UrlError> {
        let settings = postgresql_config::settings(address, variable)?;
        Ok(Self { settings, is_pooled: OnceLock::new() })
    }

    fn with_config(&self, config: Config) -> Arc<dyn Connector> {
        let settings = Settings {
            config,
            address: self.address(),
            database: self.database(),
            password_doubt: None,
        };
        Arc::new(Self { settings, is_pooled: self.is_pooled.clone() })
    }
}

impl Connector for Server {
    fn dialect(&self) -> Dialect {
        Dialect::Postgresql
    }

    fn address(&self) -> String {
        self.settings.address.clone()
    }

    fn database(&self) -> Option<String> {
        self.settings.database.clone()
    }

    fn with_login(&self, user: &str, password: &str) -> Arc<dyn Connector> {
        let mut config = self.settings.config.clone();
        config.user(user).password(password);
        self.with_config(config)
    }

    fn with_settings(&self, settings: &[Setting]) -> Arc<dyn Connector> {
        let mut config = self.settings.config.clone();
        let mut options = config.get_options().unwrap_or_default().to_owned();
        for Setting { name, value } in settings {
            options += " -c ";
            for character in format!("{name}={value}").chars() {
                if character.is_whitespace() || character == '\\' {
                    options.push('\\');
                }
                options.push(character);
            }
        }
        config.options(&options);
        self.with_config(config)
    }

    fn connect(&self, database: Option<&str>) -> Result<Box<dyn Connection>, ServerError> {
        let mut config = self.settings.config.clone();
        if let Some(database) = database {
            // Nothing in our database has to survive a crash.
            let options = config.get_options().unwrap_or_default();
            let options = format!("{options} -c synchronous_commit=off");
            config.dbname(database).options(&options);
        }
        let doubt = self.settings.password_doubt.as_ref();
        let mut client =
            log_in(doubt, || config.connect(NoTls).map_err(|error| login_error(&error)))?;
        if *self.is_pooled.get_or_init(|| pooler::shares_sessions(&mut client, &config)) {
            return Err(ServerError::Pooler(None));
        }
        Ok(Box::new(Link { client, column_types: HashMap::new() }))
    }
}

struct Link {
    client: Client,
    /// By statement. The driver doesn't tell them with a simple query's rows.
    column_types: HashMap<String, Vec<Type>>,
}

impl Link {
    /// Gives the numbers and booleans among a statement's rows their kind, and each column its cast.
    fn add_types(&mut self, statement: &str, rows: &mut Rows) -> Result<(), postgres::Error> {
        if self.column_types.len() > KNOWN_STATEMENTS_MAX {
            self.column_types.clear();
        }
        if !self.column_types.contains_key(statement) {
            let prepared = self.client.prepare(statement)?;
            let types = prepared.columns().iter().map(|column| column.type_().clone());
            self.column_types.insert(statement.to_owned(), types.collect());
        }
        rows.casts = self.column_types[statement].iter().map(cast).collect();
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
            if !rows.columns.is_empty() {
                self.add_types(statement, rows).map_err(|error| run_error(&error, statement))?;
            }
        }
        Ok(results)
    }

    fn reset(&mut self) -> Result<(), ServerError> {
        let messages = self.client.simple_query(RESET).map_err(|error| run_error(&error, RESET))?;
        for cell in as_texts(messages).pop().unwrap_or_default().rows.concat() {
            if let Value::Text(name) = cell {
                self.run(&[format!("DEALLOCATE {name}")])?;
            }
        }
        Ok(())
    }
}

fn cast(kind: &Type) -> Option<String> {
    let [schema, name] = [kind.schema(), kind.name()].map(|part| part.replace('"', "\"\""));
    (!UNCAST.contains(kind)).then(|| format!("\"{schema}\".\"{name}\""))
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
    // This message ends in "no encryption" whether or not TLS would have helped.
    if message.contains("pg_hba.conf") {
        return ServerError::NoHbaEntry(message.to_owned());
    }
    if message.contains("SSL connection is required") {
        return ServerError::NeedsTls(message.to_owned());
    }
    if pooler::is_refusal(message) {
        return ServerError::Pooler(Some(message.to_owned()));
    }
    match *refusal.code() {
        SqlState::INVALID_CATALOG_NAME => ServerError::NoDatabase(message.to_owned()),
        SqlState::TOO_MANY_CONNECTIONS => ServerError::Full(message.to_owned()),
        _ => ServerError::Login(message.to_owned()),
    }
}

/// By [SQLSTATE](https://www.postgresql.org/docs/current/errcodes-appendix.html).
fn run_error(error: &postgres::Error, text: &str) -> ServerError {
    let Some(refusal) = error.as_db_error() else { return ServerError::Unreachable(cause(error)) };
    let message = refusal.message().to_owned();
    match refusal.code().code() {
        "40P01" => ServerError::Deadlock(message),
        // A `RAISE` may choose any code.
        _ if refusal.routine() == Some("exec_stmt_raise") => ServerError::Rejected(message),
        "40001" | "44000" | "55P03" | "P0001" | "P0002" | "P0004" => ServerError::Rejected(message),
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
