//! A slip in a text never turns its accident into a pass, and its repair leads to the story that was meant.

use fencelab::{
    Headline, check,
    explore::{Answer, Options, Reason, Report, report},
    program::Document,
    run,
    timeline::Diagnostic,
    verdict::Impact,
    wording::{self, Lang},
};
use std::ops::ControlFlow;

const MISSPELT_WORKER: &str = include_str!("../cases/defaults/misspelt-worker.tl");
const GOAL_ON_ANOTHER_ROW: &str = include_str!("../cases/defaults/goal-on-another-row.refused.tl");
const LOCK_EXPIRES: &str = include_str!("../cases/defaults/lock-expires.tl");
const NO_STORE: &str = include_str!("../cases/defaults/no-store.tl");
const RAISE_LOST: &str = include_str!("../cases/defaults/raise-lost.tl");

#[track_caller]
fn only_diagnostic(text: &str) -> Diagnostic {
    let mut all = Document::parse(text).diagnostics().to_vec();
    assert_eq!(all.len(), 1, "{text}\n{all:#?}");
    all.remove(0)
}

#[track_caller]
fn repaired(text: &str, code: &str) -> String {
    let diagnostic = only_diagnostic(text);
    assert_eq!(diagnostic.code().as_text(), code, "{text}");
    let repaired = diagnostic.fix.expect("it has a fix").apply(text);
    assert_eq!(Document::parse(&repaired).diagnostics(), [], "{repaired}");
    repaired
}

fn headline(text: &str) -> Headline {
    let document = Document::parse(text);
    let timeline = document.timeline();
    Headline::of(&timeline, &run(&timeline.timeline))
}

fn explored(text: &str) -> Report {
    let parsed = Document::parse(text).parsed().clone();
    report(&parsed, Options::default(), &mut |_| ControlFlow::Continue(())).expect("it's readable")
}

/// A client, a row and a task, each with the first name twice and the second once.
fn stories(usual: &str, other: &str) -> [String; 3] {
    [
        format!("lock L\n{usual} acquire\n{other} renew\n{usual} release"),
        format!("store S\nA write +1 row {usual}\nB write +2 row {other}\nA read row {usual}"),
        format!("A work 1s task {other}\nB work 1s task {usual}\nC work 1s task {usual}"),
    ]
    .map(|story| format!("{story}\n"))
}

#[test]
fn a_slip_in_a_client_a_row_or_a_task_is_repaired() {
    let slips = [
        ("worker1", "wroker1"),
        ("worker1", "workr1"),
        ("worker1", "workerr1"),
        ("worker1", "worler1"),
        ("worker1", "worket1"),
        ("worker1", "Wroker1"),
        ("worker-1", "worker1"),
        ("worker-1", "worker_1"),
        ("nodeA", "ndoeA"),
        ("apple", "aple"),
        ("job", "jbo"),
        ("\"Client 1\"", "\"Clinet 1\""),
        ("订单服务", "订单务服"),
    ];
    for (meant, typed) in slips {
        for (story, clean) in stories(meant, typed).iter().zip(stories(meant, meant)) {
            assert_eq!(repaired(story, "misspelt-name"), clean);
        }
    }
}

#[test]
fn names_that_count_or_are_other_words_are_no_slips() {
    let pairs = [
        ("worker1", "worker2"),
        ("worker1", "worker10"),
        ("worker12", "worker21"),
        ("worker", "worker2"),
        ("workerA", "workerB"),
        ("workera", "workerb"),
        ("pod-a", "pod-b"),
        ("pod-m-1", "pod-n-1"),
        ("moveAB", "moveBA"),
        ("reader", "leader"),
        ("Tom", "Tim"),
        ("A", "B"),
        ("订单服务甲", "订单服务乙"),
        ("华东机房", "华北机房"),
    ];
    for (one, other) in pairs {
        for story in stories(one, other) {
            assert_eq!(Document::parse(&story).diagnostics(), [], "{story}");
        }
    }
}

#[test]
fn a_client_that_is_only_paused_is_taken_for_any_name_near_it() {
    let story = |usual, paused| format!("lock L\n{usual} acquire\n{paused} pause 20s\n");
    let slips = [
        ("worker1", "worker"),
        ("worker1", "workerl"),
        ("节点1", "结点1"),
        ("客户端甲", "客户段甲"),
    ];
    for (meant, typed) in slips {
        assert_eq!(repaired(&story(meant, typed), "misspelt-name"), story(meant, meant));
    }
    for (one, other) in
        [("worker1", "worker2"), ("worker1", "worker10"), ("pod-a", "pod-b"), ("A", "B")]
    {
        assert_eq!(only_diagnostic(&story(one, other)).code().as_text(), "idle-client", "{other}");
    }
}

#[test]
fn a_timeline_does_not_pass_by_a_slip() {
    let passes = |text: &str| check(text, Options::default()).expect("it's readable").passed;
    assert!(!passes(&format!("{MISSPELT_WORKER}expect acknowledged-write-lost holds")));

    let oversold = "store Stock  rows apple = 1\nA write -1 row apple\nB write -1 row apple\nalways Stock >= 0\n";
    assert!(!passes(oversold));
    assert!(passes(&format!("{oversold}expect oversold violated")));
}

#[test]
fn names_that_are_both_declared_or_both_acquire_are_meant() {
    for text in [
        "lock L\nwriter acquire\nwaiter acquire",
        "store S  rows seat, seats\nA read row seat",
        "store S\nworker writer, waiter:\n  read",
    ] {
        assert_eq!(Document::parse(text).diagnostics(), [], "{text}");
    }
}

