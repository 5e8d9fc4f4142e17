//! Checks the manual as its reader meets it: links lead somewhere, and the map is complete.

use crate::tidy::collect;
use fencelab::verdict::Property;
use std::{
    collections::BTreeSet,
    fs,
    path::{Path, PathBuf},
};

fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
}

fn pages() -> Vec<PathBuf> {
    let mut pages = Vec::new();
    collect(&root().join("docs"), &mut pages);
    pages.retain(|page| page.extension().is_some_and(|ending| ending == "md"));
    let elsewhere = [
        "README.md",
        "README.zh.md",
        "CONTRIBUTING.md",
        "CHANGELOG.md",
        "recipes/README.md",
        "web/npm/package/README.md",
    ];
    pages.extend(elsewhere.map(|name| root().join(name)));
    pages
}

/// A page's text, without its blocks of code.
fn prose(page: &Path) -> String {
    let mut is_code = false;
    let mut prose = String::new();
    for line in fs::read_to_string(page).expect("it's a text").lines() {
        if line.trim_start().starts_with("```") {
            is_code = !is_code;
        } else if !is_code {
            prose.extend([line, "\n"]);
        }
    }
    prose
}

/// The anchor that GitHub gives a heading.
fn anchor(heading: &str) -> String {
    let lower = heading.trim_start_matches('#').trim().to_lowercase();
    lower
        .replace(|sign: char| !sign.is_alphanumeric() && !" -_".contains(sign), "")
        .replace(' ', "-")
}

fn anchors(page: &Path) -> BTreeSet<String> {
    prose(page).lines().filter(|line| line.starts_with('#')).map(anchor).collect()
}

/// The targets of a page's links. Links between backticks are only examples.
fn links(page: &Path) -> Vec<String> {
    let prose = prose(page).replace("```", "");
    let texts = prose.split("\n\n").flat_map(|paragraph| paragraph.split('`').step_by(2));
    let targets = texts.flat_map(|text| text.split("](").skip(1));
    targets.filter_map(|rest| rest.split(')').next()).map(str::to_owned).collect()
}

fn assert_leads_somewhere(from: &Path, link: &str) {
    let (file, section) = link.split_once('#').unwrap_or((link, ""));
    let target = if file.is_empty() { from.to_owned() } else { from.with_file_name(file) };
    let is_there = target.exists() && (section.is_empty() || anchors(&target).contains(section));
    assert!(is_there, "{}: {link} leads nowhere", from.display());
}

#[test]
fn every_link_leads_to_a_file_and_a_section() {
    let mut count = 0;
    for page in pages() {
        for link in links(&page).iter().filter(|link| !link.contains("://")) {
            assert_leads_somewhere(&page, link);
            count += 1;
        }
    }
    assert!(count > 300, "{count} links: are they still found?");
}

/// The tests run the statements of `docs/sql.md` on real servers.
#[test]
fn the_readmes_show_a_statement_that_is_run() {
    for readme in [include_str!("../../README.md"), include_str!("../../README.zh.md")] {
        let (_, block) = readme.split_once("```sql\n").expect("it shows the fix");
        let (statement, _) = block.split_once(';').expect("the statement ends");
        assert!(include_str!("../../docs/sql.md").contains(&format!("```sql\n{statement};\n```")));
    }
}

/// Users know their version, and not our commits.
#[test]
fn users_pages_name_no_commit() {
    let is_for_users = |page: &PathBuf| !page.starts_with(root().join("docs/contributing"));
    for page in pages().into_iter().filter(is_for_users) {
        for word in prose(&page).split([' ', '\n', '`', ',', '.', '(', ')']) {
            let is_hash = word.len() >= 7 && word.chars().all(|sign| sign.is_ascii_hexdigit());
            let is_number = word.chars().all(|sign| sign.is_ascii_digit());
            assert!(!is_hash || is_number, "{} names the commit {word}", page.display());
        }
    }
}

/// The site shows only the pages in the list.
#[test]
fn the_list_has_every_page() {
    let docs = root().join("docs");
    let list = docs.join("README.md");
    let listed: Vec<_> = links(&list).iter().map(|link| docs.join(link)).collect();
    for page in pages().iter().filter(|page| page.starts_with(&docs) && **page != list) {
        assert!(listed.contains(page), "docs/README.md lacks {}", page.display());
    }
}

#[test]
fn every_property_is_listed() {
    let page = include_str!("../../docs/verdicts.md");
    for name in Property::ALL.map(Property::as_text) {
        assert!(page.contains(&format!("\n| `{name}` | ")), "{name}");
    }
}

#[test]
fn the_map_has_every_folder() {
    let map = include_str!("../../docs/contributing/architecture.md");
    for parent in ["", "web/", "tests/"] {
        let entries = fs::read_dir(root().join(parent)).expect("the folder is there").flatten();
        for folder in entries.filter(|entry| entry.path().is_dir()) {
            let name = folder.file_name().to_string_lossy().into_owned();
            let is_generated = ["target", "node_modules", "dist"].contains(&&*name);
            if !is_generated && !name.starts_with('.') {
                assert!(map.contains(&format!("`{parent}{name}/`")), "it lacks {parent}{name}/");
            }
        }
    }
}
