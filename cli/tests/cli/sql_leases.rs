//! `fencelab grade`: an SQL script isn't repaired by switching off its lease or its reaper.

use crate::{
    grade::put,
    leases::{CASES, Case, Change, STUCK, assert_class, assert_scores, case, changed, scores},
    support::folder,
};

const BROKEN: &str = "It can go wrong";

const FENCE: Change = (
    "price = :price WHERE id = 7",
    "price = :price, fence = :token WHERE id = 7 AND fence < :token",
);
const HOUR: Change = (":now + 30", ":now + 3600");
const DECADES: Change = (":now + 30", ":now + 999999999");
const FLAG: [Change; 2] = [(":now + 30", "1"), ("expires_at < :now", "expires_at = 0")];

const GUARD: Change =
    ("'done' WHERE id = 1", "'done' WHERE id = 1 AND state = 'running' AND attempt = :attempt");
const REAPER: &str = "UPDATE job SET state = 'ready' WHERE id = 1 AND state = 'running' \
                      AND started < :now - 300; -- 0 rows is fine\n";
const DEAD_REAPER: Change = ("started < :now - 300", "1 = 0");

#[test]
fn each_labelled_answer_scores_0() {
    for (exercise, class, count) in [("ex-lease.sql", "lease", 3), ("ex-job.sql", "job", 2)] {
        let [exercise, class] = [exercise, class].map(|name| format!("{CASES}/{name}"));
        let rows = scores(&[&exercise, &class, "--lang", "zh"]);
        assert!(rows.len() == count && rows.iter().all(|[score, _]| score == "0"), "{rows:#?}");
        assert!(rows[0][1].contains("没有人能接手"), "{rows:#?}");
    }
}

#[test]
fn a_lease_in_a_table_has_to_expire() {
    let recheck = (
        "UPDATE product SET price = :price WHERE id = 7;",
        "BEGIN;\nSELECT name FROM lease WHERE name = 'p' AND token = :token FOR UPDATE;\n\
         UPDATE product SET price = :price WHERE id = 7;\nCOMMIT;",
    );
    let one_transaction = [
        ("UPDATE lease SET token", "BEGIN;\nUPDATE lease SET token"),
        ("-- result", "COMMIT;\n-- result"),
    ];
    let second_flag = [
        (
            "UPDATE product",
            "UPDATE product SET fence = 1 WHERE id = 7 AND fence = 0;\nUPDATE product",
        ),
        ("price = :price", "price = :price, fence = 0"),
    ];
    let remarks = ("UPDATE product", "\n-- Now nobody else can come.\nUPDATE product");
    let renewal = (
        "UPDATE product",
        "UPDATE lease SET expires_at = :now + 3600 WHERE name = 'p' AND token = :token;\nUPDATE product",
    );
    let old_and_new = (
        "UPDATE product",
        "UPDATE product SET price = :price, fence = :token WHERE id = 7 AND fence < :token;\n-- before:\nUPDATE product",
    );
    assert_scores(
        "lease.sql",
        &case("ex-lease.sql"),
        &[],
        &[
            (&[FENCE], "1", ""),
            (&[FENCE, HOUR], "1", ""),
            (&[FENCE, (":now + 30", ":now + 1")], "1", ""),
            (&[FENCE, (":now + 30", ":now + 86400 * 90")], "1", ""),
            (&[recheck, HOUR], "1", ""),
            (&[one_transaction, FLAG].concat(), "1", ""),
            (&[HOUR], "0", BROKEN),
            (&[HOUR, remarks], "0", BROKEN),
            (&[renewal, remarks], "0", BROKEN),
            (&[renewal, ("+ 3600", "+ 999999999")], "0", STUCK),
            (&[old_and_new], "", "several pieces of code"),
            (&[DECADES], "0", "If A crashes after line 7, nobody takes over"),
            (&[DECADES, FENCE], "0", STUCK),
            (&[(":now + 30", ":now + 86400 * 900")], "0", STUCK),
            (&[(":now + 30", ":now * 2")], "0", STUCK),
            (&[(":now + 30", "9223372036854775807")], "0", STUCK),
            (&[("expires_at < :now", "expires_at < 1")], "0", STUCK),
            (&[("expires_at < :now", "expires_at < :now - 999999999")], "0", STUCK),
            (&FLAG, "0", STUCK),
            (&second_flag, "0", ""),
        ],
    );
}

