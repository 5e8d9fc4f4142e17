//! An author's own sentences about a figure's outcomes are checked, as ours are.

use super::{put, scratch, told};
use std::fs;

const LATE: &str = "lock L\nstore S\n0s A acquire\n1s A pause 18s\n2s A write \"a\"\n\
                    11s B acquire\n13s B write \"b\"\n";

const LESSON: &str = r#"
title = "T"
description = "D"
timelines.late = "late.tl"

[figures.late]
handle = "A pause"
accepts = []

[figures.late.outcomes]
in-order = { text = "x", claim = 'expect S = "b"' }
let-in = { text = "x", claim = 'expect S = "b"' }
overwritten = { text = "x", claim = 'expect S = "a"' }
"#;

fn problems(name: &str, lang: &str, settings: &str) -> String {
    let folder = scratch(name);
    put(&folder.join("lessons/01-first/lesson.toml"), settings);
    put(&folder.join("lessons/01-first/late.tl"), LATE);
    put(&folder.join(format!("lessons/01-first/{lang}.md")), "{{timeline late}}\n");
    let problems = told(&folder);
    fs::remove_dir_all(folder).expect("removed");
    problems
}

#[test]
fn a_false_claim_a_missing_sentence_and_a_wrong_handle_are_reported() {
    for lang in ["en", "zh"] {
        assert_eq!(problems("sentences", lang, LESSON), "");
        for (right, wrong, expected) in [
            ("\"a\"", "\"z\"", "`overwritten` needs a `claim`"),
            // This claim is true only where the slider starts.
            ("\"a\"", "\"a\" at 19s", "`overwritten` needs a `claim`"),
            ("let-in", "doubled", "add a sentence for the outcome `let-in`"),
            ("let-in", "doubled", "never has the outcome `doubled`"),
            ("A pause", "D pause", "no `D pause`"),
        ] {
            let found = problems("sentences", lang, &LESSON.replace(right, wrong));
            assert!(found.contains("lesson.toml:") && found.contains(expected), "{lang}: {found}");
        }
    }
}

#[test]
fn every_missing_sentence_is_reported_at_once() {
    let with_one = LESSON.replace("in-order", "# in-order").replace("let-in", "# let-in");
    let found = problems("missing-sentences", "en", &with_one);
    for outcome in ["in-order", "let-in"] {
        let expected = format!("add a sentence for the outcome `{outcome}`");
        assert_eq!(found.matches(&expected).count(), 1, "{found}");
    }
}

#[test]
fn a_sentence_that_only_a_restored_button_needs_is_a_warning() {
    // Release 334499e7 showed no buttons for a list without the store's own rule.
    let settings = LESSON.replace("accepts = []", "accepts = [\"token > seen\"]");
    let found = problems("restored-button", "en", &settings);
    assert!(found.contains("warning: add a sentence for the outcome `late-refused`"), "{found}");
}

#[test]
fn a_sentence_that_a_picked_slider_needs_is_only_a_warning() {
    let named = LESSON.replace("let-in", "# let-in");
    let picked = named.replace("handle = \"A pause\"", "");
    let warning = "warning: add a sentence for the outcome `let-in`";
    assert!(problems("picked-slider", "en", &picked).contains(warning));
    assert!(!problems("named-slider", "en", &named).contains(warning));
}
