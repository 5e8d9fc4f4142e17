//! `--on` harms nothing, and says what's wrong. Each test has a server to itself, since it counts
//! databases, changes settings and ends that server.

mod account;
mod libpq;
mod login;
mod samples;

use fencelab_sql::Value;
use fencelab_test_servers::{
    server::{Server, Setup},
    system::{mysql, postgresql},
};
use std::{
    io::Write,
    net::TcpListener,
    process::{Child, Command, Stdio},
    thread::sleep,
    time::Duration,
};

const PASSWORD: &str = "swordfish";

/// Its table has the name of the one in the user's own database.
const ACCOUNTS: &str = "CREATE TABLE account (id int PRIMARY KEY, balance int);
INSERT INTO account VALUES (7, 100);
-- worker A, B: id = 7, amount = 30
";
const HOLDS: &str = "UPDATE account SET balance = balance - :amount WHERE id = :id;";
const BREAKS: &str = "SELECT balance FROM account WHERE id = :id;
UPDATE account SET balance = :balance - :amount WHERE id = :id;";

/// What differs between the servers.
struct System {
    scheme: &'static str,
    administrator: &'static str,
    /// The user `li` has the rights that docs/sql-reference.md names, `guest` has none, and `tls` needs TLS.
    users: &'static [&'static str],
    require_tls: &'static [&'static str],
    refusal_without_tls: &'static str,
    scratch_accounts: &'static str,
    password_variable: &'static str,
    scratch_databases: &'static str,
    sleep: &'static str,
    sleepers: &'static str,
}

const POSTGRESQL_SETUP: Setup = Setup {
    prepare: "initdb --pgdata $data --username postgres --encoding UTF8 --no-locale --no-sync && \
              printf 'host all %s 127.0.0.1/32 %s\\n' postgres trust li,guest scram-sha-256 >$data/pg_hba.conf && \
              echo 'hostssl all tls 127.0.0.1/32 trust' >>$data/pg_hba.conf",
    ..postgresql::SETUP
};

const POSTGRESQL: System = System {
    scheme: "postgresql",
    administrator: "postgres",
    users: &[
        "CREATE USER li CREATEDB PASSWORD 'swordfish'",
        "CREATE USER guest PASSWORD 'swordfish'",
        "CREATE USER tls PASSWORD 'swordfish'",
    ],
    require_tls: &[],
    refusal_without_tls: "Add a `host` line for this user (not `hostssl`",
    scratch_accounts: "SELECT rolname FROM pg_roles WHERE rolname LIKE 'fencelab%'",
    password_variable: "PGPASSWORD",
    scratch_databases: "SELECT datname FROM pg_database WHERE datname LIKE 'fencelab%'",
    sleep: "SELECT pg_sleep(600);",
    sleepers: "SELECT pid FROM pg_stat_activity WHERE wait_event = 'PgSleep'",
};

const MYSQL_SETUP: Setup = Setup {
    serve: "\"$mysql/mysqld\" --no-defaults --datadir=$data --tmpdir=$data --socket=$data/socket \
            --bind-address=127.0.0.1 --port=$port --mysqlx=OFF --performance-schema=OFF \
            --innodb-flush-method=nosync --innodb-redo-log-capacity=16M --skip-log-bin",
    ..mysql::SETUP
};

const MYSQL: System = System {
    scheme: "mysql",
    administrator: "root",
    users: &[
        "CREATE USER li IDENTIFIED BY 'swordfish', guest IDENTIFIED BY 'swordfish'",
        "CREATE USER tls IDENTIFIED BY 'swordfish'",
        "GRANT ALL ON `fencelab\\_%`.* TO li",
        "GRANT PROCESS ON *.* TO li",
    ],
    require_tls: &["SET GLOBAL require_secure_transport = ON"],
    refusal_without_tls: "takes no connection without TLS",
    scratch_accounts: "SELECT user FROM mysql.user WHERE user LIKE 'fencelab%'",
    password_variable: "MYSQL_PWD",
    scratch_databases: "SHOW DATABASES LIKE 'fencelab%'",
    sleep: "SELECT SLEEP(600);",
    sleepers: "SELECT id FROM information_schema.processlist WHERE state = 'User sleep'",
};

#[test]
fn postgresql_comes_to_no_harm() {
    comes_to_no_harm(&POSTGRESQL_SETUP, &POSTGRESQL);
}

#[test]
fn mysql_comes_to_no_harm() {
    comes_to_no_harm(&MYSQL_SETUP, &MYSQL);
}

