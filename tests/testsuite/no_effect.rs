//! Tests that a client that never acts, or a fault that the simulator ignores, proves nothing.

use fencelab::{
    Headline, check,
    explore::{self, Answer, Options, Reason},
    program::Document,
    run,
    timeline::Diagnostic,
    verdict::Impact,
    wording::{self, Lang},
};
use std::ops::ControlFlow;

const IDLE_WORKER: &str = r#"lock Redis  lease 10s
store DB
0s   web-01 acquire
1s   web-1 pause 18s
2s   web-01 write "old"
11s  web-02 acquire
13s  web-02 write "new"
"#;

/// A story that is safe in every order, with these settings and this trouble.
fn fenced(lock: &str, store: &str, trouble: &str) -> String {
    format!(
        "lock L {lock}\nstore S {store}\nA acquire\nA write \"a\"\n{trouble}\n20s B acquire\nB write \"b\"\n"
    )
}

const FENCE: &str = "accepts token > seen";

#[track_caller]
fn only_warning(text: &str) -> Diagnostic {
    let document = Document::parse(text);
    assert!(document.is_readable(), "{text}");
    assert_eq!(document.diagnostics().len(), 1, "{text}");
    let warning = &document.diagnostics()[0];
    assert_ne!(warning.help(Lang::Zh), warning.help(Lang::En));
    warning.clone()
}

fn explored(text: &str) -> explore::Report {
    let parsed = Document::parse(text).parsed().clone();
    let report = explore::report(&parsed, Options::default(), &mut |_| ControlFlow::Continue(()));
    report.expect("it's readable")
}

fn headline(text: &str) -> Headline {
    let parsed = Document::parse(text).parsed().clone();
    Headline::of(&parsed, &run(&parsed.timeline))
}

#[track_caller]
fn assert_proves_nothing(text: &str, code: &str, line: u32) {
    let warning = only_warning(text);
    assert_eq!((warning.code().as_text(), warning.line), (code, line), "{text}");

    let checked = check(text, Options::default()).expect("it's readable");
    assert_eq!(checked.answer, Answer::NothingToBreak, "{text}");
    assert_ne!(explored(text).answer, Answer::Safe, "{text}");

    let headline = headline(text);
    assert_eq!((headline.as_text(), headline.impact()), ("no-effect", Impact::Nothing), "{text}");
    let cast = Document::parse(text).parsed().timeline.cast.clone();
    for lang in [Lang::Zh, Lang::En] {
        assert!(checked.sentence(lang).contains(&warning.message(lang)));
        assert!(wording::headline(&headline, &cast, lang).contains(&warning.message(lang)));
    }
}

#[test]
fn a_slip_that_looks_like_another_worker_is_judged_by_its_effect() {
    assert_proves_nothing(IDLE_WORKER, "idle-client", 3);
    assert_eq!(headline(&IDLE_WORKER.replace("web-1 ", "web-01 ")).impact(), Impact::Harm);
}

#[test]
fn no_trouble_of_a_client_that_never_acts_tests_anything() {
    assert_eq!(explored(&fenced("", FENCE, "")).answer, Answer::Safe);
    for trouble in [
        "C pause 5s",
        "C pause 5s\nC resumes",
        "C crash",
        "C partition\nC heal",
        "C clock -5s",
        "client C rate 50%",
        "C pause 5s\nclient C",
    ] {
        let text = fenced("", FENCE, trouble);
        assert_proves_nothing(&text, "idle-client", 4);
        assert_eq!(explored(&text).reason, Some(Reason::IdleClient), "{text}");
    }
}

#[test]
fn a_client_that_acts_or_has_no_trouble_is_not_idle() {
    for text in [
        &fenced("", FENCE, "client C"),
        &fenced("", FENCE, "C pause 1s\nC read"),
        &fenced("", FENCE, "C pause 1s\nC resumes -> storage rejects"),
        "lock L\nA pause 30s",
        "lock L\nclient A rate 50%\nworker A:\n  acquire",
    ] {
        assert_eq!(Document::parse(text).diagnostics(), [], "{text}");
    }
}

#[test]
fn a_client_is_not_called_idle_while_its_step_has_an_error() {
    let document = Document::parse("lock L\nA acquire\nB pause 5s\nB aquire");
    assert_eq!(document.diagnostics().len(), 1);
}

#[test]
fn harm_is_still_reported() {
    let text = IDLE_WORKER.replace("web-1 ", "web-01 ") + "14s C crash";
    assert_eq!(only_warning(&text).code().as_text(), "idle-client");
    assert_eq!(headline(&text).as_text(), "overwritten");
    assert_eq!(explored(&text).answer, Answer::Broken);
}

