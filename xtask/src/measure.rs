//! Measures download sizes, and checks them against the budgets of the design.

use crate::{
    run::{Failure, Outcome, about, program, run, target},
    site::list_of_assets,
    stamp::sorted,
    wasm::{LANGS, PARTS, Profile},
};
use fencelab_server::packed;
use serde_json::Value;
use std::{
    collections::BTreeMap,
    path::{Path, PathBuf},
};

/// Maximum size of a page with its style sheet, in bytes after brotli.
const PAGE_MAX: usize = 35 * 1024;
/// Maximum size of everything that the first figure needs: scripts and module, in bytes after brotli.
const TIMELINE_MAX: usize = 200_000;
/// The same for each module that is loaded later: the workbench, the levels, the explorer, the picture.
const LATER_MAX: usize = 340_000;
/// Maximum size of what a browser downloads to read one language offline, in bytes after brotli.
const OFFLINE_MAX: usize = 1_200_000;

/// Bytes on the wire.
#[derive(Clone, Copy, Default)]
struct Size {
    brotli: usize,
    /// For hosts that have no brotli, such as GitHub Pages.
    gzip: usize,
}

impl Size {
    fn plus(self, other: Self) -> Self {
        Self { brotli: self.brotli + other.brotli, gzip: self.gzip + other.gzip }
    }
}

/// Prints the table. Fails if anything is over its budget.
pub fn measure(site: &Path) -> Outcome {
    let mut sizes = BTreeMap::new();
    let compressed = target().join("packed");
    pack(site, &compressed)?;
    println!("{:>9} {:>9} {:>9}", "raw", "gzip", "brotli");
    for file in files(site)? {
        let name = file.strip_prefix(site).unwrap_or(&file).to_string_lossy().into_owned();
        let brotli = packed(&compressed.join(&name));
        let size = Size { brotli: bytes(&brotli)?, gzip: bytes(&brotli.with_extension("gz"))? };
        println!("{:>9} {:>9} {:>9}  {name}", bytes(&file)?, size.gzip, size.brotli);
        sizes.insert(name, size);
    }
    let with = |ending: &'static str| {
        let fitting = sizes.iter().filter(move |(name, _)| name.ends_with(ending));
        fitting.map(|(name, size)| (name.as_str(), *size))
    };
    let style = with(".css").fold(Size::default(), |sum, (_, size)| sum.plus(size));
    let mut over = Vec::new();
    println!("\n{:>9} {:>9} {:>9}  (bytes; the budget is for brotli)", "gzip", "brotli", "budget");
    for (name, size) in with(".html") {
        check(&format!("{name} with its style"), size.plus(style), PAGE_MAX, &mut over);
    }
    let assets = read_json(&list_of_assets(Profile::Release), "")?;
    let worker = read_json(&site.join("sw.js"), "const SITE=")?;
    for Download { name, files, budget } in &downloads(&assets, &worker) {
        let size = files.iter().try_fold(Size::default(), |sum, name| match sizes.get(name) {
            Some(size) => Ok(sum.plus(*size)),
            None => Err(Failure(format!("{name} is not in the site: build it anew"))),
        })?;
        check(name, size, *budget, &mut over);
    }
    // So that a new module has a budget before anybody lists it.
    for (name, size) in with(".wasm") {
        check(name, size, LATER_MAX, &mut over);
    }
    match over.is_empty() {
        true => Ok(()),
        false => Err(Failure(format!("over budget: {}", over.join(", ")))),
    }
}

/// Writes compressed copies of each file of `site` to `out`.
pub fn pack(site: &Path, out: &Path) -> Outcome {
    run(program("node").arg("xtask/pack.mjs").args([site, out]))
}

fn bytes(file: &Path) -> Outcome<usize> {
    let size = about(file, file.metadata())?.len();
    Ok(usize::try_from(size).unwrap_or(usize::MAX))
}

/// Files that a browser loads together.
struct Download {
    name: String,
    files: Vec<String>,
    budget: usize,
}

