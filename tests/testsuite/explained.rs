//! Which example the explorer shows, and what its answer says about it.

use fencelab::{
    explore::{
        Answer, Caveat, Explorer, FaultKind, Finding, Options, Problem, Reason, Report, report,
    },
    run,
    sim::EventKind,
    timeline::{ast::Property, parse},
    wording::{Lang, report as words},
};
use std::ops::ControlFlow;

fn by(explorer: Explorer, text: &str) -> Report {
    let report = explorer.report(&parse(text), &mut |_| ControlFlow::Continue(()));
    report.ok_or(text).expect("it has no errors")
}

fn tried(text: &str) -> Report {
    by(Explorer::new(Options::default()), text)
}

fn short_pauses() -> Explorer {
    Explorer::new(Options { short_pauses: true, ..Options::default() })
}

fn one_fault() -> Explorer {
    Explorer::new(Options { faults: 1, ..Options::default() })
}

/// Two workers that do these statements, which `; ` separates.
fn program(scene: &str, statements: &str) -> String {
    format!("{scene}\nworker A, B:\n  {}\n", statements.replace("; ", "\n  "))
}

#[test]
fn a_bug_gets_an_example_without_a_pause_and_its_fix_says_that_it_takes_one() {
    let scene = "lock L\nstore S = \"0\"\nfinally S = 2";
    let bug = tried(&program(scene, "read; acquire; write +1 from read; release"));
    assert!(!bug.needs_long_pause && !bug.broken[0].text.contains("pause"), "{bug:?}");
    let text = program(scene, "acquire; read; write +1 from read; release");
    let fix = tried(&text);
    assert!(fix.needs_long_pause && fix.broken[0].text.contains("pause"), "{fix:?}");
    assert!(
        words::answer(&fix, Lang::En)
            .ends_with("That takes a pause or a slow message that outlasts a lease.")
    );
    assert!(words::answer(&fix, Lang::Zh).ends_with("只有暂停或消息延迟超过租约时才会这样。"));
    assert_eq!(by(short_pauses(), &text).answer, Answer::Safe);
}

#[test]
fn a_fault_comes_before_a_long_pause_and_no_fault_before_both() {
    let scene = "lock L\nstore S = \"0\"\nalways S <= 1";
    let lost = one_fault().only(&[FaultKind::ReplyLost]);
    let retries = by(
        lost,
        &program(
            scene,
            "acquire; read; if value = 0:;   write +1;   if unanswered: retry; release",
        ),
    );
    let example = &retries.broken[0].text;
    assert!(
        example.contains("reply lost") && !example.contains("pause") && !retries.needs_long_pause,
        "{example}"
    );
    let late = by(one_fault(), &program(scene, "read; acquire; if value = 0: write +1; release"));
    let example = &late.broken[0].text;
    assert!(["lost", "copy", "pause"].iter().all(|word| !example.contains(word)), "{example}");
}

#[test]
fn with_short_pauses_nobody_idles_in_the_example() {
    for (job, goal) in [
        ("work 45s", ""),
        ("work 45s", "finally S = 2"),
        ("wait 45s", ""),
        ("work 20s; wait 20s", ""),
    ] {
        let scene = format!("lock L lease 30s\nstore S = \"0\"\n{goal}");
        let text = program(&scene, &format!("acquire; read; {job}; write +1 from read; release"));
        for explorer in [short_pauses(), Explorer::new(Options::default())] {
            let example = by(explorer, &text).broken.remove(0).text;
            let events = run(&parse(&example).timeline).events;
            let time_of = |is_it: fn(EventKind) -> bool, client| {
                let own =
                    |kind: EventKind| is_it(kind) && kind.client().is_some_and(|id| id.0 == client);
                events.iter().find(|event| own(event.kind)).expect("it happens").at
            };
            for client in 0..2 {
                let read = time_of(|kind| matches!(kind, EventKind::ReadServed { .. }), client);
                let written = time_of(|kind| matches!(kind, EventKind::WriteSent { .. }), client);
                assert!((40_000..53_000).contains(&written.minus(read).0), "{example}");
            }
            assert!(!example.contains("pause"), "{example}");
        }
    }
}

