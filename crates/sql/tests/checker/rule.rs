//! The points of the rule, its three comments, and further data.

use crate::{PRICE, WITHDRAW, assert_safe, checked, explored, graded, says};
use fencelab::{explore::Answer, wording::Lang};
use fencelab_sql::{Exercise, Report, Rule, Script, Settings, Sqlite, Value, check, json};

const FENCE: &str = "ALTER TABLE product ADD fence bigint NOT NULL DEFAULT 0;";
const UNFENCED: &str = "UPDATE product SET price = :price WHERE id = :id;";
const FENCED: &str =
    "UPDATE product SET price = :price, fence = :token WHERE id = :id AND fence < :token;";
const NEGATIVE: &str = "-- never\nSELECT balance FROM account WHERE balance < 0;\n";

fn violated(report: Report) -> Option<Rule> {
    report.example.map(|example| example.rule)
}

fn graded_by(exercise: &Exercise, answer: &str) -> Report {
    let database = &mut Sqlite::new().expect("it opens");
    check(database, exercise, Some(&Script::read(answer)), Settings::default()).expect(answer)
}

#[test]
fn a_late_write_is_harm_even_if_a_retry_would_paint_over_it() {
    let example =
        graded(PRICE, &format!("{FENCE} {UNFENCED} {FENCED}")).example.expect("it's broken");
    assert_eq!((example.rule, example.right_order), (Rule::FirstTries, vec!["B".to_owned()]));
    assert_eq!(example.result[0].rows[0][1], Value::Integer(90));
    assert_eq!(example.right[0].rows[0][1], Value::Integer(95));
    let own_script = PRICE.replace(UNFENCED, &format!("{FENCE} {UNFENCED} {FENCED}"));
    assert_eq!(violated(explored(&own_script)), Some(Rule::FirstTries));
}

#[test]
fn a_rejected_worker_may_have_done_a_part() {
    let half = FENCED.replace(":price", "0");
    assert_safe(&graded(PRICE, &format!("{FENCE} {half} {}", FENCED.replace('<', "="))));
}

#[test]
fn a_challenge_can_ask_for_the_right_result_after_every_step() {
    let repaired = format!(
        "{FENCE} ALTER TABLE product ADD newest int;
         {} -- 0 rows is fine
         {UNFENCED}
         UPDATE product SET price = newest WHERE id = :id;",
        FENCED.replace("SET price", "SET newest")
    );
    let mut exercise = Exercise::read(PRICE);
    assert_safe(&graded_by(&exercise, &repaired));
    exercise.is_judged_at_every_step = true;
    assert!(says(&graded_by(&exercise, &repaired)).contains("write on line 3 still gets through"));
}

#[test]
fn nothing_forbidden_is_ever_committed() {
    let take = "UPDATE account SET balance = balance - :amount WHERE id = :id RETURNING balance;";
    let refund = "UPDATE account SET balance = balance + CASE WHEN :balance < 0 THEN :amount ELSE 0 END WHERE id = :id;";
    let check = "SELECT 1 WHERE :balance >= 0;";
    let before_result = WITHDRAW.replace("-- result", &format!("{NEGATIVE}-- result"));
    for exercise in [format!("{WITHDRAW}{NEGATIVE}"), before_result] {
        let report = graded(&exercise, &format!("{take}\n{refund}\n{check}"));
        let said = says(&report);
        assert!(
            said.contains("C writes on line 1, and then the tables show `balance` = -10"),
            "{said}"
        );
        assert_eq!(violated(report), Some(Rule::Never));
        assert_safe(&graded(&exercise, &format!("BEGIN; {take} {check} COMMIT")));
    }
}

#[test]
fn nor_at_the_start_or_within_a_retry() {
    let at_start = explored(&format!("{PRICE}-- never\nSELECT id FROM product WHERE price > 200"));
    assert!(says(&at_start).contains("before any statement has run, your `-- never` query"));
    assert!(says(&at_start).contains("finds a row (`id` = 8)"));
    let in_retry = explored(
        "CREATE TABLE t (id int PRIMARY KEY, n bigint); INSERT INTO t VALUES (1, 0);
         -- worker A, B
         SELECT 1 WHERE :token <> 41;
         UPDATE t SET n = :token WHERE id = 1;
         UPDATE t SET n = 0 WHERE id = 1;
         -- never
         SELECT n FROM t WHERE n = 43;",
    );
    assert!(says(&in_retry).contains("A writes on line 4"), "{}", says(&in_retry));
}

