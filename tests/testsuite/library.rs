//! Tests that the library of timelines shows what it claims: truths, misconceptions, and real incidents.
//!
//! `truths/NN-slug.bites.tl` shows the problem and `.cured.tl` the fix. Each file in `misconceptions/` refutes
//! one misconception. `incidents/bNN-slug.without.tl` replays an incident without the right fence, and `.with.tl`
//! with it; both begin with what a fence changes there, and this test checks that against the verdicts.
//! `questions/NN-slug.problem.tl` and `.fixed.tl` answer a question that people ask; both begin with it.
//! `tests/testsuite/language.rs` checks that every expectation is met.

use crate::support::fixtures;
use fencelab::{
    sim::EventKind,
    timeline::parse,
    verdict::{Impact, Property},
};
use std::collections::{BTreeMap, BTreeSet};

/// The violated properties of a run, and whether a client was denied the lock and never got it.
struct Harm {
    violated: BTreeSet<&'static str>,
    locked_out: bool,
}

/// Properties whose violation leaves wrong data.
const CORRUPTION: [Property; 5] = [
    Property::AcknowledgedWriteLost,
    Property::TokensRegressed,
    Property::EffectDoubled,
    Property::PartialEffect,
    Property::StaleReadServed,
];

fn harm(text: &str) -> Harm {
    let run = fencelab::run(&parse(text).timeline);
    let violated = run.verdicts.iter().filter(|verdict| !verdict.holds());
    let denied = run.events.iter().filter_map(|event| match event.kind {
        EventKind::Denied { client, .. } => Some(client),
        _ => None,
    });
    let granted = |client| {
        run.events.iter().any(
            |event| matches!(event.kind, EventKind::Granted { client: other, .. } if other == client),
        )
    };
    Harm {
        violated: violated.map(|verdict| verdict.property.as_text()).collect(),
        locked_out: denied.into_iter().any(|client| !granted(client)),
    }
}

impl Harm {
    fn has(&self, property: Property) -> bool {
        self.violated.contains(property.as_text())
    }

    fn corrupts(&self) -> bool {
        CORRUPTION.into_iter().any(|property| self.has(property))
    }
}

/// The files of a folder by slug: the part between the slug and `.tl`, and the text.
fn parts(folder: &str) -> BTreeMap<String, BTreeMap<String, String>> {
    let mut parts: BTreeMap<String, BTreeMap<String, String>> = BTreeMap::new();
    for (path, text) in fixtures(folder) {
        let name = path.rsplit('/').next().expect("a path has a last part");
        let (slug, part) = name.trim_end_matches(".tl").split_once('.').expect("a slug and a part");
        parts.entry(slug.to_owned()).or_default().insert(part.to_owned(), text);
    }
    parts
}

/// The numbers at the start of the file names.
fn numbers(names: impl IntoIterator<Item = String>) -> BTreeSet<String> {
    names.into_iter().filter_map(|name| name.split('-').next().map(str::to_owned)).collect()
}

#[test]
fn each_truth_bites_and_is_cured() {
    let truths = parts("truths");
    for (slug, parts) in &truths {
        let (bites, cured) = (harm(&parts["bites"]), harm(&parts["cured"]));
        let cures: Vec<_> = bites.violated.difference(&cured.violated).collect();
        assert!(!cures.is_empty(), "{slug}: {:?} stays {:?}", bites.violated, cured.violated);
        assert_ne!(parts["bites"], parts["cured"], "{slug}");
    }
    let expected: BTreeSet<String> = (1..=10).map(|number| format!("{number:02}")).collect();
    assert_eq!(numbers(truths.into_keys()), expected);
}

#[test]
fn each_misconception_names_the_belief_that_it_refutes() {
    let mut names = Vec::new();
    for (path, text) in fixtures("misconceptions") {
        assert!(text.starts_with("# Belief: "), "{path}");
        names.push(path.rsplit('/').next().expect("a path has a last part").to_owned());
    }
    // The numbers of the research notes, which also skip 12 and 16.
    let mut expected: BTreeSet<String> =
        (1..=20).filter(|it| ![12, 16].contains(it)).map(|it| format!("{it:02}")).collect();
    expected.insert("seed".to_owned());
    assert_eq!(numbers(names), expected);
}

#[test]
fn each_incident_says_what_a_fence_does_there_and_the_run_agrees() {
    let incidents = parts("incidents");
    for (slug, parts) in &incidents {
        let claim = |part: &str| parts[part].lines().next().unwrap_or_default().to_owned();
        assert_eq!(claim("with"), claim("without"), "{slug}");
        assert!(parts.values().all(|text| text.contains("Source: https://")), "{slug}");
        let (without, with) = (harm(&parts["without"]), harm(&parts["with"]));
        let claim = claim("with");
        let claim = claim.trim_start_matches("# ");
        if claim.starts_with("A fence helps") {
            assert!(without.corrupts() && !with.corrupts(), "{slug}: {:?}", with.violated);
        } else if claim.starts_with("A fence does not help") {
            let numbers_fail =
                without.has(Property::GrantOrderBroken) && with.has(Property::GrantOrderBroken);
            let shut_out = without.locked_out && with.locked_out;
            assert!(numbers_fail || shut_out, "{slug}: {:?}", with.violated);
        } else if claim.starts_with("The fence was the cause") {
            let refused = Property::RightfulHolderRefused;
            assert!(without.has(refused) && !without.corrupts(), "{slug}: {:?}", without.violated);
            assert!(!with.has(refused) && !with.corrupts(), "{slug}: {:?}", with.violated);
        } else {
            unreachable!("{slug} does not say what a fence does: {claim}");
        }
    }
    let expected =
        ["b01", "b02", "b03", "b04", "b06", "b08", "b10", "b11", "b12", "b13", "b14", "b16", "b18"];
    assert_eq!(numbers(incidents.into_keys()), expected.map(str::to_owned).into());
}

#[test]
fn a_fence_alone_leaves_a_restored_lock_with_an_outage_or_a_lost_write() {
    let parts = &parts("incidents")["b12-restored-lock"];
    let outage = harm(&parts["outage"]);
    assert!(harm(&parts["without"]).corrupts());
    assert!(!outage.corrupts() && outage.has(Property::RightfulHolderRefused));
    assert!(!harm(&parts["with"]).has(Property::RightfulHolderRefused));

    let outranked = &parts["outranked"];
    assert!(harm(outranked).has(Property::AcknowledgedWriteLost));
    assert!(!harm(&outranked.replace("L restore", "L restore bump 1000")).corrupts());
}

#[test]
fn each_question_shows_the_problem_and_the_fix() {
    for (slug, parts) in parts("questions") {
        let impact = |text: &str| fencelab::run(&parse(text).timeline).outcome.impact();
        assert!(parts.contains_key("problem") && parts.contains_key("fixed"), "{slug}");
        for (part, text) in &parts {
            assert_eq!(
                text.lines().next(),
                parts["problem"].lines().next(),
                "{slug}: its question"
            );
            let is_bad = matches!(impact(text), Impact::Harm | Impact::Risk);
            assert_eq!(is_bad, part.starts_with("problem"), "{slug}.{part}");
        }
    }
}
