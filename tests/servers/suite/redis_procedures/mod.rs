//! Runs the two procedures of `recipes/` in real processes, which are stopped, killed and cut off.
//! The lock is always in Redis.

mod bank;
mod callers;
mod scripted;
mod seeded;
mod variants;

use crate::{MARIADB, MYSQL, POSTGRESQL, REDIS, redis_pages};
use bank::{
    Bank,
    Language::{self, Java, Python},
};
use fencelab_test_servers::{
    server::Server,
    system::{mariadb, mysql, postgresql, recipe, sql::Dialect, sqlite},
};
use std::process::Command;

const HERE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/suite/redis_procedures");

/// All schedules share three processes, since starting Java costs more than a schedule does.
fn check(language: Language, server: &Server, sql: Option<&'static Dialect>) {
    let mut bank = Bank::start(language, server, sql);
    scripted::check(&mut bank);
    seeded::check(&mut bank);
    scripted::a_violated_constraint_is_an_error(&mut bank);
    scripted::a_decimal_balance_keeps_its_cents(&mut bank);
}

#[test]
fn python_on_postgresql() {
    check(Python, &POSTGRESQL, Some(&postgresql::SQL));
}

#[test]
fn python_on_mysql() {
    check(Python, &MYSQL, Some(&mysql::SQL));
}

#[test]
fn python_on_mariadb() {
    check(Python, &MARIADB, Some(&mariadb::SQL));
}

#[test]
fn java_on_postgresql() {
    check(Java, &POSTGRESQL, Some(&postgresql::SQL));
}

#[test]
fn java_on_mysql() {
    check(Java, &MYSQL, Some(&mysql::SQL));
}

#[test]
fn java_on_mariadb() {
    check(Java, &MARIADB, Some(&mariadb::SQL));
}

#[test]
fn python_on_sqlite() {
    check(Python, &Server::start(&sqlite::SETUP), Some(&sqlite::SQL));
}

#[test]
fn python_on_redis() {
    check(Python, &REDIS, None);
}

#[test]
fn python_on_a_cluster() {
    let nodes = redis_pages::cluster();
    let mut python = Command::new("/usr/bin/python3");
    python.args(["-B", &format!("{HERE}/cluster.py"), &nodes[0].port()]);
    let output = python.env("PYTHONPATH", recipe("redis")).output().expect("it's installed");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
}
