//! Checks what the content says of the run, or of the explorer's answer, for a timeline or a program.

use crate::{check::report::Report, content::folder::mistake};
use fencelab::{
    explore::{self, Answer, Options},
    program::Document,
    timeline,
    timeline::{Code, Severity},
    wording,
};
use fencelab_lesson::{Words, bilingual};
use std::ops::ControlFlow;

/// Runs a timeline and returns its number of expectations.
pub fn executed(place: &str, text: &str, report: &mut Report) -> usize {
    let parsed = timeline::parse(text);
    let at = |line: u32| format!("{place}:{}", line + 1);
    for diagnostic in &parsed.diagnostics {
        report.problems.push(mistake(diagnostic).at(at(diagnostic.line)));
    }
    let run = fencelab::run(&parsed.timeline);
    for unmet in run.expectations.iter().filter(|expectation| !expectation.passed) {
        let message = |lang| wording::expectation(unmet, &parsed.timeline.cast, lang);
        report.problem(at(unmet.line), Words::of(message));
    }
    run.expectations.len()
}

/// Parses a text that mustn't have errors or warnings. A lesson may show a pitfall on purpose.
pub fn read(place: &str, text: &str, report: &mut Report) -> Option<Document> {
    let document = Document::parse(text);
    for error in document.errors() {
        report.problem(place, Words::of(|lang| error.message(lang)));
    }
    for diagnostic in
        document.diagnostics().iter().filter(|found| found.severity == Severity::Warning)
    {
        // A timeline is one order, which may leave a goal's row alone. A program stands for all orders.
        let has_idle_goal = document.is_program() && diagnostic.code() == Code::UnwrittenGoal;
        if has_idle_goal || !diagnostic.is_pitfall() {
            report.unproved(place, Words::of(|lang| diagnostic.message(lang)));
        }
    }
    document.is_readable().then_some(document)
}

/// Explores a text. It has to get the wanted answer or, without one, be broken or safe. Returns its counterexample.
pub fn expect(
    place: &str,
    text: &str,
    options: Options,
    wanted: Option<Answer>,
    report: &mut Report,
) -> Option<String> {
    let document = read(place, text, report)?;
    let explored = explore::report(document.parsed(), options, &mut |_| ControlFlow::Continue(()));
    report.counts.add("explored texts", 1);
    let found = explored.as_ref().map_or(Answer::Stopped, |explored| explored.answer);
    let is_decided = matches!(found, Answer::Broken | Answer::Safe);
    if !is_decided || wanted.is_some_and(|wanted| wanted != found) {
        let wanted = wanted.map_or("broken/safe", Answer::as_text);
        report.unproved(
            place,
            bilingual!(zh: "结论是{found}，不是{wanted}", en: "the answer is {found}, not {wanted}"),
        );
    }
    explored?.broken.into_iter().next().map(|it| it.text)
}
