//! The line that each worker is at, during a run of its program.

use super::{cases, program};
use fencelab::{
    explore::{Options, report},
    program::Document,
    timeline,
};
use std::ops::ControlFlow;

/// Each statement's worker, and the text of its line in the program.
fn walked<'t>(text: &'t str, order: &str) -> Vec<(String, Option<&'t str>)> {
    let timeline = timeline::parse(order).timeline;
    let positions = program(text).positions(&timeline, &fencelab::run(&timeline));
    let line = |number: u32| text.lines().nth(number as usize).map(str::trim);
    let name = |worker| timeline.cast.client(worker).to_string();
    positions.iter().map(|it| (name(it.worker), it.line.and_then(line))).collect()
}

#[test]
fn an_answer_decides_between_two_branches_that_do_the_same() {
    let text = "store S accepts absent\nworker A, B:\n  write \"x\"\n  if rejected: read # late\n  else: read # first";
    let lines: Vec<_> = walked(text, &program(text).in_turn()).into_iter().map(|it| it.1).collect();
    let write = Some("write \"x\"");
    assert_eq!(lines, [write, Some("else: read # first"), write, Some("if rejected: read # late")]);
}

#[test]
fn a_line_that_the_run_does_not_tell_is_not_guessed() {
    let text = "lock L\nstore S\nworker A:\n  acquire\n  check\n  if denied: read\n  else: read";
    let lines: Vec<_> = walked(text, &program(text).in_turn()).into_iter().map(|it| it.1).collect();
    assert_eq!(lines, [Some("acquire"), None]);
}

#[test]
fn every_statement_of_the_cases_and_their_counterexamples_has_its_line() {
    let mut examples = 0;
    for (name, text) in cases() {
        let parsed = Document::parse(&text).parsed().clone();
        let found = report(&parsed, Options::default(), &mut |_| ControlFlow::Continue(()));
        let broken = found.expect("it has no errors").broken;
        examples += broken.len();
        for order in broken.into_iter().map(|it| it.text).chain([program(&text).in_turn()]) {
            let walked = walked(&text, &order);
            assert!(
                !walked.is_empty() && walked.iter().all(|it| it.1.is_some()),
                "{name}: {walked:?}\n{order}"
            );
        }
    }
    assert!(examples >= 4, "{examples}");
}
