//! A program for what release c7b2835c added. It spells out types and fields, since cargo-semver-checks doesn't compare types.

use fencelab::{
    Check, Unreadable,
    explore::{Answer, Explorer, FaultKind, Options, Report},
    program::{Diagnostic, Document},
    time::Ms,
};
use std::{error::Error, ops::ControlFlow};

const STOCK: &str = include_str!("programs/stock.tl");
const FOREVER: &str = include_str!("programs/forever.tl");

#[test]
fn checks_any_text() -> Result<(), Box<dyn Error>> {
    let check: Check = fencelab::check(STOCK, Options::default())?;
    assert!(!check.passed);
    assert!(!check.run.cut);
    let report: Report = check.report.expect("it's a program");
    assert!(report.needs_long_pause);

    let unreadable: Unreadable =
        fencelab::check("A aquire", Options::default()).expect_err("it has a typo");
    let errors: &[Diagnostic] = &unreadable.errors;
    assert_eq!(errors[0].line, 0);
    Ok(())
}

#[test]
fn chooses_the_kinds_of_fault() -> Result<(), Unreadable> {
    let explorer = Explorer::new(Options { faults: 1, ..Options::default() });
    let options: Options = explorer.options();
    assert_eq!(options.faults, 1);
    assert!(!explorer.only(&[FaultKind::Crash]).check(FOREVER)?.passed);

    let parsed = Document::parse(FOREVER).parsed;
    let duplicates = explorer.only(&[FaultKind::Duplicate]);
    let report: Option<Report> = duplicates.report(&parsed, &mut |_| ControlFlow::Continue(()));
    let report = report.expect("it has no errors");
    assert_eq!(report.answer, Answer::Safe);
    let kinds: &[FaultKind] = &report.fault_kinds;
    assert_eq!(kinds, [FaultKind::Duplicate]);
    let unreached: &[u32] = &report.unreached;
    assert!(unreached.is_empty());
    assert!(!report.drops_short_pauses);
    assert!(!report.accepts_no_write);
    Ok(())
}

#[test]
fn keeps_its_names() {
    let _: [FaultKind; 4] =
        [FaultKind::ReplyLost, FaultKind::RequestLost, FaultKind::Failover, FaultKind::Restart];
    assert_eq!(Ms::FOREVER, Ms(u32::MAX));
}
