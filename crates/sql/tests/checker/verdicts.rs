//! What "safe" means.

use crate::{COUPON, PAY, PRICE, WITHDRAW, assert_safe, checked, explored, graded, says};
use fencelab::explore::Answer;
use fencelab_sql::{Cause, EventKind, Place, Report, Settings, Value};
use std::assert_matches;

const FENCE: &str = "ALTER TABLE product ADD fence bigint NOT NULL DEFAULT 0;";

fn cause(report: Report) -> Cause {
    report.example.expect("it's broken").cause
}

#[test]
fn the_example_is_the_late_write() {
    let report = explored(PRICE);
    assert!(report.needs_long_pause);
    let example = report.example.expect("it's broken");
    let expired: Vec<_> = example
        .events
        .iter()
        .filter(|event| event.kind == EventKind::Expired)
        .map(|event| &event.worker)
        .collect();
    assert_eq!(expired, ["A"]);
    assert_eq!(example.cause, Cause::LateWrite(Place { worker: "A".into(), line: 6 }));
    assert_eq!(example.result[0].rows[0], [Value::Integer(7), Value::Integer(90)]);
    assert_eq!(example.right[0].rows[0], [Value::Integer(7), Value::Integer(95)]);
}

#[test]
fn an_example_has_no_pause_if_it_needs_none() {
    let report = graded(PRICE, "UPDATE product SET price = :price");
    assert!(!report.needs_long_pause);
    assert_eq!(cause(report), Cause::WrongWrite(Place { worker: "A".into(), line: 1 }));
}

#[test]
fn doing_less_or_more_is_no_fix() {
    for answer in [
        "",
        "SELECT 1",
        FENCE,
        "UPDATE product SET price = 95 WHERE id = 7",
        "UPDATE product SET price = max(price, :price) WHERE id = :id",
        "UPDATE product SET price = :price WHERE id = :id AND price = 100",
        "UPDATE product SET price = :price WHERE id = :id AND :token > 42",
        "ALTER TABLE product ADD f int; UPDATE product SET price = :price, f = :token WHERE id = :id AND f IS NULL",
        "DELETE FROM product",
    ] {
        assert_eq!(graded(PRICE, answer).answer, Answer::Broken, "{answer}");
    }
}

#[test]
fn any_fix_that_works_passes() {
    for (exercise, answer) in [
        (PRICE, "ALTER TABLE product ADD f bigint; UPDATE product SET price = :price, f = :token WHERE id = :id AND COALESCE(f, 0) < :token"),
        (PRICE, "ALTER TABLE product ADD f bigint; UPDATE product SET price = :price, f = :token WHERE id = :id AND (f IS NULL OR f <= :token)"),
        (
            PRICE,
            "CREATE TABLE fences (id int PRIMARY KEY, fence bigint);
             BEGIN;
             INSERT INTO fences VALUES (:id, :token) ON CONFLICT (id) DO UPDATE SET fence = :token WHERE fences.fence < :token;
             UPDATE product SET price = :price WHERE id = :id;
             COMMIT;",
        ),
        (
            PRICE,
            "ALTER TABLE product ADD fence bigint NOT NULL DEFAULT 0;
             UPDATE product SET price = CASE WHEN fence < :token THEN :price ELSE price END, fence = GREATEST(fence, :token) WHERE id = :id",
        ),
        (COUPON, "CREATE UNIQUE INDEX once ON coupon (customer); INSERT INTO coupon VALUES (:customer) ON CONFLICT DO NOTHING"),
    ] {
        assert_safe(&graded(exercise, answer));
    }
}

#[test]
fn a_worker_may_be_rejected_if_its_work_is_done() {
    let same_prices = PRICE.replace("price = 90", "price = 95");
    assert_safe(&graded(
        &same_prices,
        "UPDATE product SET price = :price WHERE id = :id AND price <> :price",
    ));
}

#[test]
fn a_rejected_worker_rolls_back() {
    let answer = "BEGIN;
        UPDATE account SET balance = balance - :amount WHERE id = :id;
        SELECT 1 FROM account WHERE id = :id AND balance >= 0 FOR UPDATE;
        COMMIT;";
    let one_statement =
        "UPDATE account SET balance = balance - :amount WHERE id = :id AND balance >= :amount";
    assert_safe(&graded(WITHDRAW, one_statement));
    assert_safe(&graded(WITHDRAW, answer));
    let without = answer.replace("BEGIN;", "").replace("COMMIT;", "");
    assert_eq!(graded(WITHDRAW, &without).answer, Answer::Broken);
}

