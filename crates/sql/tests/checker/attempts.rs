//! A false alarm about a counter of attempts names its cure, and real harm gets no such advice.

use crate::{assert_broken, assert_safe, explored, first_point, says};
use fencelab::wording::Lang;
use fencelab_sql::wording;

const QUEUE: &str = "CREATE TABLE job (id int PRIMARY KEY, state text, tries int, owner text, until_at bigint);
CREATE TABLE account (id int PRIMARY KEY, balance int);
INSERT INTO job VALUES (1, 'open', 0, NULL, 0);
INSERT INTO account VALUES (7, 100);
-- worker A: me = 'a'
-- worker B: me = 'b'
UPDATE job SET tries = tries + 1, owner = :me, until_at = :now + 30 WHERE id = 1 AND state = 'open' AND until_at < :now RETURNING tries;
BEGIN;
UPDATE job SET state = 'done', until_at = NULL WHERE id = 1 AND tries = :tries;
UPDATE account SET balance = balance - 30 WHERE id = 7;
COMMIT;
";

const REAPED: &str = "CREATE TABLE job (id int PRIMARY KEY, state text, retries int, until_at bigint);
CREATE TABLE account (id int PRIMARY KEY, balance int);
INSERT INTO job VALUES (1, 'ready', 0, NULL);
INSERT INTO account VALUES (7, 100);
-- no lock
-- worker A, B
UPDATE job SET state = 'running', until_at = :now + 30 WHERE id = 1 AND state = 'ready' RETURNING retries;
BEGIN;
UPDATE job SET state = 'done' WHERE id = 1 AND state = 'running' AND retries = :retries;
UPDATE account SET balance = balance - 30 WHERE id = 7;
COMMIT;
-- worker Reaper
UPDATE job SET state = 'ready', retries = retries + 1 WHERE id = 1 AND state = 'running' AND until_at < :now; -- 0 rows is fine
";

/// The script with the queries that the answer's first point offers.
fn cured(text: &str) -> String {
    let report = explored(text);
    assert_broken(&report);
    let first = first_point(&report);
    let (_, rest) = first.split_once("add the line `-- result`, and below it `").expect(&first);
    let queries = rest.trim_end_matches("`.");
    assert!(wording::answer(&report, Lang::Zh).contains(queries));
    format!("{text}-- result\n{queries}\n")
}

#[test]
fn the_offered_result_turns_a_correct_queue_green() {
    for text in [
        QUEUE,
        &format!("-- no lock\n{QUEUE}"),
        &QUEUE.replace("RETURNING tries;", "RETURNING tries; -- takes the lock"),
        &QUEUE.replace("tries + 1", "COALESCE(tries, 0) + 1"),
        &QUEUE.replace("tries = :tries", "owner = :me").replace(" RETURNING tries", ""),
        REAPED,
    ] {
        let cured = cured(text);
        assert!(cured.contains("SELECT id, balance FROM account;"), "{cured}");
        assert_safe(&explored(&cured));
    }
}

#[test]
fn a_result_that_has_the_counter_is_told_to_drop_it() {
    let text =
        format!("{QUEUE}-- result\nSELECT state, tries FROM job; SELECT balance FROM account;");
    let first = first_point(&explored(&text));
    assert!(first.ends_with("take `tries` out of your `-- result`."), "{first}");
    assert_safe(&explored(&text.replace("state, tries FROM", "state FROM")));
}

#[test]
fn the_offered_result_still_shows_a_double_charge() {
    let report = explored(&cured(QUEUE).replace(" AND tries = :tries", ""));
    assert_broken(&report);
    assert!(!says(&report).contains("false alarm"), "{}", says(&report));
}

#[test]
fn real_harm_is_no_false_alarm() {
    let tables = "CREATE TABLE t (id int PRIMARY KEY, n int, done int, until_at bigint);
        INSERT INTO t VALUES (1, 0, 0, 0);\n-- no lock\n-- worker A, B\n";
    let lease = "until_at = :now + 30 WHERE id = 1 AND done = 0 AND until_at < :now";
    let finish = "UPDATE t SET done = 1 WHERE id = 1 AND done = 0;";
    for script in [
        // A lost update.
        "SELECT n FROM t WHERE id = 1; UPDATE t SET n = :n + 1 WHERE id = 1;".to_owned(),
        // The counter is the work.
        "SELECT 1 FROM t WHERE id = 1 AND done = 0; UPDATE t SET n = n + 1, done = 1 WHERE id = 1;"
            .to_owned(),
        format!("UPDATE t SET n = n + 1 WHERE id = 1 AND done = 0; {finish}"),
        format!("UPDATE t SET {lease}; UPDATE t SET n = n + 1 WHERE id = 1; {finish}"),
        // The claim pays out.
        format!("UPDATE t SET n = n + 30, {lease}; {finish}"),
        // The author has forbidden a second attempt.
        format!(
            "UPDATE t SET n = n + 1, {lease}; {finish}\n-- never\nSELECT n FROM t WHERE n > 1;"
        ),
    ] {
        let report = explored(&format!("{tables}{script}"));
        assert_broken(&report);
        assert!(!says(&report).contains("false alarm"), "{script}\n{}", says(&report));
    }
}
