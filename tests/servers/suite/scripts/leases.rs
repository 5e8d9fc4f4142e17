//! On a server, every way to read the clock sees ours, so a lease expires.

use super::Database;
use fencelab::{explore::Answer, wording::Lang};
use fencelab_sql::{Dialect, DoubtKind, Exercise, Settings, server::ServerSettings, wording};
use fencelab_test_servers::system::recipe_text;

const THIRTY_SECONDS: &str = "It can go wrong if A is paused for more than 30 s.";

/// A price under a lease of 30 s, without a fence. `take` is on line 6.
fn late_price(setup: &str, take: &str) -> String {
    format!(
        "CREATE TABLE lease (id int PRIMARY KEY, since timestamp(6) NULL); INSERT INTO lease VALUES (1, '2000-01-01');
        CREATE TABLE product (id int PRIMARY KEY, price int); INSERT INTO product VALUES (7, 100);
        {setup}
        -- worker A: price = 90
        -- worker B: price = 95
        {take}; -- takes the lock
        UPDATE product SET price = :price WHERE id = 7;
        -- result
        SELECT price FROM product;"
    )
}

fn take_with(clock: &str, thirty_seconds: &str) -> String {
    format!("UPDATE lease SET since = {clock} WHERE id = 1 AND since < {clock} - {thirty_seconds}")
}

impl Database {
    #[track_caller]
    fn assert_expires(&self, setup: &str, take: &str) {
        let says = self.says(&late_price(setup, take));
        assert!(says.starts_with(THIRTY_SECONDS), "{setup}\n{take}\n{says}");
    }
}

#[test]
fn postgresql_sets_every_clock() {
    let database = Database::postgresql();
    let interval = "interval '30 seconds'";
    for clock in [
        "pg_catalog.NOW()",
        r#""pg_catalog"."clock_timestamp"()"#,
        "CURRENT_TIMESTAMP(3)",
        "localtimestamp",
        "clock_timestamp()",
        "to_timestamp(:now)",
    ] {
        database.assert_expires("", &take_with(clock, interval));
    }
    let take = take_with("now()", interval);
    let condition = format!("UPDATE lease SET id = 1 WHERE id = 1 AND since < now() - {interval}");
    for (setup, take) in [
        (format!("CREATE FUNCTION take() RETURNS int LANGUAGE sql AS '{} RETURNING 1';", take.replace('\'', "''")), "SELECT 1 WHERE take() = 1".to_owned()),
        (format!("CREATE FUNCTION take(int DEFAULT 1) RETURNS int BEGIN ATOMIC SELECT CASE WHEN true THEN 1 END; {take} RETURNING $1; END;"), "SELECT 1 WHERE take() = 1".to_owned()),
        (format!("PREPARE take AS {take};"), "EXECUTE take".to_owned()),
        (
            format!("CREATE VIEW free AS SELECT * FROM lease WHERE since < now() - {interval}; ALTER VIEW free ALTER since SET DEFAULT now();"),
            "UPDATE free SET since = DEFAULT".to_owned(),
        ),
        (
            "CREATE FUNCTION stamp() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN NEW.since := now(); RETURN NEW; END $$; \
             CREATE TRIGGER stamp BEFORE UPDATE ON lease FOR EACH ROW EXECUTE FUNCTION stamp();".to_owned(),
            condition,
        ),
    ] {
        database.assert_expires(&setup, &take);
    }
}

#[test]
fn mysql_sets_every_clock() {
    sets_every_innodb_clock(&Database::mysql());
}

#[test]
fn mariadb_sets_every_clock() {
    sets_every_innodb_clock(&Database::mariadb());
}

