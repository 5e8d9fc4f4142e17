//! Checks a timeline or a program, in a file of its own or in a block of a page.

use super::{input::Input, log::Log};
use crate::{
    UNREADABLE, explore,
    message::{Message, Severity},
    report,
};
use fencelab::{
    Check,
    explore::{Answer, Explorer},
    program::Document,
    say,
    timeline::{Diagnostic, Slip, limits::DIAGNOSTICS_MAX},
    verdict::{Headline, Impact},
    wording::{self, Lang},
};
use fencelab_diagram::story::Story;
use std::path::Path;

/// Checks a file. Returns the exit status.
pub fn check(input: &Input, explorer: Explorer, log: &mut Log) -> u8 {
    let lang = log.lang;
    let file = &input.path;
    let document = Document::parse(&input.text);
    if document.is_readable() && report::has_warnings_that_matter(&document) {
        let warnings = document
            .diagnostics()
            .iter()
            .map(|found| of_diagnostic(Severity::Warning, found, lang).at(file, found.line + 1));
        log.warn_with_excerpts(report::diagnostics(&document, file, lang), warnings);
    }
    if document.is_readable()
        && !document.is_program()
        && let Some(write) = Story::of_document(&document).unmoved_write(None)
    {
        log.warn(Message::new(Severity::Warning, write.message(lang)).at(file, write.line + 1));
    }
    judge(&document, explorer, file, None, log)
}

/// Adds the result, or else each mistake. `fence_line` is where a page has the text. Returns the exit status.
pub fn judge(
    document: &Document,
    explorer: Explorer,
    file: &Path,
    fence_line: Option<usize>,
    log: &mut Log,
) -> u8 {
    let lang = log.lang;
    let at =
        |message: Message, line: u32| message.at(file, fence_line.unwrap_or(0) + line as usize + 1);
    let about_whole = |message: Message| match fence_line {
        Some(line) => message.at(file, line),
        None => message.in_file(file),
    };

    let Ok(check) = explorer.check_document(document) else {
        for error in document.errors() {
            log.add(at(of_diagnostic(Severity::Error, error, lang), error.line));
        }
        if document.diagnostics().len() >= DIAGNOSTICS_MAX {
            log.add(about_whole(Message::new(Severity::Info, report::too_many_errors(lang))));
        }
        return UNREADABLE;
    };

    // A page's figure that claims nothing only shows a run, so the warning about its line is enough.
    let has_no_effect = matches!(Slip::of(document.parsed()), Some(Slip::NoEffect(_)));
    let is_bare_figure = fence_line.is_some() && expects_nothing(document, &check);
    if check.answer == Answer::NothingToBreak && has_no_effect && is_bare_figure {
        return 0;
    }

    let status = explore::status(check.answer);
    let misses = misses(document, &check, lang);
    if misses.is_empty() {
        log.add(about_whole(Message::of_status(status, sentence(document, &check, lang))));
    }
    for (line, why) in misses {
        log.add(at(Message::new(Severity::Error, why), line));
    }
    status
}

fn of_diagnostic(severity: Severity, found: &Diagnostic, lang: Lang) -> Message {
    let mut advice = vec![found.help(lang)];
    advice.extend(found.fix_label(lang));
    Message {
        code: Some(found.code().as_text()),
        help: Some(advice.join("\n")),
        ..Message::new(severity, found.message(lang))
    }
}

/// Each expectation and goal that a timeline's run misses, with its line from 0.
fn misses(document: &Document, check: &Check, lang: Lang) -> Vec<(u32, String)> {
    let run = &check.run;
    // A run that was cut short has missed nothing for certain.
    if document.is_program() || run.cut {
        return Vec::new();
    }
    let cast = &document.parsed().timeline.cast;
    let mut misses: Vec<_> = run
        .unmet_expectations()
        .map(|unmet| (unmet.line, wording::expectation(unmet, cast, lang)))
        .collect();

    let is_counterexample = run.missed_goals.iter().any(|missed| missed.is_expected);
    if !is_counterexample {
        for missed in &run.missed_goals {
            let why = wording::missed_goal(&missed.goal, missed.value, cast, lang);
            misses.push((missed.goal.line, why));
        }
    }
    misses.sort_by_key(|(line, _)| *line);
    misses
}

fn expects_nothing(document: &Document, check: &Check) -> bool {
    check.run.expectations.is_empty() && document.parsed().timeline.goals.is_empty()
}

/// A timeline passes even if it loses a write, unless it expects otherwise. So its line has to say what happened.
fn sentence(document: &Document, check: &Check, lang: Lang) -> String {
    let passed = check.sentence(lang);
    let has_harm = check.run.outcome.impact() == Impact::Harm;
    let says_too_little =
        expects_nothing(document, check) || (has_harm && check.run.expectations.is_empty());
    if document.is_program() || !check.passed || !says_too_little {
        return passed;
    }
    let headline = Headline::of(document.parsed(), &check.run);
    let outcome = wording::headline(&headline, &document.parsed().timeline.cast, lang);
    say!(lang,
        zh: "{passed}。这次运行的结果：{outcome}要试遍所有顺序，请用fencelab explore。",
        en: "{passed}. In this run: {outcome} To try every order, use `fencelab explore`.")
}
