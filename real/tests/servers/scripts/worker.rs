//! A worker that runs a script on its own connection, one statement at a time.

use super::cases::Prepared;
use fencelab_real::{mysql_install, session::Session, system::postgresql};
use fencelab_sql::{Role, Statement, Value, Values};
use std::{process::Command, time::Duration};

/// For a statement that nothing blocks.
const LONG: Duration = Duration::from_secs(60);

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Flavor {
    Postgresql,
    Mysql,
}

/// A client whose tables are apart from those of other tests.
pub struct Connection {
    flavor: Flavor,
    session: Session,
}

/// What came of a statement.
#[derive(Default)]
pub struct Outcome {
    /// The rows that it has found or matched. None, if it has violated a constraint.
    count: u64,
    has_failed: bool,
    pub rows: Vec<Vec<String>>,
}

impl Connection {
    pub fn open(flavor: Flavor, port: &str) -> Self {
        let (session, start) = match flavor {
            Flavor::Postgresql => (
                (postgresql::SQL.connect)(port),
                "\\pset null NULL\nSET client_min_messages = error; SET search_path = scripts;",
            ),
            Flavor::Mysql => {
                let mut client = Command::new(mysql_install::folder().join("bin/mysql"));
                client.args(["--no-defaults", "--host=127.0.0.1", "--port", port, "--user=app"]);
                // Only with -vv does it tell how many rows an UPDATE has matched.
                client.args(["--force", "--unbuffered", "--skip-column-names", "-vv"]);
                (
                    Session::start(client, "SELECT '--end--';"),
                    "CREATE DATABASE IF NOT EXISTS scripts; USE scripts;",
                )
            }
        };
        let mut connection = Self { flavor, session };
        connection.session.ask(start);
        connection
    }

    /// Drops all tables.
    pub fn clear(&mut self) {
        self.ask(match self.flavor {
            Flavor::Postgresql => "DROP SCHEMA IF EXISTS scripts CASCADE; CREATE SCHEMA scripts",
            Flavor::Mysql => "DROP DATABASE scripts; CREATE DATABASE scripts; USE scripts",
        });
    }

    pub fn ask(&mut self, statement: &str) -> Outcome {
        self.send(statement);
        self.outcome(LONG).expect(statement)
    }

    fn send(&mut self, statement: &str) {
        let count = if self.flavor == Flavor::Postgresql { postgresql::SQL.row_count } else { "" };
        self.session.send(&format!("{statement};\n{count}"));
    }

    fn outcome(&mut self, patience: Duration) -> Option<Outcome> {
        let answer = self.session.answer_within(patience)?;
        if answer.contains("ERROR") {
            let lower = answer.to_lowercase();
            assert!(lower.contains("duplicate") || lower.contains("check constraint"), "{answer}");
            return Some(Outcome { has_failed: true, ..Outcome::default() });
        }
        let (count, rows) = match self.flavor {
            Flavor::Postgresql => {
                answer.rsplit_once('\n').map_or((&*answer, ""), |(rows, count)| (count, rows))
            }
            Flavor::Mysql => count_and_rows_of_mysql(&answer),
        };
        let rows =
            rows.lines().map(|row| row.split([' ', '\t']).map(str::to_owned).collect()).collect();
        Some(Outcome { count: count.parse().expect(&answer), has_failed: false, rows })
    }
}

/// The client repeats each statement between two rules, and ends its rows with a summary.
fn count_and_rows_of_mysql(answer: &str) -> (&str, &str) {
    let printed = answer.split("--------------").nth(2).expect(answer).trim();
    let (rows, summary) = printed.rsplit_once('\n').unwrap_or(("", printed));
    let first_word = |text| str::split(text, ' ').next().unwrap_or_default();
    match printed.split_once("Rows matched: ").or(printed.split_once("Query OK, ")) {
        Some((_, count)) => (first_word(count), ""),
        None if summary.starts_with("Empty set") => ("0", ""),
        None => (first_word(summary), rows),
    }
}