#[test]
fn a_comment_counts_only_if_it_is_exactly_that() {
    let own = explored(PRICE).answer;
    for comment in ["never mind", "no lock here", "0 rows is fine, really", "there is no lock"] {
        let text = PRICE.replace(UNFENCED, &format!("{UNFENCED} -- {comment}\nSELECT 1;"));
        assert_eq!(explored(&text).answer, own, "{comment}");
    }
}

#[test]
fn without_a_lock_any_order_is_right_and_nothing_speaks_of_a_lease() {
    let safe = explored(&format!("-- no lock\n{PRICE}"));
    assert_safe(&safe);
    let settings = Settings { short_pauses: true, faults: 1, ..Settings::default() };
    let withdraw = format!("{WITHDRAW}-- no lock");
    let with_faults = checked(&withdraw, None, settings).expect("it's readable");
    let overlap =
        checked(&withdraw, None, Settings { faults: 0, ..settings }).expect("it's readable");
    assert!(says(&overlap).contains("still relies on the old value") && !overlap.needs_long_pause);
    for report in [safe, with_faults, overlap] {
        let all = json::report(&report, Lang::En) + &json::report(&report, Lang::Zh);
        for word in ["lease", "token", "the lock", "租约", "令牌", "拿到锁"] {
            assert!(!all.contains(word), "{word}: {all}");
        }
    }
}

#[test]
fn an_answer_cannot_change_the_rule() {
    assert_eq!(graded(PRICE, &format!("-- no lock\n{UNFENCED}")).answer, Answer::Broken);
    let hidden = format!("{FENCE} {FENCED}\n-- never\n{UNFENCED}");
    assert!(checked(PRICE, Some(&hidden), Settings::default()).is_err());
}

#[test]
fn a_safe_answer_names_the_lines_that_reject_a_worker() {
    let read = "SELECT 1 FROM product WHERE id = :id;";
    let said = says(&graded(PRICE, &format!("{FENCE} {read}\n{FENCED}")));
    assert!(said.ends_with("check the row count of line 2, and stop at 0."), "{said}");
    for unchecked in
        [format!("{FENCED} -- 0 rows is fine"), FENCED.replace(';', " -- 0 Rows is  fine\n;")]
    {
        let said = says(&graded(PRICE, &format!("{FENCE} {unchecked}")));
        assert!(said.ends_with("as if the lock had held."), "{said}");
    }
}

#[test]
fn after_0_rows_the_columns_are_null() {
    let script = "SELECT price AS old FROM product WHERE id = 9; -- 0 rows is fine
                  SELECT 1 WHERE :old IS NULL;";
    assert_safe(&graded(PRICE, &format!("{FENCE} {script} {FENCED}")));
}

#[test]
fn an_answer_has_to_survive_further_data() {
    let mut exercise = Exercise::read(PRICE);
    let further = "INSERT INTO product VALUES (3, 1);\n-- worker C, D: id = 3, price = 2";
    exercise.add_further_data(further).expect("it's readable");
    assert_safe(&graded_by(&exercise, &format!("{FENCE} {FENCED}")));
    let report = graded_by(&exercise, &format!("{FENCE} {}", FENCED.replace(":id", "7")));
    assert!(says(&report).starts_with("It can go wrong with other data: C is rejected"));
    let example = report.example.expect("it's broken");
    assert_eq!((example.further_data, example.tables[0].rows.rows.len()), (Some(0), 1));
    let small = graded_by(&exercise, &format!("{} {FENCED}", FENCE.replace("bigint", "int")));
    assert!(says(&small).contains("`fence` is 5000000010, which doesn't fit `int`"));
    assert!(exercise.add_further_data(&format!("{further}\nSELECT 1")).is_err());
}
