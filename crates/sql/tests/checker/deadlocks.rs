//! A pass says in its verdict that its workers can deadlock, and only if they can.

use crate::{assert_safe, checked, explored, first_point};
use fencelab::wording::Lang;
use fencelab_sql::{Report, Settings, wording};

const TRANSFERS: &str = include_str!("../../../../tests/cases/defaults/opposite-transfers.sql");

fn names_deadlock(report: &Report) -> bool {
    assert_safe(report);
    let is_named = wording::summary(report, Lang::En).verdict.contains("can deadlock");
    assert_eq!(wording::summary(report, Lang::Zh).verdict.contains("死锁"), is_named);
    is_named
}

#[test]
fn rows_that_are_locked_in_a_circle_can_deadlock() {
    let report = explored(TRANSFERS);
    assert!(names_deadlock(&report));
    assert!(first_point(&report).contains("wait for each other on line 9"));

    let three = TRANSFERS
        .replace("(2, 100)", "(2, 100), (3, 100)")
        .replace("payee = 1", "payee = 3\n-- worker C: payer = 3, payee = 1");
    assert!(first_point(&explored(&three)).starts_with("A and B and C lock"));
}

#[test]
fn one_order_of_locks_prevents_that() {
    let lock_first = |id| {
        TRANSFERS
            .replace("(2, 100)", "(2, 100), (3, 0)")
            .replace("BEGIN;", &format!("BEGIN; SELECT 1 FROM account WHERE id = {id} FOR UPDATE;"))
    };
    for text in [
        TRANSFERS.replace("payer = 2, payee = 1", "payer = 1, payee = 2"),
        lock_first("LEAST(:payer, :payee)"),
        lock_first("3"),
    ] {
        assert!(!names_deadlock(&explored(&text)), "{text}");
    }

    let in_turns = Settings { short_pauses: true, ..Settings::default() };
    let under_lock = checked(&TRANSFERS.replace("-- no lock", ""), None, in_turns);
    assert!(!names_deadlock(&under_lock.expect("it has no mistake")));
}
