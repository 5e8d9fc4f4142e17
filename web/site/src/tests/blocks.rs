//! Quizzes that stand in a lesson's prose as code blocks.

use super::{built, problems_of, put, scratch};
use crate::{Author, content::book::Book};
use fencelab::wording::Lang;
use fencelab_lesson::Words;
use serde_json::Value;
use std::{fs, path::PathBuf};

const RENEWED: &str = include_str!("../../../../tests/cases/quizzes/renewed.right.md");
const WRONG_KEY: &str = include_str!("../../../../tests/cases/quizzes/renewed.wrong.md");

/// A lesson with this prose in English and, if there's a second text, in Chinese.
fn lesson(name: &str, texts: &[&str]) -> PathBuf {
    let folder = scratch(name);
    let title = "{ zh = '第7周', en = 'Week 7: leases' }";
    put(
        &folder.join("lessons/01-first/lesson.toml"),
        format!("title = {title}\ndescription = {title}\n"),
    );
    for (file, text) in ["en.md", "zh.md"].into_iter().zip(texts) {
        put(&folder.join("lessons/01-first").join(file), text.replace("# Week 7: leases", ""));
    }
    folder
}

#[test]
fn a_block_is_a_quiz_with_its_embeds_and_its_review() {
    assert_eq!(problems_of(lesson("block-told", &[RENEWED])), "");
    let site = built(&lesson("block", &[RENEWED]));
    for page in ["01-first", "embed/01-first/01-first-q1", "embed/01-first/quiz-1"] {
        let html = &site[&format!("en/{page}/index.html")];
        let (_, form) = html.split_once("data-item=\"01-first-q1\"").expect(page);
        let (form, _) = form.split_once("</form>").expect("its end");
        assert!(form.contains("<b>Yes. </b>") && !form.contains("A pause fits"), "{form}");
    }
    assert!(
        site["en/embed/01-first/quiz-1/index.html"]
            .contains("\"../../../01-first/quiz-quiz-1.json\"")
    );
    assert!(site["en/review/review.json"].contains("01-first-q1"));

    let data: Value = serde_json::from_str(&site["en/01-first/quiz-quiz-1.json"]).expect("JSON");
    let picture = &data["quiz"]["items"][0]["kind"]["claim"]["picture"];
    assert!(picture.as_str().is_some_and(|text| text.contains("pause 15s")));
    assert!(data["beliefs"]["renew-first"].is_object());
}

#[test]
fn a_mistake_has_its_line_in_the_prose() {
    let quoted = format!("> {}", RENEWED.replace('\n', "\n> "));
    for (text, said) in [
        (WRONG_KEY, "en.md:15: the option that's marked as right says yes"),
        (&RENEWED.replace("renew-first", "mine"), "en.md:15: there is no belief `mine`"),
        (
            &RENEWED.replace("A's lock", "# Q {#Big}\nA's lock"),
            "en.md:6: `Big` becomes part of an address",
        ),
        (&RENEWED.replace("A's lock", "[A's](a.md) lock"), "en.md:6: warning: the review page"),
        (&RENEWED.replace("-quiz", "-quizz"), "en.md:5: a quiz has the language"),
        (&RENEWED.replace("-quiz", "-quiz id=a"), "en.md:5: warning: `id` is ignored"),
        (&quoted, "en.md:5: a quiz has the language"),
    ] {
        let found = problems_of(lesson("block-mistake", &[text]));
        assert!(found.contains(said), "{said}: {found}");
    }
}

#[test]
fn two_languages_share_one_question() {
    let chinese = RENEWED.replace("Yes. A has ten", "对。还有**十**").replace("price 90", "价格90");
    let site = built(&lesson("block-both", &[RENEWED, &chinese]));
    for (lang, own, other) in [("zh", "价格90", "price 90"), ("en", "price 90", "价格90")] {
        let data: Value = serde_json::from_str(&site[&format!("{lang}/01-first/quiz-quiz-1.json")])
            .expect("JSON");
        let quiz = data["quiz"].to_string();
        assert!(quiz.contains(own) && !quiz.contains(other), "{quiz}");
    }
    assert!(site["zh/01-first/index.html"].contains("<strong>十</strong>"));

    let other_key = RENEWED.replace("[x]", "[]").replace("[ ] No.", "[x] No.");
    for (chinese, place) in [(other_key.as_str(), "zh.md:6"), ("没有测验。", "en.md:5")] {
        let found = problems_of(lesson("block-differs", &[RENEWED, chinese]));
        assert!(
            found.contains(&format!("{place}: zh.md and en.md need the same quizzes")),
            "{found}"
        );
    }
}

