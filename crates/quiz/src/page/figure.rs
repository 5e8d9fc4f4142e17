//! Checks the timeline of a figure's block.

use crate::mistake::{Mistake, MistakeKind};
use fencelab::{
    program::{Document, is_program},
    say,
    timeline::{Diagnostic, Severity},
    verdict::{Checked, Expected},
    wording::{self, Lang},
};
use fencelab_lesson::Words;

/// Returns the mistakes, and adds the warnings. Their lines count from the fence.
pub fn check(text: &str, has_machines: bool, warnings: &mut Vec<Mistake>) -> Vec<Mistake> {
    // The figure's setup refuses a program as a whole, so its single lines don't matter.
    if is_program(text) {
        return Vec::new();
    }
    let document = Document::of_timeline(text);
    let line_in_block = |line: u32| line as usize + 1;

    let mut mistakes = Vec::new();
    for found in document.diagnostics() {
        let mistake = Mistake::new(line_in_block(found.line), Words::of(|lang| told(found, lang)));
        match found.severity {
            Severity::Error => mistakes.push(mistake),
            Severity::Warning => warnings.push(mistake),
        }
    }
    if !mistakes.is_empty() {
        return mistakes;
    }

    // A figure may well show a goal being missed, so only a false expectation is a mistake.
    let timeline = &document.parsed().timeline;
    let run = fencelab::run(timeline);
    let is_task = |unmet: &Checked| has_machines && matches!(unmet.expected, Expected::Final(_));
    let unmet = run.unmet_expectations().filter(|unmet| !is_task(unmet)).map(|unmet| Mistake {
        line: line_in_block(unmet.line),
        message: Words::of(|lang| wording::expectation(unmet, &timeline.cast, lang)),
        kind: MistakeKind::Refuted,
    });
    unmet.collect()
}

fn told(found: &Diagnostic, lang: Lang) -> String {
    let message = found.message(lang);
    let help = found.help(lang);
    match found.fix_label(lang) {
        Some(fix) => say!(lang, zh: "{message}\n{fix}？\n{help}", en: "{message}\n{fix}?\n{help}"),
        None => format!("{message}\n{help}"),
    }
}
