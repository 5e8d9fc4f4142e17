//! Checks repository rules that no other tool checks.

use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
    path::{Path, PathBuf},
};

const FOLDERS: [&str; 20] = [
    "src",
    "tests",
    "examples",
    "cli",
    "grader",
    "sql",
    "xtask",
    "docs",
    "lessons",
    "web/bindings",
    "web/element",
    "web/lesson",
    "web/markdown",
    "web/modules",
    "web/picture",
    "web/playground",
    "web/server",
    "web/site",
    "web/loader",
    "web/worker",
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
const LAYERS: [&str; 10] = [
    "machine", "timeline", "sim", "verdict", "run", "edit", "program", "explore", "wording",
    "check",
];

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

fn is_in_name(letter: char) -> bool {
    letter.is_alphanumeric() || letter == '_'
}

/// Every path that starts at `start` in some code, with groups such as `a::{b, c}` expanded.
fn paths_from<'a>(start: &str, code: &'a str) -> Vec<Vec<&'a str>> {
    let mut paths = Vec::new();
    let mut rest = code;
    while let Some(at) = rest.find(&format!("{start}::")) {
        rest = read_paths(&rest[at..], Vec::new(), &mut paths);
    }
    paths
}

/// Reads the path or group at the start of `code` into `paths`, and returns the code after it.
fn read_paths<'a>(code: &'a str, mut path: Vec<&'a str>, paths: &mut Vec<Vec<&'a str>>) -> &'a str {
    if let Some(mut rest) = code.strip_prefix('{') {
        loop {
            rest = rest.trim_start_matches([',', ' ', '\n']);
            if let Some(after) = rest.strip_prefix('}') {
                return after;
            }
            rest = read_paths(rest, path.clone(), paths);
            // Skips a `*` or an `as name`.
            rest = &rest[rest.find([',', '}']).expect("a group is closed")..];
        }
    }
    let rest = code.trim_start_matches(is_in_name);
    let name = &code[..code.len() - rest.len()];
    if !["", "self"].contains(&name) {
        path.push(name);
    }
    if let Some(rest) = rest.strip_prefix("::") {
        return read_paths(rest, path, paths);
    }
    paths.push(path);
    rest
}

