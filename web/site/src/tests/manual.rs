//! The manual on the site, from a small repository.

use super::{built, plan, put, scratch, starter};
use crate::{
    Author, build,
    content::{belief, files, files::Root},
};
use std::{collections::BTreeMap, fs, path::Path};

const LIST: &str = "# The manual\n\nSee [the start](start.md).\n\n## Start\n\n\
    - [First steps](start.md): not [this one](other.md)\n\n## Reference\n\n- [The package](../web/package/README.md)\n";
const TIMELINE: &str = "```timeline\nlock L\nstore S\nA acquire\nA write \"x\"\n```\n";
const PICTURE: &[u8] = include_bytes!("../../../../docs/lab.png");

fn with_manual(folder: &Path, start: &str) {
    put(&folder.join("docs/README.md"), LIST);
    put(&folder.join("docs/start.md"), format!("# Start\n\n{start}"));
    put(&folder.join("docs/lab.png"), PICTURE);
    put(&folder.join("web/package/README.md"), "# package\n\n## Calls\n\nUse `LockService`.\n");
}

/// This project's site, with one lesson and this text as the manual's first page.
fn site(name: &str, start: &str) -> Result<BTreeMap<String, String>, String> {
    let folder = scratch(name);
    let words = r#"{ zh = "甲", en = "A" }"#;
    let lesson = folder.join("lessons/01-first");
    put(&lesson.join("lesson.toml"), format!("title = {words}\ndescription = {words}\n"));
    put(&lesson.join("zh.md"), "开头。\n");
    put(&lesson.join("en.md"), "First words.\n");
    with_manual(&folder, start);

    let out = folder.join("out");
    let result = build(&folder.join("lessons"), &out, &plan(Author::Project));
    let files = result.and_then(|()| files::all(&out));
    fs::remove_dir_all(folder).expect("removed");
    let as_text = |(name, bytes)| (name, String::from_utf8(bytes).unwrap_or_default());
    Ok(files?.into_iter().map(as_text).collect())
}

/// The example of the page "In your own page".
fn quiz() -> String {
    let page = include_str!("../../../../docs/embedding.md");
    let example = page.split("````").find(|example| example.contains("~~~fencelab-quiz"));
    format!("````{}````\n", example.expect("a quiz"))
}

#[test]
fn links_lead_to_pages_and_other_files_become_text() {
    let start = "[calls](../web/package/README.md#calls) [list](README.md) [code](../src/lib.rs)\n\n\
                 <!-- private -->\n\n## The `--on` flag\n\n### The `--on` flag\n";
    let site = site("manual-links", start).expect("it builds");
    let page = &site["en/manual/start/index.html"];
    for wanted in [
        r#"<a href="../../manual/package/#calls">calls</a> <a href="../../manual/">list</a> code</p>"#,
        r#"<h2 id="the---on-flag">"#,
        r#"<h3 id="the---on-flag-1">"#,
        "<h1>First steps</h1>",
        r#"href="../../../zh/" lang="zh-CN""#,
    ] {
        assert!(page.contains(wanted), "{wanted} is not in {page}");
    }
    assert!(!page.contains("private") && !page.contains("rel=\"alternate\""), "{page}");
    assert!(site["en/manual/package/index.html"].contains("id=\"calls\""));
}

#[test]
fn examples_are_live_and_a_figure_replaces_its_picture() {
    let start = format!(
        "{TIMELINE}\n![replaced](lab.png)\n\nThen:\n\n![kept](lab.png)\n\n````markdown\n{TIMELINE}````\n\n{}",
        quiz()
    );
    let site = site("manual-examples", &start).expect("it builds");
    let page = &site["en/manual/start/index.html"];
    assert_eq!(page.matches("<fencelab-timeline lang").count(), 2, "{page}");
    assert!(page.contains("<fencelab-quiz") && page.contains("\"topics\":[]"), "{page}");
    assert!(page.contains("alt=\"kept\"") && !page.contains("replaced"), "{page}");
    assert!(site.keys().any(|name| name.starts_with("en/manual/start/pictures/")));
}

#[test]
fn a_mistake_fails_the_build_with_its_line() {
    let wrong_key = quiz().replace("finally Count = 2", "finally Count >= 1");
    let wrong_timeline = format!("````markdown\n{}````\n", TIMELINE.replace("acquire", "aquire"));
    for (start, place, words) in [
        (wrong_key.as_str(), "docs/start.md:11: ", "says no"),
        (&wrong_timeline, "docs/start.md:4: ", "Line 3"),
        ("Use <fencelab-quiz>.\n", "docs/start.md:3: ", "no HTML"),
    ] {
        let problem = site("manual-mistake", start).expect_err(start);
        assert!(problem.starts_with(place) && problem.contains(words), "{problem}");
    }
}

#[test]
fn both_languages_lead_to_it_and_no_offline_copy_has_it() {
    let site = site("manual-reach", "Words.\n").expect("it builds");
    assert!(site["zh/01-first/index.html"].contains("/en/manual/\">手册（英文）</a>"));
    assert!(site["zh/search/index.html"].contains("data-manual=\"../../en/manual/search.json\""));
    assert!(site["en/manual/search.json"].contains("../en/manual/package/#calls"));
    assert!(site["sitemap.xml"].contains("https://host/en/manual/start/"));

    assert!(!site["sitemap.xml"].contains("zh/manual"));
    assert!(!site["sw.js"].contains("manual") && !site["en/search/search.json"].contains("manual"));
}

#[test]
fn a_page_is_found_by_its_address_and_by_its_line_in_the_list() {
    let site = site("manual-search", "Words.\n").expect("it builds");
    let index = &site["en/manual/search.json"];
    assert!(index.contains(r#""also":"Fencelab start: not this one""#), "{index}");
    assert!(index.contains(r#""also":"Fencelab package""#), "{index}");
}

#[test]
fn an_authors_site_has_no_manual_and_says_where_to_find_it() {
    let folder = starter("manual-author", "en");
    with_manual(&folder.join("lessons"), "Words.\n");
    with_manual(&folder, "Words.\n");
    let site = built(&folder);
    assert!(site.keys().all(|name| !name.contains("manual")));
    assert!(!site["en/index.html"].contains("manual"));
    assert!(site["en/teach/index.html"].contains("which the command fencelab learn shows"));
}

#[test]
fn the_manual_lists_the_beliefs_that_can_be_borrowed() {
    let beliefs = belief::read(Path::new("lessons"), &Root::course()).expect("our beliefs");
    let current = beliefs.iter().filter(|belief| !belief.retired);
    let rows: Vec<_> =
        current.map(|belief| format!("| `{}` | {} |", belief.id, belief.belief.en)).collect();

    let page = include_str!("../../../../docs/claims.md");
    let (_, table) = page.split_once("| id | the reader believes |\n|---|---|\n").expect("a table");
    assert_eq!(table.lines().collect::<Vec<_>>(), rows);
}
