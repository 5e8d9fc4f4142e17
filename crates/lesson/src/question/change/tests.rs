//! Tests which controls an exercise gets, and which answers count.

use super::{Change, ChangeKind, Controls, Dragged, Offer, plan};
use crate::{Words, grader::Objection};
use fencelab::{edit::drag::HandleKind, wording::Lang};
use std::assert_matches;

const LATE: &str = "lock L  lease 10s\nstore S  accepts any\n0s A acquire\n1s A pause 15s\n2s A write \"A\"\n\
                    11s B acquire\n12s B write \"B\"\n";
const FENCE: [&str; 2] = ["any", "token > seen"];
const SHORTER: [&str; 2] = ["15s", "5s"];

fn with([old, new]: [&str; 2]) -> String {
    LATE.replace(old, new)
}

fn exercise(
    kind: ChangeKind,
    solution: [&str; 2],
    drag: Option<Dragged>,
    options: &[[&str; 2]],
) -> Result<Change<String>, Words> {
    let goal = if kind == ChangeKind::Fix {
        "expect acknowledged-write-lost holds"
    } else {
        "expect S = \"B\""
    };
    let mut change = Change {
        kind,
        timeline: LATE.to_owned(),
        goal: goal.to_owned(),
        solution: with(solution),
        ..Change::default()
    };
    let offer =
        |pair: &[&str; 2]| Offer { replace: vec![pair.map(str::to_owned)], ..Offer::default() };
    change.controls = plan(&change, drag, options.iter().map(offer).collect())?;
    Ok(change.in_lang(Lang::En))
}

#[test]
fn a_fix_counts_only_if_it_works_in_every_order() -> Result<(), Words> {
    let item = exercise(ChangeKind::Fix, FENCE, None, &[SHORTER, FENCE])?;
    assert!(item.grade(&format!("# mine\n{}", with(FENCE)), Lang::En).is_right());
    let lucky = item.grade(&with(SHORTER), Lang::En);
    assert!(lucky.is_met() && matches!(lucky.objection, Some(Objection::Unproved(_))));
    assert_eq!(item.grade(&with(["15s", "4s"]), Lang::En).objection, Some(Objection::NotOffered));
    Ok(())
}

#[test]
fn a_longer_lease_is_no_fix_unless_it_is_the_solution() {
    let start = "lock L  lease 10s\n0s A acquire\n0s A work 20s\n11s B acquire\n11s B work 5s\n";
    let watchdog = start.replace("work 20s", "work 20s renewing every 3s");
    let item = Change {
        kind: ChangeKind::Fix,
        timeline: start.to_owned(),
        goal: "expect L holder = A at 15s".to_owned(),
        solution: watchdog.clone(),
        ..Change::<String>::default()
    };
    assert!(item.grade(&watchdog.replace("10s", "60s"), Lang::En).is_right());
    for lease in ["60s", "forever"] {
        let answer = start.replace("10s", lease);
        let objection = item.grade(&answer, Lang::En).objection;
        assert_matches!(objection, Some(Objection::AvoidsExpiry(_)));
        assert!(item.was_right(&answer), "a stored answer stays right");
        let lenient = Change { solution: answer.clone(), ..item.clone() };
        assert!(lenient.grade(&answer, Lang::En).is_right());
    }
}

#[test]
fn without_options_it_does_not_count_to_remove_or_retime_lines() -> Result<(), Words> {
    let item = exercise(ChangeKind::Fix, FENCE, None, &[])?;
    assert!(item.grade(&with(["any", "token >= seen"]), Lang::En).is_right());
    assert_eq!(item.grade(&with(SHORTER), Lang::En).objection, Some(Objection::OnlyTimes));
    for line in LATE.lines().skip(2) {
        assert_eq!(
            item.grade(&with([line, ""]), Lang::En).objection,
            Some(Objection::NotKept(line.to_owned()))
        );
    }
    assert!(item.was_right(&with(SHORTER)), "an answer that was stored stays right");
    Ok(())
}