pub struct Worker {
    connection: Connection,
    statements: Vec<(Statement, Vec<String>)>,
    values: Values,
    /// Its next statement, while it's running.
    next: Option<usize>,
    /// The first statement of its latest transaction, or its latest statement outside of one.
    step_start: usize,
    in_transaction: bool,
    is_waiting: bool,
    pub has_succeeded: bool,
}

impl Worker {
    pub fn new(connection: Connection) -> Self {
        Self {
            connection,
            statements: Vec::new(),
            values: Values::new(),
            next: None,
            step_start: 0,
            in_transaction: false,
            is_waiting: false,
            has_succeeded: false,
        }
    }

    /// Starts the script.
    pub fn grant(&mut self, script: &Prepared, request: &fencelab_sql::Worker, token: Option<i64>) {
        self.statements.clone_from(&script.statements);
        self.values.clone_from(&request.values);
        self.values.extend(token.map(|token| ("token".to_owned(), Value::Integer(token))));
        self.next = Some(0);
        self.has_succeeded = false;
    }

    pub fn is_running(&self) -> bool {
        self.next.is_some()
    }

    /// Runs to the end, or stops before the statement with this place among those that read or
    /// write rows.
    pub fn run_until(&mut self, stops_before: Option<usize>) {
        while let Some(next) = self.next {
            let done = self.statements[..next].iter().filter(|(own, _)| own.role == Role::Rows);
            if self.statements[next].0.role == Role::Rows && Some(done.count()) == stops_before {
                return self.crash();
            }
            self.step(LONG).expect("nobody else runs");
        }
    }

    /// Runs its next statement, or goes on waiting for it. Returns its row count, once there is one.
    pub fn step(&mut self, patience: Duration) -> Option<u64> {
        let place = self.next.expect("it's running");
        let (statement, columns) = &self.statements[place];
        if !self.is_waiting {
            self.connection.send(&statement.with_values(&self.values));
        }
        let outcome = self.connection.outcome(patience);
        self.is_waiting = outcome.is_none();
        let Outcome { count, has_failed, rows } = outcome?;
        if !self.in_transaction {
            self.step_start = place;
        }
        for (name, cell) in columns.iter().zip(rows.into_iter().next().unwrap_or_default()) {
            let other = if cell == "NULL" { Value::Null } else { Value::Text(cell.clone()) };
            self.values.insert(name.clone(), cell.parse().map_or(other, Value::Integer));
        }
        if statement.role != Role::Rows {
            self.in_transaction = statement.role == Role::Begin;
        } else if has_failed || count == 0 && !statement.allows_zero_rows {
            self.crash();
            return Some(0);
        }
        self.has_succeeded = place + 1 == self.statements.len();
        self.next = (!self.has_succeeded).then_some(place + 1);
        Some(count)
    }

    /// Runs up to the statement on this line, and a `COMMIT` that follows it. Returns that statement's row count.
    pub fn run_line(&mut self, line: u32) -> u64 {
        let next = |worker: &Self| worker.next.map(|place| worker.statements[place].0.clone());
        if next(self).is_some_and(|statement| statement.role == Role::Begin) {
            self.step(LONG);
        }
        assert_eq!(next(self).map(|statement| statement.line()), Some(line));
        let count = self.step(LONG).expect("nothing blocks it");
        if next(self).is_some_and(|statement| statement.role == Role::Commit) {
            self.step(LONG);
        }
        count
    }

    /// It ends without having succeeded.
    pub fn crash(&mut self) {
        if self.in_transaction {
            self.connection.ask("ROLLBACK");
        }
        self.in_transaction = false;
        self.has_succeeded = false;
        self.next = None;
    }

    /// It will send its latest step again.
    pub fn lose_answer(&mut self) {
        self.crash();
        self.next = Some(self.step_start);
    }
}
