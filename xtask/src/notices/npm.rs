//! The npm packages that are bundled into our scripts.

use super::component::{Component, licence_files, read};
use crate::run::{Failure, Outcome, Tools, read_json, root};
use std::path::Path;

/// These only run while building. Any other package counts as bundled, so none is forgotten.
const BUILD_TOOLS: [&str; 3] = ["binaryen", "esbuild", "@esbuild/"];

const SQLITE: &str = "@sqlite.org/sqlite-wasm";

/// The packages that the site's scripts and the npm package contain. They have to be installed.
pub fn bundled() -> Outcome<Vec<Component>> {
    let folder = root().join(Tools::Site.folder());
    let lock = read_json(&folder.join("package-lock.json"))?;
    let mut components = Vec::new();
    for (path, _) in lock["packages"].as_object().into_iter().flatten() {
        let Some((_, name)) = path.rsplit_once("node_modules/") else { continue };
        if !is_build_tool(name) {
            components.push(component(name, &folder.join(path))?);
        }
    }
    Ok(components)
}

fn is_build_tool(name: &str) -> bool {
    let scope_or_name = name.split_inclusive('/').next().unwrap_or(name);
    BUILD_TOOLS.contains(&scope_or_name)
}

fn component(name: &str, folder: &Path) -> Outcome<Component> {
    let manifest = read_json(&folder.join("package.json"))?;
    let mut texts = licence_files(folder)?;
    if name == SQLITE {
        texts.push(sqlite_notice(&folder.join("dist/node.mjs"))?);
    }
    if texts.is_empty() {
        return Err(Failure(format!("the npm package `{name}` has no licence file")));
    }
    let repository = &manifest["repository"];
    let source = repository["url"].as_str().or(repository.as_str());
    Ok(Component {
        name: name.to_owned(),
        version: manifest["version"].as_str().map(str::to_owned),
        licence: manifest["license"].as_str().unwrap_or_default().to_owned(),
        source: source.map(|address| address.trim_start_matches("git+").to_owned()),
        texts,
    })
}

/// The licence file covers only the wrapper. SQLite's own terms are the first comment of its script.
fn sqlite_notice(script: &Path) -> Outcome<String> {
    let text = read(script)?;
    let comment = text.split_once("/* @preserve").and_then(|(_, rest)| rest.split_once("*/"));
    match comment {
        Some((notice, _)) if notice.contains("LICENSE") => Ok(notice.to_owned()),
        _ => Err(Failure(format!("{} no longer starts with its licence", script.display()))),
    }
}