#[test]
fn an_ignored_fault_proves_nothing() {
    for (lock, store, fault) in [
        ("", FENCE, "L restart"),
        ("tokens global from 41", FENCE, "L restart"),
        ("tokens uuid", "", "L restart"),
        ("tokens client-time", FENCE, "L restart"),
        ("", FENCE, "L split"),
        ("", FENCE, "L heal"),
        ("", FENCE, "A heal"),
    ] {
        assert_proves_nothing(&fenced(lock, store, fault), "ignored-fault", 4);
    }
    assert_eq!(explored(&fenced("", FENCE, "L restart")).reason, Some(Reason::IgnoredFault));

    for (watermark, fault) in [("", "S collect"), ("watermark volatile", "S restart")] {
        let text = format!(
            "store S accepts key once {watermark}\nA write +1 key \"k\"\n{fault}\nA write +1 key \"k\""
        );
        assert_proves_nothing(&text, "ignored-fault", 2);
    }
}

#[test]
fn a_counter_that_restarts_under_a_free_lock_keeps_its_headline_and_proves_nothing() {
    let text = fenced("tokens from 41", FENCE, "11s L restart");
    assert_eq!(headline(&text).as_text(), "in-order");
    assert_eq!(only_warning(&text).code().as_text(), "ignored-fault");
    assert!(!check(&text, Options::default()).expect("it's readable").passed);
    assert_eq!(explored(&text).reason, Some(Reason::IgnoredFault));
}

#[test]
fn only_the_whole_lock_splits_and_heals() {
    for faults in ["M split", "L split\nM heal"] {
        let warning = only_warning(&format!("lock L\nlock M half of L\nA acquire M\n{faults}"));
        assert_eq!(warning.code().as_text(), "ignored-fault");
    }
}

#[test]
fn a_fault_that_a_design_survives_is_no_mistake() {
    for (lock, store, fault) in [
        ("tokens sequence from 1 ahead 32", FENCE, "L restart"),
        ("tokens log from 1", FENCE, "L restart"),
        ("tokens log from 1", FENCE, "L split\nL heal"),
        ("tokens log from 1", FENCE, "L failover"),
        ("tokens uuid", "", "L reset\nL skip 5"),
        ("lease forever", FENCE, "L clock +1h\nA clock -1h\nA release"),
        ("", FENCE, "S restart"),
        ("", "", "S restart\nS collect"),
        ("", "accepts token > seen watermark shared", "S collect row X"),
        ("", FENCE, "A partition\nA heal"),
    ] {
        let text = fenced(lock, store, fault);
        assert_eq!(Document::parse(&text).diagnostics(), [], "{text}");
        assert!(check(&text, Options::default()).expect("it's readable").passed, "{text}");
    }
}

#[test]
fn each_line_that_a_restart_is_told_of_does_what_it_says() {
    for lock in ["L", "\"lock server\""] {
        let text = format!("lock {lock}\n0s A acquire\n2s {lock} restart\n4s B acquire");
        let warning = only_warning(&text);
        let fixed = warning.fix.as_ref().expect("it has a fix").apply(&text);
        assert_eq!(fixed, text.replace("restart", "restore"));

        for (fault, claim) in [
            ("restore", " -> token=1\nexpect two-believe-they-hold violated"),
            ("revoke", " -> token=2\nexpect two-believe-they-hold violated"),
            ("reset", " -> denied\n10s B acquire -> token=1"),
        ] {
            assert!(warning.help(Lang::En).contains(&format!("`{lock} {fault}`")));
            let meant = text.replace("restart", fault) + claim;
            assert!(check(&meant, Options::default()).expect("it's readable").passed, "{meant}");
        }
    }
}

#[test]
fn a_fault_about_a_row_that_nobody_uses_tests_nothing() {
    for fault in ["S delete row other", "S collect row other"] {
        assert_proves_nothing(&fenced("", FENCE, fault), "ignored-fault", 4);
    }
    assert_eq!(Document::parse(&fenced("", FENCE, "S delete")).diagnostics(), []);
}

#[test]
fn a_fault_of_a_store_or_a_half_that_nobody_uses_tests_nothing() {
    let story =
        "A acquire L\nA write \"a\" to S under L\n20s B acquire L\nB write \"b\" to S under L\n";
    for (unused, fault) in [("store T", "T restore"), ("lock M half of L", "L split")] {
        let text = format!("lock L\nstore S {FENCE}\n{unused}\n{story}{fault}\n");
        assert_proves_nothing(&text, "ignored-fault", 7);
    }
}
