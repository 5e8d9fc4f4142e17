//! Runs the calling code that the chooser begins with.

use super::{
    HERE,
    bank::{DRIVERS, create_database},
    variants::FOLDER,
};
use crate::POSTGRESQL;
use fencelab::ids::RowId;
use fencelab_test_servers::{
    server::Server,
    system::{Store, postgresql, recipe, recipe_text, redis, sql},
};
use std::process::Command;

const SPRING: [&str; 7] = [
    "spring3-aop",
    "spring3-beans",
    "spring3-context",
    "spring3-core",
    "spring3-jdbc",
    "spring3-transaction",
    "commons-logging",
];

/// Returns what a program prints. It has to succeed.
fn output(command: &mut Command) -> String {
    let output = command.output().expect("it's installed");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8_lossy(&output.stdout).trim().to_owned()
}

/// A new database, in which account 7 has 100.
fn database(name: &str) -> sql::Client {
    let (mut client, _) = create_database(name, &POSTGRESQL.port(), &postgresql::SQL);
    assert_eq!(client.ask("INSERT INTO account VALUES (7, 100, 0);"), "");
    client
}

/// Runs a file with only the lock's port changed. `store` is the folder of its procedures.
fn python(file: &str, store: &str, lock: &Server) -> String {
    let mut python = Command::new("/usr/bin/python3");
    python.args(["-B", "-c", &recipe_text(file).replace("6379", &lock.port())]);
    python.env("PYTHONPATH", [store, "python", "redis"].map(recipe).join(":"));
    python.env("PGHOST", "127.0.0.1").env("PGPORT", POSTGRESQL.port());
    python.env("PGUSER", "postgres").env("PGDATABASE", "callers_python");
    output(&mut python)
}

fn python_pays_once_and_sets_a_value(
    folder: &str,
    store: &str,
    lock: &Server,
    data: &mut dyn Store,
) {
    for _ in 0..2 {
        assert_eq!(python(&format!("{folder}/pay.py"), store, lock), "('done', 'paid')");
        assert_eq!(data.read(RowId(7)).0, 90);
    }

    assert_eq!(python(&format!("{folder}/sync.py"), store, lock), "done");
    assert_eq!(data.read(RowId(7)).0, 250);
}

#[test]
fn python_on_postgresql() {
    let lock = Server::start(&redis::SETUP);
    let mut data = database("callers_python");
    python_pays_once_and_sets_a_value("python", "postgresql", &lock, &mut data);
}

#[test]
fn python_on_redis() {
    let server = Server::start(&redis::SETUP);
    let mut data = redis::Client::connect(&server.port());
    data.0.ask("HSET account:7 balance 100");
    python_pays_once_and_sets_a_value("redis", "redis", &server, &mut data);
}

#[test]
fn java_on_postgresql_refuses_to_run_in_a_spring_transaction() {
    let mut data = database("callers_java");
    let classes = format!("{FOLDER}/spring");
    let spring = SPRING.map(|jar| format!("/usr/share/java/{jar}.jar")).join(":");
    let class_path = format!("--class-path={classes}:{spring}:{DRIVERS}");

    let shown = ["Payments", "Balances", "ReadThenWrite", "SetValue", "Retry"];
    let own = ["Shop", "RedissonGrant", "RedissonClient"];
    let mut javac = Command::new("javac");
    javac.args([&class_path, "-d", &classes]);
    javac.args(shown.map(|class| recipe(&format!("java/{class}.java"))));
    javac.args(own.map(|class| format!("{HERE}/spring/{class}.java")));
    output(&mut javac);

    let url = format!("jdbc:postgresql://127.0.0.1:{}/callers_java", POSTGRESQL.port());
    let mut java = Command::new("java");
    java.args([&class_path, "Shop", &url]);
    assert_eq!(output(&mut java), "refused\nrefused\nDONE\npaid");
    assert_eq!(data.read(RowId(7)).0, 240);
}
