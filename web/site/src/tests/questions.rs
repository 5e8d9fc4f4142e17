//! Questions that other authors write: without a timeline, with code, and against our rules of style.

use super::{built, put, scratch, told};
use std::fs;

const LESSON: &str = r#"
title = "t"
description = "d"
[[quiz]]
id = "q"
[[quiz.items]]
id = "concept"
stem = "What does `set(k, {{1}}, <b>)` hold for 10s?"
explain = "e"
choices = [
  { id = "a", text = "A `lease`", feedback = "f", right = true },
  { id = "b", text = "A `token`", feedback = "f" },
]
"#;

#[test]
fn a_question_without_a_timeline_has_one_marked_answer() {
    let folder = scratch("concept");
    let first = folder.join("lessons/01-first");
    put(&first.join("en.md"), "{{quiz q}}\n");
    put(&first.join("a.tl"), "lock L\n");
    for (piece, by, problem) in [
        (", right = true", "", "(q/concept): this question has no timeline: mark exactly one"),
        (
            "\"f\" }",
            "\"f\", correct = true }",
            "(q/concept): this question has no timeline: mark exactly one",
        ),
        (
            "right = true",
            "claim = \"expect A accepted\"",
            "(concept/a): this question has no `timeline`",
        ),
        (
            "explain =",
            "timeline = \"a.tl\"\nexplain =",
            "(concept/a): with a timeline, the run says",
        ),
        (
            "A `token`",
            "A number that grows with each grant",
            "warning: one answer is more than twice as long",
        ),
        ("A `token`", "None of these", "warning: no “all of the above”"),
        ("explain = \"e\"", "", "warning: readers aren't told why"),
    ] {
        put(&first.join("lesson.toml"), LESSON.replace(piece, by));
        assert!(told(&folder).contains(problem), "{problem}: {}", told(&folder));
        let is_built = crate::check(&folder.join("lessons"), crate::Author::Anybody).is_ok();
        assert_eq!(is_built, problem.starts_with("warning"), "{problem}");
    }
    put(&first.join("lesson.toml"), LESSON);
    fs::remove_file(first.join("a.tl")).expect("removed");
    assert_eq!(told(&folder), "");
    let book = crate::content::book::Book::read(&folder.join("lessons"), crate::Author::Anybody)
        .expect("it was checked");
    let item = book.lessons[0].items().next().expect("a question").in_lang(book.langs[0]);
    assert!(item.choices.iter().all(|it| item.is_right(it) == (it.id == "a")));
    let site = built(&folder);
    let page = &site["en/01-first/index.html"];
    assert!(
        page.contains("<code translate=\"no\">set(k, {{1}}, &lt;b&gt;)</code>")
            && page.contains(">lease</code>"),
        "{page}"
    );
    assert!(
        !page.contains("fl-as-text") && !page.contains("<svg"),
        "there is nothing to draw: {page}"
    );
    assert!(
        site["en/review/review.json"].contains("\"variants\":[]"),
        "nothing could check other numbers"
    );
}

#[test]
fn only_a_wrong_option_can_state_a_belief() {
    let folder = scratch("stated");
    let lessons = folder.join("lessons");
    put(&lessons.join("01-first/en.md"), "{{quiz q}}\n");
    put(&lessons.join("01-first/lesson.toml"), LESSON);
    put(&lessons.join("a.tl"), "lock L\n");
    let stated_by = |option: &str| {
        let fields = "id = 'concept'\nbelief = 'A token'\nlesson = '01-first'\ntimeline = 'a.tl'";
        let text = format!("[[misconception]]\n{fields}\nstated_by = ['{option}']\n");
        put(&lessons.join("misconceptions.toml"), text);
        told(&folder)
    };
    for option in ["concept/a", "concept/c", "other/b"] {
        assert!(stated_by(option).contains("is no wrong option"), "{option}");
    }
    assert!(!stated_by("concept/b").contains("is no wrong option"));
    let review = &built(&folder)["en/review/index.html"];
    assert!(review.contains("<small hidden data-stated-by=\"concept/b\">"), "{review}");
}
