//! The timelines and programs of each release keep their verdicts: those of version 0.1.4, or of their own
//! release if that is later.

use fencelab::{
    Headline,
    explore::{Explorer, Options},
    program::Document,
};
use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
    path::Path,
};

/// Texts by the name of their timeline.
type ByName = BTreeMap<String, String>;

const STORED: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/stored");

/// The programs that were recorded as safe because their goals hold. They keep that verdict as answers to an exercise, but
/// do harm as designs.
const HARMFUL_IN_SPITE_OF_GOALS: [&str; 2] = ["levels/charge/order-key", "levels/payout/fence"];

fn stored(name: &str) -> String {
    fs::read_to_string(Path::new(STORED).join(name)).expect("it's there")
}

/// The headline, the expectations and the properties of a text's run and, for a program, the explorer's answer.
fn verdict(text: &str, explorer: Explorer) -> String {
    let checked = explorer.check(text).expect("it's readable");
    let document = Document::parse(text);
    let timeline = document.timeline();
    let headline = Headline::of(&timeline, &checked.run);
    let result = if checked.run.all_passed() { "passes" } else { "fails" };
    let violated = checked.run.verdicts.iter().filter(|verdict| !verdict.holds());
    let violated: Vec<_> = violated.map(|verdict| verdict.property.as_text()).collect();

    let kind = headline.as_text();
    let impact = headline.impact().as_text();
    let of_run = format!("{kind} ({impact}); {result}; violates [{}]", violated.join(", "));
    match checked.report {
        Some(report) => format!("{of_run}; {}", format!("{:?}", report.answer).to_lowercase()),
        None => of_run,
    }
}

#[test]
fn every_stored_timeline_keeps_its_verdict() {
    let by_release = |file: &str| -> BTreeMap<String, ByName> {
        serde_json::from_str(&stored(file)).expect("it's JSON")
    };
    let mut recorded = by_release("verdicts.json");
    recorded.extend(by_release("verdicts-887b4642.json"));
    let files = fs::read_dir(Path::new(STORED).join("timelines")).expect("it's there").count();
    assert!(files > 0);
    assert_eq!(recorded.len(), files, "a file in timelines/ has no verdicts");

    let explorer = Explorer::new(Options::default());
    let mut harmful = BTreeSet::new();
    for (release, verdicts) in recorded {
        let texts: ByName =
            serde_json::from_str(&stored(&format!("timelines/{release}.json"))).expect("it's JSON");
        assert!(texts.keys().eq(verdicts.keys()), "{release} lacks a verdict");
        for (name, text) in texts {
            let recorded = &verdicts[&name];
            assert_eq!(
                &verdict(&text, explorer.for_exercise()),
                recorded,
                "{release}: {name}\n{text}"
            );

            let of_design = verdict(&text, explorer);
            if of_design != *recorded {
                assert_eq!(of_design, recorded.replace("; safe", "; broken"), "{release}: {name}");
                harmful.insert(name);
            }
        }
    }
    assert_eq!(Vec::from_iter(harmful), HARMFUL_IN_SPITE_OF_GOALS);
}
