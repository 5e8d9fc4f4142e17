//! The explorer's assumptions against runs with real durations: what harms in one of those, the search has to find.

use fencelab::{
    explore::{Answer, Options},
    run,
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
