//! Tests that names and values in a timeline can't reverse the text of messages or send control codes to a terminal.

use crate::support::fixtures;
use fencelab::{
    printable::sign,
    timeline::{Parsed, parse},
    wording::{self, Lang},
};

/// All messages about a text.
fn sentences(parsed: &Parsed, lang: Lang) -> Vec<String> {
    let cast = &parsed.timeline.cast;
    let run = fencelab::run(&parsed.timeline);
    let mut all = vec![wording::outcome(run.outcome, cast, lang)];
    all.extend(run.events.iter().map(|event| wording::event(event, cast, lang)));
    all.extend(run.verdicts.iter().map(|verdict| wording::verdict(verdict, &run, cast, lang)));
    all.extend(run.expectations.iter().map(|it| wording::expectation(it, cast, lang)));
    for it in &parsed.diagnostics {
        all.extend([it.message(lang), it.help(lang)]);
        all.extend(it.fix_label(lang));
    }
    all
}

#[test]
fn no_sentence_has_a_character_that_steers() {
    let mut shown = 0;
    for (name, text) in ["ok", "unmet", "err"].into_iter().flat_map(fixtures) {
        // Quoted values and keys may contain them; in names and words, they are errors.
        let quoted = text.replace(" \"", " \"\u{202e}\u{1b}[31m");
        let everywhere = text.replace('a', "a\u{2066}\u{9b}");
        for text in [quoted, everywhere] {
            let parsed = parse(&text);
            for sentence in Lang::ALL.into_iter().flat_map(|lang| sentences(&parsed, lang)) {
                assert!(sentence.chars().all(|c| sign(c) == c), "{name}: {sentence:?}");
                shown += usize::from(sentence.contains('\u{fffd}'));
            }
        }
    }
    assert!(shown > 1_000, "the texts are shown all the same: {shown}");
}

#[test]
fn names_that_run_from_right_to_left_leave_the_numbers_beside_them_where_they_are() {
    let parsed = parse("lock מנעול\nstore S\nדנה acquire\nדנה write \"שלום\" row שורה\n");
    assert!(parsed.is_readable());
    let all = sentences(&parsed, Lang::En);
    for name in ["דנה", "מנעול", "שלום", "שורה"] {
        let isolated = format!("\u{2068}{name}\u{2069}");
        assert!(all.iter().any(|it| it.contains(&isolated)), "{name}: {all:#?}");
        assert!(!all.concat().replace(&isolated, "").contains(name), "{name}: {all:#?}");
    }
}
