//! Questions that other authors write: without a timeline, with code, and against our rules of style.

use super::{built, put, scratch, told};
use crate::{
    Author,
    content::{book::Book, lesson::Lesson, questions},
};
use fencelab::{ids::Cast, timeline::parse, wording::Lang};
use std::{fs, path::Path};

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
    put(&first.join("empty.tl"), "");
    for (piece, by, problem) in [
        (
            ", right = true",
            "",
            "(q/concept): this question has no timeline: mark each right answer",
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
        ("explain =", "timeline = \"empty.tl\"\nexplain =", "this question's timeline is empty"),
        ("A `token`", "None of these", "warning: no “all of the above”"),
        ("explain = \"e\"", "", "warning: readers aren't told why"),
    ] {
        put(&first.join("lesson.toml"), LESSON.replace(piece, by));
        assert!(told(&folder).contains(problem), "{problem}: {}", told(&folder));
        let is_built = crate::check(&folder.join("lessons"), Author::Anybody).is_ok();
        assert_eq!(is_built, problem.starts_with("warning"), "{problem}");
    }
    put(&first.join("lesson.toml"), LESSON);
    for name in ["a.tl", "empty.tl"] {
        fs::remove_file(first.join(name)).expect("removed");
    }
    assert_eq!(told(&folder), "");
    let book = Book::read(&folder.join("lessons"), Author::Anybody).expect("it was checked");
    let item = book.lessons[0].items().next().expect("a question").in_lang(book.langs[0]);
    assert!(item.choices().iter().all(|own| item.is_right(own) == (own.id == "a")));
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
    let review = &built(&folder)["en/review/review.json"];
    assert!(review.contains(r#""stated_by":["concept/b"]"#), "{review}");
}

const NAMED: &str = r#"
title = "t"
description = "d"
[[quiz]]
id = "q"
names = { S = "the ledger", x = "price 9" }
[[quiz.items]]
id = "named"
timeline = "a.tl"
names.S = "the database"
stem = "What happens?"
choices = [
  { id = "a", text = "Accepted", claim = "expect A accepted" },
  { id = "b", text = "Rejected", claim = "expect A rejected" },
]
"#;

#[test]
fn a_question_has_its_own_names_and_those_of_its_quiz() {
    let folder = scratch("named");
    let first = folder.join("lessons/01-first");
    put(&first.join("en.md"), "{{quiz q}}\n");
    put(&first.join("a.tl"), "lock L\nstore S accepts token > seen\nA acquire\nA write \"x\"\n");
    for (piece, by) in [("x =", "T ="), ("names.S", "names.T")] {
        put(&first.join("lesson.toml"), NAMED.replace(piece, by));
        assert!(told(&folder).contains("`T` is not in the timeline"), "{by}");
    }
    put(&first.join("lesson.toml"), NAMED);
    let page = &built(&folder)["en/01-first/index.html"];
    assert!(page.contains("The database accepts only") && page.contains("price 9"), "{page}");
}

#[test]
fn a_page_reads_each_question_as_the_build_has_it() {
    for folder in ["lessons", "tests/stored/lessons/346db866"] {
        let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").join(folder);
        let book = Book::read(&folder, Author::of(&folder)).expect("the lessons");
        for item in book.lessons.iter().flat_map(Lesson::items_and_guesses) {
            let built = item.in_lang(Lang::En);
            let read = serde_json::from_value(serde_json::json!(built)).expect("a question");
            assert_eq!(built, read);
        }
    }
}

#[test]
fn the_courses_chinese_questions_draw_no_english_words() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../lessons");
    let book = Book::read(&folder, Author::Project).expect("the lessons");
    let mut english = Vec::new();
    for item in book.lessons.iter().flat_map(Lesson::items) {
        let names = item.in_lang(Lang::Zh).names().to_vec();
        for text in questions::timelines(item) {
            let mut cast = parse(&text).timeline.cast;
            fencelab_lesson::rename(&mut cast, &names);
            let Cast { locks, clients, stores, rows, values, .. } = cast;
            for name in [locks, clients, stores, rows, values].concat() {
                let letters = name.chars().filter(char::is_ascii_alphabetic).count();
                if letters > 1 || name == "S" {
                    english.push(format!("{}: {name}", item.id));
                }
            }
        }
    }
    assert_eq!(english, Vec::<String>::new());
}
