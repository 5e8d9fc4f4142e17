//! The explorer against the simulator, on seeded random texts. `ORDERS=100000` tries that many timelines.

use crate::short;
use fencelab::{
    Run,
    explore::{Answer, Bound, Explorer, Options, Problem, Reductions, Report, own_order},
    program, run,
    sim::{Event, EventKind},
    timeline::{ast::Property, parse},
    verdict::{Headline, Impact},
};
use proptest::{prelude::*, strategy::ValueTree, test_runner::TestRunner};
use std::{collections::BTreeSet, ops::ControlFlow};

/// Checks one in `rarity` of the usual number of cases, and lists the shortest that fail. `check` returns whether a case
/// has tested anything: at least one in `useful` has to.
pub fn check_all<T>(
    cases: impl Strategy<Value = T>,
    (rarity, useful): (usize, usize),
    check: impl Fn(T) -> Result<bool, String>,
) {
    let count = std::env::var("ORDERS").map_or(3_000, |it| it.parse().expect("a number")) / rarity;
    let (mut runner, mut failed, mut tested) = (TestRunner::deterministic(), Vec::new(), 0);
    for _ in 0..count {
        match check(cases.new_tree(&mut runner).expect("a case").current()) {
            Ok(is_tested) => tested += usize::from(is_tested),
            Err(failure) => failed.push(failure),
        }
    }
    println!("{tested} of {count} cases tested something");
    failed.sort_by_key(String::len);
    assert!(
        failed.is_empty(),
        "{} failed:\n{}",
        failed.len(),
        failed[..failed.len().min(12)].join("\n")
    );
    assert!(tested * useful >= count, "only {tested} of {count} cases tested something");
}

fn violated(run: &Run) -> Vec<Property> {
    run.verdicts.iter().filter(|it| !it.holds()).map(|it| it.property).collect()
}

/// Whether the search of this text finds all that this run violates, without the help of any run.
fn finds(text: &str, run: &Run) -> Result<bool, String> {
    match own_order(&parse(text), run) {
        Some(found) if found != violated(run) => {
            Err(format!("only {found:?} of {:?} in\n{text}", violated(run)))
        }
        found => Ok(found.is_some_and(|it| !it.is_empty())),
    }
}

#[test]
fn the_search_finds_whatever_the_own_run_violates() {
    check_all(short::timeline(), (1, 3), |text| {
        let parsed = parse(&text);
        assert!(parsed.is_readable(), "{text}");
        finds(&text, &run(&parsed.timeline))
    });
}

/// Each subject's lines keep their order, and get new distances.
fn retimed(text: &str, distances: &[u32]) -> String {
    let (mut clocks, mut distances) = (Vec::<(&str, u32)>::new(), distances.iter());
    let lines = text.lines().map(|line| {
        let Some((_, statement)) = line.split_once("ms ") else { return format!("{line}\n") };
        let subject = statement.split(' ').next().unwrap_or_default();
        let before = clocks.iter().rfind(|it| it.0 == subject).map_or(0, |it| it.1);
        let at = before + distances.next().expect("there are enough");
        clocks.push((subject, at));
        format!("{at}ms {statement}\n")
    });
    lines.collect()
}

/// What the explorer takes from the own run: the order of each client's lines and of their answers, whether it went on
/// without a lock, and under which lock it wrote.
fn conduct(run: &Run) -> Vec<(u32, Option<u32>, &'static str, Option<u32>)> {
    let step = |event: &Event| {
        let what = match event.kind {
            EventKind::Denied { .. } | EventKind::PlaceLapsed { .. } => "denied",
            EventKind::Restarted { .. } => "restarted",
            EventKind::StepLost { .. } => "missed",
            _ => event.line.map(|_| "")?,
        };
        Some((event.kind.client()?.0, event.line, what, event.kind.request().map(|it| it.lock.0)))
    };
    let mut all: Vec<_> = run.events.iter().filter_map(step).collect();
    all.sort_by_key(|it| it.0);
    all.dedup();
    all
}

fn distances() -> impl Strategy<Value = Vec<u32>> {
    prop::collection::vec(prop_oneof![Just(1_000u32), 0..4_000u32, 0..15_000u32], 10)
}

