//! A list below a figure's directive becomes the steps of a case, and the check executes them.

use super::{assert_links_work, built, put, scratch, told};
use std::{fs, path::PathBuf};

const LATE: &str = include_str!("../../../../tests/cases/toml-lesson/en/late.tl");
const SELECT_FIRST: &str = include_str!("../../../../lessons/04-checking/select-first.sql");

const LESSON: &str = r#"
title = { zh = "T", en = "T" }
description = { zh = "D", en = "D" }
timelines.late = "late.tl"
connections.race.scripts = [{ file = "race.sql" }]
"#;

const PROSE: &str = "{{timeline late}}
1. A stops for {{length late A pause}}. {{step A pause}}
2. A [lease](../glossary/#lease) ends, and B writes `<b>`. {{step B write}}

{{sql race}}

1. A checks. {{step A check}}
2. B writes. {{step B UPDATE}}
3. A writes. {{step A UPDATE}}
";

fn lesson(name: &str, prose: &str, script: &str) -> PathBuf {
    let folder = scratch(name);
    for (file, text) in [
        ("lesson.toml", LESSON),
        ("late.tl", LATE),
        ("race.sql", script),
        ("zh.md", PROSE),
        ("en.md", prose),
    ] {
        put(&folder.join("lessons/01-first").join(file), text);
    }
    folder
}

fn problems(name: &str, prose: &str, script: &str) -> String {
    let folder = lesson(name, prose, script);
    let problems = told(&folder);
    fs::remove_dir_all(folder).expect("removed");
    problems
}

#[test]
fn a_case_is_a_list_and_a_picture_on_its_page_and_at_a_new_address() {
    let site = built(&lesson("case", PROSE, SELECT_FIRST));
    assert_links_work(&site);
    for page in ["en/01-first/index.html", "en/embed/01-first/case-late/index.html"] {
        let page = &site[page];
        assert!(page.contains("<b data-colour=\"0\">A</b> stops for 15\u{a0}s."), "{page}");
        assert!(page.contains("&lt;b&gt;") && !page.contains("{{"));
        assert_eq!(page.matches("data-lit=").count(), 2);
    }
    assert!(!site["en/embed/01-first/late/index.html"].contains("data-case"));
    assert!(site["en/search/search.json"].contains("A stops for"));

    let race = &site["en/embed/01-first/case-race/index.html"];
    assert_eq!(race.matches("data-kind=\"ran\"").count(), 6);
    assert!(race.contains("in the app: if 40 &lt; 41"));
    assert!(race.contains("\"harm\">In the end, price is 90 and fence is 41."), "{race}");
}

#[test]
fn steps_read_as_they_are_typed() {
    for (plain, typed) in [
        ("{{step A pause}}", "{{ Step  A pauses }}"),
        ("{{step A pause}}", "｛｛step　A pause｝｝"),
        ("{{step A pause}}", "\n   {{step A pause}}\n"),
        ("{{step B write}}", "{{step S accepts B}}"),
        ("B UPDATE", "B update"),
        ("1. ", "1、"),
        ("\n", "\r\n"),
    ] {
        assert_eq!(
            problems("typed-steps", &PROSE.replace(plain, typed), SELECT_FIRST),
            "",
            "{typed}"
        );
    }
}

#[test]
fn a_wrong_step_is_an_error_with_its_line() {
    for (right, wrong, expected) in [
        ("{{step B write}}", "", "en.md:3: this step names no event"),
        ("{{step B write}}", "{{step}}", "en.md:3: this step names no event"),
        (
            "{{step B write}}",
            "{{step B write}} {{step A write}}",
            "en.md:3: this step names several",
        ),
        ("step B write", "step S rejects A", "en.md:3: `S rejects A` names no event"),
        ("step B write", "step A acquire", "en.md:3: `A acquire` doesn't come after"),
        ("step B write", "step A write", "en.md:3: step 2 differs"),
        ("late}}\n1", "late}}\nThen:\n1", "en.md:3: `{{step …}}` belongs in a list"),
        ("step A UPDATE", "step A rejected", "en.md:9: `A rejected` can't happen at this point"),
        ("step B UPDATE", "step B check", "en.md:8: step 2 differs"),
    ] {
        let found = problems("wrong-steps", &PROSE.replace(right, wrong), SELECT_FIRST);
        assert!(found.contains(expected), "{wrong}: {found}");
    }
}

#[test]
fn a_script_that_cannot_be_a_true_figure_says_why() {
    for (right, wrong, expected) in [
        ("worker B:", "worker B, C, D:", "race.sql: this script is too large"),
        ("SELECT fence", "SELECT fense", "race.sql:6: "),
        ("100, 40", "100, :now", "race.sql:2: in a figure, only workers"),
        (
            ":token WHERE id = :id",
            ":token WHERE fence < :token",
            "the full check has another verdict",
        ),
    ] {
        let found = problems("wrong-scripts", PROSE, &SELECT_FIRST.replace(right, wrong));
        assert!(found.contains(expected), "{wrong}: {found}");
    }
}

#[test]
fn each_lease_can_expire_unless_no_pause_is_that_long() {
    let script =
        "CREATE TABLE lease (id int PRIMARY KEY, ends bigint); INSERT INTO lease VALUES (7, 0);
        CREATE TABLE product (id int PRIMARY KEY, price int); INSERT INTO product VALUES (7, 100);
        -- worker A: price = 90
        -- worker B: price = 95
        UPDATE lease SET ends = :now + 30 WHERE id = 7 AND ends < :now; -- takes the lock
        UPDATE product SET price = :price WHERE id = 7;
        -- result
        SELECT price FROM product;";
    let steps = ["lease expires", "A UPDATE", "lease expires", "B UPDATE 2", "A UPDATE"];
    let prose = format!(
        "{{{{sql race}}}}\n{}",
        steps.map(|step| format!("1. Then. {{{{step {step}}}}}\n")).concat()
    );
    let folder = lesson("leases", &prose, &format!("-- longest pause 10s\n{script}"));
    put(&folder.join("lessons/01-first/zh.md"), &prose);
    assert!(told(&folder).contains("en.md:4: `lease expires` can't happen"));

    put(&folder.join("lessons/01-first/race.sql"), script);
    assert_eq!(told(&folder), "");
    assert!(built(&folder)["en/01-first/index.html"].contains("But price should be 95."));
}
