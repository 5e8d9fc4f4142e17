//! Checks repository rules that no other tool checks.

mod imports;
mod layers;

use std::{
    fs,
    path::{Path, PathBuf},
};

const FOLDERS: [&str; 14] = [
    "src",
    "crates",
    "tests",
    "examples",
    "cli",
    "xtask",
    "docs",
    "lessons",
    "web/loader",
    "web/modules",
    "web/npm",
    "web/playground",
    "web/service-worker",
    "web/site",
];

pub fn collect(folder: &Path, files: &mut Vec<PathBuf>) {
    for entry in fs::read_dir(folder).expect("the folder is there").flatten() {
        let path = entry.path();
        if path.is_dir() {
            if path.file_name().is_none_or(|name| name != "target" && name != "node_modules") {
                collect(&path, files);
            }
        } else {
            files.push(path);
        }
    }
}

/// The files of [`FOLDERS`] and the root's pages that have one of these extensions, each with its text.
fn sources(endings: &[&str]) -> Vec<(PathBuf, String)> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let pages = ["README.md", "README.zh.md", "CHANGELOG.md", "CONTRIBUTING.md"];
    let mut files = pages.map(|name| root.join(name)).to_vec();
    for folder in FOLDERS {
        collect(&root.join(folder), &mut files);
    }
    let wanted = |path: &PathBuf| {
        path.extension().is_some_and(|ending| endings.iter().any(|it| ending == *it))
    };
    files.retain(wanted);
    assert!(!files.is_empty(), "nothing is checked");
    files
        .into_iter()
        .map(|path| (path.clone(), fs::read_to_string(&path).expect("it is text")))
        .collect()
}

#[test]
fn every_rust_file_says_what_it_is_for() {
    for (path, text) in sources(&["rs"]) {
        assert!(text.starts_with("//! "), "{} does not open with a `//!` sentence", path.display());
    }
}

#[test]
fn a_file_is_one_idea() {
    for (path, text) in sources(&["rs", "ts"]) {
        let lines = text.lines().count();
        assert!(
            lines <= 560,
            "{} has {lines} lines: the limit is 560, so split it",
            path.display()
        );
    }
}

#[test]
fn no_line_ends_in_blanks_and_no_file_without_a_line_end() {
    for (path, text) in sources(&["rs", "ts", "mjs", "md", "toml"]) {
        let bad = text.lines().position(|line| line.ends_with([' ', '\t']));
        assert_eq!(bad, None, "{}: blanks at the end of a line", path.display());
        assert!(text.ends_with('\n'), "{} does not end with a line end", path.display());
    }
}

#[test]
fn the_core_and_quizzes_have_no_clock_no_randomness_and_no_browser() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let pure = [root.join("src"), root.join("crates/lesson/src")];
    // The driver behind the feature `tokio` needs a thread, to notice a worker that blocks.
    let driver = root.join("src/test/driver.rs");
    let is_pure =
        |path: &Path| path != driver && pure.iter().any(|folder| path.starts_with(folder));
    let banned =
        ["std::time", "std::fs", "std::env", "std::thread", "wasm_bindgen", "web_sys", "println!"];
    for (path, text) in sources(&["rs"]).into_iter().filter(|(path, _)| is_pure(path)) {
        for word in banned {
            assert!(!text.contains(word), "{} uses {word}", path.display());
        }
    }
}

#[test]
fn only_the_record_spells_a_stored_key() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let floors = [root.join("crates"), root.join("web")];
    let is_exempt = |path: &Path| {
        path.starts_with(root.join("crates/lesson/src/record"))
            || path.with_extension("").iter().any(|name| name == "tests")
    };
    for (path, text) in sources(&["rs"]) {
        if floors.iter().any(|floor| path.starts_with(floor)) && !is_exempt(&path) {
            assert!(!text.contains("\"fencelab:"), "{} spells a key", path.display());
        }
    }
}

