//! Checks repository rules that no other tool checks.

use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
    path::{Path, PathBuf},
};

const FOLDERS: [&str; 16] = [
    "src",
    "tests",
    "examples",
    "cli",
    "real",
    "xtask",
    "docs",
    "lessons",
    "web/bindings",
    "web/lesson",
    "web/picture",
    "web/playground",
    "web/server",
    "web/site",
    "web/loader",
    "web/worker",
];

fn collect(folder: &Path, files: &mut Vec<PathBuf>) {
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

/// Every hand-written file with one of these extensions, and its text.
fn sources(endings: &[&str]) -> Vec<(PathBuf, String)> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let mut files = vec![root.join("README.md"), root.join("CHANGELOG.md")];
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
        assert!(lines <= 560, "{} has {lines} lines: cut it by ideas", path.display());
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
    let pure = [root.join("src"), root.join("web/lesson/src")];
    let is_pure = |path: &Path| pure.iter().any(|folder| path.starts_with(folder));
    let banned =
        ["std::time", "std::fs", "std::env", "std::thread", "wasm_bindgen", "web_sys", "println!"];
    for (path, text) in sources(&["rs"]).into_iter().filter(|(path, _)| is_pure(path)) {
        for word in banned {
            assert!(!text.contains(word), "{} uses {word}", path.display());
        }
    }
}

/// The modules of the core, from bottom to top. Each may use only those before it.
const LAYERS: [&str; 9] =
    ["machine", "timeline", "sim", "verdict", "run", "program", "edit", "explore", "wording"];

#[test]
fn dependencies_point_down() {
    let core = Path::new(env!("CARGO_MANIFEST_DIR")).join("src");
    let mut count = 0;
    for (path, text) in sources(&["rs"]) {
        let Some(layer) = path.strip_prefix(&core).ok().and_then(|path| path.iter().next()) else {
            continue;
        };
        let name = layer.to_string_lossy();
        let Some(own) = LAYERS.iter().position(|it| *it == name.trim_end_matches(".rs")) else {
            continue;
        };
        // Tests may use every module.
        let code = text.split("#[cfg(test)]").next().unwrap_or_default();
        let imports = code.split("use crate::").skip(1).filter_map(|it| it.split(';').next());
        for used in imports.flat_map(|it| it.split(|c: char| !c.is_alphanumeric() && c != '_')) {
            let above = LAYERS[own + 1..].contains(&used);
            assert!(
                !above,
                "{} uses {used}, which comes after it in docs/ARCHITECTURE.md",
                path.display()
            );
            count += 1;
        }
    }
    assert!(count > 500, "{count} imports: are they still found?");
}

/// The stages of the site generator, and what they all share. Each may use only those before it.
const STAGES: [&str; 5] = ["problem", "content", "check", "render", "output"];

/// Every path that starts at `crate::` in some code, with groups such as `a::{b, c}` expanded.
fn crate_paths(code: &str) -> Vec<Vec<&str>> {
    let mut paths = Vec::new();
    for rest in code.split("crate::").skip(1) {
        let (mut path, mut groups) = (Vec::new(), Vec::new());
        for piece in rest.split_inclusive(|it: char| !it.is_alphanumeric() && it != '_') {
            let name = piece.trim_end_matches(|it: char| !it.is_alphanumeric() && it != '_');
            path.extend(Some(name).filter(|it| !it.is_empty()));
            paths.push(path.clone());
            match piece.chars().last() {
                Some(':' | ' ' | '\n') => {}
                Some('{') => groups.push(path.len()),
                Some(',') if !groups.is_empty() => path.truncate(groups[groups.len() - 1]),
                Some('}') if !groups.is_empty() => drop(groups.pop()),
                _ => break,
            }
        }
    }
    paths
}

