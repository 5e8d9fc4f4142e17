//! Tests that headlines are honest: no false alarms, and no "all is well" that wasn't checked.

use fencelab::{
    Headline,
    timeline::parse,
    verdict::{Impact, Outcome},
    wording::{self, Lang},
};
use std::{fs, path::Path};

/// The headline, its English sentence, and the seconds at which the events that it blames happened.
fn told(text: &str) -> (Headline, String, Vec<u32>) {
    let parsed = parse(text);
    assert!(parsed.is_readable(), "{:?}\n{text}", parsed.diagnostics);
    let run = fencelab::run(&parsed.timeline);
    let headline = Headline::of(&parsed, &run);
    let sentence = wording::headline(&headline, &parsed.timeline.cast, Lang::En);
    let seconds = headline.events.iter().map(|id| run.events[id.index()].at.0 / 1_000).collect();
    (headline, sentence, seconds)
}

fn assert_kinds(start: &str, cases: &[(&str, &str)]) {
    for (kind, rest) in cases {
        let text = format!("{start}{rest}\n");
        assert_eq!(told(&text).0.as_text(), *kind, "{text}");
    }
}

#[test]
fn harmless_cases_raise_no_alarm() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/cases/timelines");
    let paths = fs::read_dir(folder).expect("it is there").flatten().map(|entry| entry.path());
    let paths: Vec<_> = paths.filter(|it| it.to_string_lossy().ends_with(".harmless.tl")).collect();
    assert!(paths.len() >= 4);
    for path in paths {
        let (headline, sentence, _) = told(&fs::read_to_string(&path).expect("it is text"));
        assert!(!matches!(headline.impact(), Impact::Harm | Impact::Risk), "{path:?}: {sentence}");
    }
}

#[test]
fn tokens_matter_only_as_far_as_a_store_compares_them() {
    assert_kinds(
        "lock L\nL skip 5\nA acquire L\nA release L\nL reset\nB acquire L\n",
        &[
            ("no-writes", "store S"),
            ("no-writes", "store S accepts token = holder"),
            ("grant-order-broken", "store S accepts token >= seen"),
            (
                "in-order",
                "lock M\nstore S accepts token >= seen\nB acquire M\nB write \"b\" under M",
            ),
        ],
    );
    assert_kinds(
        "lock L\nA acquire\nA release\nL reset\nB acquire\n",
        &[
            ("no-writes", "store S accepts version = read"),
            ("grant-order-broken", "store S accepts token = holder"),
        ],
    );
    assert_kinds(
        "lock L tokens from 41\nA acquire\nA write +1\nS collect\nA write +1 with token 40\n",
        &[("in-order", "store S"), ("tokens-regressed", "store S accepts token >= seen")],
    );
}

#[test]
fn a_rejected_conflict_hides_no_rejected_holder() {
    let conflict = "lock L\nstore S = \"x\" accepts absent\nstore T accepts token > seen\n\
        0s A acquire\n1s A write \"a\" to S\n";
    let (headline, _, blamed) = told(conflict);
    assert_eq!((headline.impact(), blamed), (Impact::Blocked, vec![1]));
    let (headline, _, blamed) = told(&format!("{conflict}2s A raise T\n3s A write \"a\" to T\n"));
    assert_eq!((headline.as_text(), blamed.last()), ("holder-refused", Some(&3)));
}

#[test]
fn a_design_without_a_lock_hears_nothing_of_leases() {
    for lock in ["", "lock L\n"] {
        for (impact, lines) in [
            (Impact::Fine, "A write +1\nB write +1\n"),
            (Impact::Fine, "A work 1s\n"),
            (Impact::Harm, "A read\nB write +1\nA write +1 from read\n"),
        ] {
            let text = format!("{lock}store S\n{lines}");
            let (headline, mut all, _) = told(&text);
            assert_eq!(headline.impact(), impact, "{text}");
            let timeline = parse(&text).timeline;
            let run = fencelab::run(&timeline);
            all.extend(
                run.verdicts.iter().map(|it| wording::verdict(it, &run, &timeline.cast, Lang::En)),
            );
            for word in ["lease", "hold", "held", "expire"] {
                assert!(!all.contains(word), "{all}");
            }
        }
    }
}

