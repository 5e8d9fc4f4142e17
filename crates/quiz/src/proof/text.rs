//! Finds what's wrong with a timeline or a program before any other order of it is tried.

use super::verdict::{Flaw, Spot};
use fencelab::{
    pick,
    program::Document,
    timeline::{Code, Diagnostic},
    wording,
};
use fencelab_lesson::{Words, advice_on_moment};

/// Fails with all errors of a text.
pub(super) fn check_readable(document: &Document) -> Result<(), Flaw> {
    let mut errors = document.errors().map(|error| Flaw::unreadable(line(error), message(error)));
    match errors.next() {
        Some(first) => Err(Flaw { later: errors.collect(), ..first }),
        None => Ok(()),
    }
}

/// The first warning of a readable text. With one, it may give its answer for another reason than its author means.
pub(super) fn first_warning(document: &Document) -> Option<Flaw> {
    // Lines may well be grouped by client, since the search tries every order.
    let warning = document.diagnostics().iter().find(|found| found.code() != Code::OutOfOrder)?;
    // Such a text is tried as it's written. It only doesn't show what its author thinks.
    if matches!(warning.code(), Code::IdleClient | Code::IgnoredFault) {
        return Some(Flaw::unproved(line(warning), message(warning)));
    }
    Some(Flaw::untried(line(warning), message(warning)))
}

/// The first warning of a readable text, or else the first of its own expectations that it doesn't meet.
pub(super) fn first_slip(text: &str) -> Option<Flaw> {
    let document = Document::parse(text);
    first_warning(&document).or_else(|| unmet_expectation(&document))
}

fn unmet_expectation(document: &Document) -> Option<Flaw> {
    if document.is_program() {
        return None;
    }
    let timeline = &document.parsed().timeline;
    let run = fencelab::run(timeline);
    let unmet = run.expectations.iter().find(|expected| !expected.passed)?;
    let advice = advice_on_moment(document.parsed().text(), "");
    let message =
        Words::of(|lang| wording::expectation(unmet, &timeline.cast, lang) + advice.in_lang(lang));
    Some(Flaw::unproved(Spot::Line(unmet.line + 1), message))
}

fn line(found: &Diagnostic) -> Spot {
    Spot::Line(found.line + 1)
}

fn message(found: &Diagnostic) -> Words {
    Words::of(|lang| [found.message(lang), found.help(lang)].join(pick!(lang, zh: "：", en: ": ")))
}
