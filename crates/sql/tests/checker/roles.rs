//! Workers with statements of their own.

use crate::{assert_safe, checked, explored, graded, says};
use fencelab::{explore::Answer, wording::Lang};
use fencelab_sql::{DoubtKind, Settings};

const ORDER: &str = include_str!("../../../../tests/cases/leases/cancel-and-pay.broken.sql");

const JOB: &str = "CREATE TABLE job (id int PRIMARY KEY, state text NOT NULL, attempt int NOT NULL, started_at bigint);
CREATE TABLE invoice (job int NOT NULL);
INSERT INTO job VALUES (1, 'ready', 0, NULL);
-- no lock
-- worker A, B
UPDATE job SET state = 'running', attempt = attempt + 1, started_at = :now WHERE id = 1 AND state = 'ready' RETURNING attempt;
BEGIN;
UPDATE job SET state = 'done' WHERE id = 1 AND state = 'running' AND attempt = :attempt;
INSERT INTO invoice VALUES (1);
COMMIT;
-- worker Reaper
UPDATE job SET state = 'ready' WHERE id = 1 AND state = 'running' AND started_at < :now - 300;
-- result
SELECT job FROM invoice;";

fn fixed_order() -> String {
    ORDER.replace("cancelled = 1 WHERE id = 1", "cancelled = 1 WHERE id = 1 AND paid = 0")
}

#[test]
fn each_worker_runs_the_statements_below_its_line() {
    let said = says(&explored(ORDER));
    assert!(
        said.contains("Cancel's check on line 9 passes, Pay then changes `paid` on line 6"),
        "{said}"
    );
    assert_safe(&explored(&fixed_order()));
}

#[test]
fn a_role_has_only_its_own_values() {
    let text = fixed_order()
        .replace("worker Pay", "worker Pay: id = 1, by = 'card'")
        .replace("paid = 1 WHERE id = 1", "paid = 1 WHERE id = :id");
    assert_safe(&explored(
        &text.replace("cancelled = 1 WHERE id = 1", "cancelled = 1 WHERE id = :id"),
    ));
    let mistake =
        checked(&text.replace("cancelled = 1", "cancelled = :by"), None, Settings::default());
    assert!(mistake.expect_err("Cancel has no such value").message(Lang::En).contains("`:by`"));
}

#[test]
fn a_reaper_takes_the_job_from_a_paused_worker() {
    let said = says(&explored(&JOB.replace(" AND state = 'running' AND attempt = :attempt", "")));
    assert!(said.starts_with("It can go wrong if A is paused for more than 5 min."), "{said}");
    assert_safe(&explored(JOB));
}

#[test]
fn a_reaper_runs_again_after_a_crash() {
    let crash = Settings::default().with_one_fault(&["crash".to_owned()]).expect("it's a kind");
    assert_safe(&checked(JOB, None, crash).expect("it runs"));
    let idle = JOB.replace("'running' AND started_at", "'runing' AND started_at");
    assert_eq!(checked(&idle, None, crash).expect("it runs").answer, Answer::Broken);
    assert!(says(&explored(&idle)).contains("line 12 never changed a row"));
}

#[test]
fn the_success_of_a_reaper_alone_proves_nothing() {
    let text =
        JOB.replace("(1, 'ready'", "(1, 'new'").replace("- 300;", "- 300; -- 0 rows is fine");
    assert_eq!(explored(&text).doubt.map(|doubt| doubt.kind), Some(DoubtKind::NobodySucceeds));
}

#[test]
fn an_answer_has_to_say_whose_statements_are_whose() {
    assert_safe(&graded(ORDER, &fixed_order()));
    let mistake =
        checked(ORDER, Some("UPDATE orders SET paid = 1 WHERE id = 1;"), Settings::default());
    assert!(mistake.expect_err("it has one role").help(Lang::En).contains("`-- worker` lines"));
}

#[test]
fn only_a_server_can_rule_out_a_deadlock_that_the_locks_allow() {
    let [first, second] =
        [1, 2].map(|id| format!("UPDATE orders SET paid = paid + 1 WHERE id = {id};"));
    let (setup, _) = ORDER.split_once("-- worker").expect("it has workers");
    let crossed = format!(
        "{setup}-- worker A\nBEGIN; {first} {second} COMMIT;\n-- worker B\nBEGIN; {second} {first} COMMIT;"
    );
    let denying = Settings { denies_deadlock: true, ..Settings::default() };
    assert_safe(&explored(&crossed));
    assert!(
        says(&checked(&crossed, None, denying).expect("it runs")).contains("together with `--on`")
    );
    assert_safe(&checked(&fixed_order(), None, denying).expect("it runs"));
}