fn comes_to_no_harm(setup: &Setup, system: &'static System) {
    let server = Server::start(setup);
    let shop = Shop { system, port: server.port() };
    shop.ask(None, &["CREATE DATABASE shop"]);
    shop.ask(None, system.users);
    let table = ["CREATE TABLE account (id int, balance int)", "INSERT INTO account VALUES (7, 1)"];
    shop.ask(Some("shop"), &table);

    two_runs_do_not_meet(&shop);
    cleans_up_after_a_mistake_and_ctrl_c(&shop, &shop.url_of_li());
    stops_a_statement_that_never_ends(&shop);
    takes_a_password_and_never_prints_it(&shop);
    names_a_wrong_port(&shop);
    if system.scheme == "mysql" {
        tells_a_table_from_the_database_of_its_name(&shop);
    } else {
        samples::stored_scripts_keep_their_statuses(&shop.url_of_li());
        samples::documented_scripts_keep_their_statuses(&shop.url_of_li());
        samples::json_has_the_documented_fields(&shop.url_of_li());
    }
    let rows = shop.ask(Some("shop"), &["SELECT id, balance FROM account"]);
    assert_eq!(rows, [[Value::Integer(7), Value::Integer(1)]]);

    // On PostgreSQL, this server doesn't let the temporary account log in.
    let run = shop.start_endless_run(&unconfined(&shop.url(system.administrator)));
    let database = shop.scratch_databases().concat();
    shop.ask(None, system.require_tls);
    let (status, told) = end(shop.start(&shop.url(&format!("tls:{PASSWORD}")), HOLDS, None));
    assert!(status == 2 && told.contains(system.refusal_without_tls), "{told}");

    drop(server);
    let (status, told) = end(run);
    assert!(status == 3 && told.contains("the connection to the server was lost"), "{told}");
    assert!(told.contains(&format!("DROP DATABASE {database}; DROP USER ")), "{told}");
}

fn two_runs_do_not_meet(shop: &Shop) {
    let runs = [HOLDS, BREAKS].map(|script| shop.start(&shop.url_of_li(), script, None));
    let [(held, holds), (broke, breaks)] = runs.map(end);
    assert!(held == 0 && holds.contains("with up to 2 pauses"), "{holds}");
    assert!(broke == 1 && breaks.contains("It can go wrong"), "{breaks}");
    shop.assert_nothing_is_left();
}

/// The administrator has every right to the user's own database.
fn tells_a_table_from_the_database_of_its_name(shop: &Shop) {
    let product = ["CREATE TABLE product (id int, price int)", "INSERT INTO product VALUES (7, 1)"];
    shop.ask(Some("shop"), &product);
    let url = shop.url(shop.system.administrator);
    let file =
        concat!(env!("CARGO_MANIFEST_DIR"), "/../tests/cases/released/reaches-own-database.sql");
    let mut command = Command::new(env!("CARGO_BIN_EXE_fencelab"));
    command.args(["explore", file, "--lang", "en", "--on", &url]).env_clear();
    let run = command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn();
    let (status, told) = end(run.expect("the command was built"));
    assert!(status == 2 && told.contains("`shop.product` would reach beyond"), "{told}");
    assert_eq!(shop.ask(Some("shop"), &["SELECT price FROM product"]), [[Value::Integer(1)]]);

    let aliased = "UPDATE LOW_PRIORITY IGNORE account shop SET shop.balance = shop.balance - :amount WHERE shop.id = :id;";
    let (status, told) = end(shop.start(&url, aliased, None));
    assert_eq!(status, 0, "{told}");
}

fn stops_a_statement_that_never_ends(shop: &Shop) {
    let (status, told) = end(shop.start_endless_run(&shop.url_of_li()));
    assert!(status == 3 && told.contains("hasn't ended after 5 s"), "{told}");
    shop.assert_nothing_is_left();
}

fn cleans_up_after_a_mistake_and_ctrl_c(shop: &Shop, url: &str) {
    let (status, told) = end(shop.start(url, "DELETE FORM account;", None));
    assert!(status == 2 && told.contains("syntax") && told.contains(":4"), "{told}");
    shop.assert_nothing_is_left();

    let run = shop.start_endless_run(url);
    let signal = Command::new("sh").args(["-c", "kill -INT $0", &run.id().to_string()]).status();
    assert!(signal.expect("there is a shell").success());
    let (status, told) = end(run);
    assert!(status == 3 && told.contains("interrupted"), "{told}");
    shop.assert_nothing_is_left();
}

