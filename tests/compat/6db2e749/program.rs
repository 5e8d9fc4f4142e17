//! A program for what release 6db2e749 added. It spells out types and fields, since cargo-semver-checks doesn't compare types.

use fencelab::{
    edit::{
        drag::{HandleKind, handles},
        flip::{Flip, headlines},
        reschedule::{MovedLine, Rescheduled, Rescheduler},
    },
    explore::{Answer, Explorer, Options, Remedy},
    time::Ms,
    timeline::parse,
    verdict::Headline,
    wording::{self, Lang},
};
use std::ops::ControlFlow;

const STORY: &str = include_str!("story.tl");

#[test]
fn a_longer_lease_moves_the_lines_that_wait_for_it() {
    let parsed = parse(STORY);
    let run = fencelab::run(&parsed.timeline);
    let all = handles(&parsed.timeline, &run);
    let lease = all.iter().find(|handle| handle.kind == HandleKind::LeaseEnd).expect("it has one");

    let rescheduler: Rescheduler = Rescheduler::new(&parsed, &run, lease);
    let longer: Rescheduled = rescheduler.set(Ms(60_000));
    let text: String = longer.text;
    let moved: Vec<MovedLine> = longer.moved;
    assert!(text.contains("lease 60s"));
    assert_eq!((moved[0].line, moved[0].to), (4_u32, Ms(61_000)));

    let flips: Vec<Flip> = rescheduler.flips(&run, lease);
    let found: Vec<(Ms, Headline)> =
        headlines(&parsed, &run, lease, &|value| rescheduler.set(value).text);
    assert!(!flips.is_empty());
    assert!(!found[0].1.has_outage());
}

#[test]
fn a_broken_story_has_a_remedy_and_a_short_answer() {
    let explorer = Explorer::new(Options::default());
    let go_on = &mut |_: u32| ControlFlow::Continue(());
    let remedy: Remedy = explorer.remedy(&parse(STORY), go_on).expect("a token check helps");
    let fixed: &String = &remedy.text;
    let report = explorer.report(&parse(fixed), go_on).expect("it's readable");
    assert_eq!(report.answer, Answer::Safe);

    let sentences: [String; 2] = [
        wording::remedy(&remedy, &report.cast, Lang::En),
        wording::report::short_answer(&report, Lang::Zh),
    ];
    assert!(sentences.iter().all(|sentence| !sentence.is_empty()));
}
