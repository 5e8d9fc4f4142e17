//! Tests what each fault comes to under each policy.
//!
//! `tests/timelines/crossed/` holds one timeline for each scenario, which runs once for each policy of store S. `verdicts.snapshot.md`
//! has the runs' impacts, headlines and violations. With `UPDATE=1` in the environment, the test rewrites it; review the diff.
//! Other tests here check rules that must hold in the table.

use crate::support::fixtures;
use fencelab::{
    Headline,
    ids::StoreId,
    store::Policy,
    timeline::{Parsed, parse, set_policy},
    verdict::{Impact, Property},
    wording::{self, Lang},
};
use std::{collections::BTreeSet, fs, path::Path};

/// What the snapshot calls each property.
const LETTERS: [(char, Property); 11] = [
    ('L', Property::AcknowledgedWriteLost),
    ('D', Property::EffectDoubled),
    ('O', Property::Oversold),
    ('P', Property::PartialEffect),
    ('J', Property::JobRanTwice),
    ('S', Property::StaleReadServed),
    ('T', Property::TokensRegressed),
    ('N', Property::NonHolderWriteAccepted),
    ('R', Property::RightfulHolderRefused),
    ('G', Property::GrantOrderBroken),
    ('2', Property::TwoBelieveTheyHold),
];

/// One scenario under one policy. Under `token > seen` nobody raises, because that uses the token up,
/// except where raising is what the scenario is about.
fn crossed(text: &str, policy: Policy) -> Parsed {
    let raises = policy != Policy::Greater || text.starts_with("# As **gap**");
    let lines = text.lines().filter(|line| raises || !line.contains(" raise"));
    let text: String = lines.map(|line| format!("{line}\n")).collect();
    let parsed = parse(&text);
    let store = parsed.timeline.cast.stores.iter().position(|name| name == "S");
    let store = StoreId(u32::try_from(store.expect("there is a store S")).expect("few"));
    let edit = set_policy(&parsed, store, policy).expect("its policy is written there");
    let crossed = parse(&edit.apply(&text));
    assert!(crossed.is_readable(), "{:?}", crossed.diagnostics);
    crossed
}

/// What a run comes to: its headline, and the properties that it violated.
#[derive(PartialEq, Eq)]
struct Result {
    headline: String,
    impact: Impact,
    violated: Vec<Property>,
}

struct Scenario {
    name: String,
    story: String,
    results: Vec<(Policy, Result)>,
}

/// The result of each scenario under each policy, in the order of the document.
fn table() -> Vec<Scenario> {
    let results = |text: &str| {
        let result = |policy| {
            let parsed = crossed(text, policy);
            let run = fencelab::run(&parsed.timeline);
            let violated = run.verdicts.iter().filter(|verdict| !verdict.holds());
            let result = Result {
                headline: wording::headline(
                    &Headline::of(&parsed, &run),
                    &parsed.timeline.cast,
                    Lang::En,
                ),
                impact: run.outcome.impact(),
                violated: violated.map(|verdict| verdict.property).collect(),
            };
            (policy, result)
        };
        Policy::ALL.into_iter().map(result).collect()
    };
    let scenario = |(path, text): (String, String)| {
        let name = path.rsplit('/').next().expect("a path has a last part").trim_end_matches(".tl");
        let story = text.lines().next().unwrap_or_default().trim_start_matches("# ").to_owned();
        Scenario { name: name.to_owned(), story, results: results(&text) }
    };
    fixtures("crossed").into_iter().map(scenario).collect()
}

fn letters(result: &Result) -> String {
    let violated = LETTERS.iter().filter(|(_, property)| result.violated.contains(property));
    violated.map(|(letter, _)| *letter).collect()
}