#[test]
fn the_misspelling_is_repaired_in_whichever_line_it_stands() {
    let clean = MISSPELT_WORKER.replace("wroker", "worker");
    let story = clean.find("0s").expect("the story begins");
    let places: Vec<_> = clean.match_indices("worker").filter(|(at, _)| *at > story).collect();
    assert_eq!(places.len(), 5);
    for (at, _) in places {
        let mut typed = clean.clone();
        typed.replace_range(at..at + 6, "wroker");
        assert_eq!(repaired(&typed, "misspelt-name"), clean);
        assert!(![Impact::Fine, Impact::Blocked].contains(&headline(&typed).impact()), "{typed}");
    }
}

#[test]
fn a_good_ending_is_withheld_until_the_name_is_repaired() {
    for text in [MISSPELT_WORKER, &MISSPELT_WORKER.replace("wroker1", "Worker1")] {
        let withheld = headline(text);
        assert_eq!((withheld.as_text(), withheld.impact()), ("misspelt-name", Impact::Nothing));
    }
    let cast = Document::parse(MISSPELT_WORKER).parsed().timeline.cast.clone();
    for lang in [Lang::Zh, Lang::En] {
        let sentence = wording::headline(&headline(MISSPELT_WORKER), &cast, lang);
        assert!(sentence.contains("“wroker1”") && sentence.contains("“worker1”"), "{sentence}");
    }
    assert_eq!(headline(&repaired(MISSPELT_WORKER, "misspelt-name")).as_text(), "overwritten");
}

#[test]
fn a_program_with_a_misspelt_row_is_not_proved() {
    let program = "store S  rows visits = 0\nworker A:\n  read row visits\n  write +1 from read row visits\n\
                   worker B:\n  read row vistis\n  write +1 from read row vistis";
    let report = explored(program);
    assert_eq!(
        (report.answer, report.reason),
        (Answer::NothingToBreak, Some(Reason::MisspeltName))
    );
    assert_eq!(explored(&program.replace("vistis", "visits")).answer, Answer::Broken);
}

#[test]
fn a_goal_about_a_row_that_nobody_writes_proves_nothing() {
    let timeline = "lock L\nstore Stock  rows apple = 1\nA acquire\nA write -1 min 0 row apple\nalways Stock >= 0";
    let beside_a_real_goal =
        GOAL_ON_ANOTHER_ROW.replace("write -1", "write -1 min 0") + "always Stock row apple >= 0\n";
    let allowing = format!("{GOAL_ON_ANOTHER_ROW}allow oversold\n");
    for text in [&allowing, timeline, &beside_a_real_goal] {
        assert_eq!(only_diagnostic(text).code().as_text(), "unwritten-goal");
        let report = explored(text);
        assert_eq!(report.answer, Answer::NothingToBreak, "{text}");
        assert_eq!(report.reason, Some(Reason::UnwrittenGoal));
        for lang in [Lang::Zh, Lang::En] {
            assert!(wording::report::answer(&report, lang).contains("`always Stock >= 0`"));
        }
    }
    assert!(!check(GOAL_ON_ANOTHER_ROW, Options::default()).expect("it's readable").passed);

    let meant = GOAL_ON_ANOTHER_ROW.replace("always Stock", "always Stock row apple");
    assert_eq!(explored(&meant).answer, Answer::Broken);
}

#[test]
fn a_goal_is_tested_by_any_line_that_could_write_its_row() {
    let never_reached = "store S = 0\nstore Alarm = 0\nworker A, B:\n  write +1 to S\n  read S\n  \
                         if value > 2: write +1 to Alarm\nalways Alarm = 0";
    let implied =
        "lock L\nstore S  accepts token > seen\nA acquire -> storage accepts\nfinally S = \"A\"";
    for text in [never_reached, implied] {
        assert_eq!(explored(text).answer, Answer::Safe, "{text}");
    }
}

#[test]
fn the_store_that_a_repair_adds_keeps_the_accident() {
    assert_eq!(headline(&repaired(NO_STORE, "no-store")).as_text(), "overwritten");
    let named = NO_STORE.replace("\"paid\"", "\"paid\" to orders");
    assert!(repaired(&named, "no-store").starts_with("store orders  accepts any\n"));
}

#[test]
fn a_lock_that_expires_is_repaired_in_its_own_line() {
    let meant = LOCK_EXPIRES.replace("\nlock expires", "\nlease expires");
    for typed in ["lock expires", "Lock expired", "Redis expires", "lock Redis expires"] {
        let text = meant.replace("\nlease expires", &format!("\n{typed}"));
        assert_eq!(only_diagnostic(&text).line, 6);
        assert_eq!(repaired(&text, "lock-expires"), meant);
    }
    assert_eq!(headline(&meant).as_text(), "overwritten");
    assert_eq!(
        only_diagnostic("lock L\nA acquire L\n10s lock expires").code().as_text(),
        "lock-expires"
    );
    assert_eq!(Document::parse("lock expires\nA acquire expires").diagnostics(), []);
}

#[test]
fn a_request_that_cannot_be_lost_names_those_that_can() {
    let steps = ["raise lost", "raise S reply lost", "read delay 2s", "read S lost", "mint lost"];
    for step in steps {
        let error = only_diagnostic(&RAISE_LOST.replace("raise lost", step));
        assert_eq!((error.code().as_text(), &error.fix), ("arrives-at-once", &None), "{step}");
        assert!(error.message(Lang::En).contains("only acquire, renew, release, write and retry"));
    }
    assert_eq!(Document::parse("lock L\nstore lost\nB raise lost").diagnostics(), []);

    let advised =
        RAISE_LOST.replace("1s B raise lost", "B partition from S\nB raise -> unanswered\nB heal");
    assert!(check(&advised, Options::default()).expect("it's readable").passed);
}
