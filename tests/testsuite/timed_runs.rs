//! The explorer's assumptions against runs with real durations: what harms in one of those, the search has to find.

use crate::real_time::RealTime;
use fencelab::{
    Headline,
    explore::{Answer, Explorer, FaultKind, Finding, Options, Problem, Report},
    program, run,
    sim::EventKind,
    timeline::parse,
    verdict::Impact,
};
use proptest::{prelude::*, sample::select, strategy::ValueTree, test_runner::TestRunner};

const SCENE: &str = "lock L  lease 10s\nstore S = \"0\"\n";
const CASES: usize = 400;

/// A statement, and how many seconds it takes.
type Statement = (String, u32);

fn statements() -> impl Strategy<Value = Vec<Statement>> {
    let ending = select(vec![
        "",
        "",
        " renewing every 2s",
        " renewing every 3s",
        " renewing every 7s",
        " renewing every 10s",
    ]);
    let job = (1..14_u32, ending)
        .prop_map(|(seconds, ending)| (format!("work {seconds}s{ending}"), seconds));
    let part = prop_oneof![5 => job, 1 => Just(("renew".to_owned(), 0))];
    prop::collection::vec(part, 1..5).prop_map(|parts| {
        let instant = |text: &str| (text.to_owned(), 0);
        let mut all = vec![instant("acquire"), instant("read")];
        all.extend(parts);
        all.extend([instant("write +1 from read"), instant("release")]);
        all
    })
}

/// A worker's lines if it starts then, and is never paused.
fn lines(worker: &str, start_ms: u32, statements: &[Statement]) -> String {
    let mut at = start_ms;
    let mut text = String::new();
    for (statement, seconds) in statements {
        text += &format!("{at}ms {worker} {statement}\n");
        at += seconds * 1_000;
    }
    text
}

/// A run that does harm, with B starting at any second while A works.
fn harmful_run(statements: &[Statement]) -> Option<String> {
    let seconds: u32 = statements.iter().map(|(_, seconds)| seconds).sum();
    let starts = (0..seconds).map(|second| second * 1_000 + 500);
    let mut texts = starts
        .map(|start| [SCENE, &lines("A", 0, statements), &lines("B", start, statements)].concat());
    texts.find(|text| {
        let run = run(&parse(text).timeline);
        // A worker that is denied waits, which is the same as starting later.
        let is_denied =
            run.events.iter().any(|event| matches!(event.kind, EventKind::Denied { .. }));
        !is_denied && run.outcome.impact() == Impact::Harm
    })
}

/// Whether the lease of a worker that runs alone ends before its release.
fn loses_its_lease(statements: &[Statement]) -> bool {
    let run = run(&parse(&[SCENE, &lines("A", 0, statements)].concat()).timeline);
    run.events.iter().any(|event| matches!(event.kind, EventKind::LeaseExpired { .. }))
}

#[test]
fn with_short_pauses_jobs_are_safe_only_if_no_timed_run_does_harm() {
    let options = Options { short_pauses: true, ..Options::default() };
    let mut runner = TestRunner::deterministic();
    let mut harmful = 0;
    for _ in 0..CASES {
        let statements = statements().new_tree(&mut runner).expect("a case").current();
        let block: String = statements.iter().map(|(text, _)| format!("  {text}\n")).collect();
        let program = format!("{SCENE}worker A, B:\n{block}");
        let check = fencelab::check(&program, options).expect("it has no errors");
        let answer = check.report.expect("it's a program").answer;
        if let Some(run) = harmful_run(&statements) {
            assert_eq!(answer, Answer::Broken, "{program}\nThis run does harm:\n{run}");
            harmful += 1;
        } else if !loses_its_lease(&statements) {
            assert_eq!(answer, Answer::Safe, "{program}");
        }
    }
    assert!((CASES / 4..CASES * 3 / 4).contains(&harmful), "{harmful} of {CASES} cases do harm");
}

/// Two workers that guard a row with more or less care.
fn program() -> impl Strategy<Value = String> {
    let middle = select(vec![
        "work 4s under L",
        "work 7s under L",
        "work 12s under L renewing every 3s",
        "work 5s under L renewing every 7s",
        "work 12s under L while held",
        "wait 3s",
        "wait 6s",
        "renew L\n  if denied: stop",
        "check L\n  if denied: stop",
        "acquire M",
        "acquire M\n  release M",
    ]);
    let start = select(vec!["acquire L", "acquire L", "try acquire L\n  if denied: stop"]);
    let read =
        select(vec!["read S under L", "raise S under L\n  if rejected: stop\n  read S under L"]);
    let guard = select(vec!["", "if unanswered: stop\n  "]);
    let write = select(vec![
        "write +1 from read to S under L",
        "write +1 from read to S under L\n  if unanswered: retry",
        "if value = 0: write +1 to S under L",
        "write \"1\" to S under L",
    ]);
    let block = (
        start,
        read,
        guard,
        prop::collection::vec(middle, 0..3),
        write,
        select(vec!["release L", "release L", ""]),
    );
    let block = block.prop_map(|(start, read, guard, middle, write, end)| {
        let middle: String = middle.iter().map(|part| format!("{part}\n  ")).collect();
        format!("  {start}\n  {read}\n  {guard}{middle}{write}\n  {end}\n")
    });
    let other = select(vec!["", "", "worker C:\n  acquire M\n  wait 3s\n"]);
    let lease = select(vec!["10s", "10s", "10s", "forever"]);
    let policy = select(vec![
        "any",
        "token >= seen",
        "token >= seen watermark volatile",
        "token > seen",
        "version = read",
    ]);
    let goal = select(vec!["", "", "always S <= 1", "always S <= 2"]);
    (block, other, lease, policy, goal).prop_map(|(block, other, lease, policy, goal)| {
        format!("lock L lease {lease}\nlock M lease 4s\nstore S = \"0\" accepts {policy}\nworker A, B:\n{block}{other}{goal}\n")
    })
}

