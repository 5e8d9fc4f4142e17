//! An answer begins with what matters, and leaves out what doesn't apply.

use crate::{PRICE, assert_broken, assert_safe, checked, explored, first_point, graded, says};
use fencelab::{explore::Answer, wording::Lang};
use fencelab_sql::{DoubtKind, Hint, Settings, wording};
use std::assert_matches;

const FENCED: &str = include_str!("../../../../tests/cases/leases/now-fenced.safe.sql");
const BOOKING: &str = include_str!("../../../../tests/cases/timeouts/no-lock-written.warns.sql");
const COUNT: &str = include_str!("../../../../tests/cases/defaults/count-in-code.refused.sql");
const UNMARKED: &str = include_str!("../../../../tests/cases/defaults/unmarked-lease.refused.sql");
const OWN_CLOCK: &str = include_str!("../../../../tests/cases/timeouts/own-clock.refused.sql");

#[test]
fn a_missing_mark_comes_before_any_advice_on_tokens() {
    let unmarked = FENCED.replace("-- takes the lock", "");
    let with_token = checked(&unmarked.replace("epoch", "token"), None, Settings::default());
    let message = with_token.expect_err("two tokens have one name").message(Lang::En);
    assert!(message.contains("`-- takes the lock` seems to be missing"), "{message}");

    let own_clock = OWN_CLOCK.replace("-- takes the lock", "");
    for text in [unmarked, format!("-- no lock\n{own_clock}"), own_clock] {
        let report = explored(&text);
        let beginning = wording::summary(&report, Lang::En).verdict + &first_point(&report);
        assert!(beginning.contains("seems to take a lease"), "{}", says(&report));
        assert!(!says(&report).contains("doesn't compare the token"), "{}", says(&report));
    }
}

#[test]
fn a_seeming_lease_has_to_hold_as_a_lock_too() {
    let (setup, script) = UNMARKED.split_once("-- worker B: price = 95\n").expect("it has B");
    let (script, result) = script.split_once("-- result").expect("it has a result");
    let with_roles = format!("{setup}{script}-- worker B: price = 95\n{script}-- result{result}");
    for text in [UNMARKED, &with_roles] {
        let report = explored(text);
        assert_eq!(report.answer, Answer::NothingToBreak, "{}", says(&report));
        assert!(says(&report).contains("if A is paused for more than 30 s"), "{}", says(&report));
        assert_eq!(report.doubt.map(|doubt| doubt.kind), Some(DoubtKind::UnmarkedLease));
        assert_broken(&explored(&text.replace("token; ", "token; -- takes the lock")));

        let fenced =
            text.replace(" WHERE id = 7", ", fence = :token WHERE id = 7 AND fence < :token");
        let report = explored(&fenced);
        assert_safe(&report);
        assert_matches!(report.hints[..], [Hint::HoldsAsGrant(_)], "{}", says(&report));
    }
}

#[test]
fn an_assumed_lock_service_is_named_unless_the_script_uses_its_token() {
    let report = explored(BOOKING);
    assert_broken(&report);
    assert!(first_point(&report).contains("`-- no lock`"), "{}", says(&report));

    assert_eq!(explored(&format!("-- no lock\n{BOOKING}")).hints, []);
    assert_eq!(explored(&PRICE.replace(":id;", ":id AND :token > 0;")).hints, []);
    assert_eq!(graded(PRICE, PRICE).hints, []);
}

#[test]
fn an_old_holder_that_gets_the_new_one_rejected_is_named() {
    let text = "CREATE TABLE job (id int PRIMARY KEY, state text, attempt int, until_at bigint);
        INSERT INTO job VALUES (1, 'open', 0, 0);
        -- worker A: outcome = 'failed'
        -- worker B: outcome = 'done'
        UPDATE job SET attempt = attempt + 1, until_at = :now + 60 WHERE id = 1 AND state = 'open' AND until_at < :now RETURNING attempt; -- takes the lock
        UPDATE job SET state = :outcome WHERE id = 1 AND state = 'open';
        -- result
        SELECT state FROM job;";
    let report = explored(text);
    assert_safe(&report);
    assert_matches!(report.hints[..], [Hint::OldHolderWins { .. }], "{}", says(&report));
    assert!(first_point(&report).contains("rejected on line 6, because the old holder A"));

    assert_eq!(explored(&text.replace("state = 'open';", "attempt = :attempt;")).hints, []);
    assert_eq!(explored(FENCED).hints, []);
}

