//! An account, its lock, and three processes that the test moves one statement at a time.
//!
//! A process (`worker.py`, `Worker.java`) reads a job, and prints each point that it reaches: `acquire`,
//! a statement that it's about to send, `tried` with a status, `release`, and `end` with the outcome.
//! At each point it waits for a line. The line `fail` makes the lock throw. Java has no Redis client
//! here, so the test runs `acquire.lua` and `release.lua` for it, and answers with the token.

use super::{HERE, variants};
use crate::{REDIS, fresh_row};
use fencelab::{ids::RowId, token::Token};
use fencelab_test_servers::{
    proxy::{Delayed, Fault, Proxy},
    server::{Server, data},
    system::{
        Lock, Store, recipe, redis,
        sql::{self, Dialect},
    },
    worker::Worker,
};
use std::{
    thread::sleep,
    time::{Duration, UNIX_EPOCH},
};

const NAMES: [&str; 3] = ["A", "B", "C"];
pub const DRIVERS: &str = "/usr/share/java/mariadb-java-client.jar:/usr/share/java/postgresql.jar";

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Language {
    Python,
    Java,
}

#[derive(Clone, Debug)]
pub enum Request {
    Set(i64),
    Debit { key: String, amount: i64 },
}

pub fn debit(key: &str, amount: i64) -> Request {
    Request::Debit { key: key.to_owned(), amount }
}

pub struct Process {
    worker: Worker,
    command: Vec<String>,
    proxy: Proxy,
    is_stopped: bool,
    /// The point that it waits at.
    pub at: String,
    pub token: Token,
    pub has_row_lock: bool,
}

impl Process {
    /// The first word of its next statement, if that statement commits something.
    pub fn next_write(&self) -> Option<&'static str> {
        let words: &[_] = if self.has_row_lock { &["COMMIT"] } else { &["UPDATE", "EVAL"] };
        words.iter().copied().find(|word| self.at.starts_with(word))
    }

    pub fn is_at_a_statement(&self) -> bool {
        self.at.starts_with(char::is_uppercase)
    }
}

pub struct Bank {
    language: Language,
    redis: redis::Client,
    /// `None` if the account is in Redis.
    pub sql: Option<sql::Client>,
    /// The store's folder in `recipes/`.
    pub system: &'static str,
    pub processes: [Process; 3],
    pub account: RowId,
    /// The process whose lease is running.
    pub holder: Option<usize>,
    /// Which copy of the procedures the next job runs.
    pub variant: &'static str,
    /// Counts accounts. Each one has its own keys, and other settings for Java's connections.
    round: u32,
}

/// Returns a client of a new database with the procedures' tables, and its name or folder.
pub fn create_database(name: &str, port: &str, sql: &'static Dialect) -> (sql::Client, String) {
    let mut client = sql::Client::connect(sql, port);
    let mut name = name.to_lowercase();
    match sql.folder {
        "sqlite" => name = data(port).display().to_string(),
        "postgresql" => assert_eq!(client.ask(&format!("CREATE DATABASE {name};\n\\c {name}")), ""),
        _ => assert_eq!(client.ask(&format!("CREATE DATABASE {name}; USE {name};")), ""),
    }
    assert_eq!(client.run("account", &[]), "");
    assert_eq!(client.run("request", &[]), "");
    assert_eq!(client.ask("DELETE FROM account;"), "");
    (client, name)
}

fn program(language: Language) -> Vec<String> {
    match language {
        Language::Python => {
            variants::write_python();
            ["/usr/bin/python3", "-B", &format!("{HERE}/worker.py")].map(String::from).into()
        }
        Language::Java => {
            variants::compile_java();
            let path = format!("--class-path={}:{DRIVERS}", variants::FOLDER);
            let java = ["java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData"];
            java.into_iter().chain([&path, "Worker"]).map(String::from).collect()
        }
    }
}