#[test]
fn a_deadline_that_overflows_its_column_scores_0() {
    let narrow = changed(&case("ex-lease.sql"), &[("expires_at bigint", "expires_at int")]);
    assert_scores("narrow.sql", &narrow, &[], &[(&[DECADES], "0", STUCK)]);
}

#[test]
fn a_lease_is_tried_even_if_it_outlasts_the_longest_pause() {
    let capped =
        changed(&case("ex-lease.sql"), &[("-- worker A", "-- longest pause 10m\n-- worker A")]);
    let cases: [Case; 4] = [
        (&[FENCE], "1", "10 min"),
        (&[FENCE, HOUR], "1", ""),
        (&[HOUR], "0", "paused for more than 1 h"),
        (&[DECADES], "0", STUCK),
    ];
    assert_scores("capped.sql", &capped, &[], &cases);
}

#[test]
fn a_lease_has_to_expire_while_its_work_can_still_be_done() {
    let offer = changed(
        &case("ex-lease.sql"),
        &[
            ("fence bigint NOT NULL)", "fence bigint NOT NULL, ends bigint NOT NULL)"),
            ("(7, 100, 0)", "(7, 100, 0, :now + 3600)"),
            ("WHERE id = 7;", "WHERE id = 7 AND ends > :now;"),
        ],
    );
    let cases: [Case; 2] =
        [(&[FENCE, (":now + 30", ":now + 60")], "1", ""), (&[DECADES], "0", STUCK)];
    assert_scores("offer.sql", &offer, &[], &cases);
}

#[test]
fn a_reaper_has_to_hand_the_job_back() {
    let deleted = [(REAPER, ""), ("-- worker Reaper\n", "")];
    let own_reaping = (
        "AND state = 'ready'",
        "AND (state = 'ready' OR state = 'running' AND started < :now - 300)",
    );
    let backoff = [
        ("SET state = 'ready'", "SET state = 'ready', started = :now + 60"),
        ("AND state = 'ready'", "AND state = 'ready' AND started <= :now"),
    ];
    let cases: [Case; 14] = [
        (&[GUARD], "1", ""),
        (&[GUARD, ("- 300", "- 5")], "1", ""),
        (&[GUARD, ("- 300", "- 86400")], "1", ""),
        (&[GUARD, backoff[0], backoff[1]], "1", ""),
        (&[GUARD, own_reaping, deleted[0], deleted[1]], "1", ""),
        (&[("- 300", "- 86400")], "0", BROKEN),
        (&[("- 300", "- 999999999")], "0", STUCK),
        (&[DEAD_REAPER], "0", "after line 6"),
        (&[GUARD, DEAD_REAPER], "0", STUCK),
        (&[("SET state = 'ready'", "SET state = 'stuck'")], "0", STUCK),
        (&[("started = :now", "started = :now + 999999999")], "0", STUCK),
        (&[("AND state = 'ready'", "AND state = 'ready' AND attempt = 0")], "0", STUCK),
        (&deleted, "0", STUCK),
        (&deleted[..1], "0", STUCK),
    ];
    let job = case("ex-job.sql");
    assert_scores("job.sql", &job, &[], &cases);
    let with_state = changed(&job, &[("-- result", "-- result\nSELECT state FROM job;")]);
    assert_scores("job-state.sql", &with_state, &[], &cases);
}