#[test]
fn an_example_keeps_the_readers_numbers_and_lines() {
    let scene = "lock L lease 1h\nstore S = \"0\"\nfinally S = 2";
    let example = |statements| tried(&program(scene, statements)).broken.remove(0).text;
    let long = example("acquire; read; wait 5m; work 2h; write +1 from read");
    assert!(
        ["lease 1h", "A wait 5m", "A work 2h"].iter().all(|line| long.contains(line)),
        "{long}"
    );
    let skips = example("try acquire; if denied: stop; work 1s; write +1");
    assert!(skips.contains("B acquire  # try acquire: denied"), "{skips}");
    let ignores = example("try acquire; if granted: write +1; work 1s");
    assert!(ignores.contains("# B try acquire: denied"), "{ignores}");
}

#[test]
fn a_headline_names_only_harm_that_its_example_has() {
    // A repeated job needs no pause here, and a lost write does.
    let report =
        tried(&program("lock L\nstore S", "work 1s task daily; acquire; write \"x\"; release"));
    let problems: Vec<_> = report.broken.iter().map(|finding| finding.problem).collect();
    assert_eq!(
        problems,
        [Property::JobRanTwice, Property::AcknowledgedWriteLost].map(Problem::Property)
    );
    assert_eq!(words::answer(&report, Lang::En), "It can go wrong: job ran twice.");
    assert_eq!(words::other_harm(&report, Lang::En), "acknowledged write lost");
}

#[test]
fn each_broken_property_of_our_timelines_is_violated_by_its_text() {
    let mut count = 0;
    for (name, text) in crate::support::fixtures("ok") {
        let options = Options { states_max: 2_000, ..Options::default() };
        let explored = report(&parse(&text), options, &mut |_| ControlFlow::Continue(()))
            .expect("it has no errors");
        let of_properties = |example: &Finding| matches!(example.problem, Problem::Property(_));
        for example in explored.broken.into_iter().filter(of_properties) {
            let verdicts = run(&parse(&example.text).timeline).verdicts;
            assert!(
                verdicts
                    .iter()
                    .any(|verdict| Problem::Property(verdict.property) == example.problem
                        && !verdict.holds()),
                "{name:?}"
            );
            count += 1;
        }
    }
    assert!(count > 10, "only {count} examples");
    let used_up = tried(include_str!("../timelines/ok/bits-refuse.tl"));
    assert_eq!((used_up.answer, used_up.reason), (Answer::NothingToBreak, Some(Reason::Starved)));
}

#[test]
fn only_the_chosen_kinds_of_fault_are_tried() {
    let once = "store S = \"0\"\nworker A:\n  write +1\nfinally S = 1\n";
    let turns = program("lock L lease forever", "acquire; release");
    let fenced =
        program("lock L\nstore S accepts token >= seen watermark volatile", "acquire; write \"x\"");
    let job = program("lock L lease forever", "try acquire; if denied: stop; work 1s; release");
    for (text, harmful) in [
        (once, &[FaultKind::Crash, FaultKind::RequestLost, FaultKind::Duplicate][..]),
        (&turns, &[FaultKind::Crash, FaultKind::ReplyLost]),
        (&fenced, &[FaultKind::Duplicate, FaultKind::Failover, FaultKind::Restart]),
        (&job, &[FaultKind::ReplyLost, FaultKind::Failover]),
    ] {
        let breaks =
            |kind: &FaultKind| by(one_fault().only(&[*kind]), text).answer == Answer::Broken;
        assert_eq!(
            FaultKind::ALL.into_iter().filter(breaks).collect::<Vec<_>>(),
            harmful,
            "{text}"
        );
    }
    let safe = by(one_fault().only(&[FaultKind::Duplicate]), &turns);
    assert!(
        words::answer(&safe, Lang::En)
            .contains("with up to 1 fault, only writes that arrive twice)")
    );
    assert!(
        words::faults(&safe, Lang::En)
            .contains("have: writes that arrive twice. Not tried: crashes, ")
    );
}