impl Bank {
    pub fn start(language: Language, server: &Server, sql: Option<&'static Dialect>) -> Self {
        let system = sql.map_or("redis", |sql| sql.folder);
        let name = format!("procedures_{language:?}");
        let (sql, database) = sql.map(|sql| create_database(&name, &server.port(), sql)).unzip();
        let database = database.unwrap_or_default();
        let processes = NAMES.map(|name| {
            let proxy = Proxy::start(server);
            let mut command = program(language);
            let arguments =
                [&recipe(""), variants::FOLDER, proxy.port(), &database, system, &REDIS.port()];
            command.extend(arguments.map(String::from));
            let worker = Worker::spawn(name, &command);
            Process {
                worker,
                command,
                proxy,
                is_stopped: false,
                at: String::new(),
                token: Token(0),
                has_row_lock: false,
            }
        });
        let redis = redis::Client::connect(&REDIS.port());
        Self {
            language,
            redis,
            sql,
            system,
            processes,
            account: fresh_row(),
            holder: None,
            variant: "shown",
            round: 0,
        }
    }

    /// SQLite has no network that could lose or delay anything.
    pub fn has_network(&self) -> bool {
        self.system != "sqlite"
    }

    /// Begins again, with a new account and new keys. The first two tokens are 9 and 10.
    pub fn reset(&mut self, balance: i64) {
        self.round += 1;
        self.open_account(balance);
    }

    pub fn open_account(&mut self, balance: i64) {
        self.account = fresh_row();
        self.holder = None;
        self.move_counter(8);
        let id = self.account.0;
        match &mut self.sql {
            Some(sql) => sql.ask(&format!("INSERT INTO account VALUES ({id}, {balance}, 0);")),
            None => self.redis.0.ask(&format!("HSET account:{id} balance {balance}")),
        };
    }

    pub fn balance(&mut self) -> i64 {
        match &mut self.sql {
            Some(sql) => sql.read(self.account).0,
            None => self.redis.read(self.account).0,
        }
    }

    /// Changes the balance, and leaves the fence as it is.
    pub fn set_balance(&mut self, balance: i64) {
        let id = self.account.0;
        match &mut self.sql {
            Some(sql) => {
                sql.ask(&format!("UPDATE account SET balance = {balance} WHERE id = {id};"))
            }
            None => self.redis.0.ask(&format!("HSET account:{id} balance {balance}")),
        };
    }

    fn lock_name(&self) -> String {
        format!("{{account:{}}}", self.account.0)
    }

    /// With -1, the next grant repeats a token.
    pub fn move_counter(&mut self, by: i64) {
        self.redis.0.ask(&format!("INCRBY token:{} {by}", self.lock_name()));
    }

    /// Restores the lock and the account from before their first use, and then follows the chooser's last step.
    pub fn restore(&mut self) {
        let name = self.lock_name();
        let id = self.account.0;
        self.holder = None;
        self.redis.0.ask(&format!("DEL lock:{name} token:{name}"));
        let sql = self.sql.as_mut().expect("it's an SQL store");
        sql.ask(&format!("UPDATE account SET balance = 100, fence = 0 WHERE id = {id};"));

        let seconds = UNIX_EPOCH.elapsed().expect("the clock is right").as_secs();
        self.redis.0.ask(&format!("SET token:{name} {seconds}000000"));
        let token = self.redis.acquire(&name, 600_000).expect("the lock is free");
        sql.ask(&format!(
            "UPDATE account SET fence = {token} WHERE id = {id} AND fence < {token};"
        ));
        self.redis.release(&name, token);
    }

    pub fn begin(&mut self, who: usize, request: &Request) {
        let Self { variant, round, account: RowId(id), .. } = *self;
        let job = match request {
            Request::Set(value) => format!("set_value\t{id}\t\t{value}"),
            Request::Debit { key, amount } => {
                format!("read_then_write\t{id}\t{round}-{key}\t{amount}")
            }
        };
        println!("{}: {variant} {request:?}", NAMES[who]);
        self.tell(who, &format!("{variant}\t{job}\t{round}"));
        self.listen(who);
    }