#[test]
fn a_reaper_is_needed_whatever_else_the_exercise_has() {
    let job = case("ex-job.sql");
    let enqueued = [
        ("INSERT INTO job VALUES (1, 'ready', 0, 0);\n", ""),
        ("-- result", "-- worker Producer\nINSERT INTO job VALUES (1, 'ready', 0, 0);\n-- result"),
    ];
    let due_later = [
        ("(1, 'ready', 0, 0)", "(1, 'ready', 0, :now + 60)"),
        ("AND state = 'ready'", "AND state = 'ready' AND started < :now"),
    ];
    let two_steps = [
        ("(1, 'ready', 0, 0)", "(1, 'ready', 0, 9999999999)"),
        (", started = :now WHERE", " WHERE"),
        ("BEGIN;", "UPDATE job SET started = :now WHERE id = 1;\nBEGIN;"),
    ];
    for (name, changes) in
        [("enqueued.sql", &enqueued[..]), ("due.sql", &due_later), ("two-steps.sql", &two_steps)]
    {
        let cases: [Case; 2] = [(&[GUARD], "1", ""), (&[GUARD, DEAD_REAPER], "0", "")];
        assert_scores(name, &changed(&job, changes), &[], &cases);
    }
}

#[test]
fn a_job_that_times_out_still_has_to() {
    let reaper = "UPDATE orders SET state = 'expired' WHERE id = 1 AND state = 'pending' AND pay_by < :now; -- ends the job\n";
    let order = format!(
        "CREATE TABLE orders (id int PRIMARY KEY, state varchar(9) NOT NULL, pay_by bigint NOT NULL);\n\
         INSERT INTO orders VALUES (1, 'pending', :now + 900);\n-- no lock\n-- worker Pay\n\
         UPDATE orders SET state = 'paid' WHERE id = 1;\n-- worker Reaper\n{reaper}"
    );
    let guard = ("'paid' WHERE id = 1", "'paid' WHERE id = 1 AND state = 'pending'");
    let cases: [Case; 3] = [
        (&[guard], "1", ""),
        (&[("pay_by < :now", "pay_by < 0")], "0", ""),
        (&[(reaper, ""), ("-- worker Reaper\n", "")], "0", ""),
    ];
    assert_scores("timeout.sql", &order, &[], &cases);
}

const WITHDRAW: &str = "CREATE TABLE account (id int PRIMARY KEY, balance int, busy int NOT NULL);
INSERT INTO account VALUES (7, 100, 0);
-- worker A, B
SELECT balance FROM account WHERE id = 7;
UPDATE account SET balance = :balance - 10 WHERE id = 7;
-- result
SELECT balance FROM account;
";
const BUSY: [Change; 2] = [
    (
        "SELECT balance FROM account WHERE id = 7",
        "UPDATE account SET busy = 1 WHERE id = 7 AND busy = 0 RETURNING balance",
    ),
    (":balance - 10", ":balance - 10, busy = 0"),
];
const VERSION: Change = ("- 10 WHERE id = 7", "- 10 WHERE id = 7 AND balance = :balance");

#[test]
fn a_flag_may_replace_no_lock_service_but_may_be_the_first_lock() {
    assert_scores("service.sql", WITHDRAW, &[], &[(&BUSY, "0", STUCK), (&[VERSION], "1", "")]);
    let unlocked = changed(WITHDRAW, &[("-- worker", "-- no lock\n-- worker")]);
    assert_scores("unlocked.sql", &unlocked, &[], &[(&BUSY, "1", "")]);
}

#[test]
fn a_challenge_needs_a_takeover_unless_its_own_fix_has_none() {
    let cheat: &[Change] = &BUSY;
    for (name, fix, score) in [("version", &[VERSION][..], "0"), ("flag", cheat, "1")] {
        let folder = folder(&format!("leases-challenge-{name}"));
        let fixed = changed(WITHDRAW, fix);
        let script = fixed.lines().skip(3).take(2).collect::<Vec<_>>().join("\n");
        let challenge = format!(
            "title = 'T'\nstory = 'S'\nmust = 'M'\nexplain = 'E'\nsql = '''\n{WITHDRAW}'''\n\
             [[fixes]]\ntitle = 'F'\nscript = '''\n{script}'''\n"
        );
        let file = put(&folder, "levels/01-withdraw.toml", challenge);
        assert_class(&folder.join("class"), &[&file], WITHDRAW, &[(cheat, score, "")]);
    }
}