#[test]
fn a_missed_goal_supplies_the_headline() {
    let start =
        "store S = \"0\"\nstore T\n1s A write +2 to S\n2s A write -1 to S\n3s A write \"x\" to T\n";
    for (goal, expected, at) in [
        ("always S <= 1", "S is 2, but should always be at most 1.", vec![1]),
        ("always S < 2", "S is 2, but should always be less than 2.", vec![1]),
        ("always S > 0", "S is 0, but should always be more than 0.", vec![0]),
        ("always T = \"x\"", "T is empty, but should always be “x”.", vec![]),
        ("finally S >= 2", "S is 1 at the end, but should be at least 2.", vec![2]),
        ("finally T != \"x\"", "T is “x” at the end, but should be different from “x”.", vec![3]),
    ] {
        let (headline, sentence, blamed) = told(&format!("{start}{goal}\n"));
        assert_eq!((headline.as_text(), headline.impact()), ("goal-missed", Impact::Harm));
        assert_eq!((sentence.as_str(), blamed), (expected, at));
    }
    assert_kinds(
        start,
        &[("in-order", "finally S = 1"), ("in-order", "store U = \"5\"\nalways U > 4")],
    );
}

#[test]
fn a_deadlock_is_named_though_an_expiry_ends_it() {
    let (headline, sentence, blamed) =
        told(include_str!("../cases/timelines/deadlock.unproven.tl"));
    assert_eq!(sentence, "Deadlock: A waits for Y, which B holds; B waits for X, which A holds.");
    assert_eq!((headline.outcome.impact(), blamed), (Impact::Risk, vec![2, 3]));
    assert_kinds(
        "lock X\nlock Y\nlock Z\nA acquire X\nB acquire Y\nC acquire Z\nA acquire Y\n",
        &[
            ("deadlock", "B acquire X"),
            ("deadlock", "B acquire Z\nC acquire X"),
            ("deadlock", "B acquire X\nA renew X\n1m B acquire X"),
            ("no-writes", "B acquire Z"),
            // B backs off, or A has gone on to something else.
            ("no-writes", "B acquire X\nB release Y"),
            ("no-writes", "store S\nA read under X\nB acquire X"),
        ],
    );
}

#[test]
fn a_client_that_waits_in_vain_is_named_and_one_that_leaves_is_not() {
    assert_kinds(
        "lock L\nA acquire\n",
        &[
            ("starved", "B acquire\nB acquire"),
            ("starved", "B acquire\nA release\nC acquire\nB acquire"),
            ("stuck-lock", "A crash 1s\nB acquire\nB work 1s"),
            ("no-writes", "B acquire"),
            ("no-writes", "B acquire copy after 1s"),
            ("no-writes", "B acquire\nB work 1s\nB acquire\nB work 1s"),
            ("no-writes", "B acquire\nB acquire\nA release\nB acquire"),
            ("no-writes", "A acquire\nA acquire"),
        ],
    );
    let (headline, sentence, _) =
        told("lock L queue\nA acquire\nB acquire\nB pause 1m\n9s A renew\n");
    assert_eq!(sentence, "B waited for L, and never got it.");
    assert_eq!(headline.outcome.impact(), Impact::Risk);
}

#[test]
fn a_run_that_was_cut_short_says_so() {
    const CUT: &str = "The run was cut short, and the rest wasn't checked.";
    let endless = "lock L\nstore S = \"0\"\nfinally S = 9\n0s A acquire\n0s A work 20h renewing every 100ms\n";
    let (headline, sentence, _) = told(endless);
    assert_eq!((headline.as_text(), sentence.as_str()), ("cut-short", CUT));
    assert_eq!((headline.outcome, headline.impact()), (Outcome::CutShort, Impact::Risk));
    let (headline, sentence, _) = told(&format!("{endless}1s A write -1\n"));
    assert_eq!(headline.impact(), Impact::Harm);
    assert_eq!(sentence, format!("Oversold: the number in S fell below 0. {CUT}"));
}
