//! Warnings about texts that run, but tell another story than their author meant.

use fencelab::{
    check, explore::Options, program::Document, run, timeline::Diagnostic, verdict::Impact,
    wording::Lang,
};

const OVERWRITE: &str = "store S3 = \"v1\"  accepts version = read
0s  Alice read
1s  Bob read
2s  Bob write \"bob\"  # first
4s  Alice write \"alice\"";

const COUNTER: &str = "lock L\nstore Total = 233\nworker A, B:\n  acquire\n  read\n  release\n  write +1\nfinally Total = 235";

const FAILOVER: &str = "lock Redis  lease 30s\n0s A acquire\n2s Redis failover\n3s B acquire";

fn pitfalls(text: &str) -> Vec<Diagnostic> {
    let document = Document::parse(text);
    assert!(document.is_readable(), "{text}");
    document.diagnostics().iter().filter(|found| found.is_pitfall()).cloned().collect()
}

#[track_caller]
fn only_pitfall(text: &str) -> Diagnostic {
    let mut all = pitfalls(text);
    assert_eq!(all.len(), 1, "{text}");
    all.remove(0)
}

/// The text after the fix of its only pitfall, which leaves no other.
#[track_caller]
fn fixed(text: &str, code: &str) -> String {
    let warning = only_pitfall(text);
    assert_eq!(warning.code().as_text(), code);
    assert_ne!(warning.help(Lang::Zh), warning.help(Lang::En));
    let fixed = warning.fix.as_ref().expect("it has a fix").apply(text);
    assert_eq!(pitfalls(&fixed), [], "{fixed}");
    fixed
}

fn outcome(text: &str) -> fencelab::verdict::Outcome {
    run(&Document::parse(text).parsed().timeline).outcome
}

#[test]
fn one_fix_lets_each_write_carry_its_version() {
    for text in [OVERWRITE.to_owned(), OVERWRITE.replace("version", "content")] {
        let fixed = fixed(&text, "no-version-sent");
        assert!(fixed.ends_with("\"bob\" from read  # first\n4s  Alice write \"alice\" from read"));
        let rejected = format!("{fixed} -> rejected");
        assert!(check(&rejected, Options::default()).expect("it runs").passed);
    }
    assert_eq!(
        only_pitfall(&OVERWRITE.replace("version = read", "any")).code().as_text(),
        "blind-write"
    );
}

#[test]
fn a_write_without_a_read_gets_the_warning_and_no_fix() {
    let warning = only_pitfall("store S  accepts version = read\nA write \"a\"");
    assert!(warning.fix.is_none() && warning.help(Lang::En).starts_with("read first"));
}

#[test]
fn a_worker_that_reads_and_adds_is_safe_only_until_it_uses_its_read() {
    assert!(check(COUNTER, Options::default()).expect("it runs").passed);
    assert!(!check(&fixed(COUNTER, "read-not-used"), Options::default()).expect("it runs").passed);
    let inline = COUNTER.replace("write +1", "repeat 1: write +1");
    assert!(fixed(&inline, "read-not-used").contains("repeat 1: write +1 from read\n"));
}

#[test]
fn an_atomic_sum_that_is_meant_gets_no_warning() {
    let to_another_row = "write +1 row Other\n  write +1 min 0";
    for write in ["if value > 0: write -1", "write -1 min 0", to_another_row] {
        assert_eq!(pitfalls(&COUNTER.replace("write +1", write)), [], "{write}");
    }
    assert_eq!(pitfalls(&COUNTER.replace("  read\n", "")), []);
}

#[test]
fn a_timeline_gets_that_warning_only_if_the_atomic_sum_hides_harm() {
    let crossed = "store S = 9\nA read\nB read\nA write -1\nB write -1";
    assert_eq!(outcome(&fixed(crossed, "read-not-used")).impact(), Impact::Harm);
    let in_turn = "store S = 9\nA read\nA write -1\nB read\nB write -1";
    let oversold = &crossed.replace('9', "1");
    for text in [in_turn, oversold] {
        assert_eq!(pitfalls(text), [], "{text}");
    }
}

#[test]
fn the_fix_of_a_failover_loses_the_last_grant() {
    for failover in ["failover", "failover losing 1s", "failover losing 2s"] {
        let text = FAILOVER.replace("failover", failover);
        assert!(check(&format!("{text} -> denied"), Options::default()).expect("it runs").passed);
        let fixed = fixed(&text, "failover-loses-nothing");
        assert!(fixed.contains("2s Redis failover losing 3s\n"), "{fixed}");
        assert!(check(&format!("{fixed} -> granted"), Options::default()).expect("it runs").passed);
    }
    for meant in ["failover losing 2001ms", "failover renewing"] {
        assert_eq!(pitfalls(&FAILOVER.replace("failover", meant)), [], "{meant}");
    }
}

#[test]
fn a_revoke_after_the_default_lease_is_named() {
    let text = "lock L\n0s A acquire\n15m L revoke";
    assert_eq!(pitfalls(text)[0].code().as_text(), "revoke-frees-nothing");
    assert_eq!(pitfalls(&text.replace("lock L", "lock L lease forever")), []);
    assert_eq!(pitfalls(&text.replace("15m", "5s")), []);
}

#[test]
fn a_watchdog_that_never_renews_is_named() {
    let text = include_str!("../cases/passes/idle-watchdog.warns.tl");
    let never_asks = text.replace("0s   A acquire", "").replace("1s   A release lost", "");
    for text in [text, &text.replace(" lost", ""), &never_asks] {
        let warning = only_pitfall(text);
        assert_eq!(
            (warning.code().as_text(), warning.line),
            ("watchdog-never-renews", 6),
            "{text}"
        );
    }
    for line in [
        "5m A release lost",
        "1s A pause 5m",
        "1s A partition from L",
        "1s A release\n2s A acquire",
    ] {
        assert_eq!(pitfalls(&text.replace("1s   A release lost", line)), [], "{line}");
    }
}

#[test]
fn a_drag_that_always_does_harm_is_named() {
    let text = "lock L lease 30s\n0s A acquire\n1s A work 45s drag task T\n31s B acquire\n32s B work 45s task T";
    assert_eq!(pitfalls(text)[0].code().as_text(), "drag-changes-nothing");
    let late = "lock L\nstore S\n0s A acquire\n1s A pause 15s drag\n2s A write \"a\"\n11s B acquire\n12s B write \"b\"";
    assert_eq!(pitfalls(late), []);
}

#[test]
fn without_a_lock_a_write_that_ignores_its_read_is_named() {
    let late = "store Dns = \"1\"\nA read\nA write \"2\" delay 9s\nB read\nB write \"3\"";
    assert_eq!(outcome(&fixed(late, "blind-write")).impact(), Impact::Harm);
    assert_eq!(pitfalls(&late.replace(" delay 9s", "")), []);
}

#[test]
fn a_drag_is_pointless_if_a_goal_is_missed_wherever_it_is() {
    let sold = "store S = 1\nalways S >= 0\n0s A work 6s drag\n5s B write -1\n6s A write -1";
    assert_eq!(only_pitfall(sold).code().as_text(), "drag-changes-nothing");
    assert_eq!(pitfalls(&sold.replace("B write -1", "B write +1").replace("= 1", "= 0")), []);
}
