//! Programs: both find the same missed goals and the same harm, with and without faults.

use crate::{
    explored,
    generate::{POLICIES, program},
};
use fencelab::explore::{Answer, Explorer, Finding, Options, Problem};
use fencelab_stateright::{GOALS, HARMS, Program};
use stateright::{Checker, Model};
use std::{collections::BTreeSet, fs, path::Path};

type Names = BTreeSet<&'static str>;

/// What makes the program fail as an exercise, once both agree on that, on the design, and on any other harm.
fn agreed(text: &str, faults: u8, only_clients_fail: bool) -> Names {
    let mut model: Program = text.parse().expect("the model knows these statements");
    let has_goals = !model.judges_harm;
    (model.faults, model.only_clients_fail, model.judges_harm) = (faults, only_clients_fail, true);
    let found: Names = model.checker().spawn_bfs().join().discoveries().into_keys().collect();
    let misses_goal = found.iter().any(|name| GOALS.contains(name));

    let explorer = Explorer::new(Options { faults, only_clients_fail, ..Options::default() });
    compare(text, explorer, &found, misses_goal);
    compare(text, explorer.for_exercise(), &found, has_goals)
}

/// Compares the explorer with what stateright has `found`, and returns what makes the program broken.
fn compare(text: &str, explorer: Explorer, found: &Names, goals_decide: bool) -> Names {
    let (mut broken, harm): (Names, Names) =
        found.iter().partition(|name| GOALS.contains(name) == goals_decide);

    let ours = explored(text, explorer);
    let unbroken = if has_unwritten_goal(text) { Answer::NothingToBreak } else { Answer::Safe };
    let answer = if broken.is_empty() { unbroken } else { Answer::Broken };
    // Fencelab names only one of the goals that can be missed.
    let named = names(&ours.broken);
    if goals_decide && !named.is_disjoint(&broken) {
        broken.retain(|goal| named.contains(goal));
    }
    assert_eq!(
        (ours.answer, &named, &names(&ours.harm)),
        (answer, &broken, &harm),
        "Fencelab (left) and stateright, with {explorer:?}\n{text}"
    );
    broken
}

/// Whether a goal is about one of two stores that no line writes to. With two stores, each write names its own.
fn has_unwritten_goal(text: &str) -> bool {
    let lines: Vec<Vec<&str>> = text.lines().map(|line| line.split(' ').collect()).collect();
    let has_two_stores = lines.iter().filter(|words| words[0] == "store").count() > 1;
    let mut goals = lines.iter().filter(|words| ["always", "finally"].contains(&words[0]));
    has_two_stores && goals.any(|goal| !text.contains(&format!(" to {}", goal[1])))
}

fn names(findings: &[Finding]) -> Names {
    let name = |finding: &Finding| match finding.problem {
        Problem::Property(property) => property.as_text(),
        Problem::Goal(goal) => GOALS[goal],
        _ => "a problem that the model doesn't know",
    };
    findings.iter().map(name).collect()
}

#[test]
fn both_give_each_case_its_label() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/cases/programs");
    let entries: Vec<_> = fs::read_dir(folder).expect("it is there").flatten().collect();
    assert!(entries.len() >= 10);
    for entry in entries {
        let text = fs::read_to_string(entry.path()).expect("it is text");
        let name = entry.file_name().to_string_lossy().into_owned();
        assert_eq!(agreed(&text, 0, false).is_empty(), name.ends_with(".safe.tl"), "{name}");
        // With faults, the benchmark's case is too large for a quick test.
        if name != "four-workers.safe.tl" {
            agreed(&text, 1, true);
            agreed(&text, 2, false);
        }
    }
}

/// `PROGRAMS=1000` in the environment tries that many for each policy.
#[test]
fn both_agree_on_random_programs_under_every_policy() {
    let count = std::env::var("PROGRAMS").map_or(30, |it| it.parse().expect("it is a number"));
    let mut seen = Names::new();
    for (place, policy) in POLICIES.into_iter().enumerate() {
        let mut safe = 0;
        for round in 0..count {
            let text = program(round * POLICIES.len() + place, policy);
            let (faults, only_clients_fail) =
                [(0, false), (1, false), (0, false), (1, true), (2, false)][round % 5];
            let most = if text.contains("worker C") { 1 } else { 2 };
            let broken = agreed(&text, most.min(faults), only_clients_fail);
            safe += usize::from(broken.is_empty());
            seen.extend(broken);
        }
        assert!(safe.min(count - safe) >= count / 6, "{safe} of {count} are safe under {policy}");
    }
    assert_eq!(seen, GOALS.into_iter().chain(HARMS).collect(), "each problem occurs");
}