fn takes_a_password_and_never_prints_it(shop: &Shop) {
    let (status, told) = end(shop.start(&shop.url("li"), HOLDS, Some(PASSWORD)));
    assert_eq!(status, 0, "{told}");
    let variable = shop.system.password_variable;
    for login in ["li".to_owned(), format!("li:wrong{PASSWORD}")] {
        let (status, told) = end(shop.start(&shop.url(&login), HOLDS, None));
        assert!(
            status == 2 && told.contains("refuses the login") && told.contains(variable),
            "{told}"
        );
    }
    let (status, told) = end(shop.start(&shop.url("guest"), HOLDS, Some(PASSWORD)));
    assert!(status == 2 && told.contains("a right is missing"), "{told}");
    shop.assert_nothing_is_left();
}

fn names_a_wrong_port(shop: &Shop) {
    let listener = TcpListener::bind("127.0.0.1:0").expect("some port is free");
    let address = listener.local_addr().expect("it's bound");
    let url = format!("{}://li:{PASSWORD}@{address}", shop.system.scheme);
    let run = shop.start(&url, HOLDS, None);
    drop(listener.accept());
    let (status, told) = end(run);
    assert!(status == 2 && told.contains(&format!("can't reach {address}")), "{told}");
}

/// A server with a database of the user's own.
struct Shop {
    system: &'static System,
    port: String,
}

impl Shop {
    fn url(&self, login: &str) -> String {
        format!("{}://{login}@127.0.0.1:{}/shop", self.system.scheme, self.port)
    }

    fn url_of_li(&self) -> String {
        self.url(&format!("li:{PASSWORD}"))
    }

    /// The rows of the last statement, as the administrator.
    fn ask(&self, database: Option<&str>, statements: &[&str]) -> Vec<Vec<Value>> {
        let url = self.url(self.system.administrator).replace("/shop", "");
        let connector = fencelab_sql_drivers::connector(&url, &|_| None).expect("it's an address");
        let mut connection = connector.connect(database).expect("the server runs");
        let mut rows = Vec::new();
        for statement in statements {
            let mut results = connection.run(&[(*statement).to_owned()]).expect(statement);
            rows = results.remove(0).rows;
        }
        rows
    }

    fn scratch_databases(&self) -> Vec<String> {
        let names = self.ask(None, &[self.system.scratch_databases]).concat();
        names.iter().map(|name| name.to_string().replace('\'', "")).collect()
    }

    fn assert_nothing_is_left(&self) {
        assert_eq!(self.scratch_databases(), [""; 0]);
        assert_eq!(self.ask(None, &[self.system.scratch_accounts]).concat(), []);
        assert!(self.ask(None, &[self.system.sleepers]).is_empty());
    }

    fn start(&self, url: &str, script: &str, password: Option<&str>) -> Child {
        let variable = password.map(|password| (self.system.password_variable, password));
        start(url, &format!("{ACCOUNTS}{script}"), variable.as_slice())
    }

    /// Returns once its first statement runs.
    fn start_endless_run(&self, url: &str) -> Child {
        let script = format!("{}\n{HOLDS}", self.system.sleep);
        let mut run = self.start(url, &script, None);
        while self.ask(None, &[self.system.sleepers]).is_empty() {
            assert_eq!(run.try_wait().expect("it has started"), None);
            sleep(Duration::from_millis(20));
        }
        run
    }
}

/// `url` may have flags after it.
fn start(url: &str, text: &str, variables: &[(&str, &str)]) -> Child {
    let mut command = Command::new(env!("CARGO_BIN_EXE_fencelab"));
    command.args(["explore", "-", "--lang", "en", "--on"]).args(url.split(' ')).env_clear();
    command.envs(variables.iter().copied());
    command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut run = command.spawn().expect("the command was built");
    let mut input = run.stdin.take().expect("it's piped");
    write!(input, "{text}").expect("it reads its input");
    run
}

fn unconfined(url: &str) -> String {
    format!("{url} --unconfined")
}

/// The exit status, and all that it has printed.
fn end(run: Child) -> (i32, String) {
    let output = run.wait_with_output().expect("it ends");
    let told = String::from_utf8([output.stdout, output.stderr].concat()).expect("it's UTF-8");
    assert!(!told.contains(PASSWORD), "{told}");
    (output.status.code().expect("no signal has ended it"), told)
}