    /// Lets a process go on, also if it's stopped.
    pub fn tell(&mut self, who: usize, line: &str) {
        let process = &mut self.processes[who];
        if process.is_stopped {
            process.worker.go_on();
            process.is_stopped = false;
        }
        process.worker.tell(line);
    }

    /// Waits until a process has reached its next point.
    pub fn listen(&mut self, who: usize) {
        let process = &mut self.processes[who];
        process.has_row_lock |=
            process.at.ends_with("FOR UPDATE") || process.at == "BEGIN IMMEDIATE";
        process.at = process.worker.answer();
        process.has_row_lock &= process.is_at_a_statement();
        println!("{} is at: {}", NAMES[who], process.at);
    }

    /// Moves a process to its next point. If it wants the lock, the holder is stopped past its lease.
    pub fn step(&mut self, who: usize) {
        if self.processes[who].at == "acquire" {
            return self.acquire(who);
        }
        if self.processes[who].at == "release" {
            self.holder.take_if(|holder| *holder == who);
            if self.language == Language::Java {
                self.redis.release(&self.lock_name(), self.processes[who].token);
            }
        }
        self.tell(who, "go");
        self.listen(who);
    }

    fn acquire(&mut self, who: usize) {
        let name = self.lock_name();
        if let Some(holder) = self.holder.replace(who) {
            self.processes[holder].worker.stop();
            self.processes[holder].is_stopped = true;
            self.expire_lease();
        }

        if self.language == Language::Java {
            let token = self.redis.acquire(&name, 600_000).expect("the lock is free");
            self.tell(who, &token.to_string());
        } else {
            self.tell(who, "go");
        }
        self.listen(who);
        let token = self.redis.0.ask(&format!("GET lock:{name}"));
        self.processes[who].token = Token(token.parse().expect("the lock is taken"));
    }

    /// Leases are long, and are cut short here, so that a slow machine runs the same schedule.
    fn expire_lease(&mut self) {
        let name = self.lock_name();
        self.redis.0.ask(&format!("PEXPIRE lock:{name} 1"));
        while self.redis.0.ask(&format!("EXISTS lock:{name}")) != "0" {
            sleep(Duration::from_millis(2));
        }
    }

    /// Moves a process to the next point that begins with one of these texts.
    pub fn run_to(&mut self, who: usize, points: &[&str]) {
        while !points.iter().any(|point| self.processes[who].at.starts_with(point)) {
            assert!(!self.processes[who].at.starts_with("end"), "it never got to {points:?}");
            self.step(who);
        }
    }

    /// Returns the outcome of a process's job.
    pub fn finish(&mut self, who: usize) -> String {
        self.run_to(who, &["end"]);
        self.processes[who].at.replacen("end ", "", 1)
    }

    pub fn run(&mut self, who: usize, request: &Request) -> String {
        self.begin(who, request);
        self.finish(who)
    }

    /// The process sends its next write, which stays in the network, and loses its connection.
    /// `None` if it has waited for so long that the server had hung up already.
    pub fn cut_off(&mut self, who: usize) -> Option<Delayed> {
        let process = &self.processes[who];
        process.proxy.fail(Fault::Delay, process.next_write().expect("it's about to write"));
        self.step(who);
        assert_eq!(self.processes[who].at, "tried unknown");
        self.processes[who].proxy.delayed()
    }

    /// Kills a process, and starts another in its place.
    pub fn kill(&mut self, who: usize) {
        let process = &mut self.processes[who];
        process.worker = Worker::spawn(NAMES[who], &process.command);
        process.at.clear();
        process.is_stopped = false;
        process.has_row_lock = false;
        if self.holder.take_if(|holder| *holder == who).is_some() {
            self.expire_lease();
        }
    }
}
