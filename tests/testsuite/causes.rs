//! The explorer's answer names the real cause, and describes its examples truthfully.

use fencelab::{
    explore::{Answer, Explorer, FaultKind, Options, Reason, Report},
    timeline::parse,
    wording::{self, Lang, report::answer},
};
use std::ops::ControlFlow;

const IGNORED_DENIAL: &str = include_str!("../cases/claims/ignored-denial.says.tl");

fn any_pauses() -> Explorer {
    Explorer::new(Options::default())
}

fn short_pauses() -> Explorer {
    Explorer::new(Options { short_pauses: true, ..Options::default() })
}

fn explored(explorer: Explorer, text: &str) -> Report {
    explorer.report(&parse(text), &mut |_| ControlFlow::Continue(())).expect(text)
}

/// The fixed text, and its sentence.
fn fixed(explorer: Explorer, text: &str) -> (String, String) {
    let remedy = explorer.remedy(&parse(text), &mut |_| ControlFlow::Continue(())).expect(text);
    let report = explored(explorer, &remedy.text);
    assert_eq!(report.answer, Answer::Safe, "{}", remedy.text);
    let sentence = wording::remedy(&remedy, &report.cast, Lang::En);
    (remedy.text, sentence)
}

#[test]
fn a_timeline_that_starves_a_client_is_its_own_example() {
    let text = include_str!("../cases/claims/dropped-crash.says.tl");
    let report = explored(any_pauses(), text);
    assert_eq!(report.reason, Some(Reason::Starved));
    assert_eq!(
        answer(&report, Lang::En),
        "Not proved safe. B couldn't get Master: A crashed while holding it."
    );
    assert_eq!(report.harm.len(), 1);
    assert_eq!(report.harm[0].text, text);

    let lost_release = explored(any_pauses(), &text.replace("A crash", "A release lost"));
    assert!(answer(&lost_release, Lang::En).ends_with("releasing A's lock had failed."));
}

#[test]
fn an_ignored_denial_is_named_and_fixed_first() {
    let gives_up_late = "repeat 2:\n    try acquire\n    if granted: break\n    wait 1s";
    for (text, line) in [
        (IGNORED_DENIAL.to_owned(), 6),
        (IGNORED_DENIAL.replace("5s", "5s queue"), 6),
        (IGNORED_DENIAL.replace("try acquire", "try acquire\n  if denied: wait 1s"), 6),
        (IGNORED_DENIAL.replace("try acquire", gives_up_late), 7),
    ] {
        let report = explored(any_pauses(), &text);
        assert_eq!(report.answer, Answer::Broken);
        let sentence = answer(&report, Lang::En);
        assert!(
            sentence.contains(&format!("B goes on after it was denied the lock on line {line}.")),
            "{text}{sentence}"
        );
        assert!(answer(&report, Lang::Zh).contains(&format!("B在第{line}行没拿到锁")));

        let (_, fix) = fixed(any_pauses(), &text);
        assert!(
            fix.starts_with(
                "The fix: a worker stops when it's denied the lock (`if denied: stop`), and"
            ),
            "{fix}"
        );
        assert_eq!(
            fixed(short_pauses(), &text).0,
            text.replace("  read", "  if denied: stop\n  read")
        );
    }
}

#[test]
fn a_worker_waits_if_the_goal_needs_its_work() {
    let text = "lock L\nstore S = 0\nworker A, B:\n  try acquire\n  read\n  write +1 from read\n  release\nfinally S = 2\n";
    assert_eq!(fixed(short_pauses(), text).0, text.replace("try ", ""));
}

#[test]
fn a_denial_that_is_handled_is_not_blamed() {
    for handling in [
        "if denied: stop",
        "if denied: acquire",
        "check\n  if denied: stop",
        "if denied:\n    write +2\n    stop",
    ] {
        let text = IGNORED_DENIAL.replace("  read", &format!("  {handling}\n  read"));
        let report = explored(any_pauses(), &text);
        assert_eq!(report.answer, Answer::Broken);
        assert!(!answer(&report, Lang::En).contains("denied"), "{text}");
    }
}

#[test]
fn the_near_order_names_a_step_whose_time_differs() {
    let report = explored(short_pauses(), include_str!("../cases/claims/near-order.says.tl"));
    assert_eq!(report.answer, Answer::Broken);
    let near = report.near.expect("there is one");
    assert!(wording::near(&near, Lang::En).contains("If `B heal` comes later"), "{near:?}");
}

#[test]
fn a_safe_answer_first_says_that_a_crash_leaves_the_lock_held() {
    let text = include_str!("../cases/claims/no-expiry.says.tl");
    let one_fault = Explorer::new(Options { faults: 1, short_pauses: true, ..Options::default() });
    let crashes = one_fault.only(&[FaultKind::Crash]);
    let report = explored(crashes, text);
    assert_eq!(report.answer, Answer::Safe);
    assert!(answer(&report, Lang::En).starts_with("A holder's crash leaves L held for ever"));
    assert!(wording::report::short_answer(&report, Lang::Zh).starts_with("L永不过期"));

    for report in [
        explored(any_pauses(), text),
        explored(one_fault.only(&[FaultKind::Duplicate]), text),
        explored(crashes, &text.replace("lease forever", "lease 10s")),
    ] {
        assert!(answer(&report, Lang::En).starts_with("Safe"), "{report}");
    }
}
