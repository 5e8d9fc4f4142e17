//! Tests which controls an exercise gets, and which answers count.

use super::{Change, ChangeKind, Controls, Dragged, Offer, plan};
use crate::{
    ClaimError, Words, holds,
    judge::{Departure, Reason},
};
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
    assert!(item.grade(&format!("# mine\n{}", with(FENCE))).is_pass());
    assert_matches!(item.grade(&with(SHORTER)).reason(), Some(Reason::AnotherOrder(..)));
    assert_eq!(item.grade(&with(["15s", "4s"])).reason(), Some(&Reason::NotOffered));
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
    assert!(item.grade(&watchdog.replace("10s", "60s")).is_pass());
    assert!(!item.grade(&start.replace("A acquire", "A acquire lease 60s")).is_pass());
    for lease in ["60s", "forever"] {
        let answer = start.replace("10s", lease);
        assert_matches!(
            item.grade(&answer).reason(),
            Some(Reason::Postpones(_) | Reason::EndlessLock(_))
        );
        assert!(item.was_right(&answer), "a stored answer stays right");
        let lenient = Change { solution: answer.clone(), ..item.clone() };
        assert!(lenient.grade(&answer).is_pass());
    }
}

#[test]
fn without_options_it_does_not_count_to_remove_or_retime_lines() -> Result<(), Words> {
    let item = exercise(ChangeKind::Fix, FENCE, None, &[])?;
    assert!(item.grade(&with(["any", "token >= seen"])).is_pass());
    assert_matches!(
        item.grade(&with(SHORTER)).reason(),
        Some(Reason::Step { how: Departure::Changed, .. })
    );
    for line in LATE.lines().skip(2) {
        let grade = item.grade(&with([line, ""]));
        assert_matches!(grade.reason(), Some(Reason::Step { how: Departure::Removed, text, .. }) if line.ends_with(text));
    }
    assert!(item.was_right(&with(SHORTER)), "an answer that was stored stays right");
    Ok(())
}

#[test]
fn a_typed_fix_has_to_work_in_every_order_too() -> Result<(), Words> {
    let item = exercise(ChangeKind::Fix, FENCE, None, &[])?;
    let lucky = with(["A write", "A check then write"]);
    assert_matches!(item.grade(&lucky).reason(), Some(Reason::AnotherOrder(..)));
    assert!(item.was_right(&lucky), "an answer that was stored stays right");
    Ok(())
}

#[test]
fn spacing_and_what_an_arrow_expects_are_no_change() -> Result<(), Words> {
    let item = exercise(ChangeKind::Fix, FENCE, None, &[SHORTER, FENCE])?;
    let is_right = |old, new| item.grade(&with(FENCE).replace(old, new)).is_pass();
    assert!(is_right("write \"B\"", "write \"B\" -> accepted"));
    assert!(is_right("B acquire", "B acquire → token=7"));
    assert!(is_right("token > seen", "token＞seen"));
    assert!(!is_right("B acquire", "B acquire -> storage accepts"), "this one is a write");
    Ok(())
}

#[test]
fn a_design_is_not_broken_by_ignoring_the_lock() -> Result<(), Words> {
    let mut item = exercise(ChangeKind::Break, SHORTER, None, &[])?;
    let late_acquire =
        ["0s A acquire\n1s A pause 15s\n2s A write \"A\"", "0s A write \"A\"\n1s A acquire"];
    item.timeline = item.timeline.replace("1s A pause 15s\n", "");
    let early = item.grade(&with(late_acquire));
    assert_matches!(early.reason(), Some(Reason::Step { how: Departure::BeforeAcquire, .. }));
    let released = item.grade(&with(["1s A pause 15s", "1s A release"]));
    assert_matches!(released.reason(), Some(Reason::Unlocked(_)));

    item.solution = with(late_acquire);
    assert!(item.grade(&with(late_acquire)).is_pass(), "the author wants to show that");
    Ok(())
}

