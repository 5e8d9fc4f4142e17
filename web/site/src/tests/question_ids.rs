//! What the questions of a Markdown lesson are known by.

use super::{built, put, scratch, told};
use serde_json::{Value, json};
use std::{collections::BTreeMap, fs, io::Cursor};

const EN: &str =
    "# Locks\n\n~~~fencelab-quiz\nDoes A stop?\n\n- [ ] It does.\n- [x] It goes on. {#on}\n~~~\n";
const ZH: &str =
    "# 锁\n\n~~~fencelab-quiz\nA会停下吗？\n\n- [ ] 会停下。\n- [x] 接着跑。 {#on}\n~~~\n";

fn fingerprints(page: &str) -> Value {
    let (_, rest) = page.split_once("data-fingerprints=\"").expect("the page has fingerprints");
    let (escaped, _) = rest.split_once('"').expect("the attribute ends");
    serde_json::from_str(&html_escape::decode_html_entities(escaped)).expect("JSON")
}

fn ids(site: &BTreeMap<String, String>, lesson: &str) -> Vec<Value> {
    let all = fingerprints(&site[&format!("en/{lesson}/index.html")]);
    let questions = all[lesson].as_array().expect("a list");
    questions.iter().map(|question| json!([question["id"], question["name"]])).collect()
}

/// Readers have stored these checksums.
#[test]
fn each_page_that_reads_answers_has_the_same_fingerprints_in_both_languages() {
    let folder = scratch("fingerprints");
    put(&folder.join("lessons/01-first/en.md"), EN);
    put(&folder.join("lessons/01-first/zh.md"), ZH);
    let site = super::built_bytes(&folder);

    let expected = json!({ "01-first": [{
        "id": "01-first-q1",
        "words": ["1aa2a7", "2dc6d0"],
        "options": [
            { "id": "a", "words": ["44a3ed", "075183"] },
            { "id": "on", "name": "on", "position": "b", "words": ["9bff72", "5b4072"] },
        ],
    }] });
    let sorted = |page: &str| {
        let mut found = fingerprints(page);
        let options = found["01-first"][0]["options"].as_array_mut().expect("a list");
        options.sort_by_key(|option| option["id"].to_string());
        found
    };
    for lang in ["zh", "en"] {
        for page in
            ["", "01-first/", "review/", "embed/01-first/01-first-q1/", "embed/01-first/quiz-1/"]
        {
            let html = String::from_utf8_lossy(&site[&format!("{lang}/{page}index.html")]);
            assert_eq!(sorted(&html), expected, "{lang}/{page}");
        }
        let package = Cursor::new(&site[&format!("{lang}/scorm/01-first.zip")]);
        let mut package = zip::ZipArchive::new(package).expect("a zip");
        let page = std::io::read_to_string(package.by_name("index.html").expect("a page"));
        assert_eq!(sorted(&page.expect("text")), expected);
    }
}

#[test]
fn a_copy_of_the_first_lesson_has_questions_of_its_own_at_the_same_addresses() {
    let folder = scratch("copied-template");
    fs::remove_dir(folder.join("lessons/01-first")).expect("removed");
    for lesson in ["01-first", "02-second"] {
        put(
            &folder.join("lessons").join(lesson).join("en.md"),
            include_str!("../../template/en.md"),
        );
    }
    assert_eq!(told(&folder), "");

    let site = built(&folder);
    assert_eq!(ids(&site, "01-first"), [json!(["predict", "predict"]), json!(["break", "break"])]);
    assert_eq!(
        ids(&site, "02-second"),
        [json!(["02-second-predict", "predict"]), json!(["02-second-break", "break"])]
    );
    // The first lesson's page moves the cards that the second one may have had under its ids.
    assert!(fingerprints(&site["en/01-first/index.html"])["02-second"].is_array());
    assert!(fingerprints(&site["en/02-second/index.html"])["01-first"].is_null());
    assert!(site["en/embed/02-second/break/index.html"].contains("data-item=\"02-second-break\""));
    assert!(site["en/teach/index.html"].contains("02-second/break"));
}
