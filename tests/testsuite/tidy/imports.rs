//! Finds what a Rust or TypeScript file imports.

use std::collections::BTreeSet;

/// What the file of `module` names with `crate::` or `super::`, as paths from the crate's root.
pub fn used_paths(module: &str, text: &str) -> BTreeSet<String> {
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

fn is_in_name(letter: char) -> bool {
    letter.is_alphanumeric() || letter == '_'
}

/// What the file of `module` imports or re-exports from its own submodules.
pub fn used_submodules(module: &str, text: &str) -> BTreeSet<String> {
    let names = text.split("use ").skip(1).filter_map(|import| import.split("::").next());
    names
        .filter(|name| text.contains(&format!("mod {name};")))
        .map(|name| format!("{module}/{name}"))
        .collect()
}

/// What a script imports from the folders beside its own.
pub fn used_scripts(text: &str) -> BTreeSet<String> {
    let imports = text.split(" from \"../").skip(1).chain(text.split("import(\"../").skip(1));
    let paths = imports.filter_map(|import| import.split('"').next());
    paths.filter(|path| !path.starts_with("../")).map(str::to_owned).collect()
}
