//! Runs one incident against every store policy, to see which ones prevent it.

use fencelab::{
    ids::StoreId,
    store::Policy,
    timeline::{parse, set_policy},
    verdict::Impact,
    wording::{self, Lang},
};

const TEXT: &str = r#"
lock L  lease 10s
store S  accepts any
A acquire
A pause 30s
lease expires
B acquire
B write "new"
A resumes
A write "old"
"#;

/// A run depends only on its text, so changing the policy means editing the text.
pub fn main() {
    let parsed = parse(TEXT);
    let mut harmless = Vec::new();
    for policy in Policy::ALL {
        let edit = set_policy(&parsed, StoreId(0), policy).expect("the text declares a store");
        let changed = parse(&edit.apply(TEXT));
        let run = fencelab::run(&changed.timeline);
        let outcome = wording::outcome(run.outcome, &changed.timeline.cast, Lang::En);
        println!("{policy:24} {outcome}");
        if run.outcome.impact() != Impact::Harm {
            harmless.push(policy);
        }
    }
    assert!(harmless.contains(&Policy::GreaterOrEqual) && !harmless.contains(&Policy::Any));
}
