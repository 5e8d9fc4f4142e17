//! Times `--on` on servers of its own, beside the bare round trips of the same orders.

use fencelab::explore::Answer;
use fencelab_sql::{
    Dialect, Exercise, Report, Settings,
    server::{self, Connector, ServerSettings},
};
use fencelab_test_servers::{
    server::{Server, Setup},
    system::{mariadb, mysql, postgresql},
};
use std::{fs, sync::Arc, time::Instant};

const CASES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../cases");

/// It holds, so every order is tried. Each statement writes, so a pause can come before its commit.
const THREE_WORKERS: &str = "
CREATE TABLE account (id int PRIMARY KEY, balance int, visits int, fence bigint NOT NULL);
INSERT INTO account VALUES (7, 100, 0, 0), (8, 500, 0, 0);
-- worker A: amount = 10
-- worker B: amount = 20
-- worker C: amount = 30
UPDATE account SET visits = visits + 1 WHERE id = 7;
UPDATE account SET balance = balance - :amount WHERE id = 7;
UPDATE account SET visits = visits + 1 WHERE id = 8;
UPDATE account SET balance = balance + :amount WHERE id = 8;
";

const BARE_ORDERS: u32 = 500;

fn main() {
    measure(&postgresql::SETUP, "postgresql://postgres");
    measure(&mysql::SETUP, "mysql://root");
    measure(&mariadb::SETUP, "mysql://root");
    let status = fs::read_to_string("/proc/self/status").unwrap_or_default();
    let peak = status.lines().find_map(|line| line.strip_prefix("VmHWM:"));
    println!("most memory: {}", peak.map_or("unknown", str::trim));
}

fn measure(setup: &Setup, login: &str) {
    let server = Server::start(setup);
    let url = format!("{login}@127.0.0.1:{}", server.port());
    let connector = fencelab_sql_drivers::connector(&url, &|_| None).expect("it's an address");
    println!("{}", setup.name);
    for (folder, answer) in [
        ("servers", None),
        ("leases", None),
        ("leases", Some(Answer::Broken)),
        ("timeouts", None),
        ("claims", None),
        ("passes", None),
    ] {
        let mut times = time_cases(&connector, folder, setup.name);
        times.retain(|(_, own)| answer.is_none_or(|answer| *own == answer));
        if let Some(seconds) = times.into_iter().map(|(seconds, _)| seconds).reduce(f64::max) {
            let which = if answer.is_some() { "broken case" } else { "case" };
            println!("  the slowest {which} in {folder}/: {seconds:.2} s");
        }
    }
    let (report, seconds) = check(&connector, THREE_WORKERS);
    let rate = f64::from(report.states) / seconds;
    let bare_rate = bare_orders_per_second(&*connector);
    println!("  three workers, four statements: {} orders in {seconds:.1} s", report.states);
    println!("  orders a second: {rate:.0}, bare {bare_rate:.0} ({:.2} times)", bare_rate / rate);
}

/// Its report, and how many seconds it took.
fn check(connector: &Arc<dyn Connector>, text: &str) -> (Report, f64) {
    let start = Instant::now();
    let exercise = Exercise::read_in(Some(connector.dialect()), text);
    let settings = ServerSettings::new(Settings::default());
    let report = server::check(connector, &exercise, &settings, &mut |_| {}).report.expect(text);
    assert_eq!(report.limit, None);
    (report, start.elapsed().as_secs_f64())
}

/// The seconds and the answer of each case that this server can run.
fn time_cases(connector: &Arc<dyn Connector>, folder: &str, server: &str) -> Vec<(f64, Answer)> {
    let mut times = Vec::new();
    for file in fs::read_dir(format!("{CASES}/{folder}")).expect("it's a folder") {
        let file = file.expect("it's listed");
        let name = file.file_name().display().to_string();
        // One is a mistake, and the other has MySQL's syntax without saying so.
        if name.starts_with("unmarked-grant.") || name.starts_with("no-lock-written.") {
            continue;
        }
        let names_no_server = name.ends_with(".sql") && name.matches('.').count() <= 2;
        if name.contains(&format!(".{server}.")) || names_no_server && server == "postgresql" {
            let (report, seconds) =
                check(connector, &fs::read_to_string(file.path()).expect("it's text"));
            times.push((seconds, report.answer));
        }
    }
    times
}

/// On one connection, where nobody waits and nothing is judged.
fn bare_orders_per_second(connector: &dyn Connector) -> f64 {
    let exercise = Exercise::read(THREE_WORKERS);
    let [table, rows] = [0, 1].map(|place| exercise.setup[place].with_values(&Default::default()));
    let mut messages = vec![vec!["DELETE FROM account".to_owned(), rows]];
    if connector.dialect() == Dialect::Mysql {
        messages[0].insert(0, "BEGIN".to_owned());
        messages[0].push("COMMIT".to_owned());
    }
    for worker in &exercise.workers {
        for statement in &exercise.script.statements {
            messages.push(vec!["BEGIN".to_owned(), statement.with_values(&worker.values)]);
            messages.push(vec!["COMMIT".to_owned()]);
        }
    }
    messages.push(vec!["SELECT * FROM account".to_owned()]);

    let mut administrator = connector.connect(None).expect("the server runs");
    administrator.run(&["CREATE DATABASE bare".to_owned()]).expect("it may");
    let mut connection = connector.connect(Some("bare")).expect("it's there");
    connection.run(&[table]).expect("it's a table");
    let start = Instant::now();
    for _ in 0..BARE_ORDERS {
        for message in &messages {
            connection.run(message).expect("it runs");
        }
    }
    f64::from(BARE_ORDERS) / start.elapsed().as_secs_f64()
}