fn settings() -> impl Strategy<Value = (Options, Option<FaultKind>)> {
    let fault = prop::option::weighted(0.6, select(FaultKind::ALL.to_vec()));
    let rarely = || prop::bool::weighted(0.15);
    (prop::bool::weighted(0.7), rarely(), rarely(), fault).prop_map(
        |(short_pauses, differ, overtake, fault)| {
            let faults = fault.is_some().into();
            (
                Options {
                    short_pauses,
                    clocks_agree: !differ,
                    in_order: !overtake,
                    faults,
                    ..Options::default()
                },
                fault,
            )
        },
    )
}

/// The text of the first of some random runs that does what the explorer calls broken.
fn harm_in_real_time(
    text: &str,
    (options, fault): (Options, Option<FaultKind>),
    dice: &mut TestRunner,
) -> Option<String> {
    const RUNS: usize = 8;
    let parsed = program::parse(text);
    (0..RUNS).find_map(|_| {
        let real = RealTime::run(parsed.program().expect("it has no errors"), options, fault, dice);
        let headline = Headline::of(&parse(&real.text), &real.run);
        let is_broken = if parsed.scene().timeline.goals.is_empty() {
            headline.impact() == Impact::Harm || real.is_stuck
        } else {
            headline.as_text() == "goal-missed"
        };
        is_broken.then_some(real.text)
    })
}

/// `TIMED=5000` tries that many programs.
#[test]
fn under_any_settings_the_search_finds_the_harm_of_a_run_in_real_time() {
    let cases: usize = std::env::var("TIMED").map_or(120, |count| count.parse().expect("a number"));
    let mut runner = TestRunner::deterministic();
    let (mut safe, mut harmful) = (0, 0);
    for _ in 0..cases {
        let (text, (options, fault)) =
            (program(), settings()).new_tree(&mut runner).expect("a case").current();
        let check =
            Explorer::new(options).only(fault.as_slice()).check(&text).expect("it has no errors");
        let answer = check.report.expect("it's a program").answer;
        safe += usize::from(answer == Answer::Safe);
        if let Some(run) = harm_in_real_time(&text, (options, fault), &mut runner) {
            assert_eq!(
                answer,
                Answer::Broken,
                "{options:?} {fault:?}\n{text}\nThis run does harm:\n{run}"
            );
            harmful += 1;
        }
    }
    assert!(
        safe > cases / 5 && harmful > cases / 5,
        "of {cases} cases, {safe} are safe and {harmful} do harm"
    );
}

/// A worker with jobs and waits that may use up its lease before it writes.
fn timed_block() -> impl Strategy<Value = String> {
    let start = select(vec!["acquire", "try acquire\n  if denied: stop"]);
    let middle = select(vec![
        "work 8s",
        "work 16s",
        "work 8s renewing every 10s",
        "work 16s renewing every 3s",
        "work 16s renewing every 7s",
        "work 12s while held",
        "wait 8s",
        "wait 16s",
        "renew\n  if denied: stop",
        "renew\n  if denied: write +1",
        "raise",
    ]);
    (start, prop::collection::vec(middle, 1..4))
        .prop_map(|(start, middle)| format!("  {start}\n  {}\n  write +1\n", middle.join("\n  ")))
}

fn explored(text: &str, short_pauses: bool) -> Report {
    let options = Options { short_pauses, ..Options::default() };
    let check = fencelab::check(text, options).expect("it has no errors");
    let report = check.report.expect("it's a program");
    assert_ne!(report.answer, Answer::Stopped, "{options:?}\n{text}");
    report
}

fn has_problem(findings: &[Finding], problem: Problem) -> bool {
    findings.iter().any(|finding| finding.problem == problem)
}

#[test]
fn a_small_program_gets_an_answer_and_neither_a_goal_nor_short_pauses_distort_it() {
    let mut runner = TestRunner::deterministic();
    for _ in 0..80 {
        let case = (timed_block(), timed_block(), 0..3);
        let (first, second, sum) = case.new_tree(&mut runner).expect("a case").current();
        let scene = "lock L lease 10s\nstore S = \"0\" accepts token > seen";
        let text = format!("{scene}\nworker A:\n{first}worker B:\n{second}");
        let with_goal = format!("{text}finally S != {sum}\n");
        let [long, short] = [false, true].map(|short_pauses| {
            let report = explored(&with_goal, short_pauses);
            for harm in explored(&text, short_pauses).broken {
                let is_listed = has_problem(&report.broken, harm.problem)
                    || has_problem(&report.harm, harm.problem);
                assert!(is_listed, "{harm:?}\n{with_goal}");
            }
            report.answer
        });
        // Every order with short pauses is also one with pauses of any length.
        assert_ne!((long, short), (Answer::Safe, Answer::Broken), "{with_goal}");
    }
}