fn sets_every_innodb_clock(database: &Database) {
    let interval = "INTERVAL 30 SECOND";
    for clock in [
        "NOW()",
        "SYSDATE(6)",
        "UTC_TIMESTAMP",
        "FROM_UNIXTIME(UNIX_TIMESTAMP())",
        "FROM_UNIXTIME(`unix_timestamp`())",
        "FROM_UNIXTIME(:now)",
    ] {
        database.assert_expires("", &take_with(clock, interval));
    }
    database.assert_expires(
        "CREATE TRIGGER stamp BEFORE UPDATE ON lease FOR EACH ROW BEGIN IF true THEN SET NEW.since = NOW(6); END IF; END;",
        &format!("UPDATE lease SET id = 1 WHERE id = 1 AND since < NOW(6) - {interval}"),
    );
    let event =
        "CREATE EVENT reap ON SCHEDULE EVERY 1 DAY DISABLE DO UPDATE lease SET since = NULL;";
    let says = database
        .says(&late_price(event, "UPDATE lease SET since = NOW() WHERE since < '2001-01-01'"));
    assert!(says.starts_with("Not proved safe: `CREATE EVENT` on line 3"), "{says}");
}

#[test]
fn postgresql_proves_nothing_with_a_clock_that_it_cannot_set() {
    for clock in ["'now'::timestamp", "timeofday()::timestamp", r#""timeofday"()::timestamp"#] {
        let report = Database::postgresql()
            .report(&late_price("", &take_with(clock, "interval '30 seconds'")));
        let doubt = report.doubt.expect(clock);
        assert!(matches!(doubt.kind, DoubtKind::RealClock(_)) && doubt.line == 6, "{doubt:?}");
    }
}

/// A checks its lease in a transaction that began before its pause.
#[test]
fn postgresql_lets_now_stand_still_in_a_transaction() {
    let file = |clock: &str| {
        format!(
            "CREATE TABLE offer (id int PRIMARY KEY, ends timestamptz, late boolean);
        INSERT INTO offer VALUES (1, now() + interval '30 seconds', false);
        -- no lock
        -- worker A, B
        BEGIN;
        SELECT 1 FROM offer;
        UPDATE offer SET late = statement_timestamp() > ends WHERE {clock} <= ends;
        COMMIT;
        -- never
        SELECT id FROM offer WHERE late;"
        )
    };
    let database = Database::postgresql();
    assert!(database.says(&file("now()")).starts_with(THIRTY_SECONDS));
    database.assert_answer(&file("clock_timestamp()"), Answer::Safe);
}

#[test]
fn postgresql_gives_each_statement_a_time_of_its_own() {
    Database::postgresql().assert_answer(
        "CREATE TABLE account (id int PRIMARY KEY, balance int, changed timestamptz DEFAULT now());
        INSERT INTO account VALUES (7, 100);
        -- no lock
        -- worker A, B
        SELECT balance, changed FROM account;
        UPDATE account SET balance = :balance - 30, changed = now() WHERE changed = :changed;",
        Answer::Safe,
    );
}

#[test]
fn postgresql_lets_no_time_pass_for_a_stamp_that_nothing_reads() {
    let file = |condition: &str| {
        format!(
        "CREATE TABLE log (id int, created timestamptz DEFAULT now(), changed timestamptz, seen timestamptz);
        CREATE INDEX ON log (created);
        -- no lock
        -- worker A, B
        INSERT INTO log (id, seen) VALUES (1, now());
        UPDATE log SET changed = now() WHERE id = 1 {condition};
        -- result
        SELECT id FROM log;"
    )
    };
    let database = Database::postgresql();
    assert_eq!(database.report(&file("")).time, None);
    for column in ["created", "changed", "seen"] {
        assert!(
            database.report(&file(&format!("OR {column} > '2000-01-01'"))).time.is_some(),
            "{column}"
        );
    }
}

#[test]
fn postgresql_compares_no_time_that_only_a_crash_leaves() {
    let text = "CREATE TABLE job (id int PRIMARY KEY, is_done bool, locked_until timestamptz);
        INSERT INTO job VALUES (1, false, NULL);
        -- no lock
        -- worker A, B
        UPDATE job SET locked_until = now() + interval '30 seconds'
            WHERE NOT is_done AND coalesce(locked_until < now(), true);
        UPDATE job SET is_done = true, locked_until = NULL;";
    let exercise = Exercise::read_in(Some(Dialect::Postgresql), text);
    let crash = Settings::default().with_one_fault(&["crash".to_owned()]).expect("it's a kind");
    let report =
        Database::postgresql().run(&exercise, &ServerSettings::new(crash)).expect("it runs");
    assert_eq!(
        Vec::from_iter(report.varying_columns.iter().map(|own| &*own.column)),
        ["locked_until"]
    );
}

