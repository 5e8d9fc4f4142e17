//! `check` prints every mistake, as text and as JSON.

use crate::support::{fencelab, fencelab_in, folder_with};
use serde_json::{Value, json};

const TYPOS: &str = "lock L\nA pasue 30s\nA pause 30\n";
const UNMET: &str = "store S = 0\nA write \"1\" -> rejected\nexpect tokens-regressed violated\nfinally S = 3\nalways S < 1\n";
const LOST: &str = "lock L\nstore S\n0s A acquire\n1s A pause 30s\n11s B acquire\n12s B write \"b\"\n32s A write \"a\"\n";
const SCRIPT: &str = "CREATE TABLE t (id int, n int);\n-- worker A, B: id = 7\nUPDATE t SET n = ?;\nSELECT di FROM t;\n";

fn figure(text: &str) -> String {
    format!("```timeline\n{text}```\n\n")
}

/// Asserts that the text and the JSON have a mistake in each of these places, and in no other.
fn assert_mistakes(name: &str, files: &[(&str, &str)], status: i32, places: &[&str]) {
    let folder = folder_with(name, files);
    let (code, out, _) = fencelab_in(&folder, "check . --json");
    let json: Value = serde_json::from_str(&out).expect("it's JSON");
    let messages = json["messages"].as_array().expect("a list");
    let errors = messages.iter().filter(|message| message["severity"] == "error");
    let found: Vec<_> = errors
        .map(|error| {
            let file = error["file"].as_str().unwrap_or_default().replace('\\', "/");
            format!("{}:{}", file.trim_start_matches("./"), error["line"])
        })
        .collect();
    assert_eq!(found, places, "{out}");
    assert_eq!((code, &json["status"]), (Some(status), &json!(status)), "{out}");

    for lang in ["zh", "en"] {
        let (code, out, _) = fencelab_in(&folder, &format!("check . --lang {lang}"));
        assert_eq!(code, Some(status));
        for place in places {
            let word = if lang == "zh" { "错误" } else { "error" };
            assert!(out.contains(&format!("{place}: {word}")), "{place} is missing: {out}");
        }
    }
}

#[test]
fn every_error_of_a_file_has_its_line() {
    let files = [("a.tl", TYPOS), ("b.sql", SCRIPT)];
    assert_mistakes("every-error", &files, 2, &["a.tl:2", "a.tl:3", "b.sql:3", "b.sql:4"]);
}

#[test]
fn every_missed_expectation_and_goal_has_its_line() {
    assert_mistakes("every-miss", &[("a.tl", UNMET)], 1, &["a.tl:2", "a.tl:3", "a.tl:4", "a.tl:5"]);
}

#[test]
fn every_mistake_of_a_page_has_the_line_of_the_page() {
    let page = figure(TYPOS) + &figure("store S = 0\nA write \"1\"\nfinally S = 3\nalways S < 1\n");
    let places = ["a.md:3", "a.md:4", "a.md:10", "a.md:11"];
    assert_mistakes("every-block", &[("a.md", &page)], 2, &places);
}

#[test]
fn json_has_the_advice_for_a_typo_in_a_page_apart() {
    let folder = folder_with("advice", &[("a.md", &figure("lock L\nA pause 18\n"))]);
    let (_, out, _) = fencelab_in(&folder, "check a.md --json");
    let json: Value = serde_json::from_str(&out).expect("it's JSON");
    assert_eq!(json["messages"][0]["says"], "`18` has no unit");
    assert!(json["messages"][0]["help"].as_str().is_some_and(|help| help.contains("18s")), "{out}");
}

#[test]
fn every_error_in_a_proof_has_its_line() {
    let claim = include_str!("../../../tests/documented/markdown/counter.md");
    let (above, proof) = claim.rsplit_once("worker A, B:\n").expect("its proof is a program");
    let page = format!("{above}worker A, B:\n  aquire\n  work 5\n{proof}");
    let places = [2, 3].map(|below| format!("a.md:{}", above.lines().count() + below));
    assert_mistakes("every-proof", &[("a.md", &page)], 2, &[&places[0], &places[1]]);
}