#[test]
fn the_site_generator_writes_no_html_before_it_renders() {
    let site = Path::new(env!("CARGO_MANIFEST_DIR")).join("web/site/src");
    let stages = ["problem", "content", "check"].map(|stage| site.join(stage));
    for (path, text) in sources(&["rs"]) {
        if stages.iter().any(|stage| path.with_extension("").starts_with(stage)) {
            let code = text.split("#[cfg(test)]").next().unwrap_or_default();
            assert!(!code.contains("maud"), "{} writes HTML", path.display());
        }
    }
}

#[test]
fn machines_hold_no_hash_maps() {
    let machines = Path::new(env!("CARGO_MANIFEST_DIR")).join("src/machine");
    let all: Vec<_> =
        sources(&["rs"]).into_iter().filter(|(path, _)| path.starts_with(&machines)).collect();
    assert!(all.len() > 8, "{} files: are they still found?", all.len());
    for (path, text) in all {
        let is_ordered = !text.contains("HashMap") && !text.contains("HashSet");
        assert!(is_ordered, "{}: its order would depend on chance", path.display());
    }
}

#[test]
fn components_never_write_markup_and_never_render_nothing() {
    let playground = Path::new(env!("CARGO_MANIFEST_DIR")).join("web/playground/src");
    for (path, text) in
        sources(&["rs"]).into_iter().filter(|(path, _)| path.starts_with(&playground))
    {
        for word in ["set_inner_html", "from_html_unchecked", "html! {}", "html!{}", "style="] {
            assert!(!text.contains(word), "{} uses {word}", path.display());
        }
    }
}

/// Without `translatable`, a component's text would go stale on a page that the browser translates.
#[test]
fn each_component_can_be_translated_or_says_that_it_must_not_be() {
    let playground = Path::new(env!("CARGO_MANIFEST_DIR")).join("web/playground/src");
    // `still.rs` renders files and static HTML, which never change.
    let lives = |path: &Path| path.starts_with(&playground) && !path.ends_with("still.rs");
    let mut count = 0;
    for (path, text) in sources(&["rs"]).into_iter().filter(|(path, _)| lives(path)) {
        for component in text.split("#[component]").skip(1) {
            let body = component.split("\n}\n").next().unwrap_or_default();
            let is_safe = body.contains("translatable(") || body.contains("translate=\"no\"");
            let name = body.trim_start().lines().next().unwrap_or_default();
            assert!(is_safe, "{}: `{name}` returns no `translatable(html)`", path.display());
            count += 1;
        }
    }
    assert!(count > 5, "{count} components: are they still found?");
}

#[test]
fn the_map_names_only_what_is_there() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let map = fs::read_to_string(root.join("docs/contributing/architecture.md"))
        .expect("the map is there");
    let paths =
        map.split('`').skip(1).step_by(2).filter(|it| {
            it.contains('/') && !it.contains([' ', '*', ':']) && !it.starts_with("https")
        });
    let mut count = 0;
    for path in paths {
        assert!(
            root.join(path).exists(),
            "docs/contributing/architecture.md names {path}, which is not there"
        );
        count += 1;
    }
    assert!(count > 20, "the map names {count} places: is it still read right?");
}

#[test]
fn readers_get_one_word_for_each_thing() {
    let words = [("续租", "续期"), ("续约", "续期"), ("答复", "响应"), ("工作台", "演练场")];
    for (path, text) in sources(&["rs", "ts", "md", "toml"]) {
        let has = |part: &str| path.iter().any(|it| it == part);
        // Readers may search for any word, and tests keep what earlier releases said.
        if has("tests") || has("search-words.ts") {
            continue;
        }
        let lab = has("lessons").then_some(("workbench", "lab"));
        for line in text.lines().filter(|it| !it.starts_with("search = ")) {
            for (word, ours) in words.into_iter().chain(lab) {
                assert!(!line.contains(word), "{}: say {ours}, not {word}", path.display());
            }
        }
    }
}
