//! Measures download sizes, and checks them against the budgets of the design.

use crate::{
    bundle,
    compress::{self, Format},
    run::{Failure, Outcome, about},
    wasm::Profile,
};
use serde_json::Value;
use std::{collections::BTreeMap, path::Path};

/// Maximum size of a page with its style sheet, in bytes after brotli.
const PAGE_MAX: usize = 46 * 1024;
/// Maximum size of everything that the first figure needs: scripts and module, in bytes after brotli.
const FIGURE_MAX: usize = 370_000;
/// The same for all other scripts and modules together, except for the editor and SQL.
const REST_MAX: usize = 1_160_000;
/// The same for the editor, which loads only where a text can be edited.
const EDITOR_MAX: usize = 130_000;
/// What the name of its file begins with.
const EDITOR: &str = "assets/editor";
/// The same for SQLite and the checker, which load only when somebody checks SQL.
const SQL_MAX: usize = 880_000;
/// What the names of their files begin with.
const SQL: &str = "assets/sql";
/// Maximum size of what a browser downloads to read one language offline, in bytes after brotli.
const OFFLINE_MAX: usize = 2_790_000;

/// Bytes on the wire.
#[derive(Clone, Copy)]
struct Size {
    brotli: usize,
    /// For hosts that have no brotli, such as GitHub Pages.
    gzip: usize,
}

/// Prints the sizes. Fails if anything is over its budget.
pub fn measure(site: &Path) -> Outcome {
    let assets = read_json(&bundle::list(Profile::Release), "")?;
    let worker = read_json(&site.join("sw.js"), "const SITE=")?;
    let mut files = compress::compressible_files(site)?;
    let gzip = compress::sizes(Format::Gzip, site, &files)?;

    // Brotli is slow, and compresses better than gzip. So a page that fits with gzip needs no further check.
    let (mut checked, mut small_pages) = (Vec::new(), 0);
    for page in pages(&files) {
        match total(&gzip, &page)? > page.budget {
            true => checked.push(page),
            false => small_pages += 1,
        }
    }
    checked.extend(downloads(&assets, &worker));
    files.retain(|name| checked.iter().any(|download| download.files.contains(name)));
    let brotli = compress::sizes(Format::Brotli, site, &files)?;

    println!("{:>9} {:>9}", "gzip", "brotli");
    for (name, size) in &brotli {
        println!("{:>9} {size:>9}  {name}", gzip[name]);
    }
    println!("\n{:>9} {:>9} {:>9}  (bytes; the budget is for brotli)", "gzip", "brotli", "budget");
    let mut over = Vec::new();
    for download in &checked {
        let size = Size { brotli: total(&brotli, download)?, gzip: total(&gzip, download)? };
        check(&download.name, size, download.budget, &mut over);
    }
    println!("{small_pages} more pages are within their budget even with gzip.");
    match over.is_empty() {
        true => Ok(()),
        false => Err(Failure(format!("over budget: {}", over.join(", ")))),
    }
}

/// The compressed size of a download, from those of its files.
fn total(sizes: &BTreeMap<String, usize>, download: &Download) -> Outcome<usize> {
    let size = |name: &String| {
        let missing = || Failure(format!("{name} is not in the site: build it anew"));
        sizes.get(name).copied().ok_or_else(missing)
    };
    download.files.iter().map(size).sum()
}

/// Files that a browser loads together.
struct Download {
    name: String,
    files: Vec<String>,
    budget: usize,
}

/// Each page among these files, with the style sheet.
fn pages(files: &[String]) -> Vec<Download> {
    let with = |ending: &'static str| files.iter().filter(move |name| name.ends_with(ending));
    let page = |name: &String| Download {
        name: format!("{name} with its style"),
        files: with(".css").cloned().chain([name.clone()]).collect(),
        budget: PAGE_MAX,
    };
    with(".html").map(page).collect()
}

