//! A pass shows what it ends with.

use super::{assert_safe, explored, first_point, graded, says};
use fencelab::wording::Lang;
use fencelab_sql::wording::{self, Topic};

const PAYMENT: &str = include_str!("../../../../tests/cases/passes/same-request.shows.sql");
const ROW: &str = "(`request_id` = 'r1', `amount` = 100)";

#[test]
fn a_payment_that_is_stored_twice_is_the_first_point() {
    let report = explored(PAYMENT);
    assert_safe(&report);
    let expected = format!(
        "In turns, A and B succeed, and `payment` has 2 rows: {ROW}, {ROW}. \
        To forbid such a result, select it below `-- never`."
    );
    assert_eq!(first_point(&report), expected);
    assert!(!says(&report).contains("In turns"), "`check` and `grade` keep their one line");
}

#[test]
fn a_never_forbids_it_and_a_unique_key_mends_it() {
    let never = "-- never\nSELECT request_id FROM payment GROUP BY request_id HAVING count(*) > 1;";
    let forbidden = format!("{PAYMENT}\n{never}");
    super::assert_broken(&explored(&forbidden));

    let report = explored(&forbidden.replace("text NOT NULL", "text NOT NULL UNIQUE"));
    assert_safe(&report);
    let expected = format!("In turns, A succeeds, B is rejected, and `payment` has 1 row: {ROW}.");
    assert_eq!(first_point(&report), expected);
}

#[test]
fn what_has_changed_comes_first_and_the_rest_is_cut() {
    let long = "x".repeat(100);
    let text = format!(
        "CREATE TABLE idle (id int); INSERT INTO idle VALUES (1);
        CREATE TABLE job (id int PRIMARY KEY, note text, b int, c int, d int, runs int);
        INSERT INTO job (id, runs) VALUES (1, 0), (2, 0), (3, 0);
        INSERT INTO job (id, note, runs) VALUES (4, '{long}', 0);
        -- no lock
        -- worker A, B
        UPDATE job SET runs = runs + 1 WHERE id = 4;"
    );
    let point = first_point(&explored(&text));
    let changed = format!("(`id` = 4, `note` = '{}…', `b` = NULL, `runs` = 2, …)", &long[..40]);
    assert!(
        point.contains(&format!("and `job` has 4 rows, 1 of them new or changed: {changed}.")),
        "{point}"
    );
    assert!(!point.contains("idle") && !point.contains("`id` = 1"), "{point}");

    let point =
        first_point(&explored(&format!("{text}\n-- result\nSELECT id FROM job WHERE runs = 1;")));
    assert!(point.contains("and the result has no row."), "{point}");
}

#[test]
fn neither_defaults_nor_other_tables_hide_what_was_written() {
    let point = first_point(&explored(
        "CREATE TABLE a (n int); CREATE TABLE b (n int); CREATE TABLE c (n int);
        CREATE TABLE payment (note text, kind int DEFAULT 1, state int DEFAULT 2, try int DEFAULT 3,
            unit int DEFAULT 4, request_id text, amount int);
        -- no lock
        -- worker A, B
        INSERT INTO a VALUES (1); INSERT INTO b VALUES (1); INSERT INTO c VALUES (1);
        INSERT INTO payment (request_id, amount) VALUES ('r1', 100);",
    ));
    let row =
        "(`kind` = 1, `state` = 2, `try` = 3, `unit` = 4, `request_id` = 'r1', `amount` = 100, …)";
    assert!(point.contains(&format!("`payment` has 2 rows: {row}, {row}")), "{point}");
}

#[test]
fn an_answer_to_an_exercise_shows_none() {
    let report = graded(PAYMENT, "INSERT INTO payment VALUES (:request_id, 100);");
    assert_safe(&report);
    let points = wording::summary(&report, Lang::En).points;
    assert!(points.iter().all(|point| point.topic != Topic::Result));
}