#[test]
fn the_search_finds_whatever_other_times_violate() {
    check_all((short::timeline(), distances()), (1, 8), |(text, distances)| {
        let other = retimed(&text, &distances);
        let (own, then) = (run(&parse(&text).timeline), run(&parse(&other).timeline));
        finds(&other, &then)?;
        // A client that waits for less than in the text is another design.
        let is_same_design = conduct(&own) == conduct(&then);
        Ok(is_same_design && finds(&text, &then).map_err(|it| format!("{it}retimed:\n{other}"))?)
    });
}

#[test]
fn harm_at_other_times_is_never_ruled_out_for_its_lengths() {
    let tries = prop::collection::vec(distances(), 20);
    check_all((short::timeline(), tries), (2, 50), |(text, tries)| {
        let own = run(&parse(&text).timeline);
        let harms = |it: &Run| it.outcome.impact() == Impact::Harm;
        if harms(&own) {
            return Ok(false);
        }
        let is_worse = |other: &String| {
            let then = run(&parse(other).timeline);
            harms(&then) && conduct(&own) == conduct(&then)
        };
        let Some(other) = tries.iter().map(|it| retimed(&text, it)).find(is_worse) else {
            return Ok(false);
        };
        let options = Options { states_max: 20_000, in_order: false, ..Options::default() };
        let Report { answer, bounds, complete, .. } = explored(&text, options, Reductions::ALL);
        match complete && answer != Answer::Broken && bounds.contains(&Bound::Lengths) {
            true => Err(format!("{answer:?} for\n{text}retimed:\n{other}")),
            false => Ok(answer == Answer::Broken),
        }
    });
}

fn options() -> impl Strategy<Value = Options> {
    let rarely = || prop::bool::weighted(0.2);
    [rarely(), rarely(), rarely(), rarely()].prop_map(|[short_pauses, differ, overtake, fails]| {
        Options {
            short_pauses,
            clocks_agree: !differ,
            in_order: !overtake,
            faults: fails.into(),
            only_clients_fail: false,
            states_max: 20_000,
        }
    })
}

fn explored(text: &str, options: Options, reductions: Reductions) -> Report {
    let explorer = Explorer::new(options).with_reductions(reductions);
    let report = explorer.report(&parse(text), &mut |_| ControlFlow::Continue(()));
    report.ok_or(text).expect("it has no errors")
}

fn texts() -> impl Strategy<Value = String> {
    prop_oneof![short::timeline(), short::program()]
}

#[test]
fn every_example_replays_and_only_size_stops_a_search() {
    check_all((texts(), options()), (10, 2), |(text, options)| {
        let report = explored(&text, options, Reductions::ALL);
        for finding in report.broken.iter().chain(&report.harm).chain(&report.possible) {
            let parsed = parse(&finding.text);
            let run = run(&parsed.timeline);
            let headline = Headline::of(&parsed, &run);
            let has_it = match finding.problem {
                Problem::Property(property) => violated(&run).contains(&property),
                Problem::Goal(_) => headline.as_text() == "goal-missed",
                _ => headline.impact() <= Impact::Risk,
            };
            // One run can't show that its clients would go on waiting, so its headline calls that a risk.
            let is_waiting = matches!(finding.problem, Problem::Deadlock | Problem::Starved);
            let is_harm = report.broken.contains(finding) && !is_waiting;
            if !has_it || is_harm && headline.impact() != Impact::Harm {
                return Err(format!("no {:?} in\n{}", finding.problem, finding.text));
            }
        }
        let own = parse(&program::parse(&text).program().map_or(text.clone(), |it| it.in_turn()));
        let does_harm = run(&own.timeline).outcome.impact() == Impact::Harm;
        if report.answer != Answer::Broken
            && (does_harm || report.bounds.contains(&Bound::Unconfirmed))
        {
            return Err(format!("{:?} with {options:?} for\n{text}", report.answer));
        }
        Ok(report.complete)
    });
}

#[test]
fn reductions_change_no_answer() {
    check_all((texts(), options()), (20, 2), |(text, options)| {
        let [with, without] =
            [Reductions::ALL, Reductions::NONE].map(|it| explored(&text, options, it));
        let essence = |report: &Report| {
            let problems: BTreeSet<_> =
                report.broken.iter().map(|finding| finding.problem.as_text()).collect();
            (report.answer, report.reason, problems)
        };
        let is_complete = with.complete && without.complete;
        match is_complete && essence(&with) != essence(&without) {
            true => Err(format!(
                "{:?}, and without {:?}, with {options:?} for\n{text}",
                essence(&with),
                essence(&without)
            )),
            false => Ok(is_complete),
        }
    });
}
