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
        ("renewed.right.md", "en", 0, ":5: no mistakes in this quiz. Keys proved: 1,"),
        ("two-questions.right.md", "en", 0, "questions without a proof: 1"),
        (
            "renewed.right.md",
            "en",
            0,
            ":23: proof of the key: It can go wrong: acknowledged write lost",
        ),
        ("renewed.wrong.md", "en", 1, ":15: the option that's marked as right says yes"),
        ("renewed.wrong.md", "en", 1, "\n    11s  B acquire\n"),
        ("renewed.wrong.md", "zh", 1, ":15: 标为正确的选项"),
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
        ("accepted", "rejected", 1, "1.md:8: 0 of 1 expectations met"),
        ("A pause", "A puase", 2, "1.md:7: "),
        ("ask=", "handle=", 2, "1.md:3: handle: "),
        ("timeline", "fencelab-qiuz", 2, "1.md:3: there is no language"),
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

#[test]
fn no_quiz_is_skipped_in_silence() {
    let quiz = "~~~fencelab-quiz\nWho?\n- [x] A\n- [ ] B\n~~~\n";
    for (second, status, said) in [
        (format!("<details>\n{quiz}"), 2, "1.md:8: Markdown doesn't read this"),
        (quiz.replace('~', "～"), 2, "1.md:7: Markdown doesn't read this"),
        (
            "<fencelab-quiz>\nWho?\n</fencelab-quiz>".to_owned(),
            2,
            "1.md:7: Markdown doesn't read this",
        ),
        (
            quiz.replace("quiz", "quiz attempt=first"),
            0,
            "1.md:7: warning: `attempt=first` is unknown",
        ),
        (quiz.replace("fencelab-quiz", "{.fencelab-quiz}"), 2, "1.md:7: there is no language"),
        (quiz.replace("-quiz", " quiz"), 2, "1.md:7: there is no language"),
        (quiz.replace("B\n~~~", "B\n\nMore notes."), 2, "1.md:7: this quiz never ends"),
        (format!("<!--\n{quiz}-->\n\n````md\n{quiz}````"), 0, "1.md:1: no mistakes"),
    ] {
        let (code, out) = check("page-skipped", &[&format!("{quiz}\n{second}")]);
        assert!(code == Some(status) && out.contains(said), "{second}: {code:?} {out}");
    }
}