/// All that has a budget besides pages, from the lists of the bundle and of the service worker.
fn downloads(assets: &Value, worker: &Value) -> Vec<Download> {
    let mut all = Vec::new();
    let mut add = |name, files, budget| all.push(Download { name, files, budget });
    // Leaves out what a reader only requests by a click: a link, a file, the lab's shelf.
    for (part, budget) in PARTS.into_iter().zip([TIMELINE_MAX, LATER_MAX, LATER_MAX]) {
        for lang in LANGS {
            add(format!("{lang}: all that the {part} needs"), names(&assets[part][lang]), budget);
        }
    }
    for (part, files) in assets["later"].as_object().into_iter().flatten() {
        add(format!("all that the {part} needs"), names(files), LATER_MAX);
    }
    for lang in LANGS {
        add(format!("{lang}: the offline copy"), offline_copy(worker, lang), OFFLINE_MAX);
    }
    all
}

/// The service worker, and the files that it stores in advance (`ahead` in web/worker/sw.ts).
fn offline_copy(worker: &Value, lang: &str) -> Vec<String> {
    let is_stored = |path: &&String| match path.split_once('/') {
        // Everybody gets the front pages, and the page that says that there's no network.
        Some((folder, rest)) => folder == lang || rest.is_empty(),
        None => ["", "404.html"].contains(&path.as_str()),
    };
    let file = |path: &String| match path.is_empty() || path.ends_with('/') {
        true => format!("{path}index.html"),
        false => path.clone(),
    };
    let paths = worker["files"].as_object().into_iter().flat_map(|files| files.keys());
    let later = names(&worker["later"][lang]);
    let pages = paths.filter(is_stored).filter(|path| !later.contains(path)).map(file);
    pages.chain(names(&worker["assets"][lang])).chain(["sw.js".to_owned()]).collect()
}

fn names(list: &Value) -> Vec<String> {
    let names = list.as_array().into_iter().flatten();
    names.filter_map(|name| name.as_str().map(str::to_owned)).collect()
}

/// The JSON in the first line of a file, after `prefix`.
fn read_json(file: &Path, prefix: &str) -> Outcome<Value> {
    let text = about(file, std::fs::read_to_string(file))?;
    let line = text.lines().next().unwrap_or_default();
    serde_json::from_str(line.trim_start_matches(prefix).trim_end_matches(';'))
        .map_err(|error| Failure(format!("{}: {error}", file.display())))
}

fn check(name: &str, Size { brotli, gzip }: Size, budget: usize, over: &mut Vec<String>) {
    println!("{gzip:>9} {brotli:>9} {budget:>9}  {name}");
    if brotli > budget {
        over.push(format!("{name} ({brotli} of {budget} bytes)"));
    }
}

fn files(folder: &Path) -> Outcome<Vec<PathBuf>> {
    let mut all = Vec::new();
    for path in sorted(folder)? {
        match path.is_dir() {
            true => all.extend(files(&path)?),
            false => all.push(path),
        }
    }
    Ok(all)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn later_modules_and_offline_copies_have_budgets() {
        let assets = serde_json::json!({
            "figure": { "en": ["assets/f.wasm"] },
            "later": { "explorer": ["assets/e.wasm"] },
        });
        let worker = serde_json::json!({
            "files": {
                "": "", "assets/e.wasm": "", "assets/f.wasm": "", "embed.js": "",
                "en/lab/": "", "en/lab/shelf.json": "", "zh/": "", "zh/lab/": "", "en/levels/a/": "",
            },
            "later": { "en": ["en/levels/a/"] },
            "assets": { "en": ["assets/f.wasm"] },
        });
        let all = downloads(&assets, &worker);
        let offline =
            "index.html en/lab/index.html en/lab/shelf.json zh/index.html assets/f.wasm sw.js";
        for (name, files, budget) in [
            ("en: all that the figure needs", "assets/f.wasm", 200_000),
            ("all that the explorer needs", "assets/e.wasm", 340_000),
            ("en: the offline copy", offline, 1_200_000),
        ] {
            let found = all.iter().find(|it| it.name == name).expect(name);
            assert_eq!((found.files.join(" ").as_str(), found.budget), (files, budget));
        }
    }

    #[test]
    fn a_budget_is_kept_up_to_the_last_byte() {
        let mut over = Vec::new();
        check("just", Size { brotli: 10, gzip: 12 }, 10, &mut over);
        assert!(over.is_empty());
        check("more", Size { brotli: 11, gzip: 12 }, 10, &mut over);
        assert_eq!(over, ["more (11 of 10 bytes)"]);
    }
}
