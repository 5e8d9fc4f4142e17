//! Checks the manual as its reader meets it: links lead somewhere, and the map is complete.

use std::{
    collections::BTreeSet,
    fs,
    path::{Path, PathBuf},
};

fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
}

fn pages() -> Vec<PathBuf> {
    let files = fs::read_dir(root().join("docs")).expect("the manual is there").flatten();
    let mut pages: Vec<_> = files.map(|file| file.path()).collect();
    pages.retain(|page| page.extension().is_some_and(|ending| ending == "md"));
    let at_root = ["README.md", "README.zh.md", "CONTRIBUTING.md", "CHANGELOG.md"];
    pages.extend(at_root.map(|name| root().join(name)));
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
    let prose = prose(page);
    let headings = prose.lines().filter(|line| line.starts_with('#')).map(anchor);
    let named = prose.split("<a id=\"").skip(1).filter_map(|rest| rest.split('"').next());
    headings.chain(named.map(str::to_owned)).collect()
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

#[test]
fn links_to_the_released_manual_still_work() {
    let released = concat!(
        include_str!("../compat/64b823dc/manual-anchors.txt"),
        include_str!("../compat/334499e7/manual-anchors.txt"),
        include_str!("../compat/6db2e749/manual-anchors.txt")
    );
    assert!(released.lines().count() > 100);
    for link in released.lines() {
        assert_leads_somewhere(&root().join("README.md"), link);
    }
}

#[test]
fn the_map_has_every_folder() {
    let map = include_str!("../../docs/ARCHITECTURE.md");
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
