//! Answers that could mislead, each with its advice followed to the end.

use super::{Database, cases::pass};
use fencelab::{explore::Answer, wording::Lang};
use fencelab_sql::{Exercise, Report, Settings, server::ServerSettings, wording};

const GET_LOCK: &str = "SELECT GET_LOCK('job', 1);";

fn with_short_pauses(database: &Database, text: &str) -> Report {
    let exercise = Exercise::read_in(Some(database.dialect()), text);
    let settings = ServerSettings::new(Settings { short_pauses: true, ..Settings::default() });
    database.run(&exercise, &settings).expect(text)
}

/// The code that follows these words of an answer.
fn code_after<'a>(says: &'a str, words: &str) -> &'a str {
    let (_, rest) = says.split_once(words).expect(says);
    rest.split('`').nth(1).expect(says)
}

#[test]
fn postgresql_shows_what_a_pass_ends_with() {
    let report = Database::postgresql().report(&pass("same-request.shows"));
    let first = wording::summary(&report, Lang::En).points.remove(0).says;
    assert!(first.starts_with("In turns, A and B succeed, and `payment` has 2 rows: ("), "{first}");
}

#[test]
fn postgresql_begins_with_the_query_that_leaves_out_generated_ids() {
    let database = Database::postgresql();
    let audit = pass("audit-ids.postgresql.says");
    let with_more = audit
        .replace("step text);", "step text, at timestamptz DEFAULT clock_timestamp());\nCREATE TABLE \"Order\" (id int, \"user\" int);");
    for text in [&audit, &with_more] {
        let says = database.says(text);
        assert!(says.starts_with("It can go wrong, but here only generated ids differ."), "{says}");
        let queries = code_after(&says, "and below it");
        assert!(queries.contains("SELECT request, step FROM audit;"), "{says}");
        database.assert_answer(&format!("{text}\n-- result\n{queries}"), Answer::Safe);
    }

    let says = database.says(&format!("{audit}\n-- result\nSELECT id, step FROM audit;"));
    assert!(says.contains("take `id` out of your `-- result`"), "{says}");
}

#[test]
fn postgresql_begins_with_the_queries_that_leave_out_a_counter_of_attempts() {
    let database = Database::postgresql();
    let queue = include_str!("../../../cases/verdicts/queue.says.sql");
    let with_ledger = queue
        .replace(
            "INSERT INTO accounts",
            "CREATE TABLE ledger (id serial, amount int);\nINSERT INTO accounts",
        )
        .replace("BEGIN;", "BEGIN;\nINSERT INTO ledger (amount) VALUES (:amount);");
    let marked = queue.replace("AS amount;", "AS amount; -- takes the lock");
    for text in [queue, &with_ledger, &marked] {
        let first = wording::summary(&database.report(text), Lang::En).points.remove(0).says;
        assert!(first.contains("adds 1 to `attempts`"), "{first}");
        let queries = code_after(&first, "add the line `-- result`, and below it");
        let cured = format!("{text}-- result\n{queries}");
        database.assert_answer(&cured, Answer::Safe);

        // The advice hides no double charge.
        let says = database.says(&cured.replace(" AND attempts = :attempts", ""));
        assert!(says.starts_with("It can go wrong") && !says.contains("false alarm"), "{says}");
    }
}

#[test]
fn postgresql_takes_no_other_tables_id_for_a_generated_one() {
    let says = Database::postgresql().says(
        "CREATE TABLE audit (id serial, step text);
        CREATE TABLE seat (id int, taken int); INSERT INTO seat VALUES (0, 1);
        -- no lock
        -- worker A, B
        SELECT id FROM seat;
        UPDATE seat SET id = :id + 1;",
    );
    assert!(says.starts_with("It can go wrong: "), "{says}");
}

#[test]
fn postgresql_names_an_assumed_retry_and_each_wait() {
    let database = Database::postgresql();
    let scheduler = pass("skips-a-run.postgresql.says");
    let says = wording::answer(&with_short_pauses(&database, &scheduler), Lang::En);
    assert!(says.contains("We assumed that B retries after line 9 has rejected it."), "{says}");
    let limited = format!("{}\n{scheduler}", code_after(&says, "far below the lease"));
    assert_eq!(with_short_pauses(&database, &limited).answer, Answer::Safe);
    database.assert_answer(&limited, Answer::Safe);

    let says = database.says(&pass("two-waits.postgresql.says"));
    let both = "more than 60 s pass before B starts, and more than 60 s pass before B retries.";
    assert!(says.starts_with(&format!("It can go wrong if {both}")), "{says}");
}

#[test]
fn mysql_lets_a_named_lock_time_out() {
    let database = Database::mysql();
    lets_a_named_lock_time_out(&database);
    let endless = pass("get-lock.mariadb.broken").replace(GET_LOCK, "SELECT GET_LOCK('job', -1);");
    database.assert_answer(&endless, Answer::Safe);
}

#[test]
fn mariadb_lets_a_named_lock_time_out() {
    lets_a_named_lock_time_out(&Database::mariadb());
}

fn lets_a_named_lock_time_out(database: &Database) {
    let with = |statement: &str| pass("get-lock.mariadb.broken").replace(GET_LOCK, statement);
    for (statement, pause) in [
        (GET_LOCK, "1 s"),
        ("do get_lock(concat('job', ''), 5 * 60);", "5 min"),
        ("SET @wait = 10; SELECT GET_LOCK('job', @wait) INTO @got;", "10 s"),
        ("SELECT NOW(), GET_LOCK('job', 20);", "20 s"),
    ] {
        let says = database.says(&with(statement));
        let verdict = format!("It can go wrong if A is paused for more than {pause}.");
        assert!(says.starts_with(&verdict), "{statement}: {says}");
        assert!(says.contains("B's `GET_LOCK` on line 7 times out"), "{statement}: {says}");
    }

    let says = database.says(&with(GET_LOCK));
    let checked = code_after(&says, "and write that as").replace('…', "'job', 1");
    let says = database.says(&with(&checked));
    assert!(says.starts_with("Held") && says.contains("with up to 2 pauses"), "{says}");

    let says = database.says(&with(&format!("{GET_LOCK} -- takes the lock")));
    assert!(says.contains("check the value from line 7, and stop at 0, false or NULL"), "{says}");
    assert!(!says.contains("row count of lines 7"), "{says}");

    let short = wording::answer(&with_short_pauses(database, &with(GET_LOCK)), Lang::En);
    let capped = database.says(&format!("-- longest pause 500ms\n{}", with(GET_LOCK)));
    for says in [short, capped] {
        assert!(says.starts_with("Held") && says.contains("`GET_LOCK` doesn't time out"), "{says}");
    }
}