#[test]
fn waiting_for_ever_is_harm() {
    let endless = "lock L lease forever";
    for statements in ["acquire", "acquire; acquire; release"] {
        for scene in [endless, "lock L lease forever queue", "lock L lease forever on 3 nodes"] {
            // A worker that could still crash is stuck all the same.
            for explorer in [
                Explorer::new(Options::default()),
                short_pauses(),
                one_fault().only(&[FaultKind::Crash]),
            ] {
                let report = by(explorer, &program(scene, statements));
                assert_eq!(
                    (report.answer, report.broken[0].problem),
                    (Answer::Broken, Problem::Starved),
                    "{scene}: {statements}"
                );
            }
        }
    }
    assert_eq!(tried(&program(endless, "repeat 2: try acquire")).answer, Answer::Safe);
    assert_eq!(
        tried(&program(endless, "acquire; work 24h while held renewing every 1m; release")).answer,
        Answer::Safe
    );
    let crashed = by(one_fault(), &program(endless, "acquire; release"));
    assert_eq!(
        words::answer(&crashed, Lang::En),
        "It can go wrong: B couldn't get L: A crashed while holding it."
    );
    let timeline = tried("lock L lease forever\nB acquire\nB release\nA acquire");
    assert_eq!((timeline.answer, timeline.reason), (Answer::NothingToBreak, Some(Reason::Starved)));
}

#[test]
fn waiting_uses_up_a_lease() {
    let adds = |middle: &str| {
        format!("acquire L; read under L; {middle}; write +1 from read under L; release L")
    };
    let answer = |more: &str, middle| {
        let scene = format!("lock L\nlock M lease 6s\nstore S = \"0\"\nfinally S = 2\n{more}");
        by(short_pauses(), &program(&scene, &adds(middle))).answer
    };
    assert_eq!(answer("", "wait 9s"), Answer::Safe);
    assert_eq!(answer("", "wait 5s; wait 5s"), Answer::Broken);
    assert_eq!(answer("", "wait 5s; renew L; wait 5s"), Answer::Safe);
    let second_lock = "acquire M; wait 5s; release M";
    assert_eq!(answer("", second_lock), Answer::Safe);
    assert_eq!(answer("worker C:\n  acquire M", second_lock), Answer::Broken);
}

#[test]
fn eight_fenced_workers_get_an_answer() {
    let text = include_str!("../cases/programs/four-workers.safe.tl")
        .replace("A, B, C, D", "A, B, C, D, E, F, G, H");
    let report = tried(&text);
    assert_eq!((report.answer, report.caveats), (Answer::Safe, Vec::new()));
}

#[test]
fn a_rejected_retry_is_named_although_it_does_no_harm() {
    let report = tried(include_str!("../timelines/incidents/b14-refused-retry.without.tl"));
    assert_eq!(report.reason, Some(Reason::NoLateWrite));
    assert!(words::answer(&report, Lang::En).contains("But a store can reject the lock holder"));
}

#[test]
fn a_program_may_take_more_than_a_day() {
    let scene = "lock L lease 24h\nstore N = \"0\"\nfinally N = 2";
    let text = program(scene, "acquire; work 13h; check; if granted: write +1; release");
    assert_eq!(by(short_pauses(), &text).answer, Answer::Safe);
    let paused =
        tried(&program(scene, "acquire; read; work 1m; write +1 from read")).broken.remove(0).text;
    assert!(paused.contains("L clock +24h  # = A pause 24h"), "{paused}");
    let overlong = program(
        &(scene.replace("24h", "12h") + "\nallow job-ran-twice\nallow acknowledged-write-lost"),
        "acquire; read; work 13h; write +1 from read",
    );
    let scaled = by(short_pauses(), &overlong).broken.remove(0).text;
    assert!(scaled.starts_with("# all times ÷ 10\n") && !scaled.contains("clock"), "{scaled}");
}

#[test]
fn an_example_shows_the_wait_for_a_second_lock_and_no_key_without_a_retry() {
    let scene = "lock X\nlock Y lease forever\nstore S = \"0\"\nfinally S = 2\nworker C:\n  acquire Y\n  wait 11s\n  release Y";
    let text = program(
        scene,
        "acquire X; read under X; acquire Y; write +1 from read under X; release Y; release X",
    );
    let waits = by(short_pauses(), &text).broken.remove(0).text;
    assert!(waits.contains("# A acquire: denied"), "{waits}");
    let retries = program("store S\nalways S <= 1", "repeat 2:;   write +1;   if accepted: break");
    let example = by(one_fault(), &retries).broken.remove(0).text;
    assert!(!example.contains("key"), "{example}");
}