#[test]
fn a_text_that_is_half_typed_is_graded_too() -> Result<(), Words> {
    for (kind, solution) in [(ChangeKind::Fix, FENCE), (ChangeKind::Break, SHORTER)] {
        let item = exercise(kind, solution, None, &[])?;
        let text = with(solution);
        let last_line = text.trim_end().rfind('\n').unwrap_or(0);
        for end in 0..last_line {
            assert!(!item.grade(&text[..end]).is_pass(), "{}", &text[..end]);
            assert_eq!(item.goals(&text[end..], Lang::En).len(), 1);
            assert!(end < 30 || !item.grade(&text[end..]).is_pass(), "{}", &text[end..]);
        }
    }
    Ok(())
}

#[test]
fn a_line_to_move_may_stand_anywhere_but_says_the_same() -> Result<(), Words> {
    let drag = Some(Dragged::Start("A pause".to_owned()));
    let item = exercise(ChangeKind::Place, ["1s A", "3s A"], drag, &[])?;
    let moved = with(["1s A pause 15s\n", ""]) + "20s A pause 15s";
    assert!(item.grade(&moved).is_pass());
    assert_eq!(item.controls.find(&moved).and_then(|(_, drag)| Some(drag?.line)), Some(6));
    assert_eq!(item.grade(&with(SHORTER)).reason(), Some(&Reason::NotOffered));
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

const STALE: &str = include_str!("../../../../../tests/timelines/ok/seed.tl");

fn to_break() -> Change<String> {
    Change {
        kind: ChangeKind::Break,
        timeline: STALE.to_owned(),
        goal: "expect acknowledged-write-lost violated".to_owned(),
        keep: vec!["A pause".to_owned()],
        solution: STALE.replace("token > seen", "any"),
        ..Change::default()
    }
}

#[test]
fn any_change_that_meets_the_goal_is_right() {
    let graded = |text: &str| (to_break().grade(text).is_pass(), to_break().is_smallest(text));
    assert_eq!(graded(STALE), (false, true));
    let smallest = STALE.replace("token > seen", "any");
    assert_eq!(graded(&smallest), (true, true));
    assert_eq!(graded(&format!("{smallest}\n60s B pause 1s")), (true, false));
}

#[test]
fn each_goal_is_said_in_words_and_is_met_or_not() {
    let item =
        Change { goal: "expect L holder = B at 14s\nexpect A accepted".to_owned(), ..to_break() };
    let goals = |text: &str, lang| {
        let goals = item.goals(text, lang).into_iter();
        goals.map(|goal| (goal.text, goal.is_met)).collect::<Vec<_>>()
    };
    let en = |held, written| {
        let texts = ["at 14s, B holds L", "A's last write is accepted"];
        texts.map(str::to_owned).into_iter().zip([held, written]).collect::<Vec<_>>()
    };
    assert_eq!(goals(STALE, Lang::En), en(true, false));
    assert_eq!(goals(&STALE.replace("token > seen", "any"), Lang::En), en(true, true));
    assert_eq!(goals("store S", Lang::En), en(false, false), "there is no L");
    assert_eq!(goals(STALE, Lang::Zh)[0].0, "到14s时，B持有锁L");
}

#[test]
fn what_has_to_stay_is_held_to() {
    let cheat = STALE.replace("token > seen", "any").replace("pause 30s", "pause 31s");
    assert!(to_break().goals(&cheat, Lang::En).iter().all(|goal| goal.is_met));
    assert_matches!(to_break().grade(&cheat).reason(), Some(Reason::LineChanged(line)) if line.contains("A pause 30s"));
}

#[test]
fn a_goal_is_no_line_to_keep() {
    let item =
        Change { goal: "expect A accepted".to_owned(), keep: vec!["A".to_owned()], ..to_break() };
    assert!(item.grade(&item.solution).is_pass());
}

#[test]
fn why_a_claim_cannot_be_read_is_said() {
    let error = holds(&format!("{STALE}\nB explodes"), "expect A rejected");
    let is_told = matches!(&error, Err(ClaimError { message })
        if message.en.starts_with("`B explodes`: ") && message.zh.starts_with("“B explodes”："));
    assert!(is_told, "{error:?}");
}

#[test]
fn expectations_of_the_learner_do_not_count() {
    let text = format!("{STALE}\nexpect acknowledged-write-lost violated");
    assert!(!to_break().grade(&text).is_pass());
}
