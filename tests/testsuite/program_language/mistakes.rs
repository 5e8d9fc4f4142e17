//! Each mistake is told once, on its line, in both languages.

use fencelab::{
    program::parse,
    timeline::{Code, limits::*},
    wording::Lang,
};

/// What follows `worker A, B:`, with `#!` on the line that is wrong; the code; and a line of the fixed text.
const TABLE: &[(&str, &str, &str)] = &[
    ("  read\nA acquire #!", "outside-worker", ""),
    ("  read\nrelease #!\n  read", "outside-worker", ""),
    ("  read\nwroker C: #!\n  read", "outside-worker", "worker C:"),
    ("  read\n  always S > 0 #!", "inside-worker", ""),
    ("  read\n  if empty #!\n    stop\n  else: stop", "missing-colon", "if empty:"),
    ("  read\n  if empty stop #!", "missing-colon", "if empty: stop"),
    ("  read\n  if empty: #!\n  write +1", "empty-block", ""),
    ("  read\nworker C: #!", "empty-block", ""),
    ("  read\nworker A: read #!", "declared-twice", ""),
    ("  read\nworker S: read #!", "name-taken", ""),
    ("  read\nworker: read #!", "missing-name", ""),
    ("  read\n    read #!", "bad-indent", ""),
    ("  read\n  if empty: read\n    stop #!", "bad-indent", ""),
    ("  read\n  if empty:\n    read\n   stop #!", "bad-indent", ""),
    ("  read\n  if empty:\n    read\n\tstop #!", "mixed-indent", ""),
    ("  repeat 2: if empty: stop #!", "inline-block", ""),
    ("  read\n  if empty: stop\n  else if value > 1: stop #!", "inline-block", ""),
    ("  read\n  else: stop #!", "stray-else", ""),
    ("  break #!", "stray-break", "stop"),
    ("  read\n  if emtpy: stop #!", "unknown-condition", "if empty: stop"),
    ("  read\n  if not empty: stop #!", "unknown-condition", ""),
    ("  read\n  if empty or value > 1: stop #!", "unknown-condition", ""),
    ("  3s read #!", "time-in-program", "read"),
    ("  read\nstep 2s #!", "time-in-program", ""),
    ("  pause 30s #!", "fault-in-program", ""),
    ("  crash 30s #!", "fault-in-program", ""),
    ("  acquire -> granted #!", "expectation-in-program", "acquire"),
    ("  read\nexpect S empty #!", "expectation-in-program", ""),
    ("  A acquire #!", "name-in-front", "acquire"),
    ("  A: Acquires #!", "name-in-front", "Acquires"),
    ("  check then write +1 #!", "then-write", ""),
    ("  renew then write +1 #!", "then-write", ""),
    ("  acquire lease 5s #!", "option-of-timelines", ""),
    ("  raise with token 9 #!", "option-of-timelines", ""),
    ("  lock L #!", "unknown-action", "acquire L"),
    ("  try read #!", "unknown-setting", ""),
    ("  repeat 0: read #!", "bad-number", ""),
    ("  repeat 3 times: read #!", "leftover", "repeat 3 : read"),
    ("  if value > 0: read #!", "no-read", ""),
    ("  write +1 from read #!", "no-read", ""),
    ("  acquire\n  retry #!", "no-write", ""),
    ("  try acquire\n  if accepted: stop #!", "impossible-answer", "if granted: stop"),
    ("  write +1\n  if denied: stop #!", "impossible-answer", "if rejected: stop"),
    ("  write +1\n  read\n  if rejected: stop #!", "impossible-answer", ""),
    ("  work 1s\n  if unanswered: stop #!", "impossible-answer", ""),
    ("  acquire\n  if denied: stop #!", "never-denied", "try acquire"),
    ("  repeat 2:\n    break\n    read #!\n    read", "never-runs", ""),
    ("  write +1 row X\nalways S < 2 #!", "unwritten-goal", ""),
    ("  work 1s renewing every 9ms #!", "too-many-renewals", ""),
];

fn codes(text: &str) -> Vec<&'static str> {
    parse(text).diagnostics.iter().map(|it| it.code().as_text()).collect()
}

