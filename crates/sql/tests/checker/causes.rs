//! The first sentence names the mistake.

use crate::{COUPON, PAY, PRICE, WITHDRAW, assert_safe, checked, explored, graded, says};
use fencelab::wording::Lang;
use fencelab_sql::{Report, Settings, wording};

const FENCED: &str =
    "UPDATE product SET price = :price, fence = :token WHERE id = :id AND fence < :token;";
const READ: &str = "SELECT balance FROM account WHERE id = :id AND balance >= :amount";
const WRITE: &str = "UPDATE account SET balance = :balance - :amount WHERE id = :id;";

/// The script begins on line 1.
fn with_fence(script: &str) -> Report {
    graded(PRICE, &format!("ALTER TABLE product ADD fence bigint DEFAULT 0; {script}"))
}

#[track_caller]
fn assert_says(report: &Report, words: &str) {
    assert!(says(report).contains(words), "{}", says(report));
    assert!(wording::answer(report, Lang::Zh).starts_with("可能出错"));
}

fn note(report: &Report) -> String {
    wording::note(report.example.as_ref().expect("it's broken"), Lang::En).unwrap_or_default()
}

#[test]
fn a_stale_read_is_named_with_the_write_that_has_changed_it() {
    assert_eq!(
        says(&graded(WITHDRAW, &format!("{READ};\n{WRITE}"))),
        "It can go wrong: what A has read on line 1 is stale when it writes on line 2. \
         Why: A reads `balance` = 100 on line 1, B then changes it on line 2, \
         and A's write on line 2 still relies on the old value."
    );
    let subtracts = graded(WITHDRAW, &format!("{READ};\n{}", WRITE.replace(":balance", "balance")));
    assert_says(&subtracts, "check on line 1 passes");
    assert_says(&subtracts, "then changes `balance` on line 2");
    assert_says(&explored(COUPON), "A's check on line 6 passes, B then changes `coupon` on line 7");
}

#[test]
fn a_lost_update_is_a_stale_read_even_if_both_write_the_same_value() {
    let report = explored(
        "CREATE TABLE item (id int PRIMARY KEY, stock int); INSERT INTO item VALUES (7, 2);
        -- worker A, B, C: id = 7
        SELECT stock FROM item WHERE id = :id AND stock > 0;
        UPDATE item SET stock = :stock - 1 WHERE id = :id;",
    );
    assert_says(&report, "B reads `stock` = 1 on line 3, C then changes it on line 4");
}

#[test]
fn a_read_that_would_now_pick_another_row_has_no_changed_value() {
    let report = explored(
        "CREATE TABLE mail (id int PRIMARY KEY, sends int); INSERT INTO mail VALUES (1, 0), (2, 0);
        -- worker A, B
        SELECT id FROM mail WHERE sends = 0 ORDER BY id LIMIT 1;
        UPDATE mail SET sends = sends + 1 WHERE id = :id;",
    );
    assert_says(&report, "A's check on line 3 passes, B then changes `sends` on line 4");
}

#[test]
fn the_write_that_uses_a_stale_value_is_named() {
    let report = explored(
        "CREATE TABLE item (id int PRIMARY KEY, stock int CHECK (stock >= 0));
        CREATE TABLE a_sale (id int PRIMARY KEY); INSERT INTO item VALUES (7, 1);
        -- no lock
        -- worker A: sale = 1
        -- worker B: sale = 2
        SELECT stock FROM item WHERE id = 7;
        UPDATE item SET stock = :stock - 1 WHERE id = 7;
        INSERT INTO a_sale VALUES (:sale);",
    );
    assert_says(&report, "write on line 7 still relies on the old value");
}

#[test]
fn what_fails_to_protect_a_read_is_named() {
    let fenced = WRITE.replace(" WHERE", ", fence = :token WHERE fence < :token AND");
    for (script, clue) in [
        (format!("{READ} FOR UPDATE; {WRITE}"), "`FOR UPDATE` has no transaction"),
        (format!("BEGIN; {READ} FOR UPDATE; COMMIT; {WRITE}"), "ends at `COMMIT`"),
        (format!("BEGIN; {READ}; {WRITE} COMMIT"), "A plain SELECT locks nothing"),
        (
            format!("ALTER TABLE account ADD fence bigint DEFAULT 0; {READ}; {fenced}"),
            "not the read",
        ),
    ] {
        assert_says(&graded(WITHDRAW, &script), clue);
    }
}

#[test]
fn a_read_that_nothing_uses_is_not_blamed() {
    let script = "SELECT price AS old FROM product WHERE id = :id;\nUPDATE product SET price = :price WHERE id = :id";
    for script in [script.to_owned(), format!("{script};\nSELECT :old")] {
        assert_says(&graded(PRICE, &script), "lease has expired, but its write on line 2");
    }
}

#[test]
fn the_line_that_does_the_damage_is_blamed() {
    let unfenced = "UPDATE product SET price = :price WHERE id = :id;";
    let harmless = "UPDATE product SET fence = GREATEST(fence, :token) WHERE id = :id;";
    for (script, line) in [
        (format!("{unfenced}\n{FENCED}"), 1),
        (format!("{FENCED}\n{unfenced}"), 2),
        (format!("{unfenced}\n{harmless}"), 1),
        (format!("BEGIN;\n{unfenced}\n{harmless}\nCOMMIT"), 2),
    ] {
        assert_says(&with_fence(&script), &format!("its write on line {line} still gets through"));
    }
}