#[test]
fn the_site_generator_flows_one_way() {
    let site = Path::new(env!("CARGO_MANIFEST_DIR")).join("web/site/src");
    let stage = |module: &str| STAGES.iter().position(|it| module.split('/').next() == Some(it));
    let mut uses = BTreeMap::new();
    for (path, text) in sources(&["rs"]) {
        let Ok(file) = path.strip_prefix(&site) else { continue };
        let module = file.with_extension("").to_string_lossy().replace('\\', "/");
        if ["lib", "main"].contains(&&*module) || module.split('/').any(|it| it == "tests") {
            continue;
        }
        assert!(stage(&module).is_some(), "{module} belongs to no stage");
        let code = text.split("#[cfg(test)]").next().unwrap_or_default();
        let mut used: BTreeSet<_> = crate_paths(code).iter().map(|it| it.join("/")).collect();
        for other in &used {
            assert!(stage(other) <= stage(&module), "{module} uses {other}, a later stage");
        }
        assert!(stage(&module) > stage("check") || !code.contains("maud"), "{module} writes HTML");
        used.retain(|it| it.contains('/') && site.join(it).with_extension("rs").is_file());
        uses.insert(module, used);
    }
    assert!(uses.values().flatten().count() > 100, "are imports still found?");
    // Without a cycle, some file always imports none of those that are left.
    while let Some(leaf) = uses.keys().find(|it| uses[*it].iter().all(|it| !uses.contains_key(it)))
    {
        uses.remove(&leaf.clone());
    }
    assert!(uses.is_empty(), "some of these import each other: {:?}", uses.keys());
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

/// Static diagrams, quizzes and `fencelab draw` work without an editor.
#[test]
fn the_diagram_knows_no_editor() {
    let playground = Path::new(env!("CARGO_MANIFEST_DIR")).join("web/playground/src");
    let below = ["draw/diagram", "draw/picture"].map(|folder| playground.join(folder));
    let is_below = |path: &Path| below.iter().any(|folder| path.starts_with(folder));
    let all: Vec<_> = sources(&["rs"]).into_iter().filter(|(path, _)| is_below(path)).collect();
    assert!(all.len() > 10, "{} files: are they still found?", all.len());
    for (path, text) in all {
        assert!(!text.contains("model::"), "{} needs the editor's state", path.display());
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
    let map = fs::read_to_string(root.join("docs/ARCHITECTURE.md")).expect("the map is there");
    let paths =
        map.split('`').skip(1).step_by(2).filter(|it| {
            it.contains('/') && !it.contains([' ', '*', ':']) && !it.starts_with("https")
        });
    let mut count = 0;
    for path in paths {
        assert!(root.join(path).exists(), "docs/ARCHITECTURE.md names {path}, which is not there");
        count += 1;
    }
    assert!(count > 20, "the map names {count} places: is it still read right?");
}

/// npm resolves a tag such as `latest` again on each machine; once it has moved, `npm ci` fails.
#[test]
fn no_npm_package_floats() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    for folder in ["web", "web/e2e", "web/bench"] {
        let read = |name: &str| -> serde_json::Value {
            let text = fs::read_to_string(root.join(folder).join(name)).expect("it is there");
            serde_json::from_str(&text).expect("it is JSON")
        };
        let (package, lock) = (read("package.json"), read("package-lock.json"));
        assert_eq!(floating(&package, &lock), Vec::<String>::new(), "{folder}/package.json");
    }
}

/// Dependencies on a tag that no exact override covers.
fn floating(package: &serde_json::Value, lock: &serde_json::Value) -> Vec<String> {
    let is_exact = |version: &str| version.starts_with(|c: char| c.is_ascii_digit());
    let mut found = Vec::new();
    for (path, installed) in lock["packages"].as_object().expect("a lock file lists packages") {
        for kind in ["dependencies", "devDependencies", "optionalDependencies"] {
            for (name, version) in installed[kind].as_object().into_iter().flatten() {
                let version = version.as_str().expect("a version is a text");
                let is_tag =
                    version.starts_with(char::is_alphabetic) && !version.starts_with("npm:");
                let is_pinned = package["overrides"][name].as_str().is_some_and(is_exact);
                if is_tag && !is_pinned {
                    found.push(format!("{path} wants {name} {version}"));
                }
            }
        }
    }
    found
}

#[test]
fn a_floating_package_is_found() {
    let lock = serde_json::json!({ "packages": { "node_modules/a": { "dependencies": {
        "floats": "latest", "pinned": "latest", "ranged": "^1.0.0", "any": "*",
    } } } });
    let package = serde_json::json!({ "overrides": { "pinned": "1.2.3" } });
    assert_eq!(floating(&package, &lock), ["node_modules/a wants floats latest"]);
    let package = serde_json::json!({ "overrides": { "pinned": "next" } });
    assert_eq!(floating(&package, &lock).len(), 2);
}

/// The workflows pin their actions and containers by hash, so that nobody can replace them.
#[test]
fn the_workflows_are_pinned() {
    let mut files = Vec::new();
    collect(&Path::new(env!("CARGO_MANIFEST_DIR")).join(".github/workflows"), &mut files);
    let is_hash = |text: &str, length: usize| {
        text.len() == length && text.chars().all(|it| it.is_ascii_hexdigit())
    };
    let mut count = 0;
    for file in files {
        let text = fs::read_to_string(file).expect("it is text");
        for line in text.lines().map(|line| line.trim().trim_start_matches("- ")) {
            let word = line.split_whitespace().nth(1).unwrap_or_default();
            if line.starts_with("uses: ") {
                let commit = word.split_once('@').map_or("", |(_, commit)| commit);
                assert!(is_hash(commit, 40), "pin it by its commit: {line}");
                count += 1;
            } else if line.starts_with("container: ") {
                let digest = word.split_once("@sha256:").map_or("", |(_, digest)| digest);
                assert!(is_hash(digest, 64), "pin it by its digest: {line}");
                count += 1;
            }
        }
    }
    assert!(count > 8, "the workflows are not read right");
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
