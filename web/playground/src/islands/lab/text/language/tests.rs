//! What the editor is told about a text.

use super::TimelineLanguage;
use crate::{editor::Language, islands::lab::model::Model};
use fencelab::wording::Lang;

const LATE: &str = "lock L tokens from 41\nstore S accepts token >= seen\n0s A acquire\n1s A pause 18s\n\
                    2s A write \"a\"\n11s \"甲 B\" acquire\n13s \"甲 B\" write \"b\" # mine\n";

fn language(text: &str, seen: Option<usize>) -> TimelineLanguage {
    let Model { document, story, .. } = Model::new(LATE, text);
    TimelineLanguage {
        document,
        story,
        lit_line: None,
        moved_lines: Vec::new(),
        seen,
        lang: Lang::En,
    }
}

fn results(text: &str, seen: Option<usize>) -> Vec<String> {
    let lines = language(text, seen).lines(0..9).into_iter().filter_map(|line| line.result);
    lines.map(|(words, class)| format!("{} ({class})", words.trim())).collect()
}

#[test]
fn a_name_has_its_workers_colour_and_columns_count_as_in_javascript() {
    let line = language(LATE, None).lines(6..7).remove(0);
    let expected = [
        (0, 3, "number"),
        (4, 9, "worker-1"),
        (10, 15, "keyword"),
        (16, 19, "string"),
        (20, 26, "comment"),
    ];
    assert_eq!(line.pieces, expected);
}

#[test]
fn each_line_says_what_comes_of_it() {
    let fenced = [
        "token 41 (plain)",
        "back at 19s (plain)",
        "rejected: 41 < 42 (good)",
        "token 42 (plain)",
        "accepted (plain)",
    ];
    assert_eq!(results(LATE, None), fenced);
    assert_eq!(
        results(&LATE.replace("token >= seen", "any"), None)[2],
        "甲 B's write is lost (harm)"
    );
    assert!(
        results(&LATE.replace("A acquire", "A acquire -> token=7"), None)[0]
            .starts_with("✗ Expected")
    );
    assert_eq!(
        results(&LATE.replace("pause", "pasue"), None),
        [""; 0],
        "the picture is of another text"
    );
}

#[test]
fn a_program_marks_the_line_that_each_worker_is_at() {
    let program = "store S\nworker A, B:\n  read\n  write \"x\"";
    assert_eq!(results(program, None), [""; 0]);
    assert_eq!(results(program, Some(1)), ["◂ A (worker-0)"]);
    assert_eq!(results(program, Some(4)), ["◂ B (worker-1)", "◂ A (worker-0)"]);
}

#[test]
fn a_mistake_has_its_place_and_its_fix() {
    let problems = language("lock L\r\n甲 acqiure", None).problems();
    let fix = problems[0].fix.as_ref().expect("it has one");
    assert_eq!((problems[0].from, problems[0].to, &*fix.text), ((1, 2), (1, 9), "acquire"));
}

#[test]
fn every_word_that_is_offered_in_the_syntax_reference_says_what_it_does() {
    let path = format!("{}/../../lessons/lab/syntax.toml", env!("CARGO_MANIFEST_DIR"));
    let reference: toml::Table =
        std::fs::read_to_string(path).expect("it's there").parse().expect("it's TOML");
    let mut unexplained = std::collections::BTreeSet::new();
    let mut count = 0;
    for topic in reference["topics"].as_array().expect("it has topics") {
        let (before, _) =
            topic["within"].as_str().and_then(|it| it.split_once("{}")).expect("it has a gap");
        for row in topic["rows"].as_array().expect("it has rows") {
            let text = format!("{before}{} ", row[0].as_str().expect("it's a text"));
            let known = language(&text, None);
            for (space, _) in
                text.match_indices([' ', '\n']).filter(|(at, _)| at + 1 >= before.len())
            {
                let offered = known
                    .complete(&text[..=space], space + 1)
                    .into_iter()
                    .flat_map(|it| it.options);
                for option in offered
                    .filter(|it| it.label.starts_with(|first: char| first.is_ascii_lowercase()))
                {
                    count += 1;
                    if option.detail.is_empty() {
                        unexplained.insert(option.label);
                    }
                }
            }
        }
    }
    assert!(count > 500, "only {count} words were offered");
    assert!(
        unexplained.is_empty(),
        "add {unexplained:?} to web/playground/src/islands/lab/text/meanings.rs"
    );
}
