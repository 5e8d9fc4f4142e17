//! What SQL databases have in common: locks and fenced rows, through their command line clients.

use super::{Lock, Store, recipe, recipe_text};
use crate::{
    answer::Answer,
    session::{Ended, Session},
};
use fencelab::{
    ids::RowId,
    store::{Policy, WriteRequest},
    token::Token,
};
use std::{
    sync::{Mutex, PoisonError},
    time::Duration,
};

/// The words of one database and its client.
pub struct Dialect {
    /// Its name.
    pub title: &'static str,
    /// Its folder in `recipes/`.
    pub folder: &'static str,
    /// Opens a client. It prints only rows, with a blank or a tab between the cells.
    pub connect: fn(port: &str) -> Session,
    /// Sets a variable of the client.
    pub set: fn(name: &str, value: &str) -> String,
    /// Runs a file.
    pub run: fn(path: &str) -> String,
    /// Prints how many rows the last statement changed.
    pub row_count: &'static str,
    /// A query for the server's version.
    pub version: &'static str,
    /// Its isolation levels, and first the one that it has unless told otherwise.
    pub levels: &'static [&'static str],
    /// Begins a transaction at this level.
    pub begin: fn(level: &str) -> String,
    /// A query for the number of this connection.
    pub connection: &'static str,
    /// A query that prints 1 while the connection of this number waits for another transaction.
    pub is_waiting: fn(connection: &str) -> String,
}

/// An open client.
pub struct Client {
    /// How to talk to it.
    pub sql: &'static Dialect,
    port: String,
    session: Session,
}

impl Client {
    /// Connects to the server on this port.
    #[must_use]
    pub fn connect(sql: &'static Dialect, port: &str) -> Self {
        Self { sql, port: port.to_owned(), session: (sql.connect)(port) }
    }

    /// What to type to run a recipe with these variables.
    #[must_use]
    pub fn script(&self, name: &str, variables: &[(&str, String)]) -> String {
        self.set(variables) + &(self.sql.run)(&recipe(&self.path(name)))
    }

    /// The same, but without the `COMMIT` at the recipe's end.
    #[must_use]
    pub fn uncommitted(&self, name: &str, variables: &[(&str, String)]) -> String {
        self.set(variables) + &recipe_text(&self.path(name)).replace("COMMIT;", "")
    }

    fn set(&self, variables: &[(&str, String)]) -> String {
        variables.iter().map(|(name, value)| (self.sql.set)(name, value) + "\n").collect()
    }

    fn path(&self, name: &str) -> String {
        format!("{}/{name}.sql", self.sql.folder)
    }

    /// Runs a recipe with these variables.
    pub fn run(&mut self, name: &str, variables: &[(&str, String)]) -> String {
        self.ask(&self.script(name, variables))
    }

    /// Sends SQL or the client's own commands, and returns the rows or errors.
    pub fn ask(&mut self, request: &str) -> String {
        self.session.ask(request)
    }

    /// The same, but connects again if the connection was lost.
    fn ask_or_reconnect(&mut self, request: &str) -> Result<String, Ended> {
        self.session.send(request);
        let answer = self.session.answer_or_end();
        if answer.is_err() {
            self.session = (self.sql.connect)(&self.port);
        }
        answer
    }

    /// Sends a request. Returns `None` if that has to wait for another transaction; `other` is a
    /// connection that doesn't.
    pub fn start(&mut self, request: &str, other: &mut Self) -> Option<String> {
        let connection = self.ask(self.sql.connection);
        self.session.send(request);
        loop {
            let soon = Duration::from_millis(1);
            let answer = self.session.answer_within(soon);
            if answer.is_some() {
                return answer;
            }
            if other.sees_waiting(&connection) {
                return self.session.answer_within(soon);
            }
        }
    }

    fn sees_waiting(&mut self, connection: &str) -> bool {
        // InnoDB updates its list only when nobody has read it for 0.1 s, so tests take turns.
        static TURN: Mutex<()> = Mutex::new(());
        let _turn = TURN.lock().unwrap_or_else(PoisonError::into_inner);
        self.ask(&(self.sql.is_waiting)(connection)) == "1"
    }

    /// Waits for the answer to what was started.
    pub fn answer(&mut self) -> String {
        self.session.answer()
    }

    /// What begins a transaction, unless told otherwise.
    #[must_use]
    pub fn begin(&self) -> String {
        (self.sql.begin)(self.sql.levels[0])
    }

