//! A misspelt special comment is a mistake, and a remark that only resembles one isn't.

use crate::{PRICE, assert_safe, checked, graded};
use fencelab::wording::Lang;
use fencelab_sql::{Exercise, Settings, is_script};

const STOCK: &str = include_str!("../../../../tests/cases/verdicts/misspelt-worker.refused.sql");

fn with_comment(comment: &str) -> String {
    STOCK.replace("-- wroker C", comment)
}

#[track_caller]
fn assert_almost(text: &str, line: u32, meant: &str) {
    let mistake = Exercise::parse(text).expect_err(text);
    let all: Vec<_> = mistake.all().map(|own| (own.line, own.message(Lang::En))).collect();
    assert!(all.contains(&(line, format!("this comment is almost `-- {meant}`"))), "{text}{all:?}");
}

#[test]
fn a_near_miss_of_a_workers_line_is_a_mistake() {
    for comment in [
        "-- wroker C",
        "-- woker reaper",
        "-- orker C",
        "-- qorker C, D",
        "-- WORKKER c: id = 7",
        "-- wokrer 丙：id = 7",
        "-- wrokers C, D",
        "-- wroker B",
        "-- wroker C id = 7",
        "-- wroker C (the reaper)",
        "-- worked C",
        "-- workers C, D",
        "-- workers reaper: id = 7",
        "-- worker: C",
        "-- workerC",
        "-- worker C.",
        "-- worker C and D",
        "-- worker C (the reaper)",
        "-- worker C, the reaper",
        "-- worker C -- monthly fee",
        "-- wroker C - refund",
        "--- worker C",
        "# worker C",
        "/* worker C: id = 7 */",
    ] {
        assert_almost(&with_comment(comment), 5, "worker");
    }
}

#[test]
fn a_script_is_recognised_even_if_every_worker_is_misspelt() {
    let text = STOCK.replace("worker", "wroker");
    assert!(is_script(&text));
    assert_almost(&text, 3, "worker");
    assert_almost(&text, 5, "worker");

    let mistake = checked(&PRICE.replace("-- worker", "-- werker"), None, Settings::default());
    assert_eq!(mistake.expect_err("it has no workers").all().count(), 2, "one for each line");
}

#[test]
fn a_slip_in_another_special_comment_is_a_mistake() {
    for (comment, meant) in [
        ("-- no lokc", "no lock"),
        ("-- on lock", "no lock"),
        ("-- taeks the lock", "takes the lock"),
        ("-- takes teh lock", "takes the lock"),
        ("-- takes lcok", "takes the lock"),
        ("-- ends the jbo", "ends the job"),
        ("-- 0 rwos is fine", "0 rows is fine"),
        ("-- O rows is fine", "0 rows is fine"),
        ("-- longest puase 10m", "longest pause"),
        ("-- longst pause: 10m", "longest pause"),
    ] {
        assert_almost(&with_comment(comment), 5, meant);
        assert_almost(&with_comment("").replacen("'x';", &format!("'x'; {comment}"), 1), 4, meant);
    }
    let forbidden = "-- nevr below zero\nSELECT qty FROM stock WHERE qty < 0;";
    assert_almost(&(with_comment("") + forbidden), 7, "never");
}

#[test]
fn a_remark_that_resembles_a_special_comment_stays_a_remark() {
    for comment in [
        "-- workers compete here",
        "-- workers compete",
        "-- workers",
        "-- workers: 2",
        "-- workers A and B",
        "-- workers set qty = 0",
        "-- worker A (the slow one)",
        "-- worker C would come too late",
        "-- worker_id",
        "-- worker抢锁",
        "-- -- worker C",
        "-- work",
        "-- work C",
        "-- worked",
        "-- worked example",
        "-- worked OK",
        "-- no luck",
        "-- marker",
        "-- marker A",
        "-- no clock",
        "-- now lock",
        "-- unlock",
        "-- sends the job",
        "-- takes lock 2",
        "-- 1 row is fine",
        "-- newer rows win",
    ] {
        assert!(Exercise::parse(&with_comment(comment)).is_ok(), "{comment}");
    }
}

#[test]
fn a_misspelling_costs_an_answer_no_score() {
    let answer = "ALTER TABLE product ADD fence bigint NOT NULL DEFAULT 0;
        -- wroker C
        UPDATE product SET price = :price, fence = :token WHERE id = :id AND fence < :token; -- no lokc";
    assert_safe(&graded(PRICE, answer));
}