#[test]
fn a_chinese_site_has_chinese_questions_from_blocks_and_from_toml() {
    let lessons =
        lesson("block-chinese", &["", &RENEWED.replace("A's lock", "A的锁")]).join("lessons");
    fs::remove_file(lessons.join("01-first/en.md")).expect("removed");
    let quiz = "[[quiz]]\nid = 'q'\n[[quiz.items]]\nid = 'who'\nstem = '谁？'\nchoices = []";
    put(&lessons.join("01-first/lesson.toml"), format!("title = '锁'\ndescription = '锁'\n{quiz}"));

    let book = Book::read(&lessons, Author::Anybody).expect("the lesson");
    let stems: Vec<_> = book.lessons[0].items().map(|question| &question.stem).collect();
    assert_eq!(*stems[0], Words::only(Lang::Zh, "谁？"));
    assert!(stems[1].zh.starts_with("A的锁") && stems[1].en.is_empty(), "{stems:?}");
}

#[test]
fn each_kind_of_block_is_scored_and_printed_without_its_answer() {
    let prose = [
        include_str!("../../../../tests/cases/blocks/predict.right.md"),
        include_str!("../../../../tests/cases/blocks/several.right.md"),
        include_str!("../../../../tests/cases/blocks/exercise.right.md"),
        include_str!("../../../../tests/cases/blocks/table-and-picture.right.md"),
    ]
    .join("\n")
    .replace("servers.png", "servers.svg");
    let found = problems_of(lesson("block-no-picture", &[&prose]));
    assert!(found.contains("warning") && found.contains("servers.svg"), "{found}");

    let folder = lesson("block-kinds", &[&prose, &prose]);
    put(&folder.join("lessons/01-first/servers.svg"), "<svg xmlns='http://www.w3.org/2000/svg'/>");
    let site = built(&folder);
    let html = &site["en/01-first/index.html"];
    for part in [
        "data-kind=\"predict\"",
        "type=\"checkbox\"",
        "data-kind=\"break\"",
        "role=\"columnheader\"",
        "src=\"data:image/svg+xml;base64,",
    ] {
        assert!(html.contains(part), "{part}");
    }
    for secret in ["data-unscored", "expect A", "The answer is", "pause 15s"] {
        assert!(!html.contains(secret), "{secret}");
    }
    assert!(site["zh/01-first/index.html"].contains("多选"));
    assert!(site["en/review/review.json"].contains(":\"Which source can fence?\""));
}

#[test]
fn toml_has_checkboxes_whose_marks_are_executed() {
    let with_marks = |first: &str, second: &str| {
        let folder = lesson("toml-boxes", &["{{quiz q}}"]);
        let choice = |id, claim, mark: &str| {
            format!(
                "{{ id = '{id}', text = '{id}', feedback = 'f', claim = '{claim}', refute = 'a.tl' {mark} }}"
            )
        };
        let choices = [
            choice("a", "expect A accepted", ", right = true"),
            choice("b", "expect S = \"a\"", first),
            choice("c", "expect A rejected", second),
        ];
        let quiz = format!(
            "title = 't'\ndescription = 'd'\n[[quiz]]\nid = 'q'\n[[quiz.items]]\nid = 'boxes'\nstem = 's'\n\
             explain = 'e'\ntimeline = 'a.tl'\nchoices = [{}]\n",
            choices.join(", ")
        );
        put(&folder.join("lessons/01-first/lesson.toml"), quiz);
        put(&folder.join("lessons/01-first/a.tl"), "lock L\nstore S\nA acquire\nA write \"a\"\n");
        folder
    };
    let marked = ", right = true";
    assert!(built(&with_marks(marked, ""))["en/01-first/index.html"].contains("type=\"checkbox\""));
    let found = problems_of(with_marks("", marked));
    assert_eq!(found.matches("the run doesn't agree").count(), 2, "{found}");
}

#[test]
fn a_task_in_the_prose_hides_its_solution_and_has_it_checked() {
    let task = include_str!("../../../../tests/cases/exercises/machines-task.right.md");
    let with_write_at = |time: &str| {
        let scene = task.lines().skip(3).take(3).collect::<Vec<_>>().join("\n");
        format!("{task}\n\n```timeline solution\n{scene}\n{time} \"Client 1\" write \"x\"\n```\n")
    };
    let site = built(&lesson("block-task", &[&with_write_at("11s")]));
    let html = &site["en/01-first/index.html"];
    assert!(html.contains("fl-tasks") && html.contains("Client 1 gets the lock"), "{html}");
    assert!(!html.contains("language-timeline") && !html.contains("gets Lock service"), "{html}");

    let found = problems_of(lesson("block-wrong-task", &[&with_write_at("5s")]));
    assert!(found.contains("the solution of task 1 doesn't count"), "{found}");
}
