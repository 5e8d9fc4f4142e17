//! The fixes that the explorer offers for harmful stories.

use crate::support::fixtures;
use fencelab::{
    explore::{Answer, Explorer, Options},
    timeline::parse,
    wording::{self, Lang},
};
use std::ops::ControlFlow;

/// The changed text and its sentence, once a search of our own has found that text safe.
fn offered(text: &str, options: Options) -> Option<(String, String)> {
    let explorer = Explorer::new(options);
    let go_on = &mut |_| ControlFlow::Continue(());
    let before = explorer.report(&parse(text), go_on).expect("the story is readable");
    assert_eq!(before.answer, Answer::Broken, "{text}");

    let remedy = explorer.remedy(&parse(text), go_on)?;
    let after = explorer.report(&parse(&remedy.text), go_on).expect("the fix is readable");
    assert_eq!(after.answer, Answer::Safe, "{}", remedy.text);
    assert!(after.unreached().is_empty(), "{}", remedy.text);
    assert!(after.goals.starts_with(&before.goals), "{}", remedy.text);

    let sentence = wording::remedy(&remedy, &before.cast, Lang::En);
    assert_eq!(after.harm.len(), usize::from(sentence.contains("can still overlap")), "{text}");
    Some((remedy.text, sentence))
}

#[test]
fn each_story_gets_its_labelled_fix() {
    for (path, text) in fixtures("../cases/remedies") {
        let label = text.lines().next().and_then(|line| line.strip_prefix("# The fix says: "));
        let (_, sentence) = offered(&text, Options::default()).unwrap_or_default();
        assert!(sentence.contains(label.expect("it's labelled")), "{path}: {sentence}");
    }
}

#[test]
fn a_fix_keeps_the_rest_of_each_line() {
    let text = "store S = 1\nA Writes -1 note \"first\" -> accepted\nB write -1  # second\n";
    let (fixed, _) = offered(text, Options::default()).expect("there's one");
    assert_eq!(fixed, text.replace("-1", "-1 min 0"));
}

#[test]
fn an_atomic_sum_leaves_no_read_behind() {
    let text = include_str!("../cases/remedies/lost-increment.tl");
    let (fixed, _) = offered(text, Options::default()).expect("there's one");
    assert!(!fixed.contains(" read\n"), "{fixed}");

    let program = "store S = 0\nworker A, B:\n  read\n  write +1 from read\nfinally S = 2\n";
    let (fixed, _) = offered(program, Options::default()).expect("there's one");
    assert_eq!(fixed, "store S = 0\nworker A, B:\n  write +1\nfinally S = 2\n");
}

#[test]
fn different_operations_keep_their_effects() {
    let text = "store S = 0\nA write +5 reply lost\nA retry\nB write +5\nexpect S = \"10\"\n";
    let (fixed, _) = offered(text, Options::default()).expect("there's one");
    assert!(fencelab::run(&parse(&fixed).timeline).all_passed(), "{fixed}");
}

#[test]
fn rejecting_all_the_work_is_no_fix() {
    let text = "store S = 1\nstore Log\nA write -5 to S\nB write -5 to S\nB write \"x\" to Log\n";
    assert_eq!(offered(text, Options::default()), None);

    // One key for all three would drop a booking for which there's room.
    let seats = "store Seats = 0\nalways Seats <= 2\nworker A, B, C:\n  write +1\n";
    assert_eq!(offered(seats, Options::default()), None);
}

#[test]
fn nothing_brings_back_a_write_that_a_restore_removed() {
    let text = "lock L\nstore S\n0s A acquire\n1s S snapshot\n2s A write \"a\"\n3s S restore\n";
    assert_eq!(offered(text, Options::default()), None);
}

#[test]
fn a_watchdog_is_a_fix_only_if_pauses_are_short() {
    let text = "lock L lease 30s\nworker A, B:\n  acquire\n  work 40s\n  release\n";
    let short = Options { short_pauses: true, ..Options::default() };
    let (fixed, _) = offered(text, short).expect("there's one");
    assert_eq!(fixed, text.replace("40s", "40s renewing every 10s"));

    // Only a lease that never expires would keep the jobs apart, and one crash would block that lock for good.
    assert_eq!(offered(text, Options::default()), None);
}

#[test]
fn a_job_with_a_watchdog_gets_the_raise_and_may_still_overlap() {
    let allowing = include_str!("../cases/verdicts/heartbeat.broken.tl");
    let raised = allowing.replace("  read\n", "  raise\n  read\n");
    let fix = "The fix: everyone raises the watermark before reading. Jobs can still overlap";
    assert_eq!(offered(allowing, Options::default()), Some((raised.clone(), format!("{fix}."))));

    let line = "allow job-ran-twice\n";
    let (fixed, sentence) =
        offered(&allowing.replace(line, ""), Options::default()).expect("there's one");
    assert_eq!(fixed, format!("{}\n{line}", raised.replace(line, "")));
    assert!(sentence.starts_with(fix) && sentence.contains("adds the line"), "{sentence}");

    let blind = allowing.replace(line, "").replace("+1 from read", "\"merged\"");
    let (_, sentence) = offered(&blind, Options::default()).expect("there's one");
    assert!(sentence.starts_with(fix), "{sentence}");
}