/// All that has a budget besides pages, from the lists of the bundle and of the service worker.
fn downloads(assets: &Value, worker: &Value) -> Vec<Download> {
    let figure = names(&assets["figure"]);
    let paths: Vec<&str> =
        worker["files"].as_object().into_iter().flatten().map(|(path, _)| path.as_str()).collect();
    let is_rest = |path: &String| {
        path.starts_with("assets/") && *path != assets["style"] && !figure.contains(path)
    };
    let (sql, others): (_, Vec<String>) = paths
        .iter()
        .map(|path| (*path).to_owned())
        .filter(is_rest)
        .partition(|path| path.starts_with(SQL));
    let (editor, rest) = others.into_iter().partition(|path| path.starts_with(EDITOR));
    let mut all = vec![
        Download { name: "the first figure".to_owned(), files: figure, budget: FIGURE_MAX },
        Download {
            name: "all other scripts and modules".to_owned(),
            files: rest,
            budget: REST_MAX,
        },
        Download { name: "the editor".to_owned(), files: editor, budget: EDITOR_MAX },
        Download { name: "SQLite and the checker".to_owned(), files: sql, budget: SQL_MAX },
    ];
    for lang in names(&worker["langs"]) {
        let files = offline_copy(&paths, &lang);
        all.push(Download {
            name: format!("{lang}: the offline copy"),
            files,
            budget: OFFLINE_MAX,
        });
    }
    all
}

/// The service worker, and those of its files that it stores in advance (`ahead` in web/service-worker/sw.ts).
fn offline_copy(paths: &[&str], lang: &str) -> Vec<String> {
    let is_stored = |path: &&str| match path.split_once('/') {
        _ if path.starts_with(SQL) => false,
        // Everybody gets the front pages, and the page that says that there's no network.
        Some((folder, rest)) => folder == lang || folder == "assets" || rest.is_empty(),
        None => ["", "404.html"].contains(path),
    };
    let file = |path: &str| match path.is_empty() || path.ends_with('/') {
        true => format!("{path}index.html"),
        false => path.to_owned(),
    };
    paths.iter().copied().filter(is_stored).map(file).chain(["sw.js".to_owned()]).collect()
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_asset_and_offline_copy_has_a_budget() {
        let assets = serde_json::json!({ "figure": ["assets/f.wasm"], "style": "assets/s.css" });
        let worker = serde_json::json!({
            "files": {
                "": "", "assets/e.wasm": "", "assets/editor.js": "", "assets/f.wasm": "", "assets/s.css": "", "assets/sqlite3.wasm": "", "embed.js": "",
                "en/lab/shelf.json": "", "en/levels/a/": "", "zh/": "", "zh/lab/": "",
            },
            "langs": ["zh", "en"],
        });
        let all = downloads(&assets, &worker);
        let offline = "index.html assets/e.wasm assets/editor.js assets/f.wasm assets/s.css en/lab/shelf.json \
                       en/levels/a/index.html zh/index.html sw.js";
        for (name, files, budget) in [
            ("the first figure", "assets/f.wasm", 370_000),
            ("all other scripts and modules", "assets/e.wasm", 1_160_000),
            ("the editor", "assets/editor.js", 130_000),
            ("SQLite and the checker", "assets/sqlite3.wasm", 880_000),
            ("en: the offline copy", offline, 2_790_000),
        ] {
            let found = all.iter().find(|it| it.name == name).expect(name);
            assert_eq!((found.files.join(" ").as_str(), found.budget), (files, budget));
        }
    }

    #[test]
    fn a_page_counts_with_the_style_sheet() {
        let sizes = [("a.html", 1), ("assets/m.js", 20), ("assets/s.css", 300), ("b.html", 4000)];
        let files = sizes.map(|(name, _)| name.to_owned());
        let sizes = sizes.map(|(name, size)| (name.to_owned(), size)).into();
        let totals: Vec<_> = pages(&files).iter().map(|page| total(&sizes, page).ok()).collect();
        assert_eq!(totals, [Some(301), Some(4300)]);
        assert!(total(&BTreeMap::new(), &pages(&files)[0]).is_err());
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
