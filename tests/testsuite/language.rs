//! Tests the timeline language with every fixture in `tests/timelines/`.
//!
//! `ok/` and the folders of the library (`tests/testsuite/library.rs`) hold valid timelines whose expectations are all
//! met. `unmet/` holds timelines with unmet expectations: a comment `#! sentence` below a line is the message
//! reported for it. `err/` holds lines with errors: a comment `#! FROM..TO CODE` below a line gives the columns
//! and the code, and `=> TEXT` a line of the fixed text.
//! To add a case, add a file. With `UPDATE=1` in the environment, the test rewrites the comments in `err/` and
//! `unmet/`; review the diff.

use crate::support::fixtures;
use fencelab::{
    Run,
    timeline::{Code, Diagnostic, Parsed, ast::Span, complete, format, parse},
    wording::{self, Lang},
};
use std::{collections::BTreeSet, fs};

/// The folders whose timelines meet all their expectations.
const GOOD: [&str; 5] = ["ok", "truths", "misconceptions", "incidents", "questions"];

/// The `#!` comments of a text, each with the line above it.
fn notes(text: &str) -> Vec<(u32, String)> {
    let mut line = 0;
    let mut notes = Vec::new();
    for (number, source) in (0..).zip(text.lines()) {
        match source.trim().strip_prefix("#!") {
            Some(note) => notes.push((line, note.trim().to_owned())),
            None => line = number,
        }
    }
    notes
}

/// Compares the messages with the comments of a fixture, or updates the comments.
fn check_notes(name: &str, text: &str, found: &[(u32, String)]) {
    if std::env::var_os("UPDATE").is_none() || found == notes(text) {
        return assert_eq!(found, notes(text), "{name}");
    }
    // Removing the comments doesn't change the line of any message, since they stand below their lines.
    let mut renewed = String::new();
    let lines = (0..).zip(text.lines()).filter(|(_, line)| !line.trim().starts_with("#!"));
    for (number, line) in lines {
        renewed += &format!("{line}\n");
        let here = found.iter().filter(|(line, _)| *line == number);
        renewed.extend(here.map(|(_, note)| format!("#! {note}\n")));
    }
    fs::write(name, renewed).expect("the fixture can be written");
}

#[test]
fn good_timelines_do_what_they_expect() {
    let mut expectations = 0;
    for (name, text) in GOOD.into_iter().flat_map(fixtures) {
        let parsed = parse(&text);
        assert_eq!(parsed.diagnostics, [], "{name}");
        let run = fencelab::run(&parsed.timeline);
        let unmet: Vec<String> = unmet(&parsed, &run).map(|(_, sentence)| sentence).collect();
        assert!(unmet.is_empty(), "{name}: {unmet:#?}");
        assert!(!run.expectations.is_empty(), "{name} expects nothing");
        expectations += run.expectations.len();
    }
    println!("{expectations} expectations met");
}

fn unmet<'a>(parsed: &'a Parsed, run: &'a Run) -> impl Iterator<Item = (u32, String)> + 'a {
    let unmet = run.expectations.iter().filter(|expectation| !expectation.passed);
    unmet.map(|it| (it.line, wording::expectation(it, &parsed.timeline.cast, Lang::En)))
}

#[test]
fn an_unmet_expectation_says_what_happened_instead() {
    for (name, text) in fixtures("unmet") {
        let parsed = parse(&text);
        assert!(parsed.is_readable(), "{name}: {:?}", parsed.diagnostics);
        let run = fencelab::run(&parsed.timeline);
        let found: Vec<_> = unmet(&parsed, &run).collect();
        check_notes(&name, &text, &found);
    }
}

#[test]
fn every_mistake_is_pointed_at_and_mended() {
    let mut seen = BTreeSet::new();
    for (name, text) in fixtures("err") {
        let parsed = parse(&text);
        let found: Vec<_> =
            parsed.diagnostics.iter().map(|it| (it.line, note(&parsed, it))).collect();
        check_notes(&name, &text, &found);
        seen.extend(parsed.diagnostics.iter().map(|it| it.code()));
    }
    // Tests next to the limits cover these.
    let limits = [Code::TextTooLong, Code::TooManyLines, Code::NameTooLong, Code::TooManyNames];
    // Only a whole, readable text has these. See `no_effect.rs`.
    let pitfalls = [Code::IdleClient, Code::IgnoredFault];
    let of_timelines =
        Code::ALL.into_iter().filter(|code| *code < Code::NoWorker && !pitfalls.contains(code));
    let missing: Vec<_> =
        of_timelines.filter(|code| !seen.contains(code) && !limits.contains(code)).collect();
    assert!(missing.is_empty(), "no fixture shows {missing:?}");
}