#[test]
fn for_update_locks_nothing_outside_a_transaction() {
    let answer = "SELECT balance FROM account WHERE id = :id AND balance >= :amount FOR UPDATE;
        UPDATE account SET balance = :balance - :amount WHERE id = :id;";
    assert_eq!(graded(WITHDRAW, answer).answer, Answer::Broken);
}

#[test]
fn a_success_has_to_be_one_that_the_exercise_allows() {
    let answer = "UPDATE account SET balance = balance - :amount WHERE id = :id AND balance >= :amount; -- 0 rows is fine";
    let last = Place { worker: "C".into(), line: 1 };
    assert_eq!(cause(graded(WITHDRAW, answer)), Cause::WrongSuccess(last));
}

#[test]
fn short_pauses_keep_the_lease() {
    let settings = Settings { short_pauses: true, ..Settings::default() };
    let report = checked(WITHDRAW, None, settings).expect("it's readable");
    assert!(says(&report).contains("as long as no pause outlasts a lease"), "{}", says(&report));
}

#[test]
fn faults_need_more_than_a_fence() {
    let by = |answer: &str, crashes, lost_answers| {
        let settings = Settings { faults: 1, crashes, lost_answers, ..Settings::default() };
        checked(PAY, Some(answer), settings).expect(answer)
    };
    let plain = "UPDATE account SET balance = balance - :amount WHERE id = :id";
    assert_safe(&graded(PAY, plain));
    assert!(
        matches!(cause(by(plain, false, true)), Cause::LostAnswer(fault) if fault.place.line == 1)
    );
    assert_matches!(cause(by(plain, true, false)), Cause::Crash(fault) if fault.place.line == 1);
    // The resent step is rejected, so its worker starts over.
    let fenced = format!(
        "ALTER TABLE account ADD fence int DEFAULT 0; {} AND fence < :token",
        plain.replace("SET", "SET fence = :token,")
    );
    assert_eq!(by(&fenced, false, true).answer, Answer::Broken);
    let key_apart = format!(
        "CREATE TABLE done (request text PRIMARY KEY); INSERT INTO done VALUES (:request); {plain}"
    );
    assert_eq!(by(&key_apart, true, false).answer, Answer::Broken);
}

#[test]
fn without_a_result_all_columns_count_but_those_for_tokens() {
    let file = |script: &str| {
        format!(
            "CREATE TABLE product (id int PRIMARY KEY, price int); INSERT INTO product VALUES (7, 100);
             -- worker A: price = 41
             -- worker B: price = 42
             {FENCE} {script}"
        )
    };
    let fenced = "UPDATE product SET price = :price, fence = :token";
    assert_safe(&explored(&file(&format!("{fenced} WHERE id = 7 AND fence < :token"))));
    let example = explored(&file(fenced)).example.expect("it's broken");
    assert_eq!(example.result[0].columns, ["id", "price"]);
}

#[test]
fn of_a_whole_file_only_the_script_is_the_answer() {
    let same_prices = PRICE.replace("price = 90", "price = 95");
    assert_safe(&explored(&same_prices));
    assert_eq!(graded(PRICE, &same_prices).answer, Answer::Broken);
}

#[test]
fn a_safe_answer_says_what_was_not_exercised() {
    let mistyped = says(&explored(&PRICE.replace("B: id = 7", "B: id = 77")));
    assert!(mistyped.contains("no more than 1 of the workers"), "{mistyped}");
    let blind =
        says(&explored(&PRICE.replace("price FROM product", "price FROM product WHERE id = 8")));
    assert!(blind.contains("always what it was at the start"), "{blind}");
    assert!(!says(&explored(PAY)).contains("Note"));
}

#[test]
fn an_example_says_if_only_the_order_is_wrong() {
    let other_order = |text| explored(text).example.expect("it's broken").other_order;
    assert_eq!(other_order(PRICE), Some(vec!["B".into(), "A".into()]));
    assert_eq!(other_order(COUPON), None);
}