#[test]
fn a_mistake_in_a_lesson_hides_none_in_its_other_blocks_or_in_other_lessons() {
    let quiz = "```fencelab-quiz\nNo options?\n```\n\n";
    let prose = format!("# One\n\n{quiz}{quiz}{}{}", figure(TYPOS), figure(TYPOS));
    let files = [
        ("01-a/en.md", prose.as_str()),
        ("02-b/en.md", "# Two\n"),
        ("02-b/lesson.toml", "timelines.a = \"a.tl\"\ntimelines.b = \"b.tl\"\n"),
        ("02-b/a.tl", TYPOS),
        ("02-b/b.tl", "lock L\nA pasue 1s\n"),
        ("levels/01-x.toml", "\ntitle = [\n"),
        ("levels/02-y.toml", "\ntitle = [\n"),
    ];
    let in_prose = [4, 8, 13, 14, 19, 20].map(|line| format!("01-a/en.md:{line}"));
    let mut places: Vec<_> = in_prose.iter().map(String::as_str).collect();
    places.extend(["02-b/a.tl:2", "02-b/a.tl:3", "02-b/b.tl:2"]);
    places.extend(["levels/01-x.toml:2", "levels/02-y.toml:2"]);
    assert_mistakes("every-lesson", &files, 1, &places);
}

#[test]
fn json_has_the_line_and_the_key_of_a_mistake_in_toml() {
    let files = [
        ("mine (1)/01-a/en.md", "# One\n"),
        ("mine (1)/01-a/lesson.toml", "minutes = 1\nid = \"other\"\n"),
    ];
    let (_, out, _) = fencelab_in(&folder_with("json-toml", &files), "check . --json");
    let json: Value = serde_json::from_str(&out).expect("it's JSON");
    let message = &json["messages"][0];
    assert!(message["file"].as_str().is_some_and(|file| file.ends_with("lesson.toml")), "{out}");
    assert_eq!((&message["line"], &message["item"]), (&json!(2), &json!("id")), "{out}");
}

#[test]
fn json_has_one_shape_whatever_goes_wrong() {
    let folder = folder_with("json-shape", &[("a.tl", LOST), ("b.tl", TYPOS), ("c/d.md", "Hi.\n")]);
    for (arguments, status) in [
        ("a.tl", 0),
        ("b.tl", 2),
        (".", 2),
        ("c", 2),
        ("c/d.md", 2),
        ("missing.tl", 2),
        ("a.tl --faults 1", 2),
        ("a.tl --on nowhere", 2),
    ] {
        let (code, out, err) = fencelab_in(&folder, &format!("check {arguments} --json"));
        assert_eq!((code, err.as_str()), (Some(status), ""), "{arguments}");
        let json: Value = serde_json::from_str(&out).expect(arguments);
        let mut fields: Vec<_> = json.as_object().expect("an object").keys().collect();
        fields.sort();
        assert_eq!(
            fields,
            ["checked", "left_out", "messages", "passed", "skipped", "status", "version"]
        );
        assert_eq!(json["passed"], status == 0);
        assert_eq!(out.contains("\"severity\": \"error\""), status != 0, "{out}");
    }

    let (_, out, _) = fencelab_in(&folder, "check b.tl --json");
    let json: Value = serde_json::from_str(&out).expect("it's JSON");
    assert_eq!(json["checked"], json!([{ "path": "b.tl", "kind": "timeline", "status": 2 }]));
    assert_eq!(json["messages"][1]["code"], "no-unit");
}

#[test]
fn a_timeline_that_expects_nothing_gets_its_outcome() {
    for (lang, outcome) in [("en", "A overwrote B's acknowledged write"), ("zh", "覆盖")] {
        let (code, out, _) = fencelab(&["check", "-", "--lang", lang], LOST);
        assert_eq!(code, Some(0));
        assert!(out.contains(outcome) && out.contains("fencelab explore"), "{out}");
    }
}

#[test]
fn a_line_without_an_effect_fails_a_figure_only_if_that_claims_something() {
    let idle = LOST.replace("A pause", "C pause").replace("32s", "2s");
    let claimed = format!("{idle}expect acknowledged-write-lost holds\n");
    let files = [("a.tl", &*idle), ("bare.md", &figure(&idle)), ("claimed.md", &figure(&claimed))];
    let folder = folder_with("no-effect", &files);
    for (file, status) in [("a.tl", 4), ("bare.md", 0), ("claimed.md", 4)] {
        let (code, out, errors) = fencelab_in(&folder, &format!("check {file} --lang en"));
        assert_eq!(code, Some(status), "{file}");
        assert!((out + &errors).contains("C never sends a request"), "{file}");
    }
}
