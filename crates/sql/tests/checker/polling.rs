//! Work that the next poll does isn't missing, but a lost write stays lost.

use crate::{assert_broken, assert_safe, explored, graded, with_crash};

const OUTBOX: &str =
    "CREATE TABLE mail (id int PRIMARY KEY, until_at bigint NOT NULL, done int NOT NULL);
CREATE TABLE sent (mail int PRIMARY KEY);
INSERT INTO mail VALUES (1, 0, 0), (2, 0, 0);
-- no lock
-- worker A, B
SELECT id FROM mail WHERE done = 0 AND until_at < :now ORDER BY id LIMIT 1;
UPDATE mail SET until_at = :now + 30 WHERE id = :id AND done = 0 AND until_at < :now;
INSERT INTO sent VALUES (:id) ON CONFLICT DO NOTHING; -- 0 rows is fine
UPDATE mail SET done = 1 WHERE id = :id;
-- result
SELECT mail FROM sent;";

fn outbox(mails: u32) -> String {
    let rows: Vec<_> = (1..=mails).map(|id| format!("({id}, 0, 0)")).collect();
    OUTBOX.replace("(1, 0, 0), (2, 0, 0)", &rows.join(", "))
}

#[test]
fn an_outbox_may_have_more_mails_than_one() {
    for mails in [2, 3, 5] {
        for result in ["mail FROM sent", "count(*) FROM sent", "id, done FROM mail"] {
            let report = explored(&outbox(mails).replace("mail FROM sent", result));
            assert_safe(&report);
            assert!(report.has_polled);
        }
        assert_safe(&with_crash(&outbox(mails)));
    }
}

#[test]
fn polling_excuses_no_mail_that_is_doubled_or_dropped() {
    assert_broken(&explored(&OUTBOX.replace("mail int PRIMARY KEY", "mail int")));
    assert_broken(&with_crash(&OUTBOX.replace("SET until_at", "SET done = 1, until_at")));
}

#[test]
fn a_script_that_does_not_settle_and_an_answer_get_no_polls() {
    assert_broken(&explored(&outbox(30)));
    assert_broken(&graded(OUTBOX, OUTBOX));
}

#[test]
fn a_lost_write_that_a_rerun_would_repair_is_still_lost() {
    for work in [
        "SELECT n FROM item WHERE id = 1 AND n < 2; UPDATE item SET n = :n + 1 WHERE id = 1;",
        "SELECT n FROM item WHERE id = 1 AND n < :bid; UPDATE item SET n = :bid WHERE id = 1;",
        "UPDATE item SET n = :bid WHERE id = 1;",
        "SELECT count(*) AS seen FROM item; DELETE FROM item WHERE id > 1 AND :seen = 1; -- 0 rows is fine
         INSERT INTO item VALUES (:bid, 0);",
    ] {
        assert_broken(&explored(&format!(
            "CREATE TABLE lease (id int PRIMARY KEY, until_at bigint); INSERT INTO lease VALUES (1, 0);
            CREATE TABLE item (id int PRIMARY KEY, n int); INSERT INTO item VALUES (1, 0);
            -- worker A: bid = 5
            -- worker B: bid = 9
            UPDATE lease SET until_at = :now + 30 WHERE id = 1 AND until_at < :now; -- takes the lock
            {work}
            -- result
            SELECT id, n FROM item;"
        )));
    }
}
