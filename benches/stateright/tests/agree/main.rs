//! Fencelab's explorer and stateright come to the same answers.

mod generate;
mod programs;
mod timelines;

use fencelab::{
    explore::{Explorer, Report},
    timeline::parse,
};
use std::ops::ControlFlow;

/// What a complete search by Fencelab finds.
fn explored(text: &str, explorer: Explorer) -> Report {
    let parsed = parse(text);
    let report = explorer.report(&parsed, &mut |_| ControlFlow::Continue(()));
    assert!(report.as_ref().is_some_and(|it| it.complete), "{:?}\n{text}", parsed.diagnostics);
    report.expect("it can be explored")
}