#[test]
fn an_order_that_is_stuck_at_the_end_of_a_lease_is_no_end() {
    let text = include_str!("../cases/designs/unfinished-run-counts-as-end.safe.tl");
    assert_eq!(by(short_pauses(), text).answer, Answer::Safe);
}

#[test]
fn all_harm_is_listed_although_the_goals_hold() {
    let report = tried(include_str!("../cases/answers/harm-not-listed.tl"));
    assert_eq!(report.answer, Answer::Broken);
    let harm: Vec<_> = report.broken.iter().map(|finding| finding.problem).collect();
    let possible = [Property::AcknowledgedWriteLost, Property::RightfulHolderRefused];
    assert_eq!(harm, possible.map(Problem::Property));
}

#[test]
fn a_line_that_durations_make_unreachable_is_listed() {
    let text = include_str!("../cases/answers/vacuous-without-warning.tl");
    let report = tried(text);
    assert_eq!(report.caveats, [Caveat::NoWriteAccepted, Caveat::Unreached(vec![8])]);
    let in_time = tried(&text.replace("16s", "6s").replace("write -1", "write +1"));
    assert_eq!(in_time.answer, Answer::Safe);
    assert_eq!(in_time.caveats, []);
}

#[test]
fn the_closest_order_that_works_may_need_a_long_pause() {
    let near = tried(include_str!("../cases/answers/near-lost.tl")).near.expect("there is one");
    let verdicts = run(&parse(&near.text).timeline).verdicts;
    let doubled = verdicts.iter().find(|verdict| verdict.property == Property::EffectDoubled);
    assert!(doubled.is_none_or(|verdict| verdict.holds()), "{}", near.text);
}

#[test]
fn a_write_from_read_builds_on_what_its_client_has_read_or_sent() {
    let text = include_str!("../cases/answers/own-write-counts-as-read.tl");
    assert_eq!(tried(text).answer, Answer::Broken);
    for (between, sum) in [
        ("write +1", 10),
        ("write +1\n  write +1", 10),
        ("write +1\n  read", 11),
        ("write +1\n  read from cache", 11),
        ("write +1 from read", 11),
        ("write +1\n  write \"5\"", 15),
    ] {
        let text = format!(
            "store S = \"0\"\nworker A:\n  read\n  {between}\n  write +10 from read\nfinally S = {sum}\nallow acknowledged-write-lost"
        );
        assert_eq!(tried(&text).answer, Answer::Safe, "{text}");
    }
}

#[test]
fn a_condition_is_about_the_last_read_whatever_its_worker_has_written_since() {
    for write in ["write +1", "write +1 from read", "write \"5\""] {
        let text = format!(
            "store S = \"0\"\nworker A:\n  read\n  {write}\n  if value = 0: write \"9\"\nfinally S = 9"
        );
        assert_eq!(tried(&text).answer, Answer::Safe, "{text}");
    }
}

#[test]
fn the_worst_harm_need_not_be_the_first() {
    let report =
        tried(&program("lock L\nstore S", "work 1s task daily; acquire; write \"x\"; release"));
    let worst = report.worst.expect("it's broken");
    assert_eq!(report.broken[0].problem, Problem::Property(Property::JobRanTwice));
    assert_eq!(worst.problem, Problem::Property(Property::AcknowledgedWriteLost));
    assert!(report.broken.contains(&worst));
    assert_eq!(tried(&program("lock L", "acquire; release")).worst, None);
}

#[test]
fn a_write_that_times_out_and_lands_later_is_named_as_not_tried() {
    for explorer in [short_pauses(), one_fault()] {
        let faults = words::faults(&by(explorer, &program("store S", "write +1")), Lang::En);
        let (_, untried) = faults.split_once("Not tried").expect("it says so");
        assert!(untried.contains("writes that time out and land later"), "{faults}");
    }
}