/// A row for each result of a scenario, with the policies that lead to it.
fn headlines() -> String {
    let mut text =
        "| trouble | headline | where S accepts | violated |\n|---|---|---|---|\n".to_owned();
    for Scenario { name, story, results } in table() {
        let mut trouble = format!("**{name}**: {story}");
        let mut distinct: Vec<&Result> = Vec::new();
        for (_, result) in &results {
            if !distinct.contains(&result) {
                distinct.push(result);
            }
        }
        for result in distinct {
            let policies = results.iter().filter(|(_, it)| it == result);
            let policies: Vec<_> = policies.map(|(it, _)| format!("`{it}`")).collect();
            let letters = letters(result);
            let (impact, headline) = (result.impact, &result.headline);
            let policies = policies.join(", ");
            text += &format!("| {trouble} | *{impact}*: {headline} | {policies} | {letters} |\n");
            trouble.clear();
        }
    }
    text
}

const BEGIN: &str = "<!-- table: written by tests/testsuite/verdicts.rs -->\n";
const END: &str = "<!-- end of table -->";

#[test]
fn the_headlines_match_their_snapshot() {
    let expected = headlines();
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/testsuite/verdicts.snapshot.md");
    let document = fs::read_to_string(&path).expect("the document is there");
    let (before, rest) = document.split_once(BEGIN).expect("the table begins");
    let (found, after) = rest.split_once(END).expect("the table ends");
    if std::env::var_os("UPDATE").is_some() && found != expected {
        fs::write(&path, format!("{before}{BEGIN}{expected}{END}{after}"))
            .expect("it can be written");
        return;
    }
    assert_eq!(found, expected, "UPDATE=1 writes it anew");
}

/// The result of a scenario under a policy, by their names.
fn each(mut check: impl FnMut(&str, Policy, &Result)) {
    for Scenario { name, results, .. } in table() {
        for (policy, result) in results {
            check(&name, policy, &result);
        }
    }
}

#[test]
fn no_verdict_fires_where_nothing_goes_wrong() {
    each(|trouble, policy, result| {
        // If a write needs an empty row, the second holder is rejected.
        if trouble == "orderly" && policy != Policy::Absent {
            assert_eq!(result.violated, [], "{policy:?}");
            assert_eq!(result.impact, Impact::Fine, "{policy:?}");
        }
    });
}

#[test]
fn nothing_went_wrong_only_if_every_property_holds_that_the_store_relies_on() {
    each(|trouble, policy, result| {
        let is_quiet = matches!(result.impact, Impact::Fine | Impact::Nothing);
        let is_idle = |it: &Property| {
            !policy.is_fence()
                && matches!(it, Property::TokensRegressed | Property::GrantOrderBroken)
        };
        assert!(!is_quiet || result.violated.iter().all(is_idle), "{trouble} under {policy:?}");
    });
}

#[test]
fn a_fence_keeps_tokens_in_order_and_a_late_write_out() {
    const FORGETFUL: [&str; 2] = ["watermark-back", "collected"];
    each(|trouble, policy, result| {
        let (at, violated) = (format!("{trouble} under {policy:?}"), &result.violated);
        if policy.is_fence() && !FORGETFUL.contains(&trouble) && trouble != "two-steps" {
            assert!(!violated.contains(&Property::TokensRegressed), "{at}");
        }
        if trouble.starts_with("late-write") {
            let is_lost = violated.contains(&Property::AcknowledgedWriteLost);
            assert_eq!(is_lost, !policy.is_fence() && !is_lost_otherwise(policy), "{at}");
        }
    });
}

/// Policies that aren't fences, but notice that the row has changed or that the holder has.
fn is_lost_otherwise(policy: Policy) -> bool {
    matches!(policy, Policy::Holder | Policy::Version | Policy::Content | Policy::Absent)
}

#[test]
fn each_verdict_is_violated_somewhere_and_holds_somewhere() {
    let mut found = BTreeSet::new();
    each(|_, _, result| {
        found.extend(Property::ALL.map(|property| (property, result.violated.contains(&property))));
    });
    assert_eq!(found.len(), 2 * Property::ALL.len());
}

#[test]
fn only_a_belief_does_no_harm_by_itself() {
    let harmless = Property::ALL.into_iter().filter(|property| !property.is_harm());
    assert!(harmless.eq([Property::TwoBelieveTheyHold]));
}