#[test]
fn postgresql_tries_a_pause_that_outlasts_only_the_lease() {
    let says = Database::postgresql().says(
        "CREATE TABLE lease (until timestamptz); INSERT INTO lease VALUES ('2000-01-01');
        CREATE TABLE report (hour timestamptz);
        -- worker A, B
        UPDATE lease SET until = now() + interval '10 minutes' WHERE until <= now(); -- takes the lock
        INSERT INTO report VALUES (date_trunc('hour', now()));
        -- never
        SELECT hour FROM report GROUP BY hour HAVING count(*) > 1;",
    );
    assert!(says.starts_with("It can go wrong if more than 10 min pass before B "), "{says}");
}

#[test]
fn postgresql_takes_false_from_a_lock_function_for_a_refusal() {
    let text = late_price("", "SELECT pg_try_advisory_lock(7)")
        .replace("-- result", "SELECT pg_advisory_unlock(7);\n-- result");
    Database::postgresql().assert_answer(&text, Answer::Safe);
}

#[test]
fn postgresql_bounds_its_pauses() {
    let database = Database::postgresql();
    let text = late_price("", &take_with("now()", "interval '30 seconds'"));
    let says = database.says(&format!("-- longest pause 20s\n{text}"));
    assert!(
        says.starts_with("Held") && says.contains("as long as no pause exceeds 20 s"),
        "{says}"
    );
    let exercise = Exercise::read_in(Some(Dialect::Postgresql), &text);
    let short = ServerSettings::new(Settings { short_pauses: true, ..Settings::default() });
    let says = wording::answer(&database.run(&exercise, &short).expect("it runs"), Lang::En);
    assert!(says.starts_with("Held") && says.contains("no pause outlasts a lease"), "{says}");
    let says = database.says(&text.replace("30 seconds", "250 milliseconds"));
    assert!(says.starts_with("It can go wrong if A is paused for more than 250 ms."), "{says}");
}

#[test]
fn postgresql_checks_our_recipes_from_acquire_to_write() {
    checks_our_recipes(&Database::postgresql(), "postgresql", "RETURNING token;");
}

#[test]
fn mysql_checks_our_recipes_from_acquire_to_write() {
    checks_our_recipes(&Database::mysql(), "mariadb", "AND expires <= UTC_TIMESTAMP(6);");
}

#[test]
fn mariadb_checks_our_recipes_from_acquire_to_write() {
    checks_our_recipes(&Database::mariadb(), "mariadb", "AND expires <= UTC_TIMESTAMP(6);");
}

/// `grant` is the end of the statement that takes the lock.
fn checks_our_recipes(database: &Database, folder: &str, grant: &str) {
    let [schema, acquire, write, release] = ["schema", "acquire", "write", "release"]
        .map(|name| recipe_text(&format!("{folder}/{name}.sql")));
    let mut text = format!(
        "{schema}
        INSERT INTO account (id, balance) VALUES (7, 100);
        -- worker A: name = 'report', ms = 30000, id = 7, balance = 90
        -- worker B: name = 'report', ms = 30000, id = 7, balance = 95
        {}{write}{} -- 0 rows is fine
        -- result
        SELECT id, balance FROM account;",
        acquire.replace(grant, &format!("{grant} -- takes the lock")),
        release.trim_end(),
    );
    for name in ["name", "ms", "id", "balance", "token"] {
        text = text.replace(&format!("@{name}"), &format!(":{name}"));
    }
    let report = database.report(&text);
    assert_eq!(
        (report.answer, report.successes_max),
        (Answer::Safe, None),
        "{}",
        wording::answer(&report, Lang::En)
    );
    let says = database.says(&text.replace(" AND fence < :token", ""));
    assert!(says.starts_with(THIRTY_SECONDS), "{says}");
}
