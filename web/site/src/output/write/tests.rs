//! Tests of the written pages of small sites.

use super::*;
use crate::{Author, Bundle, Place};
use std::{collections::BTreeMap, path::PathBuf};

fn scratch(name: &str) -> PathBuf {
    let folder = std::env::temp_dir().join(format!("fencelab-site-{}-{name}", std::process::id()));
    std::fs::create_dir_all(&folder).expect("a temporary folder");
    folder
}

/// A page of a small site.
fn built(name: &str, prose: &str) -> Result<String, Problem> {
    let all = built_at("/", name, prose)?;
    Ok(all.get("en/01-a/index.html").cloned().unwrap_or_default())
}

/// All text files of a small site at this base.
fn built_at(base: &str, name: &str, prose: &str) -> Result<BTreeMap<String, String>, Problem> {
    let folder = scratch(name);
    let lesson = |id: &str, prose: &str| {
        let words = "{ zh = \"<b>&\", en = \"<b>&\" }";
        let toml = format!(
            "id = \"{id}\"\ntitle = {words}\ndescription = {words}\n\
             [timelines]\nevil = \"evil.tl\"\n"
        );
        put(&folder.join(format!("lessons/{id}/lesson.toml")), &toml).expect("written");
        put(&folder.join(format!("lessons/{id}/zh.md")), prose).expect("written");
        put(&folder.join(format!("lessons/{id}/en.md")), prose).expect("written");
        let evil = "lock L\nstore S accepts any\nA write \"</script><img src=x>\"\n";
        put(&folder.join(format!("lessons/{id}/evil.tl")), evil).expect("written");
    };
    lesson("00-front", "x\n\n{{lessons}}\n");
    lesson("01-a", prose);
    let list = br#"{ "script": "assets/m.js", "style": "assets/s.css" }"#;
    let files = BTreeMap::from([("assets.json".to_owned(), list.as_slice().into())]);
    let plan = Plan {
        bundle: Bundle::new(files).expect("it is complete"),
        place: Place::parse(base).expect("it is a good address"),
        source: Some("https://host/source".to_owned()),
        author: Author::Project,
        live: false,
    };
    let out = folder.join("out");
    let result = build(&folder.join("lessons"), &out, &plan);
    let mut all = BTreeMap::new();
    collect(&out, "", &mut all);
    std::fs::remove_dir_all(&folder).expect("removed");
    result.map(|()| all)
}

fn collect(folder: &Path, name: &str, all: &mut BTreeMap<String, String>) {
    for entry in std::fs::read_dir(folder).into_iter().flatten().flatten() {
        let name = format!("{name}{}", entry.file_name().to_string_lossy());
        match std::fs::read_to_string(entry.path()) {
            Ok(text) => drop(all.insert(name, text)),
            Err(_) => collect(&entry.path(), &format!("{name}/"), all),
        }
    }
}

#[test]
fn with_a_whole_address_pages_say_where_they_are() {
    let all = built_at("https://host/a/", "whole", "a\n").expect("it is a good lesson");
    let page = &all["en/01-a/index.html"];
    for said in [
        "rel=\"canonical\" href=\"https://host/a/en/01-a/\"",
        "property=\"og:url\" content=\"https://host/a/en/01-a/\"",
        "property=\"og:image\" content=\"https://host/a/card.png\"",
        "hreflang=\"zh-CN\" href=\"https://host/a/zh/01-a/\"",
        "hreflang=\"en\" href=\"https://host/a/en/01-a/\"",
        // Assets are found relative to the page, so that a copy of the site works.
        "src=\"../../assets/m.js\"",
    ] {
        assert!(page.contains(said), "{said} in {page}");
    }
    let is_page = |name: &str| name.strip_suffix("index.html").map(str::to_owned);
    let pages: Vec<String> = all.keys().filter_map(|name| is_page(name)).collect();
    assert!(pages.len() > 8);
    for path in pages {
        let said = all["sitemap.xml"].contains(&format!("<loc>https://host/a/{path}</loc>"));
        let is_found = path != "offline/" && !path.contains("/embed/");
        assert_eq!(said, is_found, "{path}");
    }
    assert!(all["404.html"].contains("href=\"/a/en/\"") && !all["404.html"].contains("canonical"));
}

#[test]
fn without_a_host_nothing_claims_to_know_it() {
    let all = built_at("/a/", "folder", "a\n").expect("it is a good lesson");
    assert!(!all.contains_key("sitemap.xml") && !all.contains_key("robots.txt"));
    let page = &all["en/01-a/index.html"];
    assert!(!page.contains("canonical") && !page.contains("og:image"));
    assert!(page.contains("hreflang=\"zh-CN\" href=\"../../zh/01-a/\""));
    assert!(all["404.html"].contains("href=\"/a/en/\""));
}

#[test]
fn hostile_text_stays_text() {
    let page = built("hostile", "a\n\n{{timeline evil}}\n").expect("it is a good lesson");
    assert!(!page.contains("<img"), "neither in the picture nor in the data");
    assert!(!page.contains("<b>&"), "not in the title either");
    assert_eq!(page.matches("</script>").count(), 2, "the bundle's, and the data's");
    assert!(!page.contains(" style=") && !page.contains(" onclick"), "the policy forbids them");
}

#[test]
fn pictures_are_whole_for_a_parser() {
    let page = built("picture", "a\n\n{{timeline evil}}\n").expect("it is a good lesson");
    let pictures: Vec<&str> = page
        .split("<svg")
        .skip(1)
        .map(|rest| rest.split("</svg>").next().unwrap_or_default())
        .collect();
    assert!(!pictures.is_empty() && pictures.iter().any(|it| it.contains("fl-request")));
    // An HTML element inside a drawing would end it.
    let foreign = ["<span", "<div", "<p>", "<p "];
    assert!(!pictures.iter().any(|it| foreign.iter().any(|tag| it.contains(tag))));
}

#[test]
fn what_does_not_exist_is_reported_with_its_line() {
    let error =
        built("missing", "a\n\n{{timeline nope}}\n").expect_err("no such timeline").to_string();
    assert!(error.contains("zh.md:3:") && error.contains("nope"), "{error}");
    let error = built("unknown", "{{frobnicate}}\n").expect_err("no such directive").to_string();
    assert!(error.contains("zh.md:1:") && error.contains("frobnicate"), "{error}");
}
