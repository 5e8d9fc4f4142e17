//! `check` on a page of Markdown.

use crate::support::{fencelab, folder};
use std::fs;

const CASES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../tests/cases/quizzes");
const LATE: &str = "lock L\nstore S\n0s A acquire\n1s A pause 30s\n2s A write \"a\" -> accepted\n";

/// Checks these pages together. Returns the status, and the output without their folder.
fn check(name: &str, pages: &[&str]) -> (Option<i32>, String) {
    let folder = folder(name);
    let mut arguments = vec!["check".to_owned()];
    for (number, page) in (1..).zip(pages) {
        let file = folder.join(format!("{number}.md"));
        fs::write(&file, page).expect("it can be written");
        arguments.push(file.display().to_string());
    }
    let (status, out, err) = fencelab(&Vec::from_iter(arguments.iter().map(String::as_str)), "");
    (
        status,
        (out + &err).replace(&format!("{}{}", folder.display(), std::path::MAIN_SEPARATOR), ""),
    )
}

#[test]
fn a_right_key_passes_and_a_wrong_one_is_named_with_its_line() {
    for (name, lang, status, said) in [
        ("two-questions.right.md", "en", 0, "questions without a proof: 1"),
        (
            "renewed.right.md",
            "en",
            0,
            ":23: proof of the key: It can go wrong: acknowledged write lost",
        ),
        ("renewed.wrong.md", "en", 1, ":15: error: the option that's marked as right says yes"),
        ("renewed.wrong.md", "en", 1, "\n    11s  B acquire\n"),
        ("renewed.wrong.md", "zh", 1, ":15: 错误：标为正确的选项"),
    ] {
        let (code, out, _) = fencelab(&["check", &format!("{CASES}/{name}"), "--lang", lang], "");
        assert!(code == Some(status) && out.contains(said), "{name}: {code:?} {out}");
    }
}

#[test]
fn a_timeline_is_run_and_its_lines_are_those_of_the_page() {
    let page = format!("# Notes\r\n\r\n```timeline ask=\"Why, then?\"\n{LATE}```\n");
    for (piece, by, status, said) in [
        ("Notes", "Notes", 0, "1.md:3: all 1 expectations met"),
        ("accepted", "rejected", 1, "1.md:8: error: Expected: the store rejects"),
        ("A pause", "A puase", 2, "1.md:7: "),
        ("ask=", "handle=", 2, "1.md:3: error: handle: "),
        ("timeline", "fencelab-qiuz", 2, "1.md:3: error: there is no language"),
    ] {
        let (code, out) = check("page-timeline", &[&page.replace(piece, by)]);
        assert!(code == Some(status) && out.starts_with(said), "{by}: {code:?} {out}");
    }
}

#[test]
fn a_page_without_blocks_passes_only_beside_one_that_has_some() {
    let prose = "# Notes\n\nNothing to run.\n";
    assert_eq!(check("page-empty", &[prose]).0, Some(2));
    assert_eq!(check("page-empty", &[prose, &format!("```timeline\n{LATE}```")]).0, Some(0));
    assert_eq!(
        check("page-empty", &[LATE]),
        (Some(0), "1.md: all 1 expectations met\n".to_owned())
    );
}

/// `web/npm/tests/pages.test.mjs` runs the same table against both plugins and `startCodeBlocks`.
#[test]
fn each_page_of_the_table_has_its_result() {
    let table = include_str!("../../../tests/cases/pages.txt");
    for row in table.split("\n==== ").skip(1) {
        let (head, page) = row.split_once("\n----\n").expect("a row has a page");
        let (_, out) = check("page-table", &[page]);
        let mut elements = 0;
        let mut mistakes = 0;
        for (label, expected) in head.lines().filter_map(|line| line.split_once(": ")) {
            elements += usize::from(label == "element");
            if label == "mistake" {
                let (line, words) = expected.split_once(' ').expect("a line, and words");
                let place = format!("1.md:{line}: ");
                let is_told =
                    out.lines().any(|told| told.starts_with(&place) && told.contains(words));
                assert!(is_told, "{head}\n{out}");
                mistakes += 1;
            }
        }

        // Beside a page that passes, the status is that of this page's blocks.
        let (status, _) = check("page-table", &[page, LATE]);
        assert_eq!(status == Some(0), mistakes == 0, "{head}\n{out}");
        if mistakes == 0 {
            let results = out.lines().filter(|told| !told.contains(": warning: "));
            let blocks =
                results.filter(|told| told.starts_with("1.md:") && !told.starts_with("1.md: "));
            assert_eq!(blocks.count(), elements, "{head}\n{out}");
        }
    }
}

/// 10,000 of these blocks have more lines than one timeline may have.
#[test]
fn a_page_has_up_to_ten_thousand_blocks_and_one_more_is_refused_once() {
    let blocks: Vec<String> =
        (0..=10_000).map(|id| format!("```timeline id=f{id}\nlock L\nA acquire\n```\n")).collect();

    let (status, out) = check("page-large", &[&blocks[1..].concat()]);
    assert_eq!((status, out.lines().count()), (Some(0), 10_000));

    let (status, out) = check("page-large", &[&blocks.concat()]);
    assert_eq!((status, out.lines().count()), (Some(2), 1));
    assert!(out.starts_with("1.md:40001: error: a page can have at most 10000 figures"), "{out}");
}