#[test]
fn a_typed_fix_has_to_work_in_every_order_too() -> Result<(), Words> {
    let item = exercise(ChangeKind::Fix, FENCE, None, &[])?;
    let lucky = with(["A write", "A check then write"]);
    let grade = item.grade(&lucky, Lang::En);
    assert!(grade.is_met() && matches!(grade.objection, Some(Objection::Unproved(_))), "{grade:?}");
    assert!(item.was_right(&lucky), "an answer that was stored stays right");
    Ok(())
}

#[test]
fn spacing_and_what_an_arrow_expects_are_no_change() -> Result<(), Words> {
    let item = exercise(ChangeKind::Fix, FENCE, None, &[SHORTER, FENCE])?;
    let is_right = |old, new| item.grade(&with(FENCE).replace(old, new), Lang::En).is_right();
    assert!(is_right("write \"B\"", "write \"B\" -> accepted"));
    assert!(is_right("B acquire", "B acquire → token=7"));
    assert!(is_right("token > seen", "token＞seen"));
    assert!(!is_right("B acquire", "B acquire -> storage accepts"), "this one is a write");
    Ok(())
}

#[test]
fn a_design_is_not_broken_by_ignoring_the_lock() -> Result<(), Words> {
    let mut item = exercise(ChangeKind::Break, SHORTER, None, &[])?;
    let objection = |item: &Change<String>, change| item.grade(&with(change), Lang::En).objection;
    let late_acquire =
        ["0s A acquire\n1s A pause 15s\n2s A write \"A\"", "0s A write \"A\"\n1s A acquire"];
    item.timeline = item.timeline.replace("1s A pause 15s\n", "");
    for (change, why) in
        [(late_acquire, "before its own client's"), (["1s A pause 15s", "1s A release"], "knows")]
    {
        let found = objection(&item, change);
        assert!(
            matches!(&found, Some(Objection::IgnoresLock(said)) if said.contains(why)),
            "{found:?}"
        );
    }
    item.solution = with(late_acquire);
    assert_eq!(objection(&item, late_acquire), None, "the author wants to show that");
    Ok(())
}

#[test]
fn a_text_that_is_half_typed_is_graded_too() -> Result<(), Words> {
    for (kind, solution) in [(ChangeKind::Fix, FENCE), (ChangeKind::Break, SHORTER)] {
        let item = exercise(kind, solution, None, &[])?;
        let text = with(solution);
        let last_line = text.trim_end().rfind('\n').unwrap_or(0);
        for end in 0..last_line {
            assert!(!item.grade(&text[..end], Lang::En).is_right(), "{}", &text[..end]);
            assert_eq!(item.grade(&text[end..], Lang::En).goals.len(), 1);
        }
    }
    Ok(())
}

#[test]
fn a_line_to_move_may_stand_anywhere_but_says_the_same() -> Result<(), Words> {
    let drag = Some(Dragged::Start("A pause".to_owned()));
    let item = exercise(ChangeKind::Place, ["1s A", "3s A"], drag, &[])?;
    let moved = with(["1s A pause 15s\n", ""]) + "20s A pause 15s";
    assert!(item.grade(&moved, Lang::En).is_right());
    assert_eq!(item.controls.find(&moved).and_then(|(_, drag)| Some(drag?.line)), Some(6));
    assert_eq!(item.grade(&with(SHORTER), Lang::En).objection, Some(Objection::NotOffered));
    Ok(())
}

#[test]
fn controls_are_derived_from_the_solution() -> Result<(), Words> {
    let derived =
        |solution| exercise(ChangeKind::Place, solution, None, &[]).map(|change| change.controls);
    let later = ["12s B", "17.3s B"];
    for (solution, kind) in
        [(SHORTER, Some(HandleKind::PauseEnd)), (later, Some(HandleKind::Start)), (FENCE, None)]
    {
        let Controls { versions, .. } = derived(solution)?;
        assert_eq!(versions[0].drag.map(|drag| drag.kind), kind);
        assert!(
            versions.iter().any(|version| version.timelines().contains(&with(solution))),
            "{solution:?}"
        );
    }
    assert!(derived(["A write", "A check then write"])?.is_empty());
    Ok(())
}

#[test]
fn what_an_option_replaces_has_to_be_there_once() {
    for old in ["nothing", "acquire"] {
        let found = exercise(ChangeKind::Fix, FENCE, None, &[[old, ""]]);
        assert!(found.is_err_and(|why| why.en.contains("exactly once")));
    }
}
