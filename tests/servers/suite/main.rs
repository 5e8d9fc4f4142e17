//! Asks the servers. Each is started once, for all tests, and stops after them.
//!
//! A test's module is named after the systems that it needs, so `--skip mariadb` leaves out all that
//! need MariaDB.

mod advice;
#[expect(clippy::useless_conversion, reason = "older than the check")]
mod conditions;
mod etcd;
mod etcd_postgresql;
mod fix_cards;
mod innodb;
mod mariadb;
mod model;
mod mysql;
mod pages;
mod postgresql;
mod programs;
mod prose;
mod redis;
mod redis_helpers;
mod redis_mariadb;
mod redis_pages;
mod redis_postgresql;
mod redis_postgresql_levels;
mod redis_procedures;
mod restore;
mod scripts;
mod sql;
mod sqlite;
mod table;
mod unanswered;
mod wide_table;
mod workers;
#[expect(clippy::useless_conversion, reason = "older than the check")]
mod writers;
mod zookeeper;
mod zookeeper_postgresql;

use fencelab::ids::RowId;
use fencelab_test_servers::{
    server::{Server, Setup},
    system::{
        self,
        sql::{Client, Dialect},
    },
};
use std::sync::{
    LazyLock,
    atomic::{AtomicU32, Ordering},
};

static ETCD: LazyLock<Server> = LazyLock::new(|| Server::start(&system::etcd::SETUP));

static MARIADB: LazyLock<Server> =
    LazyLock::new(|| innodb::start(&system::mariadb::SETUP, &system::mariadb::ROOT));

static MYSQL: LazyLock<Server> =
    LazyLock::new(|| innodb::start(&system::mysql::SETUP, &system::mysql::ROOT));

static POSTGRESQL: LazyLock<Server> =
    LazyLock::new(|| database(&system::postgresql::SETUP, &system::postgresql::SQL));

static REDIS: LazyLock<Server> = LazyLock::new(|| Server::start(&system::redis::SETUP));

static SQLITE: LazyLock<Server> =
    LazyLock::new(|| database(&system::sqlite::SETUP, &system::sqlite::SQL));

static ZOOKEEPER: LazyLock<Server> = LazyLock::new(|| {
    let server = Server::start(&system::zookeeper::SETUP);
    system::zookeeper::Client::with_timeout(&server.port(), 60_000).run("schema", &[]);
    server
});

/// Starts a database with the tables that the recipes use.
fn database(setup: &Setup, sql: &'static Dialect) -> Server {
    let server = Server::start(setup);
    Client::connect(sql, &server.port()).run("schema", &[]);
    server
}

/// A row, and a lock of the same number, that no other test uses.
fn fresh_row() -> RowId {
    static NEXT: AtomicU32 = AtomicU32::new(1);
    RowId(NEXT.fetch_add(1, Ordering::Relaxed))
}
