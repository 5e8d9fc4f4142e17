//! Any text is read as a program, completed, formatted once and for all, and explored.

#![no_main]

use fencelab::{
    explore::{Options, report},
    program::{Document, complete, format, is_program, parse},
    timeline,
    wording::{self, Lang},
};
use libfuzzer_sys::fuzz_target;
use std::ops::ControlFlow;

fuzz_target!(|text: &str| {
    let parsed = parse(text);
    for it in &parsed.diagnostics {
        assert!(text.get(it.span.start as usize..it.span.end as usize).is_some(), "{it:?}");
        let _ = complete(text, it.span.end);
    }
    let neat = format(text);
    assert_eq!(format(&neat), neat);
    if let Some(program) = parsed.program() {
        assert!(is_program(text) && timeline::parse(&program.in_turn()).is_readable());
    }
    let document = Document::parse(text);
    if document.is_readable() {
        let options = Options { states_max: 100, faults: 1, ..Options::default() };
        let report = report(document.parsed(), options, &mut |_| ControlFlow::Continue(()));
        assert!(!wording::report::answer(&report.expect("it has no errors"), Lang::Zh).is_empty());
    }
});