#[test]
fn a_pass_has_only_the_caveats_that_apply() {
    let points = |text: &str| {
        let mut points = wording::summary(&explored(text), Lang::En).points;
        points.retain(|point| point.topic != wording::Topic::Result);
        points.into_iter().map(|point| point.says).collect::<Vec<_>>().join(" ")
    };
    let lease = points(FENCED);
    assert!(lease.contains("We don't check how long work waits") && lease.contains("retry"));
    assert!(!lease.contains("CLIENT_FOUND_ROWS") && lease.split(' ').count() < 100, "{lease}");

    let unlocked = format!("-- no lock\n{PRICE}");
    assert!(!points(&unlocked).contains("retry"));
    assert!(
        points(&unlocked.replace(":id;", ":id AND price = 100;")).contains("CLIENT_FOUND_ROWS")
    );
}

#[test]
fn a_count_that_nothing_uses_is_not_proved_and_its_advice_shows_the_fault() {
    let report = explored(COUNT);
    assert_eq!(report.answer, Answer::NothingToBreak);
    assert!(says(&report).starts_with("Not proved safe: `n` from line 6 is never used"));
    assert!(first_point(&report).contains("`SELECT 1 WHERE :n = …;`"), "{}", says(&report));

    let advised = explored(&COUNT.replace("INSERT", "SELECT 1 WHERE :n = 0;\nINSERT"));
    assert_broken(&advised);
    assert_eq!(advised.hints, []);
}

#[test]
fn a_locking_read_and_a_partly_used_row_pass() {
    for script in [
        "BEGIN; SELECT stock FROM item WHERE id = 7 FOR UPDATE; UPDATE item SET stock = stock - 1 WHERE id = 7; COMMIT;",
        "SELECT * FROM item WHERE id = 7; UPDATE item SET stock = stock - :size WHERE id = 7;",
    ] {
        assert_safe(&explored(&format!(
            "CREATE TABLE item (id int PRIMARY KEY, stock int, size int); INSERT INTO item VALUES (7, 5, 2);
            -- no lock
            -- worker A, B
            {script}"
        )));
    }
}

#[test]
fn a_result_is_unused_unless_it_is_passed_on_locks_or_can_stop_the_worker() {
    for (query, is_unused) in [
        ("SELECT count(id) FROM item WHERE id = :id AND stock > 0;", true),
        ("SELECT COALESCE(MAX(stock), 0) most FROM item;", true),
        ("SELECT EXISTS (SELECT 1 FROM item WHERE stock > 0) AS has_any;", true),
        ("SELECT 1 FROM item WHERE stock = 0; -- 0 rows is fine", true),
        ("SELECT id, stock FROM item WHERE id = :id;", true),
        ("SELECT * FROM item WHERE id = :id;", true),
        ("SELECT stock FROM item WHERE id = :id FOR UPDATE; COMMIT; BEGIN;", true),
        ("SELECT stock, id AS own FROM item; SELECT 1 WHERE :own = 7;", true),
        ("SELECT stock FROM item; SELECT stock FROM item; SELECT 1 WHERE :stock > 0;", true),
        ("SELECT price FROM item WHERE id = :id;", true),
        ("SELECT id FROM item WHERE id = :id;", false),
        ("SELECT stock AS seen FROM item; SELECT 1 WHERE :seen > 0;", false),
        ("SELECT count(*) FROM item HAVING count(*) > 0;", false),
        ("SELECT stock FROM item WHERE id = :id AND stock > 0;", false),
        ("SELECT 1 FROM item WHERE id = :id;", false),
        ("SELECT stock FROM item WHERE id = :id FOR UPDATE;", false),
        ("SELECT stock FROM item WHERE id = :id; SELECT 1 WHERE :stock > 0;", false),
    ] {
        let report = explored(&format!(
            "CREATE TABLE item (id int PRIMARY KEY, stock int, price int); INSERT INTO item VALUES (7, 5, 9);
            -- no lock
            -- worker A, B: id = 7
            BEGIN; {query}
            UPDATE item SET stock = stock - 1 WHERE id = :id; COMMIT;"
        ));
        // Another doubt comes first, and leaves this one a hint.
        let is_named = says(&report).contains("line 4 is never used");
        assert_eq!(is_named, is_unused, "{query}");
        assert!(!is_unused || report.answer != Answer::Safe, "{query}");
    }
}