    fn version(&mut self) -> String {
        let version = self.ask(self.sql.version);
        format!("{} {}", self.sql.title, version.split([' ', '-']).next().unwrap_or_default())
    }
}

/// A value as SQL: a number, `NULL`, or a text.
#[must_use]
pub fn literal(value: &str) -> String {
    match value.parse::<i64>() {
        Err(_) if value != "NULL" => format!("'{value}'"),
        _ => value.to_owned(),
    }
}

impl Lock for Client {
    fn acquire(&mut self, name: &str, ms: u32) -> Option<Token> {
        let acquire = self.script("acquire", &[("name", name.to_owned()), ("ms", ms.to_string())]);
        let answer = self.ask_or_reconnect(&acquire).ok()?;
        (!answer.is_empty()).then(|| Token(answer.parse().expect(&answer)))
    }

    fn release(&mut self, name: &str, token: Token) -> bool {
        let variables = [("name", name.to_owned()), ("token", token.to_string())];
        let release = self.script("release", &variables);
        self.ask(&format!("{release}\n{}", self.sql.row_count)) == "1"
    }

    fn version(&mut self) -> String {
        self.version()
    }
}

impl Store for Client {
    fn create(&mut self, row: RowId) {
        let insert = format!("INSERT INTO account (id, balance) VALUES ({}, 0);", row.0);
        assert_eq!(self.ask(&insert), "");
    }

    fn write(&mut self, policy: Policy, offer: &WriteRequest) -> Answer {
        let recipe = match policy {
            Policy::Greater => "write",
            Policy::Operation => "write-numbered",
            Policy::Keyed => "write-once",
            Policy::Any if offer.adds => {
                let decrement = self.script("decrement", &[("id", offer.row.0.to_string())]);
                let count = self.ask(&format!("{decrement}\n{}", self.sql.row_count));
                return if count == "1" { "accepted" } else { "below-min" }.to_owned();
            }
            Policy::Any => {
                let (balance, id) = (offer.value.number(), offer.row.0);
                let plain = format!("UPDATE account SET balance = {balance} WHERE id = {id};");
                assert_eq!(self.ask(&plain), "");
                return "accepted".to_owned();
            }
            other => unreachable!("there is no recipe for `{other}`"),
        };
        let variables = [
            ("id", offer.row.0.to_string()),
            ("token", offer.token.map_or("NULL".to_owned(), |token| token.to_string())),
            ("balance", offer.value.number().to_string()),
            ("operation", offer.operation.unwrap_or(1).to_string()),
            ("key", offer.key.map(|key| format!("order-{}", key.0)).unwrap_or_default()),
        ];
        let (write, why) = (self.script(recipe, &variables), self.script("why", &[]));
        let request = match policy {
            // It's a transaction, or a single statement.
            Policy::Keyed => format!("{write}\n{why}"),
            _ => format!("{}\n{write}\n{}\n{why}\nCOMMIT;", self.begin(), self.sql.row_count),
        };
        let Ok(answer) = self.ask_or_reconnect(&request) else {
            return "unanswered".to_owned();
        };
        let word = match answer.lines().collect::<Vec<_>>()[..] {
            ["1", _] => "accepted",
            // `why` sees an equal token, and doesn't know that this recipe accepts some of those.
            ["0", "duplicate"] if policy == Policy::Operation => "old-operation",
            ["0", reason] | [reason] => reason,
            [written, _] => written.split([' ', '\t']).next().unwrap_or_default(),
            _ => &answer,
        };
        word.to_owned()
    }

    fn raise(&mut self, row: RowId, token: Token) -> Answer {
        let variables = [("id", row.0.to_string()), ("token", token.to_string())];
        let (raise, why) = (self.script("raise", &variables), self.script("why", &[]));
        let count = self.sql.row_count;
        let answer = self.ask(&format!("{}\n{raise}\n{count}\n{why}\nCOMMIT;", self.begin()));
        match answer.lines().collect::<Vec<_>>()[..] {
            // MariaDB's recipe has an answer of its own before the count.
            ["1", .., "duplicate"] => "accepted".to_owned(),
            [.., reason] if reason != "duplicate" => reason.to_owned(),
            _ => answer,
        }
    }

    fn read(&mut self, row: RowId) -> (i64, Token) {
        let row = self.ask(&format!("SELECT balance, fence FROM account WHERE id = {};", row.0));
        let (balance, fence) = row.split_once([' ', '\t']).expect("the row exists");
        (balance.parse().expect("it's small"), Token(fence.parse().expect("it's a number")))
    }

    fn version(&mut self) -> String {
        self.version()
    }
}
