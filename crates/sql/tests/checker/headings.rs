//! A comment that resembles `-- never` or `-- result` never leaves its query unchecked.

use crate::{PRICE, assert_broken, assert_safe, checked, explored, graded};
use fencelab::wording::Lang;
use fencelab_sql::{Exercise, Settings, setup_and_script};

const OVERSOLD: &str = include_str!("../../../../tests/cases/defaults/never-colon.broken.sql");
const NEGATIVE: &str = "SELECT id FROM item WHERE stock < 0;";
const RESULT: &str = "-- result\nSELECT id, stock FROM item;\n";

/// The line and the message of the first mistake.
fn mistake(text: &str) -> (u32, String) {
    let mistake = checked(text, None, Settings::default()).expect_err(text);
    (mistake.line, mistake.message(Lang::En))
}

#[test]
fn a_colon_and_a_remark_may_follow_a_heading() {
    for heading in [
        "-- never:",
        "-- never: negative stock",
        "--NEVER : stock < 0",
        "-- Never：库存为负",
        "－－ｎｅｖｅｒ：",
        "-- never: negative stock\n\n-- Never sell more than we have.",
    ] {
        let text = OVERSOLD.replace("-- never:", heading);
        assert_broken(&explored(&text));
        assert_broken(&explored(&text.replace(RESULT, "")));
    }
    assert_broken(&explored(&OVERSOLD.replace(RESULT, "").replace("id = 7;", "id = 7")));

    let text = OVERSOLD.replace("-- result", "-- Result： the stock");
    let exercise = Exercise::parse(&text).expect("it has no mistake");
    assert_eq!((exercise.result.len(), exercise.never.len()), (1, 1));
    let [_, script] = setup_and_script(&text).expect("its parts have lines of their own");
    assert_eq!(script, "UPDATE item SET stock = stock - 1 WHERE id = 7;");
}

#[test]
fn another_near_miss_above_a_query_is_a_mistake() {
    for comment in [
        "-- never.",
        "-- never negative stock",
        "-- NEVER (negative stock)",
        "-- never - negative",
        "-- never库存为负",
        "-- should never happen",
        "-- the stock is never negative",
        "---- never ----",
        "-- [never]",
        "-- nevr",
        "-- neevr: negative",
        "# never",
        "/* never: negative */",
        "/*\n * Never\n */",
    ] {
        let text = OVERSOLD.replace("-- never:", comment);
        let almost = "this comment is almost `-- never`".to_owned();
        assert_eq!(mistake(&text), (7, almost.clone()), "{comment}");
        assert_eq!(mistake(&text.replace(RESULT, "")), (5, almost), "{comment}");
    }
    for (old, new, meant) in [
        ("-- result", "-- results:", "result"),
        ("-- result", "/* result */", "result"),
        ("-- worker", "# no lock\n-- worker", "no lock"),
        ("id = 7;", "id = 7; -- 0 rows is fine.", "0 rows is fine"),
    ] {
        let (_, message) = mistake(&OVERSOLD.replace(old, new));
        assert_eq!(message, format!("this comment is almost `-- {meant}`"));
    }
}

#[test]
fn a_never_that_would_forbid_nothing_is_a_mistake() {
    let (script, _) = OVERSOLD.split_once("-- never:").expect("it has one");
    let above = |line| script.replace(line, &format!("-- never: negative\n{NEGATIVE}\n{line}"));
    for text in [
        format!("{script}-- never: {NEGATIVE}"),
        format!("{script}{NEGATIVE} -- never"),
        format!("{script}{NEGATIVE} -- never: negative"),
        format!("{script}-- never\n-- {NEGATIVE}"),
        above("-- worker"),
        above("UPDATE"),
    ] {
        assert_eq!(mistake(&text).1, "it's unclear what this `-- never` forbids", "{text}");
    }
}

#[test]
fn a_remark_in_the_script_stays_a_remark() {
    let guard = "SELECT 1 FROM item WHERE id = 7;";
    let plain = OVERSOLD.replace("UPDATE", &format!("{guard}\nUPDATE"));
    let expected = Exercise::parse(&plain).expect("it has no mistake").script.words();
    for (old, new) in [
        ("UPDATE", "-- never sell what we don't have\nUPDATE"),
        ("UPDATE", "-- Never: sell what we don't have\nUPDATE"),
        ("UPDATE", "/* never */ UPDATE"),
        ("-- result", "-- result\n-- the stock is never NULL"),
        ("SELECT 1", "-- never trust the cache\nSELECT 1"),
        ("SELECT 1", "-- Result: one row\nSELECT 1"),
        ("- 1 WHERE id = 7;", "- 1 WHERE id = 7; -- never: negative"),
        ("- 1 WHERE", "- 1\n-- never: all rows\nWHERE"),
        ("-- worker", "-- never: oversell\n-- worker"),
    ] {
        let exercise = Exercise::parse(&plain.replace(old, new)).expect(new);
        assert_eq!(exercise.script.words(), expected, "{new}");
        assert_eq!((exercise.result.len(), exercise.never.len()), (1, 1), "{new}");
    }
}

#[test]
fn a_near_miss_costs_an_answer_no_score() {
    let answer = "ALTER TABLE product ADD fence bigint NOT NULL DEFAULT 0;
        -- no locks
        UPDATE product SET price = :price, fence = :token WHERE id = :id AND fence < :token;
        -- never fails
        SELECT 1;";
    assert_safe(&graded(PRICE, answer));
}
