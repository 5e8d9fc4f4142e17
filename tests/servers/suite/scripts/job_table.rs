//! The question about a job queue in a table: a claim without a transaction, a finish without a check, and the fix.

use super::{Database, PAUSES_OF_MANY_WORKERS};
use crate::{MARIADB, MYSQL, POSTGRESQL, pages};
use fencelab::{explore::Answer, wording::Lang};
use fencelab_sql::{Dialect, Exercise, Settings, server::ServerSettings, wording};
use fencelab_test_servers::system::{mariadb, mysql, postgresql, sql::Client};

/// The page's claim, reaper, finish and renewal. Only their comments may differ between the languages.
fn statements() -> [String; 4] {
    let [zh, en] = ["zh", "en"].map(|lang| {
        let blocks = pages::blocks(&format!("questions/21-job-table/{lang}.md"), "sql");
        blocks.iter().map(|block| without_comments(block)).collect::<Vec<_>>()
    });
    assert_eq!(zh, en);
    en.try_into().expect("the page has four blocks")
}

fn without_comments(block: &str) -> String {
    let lines: Vec<_> = block.lines().filter(|line| !line.starts_with("--")).collect();
    lines.join("\n")
}

/// Two workers compete for one refund. `others` are further workers.
fn queue(database: &Database, work: &str, others: &str) -> String {
    let time =
        if database.dialect() == Dialect::Postgresql { "timestamptz" } else { "datetime(6)" };
    format!(
        "CREATE TABLE job (id int PRIMARY KEY, state varchar(9), attempt int NOT NULL DEFAULT 0, started_at {time});
        CREATE TABLE account (id int PRIMARY KEY, balance int);
        INSERT INTO job (id, state) VALUES (7, 'ready');
        INSERT INTO account VALUES (1, 0), (2, 0);
        -- no lock
        -- worker A: account = 1
        -- worker B: account = 1
        {work}
        {others}
        -- result
        SELECT id, balance FROM account;"
    )
}

fn pays_the_refund_once(database: &Database) {
    let [claim, reap, finish, _] = statements();
    let reaper = format!("-- worker Reaper\n{reap} -- 0 rows is fine");
    let shown = format!("{claim}\n{finish}");
    let unchecked =
        shown.replace("AND state = 'running'", "").replace("AND attempt = :attempt", "");
    let autocommit = unchecked.replacen("BEGIN;", "", 1).replacen("COMMIT;", "", 1);

    let mut settings = ServerSettings::new(Settings::default());
    settings.pauses = PAUSES_OF_MANY_WORKERS;
    for (work, others, expected) in [
        (&autocommit, "", Answer::Broken),
        (&unchecked, "", Answer::Safe),
        (&unchecked, reaper.as_str(), Answer::Broken),
        (&shown, reaper.as_str(), Answer::Safe),
    ] {
        let text = queue(database, work, others);
        let exercise = Exercise::read_in(Some(database.dialect()), &text);
        let report = database.run(&exercise, &settings).expect(&text);
        assert_eq!(report.answer, expected, "{text}\n{}", wording::answer(&report, Lang::En));
    }
}

#[test]
fn postgresql_pays_the_refund_once() {
    pays_the_refund_once(&Database::postgresql());
}

#[test]
fn mysql_pays_the_refund_once() {
    pays_the_refund_once(&Database::mysql());
}

#[test]
fn mariadb_pays_the_refund_once() {
    pays_the_refund_once(&Database::mariadb());
}

/// The row counts of two renewals in a row, if `started_at` has this type.
fn renewals(client: &mut Client, time_type: &str) -> [String; 2] {
    let [.., renew] = statements();
    let renew = renew.replace(":id", "7").replace(":attempt", "1");
    let table = format!(
        "CREATE TEMPORARY TABLE job (id int, state varchar(9), attempt int, started_at {time_type});
        INSERT INTO job VALUES (7, 'running', 1, NULL);"
    );
    assert_eq!(client.ask(&table), "");

    let counts = ["1700000000.1", "1700000000.2"].map(|seconds| {
        if client.sql.folder == "mariadb" {
            client.ask(&format!("SET timestamp = {seconds};"));
        }
        client.ask(&format!("{renew}\n{}", client.sql.row_count))
    });
    client.ask("DROP TABLE job;");
    counts
}

fn needs_microseconds(mut client: Client) {
    assert_eq!(renewals(&mut client, "datetime(6)"), ["1", "1"]);
    assert_eq!(renewals(&mut client, "datetime"), ["1", "0"]);
}

#[test]
fn postgresql_renews_twice_in_a_second() {
    let mut client = Client::connect(&postgresql::SQL, &POSTGRESQL.port());
    assert_eq!(renewals(&mut client, "timestamptz"), ["1", "1"]);
}

#[test]
fn mysql_renews_twice_in_a_second_only_with_microseconds() {
    needs_microseconds(Client::connect(&mysql::SQL, &MYSQL.port()));
}

#[test]
fn mariadb_renews_twice_in_a_second_only_with_microseconds() {
    needs_microseconds(Client::connect(&mariadb::SQL, &MARIADB.port()));
}
