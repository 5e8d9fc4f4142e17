//! Claims that go wrong through a snapshot or a commit. Each piece of advice is followed, too.

use super::{Database, cases::claim};
use fencelab::explore::Answer;
use fencelab_sql::{Cause, EventKind};

const UNSENT: &str = "SELECT id FROM job WHERE NOT EXISTS (SELECT 1 FROM sent WHERE sent.job = job.id) ORDER BY id LIMIT 1";
const UNMARKED: &str =
    "SELECT id FROM job WHERE taken = 0 ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED";
const SEND: &str = "INSERT INTO sent VALUES (:id);";

/// `statements` are on line 5.
fn queue(setup: &str, statements: &str) -> String {
    format!(
        "CREATE TABLE job (id int PRIMARY KEY, taken int); INSERT INTO job VALUES (1, 0), (2, 0);
        CREATE TABLE sent (job int); {setup}
        -- no lock
        -- worker A, B
        {statements}
        -- never
        SELECT job FROM sent GROUP BY job HAVING count(*) > 1;"
    )
}

#[test]
fn postgresql_pauses_between_a_snapshot_and_a_lock_that_does_not_wait() {
    let next = format!("{UNSENT} FOR UPDATE SKIP LOCKED");
    for text in [
        claim("skip-locked.postgresql.broken"),
        claim("advisory-in-update.postgresql.races"),
        queue(
            "SET lock_timeout = 1;",
            &format!("BEGIN; {UNSENT} FOR NO KEY UPDATE NOWAIT; {SEND} COMMIT;"),
        ),
        queue("", &format!("INSERT INTO sent {next};")),
        queue(
            "",
            &format!(
                "WITH next AS ({next}), insert AS (INSERT INTO sent TABLE next) SELECT id, id FROM next;"
            ),
        ),
        queue(
            &format!("CREATE VIEW next AS {next};"),
            &format!("BEGIN; SELECT id FROM next; {SEND} COMMIT;"),
        ),
        queue(
            "",
            &format!(
                "BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1 WHERE pg_try_advisory_xact_lock(7); {UNSENT}; {SEND} COMMIT;"
            ),
        ),
    ] {
        let example = Database::postgresql().report(&text).example.expect(&text);
        assert!(
            matches!(example.cause, Cause::SnapshotBeforeLock(_)),
            "{text}\n{:?}",
            example.cause
        );
    }
}

#[test]
fn postgresql_holds_a_claim_that_marks_its_row_or_checks_after_its_lock() {
    let recheck = "SELECT 1 WHERE NOT EXISTS (SELECT 1 FROM sent WHERE job = :id);";
    for statements in [
        format!("BEGIN; {UNMARKED}; UPDATE job SET taken = 1 WHERE id = :id; {SEND} COMMIT;"),
        format!("UPDATE job SET taken = 1 WHERE id = ({UNMARKED}) RETURNING id; {SEND}"),
        format!("DELETE FROM job WHERE id = ({UNMARKED}) RETURNING id; {SEND}"),
        format!("BEGIN; {UNSENT} FOR UPDATE SKIP LOCKED; {recheck} {SEND} COMMIT;"),
        format!("BEGIN; SELECT 1 WHERE pg_try_advisory_xact_lock(7); {UNSENT}; {SEND} COMMIT;"),
        format!("{UNMARKED}; BEGIN; LOCK TABLE job; {UNSENT}; {SEND} COMMIT;"),
    ] {
        let says = Database::postgresql().says(&queue("", &statements));
        assert!(
            says.starts_with("Held") && !says.contains("couldn't pause"),
            "{statements}\n{says}"
        );
    }
}

