//! Time to the answer: Fencelab, stateright and SPIN in one run, each with one thread.
//!
//! Fencelab always searches everything, lists all that can go wrong, and writes an example of each.
//! The others check less: the goal, or else lost writes and the order of tokens. Neither uses
//! symmetry. SPIN's time includes starting its verifier, a process of its own.

mod spin;

use fencelab::{
    explore::{Answer, Options, report},
    timeline::parse,
};
use fencelab_stateright::{
    Check, Program, Scenario,
    Step::{Acquire, Raise, Read, Release, Write, WriteFromRead},
};
use stateright::{Checker, HasDiscoveries, Model};
use std::{
    env, fs,
    hash::Hash,
    ops::ControlFlow,
    process::{Command, ExitCode},
    time::{Duration, Instant},
};

/// Each is measured this often, in turns; the fastest time counts, because other work on the machine only
/// makes a run slower.
const ROUNDS: usize = 5;

/// With a text in this variable, the process only explores it and prints its own peak memory.
const MEMORY_OF: &str = "FENCELAB_MEMORY_OF";

type Result<T> = std::result::Result<T, Box<dyn std::error::Error>>;

/// What a search comes to.
struct Found {
    broken: bool,
    states: usize,
}

/// A checker's name, and its search: a complete one, or one that stops at the first violation.
type Search<'a> = (&'a str, &'a dyn Fn(bool) -> Result<Found>);

fn main() -> ExitCode {
    let done = env::var(MEMORY_OF).map_or_else(|_| compare_all(), |text| print_memory(&text));
    done.inspect_err(|error| eprintln!("error: {error}"))
        .map_or(ExitCode::FAILURE, |()| ExitCode::SUCCESS)
}

fn compare_all() -> Result<()> {
    let short = vec![Acquire, Raise, Read, WriteFromRead, Release];
    let long = vec![Acquire, Write, Write, Release, Acquire, Read, WriteFromRead, Release];
    let clients = vec![long.clone(), long, short];
    let large = Scenario { check: Check::GreaterOrEqual, lean: false, clients };
    let lean = Scenario { lean: true, ..large.clone() };
    compare(
        "large",
        &large.text(),
        true,
        &[
            ("stateright", &|complete| Ok(stateright(&large, complete))),
            ("stateright, lean model", &|complete| Ok(stateright(&lean, complete))),
        ],
    )?;

    let text = include_str!("../../../../tests/cases/programs/four-workers.safe.tl");
    let program: Program = text.parse()?;
    compare(
        "four-workers",
        text,
        false,
        &[("stateright", &|complete| Ok(stateright(&program, complete)))],
    )
}

fn compare(name: &str, text: &str, broken: bool, models: &[Search<'_>]) -> Result<()> {
    let start = Instant::now();
    let verifier = spin::Verifier::compile(name)?;
    let compiling = start.elapsed();
    let ours: Search<'_> = ("Fencelab", &|_| fencelab(text));
    let spin: Search<'_> = ("SPIN", &|complete| verifier.search(complete));
    let mut searches = vec![(ours, true)];
    for search in models.iter().copied().chain([spin]) {
        searches.push((search, true));
        searches.extend(broken.then_some((search, false)));
    }
    let mut results = vec![(Duration::MAX, 0); searches.len()];
    for _ in 0..ROUNDS {
        for (((checker, search), complete), result) in searches.iter().zip(&mut results) {
            let start = Instant::now();
            let found = search(*complete)?;
            *result = (result.0.min(start.elapsed()), found.states);
            assert_eq!(found.broken, broken, "{checker} on {name}");
        }
    }
    println!("{name}: {}", if broken { "broken" } else { "safe" });
    for (((checker, _), complete), (took, states)) in searches.iter().zip(&results) {
        let until = if *complete { "complete" } else { "first violation" };
        let times = took.div_duration_f64(results[0].0);
        println!(
            "  {checker:24}{until:16}{states:>9} states {took:>9.1?} {times:>8.2} times as long"
        );
    }
    println!("  SPIN's compile time, once: {compiling:.1?}");
    // In this process, stateright's memory would count, too.
    assert!(Command::new(env::current_exe()?).env(MEMORY_OF, text).status()?.success());
    Ok(())
}

fn fencelab(text: &str) -> Result<Found> {
    let options = Options { states_max: u32::MAX, ..Options::default() };
    let report = report(&parse(text), options, &mut |_| ControlFlow::Continue(()))
        .filter(|it| it.complete && matches!(it.answer, Answer::Safe | Answer::Broken))
        .ok_or("Fencelab gave no answer")?;
    Ok(Found { broken: report.answer == Answer::Broken, states: report.states as usize })
}

fn stateright<M>(model: &M, complete: bool) -> Found
where
    M: Model<State: Clone + PartialEq + Hash + Send + Sync, Action: Clone + PartialEq>
        + Clone
        + Send
        + Sync
        + 'static,
{
    let until = if complete { HasDiscoveries::All } else { HasDiscoveries::AnyFailures };
    let checked = model.clone().checker().threads(1).finish_when(until).spawn_bfs().join();
    Found { broken: !checked.discoveries().is_empty(), states: checked.unique_state_count() }
}

fn print_memory(text: &str) -> Result<()> {
    fencelab(text)?;
    let status = fs::read_to_string("/proc/self/status").unwrap_or_default();
    let peak = status.lines().find_map(|line| line.strip_prefix("VmHWM:"));
    println!("  Fencelab's peak memory: {}", peak.map_or("only measured on Linux", str::trim));
    Ok(())
}
