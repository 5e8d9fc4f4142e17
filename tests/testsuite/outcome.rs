//! A run has one outcome, which knows of goals, deadlocks and cut runs. `all_passed` and `check` agree with it.

use fencelab::{
    Run, check,
    explore::Options,
    run,
    timeline::parse,
    verdict::{Impact, Outcome},
    wording::{self, Lang},
};
use std::assert_matches;

const COUNTER: &str = "store Count = 0\nA write +1\nB write +1\n";
const ENDLESS: &str = "lock L\n0s A acquire\n0s A work 20h renewing every 100ms\n";

fn ran(text: &str) -> Run {
    let parsed = parse(text);
    assert!(parsed.is_readable(), "{:?}", parsed.diagnostics);
    run(&parsed.timeline)
}

#[test]
fn a_missed_goal_is_the_outcome_and_fails_the_run() {
    let text = format!("{COUNTER}finally Count = 3\n");
    let missed = ran(&text);
    assert_matches!(missed.outcome, Outcome::GoalMissed { line: 3, .. });
    assert_eq!(missed.outcome.impact(), Impact::Harm);
    assert!(!missed.all_passed());
    let sentence = wording::outcome(missed.outcome, &parse(&text).timeline.cast, Lang::En);
    assert_eq!(sentence, "Count is 2, which misses a goal.");

    let met = ran(&format!("{COUNTER}finally Count = 2\n"));
    assert_eq!(met.outcome, Outcome::InOrder);
    assert!(met.all_passed());
}

#[test]
fn a_counterexample_passes_by_expecting_the_value_that_misses_its_goal() {
    let example = ran(&format!("{COUNTER}always Count <= 1\nexpect Count = \"2\"\n"));
    assert_eq!(example.outcome.as_text(), "goal-missed");
    assert!(example.all_passed());
}

#[test]
fn a_deadlock_and_a_wait_in_vain_are_no_stuck_lock() {
    let crossed = "lock X\nlock Y\nA acquire X\nB acquire Y\nA acquire Y\nB acquire X\n";
    assert_matches!(ran(crossed).outcome, Outcome::Deadlock { .. });
    let denied_twice = "lock L\nA acquire\nB acquire\nB acquire\n";
    assert_matches!(ran(denied_twice).outcome, Outcome::Starved { .. });
}

#[test]
fn a_cut_run_never_passes() {
    let cut = ran(ENDLESS);
    assert_eq!(cut.outcome, Outcome::CutShort);
    assert!(!cut.all_passed());
}

#[test]
fn a_check_says_why_it_passes_or_fails() {
    let cases = [
        (COUNTER.to_owned(), true, "nothing is expected"),
        (format!("{COUNTER}finally Count = 2\n"), true, "this run meets every goal"),
        (format!("{COUNTER}expect Count = \"2\"\n"), true, "all 1 expectations met"),
        (format!("{COUNTER}expect Count = \"3\"\n"), false, "0 of 1 expectations met. Line 4:"),
        (format!("{COUNTER}finally Count = 3\n"), false, "Count is 2 at the end, but should be 3."),
        (format!("{COUNTER}store Other\nalways Other = 0\n"), false, "Not proved safe: nobody"),
        (ENDLESS.to_owned(), false, "Stopped after"),
    ];
    for (text, passes, start) in cases {
        let text = text.replace(" +1\n", " +1 to Count\n");
        let checked = check(&text, Options::default()).expect("it has no errors");
        let sentence = checked.sentence(Lang::En);
        assert_eq!(checked.passed, passes, "{text}");
        assert!(sentence.starts_with(start), "{sentence}");
    }
}
