//! An author's self-test, starting from the manual's example.

use super::{built, put, scratch, starter, told};
use serde_json::{Value, json};
use std::{fs, path::Path};

const PROSE: &str = "One question.\n\n{{quiz claims}}\n";

fn manual() -> &'static str {
    let block =
        include_str!("../../../../docs/self-tests.md").split("```").nth(1).expect("an example");
    block.trim_start_matches("toml")
}

fn add(folder: &Path, name: &str, data: &str, prose: &str) {
    put(&folder.join(format!("lessons/{name}/lesson.toml")), data);
    put(&folder.join(format!("lessons/{name}/en.md")), prose);
}

fn second_form() -> String {
    format!("follows = 'self-test'\n{}", manual().replace("after-expiry", "once-more"))
}

#[test]
fn a_self_test_alone_makes_a_site_with_a_key_a_package_and_a_review() {
    let folder = scratch("only-test");
    add(&folder, "self-test", manual(), PROSE);
    assert_eq!(told(&folder), "");

    let site = built(&folder);
    let (questions, key) = site["en/self-test/index.html"].split_once("answer-key").expect("a key");
    assert!(
        questions.contains("What happens to the job?") && !questions.contains("only deletes a key")
    );
    let is_key_first = questions.find("It runs on.") < questions.find("s stopped.");
    let [right, wrong] = if is_key_first { ['A', 'B'] } else { ['B', 'A'] };
    assert!(key.contains(&format!("<b>{right}. </b>Expiry only deletes")), "{key}");
    assert!(key.contains(&format!("{wrong}. “Only the lock")), "{key}");

    assert!(site["en/index.html"].contains("Quiz: Do you trust your lock?"));
    assert!(site["en/teach/index.html"].contains("scorm/self-test.zip"));
    assert!(site.contains_key("en/scorm/self-test.zip"));
    assert!(site["en/review/review.json"].contains("What happens to the job?"));
}

#[test]
fn the_last_lesson_leads_to_the_second_form_and_neither_form_is_a_lesson() {
    let folder = starter("two-forms", "en");
    add(&folder, "self-test", manual(), PROSE);
    add(&folder, "self-test-2", &second_form(), PROSE);
    assert_eq!(told(&folder), "");

    let site = built(&folder);
    assert!(site["en/01-first/index.html"].contains("href=\"../self-test-2/\""));
    assert_eq!(site["en/index.html"].matches("data-lesson=").count(), 1);
}

#[test]
fn a_mistake_in_a_self_test_is_named() {
    for (name, piece, by, error) in [
        ("review", "", "", "has to begin with `self-test` or a number"),
        ("questions/01-why", "", "", "a folder of its own"),
        ("self-test-2", "feedback = \"end\"", "", "needs `feedback = \"end\"`"),
        ("02-next", "feedback = \"end\"", "", "only a self-test follows another"),
        ("self-test-2", "\"end\"", "'later'", "later"),
        ("self-test-2", "'self-test'", "'first'", "no other self-test `first`"),
        ("self-test-2", "{{quiz claims}}", "", "exactly one `{{quiz NAME}}`"),
        ("self-test-2", "\"expiry\"", "'uuid'", "can't say whether it has gone"),
    ] {
        let folder = scratch("test-mistake");
        add(&folder, "self-test", manual(), PROSE);
        add(&folder, name, &second_form().replace(piece, by), &PROSE.replace(piece, by));
        let found = told(&folder);
        fs::remove_dir_all(folder).expect("removed");
        assert!(found.contains(error), "{error}: {found}");
    }
}

#[test]
fn a_replaced_question_stays_for_earlier_attempts() {
    let (_, question) = manual().split_once("id = \"claims\"").expect("a quiz");
    let former =
        question.replace("id = \"after-expiry\"", "id = 'old'\nreplaced_by = 'after-expiry'");
    let data = format!("{}\n[[quiz]]\nid = 'former'{former}", manual());
    let folder = scratch("replaced");
    add(&folder, "self-test", &data.replace("'after-expiry'", "'other'"), PROSE);
    assert!(told(&folder).contains("(old/replaced_by): `replaced_by` has to be the id"));

    add(&folder, "self-test", &data, PROSE);
    assert_eq!(told(&folder), "");
    let site = built(&folder);
    let quiz: Value = serde_json::from_str(&site["en/self-test/quiz-claims.json"]).expect("JSON");
    assert_eq!(quiz["selfTest"]["form"]["current"], json!(["after-expiry"]));
    assert_eq!(quiz["selfTest"]["form"]["original"], json!(["old"]));
    assert_eq!(quiz["unasked"][0]["id"], "old");
    assert!(!site["en/self-test/index.html"].contains("data-item=\"old\""));
}