#[test]
fn postgresql_lets_a_worker_poll_again_only_if_it_has_written_nothing() {
    let database = Database::postgresql();
    let insert = format!(
        "INSERT INTO sent {UNSENT} FOR UPDATE SKIP LOCKED ON CONFLICT DO NOTHING; -- 0 rows is fine"
    );
    database.assert_answer(&queue("CREATE UNIQUE INDEX ON sent (job);", &insert), Answer::Safe);

    let next = "SELECT id FROM job WHERE taken = 0 AND pg_try_advisory_xact_lock(id) LIMIT 1";
    for (recheck, answer) in [("", Answer::Broken), ("AND taken = 0", Answer::Safe)] {
        let update =
            format!("UPDATE job SET taken = 1 WHERE id = ({next}) {recheck}; -- 0 rows is fine");
        database.assert_answer(&queue("", &update), answer);
    }
}

#[test]
fn postgresql_names_a_claim_that_it_cannot_pause() {
    let function =
        format!("CREATE FUNCTION next() RETURNS SETOF int LANGUAGE sql AS '{UNMARKED}';");
    let statements = "BEGIN; SELECT id FROM next() id; DELETE FROM job WHERE id = :id; COMMIT;";
    let says = Database::postgresql().says(&queue(&function, statements));
    assert!(says.contains("couldn't pause inside line 5"), "{says}");
}

#[test]
fn mariadb_races_only_a_claim_that_reads_a_snapshot() {
    let with_subquery =
        UNMARKED.replace("taken = 0", "taken = 0 AND id NOT IN (SELECT job FROM sent)");
    for (next, is_raced) in [(UNMARKED, false), (&with_subquery, true)] {
        let statements = format!("BEGIN; {next}; UPDATE job SET taken = 1 WHERE id = :id; COMMIT;");
        let says = Database::mariadb().says(&queue("", &statements));
        assert!(says.starts_with("Held"), "{says}");
        assert_eq!(says.contains("couldn't pause inside line 5"), is_raced, "{says}");
    }
}

#[test]
fn mariadb_names_the_snapshot_that_a_count_reads() {
    let database = Database::mariadb();
    let text = claim("snapshot.mariadb.says");
    let says = database.says(&text);
    assert!(says.contains("line 12 still reads the snapshot that was taken on line 9"), "{says}");

    let advised = format!("SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED;\n{text}");
    database.assert_answer(&advised, Answer::Safe);
}

#[test]
fn postgresql_shows_and_blames_an_early_commit() {
    let database = Database::postgresql();
    let text = claim("early-commit.postgresql.says");
    let example = database.report(&text).example.expect("it's broken");
    assert!(
        example.events.iter().any(|event| matches!(event.kind, EventKind::Sent { line: 14, .. }))
    );
    let is_blamed = matches!(&example.cause, Cause::EarlyCommit(early) if early.commit.line == 14 && early.mark_line == 16);
    assert!(is_blamed, "{:?}", example.cause);

    // The script has a second fault: it locks one table's row, and tests another's.
    let moved = text.replace("COMMIT;\nBEGIN;\n", "");
    assert!(database.says(&moved).contains("check the condition in a later statement"));
    let recheck = "SELECT 1 FROM job WHERE id = 1 AND state = 'started'; INSERT INTO invoice";
    database.assert_answer(&moved.replace("INSERT INTO invoice", recheck), Answer::Safe);
}

#[test]
fn postgresql_words_its_answers_as_sqlite_does() {
    for (name, words) in [
        ("insert-ignore.says", "the rows are right in every order"),
        ("refund.says", "the rows are right in every order"),
        ("next-run.holds", "line 4 never expires"),
    ] {
        let says = Database::postgresql().says(&claim(name));
        assert!(says.contains(words), "{name}: {says}");
    }
}

#[test]
fn postgresql_warns_of_a_lock_whose_refusal_is_ignored() {
    for (function, warns) in [("pg_try_advisory_xact_lock", true), ("pg_advisory_xact_lock", false)]
    {
        let statements = format!("BEGIN; SELECT {function}(7); {UNSENT}; {SEND} COMMIT;");
        let says = Database::postgresql().says(&queue("", &statements));
        assert_eq!(says.contains("line 5 is never used"), warns, "{says}");
    }
}
