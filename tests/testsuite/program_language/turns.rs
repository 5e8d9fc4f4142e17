//! Workers that run one after the other.

use super::{cases, program};
use fencelab::{sim::EventKind, timeline};

/// The lines below the scene, once the simulator has confirmed them.
fn turns(text: &str) -> String {
    let program = program(text);
    let timeline = program.in_turn();
    let parsed = timeline::parse(&timeline);
    assert_eq!(parsed.diagnostics, [], "{timeline}");
    let run = fencelab::run(&parsed.timeline);
    assert_eq!(run.unmet_expectations().count(), 0, "{timeline}");
    let lines = timeline.strip_prefix(&program.scene).expect("the scene is first").trim();
    lines.replace('\n', "; ").split_whitespace().collect::<Vec<_>>().join(" ")
}

#[test]
fn no_lease_expires_in_the_cases() {
    for (name, text) in cases() {
        let run = fencelab::run(&timeline::parse(&program(&text).in_turn()).timeline);
        assert!(turns(&text).contains(" B "), "{name}");
        assert!(
            !run.events.iter().any(|it| matches!(it.kind, EventKind::LeaseExpired { .. })),
            "{name}"
        );
    }
}

#[test]
fn a_worker_waits_for_locks_answers_and_jobs() {
    let table = [
        ("lock L lock-delay 5s\nworker A, B: acquire", "0s A acquire; 15s B acquire"),
        (
            "lock L queue\nworker A, B:\n acquire\n renew",
            "0s A acquire; 1s A renew; 2s B acquire; 12s B renew",
        ),
        ("lock L\nworker A:\n acquire\n acquire", "0s A acquire; 10s A acquire"),
        (
            "lock L\nworker A:\n acquire reply delay 2s\n release",
            "0s A acquire reply delay 2s; 3s A release",
        ),
        (
            "store S gap 2s\nworker A, B: write +1 delay 3s",
            "0s A write +1 delay 3s; 6s B write +1 delay 3s",
        ),
        (
            "lock L\nworker A:\n acquire\n work 40s while held\n renew",
            "0s A acquire; 1s A work 40s while held; 11s A renew",
        ),
        (
            "lock L\nlock M half of L\nworker A, B:\n acquire M\n work 1s",
            "0s A acquire M; 1s B acquire M",
        ),
    ];
    for (text, lines) in table {
        assert_eq!(turns(text), lines, "{text}");
    }
}

#[test]
fn a_worker_goes_by_its_answers() {
    let table = [
        (
            "store S accepts key once\nworker A:\n write +1 key \"k\" reply lost\n if unanswered: retry\n if accepted: read",
            "0s A write +1 key \"k\" reply lost; 1s A retry; 2s A read",
        ),
        (
            "store S\nworker A, B:\n read\n if value != \"x\": write \"x\"",
            "0s A read; 1s A write \"x\"; 2s B read",
        ),
        (
            "lock L\nworker A:\n acquire\n repeat 3:\n  check\n  if denied: break\n  work 20s",
            "0s A acquire; expect L holder = A at 1s # A check: granted; 2s A work 20s; expect L free at 23s # A check: denied",
        ),
        (
            "lock L queue\nworker A, B:\n try acquire\n if denied: mint",
            "0s A acquire; expect L holder = A at 1s # B try acquire: denied; 2s B mint",
        ),
        (
            "lock L\nworker A, B:\n try acquire\n if granted: work 1s",
            "0s A acquire; 1s A work 1s; 3s B acquire",
        ),
        (
            "lock L\nworker A:\n acquire\n wait 2m\n renew\n if denied: mint",
            "0s A acquire; # 1s A wait 2m; 122s A renew; 123s A mint",
        ),
        (
            "lock L lease forever\nworker A, B, C:\n acquire\n mint",
            "0s A acquire; 1s A mint; 2s B acquire; 3s B acquire; 4s C acquire; 5s C acquire",
        ),
    ];
    for (text, lines) in table {
        assert_eq!(turns(text), lines, "{text}");
    }
}

#[test]
fn lines_move_closer_to_fit_into_a_lease() {
    let job = |length| turns(&format!("lock L\nworker A:\n acquire\n work {length}\n release"));
    assert_eq!(job("9s"), "0s A acquire; 100ms A work 9s; 9.2s A release");
    assert_eq!(job("9999ms"), "0s A acquire; 0s A work 9999ms; 9.999s A release");
    assert_eq!(job("10s"), "0s A acquire; 1s A work 10s; 12s A release");
}

#[test]
fn the_largest_programs_run_to_their_end_or_are_cut_short() {
    let largest = |lease, job| {
        let text = format!(
            "lock L lease {lease}\nstore S\nworker A, B, C, D, E, F, G, H:\n repeat 20:\n  repeat 2:\n   \
             acquire\n   read\n   work {job}\n   if value >= 0: write +1"
        );
        fencelab::run(&timeline::parse(&program(&text).in_turn()).timeline)
    };
    assert_eq!(largest("2ms", "1ms").starts.len(), 8 * 160);
    assert_eq!(largest("1h", "24h").starts.len(), 8 * 160);
    assert!(largest("1s", "1s renewing every 1ms").cut);
}