#[test]
fn without_a_pause_the_row_and_the_line_are_named() {
    for (script, words) in [
        (
            "SELECT 1;\nUPDATE product SET price = :price;\nSELECT 2",
            "paused, A writes on line 2, and then the row with `id` = 8 has `price` = 90 instead of 500.",
        ),
        ("SELECT 1;\nSELECT 2", "A ends on line 2 while the row with `id` = 7 has `price` = 100"),
        (
            &format!("{FENCED}\nINSERT INTO product VALUES (9, 1, 0)"),
            "line 2, and then there's one row too many (`id` = 9",
        ),
        (
            &format!("{FENCED}\nDELETE FROM product WHERE id = 8"),
            "line 2, and then a row is missing (`id` = 8",
        ),
    ] {
        assert_says(&with_fence(script), words);
    }
}

#[test]
fn the_usual_slips_with_a_fence_are_named() {
    let unstored = FENCED.replace(", fence = :token", "");
    for (script, words) in [
        (unstored.clone(), "no row ever stores one."),
        (FENCED.replace(":price", "90"), "never uses the request's `:price`"),
        (FENCED.replace("< :token", "< ':token'"), "In quotes, `:token` is just a text"),
        (FENCED.replace(";", " OR fence = 0;"), "Are parentheses missing?"),
        (FENCED.replace(",", " AND"), "separates its columns with commas"),
        (FENCED.replace('<', ">") + " -- 0 rows is fine", "Line 1 matches no row"),
        (
            FENCED.replace('<', "<>"),
            "`fence` is 42 by then, and its WHERE still holds for token 41.",
        ),
        (FENCED.replace('<', ">"), "Its WHERE isn't true for the row with `id` = 7, `fence` = 0."),
        (FENCED.replace(" AND fence < :token", ""), "Its WHERE doesn't compare the token"),
        (format!("{FENCED}\n{FENCED}"), "A has written, and is still rejected on line 2"),
        (format!("{FENCED}\n{FENCED}"), "`fence` already has its own token"),
        (
            format!("{unstored}\nUPDATE product SET fence = :token WHERE id = :id"),
            "line 1 still gets through.",
        ),
    ] {
        assert_says(&with_fence(&script), words);
    }
    let nullable = graded(PRICE, &format!("ALTER TABLE product ADD fence bigint; {FENCED}"));
    assert_says(&nullable, "`fence` is NULL in some row");
}

#[test]
fn a_fault_is_told_with_what_comes_of_it() {
    let crashes = Settings { faults: 1, lost_answers: false, ..Settings::default() };
    let pay = "UPDATE account SET balance = balance - :amount WHERE id = :id";
    let key = "CREATE TABLE done (request text PRIMARY KEY); INSERT INTO done VALUES (:request);";
    for (script, words) in [
        (pay.to_owned(), "crashes after line 1 and starts over, so line 1 takes effect twice."),
        (format!("BEGIN;\n{pay};\nCOMMIT"), "commits after line 2, crashes and starts over"),
        (format!("{key}\n{pay}"), "its retry is rejected on line 1, and the rest is never done."),
    ] {
        assert_says(&checked(PAY, Some(&script), crashes).expect("it's readable"), words);
    }
}

#[test]
fn of_several_repeated_writes_the_harmful_one_is_named() {
    let script = "CREATE TABLE done (request text PRIMARY KEY);
        BEGIN; INSERT INTO done VALUES (:request);
        UPDATE account SET balance = balance - :amount WHERE id = :id;
        DELETE FROM done WHERE request = :request; COMMIT";
    let settings = Settings { faults: 1, ..Settings::default() };
    let report = checked(PAY, Some(script), settings).expect("it's readable");
    assert_says(&report, "so line 3 takes effect twice.");
}

#[test]
fn equal_tables_are_replaced_by_what_is_wrong() {
    let covered = "CASE WHEN balance >= :amount THEN :amount ELSE 0 END";
    let report = graded(
        WITHDRAW,
        &format!("UPDATE account SET balance = balance - {covered} WHERE id = :id"),
    );
    assert_says(&report, "C gets past line 1 and succeeds, although it should be rejected.");
    assert_says(&report, "Line 1 changes nothing, but it matches a row");
    assert!(note(&report).starts_with("The rows end up right."));
    let example = report.example.expect("it's broken");
    assert_eq!(wording::result_titles(&example, fencelab_sql::Lock::Service, Lang::En), None);
}

#[test]
fn only_generated_ids_may_be_left_out_of_the_result() {
    assert_eq!(
        note(&explored(PRICE)),
        "That's the result of the order B, A, which isn't how they got the lock."
    );
    let log = "CREATE TABLE log (id serial PRIMARY KEY, n int);\n-- worker A: n = 1\n-- worker B: n = 2\n\
               INSERT INTO log (n) VALUES (:n)";
    assert_says(&explored(log), "add the line `-- result`, and below it `SELECT n FROM log;`");
    assert_safe(&explored(&format!("{log};\n-- result\nSELECT n FROM log;")));
    assert_eq!(note(&explored(COUPON)), "");
}

#[test]
fn a_clue_is_about_what_went_wrong_in_this_order() {
    let resets = format!("{FENCED}\nUPDATE product SET fence = 0 WHERE id = :id;");
    assert_says(&with_fence(&resets), "line 2 has lowered `fence`");
    let compares = WRITE.replace(';', " AND balance = :balance; -- 0 rows is fine");
    assert_says(&graded(WITHDRAW, &format!("{READ};\n{compares}")), "Line 2 matches no row, but");
    let raises = "UPDATE product SET fence = :token WHERE id = :id AND fence < :token;
        UPDATE product SET price = :price WHERE id = :id AND fence = :token AND price < 0;";
    assert_says(&with_fence(raises), "Its WHERE isn't true for the row");
}
