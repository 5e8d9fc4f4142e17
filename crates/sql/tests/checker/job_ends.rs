//! `-- ends the job`.

use crate::{assert_broken, assert_safe, checked, explored, first_point, graded, says, with_crash};
use fencelab::wording::Lang;
use fencelab_sql::{Rule, Settings};

const CHARGED: &str = include_str!("../../../../tests/cases/timeouts/charged-after-expiry.sql");
const PAID: &str = include_str!("../../../../tests/cases/timeouts/paid-after-expiry.broken.sql");
const CHARGE: &str = "INSERT INTO charge VALUES (1);";
const GUARD: &str = " AND state = 'running';";

fn job() -> String {
    CHARGED.replace(CHARGE, "")
}

fn guarded_payment() -> String {
    PAID.replace("id = 1;", "id = 1 AND state = 'pending';")
}

#[test]
fn a_guarded_worker_may_lose_its_job() {
    for text in [
        job(),
        job().replace("worker A", "worker A, B"),
        job().replace(GUARD, &format!("{GUARD} -- 0 rows is fine")),
        job().replace("-- no lock", "").replace("'ready';", "'ready'; -- takes the lock"),
        guarded_payment(),
    ] {
        for report in [explored(&text), with_crash(&text)] {
            assert_safe(&report);
            assert_eq!(report.hints, [], "{text}");
        }
    }
}

#[test]
fn nobody_may_change_what_has_ended_a_job() {
    for text in [
        PAID.to_owned(),
        job().replace(GUARD, ";"),
        job().replace(GUARD, ";").replace("SELECT id, state FROM job;", ""),
        // The retry revives it.
        job().replace("state = 'ready'", "state <> 'done'"),
    ] {
        let report = explored(&text);
        assert!(says(&report).contains("Reaper has ended the job on line"), "{}", says(&report));
        assert_eq!(report.example.map(|example| example.rule), Some(Rule::EndedJob));
    }
}

#[test]
fn other_rows_and_columns_may_still_change() {
    let other_row = job().replace("'ready', 0)", "'ready', 0), (2, 'expired', 0)").replace(
        "-- result",
        "-- worker C\nUPDATE job SET state = 'ready' WHERE id = 2;\n-- result",
    );
    assert_safe(&explored(&other_row));
    assert_safe(&explored(
        &CHARGED.replace(CHARGE, "UPDATE job SET until_at = :now + 60 WHERE id = 1;"),
    ));
}

#[test]
fn a_reaper_may_not_end_a_job_that_is_done() {
    let text = job()
        .replace("UPDATE job SET state = 'expired'", "SELECT id FROM job")
        .replace("< :now;", "< :now;\nUPDATE job SET state = 'expired' WHERE id = 1;");
    let report = explored(&text);
    assert_broken(&report);
    assert!(says(&report).contains("Reaper's check on line 10 passes"), "{}", says(&report));
}

#[test]
fn a_reaper_has_to_finish_its_own_work() {
    let apart = job().replace("-- result", &format!("{CHARGE}\n-- result"));
    assert_safe(&explored(&apart));
    assert_broken(&with_crash(&apart));
    let together =
        apart.replace("Reaper\n", "Reaper\nBEGIN;").replace("-- result", "COMMIT;\n-- result");
    assert_safe(&with_crash(&together));
}

#[test]
fn a_write_that_is_left_behind_comes_first() {
    let point = first_point(&explored(CHARGED));
    assert!(
        point.contains("`charge` on line 7 is left behind") && point.contains("`-- never`"),
        "{point}"
    );

    let forbidden =
        format!("{CHARGED}-- never\nSELECT id FROM job, charge WHERE state = 'expired';");
    let said = says(&explored(&forbidden));
    assert!(said.contains("your `-- never` query on line 15 finds a row (`id` = 1)"), "{said}");

    let together = forbidden
        .replace(CHARGE, &format!("BEGIN; {CHARGE}"))
        .replace(GUARD, &format!("{GUARD} COMMIT;"));
    assert_safe(&explored(&together));
}

#[test]
fn without_the_comment_the_verdict_stays_and_the_first_point_offers_it() {
    let unmarked = |text: &str| explored(&text.replace("ends the job", "0 rows is fine"));
    let guarded = unmarked(&job());
    assert_broken(&guarded);
    assert!(first_point(&guarded).contains("`-- ends the job`"), "{}", says(&guarded));
    assert!(!says(&guarded).contains("WHERE isn't true"), "{}", says(&guarded));

    for text in [&job().replace(GUARD, ";"), PAID] {
        let report = unmarked(text);
        assert_safe(&report);
        let point = first_point(&report);
        assert!(point.contains("can overwrite") && point.contains("`-- ends the job`"), "{point}");
    }
    for text in [job().replace("'expired'", "'ready'"), guarded_payment()] {
        assert_eq!(unmarked(&text).hints, [], "{text}");
    }
}

#[test]
fn a_comment_that_does_not_count_is_named() {
    for text in [
        PAID.replace("ends the job", "end the job."),
        PAID.replace("the job", "the job -- 0 rows is fine"),
        PAID.replace("-- ends", "\n-- ends"),
        PAID.replace("-- worker Reaper", "").replace("Pay", "A, B"),
    ] {
        assert!(first_point(&explored(&text)).contains("had no effect"), "{text}");
    }
}

#[test]
fn only_the_exercise_decides_whether_a_job_may_end() {
    assert_safe(&graded(PAID, &guarded_payment()));
    assert_broken(&graded(PAID, PAID));
    let unmarked = PAID.replace("-- ends the job", "");
    let mistake = checked(PAID, Some(&unmarked), Settings::default()).expect_err("it has no mark");
    assert!(mistake.help(Lang::En).contains("`-- ends the job`"));
    assert_broken(&graded(&job().replace("-- ends the job", ""), &job()));
}

#[test]
fn a_job_may_be_handed_back_once_and_then_fail_for_good() {
    let condition = "WHERE id = 1 AND state = 'running' AND until_at < :now";
    let hand_back =
        format!("UPDATE job SET state = 'ready' {condition} AND attempt < 2; -- 0 rows is fine\n");
    let fail =
        format!("UPDATE job SET state = 'failed' {condition} AND attempt >= 2; -- ends the job\n");
    let start = "CREATE TABLE job (id int PRIMARY KEY, state text, attempt int, until_at bigint);
        CREATE TABLE invoice (job int);
        INSERT INTO job VALUES (1, 'ready', 0, 0);
        -- worker A, B
        UPDATE job SET state = 'running', attempt = attempt + 1, until_at = :now + 60 WHERE id = 1 AND state = 'ready' RETURNING attempt; -- takes the lock
        BEGIN;
        UPDATE job SET state = 'done' WHERE id = 1 AND state = 'running' AND attempt = :attempt;
        INSERT INTO invoice VALUES (1);
        COMMIT;
        -- worker Reaper\n";
    let result = "-- result\nSELECT state FROM job; SELECT job FROM invoice;";

    let text = format!("{start}{hand_back}{fail}{result}");
    assert_safe(&explored(&text));
    let one_fault = Settings { faults: 1, ..Settings::default() };
    assert_safe(&checked(&text, None, one_fault).expect("it runs"));
    assert_broken(&explored(&text.replace(" AND state = 'running' AND attempt = :attempt", "")));

    let point = first_point(&explored(&format!("{start}{fail}{hand_back}{result}")));
    assert!(point.starts_with("Line 11 never ended a job"), "{point}");
}
