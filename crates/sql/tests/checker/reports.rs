//! A verdict says so if the rows are right, and only the reports of success are wrong.

use crate::{assert_broken, explored, says, with_crash};
use fencelab::wording::Lang;
use fencelab_sql::wording;

const INSERT_IGNORE: &str = include_str!("../../../../tests/cases/claims/insert-ignore.says.sql");
const REFUND: &str = include_str!("../../../../tests/cases/claims/refund.says.sql");

const RIGHT_ROWS: &str = "the rows are right in every order";

#[test]
fn right_rows_come_first_and_no_write_is_blamed() {
    for text in [INSERT_IGNORE, REFUND] {
        let report = explored(text);
        assert_broken(&report);
        let said = says(&report);
        assert!(wording::summary(&report, Lang::En).verdict.contains(RIGHT_ROWS), "{said}");
        assert!(said.contains("acts on a success") && !said.contains("write"), "{said}");
    }
}

/// The first wrong order has no crash, and ends with the right balance. A crash before the refund doesn't.
#[test]
fn one_order_with_right_rows_says_nothing_about_the_others() {
    let report = with_crash(REFUND);
    assert_eq!(report.example.as_ref().expect("it's broken").damage, None);
    assert!(!says(&report).contains(RIGHT_ROWS), "{}", says(&report));
}

#[test]
fn rows_that_only_look_right_after_a_lost_write_are_not_called_right() {
    for statements in [
        "SELECT 1 FROM seat WHERE owner = 0; UPDATE seat SET owner = :me WHERE id = 1;",
        "SELECT free FROM seat WHERE id = 1; UPDATE seat SET free = :free - 1 WHERE id = 1 AND :free > 0;",
    ] {
        let said = says(&explored(&format!(
            "CREATE TABLE seat (id int PRIMARY KEY, owner int, free int); INSERT INTO seat VALUES (1, 0, 1);
            -- no lock
            -- worker A: me = 1
            -- worker B: me = 2
            {statements}"
        )));
        assert!(said.contains("is stale when it writes"), "{said}");
    }
}
