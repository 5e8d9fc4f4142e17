//! A program for what release 64b823dc added. It spells out types and fields, since cargo-semver-checks doesn't compare types.

use fencelab::{
    Unreadable,
    explore::{Finding, Options, Report},
};

const STOCK: &str = include_str!("programs/stock.tl");

#[test]
fn a_report_names_the_worst_harm_and_can_be_printed() -> Result<(), Unreadable> {
    let report: Report =
        fencelab::check(STOCK, Options::default())?.report.expect("it's a program");
    let worst: &Option<Finding> = &report.worst;
    assert!(worst.is_some());
    assert!(report.to_string().contains("A acquire"));
    Ok(())
}