/// A diagnostic in the notation of the fixtures. Checks that its fix removes it.
fn note(parsed: &Parsed, diagnostic: &Diagnostic) -> String {
    let text = parsed.text();
    assert_eq!(parsed.line_of(diagnostic.span.start), diagnostic.line, "line and span agree");
    let start = text[..diagnostic.span.start as usize].rfind('\n').map_or(0, |place| place + 1);
    let column = |byte: u32| text[start..byte as usize].chars().count();
    let (from, to) = (column(diagnostic.span.start), column(diagnostic.span.end));
    let code = diagnostic.code().as_text();
    let Some(fix) = &diagnostic.fix else { return format!("{from}..{to} {code}") };
    let mended = fix.apply(text);
    let again = parse(&mended);
    let cured = again.diagnostics.iter().filter(|it| it.code() == diagnostic.code()).count();
    let before = parsed.diagnostics.iter().filter(|it| it.code() == diagnostic.code()).count();
    assert!(cured < before, "{code} is not cured by its fix: {mended}");
    let line = parsed.line_of(fix.span.start) as usize;
    format!("{from}..{to} {code} => {}", mended.lines().nth(line).unwrap_or_default())
}

#[test]
fn every_message_is_said_in_both_languages() {
    for (name, text) in fixtures("err") {
        for diagnostic in parse(&text).diagnostics {
            for lang in Lang::ALL {
                assert!(!diagnostic.message(lang).is_empty(), "{name}");
                assert!(!diagnostic.help(lang).is_empty(), "{name}");
            }
            let [zh, en] = Lang::ALL.map(|lang| diagnostic.message(lang));
            assert_ne!(zh, en, "{name}: {:?}", diagnostic.code());
        }
    }
}

#[test]
fn limits_are_diagnostics() {
    let mistakes: String = (1..20_000).map(|number| format!("A explodes{number}\n")).collect();
    let mistakes = parse(&mistakes);
    assert_eq!(mistakes.diagnostics.len(), 100);
    assert!(!mistakes.is_readable());
    let codes =
        |text: &str| -> Vec<Code> { parse(text).diagnostics.iter().map(|it| it.code()).collect() };
    assert_eq!(codes(&" ".repeat((1 << 20) + 1)), [Code::TextTooLong]);
    assert_eq!(codes(&"\n".repeat(20_000)), [Code::TooManyLines]);
    assert_eq!(codes(&format!("lock {}", "x".repeat(65))), [Code::NameTooLong]);
    let clients: String = (0..257).map(|n| format!("c{n} pause 1s\n")).collect();
    assert_eq!(codes(&clients), [Code::TooManyNames]);
}

#[test]
fn printing_gives_the_text_back_and_formatting_keeps_its_meaning() {
    for folder in GOOD.into_iter().chain(["unmet", "err"]) {
        for (name, text) in fixtures(folder) {
            assert_eq!(parse(&text).print(), text, "{name}");
            let neat = format(&text);
            assert_eq!(format(&neat), neat, "{name}");
            if folder != "err" {
                let (old, new) = (parse(&text), parse(&neat));
                assert_eq!(new.diagnostics, [], "{name}\n{neat}");
                let events = |parsed: &Parsed| fencelab::run(&parsed.timeline).events;
                assert_eq!(events(&old), events(&new), "{name}\n{neat}");
            }
        }
    }
}

/// The words allowed after a client, a lock, a store and an arrow, and in `expect` lines.
#[test]
fn every_word_of_the_language_has_a_fixture() {
    let mut seen = BTreeSet::new();
    for (_, text) in fixtures("ok") {
        let timeline = parse(&text).timeline;
        let cast = &timeline.cast;
        let words = |span: Span| span.of(&text).split([' ', '=']).map(str::to_owned);
        for line in &timeline.lines {
            let mut of_line = words(line.span);
            let place = match of_line.next().unwrap_or_default() {
                name if cast.locks.contains(&name) => "L ",
                name if cast.stores.contains(&name) => "S ",
                _ => "A ",
            };
            seen.extend(of_line.next().map(|word| (place, word)));
            let claims = line.expected.iter().filter_map(|it| words(it.span).next());
            seen.extend(claims.map(|word| ("A acquire -> ", word)));
        }
        let expects = timeline.expects.iter().flat_map(|it| words(it.span));
        seen.extend(expects.map(|word| ("expect ", word)));
    }
    let mut count = 0;
    let expects = ["expect A ", "expect L ", "expect S ", "expect tokens-regressed "];
    for place in ["A ", "L ", "S ", "A acquire -> "].into_iter().chain(expects) {
        let text = ["lock L\nstore S\nA acquire\n", place].concat();
        let caret = u32::try_from(text.len()).expect("it is short");
        let kind = if place.starts_with("expect") { "expect " } else { place };
        for word in complete(&text, caret).expect("there are words").words {
            let is_keyword = word.starts_with(|c: char| c.is_ascii_lowercase());
            assert!(!is_keyword || seen.contains(&(kind, word.clone())), "{place}{word}");
            count += usize::from(is_keyword);
        }
    }
    assert!(count > 50, "{count} words");
}