#[test]
fn every_mistake_is_pointed_at_and_mended() {
    for (body, code, fixed) in TABLE {
        let text = format!("lock L\nstore S\nworker A, B:\n{body}\n");
        assert_eq!(codes(&text), [*code], "{text}");
        let found = &parse(&text).diagnostics[0];
        assert_eq!(
            text.lines().position(|it| it.ends_with("#!")),
            Some(found.line as usize),
            "{text}"
        );
        assert_ne!(found.message(Lang::Zh), found.message(Lang::En));
        assert_ne!(found.help(Lang::Zh), found.help(Lang::En));
        assert_eq!(found.fix.is_none(), fixed.is_empty(), "{text}");
        if let Some(fix) = &found.fix {
            let mended = fix.apply(&text).replace("#!", "");
            assert!(mended.lines().any(|it| it.trim() == *fixed), "{mended}");
            super::program(&mended);
        }
    }
    let of_programs = Code::ALL.into_iter().filter(|code| *code >= Code::NoWorker);
    let missing =
        of_programs.map(Code::as_text).filter(|code| TABLE.iter().all(|row| row.1 != *code));
    let pitfalls = [
        "no-version-sent",
        "read-not-used",
        "failover-loses-nothing",
        "revoke-frees-nothing",
        "drag-changes-nothing",
        "blind-write",
        "watchdog-never-renews",
    ];
    let others = ["no-worker", "too-many-workers", "too-deep", "too-many-steps"];
    assert!(missing.eq(others.into_iter().chain(pitfalls)));
    assert_eq!(codes("lock L"), ["no-worker"]);
}

#[test]
fn a_condition_may_be_about_the_round_before() {
    super::program("store S\nworker A:\n repeat 2:\n  if value > 0: break\n  read");
}

#[test]
fn each_limit_is_exact_and_far_beyond_it_is_no_slower() {
    let nested = |levels: usize, rounds: u32| {
        let heads: String =
            (1..=levels).map(|it| format!("{:it$}repeat {rounds}:\n", "")).collect();
        format!("worker A:\n{heads}{:levels$} work 1s", "")
    };
    let workers =
        |count| (0..count).map(|it| format!("worker w{it}: work 1s\n")).collect::<String>();
    let steps = |count| format!("worker A:\n{}", " work 1s\n".repeat(count));
    for text in [
        nested(NESTING_MAX, 1),
        nested(1, REPEAT_MAX),
        workers(WORKERS_MAX),
        steps(INSTRUCTIONS_MAX),
    ] {
        super::program(&text);
    }
    let long = format!("store S\nworker A:\n repeat 20: write \"{}\"", "x".repeat(100_000));
    for (text, code) in [
        (nested(NESTING_MAX + 1, 1), "too-deep"),
        (nested(1_000, 1), "too-deep"),
        (nested(1, REPEAT_MAX + 1), "number-too-large"),
        (workers(WORKERS_MAX + 1), "too-many-workers"),
        (steps(INSTRUCTIONS_MAX + 1), "too-many-steps"),
        (nested(NESTING_MAX, REPEAT_MAX), "too-many-steps"),
        (steps(20_000), "too-many-lines"),
        (long, "text-too-long"),
    ] {
        assert_eq!(codes(&text), [code]);
    }
    assert_eq!(codes(&workers(19_000)).len(), 100);
}

#[test]
fn a_keyword_among_workers_gets_a_warning() {
    let statements =
        ["A, B, acquire", "A, B，ａｃｑｕｉｒｅ", "A, reads", "stop, A", "A, if", "A, finally"];
    let others =
        ["A, worker B", "A, Worker B", "A, B renewing", "A, B do", "each A, B", "A, B and"];
    for names in statements.into_iter().chain(others) {
        let parsed = parse(&format!("lock L\nworker {names}:\n  acquire\n"));
        assert!(parsed.program().is_some(), "{names}");
        let messages: Vec<_> = parsed.diagnostics.iter().map(|it| it.message(Lang::En)).collect();
        assert_eq!(messages, ["this keyword counts as the name of a worker"], "{names}");
    }
    for names in ["retry", "Read, Write", "A and B", "Worker1, Worker2"] {
        assert_eq!(codes(&format!("lock L\nworker {names}:\n  acquire\n")), [""; 0], "{names}");
    }
}
