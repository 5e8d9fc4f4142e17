//! Tests how timelines with goals, and those without a lock, are read.

use fencelab::{
    ids::{RowId, Value},
    timeline::{Code, format, parse},
};

#[test]
fn each_sign_compares_as_it_reads() {
    let table = [
        (&["= 1", "==1", "＝１", "= \"1\"", "= +1"][..], [false, true, false]),
        (&["!=1", "！＝ 1", "≠1"], [true, false, true]),
        (&["<1", "＜ 1"], [true, false, false]),
        (&["<=1", "≤ 1", "＜＝\"1\""], [true, true, false]),
        (&[">1"], [false, false, true]),
        (&[">= 1", "≥1"], [false, true, true]),
        (&[">-1", "> −1", "!= \"x\""], [true; 3]),
        (&["= \"01\""], [false; 3]),
    ];
    for (ways, wanted) in table {
        for way in ways {
            let parsed = parse(&format!("store S\nalways S{way}"));
            assert_eq!(parsed.diagnostics, [], "{way}");
            let comparison = &parsed.timeline.goals[0].comparison;
            let holds = |it| comparison.holds(Some(Value::Number(it)), &parsed.timeline.cast);
            assert_eq!([0, 1, 2].map(holds), wanted, "{way}");
        }
    }
}

#[test]
fn a_goal_has_a_place_and_no_time() {
    let text = format("store S\n10s A write +1 row X\n  finally  S row X<=2 # why\n");
    assert_eq!(text, "store S\n10s  A write +1 row X\nfinally S row X <= 2  # why\n");
    let parsed = parse(&text);
    let goal = &parsed.timeline.goals[0];
    assert_eq!((goal.line, goal.always, goal.row), (2, false, RowId(1)));
    assert_eq!(goal.span.of(&text), "finally S row X <= 2");
}

#[test]
fn always_and_finally_are_still_names() {
    let parsed = parse(
        "lock finally\nstore work\nalways acquire -> token=1\n1s always work 2s\nfinally revoke\n\
         always work >= 0\nfinally work = 0",
    );
    assert_eq!(parsed.diagnostics, []);
    assert_eq!((parsed.timeline.lines.len(), parsed.timeline.goals.len()), (3, 2));
}

#[test]
fn only_what_needs_a_lock_misses_it() {
    let parsed = parse("store S\nA write +1\nA read -> value=\"1\"\nA work 1s -> storage accepts");
    assert_eq!(parsed.diagnostics, []);
    assert!(parsed.timeline.locks.is_empty() && fencelab::run(&parsed.timeline).all_passed());
    for it in ["acquire", "raise", "read fenced", "write +1 under L", "check then write +1"] {
        assert_eq!(parse(&format!("store S\nA {it}")).diagnostics[0].code(), Code::NoLock, "{it}");
    }
}