/// Every path that starts at `crate::` in some code, and every module on its way.
fn crate_paths(code: &str) -> Vec<Vec<&str>> {
    let mut paths = Vec::new();
    for path in paths_from("crate", code) {
        paths.extend((2..=path.len()).map(|end| path[1..end].to_vec()));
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
        // `serve` is part of the program, which uses only what the library exports.
        if ["lib", "main", "serve"].contains(&&*module) || module.split('/').any(|it| it == "tests")
        {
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
    assert_no_cycle(uses);
}

#[test]
fn the_files_that_grade_a_lesson_do_not_import_each_other() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("web/lesson/src/grader");
    let mut uses = BTreeMap::new();
    for (path, text) in sources(&["rs"]).iter().filter(|(path, _)| path.parent() == Some(&folder)) {
        let code = text.split("#[cfg(test)]").next().unwrap_or_default();
        let used: BTreeSet<_> =
            paths_from("super", code).iter().map(|path| path[1].to_owned()).collect();
        for name in &used {
            assert!(folder.join(name).with_extension("rs").is_file(), "{name} is the parent's");
        }
        uses.insert(path.file_stem().unwrap_or_default().to_string_lossy().into_owned(), used);
    }
    assert!(uses.values().flatten().count() > 20, "are imports still found?");
    assert_no_cycle(uses);
}

/// What the grader's stages share, and then the stages. Each may use only those before it.
const GRADER: [&str; 7] = ["words", "listing", "read", "assign", "extract", "judge", "report"];

#[test]
fn the_grader_flows_one_way() {
    let grader = Path::new(env!("CARGO_MANIFEST_DIR")).join("grader/src");
    let stage = |path: &str| GRADER.iter().position(|stage| Path::new(path).starts_with(stage));
    let mut uses: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    for (path, text) in sources(&["rs"]) {
        let Ok(file) = path.strip_prefix(&grader) else { continue };
        let module = file.with_extension("").to_string_lossy().replace('\\', "/");
        assert!(module == "lib" || stage(&module).is_some(), "{module} belongs to no stage");
        for mut used in used_paths(&module, text.split("#[cfg(test)]").next().unwrap_or_default()) {
            assert!((Some(0)..=stage(&module)).contains(&stage(&used)), "{module} uses `{used}`");
            while !grader.join(&used).with_extension("rs").is_file() {
                used.truncate(used.rfind('/').expect("a stage has a file"));
            }
            assert!(!Path::new(&module).starts_with(&used), "{module} uses its parent");
            uses.entry(module.clone()).or_default().insert(used);
        }
    }
    assert!(uses.values().flatten().count() > 100, "are imports still found?");
    assert_no_cycle(uses);
}

/// The folders of the SQL checker, each with those that it may use.
const SQL_FOLDERS: [(&str, &[&str]); 5] = [
    ("script", &[]),
    ("rule", &["script"]),
    ("explain", &["script", "rule"]),
    ("embedded", &["script", "rule", "explain"]),
    ("server", &["script", "rule", "explain"]),
];

#[test]
fn the_sql_checker_keeps_its_folders_in_order() {
    let checker = Path::new(env!("CARGO_MANIFEST_DIR")).join("sql/src");
    let mut uses: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    for (path, text) in sources(&["rs"]) {
        let Ok(file) = path.strip_prefix(&checker) else { continue };
        let file = file.with_extension("").to_string_lossy().replace('\\', "/");
        if file == "lib" {
            continue;
        }
        let module = file.trim_end_matches("/mod");
        let folder = SQL_FOLDERS.iter().find(|(name, _)| Path::new(module).starts_with(name));
        let (own, below) = folder.expect("only lib.rs is in no folder");
        for used in used_paths(module, &text) {
            let folder = used.split('/').next().unwrap_or_default();
            assert!(folder == *own || below.contains(&folder), "{module} uses `{used}`");
            if sql_part(&used) != sql_part(module) {
                uses.entry(sql_part(module)).or_default().insert(sql_part(&used));
            }
        }
    }
    assert!(uses.values().flatten().count() > 200, "are imports still found?");
    assert_no_cycle(uses);
}

/// A file in one of those folders. It counts as one with its own submodules.
fn sql_part(path: &str) -> String {
    path.split('/').take(2).collect::<Vec<_>>().join("/")
}

/// Takes each file with the files that it imports.
fn assert_no_cycle(mut uses: BTreeMap<String, BTreeSet<String>>) {
    // Without a cycle, some file always imports none of those that are left.
    while let Some(leaf) = uses.keys().find(|it| uses[*it].iter().all(|it| !uses.contains_key(it)))
    {
        uses.remove(&leaf.clone());
    }
    assert!(uses.is_empty(), "some of these import each other: {:?}", uses.keys());
}

/// The folders of the pages' scripts, from bottom to top. Each may use only those before it.
const SCRIPT_FOLDERS: [&str; 12] = [
    "page", "link", "sql", "editor", "islands", "explore", "lab", "course", "frame", "teach",
    "search", "tests",
];

#[test]
fn the_scripts_imports_point_down() {
    let loader = Path::new(env!("CARGO_MANIFEST_DIR")).join("web/loader");
    let mut count = 0;
    for (path, text) in sources(&["ts"]) {
        let Ok(file) = path.strip_prefix(&loader) else { continue };
        let file = file.to_string_lossy().replace('\\', "/");
        if file == "main.ts" || file.ends_with(".d.ts") {
            continue;
        }
        let own = script_height(&file).expect("a script is in a folder");
        let imports = text.split(" from \"../").skip(1).chain(text.split("import(\"../").skip(1));
        for used in imports.filter_map(script_height) {
            assert!(used < own, "{file} uses {}, which is above it", SCRIPT_FOLDERS[used]);
            count += 1;
        }
    }
    assert!(count > 50, "{count} imports: are they still found?");
}

fn script_height(path: &str) -> Option<usize> {
    SCRIPT_FOLDERS.iter().position(|folder| path.starts_with(&format!("{folder}/")))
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

/// The parts of the playground that its islands share, from bottom to top. Each may use only those
/// before it.
const SHARED_PARTS: [&str; 32] = [
    "ui/words",
    "ui/list",
    "ui/phrases",
    "ui/spans",
    "ui/note",
    "ui/menu",
    "ui/props",
    "ui/markup",
    "ui/translatable",
    "ui/listing",
    "ui/step_list",
    "ui/onward",
    "ui/storage",
    "ui/cards",
    "ui/stars",
    "ui/win",
    "ui/hooks",
    "ui/share",
    "draw/layout",
    "draw/viewport",
    "draw/room",
    "draw/shape",
    "draw/picture",
    "draw/action",
    "draw/context",
    "draw/diagram",
    "draw/figure_axis",
    "draw/drawing",
    "editor",
    "explorer",
    "opener",
    "sql",
];

/// The playground's islands. Each may use all shared parts.
const ISLANDS: [&str; 8] =
    ["figure", "lab", "quiz", "level", "challenge", "check_sql", "connections", "interview"];

/// The only imports between islands: the first shows the picture of the second.
const SHOWS: [(&str, &str); 3] = [("lab", "figure"), ("quiz", "figure"), ("level", "figure")];

/// The shared part or the island that a path such as `draw/shape/easel` is in, and its height.
fn playground_part(path: &str) -> Option<(usize, &'static str)> {
    let mut parts = SHARED_PARTS.into_iter().chain(ISLANDS).enumerate();
    parts.find(|(_, part)| Path::new(path).starts_with(part))
}

/// What the file of `module` names with `crate::` or `super::`, as paths from the crate's root.
fn used_paths(module: &str, text: &str) -> BTreeSet<String> {
    let lines: Vec<_> = text.lines().filter(|line| !line.trim_start().starts_with("//")).collect();
    let text = lines.join("\n");
    let (code, tests) = text.split_once("\nmod tests {").unwrap_or((&text, ""));
    let mut used = BTreeSet::new();
    for (module, code) in [(module, code), (&format!("{module}/tests"), tests)] {
        for path in [paths_from("crate", code), paths_from("super", code)].concat() {
            let mut resolved: Vec<_> = module.split('/').collect();
            for name in path {
                match name {
                    "crate" => resolved.clear(),
                    "super" => resolved.truncate(resolved.len().saturating_sub(1)),
                    _ => resolved.push(name),
                }
            }
            used.insert(resolved.join("/"));
        }
    }
    used
}

/// Whether a module of the playground may use this path. A path outside of all parts is refused,
/// since a re-export of `lib.rs` or a glob such as `draw::*` would hide what is used.
fn may_use(module: &str, path: &str) -> bool {
    let Some((own_height, own)) = playground_part(module) else { return false };
    let Some((height, part)) = playground_part(path) else { return false };
    if ISLANDS.contains(&part) {
        part == own || SHOWS.contains(&(own, part))
    } else {
        height <= own_height
    }
}

#[test]
fn the_playgrounds_imports_point_down() {
    let playground = Path::new(env!("CARGO_MANIFEST_DIR")).join("web/playground/src");
    let mut count = 0;
    for (path, text) in sources(&["rs"]) {
        let Ok(file) = path.strip_prefix(&playground) else { continue };
        let file = file.with_extension("").to_string_lossy().replace('\\', "/");
        let module = file.trim_end_matches("/mod");
        // These tie the parts together, and no part may use what they define.
        if ["lib", "mount", "still", "draw", "ui"].contains(&module) {
            continue;
        }
        assert!(playground_part(module).is_some(), "{module} is in no island or shared part");
        for used in used_paths(module, &text) {
            assert!(may_use(module, &used), "{module} uses `{used}`, which is in no part below it");
            count += 1;
        }
    }
    assert!(count > 500, "{count} imports: are they still found?");
}

#[test]
fn an_import_that_does_not_point_down_is_found() {
    let is_allowed = |module: &str, code: &str| {
        let used = used_paths(module, code);
        assert!(!used.is_empty(), "no import is found in {code}");
        used.iter().all(|path| may_use(module, path))
    };
    assert!(is_allowed("quiz/order", "use crate::{figure::{self, grip}, ui::list::each as all};"));
    assert!(is_allowed("draw/shape/easel", "use super::super::layout::*;"));
    assert!(is_allowed("draw/room", "\nmod tests { use super::*; }"));
    for (module, code) in [
        ("quiz/order", "use crate::lab::model::Model;"),
        ("quiz/order", "use crate::{\n    ui::{list::each as all, note},\n    lab,\n};"),
        ("quiz/order", "use crate::LabProps;"),
        ("quiz/order", "let model = crate::model::Model::new(text, text);"),
        ("quiz/order", "use super::super::lab;"),
        ("quiz/order", "use super::{answer, super::lab};"),
        ("quiz/order", "use crate::*;"),
        ("level", "#[cfg(test)]\nmod tests;\nuse super::quiz;"),
        ("figure/grip", "use crate::quiz::QuizData;"),
        ("draw/diagram/keys", "use crate::lab::model::Model;"),
        ("draw/shape", "use super::diagram::Canvas;"),
        ("draw/shape", "use super::*;"),
        ("draw/shape", "\nmod tests { use super::super::diagram; }"),
        ("ui/hooks", "use crate::draw::layout::View;"),
    ] {
        assert!(!is_allowed(module, code), "{module} gets away with {code}");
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

#[test]
fn a_plain_cargo_test_leaves_no_crate_out() {
    let manifest = include_str!("../../Cargo.toml");
    let list = |key: &str| {
        let (_, rest) = manifest.split_once(&format!("\n{key} = [")).expect("the key is there");
        rest.split(']').next().unwrap_or_default()
    };
    assert_eq!(list("default-members"), list("members"));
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
