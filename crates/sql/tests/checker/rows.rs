//! What a challenge shows: the rows during an example, and the parts of a text.

use crate::{COUPON, PRICE, WITHDRAW, explored, graded, says};
use fencelab::wording::Lang;
use fencelab_sql::{json, setup_and_script, with_plain_signs};
use serde_json::{Value, json};

#[test]
fn rows_change_statement_by_statement_and_come_back_at_a_rollback() {
    let script = "BEGIN;\nUPDATE product\nSET price = 1 WHERE id = :id;\nDELETE FROM product WHERE id = 9;\nCOMMIT;";
    let report = json::report(&graded(PRICE, script), Lang::En);
    let example = &serde_json::from_str::<Value>(&report).expect("it's JSON")["example"];
    let table = |price: &str, is_new: bool| {
        json!([{
            "name": "product", "columns": ["id", "price"], "rows": [["7", price], ["8", "500"]],
            "differs": [[false, is_new], [false, false]],
        }])
    };
    assert_eq!(example["tables"], table("100", false));
    let events = &example["events"].as_array().expect("it's a list")[..4];
    let tables: Vec<_> = events.iter().map(|event| event["tables"].clone()).collect();
    assert_eq!(tables, [Value::Null, table("1", true), Value::Null, table("100", true)]);
    assert_eq!((&events[1]["line"], &events[1]["lastLine"]), (&json!(1), &json!(2)));
}

#[test]
fn the_last_rows_of_an_example_are_its_result() {
    for text in [PRICE, WITHDRAW, COUPON] {
        let example = explored(text).example.expect("it's broken");
        let last = example.events.iter().rev().find_map(|event| event.tables.as_ref());
        assert_eq!(last.expect("something changes")[0].rows.rows, example.result[0].rows, "{text}");
    }
}

#[test]
fn an_answer_is_not_blamed_for_workers_that_its_exercise_rejects() {
    let answer =
        "UPDATE account SET balance = balance - :amount WHERE id = :id AND balance >= :amount";
    let said = says(&graded(WITHDRAW, answer));
    assert!(said.starts_with("Safe") && !said.contains("Note"), "{said}");
}

#[test]
fn a_script_is_cut_out_as_it_is_written() {
    let file =
        |script| format!("CREATE TABLE t (a int);\r\n\r\n-- worker A\r\n-- worker B\r\n{script}");
    let parts = setup_and_script(&file(
        "-- why\r\nUPDATE t\r\n  SET a = 1;\r\n-- result\r\nSELECT a FROM t",
    ));
    assert_eq!(
        parts.expect("it has both"),
        ["CREATE TABLE t (a int);", "-- why\nUPDATE t\n  SET a = 1;"]
    );
    assert_eq!(setup_and_script(&file("UPDATE t SET a = 1; -- result\nSELECT a FROM t")), None);
}

#[test]
fn a_copy_gets_plain_signs_outside_of_strings_and_comments() {
    let typed =
        "-- 价，格\nUPDATE　t SET a＝‘好，’，b='；'\nWHERE （c ≤ ：token） AND d &lt; #{x.id}；";
    let plain = "-- 价，格\nUPDATE t SET a='好，',b='；'\nWHERE (c <= :token) AND d &lt; #{x.id};";
    assert_eq!(with_plain_signs(typed).expect("it can be read"), plain);
}
